/** Finds the voting rounds that get no response at all. They have no count, so only their requests show them. */
import { KIND } from '../../kernel/event';
import type { EventDetails } from '../../kernel/event';
import { labelOf } from '../trace';
import type { Trace } from '../trace';
import type { QuorumRow } from './quorum-row';
import { MAX_ROUND_MEMBERS } from './tally';

/**
 * Returns a function to call for every event of `QUORUM_ROW_KINDS`, in order. It returns a row at a timeout
 * or a failure of such a round.
 */
export function createUnansweredRounds(trace: Trace): (event: number) => QuorumRow | undefined {
  const types = new Set(trace.header.show?.voteRequests);
  /** Each node's latest round without a response: its first request, and the nodes that were asked. */
  const rounds = new Map<number, { readonly first: number; readonly voters: Set<string> }>();
  /** The nodes that have got a response in the round of their latest requests, which they may send again. */
  const answered = new Set<number>();

  return (i) => {
    if (types.size === 0) return undefined;
    const [node, kind] = [trace.node[i]!, trace.kind[i]];
    if (kind === KIND.invoke) answered.delete(node);
    if (kind === KIND.send && types.has(labelOf(trace, i)) && !answered.has(node)) {
      if (!rounds.has(node)) rounds.set(node, { first: i, voters: new Set() });
      rounds.get(node)!.voters.add((trace.detail(i) as EventDetails['send']).to);
    }
    const round = rounds.get(node);
    if (round === undefined) return undefined;
    if (kind === KIND.deliver || kind === KIND.quorum) answered.add(node);
    if (answered.has(node) || kind === KIND.return || kind === KIND.crash) rounds.delete(node);
    const hasFailed = kind === KIND.return && (trace.detail(i) as EventDetails['return']).status !== 'ok';
    if ((kind !== KIND.timer && !hasFailed) || round.voters.size > MAX_ROUND_MEMBERS) return undefined;
    const missing = [...round.voters];
    return {
      granted: [],
      refused: [],
      missing,
      round: round.first,
      state: 'open',
      text: `0 of ${missing.length} responded`,
    };
  };
}
