/** Identifies a group of linked traces among those of its file, by the id of any of its traces. */
import { memoize } from '../../base/structures/memoize';
import type { Span } from '../../spans/span';
import type { FilePart } from '../../trace/file-parts';
import { partLabel } from '../io/named-parts';

/** A note on the only group belongs to the whole file, so that it also applies to a new recording in that file. */
export function tracePart(groups: readonly (readonly Span[])[], index: number): FilePart {
  // The result must not retain the spans of the other groups.
  const ids = groups.map(traceIdsOf);
  const identity = partLabel('trace', ids[index]![0]!);
  return {
    execution: index + 1,
    reference: ids.length > 1 ? identity : undefined,
    identity,
    executionOf: memoize((reference: string) => {
      const found = ids.findIndex((group) => group.some((id) => partLabel('trace', id) === reference));
      return found < 0 ? undefined : found + 1;
    }),
  };
}

/** The spans of each trace are adjacent. */
function traceIdsOf(spans: readonly Span[]): string[] {
  const ids: string[] = [];
  for (const { trace } of spans) if (trace !== ids.at(-1)) ids.push(trace);
  return ids;
}
