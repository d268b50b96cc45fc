/** The small forms of figures: a few boxes next to the mark at which the data changes, or on the arrow that carries it. */
import { LOOKS } from '../../trace/figures/data';
import type { Box } from '../../trace/figures/data';
import { figuresIn, wordsOf } from '../../trace/figures/declared';
import { describeBoxes } from '../../trace/figures/describe';
import { listOf } from '../../trace/figures/values';
import type { Changes } from '../../trace/state/track-changes';
import { KIND } from '../../trace/trace';
import { keyOf, maxLabelPx, onScreen } from '../frame';
import type { Frame } from '../frame';
import { requestLaneInset, setArrowInset } from '../labels/insets';
import type { Inset } from '../labels/insets';
import { vectorOn } from '../labels/vector-clocks';
import type { Slant } from '../layer';
import { yOf } from '../layout/axis';
import { round } from '../round';
import type { Scene } from '../scene';
import type { Track } from '../tracks/track';
import { readSmallFigures, smallFigureAt } from './lane-changes';
import type { SmallFigure } from './lane-changes';
import { TWO_LINES_PX, boxClass, boxWidthPx, drawBox, roundedRect } from './pen';
import type { Pen } from './pen';

const HEIGHT_PX = 17;
const GAP_PX = 2;
/** Space between an inset and the two lanes next to it. */
const LANE_MARGINS_PX = 28;
const MIN_WIDTH_PX = 96;
const MIN_BOX_PX = 64;
/** Key part of insets. A fraction distinguishes their elements. */
const PART = 30;
/** Maximum number of changes that are examined for one mark, and of insets that it gets. */
const MAX_CHANGES = 24;
const MAX_INSETS = 5;

export const smallFigures: Track = {
  id: 'figures',
  isFor: () => true,
  kinds: ['state', 'disk', 'send', 'deliver'],
  widthPx: 0,
  legend: {
    description: 'Data of the node. A filled box is safe, a hollow box is not safe yet, and a dashed box is lost.',
    shapes: LOOKS.slice(0, 3).map((look, k) => ({
      className: `figure-box ${look} neutral`,
      d: roundedRect(9, 12, 2),
      x: k * 12 - 16.5,
      y: -6,
    })),
  },
  read: readSmallFigures,
  draw({ frame, lane, changes }) {
    const marks = frame.events.filter((event) => frame.scene.columns.node[event] === lane);
    // Boxes are left out where the rows of a lane are much closer than a box is high.
    if (
      frame.crowded ||
      (frame.axis.moments === undefined && marks.length * HEIGHT_PX > 2 * (frame.bottom - frame.top))
    )
      return;
    for (const event of marks) drawOnArrow(frame, changes, event);
    if (frame.lanes.strips !== undefined) return;
    // A story omits the events that set the initial values, so these have no mark.
    const first = changes.event(0);
    if (frame.scene.columns.t[first] === 0 && yOf(frame.axis, first) >= frame.top && !(marks[0]! < first))
      marks.unshift(first);
    for (const { event, indices } of changesByMark(frame, changes, marks)) drawAtMark(frame, changes, event, indices);
  },
  describe({ info }, changes, k, { event }) {
    const parts: string[] = [];
    for (let at = k; at >= 0 && changes.event(at) === event; at--) {
      const { figure, boxes, isOnArrow } = smallFigureAt(changes, at);
      const declared = figuresIn(info.header)[figure];
      if (declared === undefined || isOnArrow || boxes.length === 0 || (declared.is === 'boxes' && declared.link))
        continue;
      parts.unshift(`${declared.title}: ${describeBoxes(boxes, { words: wordsOf(declared) })}`);
    }
    return parts.join('; ');
  },
};

/** Whether a figure shows the change that an event makes, so that the event needs no default label. */
export function hasSmallFigure({ columns, tracks }: Pick<Scene, 'columns' | 'tracks'>, event: number): boolean {
  const changes = tracks.of(smallFigures.id, columns.node[event]!);
  const k = changes.at(event);
  return k >= 0 && changes.event(k) === event;
}

