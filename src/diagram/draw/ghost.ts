/**
 * The ghost of the run before the last edit, drawn behind the current run. The gutter shows a bar and a glyph for new
 * or changed events, like VS Code's change markers, and a count of removed events. The lanes show removed messages and
 * the previous arrival of moved ones as faint dashed lines. Shape, glyph and colour are redundant, for accessibility.
 */
import { ABSENT } from '../../trace/compare/ghost';
import { ORIGINS, isDifference } from '../../trace/compare/merged';
import type { Origin } from '../../trace/compare/merged';
import { eventsBetween, yOf, yOfTime } from '../layout/axis';
import { laneX } from '../layout/lanes';
import { laneIndexOf } from '../structure/lane-list';
import { isPartitionOrHeal } from '../../trace/kinds';
import { EVENT_KINDS, KIND } from '../../trace/trace';
import { eventSentence } from '../labels/event-labels';
import { formatMoment } from '../../base/wording/time';
import type { Scene, SceneGhost } from '../scene/scene';
import { onScreen } from '../frame/frame';
import type { Frame } from '../frame/frame';
import type { Layer } from '../frame/layer';
import { round } from '../layout/round';

/** A hover target for removed events: a point, or the gutter at `y` if `x` is absent. */
export interface RemovedSpot {
  readonly x?: number;
  readonly y: number;
  /** Indices into the ghost's `past`. */
  readonly entries: readonly number[];
}

const GHOST_GLYPHS: { readonly [O in Origin]?: string } = { right: '+', changed: '~', moved: '≈' };
const GLYPH_PX = 13;
const BAR_PX = 3;
/** Above this many removed events, they are only counted in the gutter. */
const MAX_DRAWN = 160;
/** Minimum distance between two gutter glyphs. */
const MIN_DISTANCE_PX = 10;
const BIN_PX = 4;
/** Fraction of the distance between two rows over which removed events are spread. */
const SPREAD = 0.6;
/** Maximum number of removed events that fit between two rows. */
const MAX_BETWEEN = 4;
const SPOT_PX = 9;
const MAX_NAMED = 4;

const DOT = 'M-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0 -7 0z';
const CROSS = 'M-4 -4L4 4M-4 4L4 -4';
const REMOVED_WEDGE = 'M0 -5L6 0L0 5z';

/** Draws the ghost and returns its hover targets. `behind` is a layer below the messages. */
export function drawGhost(
  frame: Frame,
  ghost: SceneGhost,
  behind: Layer,
  gutter: Layer,
  crowded: boolean,
): readonly RemovedSpot[] {
  // A node's perspective would be broken by showing events of the previous run.
  if (frame.knowledge !== undefined) return [];
  if (crowded) {
    drawFar(frame, ghost, gutter);
    return [];
  }
  drawPresent(frame, ghost, gutter);
  const spots: RemovedSpot[] = [];
  const { from, to } = ghost.past(frame.from, frame.to + 1);
  drawCounts(frame, ghost, from, to, gutter, spots);
  if (to - from <= MAX_DRAWN) drawPast(frame, ghost, from, to, behind, spots);
  return spots;
}

/** Returns the `past` entries of the target nearest to the pointer, or none if no target is in range. */
export function removedAt(spots: readonly RemovedSpot[], x: number, y: number, inGutter: boolean): readonly number[] {
  let best: RemovedSpot | undefined;
  let minDistance = SPOT_PX * SPOT_PX;
  for (const spot of spots) {
    if ((spot.x === undefined) !== inGutter) continue;
    const dx = spot.x === undefined ? 0 : spot.x - x;
    const distance = dx * dx + (spot.y - y) ** 2;
    if (distance >= minDistance) continue;
    minDistance = distance;
    best = spot;
  }
  return best?.entries ?? [];
}

