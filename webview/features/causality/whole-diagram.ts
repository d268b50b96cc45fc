/** A whole sequence diagram has alternatives that exclude each other, so each causal view needs one execution. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import type { Transport } from '../../store/host/transport';
import type { Run, Store } from '../../store/store';
import { focusDiagram } from '../../ui/keyboard/focus-diagram';

export function showsAllBranches(run: Run | undefined): boolean {
  return run?.info.executions?.isWhole === true;
}

/** Switches to an execution while the reader uses another view or a perspective, and back afterwards. */
export function switchBranchesWithView(store: Store, transport: Transport): void {
  /** The whole diagram that a view has replaced, and its replacement. Any later run is the reader's choice. */
  let replaced: Run | undefined;
  let replacement: Run | undefined;
  for (const topic of ['step', 'view'] as const) store.on(topic, update);

  function update(): void {
    const { run, view } = store;
    if (run === undefined || run === replaced) return;
    if (replaced !== undefined) [replaced, replacement] = [undefined, showsAllBranches(run) ? undefined : run];
    const needsExecution = view.tab !== 'sequence' || view.seeAs !== '';
    if (needsExecution && showsAllBranches(run)) {
      replaced = run;
      switchBranches(store, transport);
    } else if (!needsExecution && run === replacement) {
      replacement = undefined;
      switchBranches(store, transport);
    }
  }
}

/** Replaces the causes of an event, or the perspective of a node. */
export function executionOffer(store: Store, transport: Transport): TemplateResult {
  const show = (): void => {
    focusDiagram();
    switchBranches(store, transport);
  };
  return html`<div class="why-answer">
    <p>The causes of a step depend on the branches that an execution takes.</p>
    <p><button class="link" @click=${show}>Show an execution with this step</button></p>
  </div>`;
}

function switchBranches({ run, step }: Store, transport: Transport): void {
  transport.send({ type: 'switchBranches', run: run!.number, event: step });
}
