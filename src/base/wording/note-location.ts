/** Names the location of a note that has no event. The first step shows such a note, but is not its subject. */
import { grouped, ordinal } from './count';

export interface Located {
  readonly lane?: string | undefined;
  readonly was?: string | undefined;
  readonly isDetached?: true | undefined;
  readonly likely?: { readonly count: number; readonly rank: number } | undefined;
}

/** Returns undefined for a note on an event or on the whole run. */
export function locationRemark(note: Located): string | undefined {
  const { lane, was } = note;
  if (was !== undefined) return `Written ${was}, ${lineClause(note) ?? 'which does not occur in this run'}`;
  return lane === undefined ? undefined : `Lifeline ${lane}`;
}

/** Says why a note on a line of a story or a log has no step. */
export function lineClause({ isDetached, likely }: Located): string | undefined {
  if (isDetached === true) return 'whose line was deleted or changed, or cannot be told from an equal line';
  if (likely === undefined) return undefined;
  // The numbers of steps depend on the view, so the clause counts the steps that fit.
  const { count, rank } = likely;
  return count > 1
    ? `probably the ${ordinal(rank)} of ${grouped(count)} such steps (not confirmed)`
    : 'whose step is not confirmed';
}
