/** Marks the votes and counts that occur at a later time than the quorum of their round. */
import { KIND } from '../../kernel/event';
import type { EventDetail, EventDetails } from '../../kernel/event';
import type { ChangeSource, EmitChange } from '../state/track-changes';
import { plainText } from '../../base/wording/text';
import type { Trace } from '../trace';

/** Maximum number of rounds tracked at once. The oldest are evicted. */
const MAX_TRACKED_ROUNDS = 4096;

export const lateVotes: ChangeSource = { id: 'late-vote', isFor: () => true, kinds: ['vote', 'quorum'], read };

function read(trace: Trace, emit: EmitChange): (i: number, detail: () => EventDetail) => void {
  /**
   * `voted` holds round and candidate of each ballot. `decided` holds the rounds with a quorum, with the candidate if
   * it counts its own votes. Both map to the time of the first entry.
   */
  const voted = new Map<string, number>();
  const decided = new Map<string, number>();
  return (i, detail) => {
    if (trace.kind[i] === KIND.vote) onVote(i, detail() as EventDetails['vote']);
    else if (trace.kind[i] === KIND.quorum) onQuorum(i, detail() as EventDetails['quorum']);
  };

  function onVote(i: number, { round, for: candidate }: EventDetails['vote']): void {
    const key = plainText(round, 200);
    const ballot = `${key} ${candidate}`;
    if (isAfterQuorum(i, key) || isAfterQuorum(i, ballot)) emit(i, 1);
    remember(voted, ballot, trace.t[i]!);
  }

  function onQuorum(i: number, { round, have, need, reached }: EventDetails['quorum']): void {
    if (!reached) return;
    const key = plainText(round, 200);
    const counter = trace.header.nodes[trace.node[i]!]!.id;
    // A candidate counts only its own votes, whereas a learner counts those for any value.
    const counted = voted.has(`${key} ${counter}`) ? `${key} ${counter}` : key;
    if (have > need && isAfterQuorum(i, counted)) emit(i, 1);
    remember(decided, counted, trace.t[i]!);
  }

  function isAfterQuorum(i: number, round: string): boolean {
    return trace.t[i]! > (decided.get(round) ?? Infinity);
  }
}

function remember(rounds: Map<string, number>, round: string, us: number): void {
  if (!rounds.has(round)) rounds.set(round, us);
  if (rounds.size > MAX_TRACKED_ROUNDS) rounds.delete(rounds.keys().next().value!);
}
