/** The ledger's mutable record of one vote count, and its conversion to the `LedgerRound` that the view displays. */
import type { Plain, PlainObject } from '../../base/plain';
import { plainText } from '../../base/wording/text';
import { KIND } from '../../kernel/event';
import type { Ballot } from '../inferred-facts';
import { nodeOf } from '../trace';
import type { Trace } from '../trace';
import type { EarlierQuorum, LedgerMember, LedgerRound } from './ledger-round';
import type { NodeRoles } from './node-roles';

/** Maximum number of members reported per round. */
export const MAX_ROUND_MEMBERS = 64;
/** Maximum number of votes reported per member. */
export const MAX_MEMBER_VOTES = 8;
const MAX_LABEL_CHARS = 60;

export interface Tally {
  /** Index in the ledger. */
  readonly index: number;
  readonly firstEvent: number;
  /** `round` as text, for lookups. */
  readonly key: string;
  readonly round: Plain;
  candidate: string;
  counter: string;
  ballot: Ballot;
  need: number;
  of: number;
  readonly counts: { readonly event: number; readonly have: number }[];
  /** Maps each voter to the first count event that includes its vote. */
  readonly counted: Map<string, number>;
  crossed: number;
  decided: number;
  /** Role of the eligible voters; undefined if it is unknown. */
  role: string | undefined;
  /** The previous quorum among the same voters. */
  previous: Tally | undefined;
}

export function toLedgerRound(tally: Tally, trace: Trace, roles: NodeRoles): LedgerRound {
  const { index, firstEvent, candidate, counter, need, of, counts, crossed, decided, ballot, counted, previous } =
    tally;
  const members = memberNames(tally, roles).map((name): LedgerMember => ({
    name,
    votes: ballot.votes
      .filter(({ voter }) => voter === name)
      .slice(0, MAX_MEMBER_VOTES)
      .map(({ event, granted }) => ({ event, granted })),
    counted: counted.get(name) ?? -1,
    late: lateEvent(tally, name, trace),
  }));
  return {
    place: index,
    begins: firstEvent,
    round: roundLabel(tally, trace, roles),
    candidate,
    counter,
    need,
    of,
    counts,
    crossed,
    decided,
    members,
    ...(previous === undefined ? {} : { before: compareQuorums(tally, previous, trace, roles) }),
  };
}

/** The order of simultaneous events is arbitrary, so only a later time makes a vote late. A lost vote is not late. */
function lateEvent({ ballot, counted, counter, crossed }: Tally, member: string, trace: Trace): number {
  if (crossed < 0) return -1;
  const vote = ballot.votes.find(({ voter, granted }) => granted && voter === member)?.event;
  const received = counted.get(member) ?? (vote === undefined ? undefined : deliveryOfVote(trace, vote, counter));
  return [vote, received].find((event) => event !== undefined && trace.t[event]! > trace.t[crossed]!) ?? -1;
}

/** Returns the counter's receipt of the message that the handler of a vote sent. */
function deliveryOfVote(trace: Trace, vote: number, counter: string): number | undefined {
  const handler = trace.cause[vote]!;
  // Without a recorded cause, no message is known to carry the vote.
  if (handler < 0) return undefined;
  for (let i = vote + 1; i < trace.length && trace.cause[i] === handler; i++) {
    const outcome = trace.kind[i] === KIND.send ? trace.partner[i]! : -1;
    if (trace.kind[outcome] === KIND.deliver && nodeOf(trace, outcome) === counter) return outcome;
  }
  return undefined;
}

function memberNames({ role, ballot, counted }: Tally, roles: NodeRoles): string[] {
  const names = new Set(role === undefined ? [] : roles.nodesOf(role));
  for (const { voter } of ballot.votes) names.add(voter);
  for (const voter of counted.keys()) names.add(voter);
  return [...names].slice(0, MAX_ROUND_MEMBERS);
}

function compareQuorums(tally: Tally, previous: Tally, trace: Trace, roles: NodeRoles): EarlierQuorum {
  const [voters, previousVoters] = [quorumVoters(tally), quorumVoters(previous)];
  return {
    round: roundLabel(previous, trace, roles),
    counter: previous.counter,
    candidate: previous.candidate,
    event: previous.crossed,
    shared: voters.filter((voter) => previousVoters.includes(voter)),
    certain: voters.length === quorumSize(tally) && previousVoters.length === quorumSize(previous),
  };
}

/** Returns the known voters that were counted when the quorum was reached. */
function quorumVoters({ counted, crossed }: Tally): string[] {
  return [...counted].flatMap(([voter, event]) => (event <= crossed ? [voter] : []));
}

function quorumSize({ counts, crossed }: Tally): number {
  return counts.find(({ event }) => event === crossed)!.have;
}

function roundLabel({ round, candidate, counter }: Tally, trace: Trace, { roleOf }: NodeRoles): string {
  if (typeof round === 'string') return truncate(round);
  if (round !== null && typeof round === 'object')
    return Array.isArray(round) ? plainText(round, MAX_LABEL_CHARS) : fieldsLabel(round as PlainObject);
  const bands = trace.header.show?.bands;
  const role = roleOf(candidate) ?? roleOf(counter);
  const word =
    bands !== undefined && role !== undefined && Object.hasOwn(bands, role) ? bands[role]?.round?.word : undefined;
  return `${word ?? 'round'} ${plainText(round, MAX_LABEL_CHARS)}`;
}

/** Labels a round that is an object by its fields: `prepare 2`, `term 1, index 3`. */
function fieldsLabel(round: PlainObject): string {
  const text = Object.entries(round)
    .map(([field, value]) => `${field} ${plainText(value, 24)}`)
    .join(', ');
  return truncate(text);
}

function truncate(text: string): string {
  return text.length > MAX_LABEL_CHARS ? `${text.slice(0, MAX_LABEL_CHARS - 1)}…` : text;
}
