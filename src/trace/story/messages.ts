/** Indexes the messages of a run for its story: which are routine or excluded, and the responses to each request. */
import { addTo } from '../../base/structures/collections';
import { deepEqual } from '../../base/plain';
import type { Plain } from '../../base/plain';
import type { Routine } from '../../kernel/api/show';
import { KIND } from '../../kernel/event';
import type { EventDetails } from '../../kernel/event';
import { isSendOrDelivery } from '../kinds';
import { isBroadcast, requestOf } from '../responses';
import { isOwnCode } from './named-timers';
import type { Repeats } from './repeats';
import { labelOf, triggerOf } from '../trace';
import type { Trace } from '../trace';

/** The role of a send in the story, if it is not an ordinary message. */
export const ROUTINE = 1;
export const EXCLUDED = 2;

export interface StoryMessages {
  /** For each send, the flags `ROUTINE` (by the model's `routine`) and `EXCLUDED` (by `story: false` or `without`). */
  readonly flags: Uint8Array;
  /** The first response to each request, by its delivery, or -1. A reminder or a broadcast is a new request. */
  readonly firstResponse: Int32Array;
  /** The excluded responses to each request and the routine ones to each request for a vote, by its delivery. */
  readonly responses: ReadonlyMap<number, readonly number[]>;
  /** Indexes an event. Call for every event, in order. */
  readonly add: (event: number, isExcluded: boolean) => void;
  /** Returns whether an event is a send or a delivery of a type that `without` lists. */
  readonly hasExcludedType: (event: number) => boolean;
  readonly isVoteRequest: (delivery: number) => boolean;
  /** Returns whether a routine message could not be delivered. A drop on a working link is still shown. */
  readonly isUndeliverable: (send: number) => boolean;
}

export function createStoryMessages(trace: Trace, repeats: Repeats | undefined): StoryMessages {
  const flags = new Uint8Array(trace.length);
  const firstResponse = new Int32Array(trace.length).fill(-1);
  const responses = new Map<number, number[]>();
  const rules = new Map<string, Routine[]>();
  for (const rule of trace.header.show?.routine ?? []) addTo(rules, rule.type, rule);
  const without = new Set(trace.header.show?.without);
  const voteRequests = new Set(trace.header.show?.voteRequests);
  /** The deliveries at which a node votes. */
  const voted = new Set<number>();
  return { flags, firstResponse, responses, add, hasExcludedType, isVoteRequest, isUndeliverable };

  function add(i: number, isExcluded: boolean): void {
    if (trace.kind[i] === KIND.vote) voted.add(triggerOf(trace, i));
    if (trace.kind[i] !== KIND.send) return;
    flags[i] = (isRoutine(i) ? ROUTINE : 0) | (isExcluded ? EXCLUDED : 0);
    const request = requestOf(trace, i);
    if (firstResponse[request] === -1 && !isBroadcast(trace, i)) firstResponse[request] = i;
    if (flags[i] === EXCLUDED || (flags[i] !== 0 && isVoteRequest(request))) addTo(responses, request, i);
  }

  function hasExcludedType(i: number): boolean {
    return isSendOrDelivery(trace.kind[i]!) && without.has(labelOf(trace, i));
  }

  function isVoteRequest(delivery: number): boolean {
    return delivery >= 0 && (voted.has(delivery) || voteRequests.has(labelOf(trace, delivery)));
  }

  function isRoutine(send: number): boolean {
    const rule = rules.get(labelOf(trace, send));
    if (rule === undefined) return false;
    const cause = trace.cause[send]!;
    const { body } = trace.detail(send) as EventDetails['send'];
    const request = cause >= 0 && trace.kind[cause] === KIND.deliver ? trace.partner[cause]! : -1;
    const isRepeated = repeats?.isRepeatedSend(send) === true;
    const isOwnResponse = isOwnCode(trace) && rule.some(({ answers }) => answers);
    if (isOwnResponse && repeats?.isChangedResponse(send, request) === true) return false;
    return rule.some(
      ({ where, answers, ignored, repeats: mustRepeat }: Routine) =>
        (mustRepeat !== true || isRepeated) &&
        (answers !== true || (request >= 0 && (flags[request]! & ROUTINE) !== 0)) &&
        (ignored === undefined || ignored === ignoreReason(send)) &&
        hasAll(body, where),
    );
  }

  function ignoreReason(send: number): string | undefined {
    const end = trace.partner[send]!;
    return end >= 0 && trace.kind[end] === KIND.deliver
      ? (trace.detail(end) as EventDetails['deliver']).ignored
      : undefined;
  }

  function isUndeliverable(send: number): boolean {
    const end = send < 0 ? -1 : trace.partner[send]!;
    if (end < 0 || !isBackground(send) || trace.kind[end] !== KIND.lose) return false;
    const { reason } = trace.detail(end) as EventDetails['lose'];
    return reason === 'receiver-down' || reason === 'partition' || reason === 'in-flight';
  }

  function isBackground(send: number): boolean {
    return (flags[send]! & ROUTINE) !== 0 || without.has(labelOf(trace, send));
  }
}

function hasAll(body: EventDetails['send']['body'] | undefined, where: Routine['where']): boolean {
  return (
    where === undefined ||
    Object.entries(where).every(([field, expected]) => deepEqual((body?.[field] ?? null) as Plain, expected))
  );
}
