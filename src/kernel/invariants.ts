/** Checks the model's invariants and records violations. */
import { KIND } from './event';
import type { Finding, Invariant } from './api/model';
import { emitCaused, LimitReached, ModelError } from './state';
import type { WorldState } from './state';
import { viewOf } from './view';

/**
 * Checks the invariants of this phase. A violation is emitted once, and again only after the invariant has held in
 * between; its cause is the last event. A recovery is recorded outside the log, so it does not affect the trace hash.
 */
export function checkInvariants(world: WorldState, when: 'always' | 'end'): void {
  const { invariants } = world.spec.model;
  const { log } = world;
  const last = log.length - 1;
  for (let i = 0; i < invariants.length; i++) {
    const invariant = invariants[i]!;
    if (invariant.when !== when) continue;
    const finding = evaluate(world, invariant);
    if (finding === undefined) {
      if (world.violated[i] === 1) world.restored.push({ invariant: invariant.id, event: last });
      world.violated[i] = 0;
      continue;
    }
    if (world.violated[i] === 1) continue;
    world.violated[i] = 1;
    const { id } = invariant;
    const { evidence, text, transcript } = finding;
    const node = last >= 0 ? log.node[last]! : 0;
    emitCaused(world, node, KIND.violation, last, -1, id, {
      invariant: id,
      detail: finding.detail,
      events: finding.events,
      ...(text !== undefined && {
        facts: { text, ...(transcript !== undefined && { transcript }), ...(evidence && { evidence }) },
      }),
    });
  }
}

function evaluate(world: WorldState, invariant: Invariant): Finding | undefined {
  try {
    return invariant.check(viewOf(world));
  } catch (error) {
    if (error instanceof LimitReached) throw error;
    const message = error instanceof Error ? error.message : String(error);
    const where = `${world.spec.model.id}: invariant ${invariant.id} at ${world.nowUs}us`;
    throw new ModelError(`${where}: ${message}`, { cause: error });
  }
}
