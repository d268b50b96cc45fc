/**
 * Draws the clock ruler. All rows share one axis. A diamond is the true time, a clock face is a reading, and a bar is an
 * interval. An error is a flat band and a jump is a row of chevrons, so that neither looks like a message.
 */
import { formatDuration } from '../../base/wording/duration';
import { formatMoment } from '../../base/wording/time';
import { isInterval } from '../content/foot/clock-ruler';
import type { ClockJump, ClockMark, ClockReading, ClockRuler } from '../content/foot/clock-ruler';
import { glyphAt, rect } from '../sequence/draw/svg-node';
import type { SvgNode } from '../sequence/draw/svg-node';
import { placeRowLabels } from './row-labels';
import type { Extent, RowLabel } from './row-labels';
import { drawFootText, fitFootText, footTextPx } from './text';
import type { FootArea, FootPart, FootText } from './text';

const TITLE: FootText = { text: 'What the clocks say', look: 'foot-strong foot-clock' };
const TITLE_PX = 18;
const ROW_PX = 30;
/** The distance from the top of a row to its line. */
const LINE_PX = 20;
const MAX_NAME_PX = 90;
const NAME_GAP_PX = 8;
/** The space for a label beyond each end of the axis, and the share of the width that it may take. */
const END = { px: 112, intervalPx: 52, share: 0.22 };
const MIN_AXIS_PX = 120;
const SIGN_HALF_PX = 6;
const CHEVRON_PX = 7;
const DIAMOND = 'M0 -6L5.5 0L0 6L-5.5 0z';
const FACE = 'M-6 0a6 6 0 1 0 12 0a6 6 0 1 0 -12 0zM0 -3.8V0H3';
const DOT = 'M-3 0a3 3 0 1 0 6 0a3 3 0 1 0 -6 0z';

/** The line of one row. */
interface Line {
  readonly y: number;
  xOf(us: number): number;
}

interface DrawnMark {
  readonly shapes: readonly SvgNode[];
  readonly extent?: Extent;
  /** In the order of their importance. */
  readonly labels: readonly RowLabel[];
}

/** Returns undefined if the axis would be too short. */
export function layOutClockRuler(ruler: ClockRuler, area: FootArea): FootPart | undefined {
  const { fromUs, rows, toUs } = ruler;
  const names = rows.map(({ name }) => fitFootText({ text: name, look: 'foot-strong' }, MAX_NAME_PX));
  const left = area.left + Math.max(...names.map(footTextPx)) + NAME_GAP_PX;
  const hasOnlyIntervals = rows.every(({ marks }) => marks.every(isInterval));
  const endPx = Math.min(hasOnlyIntervals ? END.intervalPx : END.px, END.share * (area.right - left));
  const axisPx = area.right - left - 2 * endPx;
  if (axisPx < MIN_AXIS_PX) return undefined;
  const xOf = (us: number): number => left + endPx + ((us - fromUs) / (toUs - fromUs)) * axisPx;
  const heightPx = TITLE_PX + rows.length * ROW_PX;
  return {
    kind: 'ruler',
    hasIntervals: rows.some(({ marks }) => marks.some(isInterval)),
    heightPx,
    draw(last) {
      const past = rows.map(({ marks }) => marks.filter(({ event }) => event <= last));
      if (past[0]!.length === 0) return { nodes: [], description: '' };
      const comparison = comparisonAt(ruler, past.flat());
      const drawRow = (marks: readonly ClockMark[], k: number): SvgNode[] => {
        const line = { y: area.top + TITLE_PX + k * ROW_PX + LINE_PX, xOf };
        const drawn = marks.map((mark) => drawMark(mark, line, marks, comparison));
        const all = drawn.toReversed().flatMap((each) => each.labels);
        const labels = all.toSorted((a, b) => Number('sign' in a) - Number('sign' in b));
        const extents = drawn.flatMap(({ extent }) => extent ?? []);
        return [
          drawFootText(names[k]!, area.left, line.y, 'start'),
          ...placeRowLabels(labels, extents, { left, right: area.right, y: line.y }),
          ...drawn.flatMap(({ shapes }) => shapes),
        ];
      };
      const nodes = [
        ...(comparison ? drawOverlap(comparison, xOf, area, heightPx) : []),
        drawFootText(TITLE, area.left, area.top + TITLE_PX / 2 + 1, 'start'),
        ...past.flatMap((marks, k) => (marks.length === 0 ? [] : drawRow(marks, k))),
      ];
      const sentences = past.flatMap((marks, k) => marks.map((mark) => describeMark(rows[k]!.name, mark)));
      return { nodes, description: [`${TITLE.text}.`, ...sentences].join(' ') };
    },
  };
}

