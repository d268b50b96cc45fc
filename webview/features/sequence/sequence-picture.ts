/** Completes Mermaid's picture. A run is arranged for the view, and an author's diagram keeps Mermaid's layout. */
import type { RunRows } from '../../../src/diagram/content/sequence/rows';
import type { SequenceSigns } from '../../../src/diagram/content/sequence/signs';
import { withAlignedHeads } from './authored-heads';
import { drawIconHeads, drawServiceHeads } from './draw-heads';
import { drawRows } from './draw-rows';
import { drawSigns } from './draw-signs';
import type { Subtitle } from './head-subtitles';
import type { Fonts } from './layout/metrics';
import { MIN_SCALE, planRows } from './layout/plan';
import type { LineBox } from './line-boxes';
import { fitBoxes, labelFrames, laneX, moveLifeline, readPicture } from './mermaid-svg';
import type { MermaidLine, MermaidPicture } from './mermaid-svg';
import { rect, setAttributes } from './svg-elements';

/** The length of a lifeline below the last line of an author's diagram. */
const TAIL_PX = 12;
/** The background of the heads covers their lower border. */
const HEADS_PAD_PX = 1;

export interface Picture extends MermaidPicture {
  readonly boxes: readonly LineBox[];
  readonly subtitles: readonly Subtitle[];
  /** The height of the sticky heads. */
  readonly headsPx: number;
  /** As in the plan of a run. */
  readonly excessPx?: number;
}

export interface PictureOptions {
  readonly signs: SequenceSigns | undefined;
  /** The colour of each lane of a span trace. */
  readonly colours: readonly string[] | undefined;
  readonly widthPx: number;
  readonly heightPx: number;
  readonly fonts: Fonts;
}

type Content = Pick<Picture, 'boxes' | 'subtitles' | 'excessPx'>;

/** `svg` must be in the document. */
export function completePicture(svg: SVGSVGElement, options: PictureOptions): Picture {
  const { signs } = options;
  const picture = signs?.rows ? readPicture(svg) : withAlignedHeads(readPicture(svg));
  const content = signs?.rows ? arrangeRun(picture, signs, signs.rows, options) : keepLayout(picture, signs);
  if (signs !== undefined) drawSigns(picture, content.boxes, signs);
  const { x, y, width } = svg.viewBox.baseVal;
  const bottom = picture.lanesTop + HEADS_PAD_PX;
  picture.heads.prepend(rect('', { left: x, right: x + width, top: y - 1, bottom }));
  svg.style.minWidth = `${MIN_SCALE * width}px`;
  return { ...picture, ...content, headsPx: bottom - y };
}

function arrangeRun(picture: MermaidPicture, signs: SequenceSigns, rows: RunRows, options: PictureOptions): Content {
  const { colours, fonts, heightPx, widthPx } = options;
  const top = picture.svg.viewBox.baseVal.y;
  const plan = planRows(rows, { widthPx, heightPx, top, rowsTop: picture.lanesTop + HEADS_PAD_PX }, fonts);
  const bottom = Math.max(plan.bottom, plan.viewBottom);
  setSize(picture.svg, 0, plan.lanes.widthPx, bottom);
  for (const [index, lane] of picture.lanes.entries()) moveLifeline(lane, plan.lanes.xOf(index), bottom);
  const boxes = drawRows(picture, rows, plan);
  if (colours === undefined)
    return { boxes, excessPx: plan.excessPx, subtitles: drawIconHeads(picture, rows.heads, signs, plan) };
  drawServiceHeads(picture, rows.heads, colours, plan);
  return { boxes, subtitles: [] };
}

/** The lines without signs only reserve their width. They are deleted, and the picture is cropped above them. */
function keepLayout(picture: MermaidPicture, signs: SequenceSigns | undefined): Content {
  const { lanes, lines, svg } = picture;
  const count = signs?.colours.length ?? lines.length;
  const boxes = lines.slice(0, count + 1).map(measureLine);
  if (lines.length > count) {
    const bottom = boxes.pop()!.top + TAIL_PX;
    for (const { group } of lines.slice(count)) group.remove();
    for (const lane of lanes) moveLifeline(lane, laneX(lane), bottom);
    setSize(svg, svg.viewBox.baseVal.x, svg.viewBox.baseVal.width, bottom);
  }
  labelFrames(picture, signs?.frameLabels ?? []);
  fitBoxes(picture, svg.viewBox.baseVal.y + svg.viewBox.baseVal.height);
  return { boxes, subtitles: [] };
}

function measureLine({ group, shape }: MermaidLine): LineBox {
  const { x, y, width, height } = group.getBBox();
  const box = { left: x, right: x + width, top: y, bottom: y + height };
  return { ...box, group, isNote: shape instanceof SVGRectElement, parts: [box] };
}

function setSize(svg: SVGSVGElement, x: number, width: number, bottom: number): void {
  const { y } = svg.viewBox.baseVal;
  setAttributes(svg, { viewBox: `${x} ${y} ${width} ${bottom - y}`, width, height: bottom - y });
}
