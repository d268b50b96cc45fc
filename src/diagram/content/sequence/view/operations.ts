/** Shows each operation of a story on linearizability as a bar that contains its linearization point. */
import { KIND, triggerOf } from '../../../../trace/trace';
import { laneIndexOf } from '../../../structure/lane-list';
import { eventsAtMark } from '../../../structure/positions';
import { operationClass } from '../../colours/colours';
import type { TextFrame } from '../../text-frame';
import type { Entry } from '../order/constraints';
import { placeOfEvent } from '../order/places';
import type { Bar } from '../rows';
import { isLine, touchesLane } from '../statements';
import type { Arrow, Note, Statement } from '../statements';

/** The order depends on the whole run, so a hidden future has no points. */
export function pointEntries(frame: TextFrame): Entry<Note>[] {
  const { columns, placings, seenBy } = frame.scene;
  if (placings === undefined || seenBy !== undefined) return [];
  const entries: Entry<Note>[] = [];
  let previous = -1;
  for (const [invoke, { after, number }] of placings.all) {
    const lane = laneIndexOf(frame.lanes, columns.node[invoke]!);
    if (lane < 0 || !frame.events.includes(invoke)) continue;
    // The request and the response stand for the invocation and the return, so the point lies between those arrows.
    previous = Math.max(previous, requestOf(frame, invoke), Math.min(after, responseOf(frame, invoke) - 1));
    const place = placeOfEvent(frame, previous, 'point');
    const sign = { is: 'point', event: invoke } as const;
    const statement: Note = { is: 'note', lane, at: place.at, events: [], paragraphs: [String(number)], sign };
    entries.push({ statement, place, point: { role: 'note', place, lane } });
  }
  return entries;
}

export function operationBars(frame: TextFrame, statements: readonly Statement[]): Bar[] {
  const { scene } = frame;
  const lines = statements.filter(isLine);
  const placed = lines.flatMap((line) => operationOfPoint(line) ?? []);
  if (placed.length === 0) return [];
  const unplaced = frame.events.filter((event) => event === scene.placings!.unplaced);
  return [...placed, ...unplaced].flatMap((invoke) => {
    const lane = laneIndexOf(frame.lanes, scene.columns.node[invoke]!);
    const rowOf = (event: number): number =>
      lines.findIndex((line) => touchesLane(line, lane) && line.events.includes(event));
    const response = responseOf(frame, invoke);
    const rows = [
      rowOf(requestOf(frame, invoke)),
      lines.findIndex((line) => operationOfPoint(line) === invoke),
      response >= frame.to ? lines.length - 1 : rowOf(response),
    ].filter((row) => row >= 0);
    if (rows.length < 2) return [];
    return {
      lane,
      depth: 0,
      from: Math.min(...rows) + 1,
      to: Math.max(...rows) + 1,
      colour: operationClass(scene, invoke),
    };
  });
}

function operationOfPoint(line: Arrow | Note): number | undefined {
  return line.is === 'note' && line.sign?.is === 'point' ? line.sign.event : undefined;
}

/** Returns the first send of an operation, or else its invocation. */
function requestOf({ axis, scene: { columns } }: TextFrame, invoke: number): number {
  return eventsAtMark(axis, invoke).find((event) => event > invoke && columns.kind[event] === KIND.send) ?? invoke;
}

/** Returns the delivery that completes an operation, or else its return, or Infinity. */
function responseOf({ events, scene: { columns } }: TextFrame, invoke: number): number {
  const returned = columns.partner[invoke]!;
  if (returned < 0) return Infinity;
  const trigger = triggerOf(columns, returned);
  return columns.kind[trigger] === KIND.deliver && events.includes(trigger) ? trigger : returned;
}
