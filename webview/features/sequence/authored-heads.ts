/** Aligns the heads of an author's diagram. Mermaid sizes its figures for larger heads, so they would cover the names. */
import { groupFigure } from './mermaid-svg';
import type { MermaidPicture } from './mermaid-svg';

const ROW_GAP_PX = 5;
const MAX_FIGURE_PX = 40;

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
    placeAbove(figure, nameTop, Math.min(MAX_FIGURE_PX, nameTop - headsTop));
  }
  return { ...picture, lanesTop };
}

/** Moves a part so that it ends at `bottom`, and shrinks it around its centre line. */
function placeAbove(part: SVGGraphicsElement, bottom: number, maxHeight = Infinity): void {
  const { x, y, width, height } = part.getBBox();
  const [centre, scale] = [x + width / 2, Math.min(1, maxHeight / height)];
  part.setAttribute('transform', `translate(${centre} ${bottom}) scale(${scale}) translate(${-centre} ${-y - height})`);
}
