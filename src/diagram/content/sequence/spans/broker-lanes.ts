/** Completes the diagram of all events of a span trace: it places the lanes of the brokers, and marks missing handlers. */
import type { Explanation } from '../../../../trace/span-report/explanation';
import { nodesIn } from '../../text-frame';
import type { TextFrame } from '../../text-frame';
import type { Bar } from '../rows';
import { isLine, touchesLane } from '../statements';
import type { Arrow, Note, SequenceContent, Statement } from '../statements';
import { brokersOf } from './broker-lines';
import type { Party } from './parties';
import { onLanes, withDrawnParties } from './party-lanes';
import { missingHandlers } from './queue-labels';

export interface SpanContent extends SequenceContent {
  /** The party of each lane. */
  readonly parties: readonly Party[];
  /** The bars that no statement has. */
  readonly dashedBars: readonly Bar[];
}

export function withBrokerLanes(frame: TextFrame, explanation: Explanation, content: SequenceContent): SpanContent {
  const { deliveries, parties } = brokersOf(frame.scene.columns, explanation);
  const nodes = nodesIn(frame);
  const partyAt = (lane: number): number => nodes[lane] ?? lane - nodes.length;
  const statements = content.statements.map((statement) => onLanes(statement, partyAt));
  const arrows = statements.filter((statement) => statement.is === 'arrow');
  const used = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  // The lane of a broker replaces the one that the trace has inferred for its queue.
  const sources = new Set(Array.from(deliveries.values(), ({ from }) => from));
  const isQueue = ({ icon, service }: Party, node: number): boolean =>
    icon === 'queue' || (service === undefined && sources.has(node));
  const kept = nodes.filter((node) => used.has(node) || !isQueue(parties.at(node), node));
  const order = kept.length + used.size === 0 ? nodes : withDrawnParties(parties, kept, arrows);
  const lanes = new Map(order.map((party, lane) => [party, lane]));
  const laneOf = (party: number): number => lanes.get(party) ?? 0;
  const placed = statements.map((statement) => onLanes(statement, laneOf));
  const ringed = content.ring?.lines.map((line) => placed[content.statements.indexOf(line)] as Arrow | Note);
  return {
    ...content,
    ...withMissingHandlers(explanation, placed, (node) => lanes.get(node)),
    ring: content.ring && { ...content.ring, lines: ringed! },
    heads: order.map((party) => content.heads[nodes.indexOf(party)] ?? [parties.at(party).name]),
    parties: order.map(parties.at),
  };
}

function withMissingHandlers(
  explanation: Explanation,
  given: readonly Statement[],
  laneOf: (node: number) => number | undefined,
): Pick<SpanContent, 'statements' | 'dashedBars'> {
  const { spanOfEvent, spans } = explanation;
  const statements = [...given];
  const extents = missingHandlers(explanation).flatMap(({ orphans, paragraphs }) => {
    const lane = laneOf(spans.lane[orphans[0]!]!);
    const members = new Set(orphans);
    const own = given
      .filter(isLine)
      .filter((line) => touchesLane(line, lane ?? -1) && line.events.some((event) => members.has(spanOfEvent[event]!)));
    if (lane === undefined || own.length === 0) return [];
    const note: Note = { is: 'note', lane, at: own[0]!.at, events: [], paragraphs, signs: { isMissing: true } };
    statements.splice(statements.indexOf(own[0]!), 0, note);
    return { lane, note, last: own.at(-1)! };
  });
  const lines = statements.filter(isLine);
  const dashedBars = extents.map(({ lane, last, note }): Bar => {
    const [from, to] = [lines.indexOf(note) + 1, lines.indexOf(last) + 1];
    return { lane, from, to, depth: 0, look: 'missing', colour: '' };
  });
  return { statements, dashedBars };
}