/** The latest interval, and the one that it must follow. If they do not overlap, `startUs` is after `endUs`. */
interface Comparison {
  readonly earlier: ClockReading;
  readonly later: ClockReading;
  readonly startUs: number;
  readonly endUs: number;
}

function comparisonAt({ compared }: ClockRuler, past: readonly ClockMark[]): Comparison | undefined {
  const later = past.toSorted((a, b) => a.event - b.event).findLast(isInterval);
  const earlier = later && compared.get(later.event);
  if (later === undefined || earlier === undefined) return undefined;
  const [startUs, endUs] = [Math.max(earlier.earliest, later.earliest), Math.min(earlier.latest, later.latest)];
  return { earlier, later, startUs, endUs };
}

/** Shades the times that lie in both intervals. */
function drawOverlap({ endUs, startUs }: Comparison, xOf: Line['xOf'], area: FootArea, heightPx: number): SvgNode[] {
  if (startUs > endUs) return [];
  const label = { text: `overlap: ${formatDuration(endUs - startUs)}`, look: 'foot-strong' };
  const [middle, halfPx] = [xOf((startUs + endUs) / 2), footTextPx(label) / 2];
  const x = Math.min(area.right - halfPx, Math.max(middle, area.left + footTextPx(TITLE) + NAME_GAP_PX + halfPx));
  const box = { left: xOf(startUs), right: xOf(endUs), top: area.top + 2, bottom: area.top + heightPx - 2 };
  return [rect('foot-overlap', box, 3), drawFootText(label, x, area.top + TITLE_PX / 2 + 1, 'middle')];
}

function drawMark(mark: ClockMark, line: Line, row: readonly ClockMark[], comparison?: Comparison): DrawnMark {
  const isLatest = mark === row.at(-1);
  if (mark.is === 'jump') return drawJump(mark, line, isLatest);
  if (mark.latest === mark.earliest) return isLatest ? drawReading(mark, line) : drawEarlierReading(mark, line);
  // Only the compared intervals stand out, because any others may overlap without consequence.
  const isCompared = comparison === undefined ? isLatest : mark === comparison.earlier || mark === comparison.later;
  const drawn = drawInterval(mark, line, isLatest && isCompared, isCompared);
  if (mark !== comparison?.later || comparison.startUs <= comparison.endUs) return drawn;
  // A bar of another clock may span this gap, so the label says which two it compares.
  const text = row.includes(comparison.earlier) ? 'own intervals do not overlap' : 'no overlap';
  const gap = { text, look: 'foot-strong', x: line.xOf((comparison.startUs + comparison.endUs) / 2) };
  return { ...drawn, labels: [gap, ...drawn.labels] };
}

function drawReading(reading: ClockReading, { xOf, y }: Line): DrawnMark {
  const { clockUs, trueUs } = reading;
  const [trueX, clockX] = [xOf(trueUs), xOf(clockUs)];
  const extent = extentAround(trueX, clockX);
  const [left, right] = [Math.min(trueX, clockX), Math.max(trueX, clockX)];
  const isAhead = clockUs >= trueUs;
  return {
    extent,
    shapes: [
      rect('foot-error', { left, right, top: y - 3, bottom: y + 3 }),
      glyphAt('foot-true', DIAMOND, trueX, y),
      glyphAt('foot-face', FACE, clockX, y),
    ],
    labels: [
      { text: `reads ${formatMoment(clockUs)}`, look: 'foot-strong foot-clock', x: clockX, side: isAhead ? 1 : -1 },
      { text: errorText(reading), look: 'foot-clock', x: (left + right) / 2 },
      { text: `true time ${formatMoment(trueUs)}`, look: '', x: trueX, side: isAhead ? -1 : 1 },
    ],
  };
}

