/** Aligns the heads of an author's diagram. Mermaid sizes its figures for larger heads, so they would cover the names. */
import { SEQUENCE_LAYOUT } from '../../../src/diagram/sequence-layout';
import { cropAboveHeads, groupFigure, laneX } from './mermaid-svg';
import type { MermaidPicture } from './mermaid-svg';

const ROW_GAP_PX = 5;
const NAME_GAP_PX = 1;
/** The heads keep this distance from the title of a box. */
const TITLE_GAP_PX = 4;
/** A figure and its name are about as high as a plain head, because the sticky heads cover the rows. */
const MAX_FIGURE_PX = 22;
/** A figure stays within the width of a plain head. */
const MAX_REACH_PX = SEQUENCE_LAYOUT.width / 2;

export function withAlignedHeads(picture: MermaidPicture): MermaidPicture {
  const { lanes, lines, frames } = picture;
  const figures = lanes.map(groupFigure);
  if (figures.every((figure) => figure === undefined)) return picture;
  const firstRows = [...frames, ...lines.slice(0, 1).map(({ group }) => group)];
  const rowsTop = Math.min(...firstRows.map((row) => row.getBBox().y));
  const lanesTop = Math.min(picture.lanesTop, rowsTop - ROW_GAP_PX);
  const headsTop = Math.min(...lanes.map(({ head }) => head.getBBox().y));
  const alignedTops: number[] = [];
  for (const [lane, { head, text, lifeline }] of lanes.entries()) {
    const figure = figures[lane];
    lifeline.setAttribute('y1', String(lanesTop));
    const nameTop = placeAbove(figure === undefined ? head : text, lanesTop);
    alignedTops.push(figure === undefined ? nameTop : fitFigure(figure, laneX(lanes[lane]!), nameTop - NAME_GAP_PX));
  }
  cropAboveHeads(picture, Math.min(...alignedTops) - headsTop - TITLE_GAP_PX);
  return { ...picture, lanesTop };
}

/** Returns the new top of the part. */
function placeAbove(part: SVGGraphicsElement, bottom: number): number {
  const { y, height } = part.getBBox();
  part.setAttribute('transform', `translate(0 ${bottom - y - height})`);
  return bottom - height;
}

/** Shrinks a figure around its lifeline at `centre`, and ends it at `bottom`. Returns its new top. */
function fitFigure(figure: SVGGElement, centre: number, bottom: number): number {
  const { x, y, height } = figure.getBBox();
  const scale = Math.min(1, MAX_FIGURE_PX / height, MAX_REACH_PX / (centre - x));
  const transform = `translate(${centre} ${bottom}) scale(${scale}) translate(${-centre} ${-y - height})`;
  figure.setAttribute('transform', transform);
  for (const part of figure.querySelectorAll('*')) part.setAttribute('vector-effect', 'non-scaling-stroke');
  return bottom - scale * height;
}
