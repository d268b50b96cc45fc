/** Aligns the heads of an author's diagram. Mermaid sizes its figures for larger heads, so they would cover the names. */
import { SEQUENCE_LAYOUT } from '../../../src/diagram/sequence-layout';
import { groupFigure, laneX } from './mermaid-svg';
import type { MermaidPicture } from './mermaid-svg';

const ROW_GAP_PX = 5;
const MAX_FIGURE_PX = 40;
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
  for (const [lane, { head, text, lifeline }] of lanes.entries()) {
    const figure = figures[lane];
    lifeline.setAttribute('y1', String(lanesTop));
    placeAbove(figure === undefined ? head : text, lanesTop);
    if (figure === undefined) continue;
    const nameTop = lanesTop - text.getBBox().height;
    fitFigure(figure, laneX(lanes[lane]!), nameTop, Math.min(MAX_FIGURE_PX, nameTop - headsTop));
  }
  return { ...picture, lanesTop };
}

function placeAbove(part: SVGGraphicsElement, bottom: number): void {
  const { y, height } = part.getBBox();
  part.setAttribute('transform', `translate(0 ${bottom - y - height})`);
}

/** Shrinks a figure around its lifeline at `centre`, and ends it at `bottom`. */
function fitFigure(figure: SVGGElement, centre: number, bottom: number, maxHeight: number): void {
  const { x, y, height } = figure.getBBox();
  const scale = Math.min(1, maxHeight / height, MAX_REACH_PX / (centre - x));
  const transform = `translate(${centre} ${bottom}) scale(${scale}) translate(${-centre} ${-y - height})`;
  figure.setAttribute('transform', transform);
}
