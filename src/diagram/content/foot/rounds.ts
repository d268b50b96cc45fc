/** Finds the voting rounds of a story that get a tally, with the requests and the replies of their members. */
import { isRecord } from '../../../base/plain';
import { plainText } from '../../../base/wording/text';
import { displayName } from '../../../trace/names';
import { quorumChanges, quorumRowAt } from '../../../trace/quorums/quorum-changes';
import type { QuorumRow } from '../../../trace/quorums/quorum-row';
import { KIND, isResent, triggerOf } from '../../../trace/trace';
import type { Columns, EventDetails, Plain } from '../../../trace/trace';
import type { Scene } from '../../scene/scene';
import type { Story } from './story';

export interface RoundState extends QuorumRow {
  readonly event: number;
}

export interface VotingRound {
  /** The node that counts the votes. */
  readonly collector: number;
  /** What is being decided, after the name of the collector. */
  readonly title: string;
  readonly need: number;
  readonly states: readonly RoundState[];
  /** The sends that ask for a vote, including retries. */
  readonly requests: readonly number[];
  /** The deliveries of the responses to those requests. */
  readonly replies: readonly number[];
}

const MAX_SEATS = 9;
/** Max number of states of one node's rounds that are read. */
const MAX_STATES = 200;
/** Max number of a collector's events that are searched for the messages of a round. */
const MAX_EVENTS = 2_000;
const MAX_SUBJECT_CHARS = 60;

/**
 * Returns the rounds whose votes the story draws, in the order of their first counts. A round that needs every vote, as in
 * two-phase commit, has no threshold to show, and its lanes already have each vote. If a node holds several rounds, the
 * story gets none: one tally would replace another, and readers take the one in view for the vote that they look for.
 */
export function votingRoundsOf(story: Story): VotingRound[] {
  const { scene, moments } = story;
  const visible = new Set(moments.flatMap(({ events }) => events));
  const collectors = new Set([...visible].map((event) => scene.columns.node[event]!));
  const rounds = [...collectors]
    .flatMap((collector) => statesByRound(story, collector))
    .filter((states) => states.some(({ event }) => visible.has(event)))
    .flatMap((states) => roundOf(story, states) ?? [])
    .sort((a, b) => a.states[0]!.event - b.states[0]!.event);
  return new Set(rounds.map(({ collector }) => collector)).size < rounds.length ? [] : rounds;
}

export function membersOfState({ granted, refused, missing }: QuorumRow): string[] {
  return [...granted, ...refused, ...missing];
}

function statesByRound({ scene, moments }: Story, collector: number): RoundState[][] {
  const changes = scene.tracks.of(quorumChanges.id, collector);
  const to = changes.at(moments.at(-1)!.to - 1) + 1;
  const rounds = new Map<number, RoundState[]>();
  for (let k = 0; k < to && to <= MAX_STATES; k++) {
    const state = { ...quorumRowAt(changes, changes.event(k))!, event: changes.event(k) };
    rounds.set(state.round, [...(rounds.get(state.round) ?? []), state]);
  }
  return [...rounds.values()];
}

function roundOf(story: Story, states: readonly RoundState[]): VotingRound | undefined {
  const { columns, details } = story.scene;
  const counts = states.map(({ event }) => event).filter((event) => columns.kind[event] === KIND.quorum);
  if (counts.length === 0) return undefined;
  details.want(counts[0]!, counts[0]! + 1);
  const detail = details.get(counts[0]!) as EventDetails['quorum'] | undefined;
  if (detail === undefined || detail.need >= detail.of || membersOfState(states[0]!).length !== detail.of)
    return undefined;
  if (states.some((state) => membersOfState(state).length > MAX_SEATS)) return undefined;
  const collector = columns.node[counts[0]!]!;
  const messages = messagesOf(story, states, counts);
  const [request] = messages.requests;
  const subject = subjectOf(story.scene, detail.round, request);
  const title = `${displayName(columns.nodes[collector])}: ${subject}`;
  return { collector, title, need: detail.need, states, ...messages };
}

