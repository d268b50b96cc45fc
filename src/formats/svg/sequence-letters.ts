/** Places the letters of remarks beside the rows of a sequence diagram. */
import type { Row } from '../../diagram/content/sequence/rows';
import type { TextFrame } from '../../diagram/content/text-frame';
import { createShapeIndex, shapeOfExtent, shapeOfLine } from '../../diagram/layout/shapes';
import { COST } from '../../diagram/placement/obstacles';
import { eventsOfStep } from '../../diagram/sequence/highlight';
import { centreY } from '../../diagram/sequence/layout/metrics';
import type { SequenceLayout } from '../../diagram/sequence/layout/plan';
import { badgeBox } from '../../diagram/sequence/layout/row-boxes';
import type { RowBox } from '../../diagram/sequence/layout/row-boxes';
import { isHidden } from '../../diagram/structure/rows';
import { KIND } from '../../trace/trace';
import { placeLetter, pointBetween, positionsAround } from './letters';
import type { LetterPosition, PlacedLetter } from './letters';
import type { SvgLetter } from './options';
import type { Explanation } from '../../trace/span-report/explanation';

interface Story extends Pick<TextFrame, 'axis' | 'scene'> {
  /** Set for a span trace. */
  readonly spans?: { readonly explanation: Explanation } | undefined;
}

/** The points of a sloped message at which a leader line can end. The slopes of a broadcast share their start. */
const SLOPE_SHARES = [0.85, 0.7, 0.5];

/** `badges` are the numbers of the scenario's notes, which keep their places. */
export function sequenceLetters(
  story: Story,
  { boxes, diagram, headsPx, heightPx, widthPx }: SequenceLayout,
  letters: readonly SvgLetter[] = [],
  badges: readonly { readonly row: number }[] = [],
): PlacedLetter[] {
  if (letters.length === 0) return [];
  const obstacles = createShapeIndex(false);
  const taken = [...boxes.flatMap(({ parts }) => parts), ...badges.map(({ row }) => badgeBox(boxes, row, 0, widthPx))];
  for (const box of taken) obstacles.add(shapeOfExtent(box), COST.label);
  for (const { x1, y1, x2, y2 } of boxes.flatMap(({ slope }) => slope ?? []))
    obstacles.add(shapeOfLine(x1, y1, x2, y2, 1), COST.arrow);
  const bounds = { left: 0, right: widthPx, top: headsPx, bottom: heightPx };
  return letters.flatMap((letter) => {
    const row = rowOf(story, diagram.rows, letter.event);
    return row < 0 ? [] : placeLetter(letter, positionsBeside(boxes[row]!), obstacles, bounds);
  });
}

function rowOf(story: Story, rows: readonly Row[], event: number): number {
  const arrow = rows.findIndex((row) => row.is === 'arrow' && (row.send === event || row.events.includes(event)));
  const own = arrow >= 0 ? arrow : rows.findIndex(({ events }) => events.includes(event));
  if (own >= 0 || isHidden(story.axis.rows, event)) return own;
  const isSubstitute = substitutesFor(story, event);
  return rows.findIndex(({ events }) => events.some(isSubstitute));
}

/** Returns the test for the events whose row can stand for an event without a row. */
function substitutesFor(story: Story, event: number): (other: number) => boolean {
  const { spans, scene } = story;
  const spanOfEvent = spans?.explanation.spanOfEvent;
  const { kind, node } = scene.columns;
  // Parallel calls share their step, so only the span identifies a call.
  if (spanOfEvent !== undefined)
    return (other) => spanOfEvent[event]! >= 0 && spanOfEvent[other] === spanOfEvent[event];
  if ([KIND.send, KIND.deliver, KIND.lose].includes(kind[event]!)) return () => false;
  // The start of an author's block belongs to its first line.
  const line = scene.authoredLines?.find((each) => each.event >= event);
  if (line !== undefined) return (other) => other === line.event;
  const step = eventsOfStep(story, event);
  return (other) => node[other] === node[event] && step.includes(other);
}

function positionsBeside(box: RowBox): LetterPosition[] {
  if (box.slope !== undefined) {
    const { x1, y1, x2, y2 } = box.slope;
    return SLOPE_SHARES.flatMap((share) => positionsAround(pointBetween({ x: x1, y: y1 }, { x: x2, y: y2 }, share)));
  }
  // The band of a quorum extends over other lifelines, but its letter belongs at the node that counts the votes.
  const parts = box.isNote || box.parts.length === 0 ? [box] : box.parts;
  const rightmost = parts.reduce((a, b) => (b.right > a.right ? b : a));
  const leftmost = parts.reduce((a, b) => (b.left < a.left ? b : a));
  return [
    { x: rightmost.right, y: centreY(rightmost) },
    { x: leftmost.left, y: centreY(leftmost) },
  ].flatMap((end) =>
    // Rows are close, so a disc stays level with its own row if it can.
    positionsAround(end).map((position) => ({ ...position, cost: position.cost + Math.abs(position.y - end.y) * 10 })),
  );
}
