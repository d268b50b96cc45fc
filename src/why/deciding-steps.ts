/**
 * Finds the steps that decide a race in a user's code: an expiry, an overtaking message, a stale read and a dropped
 * value. They act through a node's state, so a chain of messages does not explain them. A bundled model has notes and
 * captions for this.
 */
import { addTo } from '../base/structures/collections';
import { deepEqual } from '../base/plain';
import type { Plain, PlainObject } from '../base/plain';
import { formatMoment } from '../base/wording/time';
import { payloadOf } from '../explore/faults/moments';
import { numbersIn, readingUs, storedDeadlines } from '../explore/faults/stored-deadlines';
import type { Cause } from '../rpc/why';
import { whyChain } from '../trace/causality/why';
import { captionSourceOf, mainClause, messageCaption } from '../trace/labels/caption';
import type { CaptionSource } from '../trace/labels/caption';
import { stateValueAt } from '../trace/labels/phrases';
import { nodeText } from '../trace/labels/wording';
import { isOwnCode } from '../trace/story/named-timers';
import { KIND, labelOf, nodeOf, triggerOf } from '../trace/trace';
import type { EventDetails, Trace } from '../trace/trace';
import { RESPONSE_SUFFIX } from '../base/response-type';
import { changedFieldsText } from './changed-fields';

export interface DecidingStep {
  /** The delivery or the timer that starts the step. */
  readonly event: number;
  readonly text: string;
  /** For a stale read: the step that changes the value. */
  readonly write?: number;
}

interface Run {
  readonly trace: Trace;
  readonly source: CaptionSource;
  readonly violation: number;
  /** The state changes before the violation, by the event that starts their step. */
  readonly writes: ReadonlyMap<number, readonly number[]>;
  /** The chain of causes of each piece of evidence, latest evidence first. */
  readonly chains: readonly (readonly number[])[];
}

const MAX_EVENTS = 20_000;
const MAX_LINKS = 200;
const LAST_CHANGES = 2;

export function decidingSteps(
  trace: Trace,
  violation: number,
  evidence: readonly number[],
  causes: readonly Cause[],
  isFinal: boolean,
): DecidingStep[] {
  if (!isOwnCode(trace) || trace.length > MAX_EVENTS) return [];
  const writes = writesBefore(trace, violation);
  const chains = evidence.toSorted((a, b) => b - a).map((each) => causesOf(trace, each));
  const run: Run = { trace, source: captionSourceOf(trace), violation, writes, chains };
  const faultEvent = causes.find(({ event }) => event >= 0)?.event ?? 0;
  const expiries = [...firedTimers(run), ...passedDeadlines(run)].sort((a, b) => a.event - b.event);
  const expiry = expiries.find(({ event }) => event > faultEvent) ?? expiries.at(-1);
  const delays = causes.filter(({ kind, event }) => kind === 'delay' && trace.kind[event] === KIND.send);
  // The trace does not show from which fields a result is computed, so only a stored result is known to be stale.
  const stale = staleRead(run, outdatedField, 'becomes stale') ?? staleRead(run, contestedField, 'may be stale');
  const steps = [
    expiry,
    stale,
    ...delays.map(({ event }) => overtakingMessage(run, event)),
    ...(isFinal ? droppedValue(run) : []),
  ];
  return steps.filter((step) => step !== undefined);
}

/** A missing effect leaves no evidence. Returns the last steps that change each node, latest first, as their events. */
export function lastChanges(trace: Trace, violation: number, isShown: (event: number) => boolean): number[][] {
  if (!isOwnCode(trace) || trace.length > MAX_EVENTS) return [];
  const byNode = new Map<number, number[][]>();
  for (const [step, changes] of writesBefore(trace, violation))
    if (changes.some(isShown)) addTo(byNode, trace.node[step]!, changes.filter(isShown));
  return [...byNode.values()].flatMap((steps) => steps.slice(-LAST_CHANGES)).sort((a, b) => b[0]! - a[0]!);
}

function writesBefore(trace: Trace, violation: number): Run['writes'] {
  const writes = new Map<number, number[]>();
  for (let i = 0; i < violation; i++) if (trace.kind[i] === KIND.state) addTo(writes, triggerOf(trace, i), i);
  return writes;
}

/** Returns the invocations of the two operations that race, or none if the steps and the evidence have only one. */
export function racingStarts(trace: Trace, steps: readonly DecidingStep[], evidence: readonly number[]): number[] {
  if (!isOwnCode(trace)) return [];
  const decisive = steps.flatMap(({ event, write }) => (write === undefined ? [event] : [event, write]));
  const events = [...decisive, ...evidence.toSorted((a, b) => b - a)];
  const starts = [...new Set(events.flatMap((event) => invocationOf(trace, event) ?? []))];
  return starts.length < 2 ? [] : starts.slice(0, 2);
}