/** `Before the change: alice receives Reply, 25 ms; and 3 more` */
export function describeRemoved(scene: Scene, { ghost }: SceneGhost, entries: readonly number[]): string {
  const { past } = ghost;
  const named = entries.slice(0, MAX_NAMED).map((k) => {
    const node = past.node[k] === ABSENT ? 'a node that is gone' : (scene.columns.nodes[past.node[k]!]?.id ?? '');
    const sentence = eventSentence({
      index: -1,
      t: past.t[k]!,
      node,
      kind: EVENT_KINDS[past.kind[k]!]!,
      label: past.labels[past.label[k]!] ?? '',
    });
    return `${sentence} (${formatMoment(past.t[k]!)})`;
  });
  const more = entries.length - named.length;
  return `Before the change: ${named.join('; ')}${more > 0 ? `; and ${more} more` : ''}`;
}

function drawPresent(frame: Frame, ghost: SceneGhost, gutter: Layer): void {
  const { axis, base } = frame;
  const half = axis.spacing === 'even' ? axis.rowPx / 2 : 4;
  let last = -Infinity;
  for (const event of frame.events) {
    const origin = ORIGINS[ghost.codeOf(event)]!;
    if (origin === 'both') continue;
    const y = yOf(axis, event) - base;
    const width = isDifference(ghost.codeOf(event)) ? BAR_PX : 1;
    gutter.path(event * 2, `ghost-bar of-${origin}`, `M0 ${-half}h${width}v${2 * half}h${-width}z`, 0, y);
    const glyph = GHOST_GLYPHS[origin];
    if (glyph === undefined || y - last < MIN_DISTANCE_PX) continue;
    const at = onScreen(frame, GLYPH_PX, y);
    gutter.text(event * 2, `origin-sign of-${origin}`, glyph, at.x, at.y + 4, 'middle');
    last = y;
  }
}

/** Zoomed out, draws one bar per bin of a few pixels. */
function drawFar(frame: Frame, ghost: SceneGhost, gutter: Layer): void {
  let present = '';
  let removed = '';
  for (let y = frame.top; y < frame.bottom; y += BIN_PX) {
    const { from, to } = eventsBetween(frame.axis, y, y + BIN_PX - 0.01);
    if (to <= from) continue;
    const at = `M0 ${round(y - frame.top)}`;
    if (ghost.isIn(from, to)) present += `${at}h${BAR_PX}v${BIN_PX}h${-BAR_PX}z`;
    const past = ghost.past(from + 1, to + 1);
    if (past.to > past.from) removed += `M${BAR_PX + 2} ${round(y - frame.top)}h${BAR_PX}v${BIN_PX - 1}h${-BAR_PX}z`;
  }
  if (present !== '') gutter.path(-1, 'ghost-bar of-changed', present, 0, frame.top - frame.base);
  if (removed !== '') gutter.path(-2, 'ghost-bar of-left', removed, 0, frame.top - frame.base);
}

/** Returns the y of a `past` entry: at its time, or with even spacing, spread between its neighbouring rows. */
function pastY({ axis }: Pick<Frame, 'axis'>, { ghost: { past } }: SceneGhost, k: number): number {
  if (axis.spacing !== 'even') return yOfTime(axis, past.t[k]!);
  const at = past.at[k]!;
  let first = k;
  while (k - first < MAX_DRAWN && past.at[first - 1] === at) first--;
  let last = k;
  while (last - k < MAX_DRAWN && past.at[last + 1] === at) last++;
  const { y1, y2 } = rowsAround(axis, at);
  const fraction = (k - first + 1) / (last - first + 2);
  return y1 + (y2 - y1) * ((1 - SPREAD) / 2 + SPREAD * fraction);
}

/** Returns the y of the rows before and after position `at`. At either end, extrapolates by part of a row. */
function rowsAround(axis: Frame['axis'], at: number): { readonly y1: number; readonly y2: number } {
  const { length } = axis.columns;
  if (length === 0) return { y1: 0, y2: axis.rowPx };
  const half = axis.rowPx * 0.8;
  if (at <= 0) return { y1: yOf(axis, 0) - half, y2: yOf(axis, 0) };
  if (at >= length) return { y1: yOf(axis, length - 1), y2: yOf(axis, length - 1) + half };
  return { y1: yOf(axis, at - 1), y2: yOf(axis, at) };
}

