/**
 * Key frames as the main picture. A frame follows the steps until its event, and then keeps that state and gets its
 * caption. The layout is the same at every step.
 */
import { formatTime } from '../../base/wording/time';
import type { FigureData } from '../../trace/figures/data';
import { describeFigure } from '../../trace/figures/describe';
import type { FramesData, KeyFrame } from '../../trace/panels';
import { roundBetween } from '../content/clocks/row-times';
import { drawFigureContent } from '../figures/large';
import { drawFullLegend } from '../figures/legend';
import { drawOwners, hasFewOwners } from '../figures/owners';
import { roundedRect, smallPx, wrapped } from '../figures/pen';
import type { Part, Pen, Rect } from '../figures/pen';
import { BOLD_WIDTH_FACTOR } from '../frame/ruler';
import { GAP_PX, LINE_PX, PADDING_PX, columnCount, letterOf, movedPen, panelWidthPx } from './panel';
import type { Panel, PanelContent, PanelContext } from './panel';
import { changedKeys, partKeys, recordParts } from './parts';

const MIN_PX = 250;
const MAX_ROW_PX = 900;
const HEAD_PX = 28;
const MAX_CAPTION_LINES = 6;

type Card = Pick<KeyFrame, 'us' | 'caption' | 'look' | 'figure'>;

