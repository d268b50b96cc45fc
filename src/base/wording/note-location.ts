/** Names the location of a note that has no event. The first step shows such a note, but is not its subject. */

export interface Located {
  readonly lane?: string | undefined;
  readonly was?: string | undefined;
}

/** Returns undefined for a note on an event or on the whole run. */
export function locationRemark({ lane, was }: Located): string | undefined {
  if (was !== undefined) return `Written ${was}, which does not occur in this run`;
  return lane === undefined ? undefined : `Lane ${lane}`;
}
