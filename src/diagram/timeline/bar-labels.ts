/** Labels the bars: with name and duration inside if they fit, and otherwise next to the bar. */
import { grouped } from '../../base/wording/count';
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import { firstFindingSpan } from '../../trace/span-report/named-spans';
import { durationText } from '../../trace/span-report/text';
import type { Extent } from '../layout/occupied';
import { failureClass, failurePriority, spanName, withoutErrorType } from './annotations';
import type { Bracket } from './annotations';
import { clampedXAt, keyFor } from './frame';
import type { DrawnBar, MergedBars, TimelineFrame, LabelRequest } from './frame';
import { BASELINE_PX, EDGE_PX, LINE_PX, drawLabel, placesAround } from './labels';
import { PRIORITY } from './priority';
import { barOfSpan } from './bars';
import { BRACKET_PX } from './lane-layout';
import { round } from '../layout/round';
import { hasValueIn } from '../../base/structures/binary-search';

const PAD_PX = 5;
/** A name is not truncated to less than this. */
const MIN_NAME_PX = 64;
/** Bars with the same name share a label if they are at most this far apart. */
const GROUP_GAP_PX = 48;
const MAX_ERROR_LABELS = 3;

/** Adjacent bars of one lane that have the same name. */
interface Group {
  count: number;
  extent: Extent;
  /** The bars that show their name neither inside nor in a failure label. */
  readonly unnamed: { readonly drawn: DrawnBar; readonly hasDuration: boolean }[];
}

export function labelBars(frame: TimelineFrame, drawn: readonly DrawnBar[], merged: readonly MergedBars[]): void {
  const { bars, explanation, annotations } = frame.timeline;
  const groups: Group[] = [];
  const lastGroups = new Map<string, Group>();
  const errorCounts = new Map<string, number>();
  const firstSpan = firstFindingSpan(explanation);
  const mergedFirst = firstSpan === undefined ? undefined : mergedBarOf(frame, merged, firstSpan);
  const firstError = firstSpan === undefined ? undefined : annotations.errors.get(firstSpan);
  if (mergedFirst !== undefined && firstError !== undefined) {
    errorCounts.set(firstError, 1);
    requestErrorLabel(frame, mergedFirst, firstError, true);
  }
  for (const each of [...drawn].sort((a, b) => a.left - b.left)) {
    const span = bars.span[each.bar]!;
    const inside = labelInside(frame, each);
    const error = annotations.errors.get(span);
    const isBracketed = annotations.isBracketed[each.bar] === 1;
    // A call with both a local and a remote bar gets its labels at the remote one.
    if (bars.remoteOf[span]! >= 0 && bars.remoteOf[span] !== each.bar) continue;
    const hasErrorLabel = error !== undefined && (errorCounts.get(error) ?? 0) < (isBracketed ? 1 : MAX_ERROR_LABELS);
    if (hasErrorLabel) {
      errorCounts.set(error, (errorCounts.get(error) ?? 0) + 1);
      const needsName = inside !== 'name' || canOverhangOtherBar(frame, each, drawn, error);
      requestErrorLabel(frame, each, error, needsName && !isBracketed);
    }
    if (isBracketed) continue;
    const key = `${each.box.node} ${explanation.spans.name[span]!}`;
    let group = lastGroups.get(key);
    if (group === undefined || each.left - group.extent.right > GROUP_GAP_PX) {
      group = { count: 0, extent: each, unnamed: [] };
      lastGroups.set(key, group);
      groups.push(group);
    }
    group.count++;
    group.extent = union(group.extent, each);
    if (inside !== 'name' && !hasErrorLabel) group.unnamed.push({ drawn: each, hasDuration: inside === 'duration' });
  }
  // Long bars get their labels first.
  const widthOf = (group: Group): number => labelledExtent(group).right - labelledExtent(group).left;
  for (const group of groups.filter(({ unnamed }) => unnamed.length > 0).sort((a, b) => widthOf(b) - widthOf(a)))
    requestNameLabel(frame, group);
}

