/**
 * The steps of a span trace. The tree has one for each visible row. The timeline has one for each operation of the
 * story, in time order, or two if other steps lie inside the operation. A folded repetition is one step in both.
 */
import { firstWhere } from '../../base/structures/binary-search';
import { addTo } from '../../base/structures/collections';
import type { SpanSelection, SpanStep } from '../span-report/selection';
import { FOLD, positionOf } from '../span-report/tree-folds';
import type { Unfolded } from '../span-report/tree-folds';
import { childRows } from '../span-report/tree-rows';
import type { TreeRows } from '../span-report/tree-rows';
import type { Columns } from '../trace';
import { spanFactsOf } from './span-facts';
import { operationAt } from './span-operation';
import { hasMessages, storySpans } from './spans';

export interface SpanSteps {
  readonly rows: TreeRows;
  readonly count: number;
  at(index: number): SpanStep;
  /** A row without a step has that of its fold or its first descendant, or else the one before it. */
  indexOf(step: SpanStep): number;
  /** Whether the descendants of a row have no steps of their own. */
  isFolded(row: number): boolean;
}

interface TimelineStepOptions {
  /** The repetitions that the user has unfolded. */
  readonly unfolded?: ReadonlySet<number>;
  readonly isLaneHidden?: (lane: number) => boolean;
}

/** A smaller group is folded only if that hides no failure or finding, and changes no order. */
const MIN_ALWAYS_FOLDED = 5;

export function treeSteps(rows: TreeRows, unfolded: Unfolded, visible: Int32Array): SpanSteps {
  return {
    rows,
    count: visible.length,
    at: (index) => ({ row: visible[index]!, phase: 'whole' }),
    indexOf: ({ row }) => Math.max(0, positionOf(rows, visible, row)),
    isFolded: (row) => unfolded[row] === FOLD.closed,
  };
}

export function timelineSteps(columns: Columns, rows: TreeRows, options: TimelineStepOptions = {}): SpanSteps {
  const owner = ownersOf(columns, rows, options);
  const timed = stepsInTreeOrder(rows, owner).map((step) => ({ step, us: timeOfStep(rows, step) }));
  // The sort is stable, so that a caller precedes its callee at the same time.
  timed.sort((a, b) => a.us - b.us);
  const indicesOfRow = new Map<number, number[]>();
  timed.forEach(({ step }, index) => addTo(indicesOfRow, step.row, index));
  return {
    rows,
    count: timed.length,
    at: (index) => timed[index]!.step,
    indexOf(step) {
      const firstInside = owner.subarray(step.row, rows.after[step.row]).find((each) => each >= 0);
      const own = indicesOfRow.get(firstInside ?? -1);
      if (own !== undefined) return own.find((index) => timed[index]!.step.phase === step.phase) ?? own[0]!;
      const us = timeOfStep(rows, step);
      return Math.max(0, firstWhere(0, timed.length, (index) => timed[index]!.us > us) - 1);
    },
    isFolded: (row) => rows.isGroup[row] === 1,
  };
}

export function timeOfStep(rows: TreeRows, { row, phase }: SpanStep): number {
  if (phase === 'whole' || phase === 'start') return rows.start[row]!;
  if (phase === 'end') return Math.max(rows.start[row]!, rows.end[row]!);
  const { explanation } = rows;
  return explanation.spans.end[spanFactsOf(explanation).get(operationAt(rows, row).span)!.late!.lastSpan]!;
}

/** Returns the event at which the view stands in a step, or -1 if its spans have none. */
export function eventOfStep(rows: TreeRows, { row, phase }: SpanStep): number {
  const { firstEvent, lastEvent } = rows.explanation.spans;
  const { spans } = operationAt(rows, row);
  const eventOfSpan = phase === 'end' || phase === 'late' ? lastEvent : firstEvent;
  const events = spans.map((span) => eventOfSpan[span]!).filter((event) => event >= 0);
  return (phase === 'late' ? events.at(-1) : events[0]) ?? -1;
}

export function stepSelection(rows: TreeRows, step: SpanStep): SpanSelection {
  const members = rows.isGroup[step.row] === 1 ? childRows(rows, step.row) : [step.row];
  return { spans: members.map((member) => rows.span[member]!), step };
}

/** Returns whether the timeline folds a row until the user unfolds it. */
export function isRepetition(rows: TreeRows, row: number): boolean {
  if (rows.isGroup[row] !== 1) return false;
  if (rows.childCount[row]! >= MIN_ALWAYS_FOLDED) return true;
  const facts = spanFactsOf(rows.explanation);
  const next = rows.after[row]!;
  const isInterleaved = next < rows.length && rows.start[next]! < rows.start[childRows(rows, row).at(-1)!]!;
  if (isInterleaved || rows.failedBelow[row]! > 0) return false;
  for (let inner = row + 1; inner < next; inner++)
    if (facts.has(rows.span[inner]!) || facts.has(rows.client[inner]!)) return false;
  return true;
}

/** Returns for each row the row whose steps describe it, or -1. */
function ownersOf(columns: Columns, rows: TreeRows, { unfolded, isLaneHidden }: TimelineStepOptions): Int32Array {
  const { explanation, after } = rows;
  const isStorySpan = hasMessages(columns) ? storySpans(explanation) : (): boolean => true;
  const isDrawn = (span: number): boolean =>
    span >= 0 && isStorySpan(span) && isLaneHidden?.(explanation.spans.lane[span]!) !== true;
  const owner = new Int32Array(rows.length).fill(-1);
  for (let row = 0; row < rows.length; row++) {
    if (owner[row]! >= 0) continue;
    if (rows.isGroup[row] === 1) {
      const isFolded = unfolded?.has(row) !== true && isRepetition(rows, row);
      if (isFolded && rows.span.subarray(row, after[row]).some(isDrawn)) owner.fill(row, row, after[row]);
    } else if (row === 0 || isDrawn(rows.span[row]!) || isDrawn(rows.client[row]!))
      for (const inner of operationAt(rows, row).rows) owner[inner] = row;
  }
  return owner;
}

function stepsInTreeOrder(rows: TreeRows, owner: Int32Array): SpanStep[] {
  const facts = spanFactsOf(rows.explanation);
  const owners = owner.filter((each, row) => each === row);
  const steps: SpanStep[] = [];
  /** The last steps of the enclosing operations, innermost last. */
  const pending: SpanStep[] = [];
  for (const [k, row] of owners.entries()) {
    while (pending.length > 0 && rows.after[pending.at(-1)!.row]! <= row) steps.push(pending.pop()!);
    const next = owners[k + 1] ?? rows.length;
    // The consumer of a message usually starts after the end of its producer.
    const hasInnerSteps = next < rows.after[row]! && rows.start[next]! < rows.end[row]!;
    const isLate = rows.isGroup[row] === 0 && facts.get(operationAt(rows, row).span)?.late !== undefined;
    steps.push({ row, phase: hasInnerSteps || isLate ? 'start' : 'whole' });
    if (isLate) pending.push({ row, phase: 'late' });
    if (hasInnerSteps || isLate) pending.push({ row, phase: 'end' });
  }
  return steps.concat(pending.reverse());
}