/** The requests are the broadcast that a counted reply answers, or else the broadcast of the first count. */
function messagesOf(
  { scene, moments }: Story,
  states: readonly RoundState[],
  counts: readonly number[],
): Pick<VotingRound, 'requests' | 'replies'> {
  const { columns } = scene;
  const { kind, label, node } = columns;
  const first = counts[0]!;
  const members = new Set(states.flatMap(membersOfState).map(columns.nodeIndex));
  // A round that starts with the collector's own vote sends its requests then. Its trigger belongs to another round.
  const asks = states[0]!.granted.every((name) => columns.nodeIndex(name) === node[first]);
  const answered = counts
    .slice(asks ? 1 : 0)
    .map((count) => requestBehind(columns, triggerOf(columns, count)))
    .find((send) => send >= 0);
  const trigger = triggerOf(columns, answered ?? first);
  const own = columns.eventsOf(node[first]!);
  const [from, to] = [own.before(trigger), own.before(moments.at(-1)!.to)];
  const events = Array.from({ length: Math.min(to - from, MAX_EVENTS) }, (_, k) => own.at(from + k));
  const sends = events.filter((event) => kind[event] === KIND.send && members.has(receiverOfSend(scene, event)));
  const model = answered ?? (asks ? sends.find((send) => triggerOf(columns, send) === trigger) : undefined);
  if (model === undefined) return { requests: [], replies: [] };
  const end = (states.find(({ state }) => state !== 'open') ?? states.at(-1)!).event;
  const isRetry = (send: number): boolean =>
    send < end && (isResent(columns, send) || kind[triggerOf(columns, send)] === KIND.timer);
  const requests = sends.filter(
    (send) => label[send] === label[model] && (triggerOf(columns, send) === trigger || isRetry(send)),
  );
  return { requests, replies: events.filter((event) => requests.includes(requestBehind(columns, event))) };
}

/** Returns the node to which a message is addressed, or -1. */
export function receiverOfSend({ columns, details }: Scene, send: number): number {
  details.want(send, send + 1);
  return columns.nodeIndex((details.get(send) as EventDetails['send'] | undefined)?.to ?? '');
}

/** Returns the request that caused a send. A node may respond only after a timer or a write to its disk. */
export function requestBeforeSend({ cause, kind, node, partner }: Columns, send: number): number {
  let event = send;
  while (kind[event] !== KIND.deliver && cause[event]! >= 0 && node[cause[event]!] === node[send])
    event = cause[event]!;
  return kind[event] === KIND.deliver ? partner[event]! : -1;
}

/** Returns the send to which a delivery is the direct response, or -1. */
function requestBehind(columns: Columns, delivery: number): number {
  const { kind, node, partner } = columns;
  const request = kind[delivery] === KIND.deliver ? requestBeforeSend(columns, partner[delivery]!) : -1;
  return request >= 0 && node[request] === node[delivery] ? request : -1;
}

/** A round that is a record states its subject, such as `{ dead: node-1 }`. Any other is named by its request. */
function subjectOf({ columns, details }: Scene, round: Plain, request: number | undefined): string {
  if (isRecord(round)) {
    const isNode = (value: Plain): boolean => typeof value === 'string' && columns.nodeIndex(value) >= 0;
    const fields = Object.entries(round).map(([field, value]) => {
      const text = plainText(value, MAX_SUBJECT_CHARS);
      return isNode(value) ? `${text} ${field}` : `${field} ${text}`;
    });
    return `vote on “${fields.join(', ')}”`;
  }
  if (request === undefined) return `vote on “${plainText(round, MAX_SUBJECT_CHARS)}”`;
  details.want(request, request + 1);
  return details.description(request) || (columns.labels[columns.label[request]!] ?? '');
}
