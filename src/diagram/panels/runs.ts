/** Runs side by side: small space-time diagrams on shared rows, with the observer's lane tinted. */
import type { RunsData, SmallArrow, SmallMark, SmallRun } from '../../trace/panels';
import { roundedRect, textRect, wrapped } from '../figures/pen';
import type { Pen } from '../figures/pen';
import { round } from '../layout/round';
import { BOLD_WIDTH_FACTOR } from '../frame/ruler';
import { GAP_PX, LINE_PX, PADDING_PX, columnCount, letterOf, panelWidthPx } from './panel';
import type { Panel, PanelContent, PanelContext } from './panel';

/** At the min, three runs of two nodes share a row in a laptop's editor between the side bar and Chat. */
const LANE_PX = { min: 80, max: 200 };
const ARROW_LINE_PX = 11;
/** Space for the labels left of the first lane and right of the last. */
const SIDE_PX = { left: 60, right: 70 };
const HEAD_PX = 54;
const ROW_PX = 25;
const CONCLUSION_PX = 26;
const TINT_PX = 20;
const HEAD_LENGTH_PX = 8;
const CROSS = 'M-4 -4L4 4M-4 4L4 -4';
const DOT = 'M-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0 -5 0z';
/** How far a message gets, as a fraction of its way. */
const REACH = { delivered: 1, pending: 0.5, dropped: 0.62, refused: 0.93 } as const;

/** The x of each lane, and the y and the time of each row. */
interface Grid {
  x(node: number): number;
  y(row: number): number;
  us(row: number): number | undefined;
}

export function layOutRuns(context: PanelContext, data: RunsData, availablePx: number, wraps: boolean): Panel[] {
  const { nodes, rows, runs, conclusion } = data;
  const gaps = Math.max(1, nodes.length - 1);
  const sidesPx = SIDE_PX.left + SIDE_PX.right;
  const minPx = sidesPx + gaps * LANE_PX.min;
  const columns = wraps ? columnCount(availablePx, runs.length, minPx) : runs.length;
  const width = panelWidthPx(availablePx, columns, minPx, sidesPx + gaps * LANE_PX.max);
  const grid: Grid = {
    x: (node) => round(SIDE_PX.left + (node * (width - sidesPx)) / gaps),
    y: (row) => HEAD_PX + row * ROW_PX,
    us: (row) => rows[row]?.us,
  };
  const measuring: Pen = { ...context, shape() {}, text() {} };
  const height = Math.max(grid.y(rows.length) - 2, ...runs.map(({ marks }) => drawMarks(measuring, marks, grid)));
  const totalPx = columns * (width + GAP_PX) - GAP_PX;
  const contentOf = (run: SmallRun, k: number): PanelContent => ({
    description: [`${letterOf(k)} ${run.title}`, ...describeRun(run, nodes)].join('. '),
    draw(pen, underlay) {
      pen.shape('panel-card plain', roundedRect(width - 1, height - 1, 4), 0.5, 0.5);
      const title = context.ruler.fit(`${letterOf(k)} ${run.title}`, (width - 2 * PADDING_PX) / BOLD_WIDTH_FACTOR);
      pen.text('figure-name', title, PADDING_PX, 18);
      drawLanes(pen, data, run, grid, height - 5);
      underlay?.();
      for (const arrow of run.arrows) drawArrow(pen, arrow, grid);
      drawMarks(pen, run.marks, grid);
    },
  });
  return [
    ...runs.map((run, k): Panel => ({
      x: (k % columns) * (width + GAP_PX),
      y: Math.floor(k / columns) * (height + GAP_PX),
      width,
      height,
      stops: rows.map(({ event }, row) => ({ event, px: grid.y(row) })),
      along: 'y',
      ...contentOf(run, k),
      until({ last, us }) {
        const row = rows.findLastIndex((each) => each.us <= us && each.event <= last);
        return { ...contentOf(runUntil(run, row), k), changedAt: last };
      },
    })),
    {
      x: 0,
      y: Math.ceil(runs.length / columns) * (height + GAP_PX),
      width: totalPx,
      height: CONCLUSION_PX,
      description: conclusion,
      stops: [],
      draw(pen) {
        pen.shape('panel-tint', roundedRect(totalPx, CONCLUSION_PX), 0, 0);
        pen.text('panel-text conclusion', conclusion, Math.min(totalPx, availablePx) / 2, 17, 'middle');
      },
    },
  ];
}

/** Returns a run up to a row. A message in transit shows neither its fate nor its latency. */
function runUntil({ title, arrows, marks, outages }: SmallRun, row: number): SmallRun {
  const inTransit = (arrow: SmallArrow): SmallArrow => ({
    ...arrow,
    to: { node: arrow.to.node, row: row + 1 },
    fate: 'pending',
  });
  return {
    title,
    arrows: arrows
      .filter(({ from }) => from.row <= row)
      .map((arrow) => (arrow.to.row <= row ? arrow : inTransit(arrow))),
    marks: marks.filter((mark) => mark.row <= row),
    outages: outages
      .filter(({ from }) => from <= row)
      .map((each) => (each.to <= row ? each : { ...each, to: Infinity })),
  };
}

function isLost(fate: SmallArrow['fate']): boolean {
  return fate === 'dropped' || fate === 'refused';
}

