/** Controller of the table of runs above the diagram, for scenarios that define one. */
import { html, render } from 'lit';
import type { TableState, TableRequest } from '../../../src/rpc/table';
import './runs-table';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/host/transport';
import { focusDiagram } from '../../ui/keyboard/focus-diagram';
import { setHidden } from '../../ui/part';
import type { Part } from '../../ui/part';

export interface RunsController extends Part {
  readonly element: HTMLElement;
  update(state: TableState | undefined): void;
}

export function createRuns(store: Store, transport: Transport, onChange: () => void): RunsController {
  const element = document.createElement('div');
  element.className = 'runs';
  element.hidden = true;
  let state: TableState | undefined;
  const send = (request: TableRequest): void => transport.send({ type: 'table', wish: request });
  const openRun = (run: number): void => {
    if (store.run?.info.isFailingRun) transport.send({ type: 'protocolAction', action: 'openTableRun' });
    send({ what: 'open', run });
  };
  return {
    element,
    update(next) {
      if (state?.going === true && next?.going === false)
        store.announce(`${next.runs.length} runs finished, ${next.runs.filter(({ bad }) => bad).length} failed`);
      state = next;
      onChange();
    },
    render() {
      // A node's perspective does not include other runs.
      setHidden(element, state === undefined || store.run?.seenBy !== undefined);
      render(
        html`<fl-runs-table
        .state=${state && shownState(state, store.run)}
        @open-run=${(event: CustomEvent<{ readonly run: number }>) => openRun(event.detail.run)}
        @stop-runs=${() => send({ what: 'stop' })}
        @run-again=${() => send({ what: 'run' })}
        @leave-runs=${focusDiagram}
      ></fl-runs-table>`,
        element,
      );
    },
  };
}

function shownState(state: TableState, run: Run | undefined): TableState {
  if (run?.info.isFailingRun) return { ...state, current: -1 };
  // The scenario may expect a failure, but a what-if that prevents it is not an error.
  const isRemedy = run?.info.isWhatIf === true && !state.runs.some(({ bad }) => bad);
  return isRemedy ? { ...state, verdicts: [] } : state;
}
