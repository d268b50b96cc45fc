/**
 * One voting round as the view displays it: its members, their votes, each count, and the point at which the quorum was
 * reached. It holds the whole round and its state at a step is derived here, so stepping needs no request to the host.
 */

export interface LedgerRound {
  /** Index among the trace's rounds, in order of their start. */
  readonly place: number;
  /** The round's first vote or count event. */
  readonly begins: number;
  /** The round's label: `term 2`, `prepare 3`, `query 1`. */
  readonly round: string;
  /** The node or value that the votes are for; '' if unknown. */
  readonly candidate: string;
  /** The node that counts the votes; '' if none has counted yet. */
  readonly counter: string;
  /** The quorum size, out of `of` members; 0 if no node has counted yet. */
  readonly need: number;
  readonly of: number;
  readonly counts: readonly LedgerCount[];
  /** The count event that reached the quorum, or -1. */
  readonly crossed: number;
  /** The decision event that resulted from the count, or -1. */
  readonly decided: number;
  /** The members in lane order, truncated if there are very many. */
  readonly members: readonly LedgerMember[];
  /** The previous quorum among the same members. */
  readonly before?: EarlierQuorum;
}

interface LedgerCount {
  readonly event: number;
  readonly have: number;
}

export interface LedgerMember {
  readonly name: string;
  /** The member's votes in this round, in order. */
  readonly votes: readonly { readonly event: number; readonly granted: boolean }[];
  /** The first count event that includes its vote, or -1. */
  readonly counted: number;
  /** The event that shows that its vote reached the counter at a later time than the quorum, or -1. */
  readonly late: number;
}

export interface EarlierQuorum {
  readonly round: string;
  readonly counter: string;
  readonly candidate: string;
  /** The count event that reached this quorum. */
  readonly event: number;
  /** The members of both quorums. If two quorums do not intersect, neither knows of the other. */
  readonly shared: readonly string[];
  /** True if all members of both quorums are identified, so that `shared` is complete. */
  readonly certain: boolean;
}

/**
 * A member's status in a round at a step. `counted`: its vote was counted no later than the quorum. `voted`: it has
 * voted but is not counted. `late`: its vote was cast, received or counted at a later time than the quorum.
 * `refused`: it denied its vote. `none`: it has not voted.
 */
export type VoteMark = 'counted' | 'voted' | 'late' | 'refused' | 'none';

export function markAt({ votes, counted, late }: LedgerMember, step: number): VoteMark {
  if (late >= 0 && late <= step) return 'late';
  if (counted >= 0 && counted <= step) return 'counted';
  let mark: VoteMark = 'none';
  for (const { event, granted } of votes) {
    if (event > step) break;
    if (granted) return 'voted';
    mark = 'refused';
  }
  return mark;
}

/** Returns the event that determines a member's status at the step, or -1. */
export function markEvent({ votes, counted }: LedgerMember, step: number): number {
  const cast = votes.filter(({ event }) => event <= step);
  const deciding = cast.find(({ granted }) => granted) ?? cast[cast.length - 1];
  if (deciding !== undefined) return deciding.event;
  return counted >= 0 && counted <= step ? counted : -1;
}

export interface TallyAt {
  readonly have: number;
  /** True if the quorum has been reached. */
  readonly reached: boolean;
  /** The last count event up to the step, or -1. */
  readonly event: number;
}

export function tallyAt({ counts, crossed }: LedgerRound, step: number): TallyAt {
  let last: LedgerCount | undefined;
  for (const count of counts) {
    if (count.event > step) break;
    last = count;
  }
  return { have: last?.have ?? 0, reached: crossed >= 0 && crossed <= step, event: last?.event ?? -1 };
}
