/** Relates the events of a story or a recording to the lines of its file. */
import { memoize } from '../../base/structures/memoize';
import { diagramOriginOf } from '../authored-diagram';
import { KIND, kindOf, labelOf, nodeOf, setFacts } from '../trace';
import type { EventDetails, Trace } from '../trace';
import { findLine } from './find-line';
import type { FoundLine } from './find-line';
import { identifyLine } from './identify-line';
import { formatLineId, parseLineId } from './line-id';
import { createLineTable, setLine } from './line-table';
import type { LineContent, LineTable } from './line-table';
import { indicesOf, shortLinesOf } from './short-lines';

export interface SourceLines {
  /** For a sequence diagram, it has the lines of all branches. */
  readonly table: LineTable;
  readonly lineOfEvent: Int32Array;
}

export interface LineEvents extends FoundLine {
  /** Empty if the line is in a branch that this execution does not take. */
  readonly events: readonly number[];
  readonly offset: number;
}

interface Index extends SourceLines {
  readonly find: (id: string) => LineEvents | undefined;
}

const MAX_CACHED_IDS = 10_000;
const indexes = new WeakMap<Trace, Index>();

/** For a reader that hashes its lines while it reads them. It may still fill both arguments. */
export function setSourceLines(trace: Trace, table: LineTable, lineOfEvent: readonly number[]): void {
  // Each call returns another table object, because hashes are cached for it.
  setFacts(trace, { sourceLines: () => ({ table: { ...table }, lineOfEvent: Int32Array.from(lineOfEvent) }) });
}

export function sourceLinesOf(trace: Trace): SourceLines {
  return trace.sourceLines?.() ?? eventsAsLines(trace);
}

/** Returns the identity of an event's line. It also tells the event from the others of its line that are `isAlike`. */
export function lineIdOf(trace: Trace, event: number, isAlike: (event: number) => boolean): string {
  const { table, lineOfEvent } = indexOf(trace);
  const line = lineOfEvent[event]!;
  const offset = indicesOf(lineOfEvent, line).filter((other) => other < event && isAlike(other)).length;
  return formatLineId({ ...identifyLine(table, line), offset });
}

/** Returns undefined if the file has no such line any more, or if several lines fit. */
export function findLineEvents(trace: Trace, id: string): LineEvents | undefined {
  return indexOf(trace).find(id);
}

/** Whether the file has its earlier shapes, and the line's text at its position. That suggests the line, but proves nothing. */
export function fitsItsPosition(trace: Trace, text: string): boolean {
  const id = parseLineId(text);
  if (id === undefined) return false;
  const { allShapes, keys } = shortLinesOf(indexOf(trace).table, id.digits);
  return id.allShapes === allShapes && keys[id.position] === id.key;
}

function indexOf(trace: Trace): Index {
  const cached = indexes.get(trace);
  if (cached?.lineOfEvent.length === trace.length) return cached;
  const { table, lineOfEvent } = sourceLinesOf(trace);
  const find = memoize((text: string) => {
    const id = parseLineId(text);
    const found = id && findLine(table, id, diagramOriginOf(trace) === undefined);
    return found && { ...found, events: indicesOf(lineOfEvent, found.line), offset: id!.offset };
  }, MAX_CACHED_IDS);
  const index = { table, lineOfEvent, find };
  indexes.set(trace, index);
  return index;
}

function eventsAsLines(trace: Trace): SourceLines {
  const table = createLineTable(trace.length);
  for (let event = 0; event < trace.length; event++) setLine(table, event, contentOf(trace, event));
  return { table, lineOfEvent: new Int32Array(trace.length).map((_, event) => event) };
}

function contentOf(trace: Trace, event: number): LineContent {
  const isNote = trace.kind[event] === KIND.note;
  return {
    shape: [kindOf(trace, event), nodeOf(trace, event), peerOf(trace, event)],
    text: isNote ? (trace.detail(event) as EventDetails['note']).text : labelOf(trace, event),
  };
}

/** The columns have the other end of most messages, which saves decoding their details. */
function peerOf(trace: Trace, event: number): string {
  const [kind, partner] = [trace.kind[event], trace.partner[event]!];
  if (kind !== KIND.send && kind !== KIND.deliver && kind !== KIND.lose) return '';
  if (partner >= 0 && trace.node[partner] !== trace.node[event]) return nodeOf(trace, partner);
  const { from, to } = trace.detail(event) as { readonly from?: string; readonly to?: string };
  return to ?? from ?? '';
}
