/** The large form of `ranges` as a hash ring, with the previous owners on a thin ring inside it. */
import type { RangesData, Segment } from '../../trace/figures/data';
import { percentText } from '../../trace/figures/describe';
import { round } from '../layout/round';
import { boxClass, drawNamedText, fitSmall } from './pen';
import { hueClass } from '../content/colours/colours';
import type { Pen } from './pen';

const OUTER_PX = 72;
const INNER_PX = 58;
const BEFORE_PX = { outer: 54, inner: 50 };
const NAMES_PX = OUTER_PX + 14;
const NAME_GAP_PX = 3;
/** Space above and below the ring, for names. */
const MARGIN_PX = 20;
const LINE_PX = 14;
/** With more positions than this, the ring lists each owner's share instead of naming each position. */
const MAX_NAMED = 12;

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Draws the ring from `top` on, and returns its bottom. */
export function drawRing(pen: Pen, { rows: [now, before], moved }: RangesData, top: number, widthPx: number): number {
  const segments = now?.segments ?? [];
  const isNamed = segments.length <= MAX_NAMED + 1;
  const margin = isNamed ? MARGIN_PX : 2;
  const centre = { x: isNamed ? widthPx / 2 : OUTER_PX + 2, y: top + margin + OUTER_PX };
  const isNew = (owner: string): boolean => before?.segments.every((each) => each.owner !== owner) === true;
  const nameOf = (owner: string): string => (isNew(owner) ? `${owner} (new)` : owner);
  drawArcs(pen, segments, centre, OUTER_PX, INNER_PX, '');
  drawArcs(pen, before?.segments ?? [], centre, BEFORE_PX.outer, BEFORE_PX.inner, ' down');
  if (isNamed) drawPositions(pen, segments.slice(0, -1), centre, nameOf);
  else drawShares(pen, segments, centre, widthPx, nameOf);
  if (moved !== undefined) {
    pen.text('figure-headline', percentText(moved.share), centre.x, centre.y - 4, 'middle');
    const source = moved.from.length === 1 ? `from ${moved.from[0]}` : `from ${moved.from.length} nodes`;
    ['of the ring moved', fitSmall(pen, source, 2 * BEFORE_PX.inner)].forEach((line, k) =>
      pen.text('figure-note', line, centre.x, centre.y + 11 + k * 12, 'middle'),
    );
  }
  return centre.y + OUTER_PX + margin;
}

/** Returns the point at a fraction of the circle, clockwise from the top, relative to the centre. */
function pointAt(fraction: number, radius: number): Point {
  const angle = 2 * Math.PI * fraction;
  return { x: round(radius * Math.sin(angle)), y: round(-radius * Math.cos(angle)) };
}

function drawArcs(
  pen: Pen,
  segments: readonly Segment[],
  centre: Point,
  outer: number,
  inner: number,
  look: string,
): void {
  const at = (fraction: number, radius: number): string => Object.values(pointAt(fraction, radius)).join(' ');
  const paths = new Map<number, string>();
  segments.forEach(({ to, colour }, k) => {
    const from = segments[k - 1]?.to ?? 0;
    // An arc is drawn in two halves, so that neither exceeds a semicircle.
    const half = (from + to) / 2;
    const arc = (radius: number, sweep: number, end: number): string =>
      `A${radius} ${radius} 0 0 ${sweep} ${at(end, radius)}`;
    const d = `M${at(from, outer)}${arc(outer, 1, half)}${arc(outer, 1, to)}L${at(to, inner)}${arc(inner, 0, half)}${arc(inner, 0, from)}z`;
    paths.set(colour, (paths.get(colour) ?? '') + d);
  });
  for (const [colour, d] of paths) pen.shape(`${boxClass(pen, 'safe', colour)} thin${look}`, d, centre.x, centre.y);
}

/** Draws a tick at each position, which leads to its name. Names on one side of the ring keep a line's distance. */
function drawPositions(
  pen: Pen,
  positions: readonly Segment[],
  centre: Point,
  nameOf: (owner: string) => string,
): void {
  let previous: { readonly y: number; readonly isRight: boolean } | undefined;
  for (const { to, owner, colour } of positions) {
    const [start, end, wanted] = [pointAt(to, INNER_PX - 2), pointAt(to, OUTER_PX + 3), pointAt(to, NAMES_PX)];
    const isRight = to < 0.5;
    const side = isRight ? 1 : -1;
    const y = previous?.isRight === isRight ? side * Math.max(side * wanted.y, side * previous.y + LINE_PX) : wanted.y;
    const x = round(side * Math.sqrt(Math.max(0, NAMES_PX ** 2 - y ** 2)));
    previous = { y, isRight };
    pen.shape('figure-rule strong-rule', `M${start.x} ${start.y}L${end.x} ${end.y}`, centre.x, centre.y);
    pen.shape('figure-rule', `M${end.x} ${end.y}L${x} ${y}`, centre.x, centre.y);
    const text = pen.ruler.fit(nameOf(owner), centre.x - Math.abs(x) - NAME_GAP_PX);
    const className = `figure-name coloured ${hueClass(pen, colour)}`;
    drawNamedText(pen, className, text, centre.x + x + side * NAME_GAP_PX, centre.y + y + 4, isRight ? 'start' : 'end');
  }
}

function drawShares(
  pen: Pen,
  segments: readonly Segment[],
  centre: Point,
  widthPx: number,
  nameOf: (owner: string) => string,
): void {
  const shares = new Map<string, { colour: number; share: number }>();
  segments.forEach(({ owner, colour, to }, k) =>
    shares.set(owner, { colour, share: (shares.get(owner)?.share ?? 0) + to - (segments[k - 1]?.to ?? 0) }),
  );
  const listed = [...shares].sort(([, a], [, b]) => a.colour - b.colour).slice(0, 10);
  const x = centre.x + OUTER_PX + 14;
  listed.forEach(([owner, { colour, share }], k) => {
    const y = centre.y + (k - (listed.length - 1) / 2) * 15 + 4;
    const text = pen.ruler.fit(`${nameOf(owner)}: ${percentText(share)}`, widthPx - x);
    drawNamedText(pen, `figure-name coloured ${hueClass(pen, colour)}`, text, x, y);
  });
}
