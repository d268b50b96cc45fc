/** The button at the last step of a bundled scenario, which opens the next scenario of the chapter's path. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Requests } from '../../../src/rpc/messages';
import { isLastStep } from '../../store/steps/step-position';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/transport';

/** Returns the template function. `onChange` is called when the host has named the next scenario. */
export function createNextScenario(
  store: Store,
  transport: Transport,
  onChange: () => void,
): (run: Run) => TemplateResult | typeof nothing {
  let next: Requests['nextScenario']['result'] | undefined;
  return (run) => {
    if (run.info.kind !== 'scenario' || !run.complete || run.seenBy !== undefined || !isLastStep(store)) return nothing;
    if (next === undefined) {
      next = [];
      transport.request('nextScenario', { run: run.number }).then(
        (response) => {
          next = response;
          if (response.length > 0) onChange();
        },
        // The button is optional, so a failure only leaves it out.
        () => {},
      );
    }
    const [scenario] = next;
    if (scenario === undefined) return nothing;
    const open = (): void => transport.send({ type: 'openNext' });
    return html`<p class="next-scenario"><vscode-button @click=${open}>Next: ${scenario.title}</vscode-button></p>`;
  };
}
