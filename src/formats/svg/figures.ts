/** Draws the large figures of an export below its diagram, side by side as far as they fit. */
import { FIGURE_FONT_PX, drawFigure } from '../../diagram/figures/large';
import { withValueColours } from '../../diagram/figures/value-colours';
import { fitText, textWidthPx } from '../../diagram/layout/labels';
import type { Ruler } from '../../diagram/frame/ruler';
import type { Scene } from '../../diagram/scene/scene';
import type { FigureData } from '../../trace/figures/data';
import { figuresIn } from '../../trace/figures/declared';
import { describeFigure } from '../../trace/figures/describe';
import { figuresOf } from '../../trace/figures/figure-index';
import { statesOf } from '../../trace/state/state-index';
import type { Figure, Trace } from '../../trace/trace';
import type { SvgFigures } from './options';
import { LEFT_PX } from './page';
import { createStringLayer } from './string-layer';
import { px, xmlText } from './xml';

const FIGURE_PX = 420;
const GAP_PX = 28;
const EVENTS_PER_SLICE = 2_000;
export const FIGURE_RULER: Ruler = {
  widthPx: (text) => textWidthPx(text, FIGURE_FONT_PX),
  fit: (text, maxPx) => fitText(text, maxPx, FIGURE_FONT_PX),
};

export interface FigureBlock {
  readonly heightPx: number;
  /** Returns the SVG of the block with its top at `y`. */
  draw(y: number): string;
}

interface SteppedFigures extends SvgFigures {
  /** Set while stepping: the events of other steps, whose figures have the same shape. */
  readonly otherSteps?: readonly number[];
}

/** Lays out the figures after event `step`, each with `time` in its title. Yields an empty chunk for each slice. */
export function* layOutFigures(
  trace: Trace,
  scene: Scene,
  { viewer, spreads, otherSteps }: SteppedFigures,
  step: number,
  pagePx: number,
  time: string,
): Generator<string, FigureBlock> {
  const [index, states] = [figuresOf(trace), statesOf(trace)];
  const last = Math.max(step, ...(otherSteps ?? []));
  while (!(states.length > last || states.update(EVENTS_PER_SLICE)) || !index.update(last + 1, EVENTS_PER_SLICE))
    yield '';
  const figures = index.shownAt(step, viewer).flatMap((data, k) => {
    const shown = data ?? spreads?.get(k);
    if (shown === undefined) return [];
    const isOmitted = otherSteps === undefined && isEmptyQueue(figuresIn(trace.header)[k]!, shown);
    return isOmitted ? [] : [withValueColours(scene, shown, k, step)];
  });
  const others = otherSteps?.flatMap((each) =>
    index.shownAt(each).flatMap((data) => (data ? withTime(data, time) : [])),
  );
  const innerPx = pagePx - 2 * LEFT_PX;
  const columns = Math.max(1, Math.floor((innerPx + GAP_PX) / (0.8 * FIGURE_PX + GAP_PX)));
  // A table takes only the width that its text needs, so it may use a row of its own in full.
  const maxPx = figures.length === 1 && figures[0]!.is === 'cells' ? innerPx : FIGURE_PX;
  const widthPx = Math.min(maxPx, (innerPx + GAP_PX) / Math.min(columns, figures.length) - GAP_PX);
  let [svg, top, bottom] = ['', 0, 0];
  figures.forEach((data, k) => {
    if (k % columns === 0) top = bottom + GAP_PX / 2;
    // The player's column ends between two rows of a figure, so it measures each box.
    const layer = createStringLayer(false, undefined, otherSteps === undefined);
    bottom = Math.max(
      bottom,
      top + drawFigure(layer, { scene, ruler: FIGURE_RULER, states: others }, withTime(data, time), widthPx).heightPx,
    );
    const x = LEFT_PX + (k % columns) * (widthPx + GAP_PX);
    const text = xmlText([data.title, ...describeFigure(data)].join('. '));
    svg += `<g class="page-figure" transform="translate(${px(x)} ${px(top)})"><title>${text}</title>\n${[...layer.svg()].join('')}</g>\n`;
  });
  return {
    heightPx: figures.length === 0 ? 0 : bottom + GAP_PX / 2,
    draw: (y) =>
      figures.length === 0
        ? ''
        : `<g transform="translate(0 ${px(y)})"><path class="figure-slot" d="M${LEFT_PX} 0h${px(innerPx)}"/>\n${svg}</g>\n`,
  };
}

/** A spread is about whole runs, so it has no time. */
function withTime(data: FigureData, time: string): FigureData {
  return time === '' || data.is === 'spread' ? data : { ...data, title: `${data.title} at ${time}` };
}

/** A queue has usually drained by the last row, and then says nothing in a still picture. */
function isEmptyQueue(figure: Figure, data: FigureData): boolean {
  const isQueue = figure.is === 'boxes' && (figure.queue === true || figure.link === true);
  return isQueue && data.is === 'boxes' && data.rows.every(({ length }) => length === 0);
}
