/** Removes the fields that a protocol hides from the detail of a state event. */
import type { EventDetails, Trace } from '../trace';

type Change = EventDetails['state'];

export function withoutHiddenFields({ show, nodes }: Trace['header'], node: number, change: Change): Change {
  const hidden = show?.hidden;
  if (hidden === undefined) return change;
  const shown = Object.entries(change.set ?? {}).filter(([field]) => !hidden.includes(`${nodes[node]!.role}.${field}`));
  return { ...change, set: Object.fromEntries(shown) };
}