function drawCounts(
  frame: Frame,
  ghost: SceneGhost,
  from: number,
  to: number,
  gutter: Layer,
  spots: RemovedSpot[],
): void {
  const { past } = ghost.ghost;
  const even = frame.axis.spacing === 'even';
  let group: number[] = [];
  let y = -Infinity;
  const flush = (): void => {
    if (group.length > 0) {
      const shown = y - frame.base;
      gutter.path(-3 - group[0]!, 'ghost-gone', REMOVED_WEDGE, 0, shown);
      const at = onScreen(frame, 8, shown);
      gutter.text(
        -3 - group[0]!,
        'origin-sign of-left gone',
        // In a story, the number would count events that the reader never saw.
        frame.axis.moments === undefined ? `−${group.length}` : '−',
        at.x,
        at.y + 3.5,
        frame.rightward ? 'middle' : 'start',
      );
      spots.push({ y, entries: group });
    }
    group = [];
  };
  let at = -1;
  for (let k = from; k < to; k++) {
    if (past.now[k]! >= 0) continue;
    // Group entries that lie between the same rows or are too close for separate glyphs.
    if (even ? past.at[k] !== at : group.length === 0 || yOfTime(frame.axis, past.t[k]!) - y > MIN_DISTANCE_PX + 4) {
      flush();
      const rows = rowsAround(frame.axis, past.at[k]!);
      y = even ? (rows.y1 + rows.y2) / 2 : yOfTime(frame.axis, past.t[k]!);
      at = past.at[k]!;
    }
    group.push(k);
  }
  flush();
}

function isCramped(at: Int32Array, k: number): boolean {
  let first = k;
  while (at[first - 1] === at[k] && k - first <= MAX_BETWEEN) first--;
  return at[first + MAX_BETWEEN] === at[k];
}

function drawPast(frame: Frame, ghost: SceneGhost, from: number, to: number, layer: Layer, spots: RemovedSpot[]): void {
  const { past } = ghost.ghost;
  const { lanes, scene, axis, base } = frame;
  for (let k = from; k < to; k++) {
    const node = past.node[k]!;
    if (node === ABSENT || laneIndexOf(lanes, node) < 0) continue;
    const kind = past.kind[k]!;
    if (isPartitionOrHeal(kind)) continue;
    // If too many events were removed between two rows, the count represents them. Messages whose send still exists are
    // drawn regardless.
    if (axis.spacing === 'even' && !(past.start[k]! >= 0) && isCramped(past.at, k)) continue;
    const y = pastY(frame, ghost, k);
    let x = laneX(lanes, node);
    let end = y;
    const start = past.start[k]!;
    const sender = start >= 0 ? scene.columns.node[start]! : start <= -2 ? past.node[-2 - start]! : ABSENT;
    if (sender !== ABSENT && laneIndexOf(lanes, sender) >= 0) {
      const x1 = laneX(lanes, sender);
      const y1 = start >= 0 ? yOf(axis, start) : pastY(frame, ghost, -2 - start);
      // A lost message ends before it reaches the lane.
      const fraction = kind === KIND.lose ? 0.6 : 1;
      x = x1 + (x - x1) * fraction;
      end = y1 + (y - y1) * fraction;
      layer.path(k * 2, 'ghost-line', `M0 0L${round(x - x1)} ${round(end - y1)}`, x1, y1 - base);
    }
    layer.glyph(
      k * 2 + 1,
      `ghost-mark${kind === KIND.lose ? ' lost' : ''}`,
      kind === KIND.lose ? CROSS : DOT,
      x,
      end - base,
    );
    spots.push({ x, y: end, entries: [k] });
  }
}
