/** A chart over time: one or two plots of lines, and rows of marked events below them. */
import { grouped } from '../../base/wording/count';
import { formatTime } from '../../base/wording/time';
import type { ChartData, ChartLine, ChartPlot, ChartPoint } from '../../trace/panels';
import { withDistinctTexts } from '../figures/distinct-texts';
import { fitSmall, roundedRect, smallPx, textRect } from '../figures/pen';
import type { Pen } from '../figures/pen';
import { round } from '../layout/round';
import { LINE_PX, PADDING_PX } from './panel';
import type { Now, Panel, PanelContent, PanelContext, PastContent } from './panel';

const MIN_WIDTH_PX = 300;
/** A narrower chart has the label of each row of marks above that row, and one legend entry per line. */
const NARROW_PX = 480;
const MAX_WIDTH_PX = 1200;
const TOP_PX = 32;
const PLOT_PX = 120;
const MAIN_PLOT_PX = 190;
/** A phone shows a narrow chart above a question. */
const NARROW_PLOT_PX = 100;
const AXIS_PX = 22;
const MARK_ROW_PX = 18;
/** Space right of the plot, for the number of marks. */
const COUNT_PX = 40;
const SAMPLE_PX = 24;
const MIN_TICK_PX = { x: 80, y: 28 };
const CROSS = 'M-3.5 -3.5L3.5 3.5M-3.5 3.5L3.5 -3.5';
const DIAMOND = 'M0 -4.5L4.5 0L0 4.5L-4.5 0z';

export function layOutChart(context: PanelContext, data: ChartData, availablePx: number, isMain: boolean): Panel {
  const { endUs, plots } = data;
  const width = Math.max(isMain ? MIN_WIDTH_PX : NARROW_PX, Math.min(MAX_WIDTH_PX, availablePx));
  const isNarrow = width < NARROW_PX;
  const widePlotPx = isMain ? MAIN_PLOT_PX : PLOT_PX;
  const plotPx = (isNarrow ? NARROW_PLOT_PX : widePlotPx) / plots.length;
  const markRowPx = MARK_ROW_PX + (isNarrow ? 6 : 0);
  const labelPx = isNarrow
    ? 36
    : Math.min(width / 3, Math.max(48, ...data.marks.map(({ label }) => smallPx(context, label))));
  const legendPx = ({ lines }: ChartPlot): number => TOP_PX + (isNarrow ? (lines.length - 1) * LINE_PX : 0);
  const bottomOf = (k: number): number => plots.slice(0, k + 1).reduce((y, plot) => y + legendPx(plot) + plotPx, 0);
  const [left, right, bottom] = [labelPx + 2 * PADDING_PX + 4, width - COUNT_PX, bottomOf(plots.length - 1)];
  const timeTicks = ticksUpTo(endUs, (right - left) / MIN_TICK_PX.x);
  const height = bottom + AXIS_PX + data.marks.length * markRowPx + PADDING_PX;
  const xOf = (us: number): number => round(left + ((right - left) * us) / endUs);
  const changes = plots.flatMap(({ lines }) => lines).flatMap(({ isSampled, points }) => (isSampled ? [] : points));
  const stops = [...changes, ...data.marks.flatMap(({ events }) => events)]
    .sort((a, b) => a.event - b.event)
    .map(({ event, us }) => ({ event, px: xOf(us) }));
  const until = (now: Now): PastContent => ({ ...contentOf(chartUntil(data, now)), changedAt: now.last });
  return { x: 0, y: 0, width, height, stops, along: 'x', ...contentOf(data), until };

  function contentOf(shown: ChartData): PanelContent {
    const description = [
      `Chart over ${formatTime(shown.endUs, 'short')}`,
      ...shown.plots.flatMap(rangeTexts),
      ...shown.marks.flatMap(({ label, count }) => (label === '' ? [] : `${label}: ${count}`)),
    ].join('. ');
    return {
      description,
      draw(pen, underlay) {
        pen.shape('panel-card plain', roundedRect(width - 1, height - 1, 4), 0.5, 0.5);
        underlay?.();
        withDistinctTexts(pen, (each) => draw(each, shown));
      },
    };
  }

  function draw(pen: Pen, shown: ChartData): void {
    shown.plots.forEach((plot, k) => drawPlot(pen, plot, bottomOf(k), shown.endUs));
    for (const us of timeTicks) pen.text('figure-note', valueText(us, true), xOf(us), bottom + 15, 'middle');
    drawMarks(pen, shown);
  }

  function drawPlot(pen: Pen, plot: ChartPlot, baseline: number, nowUs: number): void {
    const { lines, max, isTime } = plot;
    const top = baseline - plotPx;
    const yOf = (value: number): number => round(baseline - (plotPx * Math.max(0, Math.min(max, value))) / max);
    for (const value of ticksUpTo(max, Math.max(2, plotPx / MIN_TICK_PX.y))) {
      pen.shape('figure-slot', `M${left} 0H${right}`, 0, yOf(value));
      pen.text('figure-note', valueText(value, isTime), left - 6, yOf(value) + 4, 'end');
    }
    for (const us of timeTicks) pen.shape('figure-slot', `M0 ${top}V${baseline + 3}`, xOf(us), 0);
    if (nowUs < endUs) pen.shape('figure-rule', `M0 ${top}V${baseline}`, xOf(nowUs), 0);
    const perLine = isNarrow ? 1 : lines.length;
    let x = PADDING_PX;
    lines.forEach((line, k) => {
      const { label, points } = line;
      const path = linePath(line, yOf, nowUs);
      const text = points.some(({ value }) => value > max || value < 0) ? `${label} (clipped)` : label;
      const fitted = fitSmall(pen, text, width / perLine - SAMPLE_PX - PADDING_PX);
      const y = top - legendPx(plot) + 15 + Math.floor(k / perLine) * LINE_PX;
      if (k % perLine === 0) x = PADDING_PX;
      pen.shape(`panel-line line-${k}`, `M${round(x)} ${y}h${SAMPLE_PX}${path}`, 0, 0);
      pen.text('panel-label plain', fitted, x + SAMPLE_PX + 5, y + 4);
      pen.part?.({
        texts: [label],
        row: label,
        rect: textRect(pen, fitted, x + SAMPLE_PX + 5, y + 4),
        line: { d: path, bounds: { x: left, y: top, width: right - left, height: plotPx } },
      });
      x += SAMPLE_PX + smallPx(pen, fitted) + 22;
    });
  }

  function drawMarks(pen: Pen, { marks }: ChartData): void {
    marks.forEach(({ label, isViolation, count, events }, row) => {
      if (label === '') return;
      const y = bottom + AXIS_PX + (row + 1) * markRowPx - MARK_ROW_PX / 2;
      const look = isViolation && count > 0 ? 'violation' : 'plain';
      pen.shape('figure-slot', `M${left} 0H${right}`, 0, y);
      if (isNarrow) pen.text('panel-label plain', fitSmall(pen, label, right), PADDING_PX, y - 7);
      else pen.text('panel-label plain', fitSmall(pen, label, labelPx + 4), left - 6, y + 4, 'end');
      const shownPx = Math.min(smallPx(pen, label), isNarrow ? right : labelPx);
      const labelRect = {
        x: isNarrow ? PADDING_PX : left - 6 - shownPx,
        y: y - (isNarrow ? 16 : 5),
        width: shownPx,
        height: 11,
      };
      pen.part?.({ texts: [label], row: label, rect: labelRect });
      for (const { us } of events) {
        pen.part?.({ texts: [], row: label, us, rect: { x: xOf(us) - 5, y: y - 5, width: 10, height: 10 } });
        pen.shape(isViolation ? 'panel-cross' : 'panel-dot', isViolation ? CROSS : DIAMOND, xOf(us), y);
      }
      if (isViolation) pen.text(`panel-label ${look}`, `×${grouped(count)}`, right + PADDING_PX, y + 4);
    });
  }

  function linePath({ isSampled, points }: ChartLine, yOf: (value: number) => number, toUs: number): string {
    const [first, ...rest] = points;
    if (first === undefined) return '';
    const segments = rest.map(({ us, value }) =>
      isSampled ? `L${xOf(us)} ${yOf(value)}` : `H${xOf(us)}V${yOf(value)}`,
    );
    return `M${xOf(first.us)} ${yOf(first.value)}${segments.join('')}${isSampled ? '' : `H${xOf(toUs)}`}`;
  }
}