export function layOutMainFrames(context: PanelContext, { frames }: FramesData, availablePx: number): Panel[] {
  const rowPx = Math.max(MIN_PX, Math.min(MAX_ROW_PX, availablePx));
  const measuring: Pen = { ...context, shape() {}, text() {} };
  const showsMoves = frames.some(({ figure }) => figure.is === 'ranges' && figure.moved !== undefined);
  const panels: Panel[] = [];
  let y = 0;
  for (const row of groupsOfOneKind(frames).flatMap(rowsOf)) {
    const width = widthOf(row.length);
    const height = heightOf(row);
    for (const [column, frame] of row.entries())
      panels.push(panelOf(frame, { x: column * (width + GAP_PX), y, width, height }));
    y += height + GAP_PX;
  }
  return panels;

  function widthOf(columns: number): number {
    return panelWidthPx(rowPx, columns, MIN_PX, rowPx);
  }

  /** Frames stand side by side unless their figures would wrap, because a wrapped row is hard to compare. */
  function rowsOf(group: readonly KeyFrame[]): (readonly KeyFrame[])[] {
    const wrapsIn = (columns: number): boolean =>
      group.some(
        ({ figure }) => drawFigure(measuring, figure, widthOf(columns)) > drawFigure(measuring, figure, rowPx),
      );
    let columns = columnCount(rowPx, group.length, MIN_PX);
    while (columns > 1 && (group.length % columns !== 0 || wrapsIn(columns))) columns--;
    return Array.from({ length: group.length / columns }, (_, k) => group.slice(k * columns, (k + 1) * columns));
  }

  function heightOf(row: readonly KeyFrame[]): number {
    const width = widthOf(row.length);
    const heights = row.flatMap((frame) => [
      drawFigure(measuring, frame.figure, width) + PADDING_PX + captionLines(frame, width).length * LINE_PX,
      ...frame.states.map(({ figure }) => drawFigure(measuring, figure, width)),
    ]);
    return Math.ceil(HEAD_PX + Math.max(...heights) + PADDING_PX);
  }

  /** Returns the height of the figure. */
  function drawFigure(pen: Pen, figure: FigureData, cardPx: number): number {
    const innerPx = cardPx - 2 * PADDING_PX;
    if (showsMoves && figure.is === 'ranges' && hasFewOwners(figure)) return drawOwners(pen, figure, innerPx);
    return drawFullLegend(pen, figure, drawFigureContent(pen, figure, 0, innerPx, []), innerPx);
  }

  function captionLines({ caption, look }: Card, cardPx: number): readonly string[] {
    const maxPx = (cardPx - 2 * PADDING_PX) / (look === 'plain' ? 1 : BOLD_WIDTH_FACTOR);
    return caption === '' ? [] : wrapped(context.ruler, caption, maxPx, MAX_CAPTION_LINES);
  }

  function panelOf(frame: KeyFrame, rect: Rect): Panel {
    const k = frames.indexOf(frame);
    const letter = frames.length > 1 ? `${letterOf(k)} ` : '';
    const rounded = (us: number): number => roundBetween(us, frames[k - 1]?.us, frames[k + 1]?.us);
    const finished = {
      ...contentOf({ ...frame, us: rounded(frame.us) }, letter, rect),
      changedAt: frame.last,
      changedBy: changesOf(frame, frame.last, rect),
    };
    return {
      ...rect,
      ...finished,
      stops: [{ event: frame.event, px: 0 }],
      until({ last, us }) {
        if (last >= frame.last) return finished;
        const state = frame.states.findLast(({ event }) => event <= last);
        if (state === undefined) return undefined;
        const card: Card = { figure: state.figure, us: rounded(us), caption: '', look: 'plain' };
        return { ...contentOf(card, letter, rect), changedAt: state.event, changedBy: changesOf(frame, last, rect) };
      },
    };
  }

  /** An event stands for the changes at its time, up to the event `last`. The initial state is no change. */
  function changesOf(frame: KeyFrame, last: number, { width }: Rect): NonNullable<PanelContent['changedBy']> {
    const { t } = context.scene.columns;
    const partsOf = (figure: FigureData): readonly Part[] =>
      recordParts(context, (pen) => drawFigure(pen, figure, width)).parts;
    const earlier = frames
      .slice(0, frames.indexOf(frame))
      .findLast(({ figure }) => figure.title === frame.figure.title);
    const states = [...frame.states, { event: frame.last, figure: frame.figure }].filter(({ event }) => event <= last);
    return (event, parts) => {
      if (event > frame.last) return [];
      const after = states.findLast((state) => t[state.event] === t[event]);
      const before = states.findLast((state) => t[state.event]! < t[event]!) ?? earlier;
      if (after === undefined || before === undefined) return [];
      const changed = new Set(changedKeys(partsOf(before.figure), partsOf(after.figure)));
      const keys = partKeys(parts);
      return parts.filter((_, k) => changed.has(keys[k]!));
    };
  }

  function contentOf(card: Card, letter: string, { width, height }: Rect): PanelContent {
    const { figure, us, caption, look } = card;
    const title = letter + figure.title;
    const time = `at ${us === 0 ? formatTime(us) : formatTime(us, 'short')}`;
    return {
      description: [
        `${title} ${time}`,
        ...(look === 'plain' ? [] : ['Violation']),
        ...describeFigure(figure),
        caption,
      ].join('. '),
      draw(pen, underlay) {
        const titlePx = (width - 3 * PADDING_PX - smallPx(pen, time)) / BOLD_WIDTH_FACTOR;
        pen.shape(`panel-card ${look}`, roundedRect(width - 1, height - 1, 4), 0.5, 0.5);
        underlay?.();
        pen.text('figure-name', pen.ruler.fit(title, titlePx), PADDING_PX, 19);
        pen.text('figure-note', time, width - PADDING_PX, 19, 'end');
        drawFigure(movedPen(pen, PADDING_PX, HEAD_PX), figure, width);
        const lines = captionLines(card, width);
        const top = height - PADDING_PX - lines.length * LINE_PX;
        lines.forEach((line, k) => pen.text(`panel-text ${look}`, line, PADDING_PX, top + 12 + k * LINE_PX));
      },
    };
  }
}

/** Splits the frames where the kind of figure changes. */
function groupsOfOneKind(frames: readonly KeyFrame[]): KeyFrame[][] {
  const groups: KeyFrame[][] = [];
  for (const [k, frame] of frames.entries()) {
    if (frames[k - 1]?.figure.is === frame.figure.is) groups.at(-1)!.push(frame);
    else groups.push([frame]);
  }
  return groups;
}