function invocationOf(trace: Trace, event: number): number | undefined {
  return causesOf(trace, event).findLast((each) => trace.kind[each] === KIND.invoke);
}

function causesOf(trace: Trace, event: number): number[] {
  return whyChain(trace, event, { guess: false, maxSteps: MAX_LINKS }).steps.map((step) => step.event);
}

/** Returns the timers that overwrite what a request has stored, on a node that the evidence depends on. */
function firedTimers(run: Run): DecidingStep[] {
  const { trace, source, writes, chains } = run;
  const requested = new Set<string>();
  const involved = new Set(chains.flat().map((event) => trace.node[event]!));
  return [...writes].flatMap(([event, changes]) => {
    const node = trace.node[event]!;
    const fields = fieldsSetBy(run, event).map((field) => `${node} ${field}`);
    if (trace.kind[event] === KIND.deliver) for (const field of fields) requested.add(field);
    // A timeout has its own sentence, which names the missing response.
    if (trace.kind[event] !== KIND.timer || ['timeout', 'disk'].includes(labelOf(trace, event))) return [];
    if (!involved.has(node) || !fields.some((field) => requested.has(field))) return [];
    return { event, text: `${mainClause(source, changes)} when its “${labelOf(trace, event)}” timer fires` };
  });
}

/** Returns, for each stored deadline, the first step that reads a later time while the deadline is still stored. */
function passedDeadlines({ trace, source, violation, writes }: Run): DecidingStep[] {
  return storedDeadlines(trace).flatMap(({ event: stored, field, valueMs }) => {
    for (let i = stored; i < violation; i++) {
      if (trace.kind[i] !== KIND.clock || trace.node[i] !== trace.node[stored]) continue;
      const lateUs = readingUs(trace, i) - Math.round(valueMs * 1_000);
      if (lateUs < 0) continue;
      if (!numbersIn(stateValueAt(trace, i, field)).some(({ number }) => number === valueMs)) break;
      const event = triggerOf(trace, i);
      const step =
        trace.kind[event] === KIND.deliver
          ? mainClause(source, [event])
          : `${nodeText(nodeOf(trace, i))} reads its clock`;
      const expiry = `the deadline “${field}” expired at ${formatMoment(trace.t[i]! - lateUs)}`;
      return { event, text: `${step}, but ${expiry}${changedFieldsText(trace, writes.get(event) ?? [])}` };
    }
    return [];
  });
}

/** Returns a later message that the receiver of a delayed request handles first. */
function overtakingMessage(run: Run, delayed: number): DecidingStep | undefined {
  const { trace, source, violation, writes, chains } = run;
  const { kind, node, partner } = trace;
  const arrival = partner[delayed]!;
  if (kind[arrival] !== KIND.deliver) return undefined;
  const earlier: number[] = [];
  for (let i = delayed; i < Math.min(arrival, violation); i++)
    if (kind[i] === KIND.deliver && node[i] === node[arrival] && partner[i]! > delayed && !isResponse(trace, i))
      earlier.push(i);
  // A request for the same key or ID is preferred to a later one for another.
  const own = argumentsOf(trace, delayed);
  const sharedCount = (each: number): number =>
    argumentsOf(trace, partner[each]!).filter((value) => own.includes(value)).length;
  earlier.sort((a, b) => sharedCount(a) - sharedCount(b));
  // The order at a node matters only if one of the messages changes its state, or the evidence follows from the other.
  const event =
    earlier.findLast((each) => writes.has(each)) ??
    earlier.findLast((each) => writes.has(arrival) || (arrival > violation && chains.flat().includes(each)));
  if (event === undefined) return undefined;
  return {
    event,
    text: `${mainClause(source, [event])}, which overtakes the delayed “${labelOf(trace, delayed)}”${changedFieldsText(trace, writes.get(event) ?? [])}`,
  };
}

/** Returns the strings and numbers in a request, also inside objects and lists. */
function argumentsOf(trace: Trace, send: number): Plain[] {
  return valuesIn(payloadOf(trace, send));
}

function valuesIn(value: Plain | undefined): Plain[] {
  if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(valuesIn);
  return typeof value === 'string' || typeof value === 'number' ? [value] : [];
}

