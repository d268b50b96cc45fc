/** The write path of a replica, shared by client writes, read repair, hinted handoff and anti-entropy. */
import { withEntries } from '../../../base/structures/persistent';
import { mergeSiblings, versionOf, visibleValue } from './state';
import type { Entries, ReplicaContext, Siblings } from './state';

/** Merges entries into the replica's values, or overwrites them if there are no versions. Returns false if none of them is new. */
export function storeNewer(ctx: ReplicaContext, entries: Entries): boolean {
  const { values } = ctx.state;
  const changed: (readonly [string, Siblings])[] = [];
  for (const [key, siblings] of Object.entries(entries)) {
    const updated = ctx.params.versions === 'none' ? siblings : mergeSiblings(values[key], siblings);
    if (updated !== values[key]) changed.push([key, updated]);
  }
  if (changed.length === 0) return false;
  const [key, siblings] = changed.at(-1)!;
  const version = versionOf(siblings);
  const writes = typeof version === 'number' ? version : Object.values(version).reduce((sum, count) => sum + count, 0);
  ctx.set({
    values: withEntries(values, Object.fromEntries(changed)),
    latest: { key, value: visibleValue(siblings), version: writes },
  });
  return true;
}
