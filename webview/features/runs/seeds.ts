/** Controller of the seeds section. Shows the state that the host sends, and forwards the user's requests. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import type { SeedsState, SeedsRequest } from '../../../src/rpc/seeds';
import './seeds-panel';
import type { Store } from '../../store/store';
import type { Transport } from '../../store/host/transport';
import { grouped } from '../../../src/base/wording/count';
import { statedSeed } from '../../../src/trace/origin';

export interface SeedsPane {
  template(): TemplateResult;
  update(state: SeedsState): void;
}

export function createSeeds(store: Store, transport: Transport, onChange: () => void): SeedsPane {
  let state: SeedsState | undefined;
  const send = (request: SeedsRequest): void => transport.send({ type: 'seeds', wish: request });
  return {
    template() {
      const { run } = store;
      return html`<fl-seeds-panel
        .state=${state}
        .seed=${run && statedSeed(run.info.header)}
        @run-seeds=${(event: CustomEvent<{ readonly runs: number }>) => send({ what: 'run', runs: event.detail.runs })}
        @stop-seeds=${() => send({ what: 'stop' })}
        @find-seed=${() => send({ what: 'find' })}
        @open-seed=${(event: CustomEvent<{ readonly seed: number }>) => send({ what: 'open', seed: event.detail.seed })}
      ></fl-seeds-panel>`;
    },
    update(next) {
      if (state?.going === true && !next.going && next.result !== undefined)
        store.announce(`${grouped(next.result.runs)} seeds have been run`);
      state = next;
      onChange();
    },
  };
}
