/**
 * Computes the critical path by walking back from the root's end. In each span the walk enters the child that ends
 * last, and continues from that child's start. Time between children is the span's own.
 */
import { SPAN_FLAG, SPAN_ROLE } from '../result/explanation';
import type { CriticalPath } from '../result/explanation';
import { sortSpans } from './sort-spans';
import { SLICE, inRanges } from '../../base/job';
import { TOLERANCE_NS } from './span-graph';
import type { SpanGraph } from './span-graph';

/** A child may overlap the next one by this share of their parent, up to `TOLERANCE_NS`. */
const MAX_OVERLAP_SHARE = 0.01;

/** Returns the path in nanoseconds. Its segments cover the root without gaps. */
export function* criticalPathOf(graph: SpanGraph): Generator<void, CriticalPath> {
  const { root, parent, firstChild, role, flags, start, end } = graph;
  const { length } = start;
  const children = yield* childrenByEnd(graph);
  /** For each span that the walk has entered: its interval clipped to its parent, and its last visited child. */
  const [from, to, position] = [new Float64Array(length), new Float64Array(length), firstChild.slice(1)];
  // Each span on the path adds at most one segment of its own and one of its parent. They are filled from the end.
  let first = 2 * length;
  const path = { span: new Int32Array(first), start: new Float64Array(first), end: new Float64Array(first) };
  from[root] = start[root]!;
  to[root] = end[root]!;
  let current = root;

  /** Returns the time that the walk has reached. */
  const cursor = (): number => (first === 2 * length ? end[root]! : path.start[first]!);
  const walkBackTo = (time: number): void => {
    const reached = cursor();
    if (time >= reached) return;
    path.span[--first] = current;
    path.start[first] = time;
    path.end[first] = reached;
  };
  const step = (): void => {
    if (position[current] === firstChild[current]) {
      walkBackTo(from[current]!);
      current = parent[current]!;
      return;
    }
    const child = children[--position[current]!]!;
    if (role[child] === SPAN_ROLE.consumer || (flags[child]! & SPAN_FLAG.follows) !== 0) return;
    const childFrom = Math.max(start[child]!, from[current]!);
    const childTo = Math.min(end[child]!, to[current]!);
    const allowance = Math.min(TOLERANCE_NS, (to[current]! - from[current]!) * MAX_OVERLAP_SHARE);
    if (childTo > cursor() + allowance || childFrom >= Math.min(childTo, cursor())) return;
    walkBackTo(childTo);
    from[child] = childFrom;
    to[child] = cursor();
    current = child;
  };
  // The walk takes one step into each span, and one out of it.
  yield* inRanges(2 * length, (firstStep, lastStep) => {
    for (let n = firstStep; n < lastStep && current >= 0; n++) step();
  });
  return {
    length: 2 * length - first,
    span: path.span.slice(first),
    start: path.start.slice(first),
    end: path.end.slice(first),
  };
}

/** Returns `children` with those of each span in order of their end. Of those with equal ends, the longest is last. */
function* childrenByEnd({ firstChild, children, start, end }: SpanGraph): Generator<void, Int32Array> {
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