/** Groups the changes by the mark that shows them. Those in the row of a violation go to the mark that caused it. */
function changesByMark(
  frame: Frame,
  changes: Changes,
  marks: readonly number[],
): readonly { readonly event: number; readonly indices: number[] }[] {
  const { kind, t } = frame.scene.columns;
  const groups: { readonly event: number; readonly indices: number[] }[] = [];
  let previousY = NaN;
  for (const event of marks) {
    const y = yOf(frame.axis, event);
    if (y === previousY) continue;
    previousY = y;
    const [last, indices] = [groups.at(-1), changesAtMark(frame, changes, event, y)];
    if (kind[event] === KIND.violation && last !== undefined && t[last.event] === t[event])
      last.indices.push(...indices);
    else groups.push({ event, indices: [...indices] });
  }
  return groups;
}

/** Returns the indices of the changes at the position of an event. They include those of hidden events. */
function changesAtMark({ axis }: Frame, changes: Changes, event: number, y: number): readonly number[] {
  const isAtMark = (k: number): boolean => k >= 0 && k < changes.length && yOf(axis, changes.event(k)) === y;
  const last = changes.at(event);
  let [from, to] = [last + 1, last + 1];
  while (last - from < MAX_CHANGES && isAtMark(from - 1)) from--;
  while (to - last < MAX_CHANGES && isAtMark(to)) to++;
  return Array.from({ length: to - from }, (_, n) => from + n);
}

function drawAtMark(frame: Frame, changes: Changes, event: number, indices: readonly number[]): void {
  if (indices.length === 0) return;
  const latest = new Map<string, SmallFigure>();
  for (const k of indices) {
    const small = smallFigureAt(changes, k);
    if (!small.isOnArrow && small.boxes.length > 0 && isKnown(frame, small, changes.event(k)))
      latest.set(`${small.figure} ${small.part}`, small);
  }
  const maxPx = Math.max(MIN_WIDTH_PX, maxLabelPx(frame, LANE_MARGINS_PX));
  const groups: Box[][] = [];
  for (const small of latest.values()) {
    const named = titleOf(frame, event, small);
    const boxes = [...named, ...small.boxes].map(({ note, ...box }) =>
      note === undefined ? box : { ...box, text: `${box.text} · ${note}` },
    );
    const group = groups.at(-1);
    if (group !== undefined && widthOf(frame, [...group, ...boxes]) <= maxPx) group.push(...boxes);
    else groups.push([...boxes]);
  }
  groups
    .slice(0, MAX_INSETS)
    .forEach((boxes, n) => requestLaneInset(frame, event, insetOf(frame, event, n, boxes, maxPx)));
}

/** Boxes need the title of their figure if their node has several figures. A file is named anyway. */
function titleOf({ scene }: Frame, event: number, { figure }: SmallFigure): readonly Box[] {
  const figures = figuresIn(scene.info.header);
  const role = scene.columns.nodes[scene.columns.node[event]!]!.role ?? '';
  const own = figures.filter(
    (each) =>
      (each.is === 'boxes' || each.is === 'cells') &&
      each.lane !== false &&
      !(each.is === 'boxes' && each.files) &&
      listOf(each.role ?? role).includes(role),
  );
  return own.length > 1 && own.includes(figures[figure]!) ? [{ text: figures[figure]!.title, look: 'plain' }] : [];
}

/** Whether the viewer can know a change. In a node's perspective, messages in flight are unknown. */
function isKnown(frame: Frame, { figure }: SmallFigure, event: number): boolean {
  if (frame.knowledge === undefined) return true;
  const declared = figuresIn(frame.scene.info.header)[figure];
  return frame.emphasis(event) !== 'fog' && !(declared?.is === 'boxes' && declared.link === true);
}

function drawOnArrow(frame: Frame, changes: Changes, event: number): void {
  for (let k = changes.at(event); k >= 0 && changes.event(k) === event; k--) {
    const { isOnArrow, boxes } = smallFigureAt(changes, k);
    if (isOnArrow) setArrowInset(frame, event, insetOf(frame, event, MAX_INSETS, boxes, MIN_WIDTH_PX));
  }
}

