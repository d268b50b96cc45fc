/** Names the receiver beside an envelope, if its message passes another lane and the name has a free position. */
import { truncatedLine } from '../../base/wording/text';
import { detailIn } from '../content/text-frame';
import { messageClass } from '../content/colours/colours';
import type { Frame, Label } from '../frame/frame';
import { PART, keyOf } from '../frame/keys';
import { outlineOf } from '../labels/draw-labels';
import type { PlacedLabels } from '../labels/draw-labels';
import { LABEL_PX } from '../layout/labels';
import type { LabelBox } from '../layout/labels';
import { isWithin } from '../layout/shapes';
import type { Shape } from '../layout/shapes';
import { COST, obstaclesOf } from '../placement/obstacles';
import { laneIndexOf } from '../structure/lane-list';
import { lanesWithin } from '../structure/shared-lanes';
import { envelopeOf } from './envelopes';
import { strokeOf } from './flight';
import type { Flight, Flights } from './flight';

const MAX_NAME_CHARS = 24;
/** The distances from the centre of an envelope to the baseline of a name below it, and to a name beside it. */
const BELOW_PX = 17;
const BESIDE_PX = 11;
/** A name keeps this distance from other envelopes and texts, so that it does not seem to belong to them. */
const CLEARANCE_PX = 3;

/** `frame` has only the shapes of the past. The event of each label is the end of its message. */
export function receiverLabels(frame: Frame, flights: Flights, texts: readonly LabelBox[]): PlacedLabels {
  const named = [...flights.values()].flatMap((flight) => labelOf(frame, flight) ?? []);
  if (named.length === 0) return [];
  const strokes = [...flights.values()].map((flight) => strokeOf(frame, flight));
  const { all, bounds } = obstaclesOf({ ...frame, strokes: [...frame.strokes, ...strokes] });
  const reserve = (shape: Shape): void => all.add({ ...shape, halfWidth: shape.halfWidth + CLEARANCE_PX }, COST.label);
  for (const box of texts) reserve(outlineOf(box));
  for (const flight of flights.values()) reserve(envelopeOf(frame, flight));
  const isFree = (box: LabelBox): boolean => isWithin(outlineOf(box), bounds) && all.weightAt(outlineOf(box), 1) === 0;
  return named.flatMap((label) => {
    const box = boxesAround(envelopeOf(frame, flights.get(label.event)!), frame.ruler.widthPx(label.text)).find(isFree);
    if (box === undefined) return [];
    reserve(outlineOf(box));
    return [[label, box] as const];
  });
}

function labelOf(frame: Frame, { line: { send, end } }: Flight): Label | undefined {
  const { lanes, scene } = frame;
  const name = detailIn(frame, send)?.['to'];
  if (typeof name !== 'string') return undefined;
  const receiver = scene.columns.nodeIndex(name);
  // An arrow to a shared lane stands for several messages.
  if (receiver < 0 || lanesWithin(lanes, [receiver]).length === 0) return undefined;
  if (Math.abs(laneIndexOf(lanes, receiver) - laneIndexOf(lanes, scene.columns.node[send]!)) <= 1) return undefined;
  const className = `label receiver ${messageClass(frame.scene, send)}`.trim();
  return { key: keyOf(end, PART.receiver), className, text: `to ${truncatedLine(name, MAX_NAME_CHARS)}`, event: end };
}

function boxesAround({ x, y, halfWidth }: Shape, widthPx: number): LabelBox[] {
  const shiftsPx = [0, 0.25, -0.25, 0.5, -0.5].map((fraction) => fraction * (widthPx - halfWidth));
  return [
    ...shiftsPx.map((px): LabelBox => ({ x: x + px, y: y + BELOW_PX, anchor: 'middle', widthPx })),
    { x: x + BESIDE_PX, y: y + 4, anchor: 'start', widthPx },
    { x: x - BESIDE_PX, y: y + 4, anchor: 'end', widthPx },
    // This position clears the ends of the strips.
    { x, y: y + BELOW_PX + LABEL_PX / 2, anchor: 'middle', widthPx },
  ];
}
