/** Identifies a group of linked traces among those of its file, by the id of any of its traces. */
import { memoize } from '../../base/structures/memoize';
import type { Span } from '../../spans/span';
import { shortTraceId } from '../../trace/span-report/event-keys';
import { traceReference, tracesOfReference } from '../../trace/file-parts';
import type { FilePart } from '../../trace/file-parts';

/** `ids` has the trace IDs of each group. `shown` are the spans of the group `index`, or those of one of its traces. */
export function tracePart(ids: readonly (readonly string[])[], index: number, shown: readonly Span[]): FilePart {
  const own = traceIdsOf(shown).map(traceReference);
  return {
    execution: index + 1,
    reference: ids.length > 1 ? own[0]! : undefined,
    identity: own[0]!,
    executionOf: memoize((reference: string) => {
      const [first] = groupsOfReference(ids, reference);
      return first === undefined ? undefined : first + 1;
    }),
    identityOf: (execution) => ids[execution - 1] && traceReference(ids[execution - 1]![0]!),
    includes: memoize((reference: string) => own.includes(reference) || own.includes(currentReference(ids, reference))),
  };
}

/** Returns the part of the diagram of several requests. `own` is the part of the first one. */
export function togetherPart(own: FilePart, reference: string): FilePart {
  const keyOf = (each: string): string => tracesOfReference(each).map(shortTraceId).map(traceReference).sort().join();
  return { ...own, reference, identity: reference, includes: (other) => keyOf(other) === keyOf(reference) };
}

/** Returns the different groups of the traces that a reference names, or none if one of those traces is missing. */
export function groupsOfReference(groups: readonly (readonly string[])[], reference: string): number[] {
  const found = tracesOfReference(reference).map((id) =>
    indexOfReference(groups, currentReference(groups, traceReference(id))),
  );
  return found.includes(-1) ? [] : [...new Set(found)];
}

/** Returns the reference to the same trace, if a note has stored its ID with another length than the file's reader gives. */
function currentReference(groups: readonly (readonly string[])[], reference: string): string {
  const [stored = '', ...others] = tracesOfReference(reference);
  if (others.length > 0 || groups.some((ids) => ids.includes(stored))) return reference;
  const isSame = (id: string): boolean => shortTraceId(id) === stored || id === shortTraceId(stored);
  const id = groups.find((ids) => ids.some(isSame))?.find(isSame);
  return id === undefined ? reference : traceReference(id);
}

/** Returns the group that starts with a trace, or else the first one that has it, or -1. */
function indexOfReference(groups: readonly (readonly string[])[], reference: string): number {
  const isNamed = (id: string): boolean => traceReference(id) === reference;
  const own = groups.findIndex(([first]) => isNamed(first!));
  return own >= 0 ? own : groups.findIndex((ids) => ids.some(isNamed));
}

/** The spans of each trace are adjacent. */
export function traceIdsOf(spans: readonly Span[]): string[] {
  const ids: string[] = [];
  for (const { trace } of spans) if (trace !== ids.at(-1)) ids.push(trace);
  return ids;
}
