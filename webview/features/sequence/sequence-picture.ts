/** Prepares Mermaid's SVG for the view, and measures its lines once, so that a step does not search the SVG. */
import { BADGE } from '../../../src/diagram/frame/glyphs';
import { SEQUENCE_LAYOUT } from '../../../src/diagram/sequence-layout';

const SVG_NS = 'http://www.w3.org/2000/svg';
/** Height of the sticky lane heads. */
export const HEADS_PX = SEQUENCE_LAYOUT.diagramMarginY + SEQUENCE_LAYOUT.height + 3;
/** A picture shrinks to fit the view, down to this scale. A wider one scrolls. */
const MIN_SCALE = 0.78;
const LINE_PAD_PX = 4;
/** The length of a lifeline below the last line. */
const TAIL_PX = 16;
/** A crop of this width cannot reach the text of a note. */
const MAX_CROP_PX = SEQUENCE_LAYOUT.diagramMarginX + SEQUENCE_LAYOUT.noteMargin;
const BADGE_OFFSET_PX = 14;

/** The extent of a message with its label, or of a note, in the coordinates of the SVG. */
export interface LineBox {
  readonly group: SVGGElement;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** Moves the lane heads into one group on top, which is translated on scroll to make them sticky. */
export function preparePicture(svg: SVGSVGElement): void {
  const { y, width } = svg.viewBox.baseVal;
  const heads = element('g', { class: 'heads' });
  heads.append(stripe(svg, y - 1, y + HEADS_PX), ...svg.querySelectorAll('.actor-top'));
  svg.append(heads);
  heads.before(element('g', { class: 'underlay' }), ...svg.querySelectorAll('.messages, .notes'));
  svg.style.minWidth = `${MIN_SCALE * width}px`;
}

/** Returns the layer above the lifelines and the bars, and beneath the messages and the notes. */
export function underlayOf(svg: SVGSVGElement): SVGGElement {
  return svg.querySelector<SVGGElement>('.underlay')!;
}

export function element(tag: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
  const created = document.createElementNS(SVG_NS, tag);
  for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, String(value));
  return created;
}

/** Returns a rounded rectangle around some lines. */
export function boxAround(lines: readonly LineBox[], className: string, padX: number, padY: number): SVGElement {
  const x = Math.min(...lines.map(({ left }) => left)) - padX;
  const width = Math.max(...lines.map(({ right }) => right)) + padX - x;
  const y = lines[0]!.top - padY;
  return element('rect', { class: className, x, y, width, height: lines.at(-1)!.bottom + padY - y, rx: 6 });
}

/** Deletes the lines from `count` on, which only keep the lanes in place, and crops the picture above them. */
export function deleteSpacers(svg: SVGSVGElement, lines: readonly LineBox[], count: number): void {
  if (lines.length <= count) return;
  for (const { group } of lines.slice(count)) group.remove();
  const bottom = lines[count]!.top + TAIL_PX;
  for (const lifeline of svg.querySelectorAll('.actor-line')) lifeline.setAttribute('y2', String(bottom));
  const box = svg.viewBox.baseVal;
  box.height = bottom - box.y;
  svg.setAttribute('height', String(box.height));
  cropSides(svg, lines.slice(count));
}

/** A provisional note on an outer lane, such as “paused for ≥ 9 s”, uses the margin instead of moving the picture. */
function cropSides(svg: SVGSVGElement, spacers: readonly LineBox[]): void {
  const box = svg.viewBox.baseVal;
  const margin = SEQUENCE_LAYOUT.diagramMarginX;
  const heads = [...svg.querySelectorAll<SVGRectElement>('.actor-top rect')].map((head) => head.getBBox());
  const left = Math.min(...spacers.map((line) => line.left), ...heads.map(({ x }) => x));
  const right = Math.max(...spacers.map((line) => line.right), ...heads.map(({ x, width }) => x + width));
  const [leftPx, rightPx] = [left - box.x, box.x + box.width - right].map((px) =>
    Math.max(0, Math.min(MAX_CROP_PX, px - margin)),
  );
  box.x += leftPx!;
  box.width -= leftPx! + rightPx!;
  svg.setAttribute('width', String(box.width));
}

/** `colours` has the name of a CSS variable for each lane. */
export function colourHeads(svg: SVGSVGElement, colours: readonly string[]): void {
  const heads = [...svg.querySelectorAll<SVGRectElement>('.actor-top rect')];
  heads.sort((a, b) => a.x.baseVal.value - b.x.baseVal.value);
  for (const [lane, { style }] of heads.entries()) {
    style.stroke = `var(--${colours[lane]})`;
    style.fill = `color-mix(in srgb, ${style.stroke} 22%, var(--ground))`;
  }
}

/** Returns a rectangle across the picture. */
function stripe(svg: SVGSVGElement, top: number, bottom: number): SVGElement {
  const { x, width } = svg.viewBox.baseVal;
  return element('rect', { x, y: top, width, height: bottom - top });
}

/** Returns the mark of a reader's note: right of its line, or left of it at the edge of the picture. */
export function noteBadge(svg: SVGSVGElement, { left, right, top, bottom }: LineBox): SVGElement {
  const { x, width } = svg.viewBox.baseVal;
  const badgeX = right + 2 * BADGE_OFFSET_PX <= x + width ? right + BADGE_OFFSET_PX : left - BADGE_OFFSET_PX;
  return element('path', { class: 'badge', d: BADGE, transform: `translate(${badgeX} ${(top + bottom) / 2})` });
}

/** Measures messages and notes in source order, which is from top to bottom. Mermaid groups them by kind. */
export function measureLines(svg: SVGSVGElement): LineBox[] {
  return [...svg.querySelectorAll<SVGGElement>('.messages > g, .notes > g')]
    .map((group) => ({ group, box: group.getBBox() }))
    .sort((a, b) => a.box.y - b.box.y)
    .map(({ group, box: { x, y, width, height } }) => ({
      group,
      left: x,
      right: x + width,
      top: y - LINE_PAD_PX,
      bottom: y + height + LINE_PAD_PX,
    }));
}
