/** The lines by which notes identify the events of a diagram. They name participants by ID, and omit declarations. */
import { addTo } from '../../base/structures/collections';
import { lineTableOf } from '../../trace/lines/line-table';
import type { LineContent, LineTable } from '../../trace/lines/line-table';
import type { SourceLines } from '../../trace/lines/source-lines';
import { textOfRawEvent } from '../events/raw-event';
import type { Step } from './executions';
import type { SequenceBuilder, Statement } from './sequence';

/** All statements of a diagram, interpreted in source order. */
export interface Interpreted {
  readonly statements: readonly Statement[];
  readonly sequence: SequenceBuilder;
  /** For each statement, the number of events before it. */
  readonly firstEvents: readonly number[];
}

interface Arrow {
  readonly line: number;
  readonly from: string;
  readonly to: string;
  readonly isDashed: boolean;
}

/** `steps` has the step of each event of one trace. */
export function statementLines(interpreted: Interpreted, steps: readonly Step[]): SourceLines {
  const { table, lineOfStatement, endOfBlock } = linesOf(interpreted);
  const lineOfStep = ({ content, of }: Step): number => {
    if (typeof content !== 'string') return lineOfStatement.get(content)!;
    const start = of!.block.branches[0].header;
    return lineOfStatement.get(of!.branch?.header ?? endOfBlock.get(start) ?? start)!;
  };
  return { table, lineOfEvent: Int32Array.from(steps, lineOfStep) };
}

function linesOf({ statements, sequence, firstEvents }: Interpreted): {
  readonly table: LineTable;
  readonly lineOfStatement: ReadonlyMap<Statement, number>;
  readonly endOfBlock: ReadonlyMap<Statement | undefined, Statement>;
} {
  const idOfLane = new Map([...sequence.laneById].map(([id, lane]) => [lane, id]));
  const contents: LineContent[] = [];
  const lineOfStatement = new Map<Statement, number>();
  const endOfBlock = new Map<Statement | undefined, Statement>();
  const open: Statement[] = [];
  const arrows: Arrow[] = [];
  statements.forEach((statement, k) => {
    const { marker, text } = statement;
    const [first, end = sequence.events.length] = [firstEvents[k]!, firstEvents[k + 1]];
    if (marker === 'start' || marker === 'frame') open.push(statement);
    const opening = marker === 'end' ? open.pop() : undefined;
    if (opening !== undefined) endOfBlock.set(opening, statement);
    const arrow = first < end ? sequence.appearances.get(first)?.arrow : undefined;
    if (arrow !== undefined) {
      const [from, to] = [sequence.events[first]!.node, sequence.events[first + 1]!.node];
      arrows.push({ line: contents.length, from, to, isDashed: arrow.isDashed });
    }
    if (first < end) contents.push(contentAt(sequence, first, (lane) => idOfLane.get(lane) ?? lane));
    else if (marker !== undefined && (opening ?? statement).marker !== 'frame')
      contents.push({ shape: [marker], text });
    lineOfStatement.set(statement, Math.max(0, contents.length - 1));
  });
  const table = { ...lineTableOf(contents, (content) => content), ...repliesOf(arrows, contents.length) };
  return { table, lineOfStatement, endOfBlock };
}

/**
 * A dashed arrow is the reply to the latest solid arrow in the other direction that has none yet. In a story without
 * dashed arrows, any arrow can be that reply.
 */
function repliesOf(arrows: readonly Arrow[], lineCount: number): Pick<LineTable, 'replies' | 'areRepliesGuessed'> {
  const areRepliesGuessed = !arrows.some(({ isDashed }) => isDashed);
  const replies = new Int32Array(lineCount).fill(-1);
  const unanswered = new Map<string, number[]>();
  for (const { line, from, to, isDashed } of arrows) {
    const request = isDashed || areRepliesGuessed ? unanswered.get(`${to}\n${from}`)?.pop() : undefined;
    if (request !== undefined) replies[request] = line;
    else if (!isDashed) addTo(unanswered, `${from}\n${to}`, line);
  }
  return { replies, areRepliesGuessed };
}

function contentAt(
  { events, appearances }: SequenceBuilder,
  first: number,
  idOf: (lane: string) => string,
): LineContent {
  const event = events[first]!;
  const { arrow, over = [] } = appearances.get(first) ?? {};
  const text = textOfRawEvent(event);
  if (arrow === undefined) {
    const lanes = over === 'all' ? [] : [...new Set([event.node, ...over])];
    return { shape: [event.kind, ...lanes.map(idOf).sort()], text };
  }
  const arrival = events[first + 1]!;
  return { shape: [arrival.kind, idOf(event.node), idOf(arrival.node), arrow.isDashed ? '--' : '-', arrow.head], text };
}
