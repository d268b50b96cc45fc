/**
 * Computes a critical path by walking back from the end of a span. In each span the walk enters the child that ends
 * last, and continues from that child's start. Time between children is the span's own, unless a child that slightly
 * overlaps the next one covers it, as when a tool starts before the end of a streamed response.
 */
import { SLICE, inRanges } from '../../base/job';
import type { CriticalPath } from './explanation';
import { sortSpans } from './sort-spans';
import type { Tree } from './tree';

/** A child may overlap the next one by this share of their parent, up to `MAX_OVERLAP_US`. */
const MAX_OVERLAP_SHARE = 0.01;
const MAX_OVERLAP_US = 1000;
/** A longer overlap is allowed up to this share of the time that would otherwise count as the parent's own. */
const MAX_OVERLAP_PER_GAP = 0.2;

export interface PathInput {
  readonly tree: Tree;
  readonly start: Float64Array;
  /** The time until which the walk stays in each span. */
  readonly end: Float64Array;
  /** The end of each span itself. The time from there to a later child is a wait for that child. */
  readonly ownEnd: Float64Array;
  /** Returns whether the walk enters a span. */
  enters(span: number): boolean;
  /** Returns the index in `WAITS` of the wait for a span. */
  waitFor(span: number): number;
}

/** Returns the path. Its segments cover the time from the start to the end of `top` without gaps. */
export function* criticalPathOf(
  { tree, start, end, ownEnd, enters, waitFor }: PathInput,
  top: number,
): Generator<void, CriticalPath> {
  const { parent, firstChild } = tree;
  const { length } = start;
  const children = yield* childrenByEnd(tree, start, end);
  /** For each span that the walk has entered: its interval clipped to its parent, and its last visited child. */
  const [from, to, position] = [new Float64Array(length), new Float64Array(length), firstChild.slice(1)];
  /** For each span: the best candidate for a gap among the children that were skipped for their overlap, or -1. */
  const overlapping = new Int32Array(length).fill(-1);
  // Each span on the path adds at most one segment of its own, one of its parent, and one wait.
  const capacity = (ownEnd === end ? 2 : 3) * length;
  const path = {
    span: new Int32Array(capacity),
    start: new Float64Array(capacity),
    end: new Float64Array(capacity),
    wait: new Uint8Array(capacity),
  };
  /** The segments are filled from the end. `cursor` is the time that the walk has reached. */
  let [first, cursor, current] = [capacity, end[top]!, top];
  /** The span that the walk has left last. */
  let next = top;
  from[top] = start[top]!;
  to[top] = end[top]!;

  const addSegment = (span: number, time: number, wait: number): void => {
    if (time >= cursor) return;
    path.span[--first] = span;
    path.start[first] = time;
    path.end[first] = cursor;
    path.wait[first] = wait;
    cursor = time;
  };
  const walkBackTo = (time: number): void => {
    if (parent[next] === current && cursor > ownEnd[current]!)
      addSegment(next, Math.max(time, ownEnd[current]!), waitFor(next));
    addSegment(current, time, 0);
  };
  const clippedStart = (child: number): number => Math.max(start[child]!, from[current]!);
  const clippedEnd = (child: number): number => Math.min(end[child]!, to[current]!);
  /** Returns by how much a child's overlap exceeds the limit, for the gap from `gapStart` to the cursor. */
  const excessOverlap = (child: number, gapStart = -Infinity): number => {
    const coveredUs = cursor - Math.max(gapStart, clippedStart(child));
    return clippedEnd(child) - cursor - coveredUs * MAX_OVERLAP_PER_GAP;
  };
  const enter = (child: number): void => {
    walkBackTo(clippedEnd(child));
    from[child] = clippedStart(child);
    to[child] = cursor;
    current = child;
  };
  /** Enters the skipped child if it covers the gap, and returns whether it did. */
  const coverGap = (gapStart: number): boolean => {
    const child = overlapping[current]!;
    if (child < 0 || excessOverlap(child, gapStart) > 0) return false;
    overlapping[current] = -1;
    enter(child);
    return true;
  };
  const leave = (): void => {
    walkBackTo(from[current]!);
    next = current;
    current = current === top ? -1 : parent[current]!;
  };
  const step = (): void => {
    if (position[current] === firstChild[current]) {
      if (!coverGap(from[current]!)) leave();
      return;
    }
    const child = children[position[current]! - 1]!;
    const isCandidate = enters(child) && clippedStart(child) < Math.min(clippedEnd(child), cursor);
    if (isCandidate && coverGap(clippedEnd(child))) return;
    position[current]!--;
    if (!isCandidate) return;
    const allowance = Math.min(MAX_OVERLAP_US, (to[current]! - from[current]!) * MAX_OVERLAP_SHARE);
    const best = overlapping[current]!;
    if (clippedEnd(child) <= cursor + allowance) enter(child);
    else if (best < 0 || excessOverlap(child) < excessOverlap(best)) overlapping[current] = child;
  };
  // The walk takes at most three steps for each span: past it, into it, and out of it.
  yield* inRanges(3 * length, (firstStep, lastStep) => {
    for (let n = firstStep; n < lastStep && current >= 0; n++) step();
  });
  return pathFrom({ length: capacity, ...path }, first);
}

/** Returns a copy of the segments from `first` on. */
export function pathFrom({ length, span, start, end, wait }: CriticalPath, first: number): CriticalPath {
  return {
    length: length - first,
    span: span.slice(first),
    start: start.slice(first),
    end: end.slice(first),
    wait: wait.slice(first),
  };
}

/** Returns `children` with those of each span in order of their end. Of those with equal ends, the longest is last. */
function* childrenByEnd(
  { firstChild, children }: Tree,
  start: Float64Array,
  end: Float64Array,
): Generator<void, Int32Array> {
  const unsorted: number[] = [];
  yield* inRanges(start.length, (from, to) => {
    for (let span = from; span < to; span++) {
      let at = firstChild[span]! + 1;
      while (at < firstChild[span + 1]! && end[children[at - 1]!]! < end[children[at]!]!) at++;
      if (at < firstChild[span + 1]!) unsorted.push(span);
    }
  });
  const sorted = children.slice();
  let work = 0;
  for (const span of unsorted) {
    const list = Array.from(children.subarray(firstChild[span], firstChild[span + 1]));
    const byStart = yield* sortSpans(list, (child) => start[child]!);
    sorted.set(yield* sortSpans(byStart.reverse(), (child) => end[child]!), firstChild[span]);
    if ((work += list.length) < SLICE) continue;
    work = 0;
    yield;
  }
  return sorted;
}