/** Returns the bar of a span with the extent of the block that has absorbed it, if there is such a block. */
function mergedBarOf({ timeline }: TimelineFrame, merged: readonly MergedBars[], span: number): DrawnBar | undefined {
  const bar = barOfSpan(timeline.bars, span);
  if (timeline.bars.span[bar] !== span) return undefined;
  const position = timeline.rows.positionOf[bar]!;
  const block = merged.find(({ from, to }) => from <= position && position < to);
  return block && { ...block.extent, box: block.box, bar };
}

/** A label that is wider than its bar could be read as that of another bar in the lane. */
function canOverhangOtherBar(frame: TimelineFrame, own: DrawnBar, drawn: readonly DrawnBar[], text: string): boolean {
  const excessPx = frame.ruler.widthPx(text) - (own.right - own.left);
  const isBeside = ({ box, left, right }: DrawnBar): boolean =>
    box === own.box &&
    ((right <= own.left && right > own.left - excessPx) || (left >= own.right && left < own.right + excessPx));
  return excessPx > 0 && drawn.some(isBeside);
}

function requestErrorLabel(frame: TimelineFrame, drawn: DrawnBar, error: string, needsName: boolean): void {
  const { explanation, bars } = frame.timeline;
  const prefix = needsName ? `✕ ${frame.ruler.fit(spanName(explanation, bars.span[drawn.bar]!), 160)}: ` : '';
  requestFailureLabel(frame, drawn, { prefix, name: needsName ? withoutErrorType(error) : error, isQuotation: true });
}

function labelledExtent({ extent, unnamed }: Group): Extent {
  return unnamed.length > 1 ? extent : unnamed[0]!.drawn;
}

/** Several unnamed bars share one label, which counts all bars of their group. */
function requestNameLabel(frame: TimelineFrame, group: Group): void {
  const { bars, explanation, rows } = frame.timeline;
  const { drawn, hasDuration } = group.unnamed[0]!;
  const isShared = group.unnamed.length > 1;
  const span = bars.span[drawn.bar]!;
  const position = rows.positionOf[drawn.bar]!;
  const isSelected = frame.highlight !== undefined && hasValueIn(frame.highlight.bars, position, position + 1);
  frame.labels.request({
    priority: isSelected ? PRIORITY.selected : PRIORITY.name,
    className: '',
    prefix: isShared ? `${grouped(group.count)} × ` : '',
    name: spanName(explanation, span),
    suffix: isShared || hasDuration ? '' : ` · ${durationText(explanation.spans, span)}`,
    target: { span },
    places: placesAround(labelledExtent(group), frame.widthPx),
  });
}

