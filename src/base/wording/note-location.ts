/** Names the location of a note that has no event. The first step shows such a note, but is not its subject. */
import { grouped, ordinal } from './count';

export interface Located {
  readonly lane?: string | undefined;
  readonly was?: string | undefined;
  readonly likely?: { readonly count: number; readonly rank: number } | undefined;
}

/** Returns undefined for a note on an event or on the whole run. */
export function locationRemark({ lane, was, likely }: Located): string | undefined {
  if (was !== undefined) return `Written ${was}, ${unconfirmedClause(likely) ?? 'which does not occur in this run'}`;
  return lane === undefined ? undefined : `Lane ${lane}`;
}

/** The numbers of steps depend on the view, so the clause counts the steps that fit. */
export function unconfirmedClause(likely: Located['likely']): string | undefined {
  if (likely === undefined) return undefined;
  const { count, rank } = likely;
  return count > 1
    ? `probably the ${ordinal(rank)} of ${grouped(count)} such steps (not confirmed)`
    : 'whose step is not confirmed';
}
