/** Draws the marks of a timeline: failed calls, logs, pauses, notes, selected inner spans and the current event. */
import { formatTime } from '../../base/wording/time';
import { firstFindingSpan } from '../../trace/span-report/named-spans';
import { reasonLabels } from '../../trace/span-report/reason-labels';
import { durationText } from '../../trace/span-report/text';
import { BADGE } from '../frame/glyphs';
import { round } from '../layout/round';
import { failedCallText, failureClass, failurePriority, spanName, withoutErrorType } from './annotations';
import { SENDS, barOnLane } from './bars';
import { timeBadgeOf } from './draw-axis';
import { addSelectedArea } from './draw-highlight';
import { around, clampedXAt, drawRect, keyFor, rowAt, xAt } from './frame';
import type { LabelRequest, Point, TimelineFrame } from './frame';
import { LINE_PX, placesAround } from './labels';
import { PRIORITY } from './priority';
import { AXIS_PX } from './lane-layout';
import { firstWhere } from '../../base/structures/binary-search';
import { isDuplicateMessage } from '../../trace/story/spans';

export const CROSS = 'M-4 -4L4 4M4 -4L-4 4';
export const LOG_SIGN = 'M0 -4L4 0L0 4L-4 0z';
/** Crosses are at least this far apart. */
const CROSS_PX = 4;
const MAX_LOGS = 1500;
const MAX_LABELLED_LOGS = 30;

export function drawCross(frame: TimelineFrame, x: number, y: number, span: number): void {
  const extent = around(x, y, 6);
  frame.layers.marks.path(
    keyFor(frame, { span }),
    failureClass(frame.timeline.explanation, span, 'mark lose'),
    CROSS,
    x,
    y,
  );
  if (frame.highlight?.inner.includes(span) === true)
    drawRect(frame.layers.marks, keyFor(frame), 'span-selected', around(x, y, 9));
  frame.labels.avoid(extent);
  frame.regions.push({ ...extent, target: { span } });
}

/** Draws a cross below the caller's bar where a call failed although its server span did not. */
export function drawFailedCalls(frame: TimelineFrame): void {
  const { explanation, bars } = frame.timeline;
  const { end, lane } = explanation.spans;
  for (const span of visibleFailedCalls(frame)) {
    const x = xAt(frame, end[span]!);
    const row = rowAt(frame, lane[span]!, bars.localOf[span]!);
    if (row === undefined) continue;
    const y = row.bottom + 11;
    drawCross(frame, x, y, span);
    frame.labels.request({
      priority: failurePriority(explanation, span),
      className: failureClass(explanation, span, 'failure'),
      ...failedCallLabel(frame, span),
      target: { span },
      places: (widthPx): Point[] => [
        [x - 10 - widthPx, y - LINE_PX / 2],
        ...placesAround(around(x, y, 6), frame.widthPx)(widthPx),
      ],
    });
  }
}

/** Returns the failed calls in the window whose crosses do not overlap, and always that of the first finding. */
function visibleFailedCalls(frame: TimelineFrame): Set<number> {
  const { annotations, explanation } = frame.timeline;
  const { failedCalls } = annotations;
  const { end } = explanation.spans;
  const firstFrom = (k: number, us: number): number =>
    firstWhere(k, failedCalls.length, (n) => end[failedCalls[n]!]! >= us);
  const visible = new Set<number>();
  for (let k = firstFrom(0, frame.fromUs); k < failedCalls.length && end[failedCalls[k]!]! <= frame.toUs;) {
    const span = failedCalls[k]!;
    visible.add(span);
    k = firstFrom(k + 1, frame.scale.timeAt(xAt(frame, end[span]!) + frame.left + CROSS_PX));
  }
  const first = firstFindingSpan(explanation) ?? -1;
  if (end[first]! >= frame.fromUs && end[first]! <= frame.toUs && failedCalls.includes(first)) visible.add(first);
  return visible;
}

function failedCallLabel(
  { timeline }: TimelineFrame,
  span: number,
): Pick<LabelRequest, 'prefix' | 'name' | 'isQuotation'> {
  const outcome = failedCallText(timeline.explanation, timeline.annotations, span);
  const reason = reasonLabels(timeline.explanation).get(span);
  return reason === undefined
    ? { name: outcome }
    : { prefix: `${outcome}: `, name: withoutErrorType(reason), isQuotation: true };
}

/** Draws each log on the upper edge of its span's bar. Returns false if there are too many to draw. */
export function drawLogs(frame: TimelineFrame): boolean {
  const { logs, columns } = frame.timeline;
  const from = firstWhere(0, logs.length, (k) => columns.t[logs[k]!]! >= frame.fromUs);
  const to = firstWhere(from, logs.length, (k) => columns.t[logs[k]!]! > frame.toUs);
  if (to - from > MAX_LOGS) return false;
  for (const event of logs.slice(from, to)) {
    const point = pointOf(frame, event);
    if (point === undefined) continue;
    const extent = around(point.x, point.top, 4);
    frame.layers.marks.path(keyFor(frame, { event }), 'span-log', LOG_SIGN, point.x, point.top);
    frame.regions.push({ ...extent, target: { event } });
    const name = to - from <= MAX_LABELLED_LOGS ? frame.logText(event) : undefined;
    if (name === undefined) continue;
    const places = placesAround(extent, frame.widthPx);
    frame.labels.request({ priority: PRIORITY.log, className: 'quiet', name, target: { event }, places });
  }
  return true;
}