function valueText(value: number, isTime: boolean): string {
  return isTime && value !== 0 ? formatTime(value, 'short') : String(Number(value.toPrecision(4)));
}

function rangeTexts({ lines, isTime }: ChartPlot): string[] {
  return lines.flatMap(({ label, points }) => {
    const values = points.map(({ value }) => value);
    if (values.length === 0) return [];
    const bounds = [...new Set([Math.min(...values), Math.max(...values)])];
    return `${label}: ${bounds.map((value) => valueText(value, isTime)).join(' to ')}`;
  });
}

/** The label of a row would announce its events, so it is '' before the first one. A count of violations starts at 0. */
function chartUntil(data: ChartData, now: Now): ChartData {
  const isPast = ({ event, us }: Omit<ChartPoint, 'value'>): boolean => event <= now.last && us <= now.us;
  const marks = data.marks.map((row) => {
    const events = row.events.filter(isPast);
    const count = events.length === row.events.length ? row.count : events.length;
    return { ...row, events, count, label: row.isViolation || count > 0 ? row.label : '' };
  });
  const pastLine = (line: ChartLine): ChartLine => ({ ...line, points: line.points.filter(isPast) });
  const plots = data.plots.map((plot) => ({ ...plot, lines: plot.lines.map(pastLine) }));
  return { ...data, endUs: now.us, plots, marks };
}

/** Returns the multiples of a round step from 0 to `max`, in at most `maxSteps` steps. */
function ticksUpTo(max: number, maxSteps: number): number[] {
  let unit = 1e-3;
  while (unit * 5 * maxSteps < max) unit *= 10;
  const step = unit * ([1, 2].find((factor) => unit * factor * maxSteps >= max) ?? 5);
  return Array.from({ length: Math.floor(max / step + 1e-9) + 1 }, (_, k) => k * step);
}