function drawLanes(pen: Pen, { nodes, observer }: RunsData, { outages }: SmallRun, grid: Grid, bottom: number): void {
  const top = HEAD_PX - 10;
  pen.shape('panel-tint', roundedRect(2 * TINT_PX, bottom - 25), grid.x(observer) - TINT_PX, 25);
  nodes.forEach((name, node) => {
    pen.text('figure-name', pen.ruler.fit(name, LANE_PX.min - GAP_PX), grid.x(node), 38, 'middle');
    let from = top;
    for (const outage of outages.filter((each) => each.node === node)) {
      const [down, up] = [grid.y(outage.from), Math.min(bottom, grid.y(outage.to))];
      pen.shape('panel-lane', `M0 ${from}V${down}`, grid.x(node), 0);
      pen.shape('panel-lane down', `M0 ${down}V${up}`, grid.x(node), 0);
      from = up;
    }
    pen.shape('panel-lane', `M0 ${from}V${bottom}`, grid.x(node), 0);
  });
}

function drawArrow(pen: Pen, { from, to, text, fate }: SmallArrow, grid: Grid): void {
  const [x, y] = [grid.x(from.node), grid.y(from.row)];
  const [fullX, fullY] = [grid.x(to.node) - x, grid.y(to.row) - y];
  const [dx, dy] = [round(fullX * REACH[fate]), round(fullY * REACH[fate])];
  const look = isLost(fate) ? 'lost' : 'delivered';
  pen.shape('panel-dot', DOT, x, y);
  pen.shape(`panel-arrow ${look}`, `M0 0l${dx} ${dy}`, x, y);
  const length = Math.hypot(dx, dy) || 1;
  const [backX, backY] = [(-dx / length) * HEAD_LENGTH_PX, (-dy / length) * HEAD_LENGTH_PX];
  const wing = (side: number): string => `${round(backX + side * backY)} ${round(backY - side * backX)}`;
  if (look === 'delivered') pen.shape('panel-head', `M0 0L${wing(0.4)}L${wing(-0.4)}z`, x + dx, y + dy);
  else pen.shape('panel-cross', CROSS, x + dx, y + dy);
  // The label lies above the far half of the arrow, where the line has already fallen below it.
  const maxPx = Math.abs(fullX) - 2 * GAP_PX;
  const lines = arrowLines(pen, text, maxPx);
  const nearPx = Math.abs(fullX) - GAP_PX - pen.ruler.widthPx(lines.at(-1)!) * 0.92;
  const labelY = y + (fullY * nearPx) / (Math.abs(fullX) || 1) - 5;
  const labelX = x + fullX - Math.sign(fullX) * GAP_PX;
  pen.part?.({
    texts: [text],
    rect: textRect(pen, lines.at(-1)!, labelX, labelY, fullX > 0 ? 'end' : 'start'),
    line: { d: `M${x} ${y}l${dx} ${dy}`, bounds: { x: x + Math.min(0, dx), y, width: Math.abs(dx), height: dy } },
    us: grid.us(fate === 'pending' ? from.row : to.row),
  });
  for (const [k, line] of lines.entries())
    pen.text(
      `panel-label ${look}`,
      line,
      labelX,
      labelY - (lines.length - 1 - k) * ARROW_LINE_PX,
      fullX > 0 ? 'end' : 'start',
    );
}

/** A label that is too wide keeps only its first clause, and then wraps after its first word. */
function arrowLines({ ruler }: Pen, text: string, maxPx: number): string[] {
  const clause = ruler.widthPx(text) > maxPx ? text.split(', ')[0]! : text;
  const lines = ruler.widthPx(clause) > maxPx ? clause.split(/ (.+)/, 2) : [clause];
  return lines.map((line) => ruler.fit(line, maxPx));
}

/** Draws the labels on the outer side of their lanes, and moves one down if the previous one needs its place. Returns their bottom. */
function drawMarks(pen: Pen, marks: readonly SmallMark[], grid: Grid): number {
  const bottoms = new Map<number, number>();
  for (const { node, row, text, look } of marks) {
    const isLeft = node === 0;
    const lines = wrapped(pen.ruler, text, (isLeft ? SIDE_PX.left : SIDE_PX.right) - 10, 3);
    const top = Math.max(grid.y(row) + 4, bottoms.get(node) ?? 0);
    pen.shape('panel-dot', DOT, grid.x(node), grid.y(row));
    lines.forEach((line, k) =>
      pen.text(
        `panel-label ${look}`,
        line,
        grid.x(node) + (isLeft ? -7 : 7),
        top + k * (LINE_PX - 3),
        isLeft ? 'end' : 'start',
      ),
    );
    const width = Math.max(...lines.map((line) => pen.ruler.widthPx(line)));
    const rect = {
      x: grid.x(node) + (isLeft ? -7 - width : 7),
      y: top - 9,
      width,
      height: lines.length * (LINE_PX - 3),
    };
    pen.part?.({ texts: [text], rect, us: grid.us(row) });
    bottoms.set(node, top + lines.length * (LINE_PX - 3));
  }
  return Math.max(0, ...bottoms.values());
}

function describeRun({ arrows, marks }: SmallRun, nodes: readonly string[]): string[] {
  return [
    ...marks.map(({ node, row, text }) => ({ row, text: `${nodes[node]}: ${text}` })),
    ...arrows.map(({ from, to, text, fate }) => ({
      row: from.row,
      text: `${nodes[from.node]} sends ${text} to ${nodes[to.node]}${isLost(fate) ? ', which is lost' : ''}`,
    })),
  ]
    .sort((a, b) => a.row - b.row)
    .map(({ text }) => text);
}
