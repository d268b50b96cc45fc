/** Marks the votes and counts that occur after their round has reached its quorum. */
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
   * it counts its own votes.
   */
  const voted = new Set<string>();
  const decided = new Set<string>();
  return (i, detail) => {
    if (trace.kind[i] === KIND.vote) onVote(i, detail() as EventDetails['vote']);
    else if (trace.kind[i] === KIND.quorum) onQuorum(i, detail() as EventDetails['quorum']);
  };

  function onVote(i: number, { round, for: candidate }: EventDetails['vote']): void {
    const key = plainText(round, 200);
    const ballot = `${key} ${candidate}`;
    if (decided.has(key) || decided.has(ballot)) emit(i, 1);
    remember(voted, ballot);
  }

  function onQuorum(i: number, { round, have, need, reached }: EventDetails['quorum']): void {
    if (!reached) return;
    if (have > need) emit(i, 1);
    const key = plainText(round, 200);
    const counter = trace.header.nodes[trace.node[i]!]!.id;
    // A candidate counts only its own votes, whereas a learner counts those for any value.
    remember(decided, voted.has(`${key} ${counter}`) ? `${key} ${counter}` : key);
  }
}

function remember(rounds: Set<string>, round: string): void {
  rounds.add(round);
  if (rounds.size > MAX_TRACKED_ROUNDS) rounds.delete(rounds.values().next().value!);
}
