/** Finds the outlines of the ticks and the lane texts that a highlight names. Only what is drawn has one. */
import type { Highlight } from '../../trace/highlight';
import { KIND } from '../../trace/trace';
import { roundedRect } from '../figures/pen';
import type { Frame } from '../frame/frame';
import { yOf } from '../layout/axis';
import { laneX } from '../layout/lanes';
import type { Placed } from '../layout/strips';
import { hasTick } from '../quorums/ticks';

export type AreaFrame = Pick<Frame, 'axis' | 'lanes' | 'scene' | 'rightward' | 'ticks' | 'laneTexts'>;

export interface Area {
  readonly event: number;
  readonly d: string;
  readonly x: number;
  readonly y: number;
}

/** A card is opaque, and may have the ring of the result around it. */
const CARD_PAD_PX = 3;
/** The outline of a circle would look like the ring of the result, and would cross the text below the tick. */
const AROUND_TICK = 'M-10 -6.5H10V6.5H-10z';

export function voteAreas(frame: AreaFrame, { votes = [] }: Highlight): Area[] {
  return votes.flatMap(({ event, voters }) => {
    const y = yOf(frame.axis, event);
    const xs = new Set(voters.map((voter) => laneX(frame.lanes, frame.scene.columns.nodeIndex(voter))));
    return [...xs].filter((x) => hasTick(frame, x, y)).map((x) => ({ event, d: AROUND_TICK, x, y }));
  });
}

/** Any event of the same node and instant selects a text, because the story may omit the change itself. */
export function valueAreas(frame: AreaFrame, { values = [] }: Highlight): Area[] {
  const { node, t } = frame.scene.columns;
  return values.flatMap(({ event, text = '' }) =>
    [...frame.laneTexts]
      .filter((placed) => placed.node === node[event] && t[placed.content.event] === t[event])
      .flatMap((placed) => outlinesOf(frame, placed, text))
      .map((outline) => ({ ...outline, event })),
  );
}

/** Returns the text of the block that a crash or a pause starts. */
export function faultArea(frame: AreaFrame, event: number): Area | undefined {
  const kind = frame.scene.columns.kind[event];
  if (kind !== KIND.crash && kind !== KIND.pause) return undefined;
  const text = [...frame.laneTexts].find(
    ({ content }) => content.event === event && 'isOfPeriod' in content && content.isOfPeriod,
  );
  return text && { ...outlinesOf(frame, text, '')[0]!, event };
}

/** Returns the boxes of the entries that contain `text`, or else the bounds of the whole text if it does. */
function outlinesOf(frame: AreaFrame, { content, x, top }: Placed, text: string): Omit<Area, 'event'>[] {
  const { typeset, acrossPx, alongPx } = content;
  const boxes = typeset.pieces.flatMap((piece) =>
    'd' in piece && piece.entry?.text.includes(text) ? { d: piece.d, x: x + piece.x, y: top + piece.y } : [],
  );
  // The pieces have screen coordinates, which a rightward layer would transpose.
  if (boxes.length > 0 && !frame.rightward) return boxes;
  const words = typeset.pieces.flatMap((piece) => ('text' in piece ? piece.text : [])).join(' ');
  if (!words.includes(text)) return [];
  const padPx = 'at' in content ? CARD_PAD_PX : 0;
  return [{ d: roundedRect(acrossPx + 2 * padPx, alongPx + 2 * padPx), x: x - acrossPx / 2 - padPx, y: top - padPx }];
}