/** Draws as much of a bar's text as fits inside it, and returns how much that is. */
function labelInside(frame: TimelineFrame, drawn: DrawnBar): 'name' | 'duration' | 'nothing' {
  const { ruler, timeline } = frame;
  const { explanation, annotations, bars } = timeline;
  const span = bars.span[drawn.bar]!;
  const [left, right] = [Math.max(0, drawn.left), Math.min(frame.widthPx, drawn.right)];
  const y = (drawn.top + drawn.bottom - LINE_PX) / 2 + BASELINE_PX - 0.5;
  const write = (text: string, x: number, anchor: 'start' | 'middle' | 'end', look = ''): void =>
    frame.layers.labels.text(keyFor(frame), `span-text${look}`, text, x, y, anchor);
  let roomPx = drawn.bottom - drawn.top < LINE_PX - 1 ? 0 : right - left - 2 * PAD_PX;
  // A call with both a local and a remote bar has its warning at the remote one.
  const isLocalHalf = bars.remoteOf[span]! >= 0 && bars.remoteOf[span] !== drawn.bar;
  const warning = isLocalHalf ? undefined : annotations.warnings.get(span);
  if (roomPx <= 0 && warning === undefined) return 'nothing';
  const sign = (explanation.spans.flags[span]! & SPAN_FLAG.failed) === 0 ? '' : '✕ ';
  const [name, duration] = [spanName(explanation, span), durationText(explanation.spans, span)];
  const fixedPx = ruler.widthPx(`${sign} · ${duration}`);
  const minPx = fixedPx + Math.min(MIN_NAME_PX, ruler.widthPx(name));
  if (warning !== undefined) {
    const warningPx = ruler.widthPx(warning) + 3 * PAD_PX;
    if (roomPx - warningPx < minPx) {
      // The warning takes the place of the bar's own label, so it names its query.
      const needsName = roomPx < minPx && (explanation.spans.flags[span]! & SPAN_FLAG.query) !== 0;
      requestFailureLabel(
        frame,
        drawn,
        needsName ? { name, suffix: ` · ${warning}`, fallback: warning } : { name: warning },
      );
      if (needsName) return 'name';
    } else {
      write(warning, right - PAD_PX, 'end', failureClass(explanation, span, ' late'));
      roomPx -= warningPx;
    }
  }
  // The bracket has the name of repeated calls, so they repeat it only in full.
  if (roomPx >= (annotations.isBracketed[drawn.bar] === 1 ? fixedPx + ruler.widthPx(name) : minPx)) {
    write(`${sign}${ruler.fit(name, roomPx - fixedPx)} · ${duration}`, left + PAD_PX, 'start');
    return 'name';
  }
  const fitsDuration = roomPx > 0 && ruler.widthPx(sign + duration) <= roomPx + PAD_PX;
  if (fitsDuration || (sign !== '' && roomPx > 2))
    write(fitsDuration ? sign + duration : '✕', (left + right) / 2, 'middle');
  return fitsDuration ? 'duration' : 'nothing';
}

function requestFailureLabel(
  frame: TimelineFrame,
  drawn: DrawnBar,
  texts: Pick<LabelRequest, 'prefix' | 'name' | 'suffix' | 'fallback' | 'isQuotation'>,
): void {
  const { explanation, bars } = frame.timeline;
  frame.labels.request({
    priority: failurePriority(explanation, bars.span[drawn.bar]!),
    className: failureClass(explanation, bars.span[drawn.bar]!, 'failure'),
    ...texts,
    target: { span: frame.timeline.bars.span[drawn.bar]! },
    places: placesAround(drawn, frame.widthPx),
  });
}

/** Draws a bracket below the rows of its lane, on the first level that has room for it. */
export function drawBracket(frame: TimelineFrame, { finding, lane, start, end, prefix, name, suffix }: Bracket): void {
  const { ruler, labels, widthPx } = frame;
  const box = frame.lanes.boxOf(lane);
  if (box === undefined || end < frame.fromUs || start > frame.toUs || !frame.boxes.includes(box)) return;
  const [left, right] = [clampedXAt(frame, start), clampedXAt(frame, end)];
  const maxPx = Math.min(widthPx - EDGE_PX - 2, Math.max(320, right - left));
  const text = prefix + ruler.fit(name, maxPx - ruler.widthPx(prefix + suffix)) + suffix;
  const textPx = ruler.widthPx(text);
  const textLeft = Math.max(2, Math.min((left + right - textPx) / 2, widthPx - textPx - EDGE_PX));
  for (let top = box.rowsBottom - frame.top; top + BRACKET_PX <= box.bottom - frame.top; top += BRACKET_PX) {
    const line = { left, right, top: top + 1, bottom: top + 7 };
    const at = { left: textLeft, right: textLeft + textPx, top: top + 10, bottom: top + 10 + LINE_PX };
    // Brackets may touch, but not overlap.
    if (!labels.isFree({ ...line, left: left + 4, right: right - 4 }) || !labels.isFree(at)) continue;
    labels.avoid(line);
    frame.layers.marks.path(keyFor(frame), 'span-bracket', `M0 0v5h${round(right - left)}v-5`, left, line.top + 1);
    return drawLabel(frame, '', text, at, { finding });
  }
}

function union(a: Extent, b: Extent): Extent {
  return {
    left: Math.min(a.left, b.left),
    right: Math.max(a.right, b.right),
    top: Math.min(a.top, b.top),
    bottom: Math.max(a.bottom, b.bottom),
  };
}
