/** What the tallies say at a step. They have no count of the votes, because the collector's lane states it. */
import { KIND } from '../../../trace/trace';
import type { Scene } from '../../scene/scene';
import { overlapText } from '../labels/quorum-text';
import { membersOfState, receiverOfSend, requestBeforeSend } from './rounds';
import type { RoundState, VotingRound } from './rounds';

/**
 * `replied` is a response that is neither part of the quorum nor a refusal. It is `late` only if time has passed since the
 * quorum, because the order of simultaneous responses is arbitrary.
 */
type SeatStatus = 'counted' | 'deciding' | 'no reply yet' | 'lost' | 'late' | 'refused' | 'replied';

export interface Seat {
  readonly name: string;
  readonly status: SeatStatus;
  /** Set if the member is also in the quorum of the other tally. */
  readonly isInBoth: boolean;
}

export interface Tally {
  readonly round: VotingRound;
  readonly isReached: boolean;
  /** The counted seats are first, in the order of counting. */
  readonly seats: readonly Seat[];
}

/** Returns the tally of each slot after the event `last`. */
export function talliesAt(
  scene: Scene,
  rounds: readonly VotingRound[],
  slotCount: number,
  last: number,
): (Tally | undefined)[] {
  const slots = slotsAt(rounds, slotCount, last);
  const quorums = slots.map((round) => round && quorumOf(round, last));
  const compared = quorums.find(
    (quorum) =>
      quorum !== undefined &&
      quorums.some((other) => other !== undefined && other.event === quorum.overlap?.event) &&
      overlapText(scene, quorum.event, quorum) !== '',
  );
  const shared = compared?.overlap?.shared ?? [];
  return slots.map(
    (round, k) =>
      round && {
        round,
        isReached: quorums[k] !== undefined,
        seats: seatsOf(scene, round, last).map((seat) => ({ ...seat, isInBoth: shared.includes(seat.name) })),
      },
  );
}

/**
 * Each count keeps the slot of its round, or else takes the slot that has been idle longest. A tally at the
 * request would reveal that a reply is going to arrive.
 */
function slotsAt(rounds: readonly VotingRound[], slotCount: number, last: number): (VotingRound | undefined)[] {
  const updates = rounds
    .flatMap((round) => round.states.flatMap(({ event, state }) => (state === 'late' ? [] : { round, event })))
    .filter(({ event }) => event <= last)
    .sort((a, b) => a.event - b.event);
  const slots = Array.from<(typeof updates)[number] | undefined>({ length: slotCount });
  for (const update of updates) {
    const own = slots.findIndex((slot) => slot?.round === update.round);
    const times = slots.map((slot) => slot?.event ?? -1);
    slots[own >= 0 ? own : times.indexOf(Math.min(...times))] = update;
  }
  return slots.map((slot) => slot?.round);
}

function quorumOf({ states }: VotingRound, last: number): RoundState | undefined {
  return states.find(({ event, state }) => event <= last && state !== 'open');
}

function seatsOf(scene: Scene, round: VotingRound, last: number): Omit<Seat, 'isInBoth'>[] {
  const { columns } = scene;
  const past = round.states.filter(({ event }) => event <= last);
  const quorum = quorumOf(round, last);
  const granted = (quorum ?? past.at(-1))?.granted ?? [];
  // The collector has its own vote before any other.
  const own = columns.nodes[round.collector]!.id;
  const order = new Set([own, ...past.flatMap((state) => state.granted)]);
  const counted = [...order].filter((name) => granted.includes(name));
  const others = membersOfState(past.at(-1)!)
    .filter((name) => !granted.includes(name))
    .sort((a, b) => columns.nodeIndex(a) - columns.nodeIndex(b));
  const deciding = quorum && decidingVoter(scene, quorum, past[past.indexOf(quorum) - 1]);
  return [
    ...counted.map((name) => ({ name, status: name === deciding ? ('deciding' as const) : ('counted' as const) })),
    ...others.map((name) => ({ name, status: uncountedStatus(scene, round, name, last) })),
  ];
}

/** Returns the voter that completed a quorum. If one count adds several, it is the sender of the counted message. */
function decidingVoter({ columns }: Scene, quorum: RoundState, before: RoundState | undefined): string | undefined {
  const added = quorum.granted.filter((name) => before?.granted.includes(name) !== true);
  const cause = columns.cause[quorum.event]!;
  const sender = columns.kind[cause] === KIND.deliver ? columns.node[columns.partner[cause]!] : undefined;
  return added.length === 1 ? added[0] : added.find((name) => columns.nodeIndex(name) === sender);
}

function uncountedStatus(scene: Scene, round: VotingRound, name: string, last: number): SeatStatus {
  const { columns } = scene;
  const { node, partner, t } = columns;
  const member = columns.nodeIndex(name);
  const state = round.states.findLast(({ event }) => event <= last);
  if (state?.refused.includes(name) === true) return 'refused';
  const count = round.states.find(({ event, granted }) => event <= last && granted.includes(name))?.event;
  const reply = round.replies.find((event) => event <= last && node[partner[event]!] === member);
  const arrival = state?.granted.includes(name) === true ? count : reply;
  const quorum = quorumOf(round, last);
  if (arrival !== undefined) return quorum !== undefined && t[arrival]! > t[quorum.event]! ? 'late' : 'replied';
  const request = round.requests.findLast((send) => send <= last && receiverOfSend(scene, send) === member);
  return request !== undefined && isExchangeLost(scene, request, last) ? 'lost' : 'no reply yet';
}

/** Whether a request, or the latest response to it, is lost by the event `last`. */
function isExchangeLost(scene: Scene, request: number, last: number): boolean {
  const { columns } = scene;
  const { kind, node, partner } = columns;
  const isLost = (send: number): boolean => kind[partner[send]!] === KIND.lose && partner[send]! <= last;
  if (kind[partner[request]!] !== KIND.deliver) return isLost(request);
  const events = columns.eventsOf(node[partner[request]!]!);
  for (let k = events.before(last + 1) - 1; k >= 0 && events.at(k) > partner[request]!; k--) {
    const send = events.at(k);
    const isResponse = kind[send] === KIND.send && requestBeforeSend(columns, send) === request;
    if (isResponse && receiverOfSend(scene, send) === node[request]) return isLost(send);
  }
  return false;
}
