/**
 * Orders the lines of an incident. An arrow stands where it is sent. It slopes if its receiver does something else
 * before the arrival, so that both lanes keep their order.
 */
import type { Bar } from '../rows';
import type { Arrow, Note } from '../statements';

/** A line before its row is known. Its lanes are numbers of parties. */
export interface PlacedLine {
  readonly line: Arrow | Note;
  /** Its position in the order of the events. */
  readonly rank: number;
  /** The position of the arrival, if the receiver has recorded it. */
  readonly arrival?: number | undefined;
  /** The span that the line is about. */
  readonly span: number;
  /** The time for the gutter, if it is recorded. */
  readonly us: number | undefined;
  readonly arrivalUs?: number | undefined;
  /** The bars that start at this line. */
  readonly bars?: readonly BarStart[];
}

export interface BarStart {
  readonly party: number;
  /** The position of its end in the order of the events. */
  readonly until: number;
  readonly look: NonNullable<Bar['look']>;
  readonly colour: string;
}

export function inLaneOrder(lines: readonly PlacedLine[], nameOf: (party: number) => string): PlacedLine[] {
  const late = overtakenArrows(lines);
  const split = lines.flatMap((each) => (late.has(each) ? slopeOf(each, nameOf) : each));
  return withSharedSends(split.sort((a, b) => a.rank - b.rank));
}

/** The handlers of one span, such as the attempts of a job, share the note of their send. */
function withSharedSends(lines: readonly PlacedLine[]): PlacedLine[] {
  const sentText = ({ line, us }: PlacedLine): string | undefined =>
    line.is === 'note' && line.isSend === true && line.sign === undefined
      ? `${line.lane} ${us} ${line.horizontalText}`
      : undefined;
  const result: PlacedLine[] = [];
  for (const placed of lines) {
    const previous = result.at(-1);
    if (previous === undefined || sentText(placed) === undefined || sentText(placed) !== sentText(previous))
      result.push(placed);
    else
      result[result.length - 1] = {
        ...previous,
        line: { ...previous.line, events: [...previous.line.events, ...placed.line.events] },
      };
  }
  return result;
}

/** Returns the arrows that would stand above something that their receiver did before they arrived. */
function overtakenArrows(lines: readonly PlacedLine[]): Set<PlacedLine> {
  const points = lines.flatMap((placed) => {
    const { arrival, line, rank } = placed;
    const start = { placed, rank, party: line.is === 'arrow' ? line.from : line.lane };
    const hasArrival = line.is === 'arrow' && arrival !== undefined && arrival > rank;
    return hasArrival ? [start, { placed, rank: arrival, party: line.to }] : [start];
  });
  const overtaken = new Set<PlacedLine>();
  const lastRows = new Map<unknown, number>();
  for (const { party, placed, rank } of points.sort((a, b) => a.rank - b.rank)) {
    const isOvertaken = rank > placed.rank && (lastRows.get(party) ?? -Infinity) > placed.rank;
    if (isOvertaken) overtaken.add(placed);
    lastRows.set(party, isOvertaken ? rank : placed.rank);
  }
  return overtaken;
}

function slopeOf(placed: PlacedLine, nameOf: (party: number) => string): PlacedLine[] {
  const arrow = placed.line as Arrow;
  const { bars = [], rank, span, us } = placed;
  const horizontalText = `sends ${arrow.paragraphs[0]} to ${nameOf(arrow.to)}`;
  // An arc cannot slope, so the send of a call to the same lane is a note.
  const isArc = arrow.from === arrow.to;
  const departure: Note = {
    is: 'note',
    isSend: true,
    lane: arrow.from,
    at: arrow.at,
    events: [arrow.send!],
    paragraphs: isArc ? [horizontalText] : [],
    horizontalText,
    sign: isArc ? undefined : { is: 'departure', event: arrow.send! },
  };
  const line = { ...arrow, isSloped: !isArc, horizontalText: arrow.paragraphs.join(' ') };
  return [
    { line: departure, rank, span, us, bars: bars.filter(({ party }) => party !== arrow.to) },
    { line, rank: placed.arrival!, span, us: placed.arrivalUs, bars: bars.filter(({ party }) => party === arrow.to) },
  ];
}
