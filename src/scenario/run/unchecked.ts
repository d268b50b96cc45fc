/** Invariants that a run did not check. Their verdict is "not checked", never "holds". */
import { worldView } from '../../kernel/world';
import type { World } from '../../kernel/world';

/** The reason why each invariant was not checked, by its id. */
export type Unchecked = ReadonlyMap<string, string>;

export function uncheckedInvariants(world: World): Unchecked {
  const unchecked = new Map<string, string>();
  for (const invariant of world.spec.model.invariants) {
    const reason =
      world.over?.error === undefined
        ? invariant.skipped?.(worldView(world))
        : 'the run ended with an error in the code';
    if (reason !== undefined) unchecked.set(invariant.id, reason);
  }
  return unchecked;
}

/** Names the absent work of the invariants that hold only trivially. */
export function missingWorkOf(world: World, ids?: readonly string[]): string[] {
  const invariants = world.spec.model.invariants.filter(({ id }) => ids?.includes(id) ?? true);
  return invariants.flatMap((invariant) => invariant.missingWork?.(worldView(world)) ?? []);
}
