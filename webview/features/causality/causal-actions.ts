/**
 * Causality actions for keys and commands: navigate along causes, toggle the cones, show the chain of causes, and
 * switch to a node's perspective. Each action announces its result for screen readers.
 */
import { KIND } from '../../../src/trace/trace';
import { eventNumber, grouped } from '../../../src/base/count';
import type { Causal } from '../../store/causal';
import { isInSameRun } from '../../store/steps/step';
import type { Store } from '../../store/store';

export interface CausalActions {
  /** Goes to the cause of the current event, to its first effect, or to the next effect of the same cause. */
  goTo(where: 'cause' | 'effect' | 'sibling'): void;
  toggleCones(): void;
  toggleWhy(): void;
  /** Toggles the perspective of a node, by default the node of the current event. */
  toggleSeeAs(node?: string): void;
  /** Closes the chain of causes, or else leaves the perspective. Returns false if neither is active. */
  dismiss(): boolean;
}

/** Maximum number of effects counted. Larger counts are announced as "more than". */
const MAX_COUNTED = 1_000;

export function createCausalActions(store: Store, causal: Causal): CausalActions {
  return { goTo, toggleCones, toggleWhy, toggleSeeAs, dismiss };

  function goTo(where: 'cause' | 'effect' | 'sibling'): void {
    const { run, step } = store;
    if (run === undefined) return;
    if (where === 'sibling') return nextSibling();
    store.move(where);
    if (store.step === step)
      store.announce(
        where === 'cause' ? 'The trace doesn’t say what caused this event' : 'This event caused nothing in the trace',
      );
    else if (where === 'effect') announceEffectIndex();
  }

  function nextSibling(): void {
    const { run, step } = store;
    if (run === undefined) return;
    const { columns } = run;
    const cause = columns.cause[step]!;
    // In a comparison, the effects in this event's run come first, then those in the other run.
    const next = cause < 0 ? -1 : columns.nextEffect(step);
    const to = next >= 0 ? next : cause < 0 ? -1 : columns.firstEffect(cause);
    if (to < 0 || to === step)
      return store.announce(
        cause < 0 ? 'The trace doesn’t say what caused this event' : 'Its cause has no other effect',
      );
    store.goTo(to);
    announceEffectIndex();
  }

  /**
   * Announces the position of the current event among the effects of its cause. In a comparison, only the effects in
   * the event's own run count.
   */
  function announceEffectIndex(): void {
    const { run, step } = store;
    const cause = run?.columns.cause[step] ?? -1;
    if (run === undefined || cause < 0) return;
    let count = 0;
    let position = 0;
    for (
      let effect = run.columns.firstEffect(cause), visited = 0;
      effect >= 0 && visited < MAX_COUNTED;
      effect = run.columns.nextEffect(effect), visited++
    ) {
      if (!isInSameRun(run.columns, step, effect)) continue;
      count++;
      if (effect === step) position = count;
    }
    if (count > 1 && position > 0)
      store.announce(`Effect ${position} of ${count >= MAX_COUNTED ? `more than ${grouped(count)}` : count}`);
  }

  function toggleCones(): void {
    const cones = !store.view.cones;
    store.setView({ cones });
    store.announce(
      cones ? 'Events connected with this one are highlighted. The rest is dimmed' : 'All events are highlighted again',
    );
  }

  function toggleWhy(): void {
    const { run, step } = store;
    if (run === undefined || step >= run.columns.length) return;
    if (causal.why !== undefined) {
      causal.hideWhy();
      return store.announce('The chain of causes is no longer shown');
    }
    if (run.columns.kind[step] !== KIND.violation) return showWhy(step, []);
    // The evidence for a violation is in its details.
    void run.details.load(step, step + 1).then(() => {
      if (store.run !== run) return;
      const { events } = (run.details.get(step) ?? {}) as { readonly events?: unknown };
      showWhy(
        step,
        Array.isArray(events) ? events.filter((event): event is number => Number.isSafeInteger(event)) : [],
      );
    });
  }

  function showWhy(event: number, evidence: readonly number[]): void {
    causal.showWhy(event, evidence);
    const chains = causal.why?.chains ?? [];
    const steps = chains.reduce((sum, chain) => sum + chain.steps.length, 0);
    if (steps <= 1) store.announce(`The trace doesn’t say what caused event ${eventNumber(event)}`);
    else
      store.announce(
        `Why event ${eventNumber(event)} happened: ${grouped(steps)} steps${chains.length > 1 ? ` in ${chains.length} chains` : ''}, listed with the event`,
      );
  }

  function toggleSeeAs(node?: string): void {
    const { run, step } = store;
    if (run === undefined) return;
    if (run.seenBy?.reader === true) return store.refuse('Answer or skip the question first');
    const currentNode = run.columns.nodes[run.columns.node[step] ?? -1]?.id ?? '';
    const requested = node ?? (store.view.seeAs === '' ? currentNode : '');
    const seeAs = requested === store.view.seeAs ? '' : requested;
    store.setView({ seeAs });
    store.announce(seeAs === '' ? 'The whole run is shown' : `Showing only what ${seeAs} can know`);
  }

  function dismiss(): boolean {
    if (causal.why !== undefined) causal.hideWhy();
    else if (store.view.seeAs !== '') toggleSeeAs();
    else return false;
    return true;
  }
}
