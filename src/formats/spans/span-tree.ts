/** Queries over the parent links of spans. Every walk is bounded, because the links in a file may form a cycle. */
import type { Lanes } from '../../spans/lanes';
import type { Span } from '../../spans/span';

export const MAX_SPAN_DEPTH = 1e5;
/** Maximum number of ancestors that a lookup visits. */
const MAX_ANCESTORS = 1000;

export interface SpanTree {
  /** Returns the nearest ancestor that is drawn as a bar, or -1 if there is none before the lane changes. */
  enclosingBar(i: number): number;
  depthOf(i: number): number;
  /** Returns the latest recorded time of a span and its descendants. */
  latestTime(i: number): number | undefined;
}

export function createSpanTree(
  spans: readonly Span[],
  { of: lane }: Lanes,
  parents: Int32Array,
  bars: Uint8Array,
): SpanTree {
  const depths = new Int32Array(spans.length).fill(-1);
  let latest: Float64Array | undefined;
  return { enclosingBar, depthOf, latestTime };

  function enclosingBar(i: number): number {
    let at = parents[i]!;
    for (let up = 0; at >= 0 && up < MAX_ANCESTORS; up++) {
      if (lane[at] !== lane[i]) return -1;
      if (bars[at] === 1) return at;
      at = parents[at]!;
    }
    return -1;
  }

  function depthOf(i: number): number {
    if (depths[i]! >= 0) return depths[i]!;
    const path: number[] = [];
    let at = i;
    while (at >= 0 && depths[at]! < 0 && path.length < MAX_SPAN_DEPTH) {
      depths[at] = 0;
      path.push(at);
      at = parents[at]!;
    }
    let depth = at < 0 ? -1 : depths[at]!;
    for (let n = path.length - 1; n >= 0; n--) depths[path[n]!] = ++depth;
    return depths[i]!;
  }

  function latestTime(i: number): number | undefined {
    if (i < 0) return undefined;
    if (latest === undefined) {
      latest = new Float64Array(spans.length).fill(-Infinity);
      for (let span = 0; span < spans.length; span++) {
        const { start = -Infinity, end = start } = spans[span]!;
        for (let at = span, up = 0; at >= 0 && up < MAX_ANCESTORS && latest[at]! < end; up++) {
          latest[at] = end;
          at = parents[at]!;
        }
      }
    }
    const time = latest[i]!;
    return Number.isFinite(time) ? time : undefined;
  }
}
