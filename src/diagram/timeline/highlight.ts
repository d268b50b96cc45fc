/** The rows and bars that a selection highlights. */
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import type { SpanSelection } from '../../trace/span-report/selection';
import { barOfSpan, hasOwnBar, nearestBar } from './bars';
import { drawRect, keyFor } from './frame';
import type { Highlight, TimelineFrame } from './frame';
import { barSetOf } from './timeline';
import type { Timeline } from './timeline';

const MAX_INNER_SPANS = 200;
const EDGE_PX = 3;

export function highlightOf(timeline: Timeline, selection: SpanSelection): Highlight {
  const { bars, rows, levels } = timeline;
  const spans = namedSpansOf(timeline, selection);
  const isSelected = new Uint8Array(bars.length);
  const selectedCounts = new Int32Array(rows.length);
  const [ownBars, inner]: [number[], number[]] = [[], []];
  const [named, brackets] = [new Set<number>(), new Set<number>()];
  for (const span of spans) {
    const bar = isPublishToSpan(timeline, span) ? -1 : barOfSpan(bars, span);
    if (bar < 0) {
      if (inner.length < MAX_INNER_SPANS) inner.push(span);
    } else if (levels.positionOf[bar]! < 0) brackets.add(bar);
    else if (isSelected[bar] === 0) {
      isSelected[bar] = 1;
      ownBars.push(bar);
      if (selectedCounts[rows.rowOf[bar]!]!++ === 0) named.add(rows.rowOf[bar]!);
    }
  }
  for (const span of inner) if (bars.localOf[span]! >= 0) named.add(rows.rowOf[bars.localOf[span]!]!);
  const isPartOfRow = (bar: number): boolean => selectedCounts[rows.rowOf[bar]!]! < rows.count[rows.rowOf[bar]!]!;
  return { selection, rows: named, bars: barSetOf(timeline, ownBars.filter(isPartOfRow)), brackets, inner };
}

/** Returns the row of the first span that a selection names, or -1. */
export function mainRowOf(timeline: Timeline, selection: SpanSelection): number {
  const [span] = namedSpansOf(timeline, selection);
  if (span === undefined) return -1;
  const { bars, rows } = timeline;
  return rows.rowOf[isPublishToSpan(timeline, span) ? bars.localOf[span]! : nearestBar(bars, span)] ?? -1;
}

/** A publisher does not wait for its consumer, so the time of such a span is a part of the publisher's bar. */
function isPublishToSpan({ bars, explanation: { spans } }: Timeline, span: number): boolean {
  const callee = bars.calleeOf[span]!;
  if (callee < 0 || bars.remoteOf[bars.span[callee]!] === callee || hasOwnBar(bars, span)) return false;
  const isQueued =
    spans.role[span] === SPAN_ROLE.producer ||
    (spans.flags[span]! & SPAN_FLAG.enqueue) !== 0 ||
    spans.role[bars.span[callee]!] === SPAN_ROLE.consumer;
  return isQueued && bars.localOf[span]! >= 0;
}

/** A finding with a verdict is about its repeated operations, and not about the requests that ran them. */
function namedSpansOf({ explanation, bars }: Timeline, { spans, finding = -1 }: SpanSelection): readonly number[] {
  const repeated = explanation.findings[finding]?.operations?.flatMap((operation) => operation.spans) ?? [];
  const drawn = repeated.filter((span) => nearestBar(bars, span) >= 0);
  return drawn.length > 0 ? drawn : spans;
}

export function drawHighlight(frame: TimelineFrame): void {
  for (const row of frame.rows) {
    if (frame.highlight?.rows.has(row) !== true) continue;
    const { top, bottom } = frame.lanes.rowBox(row);
    const band = { left: 0, right: frame.widthPx, top: top - frame.top, bottom: bottom - frame.top };
    drawRect(frame.layers.highlight, keyFor(frame), 'span-band', band);
    drawRect(frame.layers.highlight, keyFor(frame), 'span-band-edge', { ...band, right: EDGE_PX });
  }
}
