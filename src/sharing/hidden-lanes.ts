/**
 * Removes the lanes that the author has hidden in a recording from its pages and pictures. The findings, the times and the other ends
 * of messages refer to such a lane, so it keeps its index, gets a placeholder for its name, and is not drawn.
 */
import { countText } from '../base/wording/count';
import type { PinnedNote } from '../rpc/messages';
import { clusterLogsOf } from '../trace/cluster/report';
import type { SharedTrace } from '../trace/shared-trace';
import { explainedOf } from '../trace/span-report/explained';
import { titleOf } from '../trace/span-report/report';
import type { Trace, TraceHeader } from '../trace/trace';
import { clusterDetailWithout, clusterLogsWithout, createRewording } from './hidden-members';
import { explainedWithout, holesWithout } from './hidden-spans';
import type { Placeholders } from './hidden-spans';

interface Recording {
  readonly trace: Trace;
  /** The names of the lanes that the author has hidden. */
  readonly hiddenLanes?: readonly string[] | undefined;
}

/** The role of a hidden lane, and the start of its placeholder. */
const HIDDEN = 'hidden node';
/** These fields have fixed words, which a lane can have as its name too. */
const FIXED_FIELDS: ReadonlySet<string> = new Set(['reason', 'fate', 'status', 'role', 'is']);

/** `shared` is the copy of `trace`. It can have other names, so the lanes are found by their indexes. */
export function withoutHiddenLanes(shared: SharedTrace, { trace, hiddenLanes = [] }: Recording): SharedTrace {
  const hidden = trace.header.nodes.flatMap(({ id }, node) => (hiddenLanes.includes(id) ? node : []));
  if (hidden.length === 0) return shared;
  const byLane = new Map(hidden.map((node, k) => [node, `${HIDDEN} ${k + 1}`]));
  const ids = new Map(hidden.map((node) => [shared.header.nodes[node]!.id, byLane.get(node)!]));
  const analysis = explainedOf(shared);
  const spans = analysis && explainedWithout(analysis, byLane, ids);
  const placeholders = new Map([...(spans?.operations ?? []), ...ids]);
  const title = spans && titleOf(spans.explained.explanation);
  const logs = clusterLogsOf(shared);
  const names = shared.header.nodes.map(({ id }) => id);
  const reword = logs && createRewording(names, ids);
  const cluster = reword && clusterLogsWithout(logs, ids, reword);
  return {
    ...shared,
    header: { ...headerWithout(shared.header, ids), ...(title !== undefined && { title, displayTitle: title }) },
    labels: shared.labels.map((label) => placeholders.get(label) ?? label),
    holes: holesWithout(shared.holes, ids),
    origin: spans ? { kind: 'spans', explained: spans.explained } : cluster ? { kind: 'log', cluster } : shared.origin,
    detail(event) {
      const detail = shared.detail(event);
      return replaced(reword ? clusterDetailWithout(detail, reword) : detail, placeholders);
    },
  };
}

/** Returns the placeholders of the lanes that `withoutHiddenLanes` has hidden. */
export function hiddenLaneIds({ header }: Trace): string[] {
  return header.nodes.flatMap(({ id, role }) => (role === HIDDEN ? id : []));
}

export function isOnHiddenLane({ header, node }: Trace, event: number): boolean {
  return header.nodes[node[event]!]!.role === HIDDEN;
}

/** Returns the sentence with which a page states its hidden lanes, if it has any. */
export function hiddenLanesOmission(trace: Trace): string[] {
  const { length } = hiddenLaneIds(trace);
  return length === 0 ? [] : [`The author has hidden ${countText(length, 'lifeline')}.`];
}

/** Omits the notes on a hidden lane and on its events, as a picture does. */
export function notesOnShownLanes<Note extends PinnedNote>(
  notes: readonly Note[],
  { trace: { header, node }, hiddenLanes = [] }: Recording,
): Note[] {
  const laneOf = ({ lane, event }: Note): string | undefined => lane ?? header.nodes[node[event] ?? -1]?.id;
  return notes.filter((note) => !hiddenLanes.some((id) => id === laneOf(note)));
}

function headerWithout(header: TraceHeader, ids: Placeholders): TraceHeader {
  const { nodes, clocks, regions, show } = header;
  return {
    ...header,
    nodes: nodes.map((node) => (ids.has(node.id) ? { id: ids.get(node.id)!, role: HIDDEN } : node)),
    ...(clocks && {
      clocks: Object.fromEntries(Object.entries(clocks).map(([id, clock]) => [ids.get(id) ?? id, clock])),
    }),
    ...(regions && { regions: replaced(regions, ids) }),
    ...(show && { show: replaced(show, ids) }),
  };
}

/** Replaces each text in plain data that equals a name. */
function replaced<T>(value: T, placeholders: Placeholders): T {
  if (typeof value === 'string') return (placeholders.get(value) ?? value) as T;
  if (Array.isArray(value)) return value.map((each: unknown) => replaced(each, placeholders)) as T;
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([field, each]) => [
    field,
    FIXED_FIELDS.has(field) ? each : replaced(each, placeholders),
  ]);
  return Object.fromEntries(fields) as T;
}
