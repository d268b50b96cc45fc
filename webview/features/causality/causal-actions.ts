/**
 * Causality actions for keys and commands: navigate along causes, toggle the cones, show the chain of causes, and
 * switch to a node's perspective. Each action announces its result for screen readers.
 */
import { grouped } from '../../../src/base/wording/count';
import { isInSameRun } from '../../store/steps/step';
import type { Store } from '../../store/store';
import type { Why } from './why';

export interface CausalActions {
  /** Goes to the cause of the current event, to its first effect, or to the next effect of the same cause. */
  goTo(where: 'cause' | 'effect' | 'sibling'): void;
  toggleCones(): void;
  toggleWhy(): void;
  /** Toggles the perspective of a node, by default the node of the current event. */
  toggleSeeAs(node?: string): void;
  /** Leaves the *Why* tab, or else leaves the perspective. Returns false if neither is active. */
  dismiss(): boolean;
}

/** Maximum number of effects counted. Larger counts are announced as "more than". */
const MAX_COUNTED = 1_000;

export function createCausalActions(store: Store, why: Why): CausalActions {
  return { goTo, toggleCones, toggleWhy: why.toggle, toggleSeeAs, dismiss };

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
      cones ? 'The causal past and future are highlighted. The rest is dimmed' : 'All events are highlighted again',
    );
  }

  function toggleSeeAs(node?: string): void {
    const { run, step } = store;
    if (run === undefined) return;
    run.visit?.end();
    const currentNode = run.columns.nodes[run.columns.node[step] ?? -1]?.id ?? '';
    const requested = node ?? (store.view.seeAs === '' ? currentNode : '');
    const seeAs = requested === store.view.seeAs ? '' : requested;
    store.setView({ seeAs });
    store.announce(seeAs === '' ? 'The whole run is shown' : `Showing only what ${seeAs} can know`);
  }

  function dismiss(): boolean {
    if (why.dismiss()) return true;
    if (store.view.seeAs === '') return false;
    toggleSeeAs();
    return true;
  }
}
