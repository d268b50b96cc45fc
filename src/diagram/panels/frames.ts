/** Key frames: a figure at several steps, each in a card with its time and its caption. */
import { formatTime } from '../../base/wording/time';
import type { Box, BoxesData, FigureData } from '../../trace/figures/data';
import { describeFigure } from '../../trace/figures/describe';
import type { FramesData, KeyFrame } from '../../trace/panels';
import { withDistinctTexts } from '../figures/distinct-texts';
import { drawFigureContent } from '../figures/large';
import { drawBox, roundedRect, smallPx, wrapped } from '../figures/pen';
import type { Pen } from '../figures/pen';
import { roundBetween } from '../content/clocks/row-times';
import { BOLD_WIDTH_FACTOR } from '../frame/ruler';
import { GAP_PX, LINE_PX, PADDING_PX, columnCount, letterOf, movedPen, panelWidthPx } from './panel';
import type { Panel, PanelContext } from './panel';

const MIN_PX = { boxes: 172, cells: 172, ranges: 330, bars: 260, spread: 260 } as const;
const MAX_PX = 460;
const HEAD_PX = 28;
const MAX_CAPTION_LINES = 6;
const BOX_PX = 22;
const ROW_PX = 26;
const MIN_SLOT_PX = 56;

export function layOutFrames(
  context: PanelContext,
  { frames }: FramesData,
  availablePx: number,
  wraps: boolean,
): Panel[] {
  const minPx = MIN_PX[frames[0]!.figure.is];
  const columns = wraps ? columnCount(availablePx, frames.length, minPx) : frames.length;
  const width = panelWidthPx(availablePx, columns, minPx, MAX_PX);
  const innerPx = width - 2 * PADDING_PX;
  // All frames have the same slots, so that a box stays in its place.
  const slots = Math.max(
    1,
    ...frames.flatMap(({ figure }) => (isLogs(figure) ? figure.rows.map(({ length }) => length) : [])),
  );
  const drawFigure = (pen: Pen, { figure }: KeyFrame): number =>
    isLogs(figure) && slots <= Math.floor((0.6 * innerPx) / MIN_SLOT_PX)
      ? withDistinctTexts(pen, (each) => drawLogs(each, figure, slots, innerPx))
      : drawFigureContent(pen, figure, 0, innerPx, []);
  const measuring: Pen = { ...context, shape() {}, text() {} };
  const captionTop = HEAD_PX + Math.max(...frames.map((frame) => drawFigure(measuring, frame))) + PADDING_PX;
  const captions = frames.map(({ caption, look }) =>
    wrapped(context.ruler, caption, innerPx / (look === 'plain' ? 1 : BOLD_WIDTH_FACTOR), MAX_CAPTION_LINES),
  );
  const height = Math.ceil(captionTop + Math.max(...captions.map(({ length }) => length)) * LINE_PX + PADDING_PX);
  return frames.map((frame, k) => {
    const { event, us, caption, look, figure } = frame;
    const time = formatTime(roundBetween(us, frames[k - 1]?.us, frames[k + 1]?.us), 'short');
    return {
      x: (k % columns) * (width + GAP_PX),
      y: Math.floor(k / columns) * (height + GAP_PX),
      width,
      height,
      description: [
        `${letterOf(k)} ${time}`,
        ...(look === 'plain' ? [] : ['Violation']),
        ...describeFigure(figure),
        caption,
      ].join('. '),
      stops: [{ event, px: 0 }],
      draw(pen) {
        pen.shape(`panel-card ${look}`, roundedRect(width - 1, height - 1, 4), 0.5, 0.5);
        pen.text('figure-name', letterOf(k), PADDING_PX, 19);
        pen.text('figure-note', time, PADDING_PX + 26, 19);
        if (look === 'violation') pen.text('panel-text violation', 'violation', width - PADDING_PX, 19, 'end');
        drawFigure(movedPen(pen, PADDING_PX, HEAD_PX), frame);
        captions[k]!.forEach((line, n) =>
          pen.text(`panel-text ${look}`, line, PADDING_PX, captionTop + 11 + n * LINE_PX),
        );
      },
    };
  });
}

function isLogs(figure: FigureData): figure is BoxesData {
  return figure.is === 'boxes' && figure.rows.every(({ from }) => from === 0);
}

/** Draws short logs compactly: the name of each node, its entries, and its role unless it follows. */
function drawLogs(pen: Pen, { rows }: BoxesData, slots: number, widthPx: number): number {
  const namePx =
    Math.min(widthPx / 4, Math.max(...rows.map(({ name }) => pen.ruler.widthPx(name))) * BOLD_WIDTH_FACTOR) + 6;
  const statusPx = smallPx(pen, 'leader') + 5;
  const slotPx = Math.min(130, (widthPx - namePx - statusPx) / slots);
  // A box names its term. If there is no room for both, the term replaces its text.
  const named = (box: Box): Box => {
    if (box.note === undefined) return box;
    const text = `${box.text}, ${box.note}`;
    return { ...box, text: pen.ruler.widthPx(text) * BOLD_WIDTH_FACTOR + 10 <= slotPx ? text : box.note };
  };
  rows.forEach(({ name, detail = '', down = false, boxes }, row) => {
    const y = row * ROW_PX;
    pen.text(`figure-name${down ? ' down' : ''}`, pen.ruler.fit(name, namePx / BOLD_WIDTH_FACTOR), 0, y + 15);
    for (let slot = 0; slot < slots; slot++) {
      const [box, x] = [boxes[slot], namePx + slot * slotPx];
      if (box === undefined) pen.shape('figure-slot', roundedRect(slotPx - 3, BOX_PX), x, y);
      else drawBox(pen, { ...named(box), note: undefined }, { x, y, width: slotPx - 3, height: BOX_PX });
    }
    const status = /^(?:down|paused|leader|primary)\b/.exec(detail)?.[0] ?? '';
    pen.text(`figure-note${down ? ' down' : ''}`, status, namePx + slots * slotPx + 2, y + 15);
  });
  return rows.length * ROW_PX - (ROW_PX - BOX_PX);
}