function drawEarlierReading({ clockUs }: ClockReading, { xOf, y }: Line): DrawnMark {
  const x = xOf(clockUs);
  const sign = glyphAt('foot-earlier', DOT, x, y);
  return { shapes: [], labels: [{ text: formatMoment(clockUs), look: 'foot-quiet', x, sign }] };
}

function drawInterval(reading: ClockReading, { xOf, y }: Line, isLatest: boolean, isCompared: boolean): DrawnMark {
  const { earliest, latest, trueUs } = reading;
  const [left, right, trueX] = [xOf(earliest), xOf(latest), xOf(trueUs)];
  const bar = rect(isLatest ? 'foot-bar' : 'foot-bar foot-past', { left, right, top: y - 5, bottom: y + 5 }, 2);
  const look = isLatest ? 'foot-strong foot-clock' : 'foot-clock';
  const ends: RowLabel[] = [
    { text: formatMoment(earliest), look, x: left, side: -1 },
    { text: formatMoment(latest), look, x: right, side: 1 },
  ];
  if (!isLatest) return { extent: { left, right }, shapes: [bar], labels: isCompared ? ends : [] };
  return {
    extent: { left: Math.min(left, trueX - SIGN_HALF_PX), right: Math.max(right, trueX + SIGN_HALF_PX) },
    shapes: [bar, glyphAt('foot-true', DIAMOND, trueX, y)],
    labels: [...ends, { text: `true time ${formatMoment(trueUs)}`, look: '', x: trueX }],
  };
}

function drawJump(jump: ClockJump, { xOf, y }: Line, isLatest: boolean): DrawnMark {
  const [fromX, toX] = [xOf(jump.fromUs), xOf(jump.clockUs)];
  const side = toX > fromX ? 1 : -1;
  const count = Math.max(1, Math.floor(Math.abs(toX - fromX) / CHEVRON_PX));
  const stepPx = (toX - fromX) / count;
  const chevrons = Array.from({ length: count }, (_, k) => {
    return `M${Math.round((k + 1) * stepPx - 3 * side)} -3l${3 * side} 3l${-3 * side} 3`;
  });
  const shapes = [glyphAt('foot-jump', `M0 -6v12${chevrons.join('')}`, fromX, y)];
  const text = { text: jumpText(jump), look: 'foot-strong foot-bad' };
  const extent = extentAround(fromX, toX);
  if (!isLatest) return { extent, shapes, labels: [{ ...text, x: toX, side }] };
  return {
    extent,
    shapes: [...shapes, glyphAt('foot-face', FACE, toX, y)],
    labels: [
      { ...text, x: (fromX + toX) / 2 },
      { text: `set to ${formatMoment(jump.clockUs)}`, look: 'foot-strong foot-clock', x: toX, side },
      { text: `was ${formatMoment(jump.fromUs)}`, look: 'foot-quiet', x: fromX, side: side > 0 ? -1 : 1 },
    ],
  };
}

function extentAround(a: number, b: number): Extent {
  return { left: Math.min(a, b) - SIGN_HALF_PX, right: Math.max(a, b) + SIGN_HALF_PX };
}

function errorText({ clockUs, trueUs }: ClockReading): string {
  if (clockUs === trueUs) return 'correct';
  return `${formatDuration(Math.abs(clockUs - trueUs))} ${clockUs > trueUs ? 'ahead' : 'behind'}`;
}

function jumpText({ clockUs, fromUs }: ClockJump): string {
  return `jumps ${clockUs > fromUs ? 'forward' : 'back'} ${formatDuration(Math.abs(clockUs - fromUs))}`;
}

function describeMark(name: string, mark: ClockMark): string {
  const start = `At ${formatMoment(mark.trueUs)}, the clock of ${name}`;
  if (mark.is === 'jump') return `${start} ${jumpText(mark)}.`;
  const times = mark.latest > mark.earliest ? [mark.earliest, mark.latest] : [mark.clockUs];
  return `${start} reads ${times.map(formatMoment).join(' to ')}.`;
}