/** Returns the steps that store and remove a value that the rule's description names, if the node never sends it. */
function droppedValue({ trace, source, violation, writes }: Run): DecidingStep[] {
  const { detail } = trace.detail(violation) as EventDetails['violation'];
  const words = new Set<Plain>(detail.match(/[\p{L}\p{N}_-]+/gu));
  const lastWrites = new Map<string, ReadonlyMap<Plain, number>>();
  let dropped: { stored: number; event: number; field: string; value: Plain } | undefined;
  for (const [event, changes] of writes)
    for (const field of fieldsSetBy({ trace, writes }, event)) {
      const key = `${trace.node[event]} ${field}`;
      const before = lastWrites.get(key);
      const content = stateValueAt(trace, changes.at(-1)!, field);
      // A scalar, such as a status, is replaced rather than dropped.
      const named = Array.isArray(content) ? valuesIn(content).filter((value) => words.has(value)) : [];
      for (const [value, stored] of before ?? [])
        if (!named.includes(value) && isShorter(content, stateValueAt(trace, event, field)))
          dropped = { stored, event, field, value };
      lastWrites.set(key, new Map(named.map((value) => [value, before?.get(value) ?? event])));
    }
  if (dropped === undefined) return [];
  const { stored, event, field, value } = dropped;
  const isHandler = trace.kind[event] === KIND.deliver || trace.kind[event] === KIND.timer;
  if (!isHandler || trace.kind[stored] !== KIND.deliver || sendsValue(trace, trace.node[event]!, value)) return [];
  const node = nodeText(nodeOf(trace, event));
  return [
    { event: stored, text: mainClause(source, [stored]) + changedFieldsText(trace, writes.get(stored)!) },
    { event, text: `${node} removes “${value as string}” from “${field}”, but never sends it` },
  ];
}

function isShorter(list: Plain | undefined, before: Plain | undefined): boolean {
  return Array.isArray(list) && Array.isArray(before) && list.length < before.length;
}

function sendsValue(trace: Trace, node: number, value: Plain): boolean {
  for (let i = 0; i < trace.length; i++)
    if (trace.kind[i] === KIND.send && trace.node[i] === node && argumentsOf(trace, i).includes(value)) return true;
  return false;
}

/** A response, and a later step of its node that is not on the reader's chain. */
interface ReadBeforeWrite {
  readonly read: number;
  readonly result: Plain;
  readonly write: number;
  readonly chain: readonly number[];
}

/** Returns the last read on a chain whose node another chain changes before the reader acts on the result. */
function staleRead(run: Run, fieldOf: typeof outdatedField, claim: string): DecidingStep | undefined {
  const { trace, source, writes, chains } = run;
  for (const chain of chains)
    for (const response of chain.toReversed()) {
      if (trace.kind[response] !== KIND.send || !isResponse(trace, response)) continue;
      const event = triggerOf(trace, response);
      const { body } = trace.detail(response) as EventDetails['send'];
      const { result } = body;
      if (result === undefined || trace.kind[event] !== KIND.deliver || isResponse(trace, event)) continue;
      for (const write of writes.keys()) {
        if (write <= event || write > chain.at(-1)! || chain.includes(write)) continue;
        if (trace.node[write] !== trace.node[event] || trace.kind[write] !== KIND.deliver) continue;
        const field = fieldOf(run, { read: event, result, write, chain });
        if (field === undefined) continue;
        const stale = `${messageCaption(source, write)} then changes “${field}”`;
        return { event, write, text: `the result ${messageCaption(source, response)} ${claim}, because ${stale}` };
      }
    }
  return undefined;
}

/** Returns a field that holds the result of a read, directly or as an entry, until the step `write` replaces it. */
function outdatedField(run: Run, { read, result, write }: ReadBeforeWrite): string | undefined {
  const { trace, writes } = run;
  return fieldsSetBy(run, write).find(
    (field) =>
      !fieldsSetBy(run, read).includes(field) &&
      replaces(stateValueAt(trace, read, field), stateValueAt(trace, writes.get(write)!.at(-1)!, field), result),
  );
}

/** Returns a field that `write` changes between a read-only request and the reader's own write of that field. */
function contestedField(run: Run, { read, write, chain }: ReadBeforeWrite): string | undefined {
  const { trace, writes } = run;
  if (writes.has(read)) return undefined;
  const laterSteps = chain.filter((event) => event > write && trace.node[event] === trace.node[read]);
  const ownFields = laterSteps.flatMap((step) => fieldsSetBy(run, step));
  return fieldsSetBy(run, write).find((field) => ownFields.includes(field));
}

function replaces(before: Plain | undefined, after: Plain | undefined, value: Plain): boolean {
  if (deepEqual(before ?? null, after ?? null)) return false;
  // A lookup of a missing entry returns null, false or 0.
  if (before === undefined) return !value;
  if (deepEqual(before, value)) return true;
  if (typeof before !== 'object' || typeof after !== 'object' || before === null || after === null) return false;
  const [old, current] = [before as PlainObject, after as PlainObject];
  return Object.keys({ ...old, ...current }).some((key) => replaces(old[key], current[key], value));
}

function fieldsSetBy({ trace, writes }: Pick<Run, 'trace' | 'writes'>, step: number): string[] {
  return (writes.get(step) ?? []).flatMap((event) => Object.keys((trace.detail(event) as EventDetails['state']).set));
}

function isResponse(trace: Trace, message: number): boolean {
  return labelOf(trace, message).endsWith(RESPONSE_SUFFIX);
}
