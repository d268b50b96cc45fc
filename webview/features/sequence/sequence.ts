/** Controller of the sequence diagram. Requests the messages around the step while the diagram is visible. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import type { Requests } from '../../../src/rpc/messages';
import './sequence-view';
import type { Store } from '../../store/store';
import type { Transport } from '../../store/transport';

export interface SequenceController {
  template(): TemplateResult;
}

type SequenceResponse = Requests['sequence']['result'];

export function createSequence(store: Store, transport: Transport, onChange: () => void): SequenceController {
  let response: SequenceResponse | undefined;
  let problem = '';
  let isLoading = false;
  /** Run, length and step of the last request. */
  let requestKey = '';

  return {
    template() {
      const active = store.view.tab === 'sequence';
      if (active) load();
      return html`<fl-sequence-view
        .source=${response?.source ?? ''}
        .from=${response?.from ?? 0}
        .to=${response?.to ?? 0}
        .total=${response?.total ?? 0}
        .highlight=${response?.highlight ?? -1}
        .active=${active}
        .problem=${problem}
      ></fl-sequence-view>`;
    },
  };

  /** Sends one request at a time. Steps made meanwhile are coalesced into the next request. */
  function load(): void {
    const { run, step } = store;
    if (run === undefined || run.columns.length === 0 || isLoading) return;
    const key = `${run.number} ${run.columns.length} ${step}`;
    if (key === requestKey) return;
    requestKey = key;
    isLoading = true;
    transport.request('sequence', { run: run.number, step }).then(
      (result) => finish(result, ''),
      (reason: unknown) => finish(response, store.run === run && reason instanceof Error ? reason.message : ''),
    );
  }

  function finish(result: SequenceResponse | undefined, error: string): void {
    isLoading = false;
    response = result;
    problem = error;
    onChange();
  }
}
