/** Handles the queries of a comparison view. Independent of VS Code. */
import { firstWhere } from '../../base/structures/binary-search';
import type { EventComparison, NodeState, PerspectiveTable } from '../../rpc/messages';
import { isProcessEvent } from '../../trace/causality';
import { changeOf, isShifted } from '../../trace/compare/compare';
import type { RunComparison } from '../../trace/compare/compare';
import { fieldDifferences } from '../../trace/compare/content';
import { eventCaption } from '../../trace/labels/caption';
import { replacementOf } from '../../trace/compare/labels';
import { alignedPerspectives } from '../../trace/causality/perspective';
import { createStateIndex } from '../../trace/state/state-index';
import type { StateIndex } from '../../trace/state/state-index';
import type { Trace } from '../../trace/trace';
import { NEVER, inSlices } from '../slices';

const EVENTS_PER_SLICE = 5_000;
const MAX_STATES = 100;
const MAX_ROWS = 2_000;

/** Indexes for finding each node's state in one run at a given row. */
interface SideStates {
  readonly states: StateIndex;
  /** The events that processes observe, grouped by lane, and the start offset of each lane. */
  readonly lanes: Int32Array;
  readonly starts: Int32Array;
}

const cache = new WeakMap<RunComparison, Promise<readonly [SideStates, SideStates]>>();

/** Returns the states of both runs at a row: each node after its last event up to that row, in its own run. */
export async function comparedStates(comparison: RunComparison, row: number): Promise<readonly NodeState[]> {
  let sides = cache.get(comparison);
  if (sides === undefined)
    cache.set(comparison, (sides = Promise.all([sideOf(comparison.left), sideOf(comparison.right)])));
  const [leftSide, rightSide] = await sides;
  const { left, nodes, rightNodes, rowOfLeft, rowOfRight, ofLeft, ofRight } = comparison;
  return nodes.slice(0, MAX_STATES).map((id, node) => {
    const other = rightNodes.indexOf(node);
    const right = other < 0 ? undefined : stateAt(rightSide, other, rowOfRight, row, ofRight[row]!);
    if (node >= left.header.nodes.length)
      return { id, role: '', status: 'up', state: {}, changed: [], only: 'right', other: right! };
    const state = stateAt(leftSide, node, rowOfLeft, row, ofLeft[row]!);
    return right === undefined ? { ...state, only: 'left' } : { ...state, other: right };
  });
}

async function sideOf(trace: Trace): Promise<SideStates> {
  const states = createStateIndex(trace);
  await inSlices(() => states.update(EVENTS_PER_SLICE), NEVER);
  const starts = new Int32Array(trace.header.nodes.length + 1);
  for (let i = 0; i < trace.length; i++) if (isProcessEvent(trace.kind[i]!)) starts[trace.node[i]! + 1]!++;
  for (let node = 1; node < starts.length; node++) starts[node]! += starts[node - 1]!;
  const ends = starts.slice();
  const lanes = new Int32Array(starts[starts.length - 1]!);
  for (let i = 0; i < trace.length; i++) if (isProcessEvent(trace.kind[i]!)) lanes[ends[trace.node[i]!]!++] = i;
  return { states, lanes, starts };
}

/** `event` is the row's own event. Only the fields that it set are marked as changed. */
function stateAt(
  { states, lanes, starts }: SideStates,
  node: number,
  rowOf: Int32Array,
  row: number,
  event: number,
): NodeState {
  // Within a lane, rows are in the order of the run, so binary search applies.
  const next = firstWhere(starts[node]!, starts[node + 1]!, (i) => rowOf[lanes[i]!]! > row);
  const last = next > starts[node]! ? lanes[next - 1]! : -1;
  const state = states.nodeAt(node, last);
  return last === event ? state : { ...state, changed: [] };
}

/** Compares a row's event between the two runs. */
export function eventComparison(comparison: RunComparison, row: number): EventComparison {
  const { left, right, ofLeft, ofRight } = comparison;
  if (!(row >= 0 && row < comparison.length)) throw new RangeError(`no row ${row}`);
  const [i, j] = [ofLeft[row]!, ofRight[row]!];
  const instead = i >= 0 && j >= 0 ? -1 : replacementOf(comparison, row);
  return {
    change: changeOf(comparison, row),
    shifted: isShifted(comparison, row),
    ...(i >= 0 ? { left: { event: i, t: left.t[i]! } } : {}),
    ...(j >= 0 ? { right: { event: j, t: right.t[j]! } } : {}),
    fields: i >= 0 && j >= 0 ? fieldDifferences(left, i, right, j) : [],
    ...(instead >= 0 ? { instead: eventCaption(i >= 0 ? right : left, instead) } : {}),
  };
}

/** Returns one node's perspective of both runs. */
export function comparedPerspective(
  { left, right, rowOfLeft, rowOfRight }: RunComparison,
  names: { readonly left: string; readonly right: string },
  node: string,
): PerspectiveTable {
  const runs = [
    { title: names.left, trace: left, node },
    { title: names.right, trace: right, node },
  ] as const;
  const { columns, firstDifference } = alignedPerspectives(runs[0], runs[1], { maxRows: MAX_ROWS });
  const rowsOf = [rowOfLeft, rowOfRight];
  return {
    node,
    columns: columns.map(({ title, rows, events }, side) => ({
      title,
      rows,
      events: events.map((event) => rowsOf[side]![event] ?? -1),
    })),
    firstDifference,
  };
}