export function drawPauses(frame: TimelineFrame): void {
  for (const { lane, start, end } of frame.timeline.pauses) {
    const box = frame.lanes.boxOf(lane);
    if (box === undefined || end < frame.fromUs || start > frame.toUs) continue;
    const [left, right] = [clampedXAt(frame, start), clampedXAt(frame, end)];
    const extent = { left, right, top: box.rowsTop - frame.top - 3, bottom: box.rowsBottom - frame.top };
    drawRect(frame.layers.path, keyFor(frame), 'span-pause', extent);
    frame.labels.request({
      priority: PRIORITY.attempt,
      className: 'cut',
      name: `paused for ${formatTime(Math.round((end - start) / 1000) * 1000)}`,
      target: { event: firstWhere(0, frame.timeline.columns.length, (k) => frame.timeline.columns.t[k]! >= start) },
      places: (widthPx) => placesAround(extent, frame.widthPx)(widthPx).slice(2),
    });
  }
}

/** Outlines the selected spans that have no bar within their enclosing bar, and labels the first of them. */
export function drawInnerSelection(frame: TimelineFrame): void {
  const { explanation, bars } = frame.timeline;
  const { start, end, lane } = explanation.spans;
  for (const [k, span] of (frame.highlight?.inner ?? []).entries()) {
    const row = rowAt(frame, lane[span]!, bars.localOf[span]!);
    const isOutside = end[span]! < frame.fromUs || start[span]! > frame.toUs;
    // A request that was not sent is outlined at its cross.
    if (row === undefined || isOutside || bars.sends[span] === SENDS.notSent) continue;
    const left = clampedXAt(frame, start[span]!);
    const extent = { ...row, left, right: Math.max(left + 2, clampedXAt(frame, end[span]!)) };
    drawRect(frame.layers.outlines, keyFor(frame), 'span-selected', extent);
    addSelectedArea(frame, extent);
    if (k > 0) continue;
    frame.labels.request({
      priority: PRIORITY.selected,
      className: 'quiet',
      name: spanName(explanation, span),
      suffix: ` · ${durationText(explanation.spans, span)}`,
      target: { span },
      places: (widthPx) => placesAround(extent, frame.widthPx)(widthPx).slice(2),
    });
  }
}

export function drawNotes(frame: TimelineFrame): void {
  for (const [event, text] of frame.notes) {
    const point = pointOf(frame, event);
    if (point === undefined) continue;
    const [x, y] = [Math.max(9, point.x), point.top - 9];
    const halfPx = Math.max(7, frame.ruler.widthPx(text) / 2 + 2);
    const extent = { ...around(x, y, 7), left: x - halfPx, right: x + halfPx };
    const target = { event, note: true } as const;
    if (text === '') frame.layers.marks.path(keyFor(frame, target), 'badge', BADGE, x, y);
    else {
      drawRect(frame.layers.marks, keyFor(frame, target), 'badge', extent);
      frame.layers.labels.text(keyFor(frame), 'badge-number', text, x, y + 3.5, 'middle');
    }
    frame.labels.avoid(extent);
    frame.regions.push({ ...extent, target });
  }
}

/** Draws the current time as a line across the lanes and on the axis, and a single current event as a ring. */
export function drawCursor(frame: TimelineFrame): void {
  const { step, marked, layers, heightPx } = frame;
  const mark = marked === undefined ? undefined : pointOf(frame, marked);
  if (mark !== undefined) layers.marks.path(keyFor(frame), 'marked', circle(10), mark.x, mark.y);
  const point = step === undefined ? undefined : pointOf(frame, step);
  if (point !== undefined) layers.marks.path(keyFor(frame), 'span-step', circle(6), point.x, point.y);
  const badge = timeBadgeOf(frame);
  if (badge === undefined) return;
  const { us, text, left, right } = badge;
  layers.grid.path(keyFor(frame), 'span-cursor', `M0 0v${round(heightPx)}`, xAt(frame, us), 0);
  drawRect(layers.cursor, keyFor(frame), 'span-time', { left, right, top: 6, bottom: 24 });
  layers.cursor.text(keyFor(frame), 'time current', text, (left + right) / 2, AXIS_PX - 11, 'middle');
}

/** Returns the position of an event on its bar. Undefined if its time is outside the window or its lane is hidden. */
export function pointOf(
  frame: TimelineFrame,
  event: number,
): { readonly x: number; readonly y: number; readonly top: number } | undefined {
  const { columns, explanation, bars } = frame.timeline;
  if (event < 0 || event >= columns.length) return undefined;
  const span = explanation.spanOfEvent[event]!;
  // A note on a hidden message is drawn at the bar of its tool.
  const lane = isDuplicateMessage(columns, explanation, event) ? explanation.spans.lane[span]! : columns.node[event]!;
  const row = rowAt(frame, lane, barOnLane(bars, span, lane));
  const x = xAt(frame, columns.t[event]!);
  return row === undefined || x < 0 || x > frame.widthPx
    ? undefined
    : { x, y: (row.top + row.bottom) / 2, top: row.top };
}

function circle(radius: number): string {
  return `M${-radius} 0a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0z`;
}