/** Puts the vector clocks of a story's messages on their arrows. */
export function drawVectorClocks(frame: Frame): void {
  if (!frame.whole) return;
  for (const send of frame.events) {
    const vector = frame.scene.columns.kind[send] === KIND.send ? vectorOn(frame, send) : undefined;
    if (vector !== undefined) setArrowInset(frame, send, insetOf(frame, send, MAX_INSETS, vector.boxes, Infinity));
  }
}

function widthOf(frame: Frame, boxes: readonly Box[]): number {
  return boxes.reduce((sum, box) => sum + boxWidthPx(frame, box) + GAP_PX, -GAP_PX);
}

/** Replaces the oldest boxes with an ellipsis until the rest fits. */
function fitted(frame: Frame, boxes: readonly Box[], maxPx: number): readonly Box[] {
  const first = boxes.findIndex(({ look }) => look !== 'plain');
  if (widthOf(frame, boxes) <= maxPx || boxes.filter(({ look }) => look !== 'plain').length < 2) return boxes;
  const ellipsis: Box[] = boxes[first - 1]?.text === '…' ? [] : [{ text: '…', look: 'plain' }];
  return fitted(frame, [...boxes.slice(0, first), ...ellipsis, ...boxes.slice(first + 1)], maxPx);
}

function insetOf(frame: Frame, event: number, number: number, all: readonly Box[], maxPx: number): Inset {
  const boxes = fitted(frame, all, maxPx);
  // If the boxes are still too wide, only one of them has an outline. It takes the space that the plain texts leave.
  const excessPx = Math.max(0, widthOf(frame, boxes) - maxPx);
  const widths = boxes.map((box) => {
    const px = boxWidthPx(frame, box);
    return box.look === 'plain' ? Math.min(px, maxPx) : Math.max(px - excessPx, Math.min(px, MIN_BOX_PX));
  });
  const isSqueezed = boxes.some((box, k) => widths[k]! < boxWidthPx(frame, box));
  // Squeezed boxes wrap their text. Those on an arrow have the number `MAX_INSETS`, and stay flat.
  const height = isSqueezed && number < MAX_INSETS ? TWO_LINES_PX : HEIGHT_PX;
  return {
    widthPx: widths.reduce((sum, px) => sum + px + GAP_PX, -GAP_PX),
    heightPx: height + 1,
    draw(left, middle, slant) {
      const pen = penAt(frame, keyOf(event, PART) + number / (MAX_INSETS + 1), left, middle, slant);
      let x = 0;
      for (const [k, box] of boxes.entries()) {
        const width = widths[k]!;
        if (slant === undefined || box.look === 'plain') drawBox(pen, box, { x, y: -height / 2, width, height });
        else drawSlantedBox(pen, box, x, width, slant);
        x += width + GAP_PX;
      }
    },
  };
}

function drawSlantedBox(pen: Pen, { text, look, colour }: Box, x: number, width: number, { cos, sin }: Slant): void {
  const [along, across] = [
    `${round(width * cos)} ${round(width * sin)}`,
    `${round(-HEIGHT_PX * sin)} ${round(HEIGHT_PX * cos)}`,
  ];
  const d = `M0 0l${along}l${across}l${round(-width * cos)} ${round(-width * sin)}z`;
  pen.shape(boxClass(pen, look, colour), d, x, -HEIGHT_PX / 2);
  pen.text(`figure-text ${look}`, pen.ruler.fit(text, width - 6), x + width / 2, 4, 'middle');
}

/** Returns a pen whose origin is at a point on the screen, and whose x axis follows the slant. */
function penAt(frame: Frame, firstKey: number, left: number, middle: number, slant: Slant | undefined): Pen {
  const { cos, sin } = slant ?? { cos: 1, sin: 0 };
  const moved = (x: number, y: number): [number, number] => [left + x * cos - y * sin, middle + x * sin + y * cos];
  let count = 0;
  const nextKey = (): number => firstKey + ++count / 512;
  return {
    scene: frame.scene,
    ruler: frame.ruler,
    shape(className, d, x, y) {
      const at = onScreen(frame, ...moved(x, y));
      // The labels are above the plates that label placement puts behind an inset.
      frame.layers.labels.glyph(nextKey(), className, d, at.x, at.y);
    },
    text: (className, content, x, y, anchor) =>
      frame.layers.labels.text(nextKey(), className, content, ...moved(x, y), anchor, slant),
  };
}
