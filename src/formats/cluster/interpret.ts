/** Turns the matched lines of each node into events, and into the remarks from which the findings are derived. */
import { UNKNOWN_NODE } from '../events/raw-event';
import { joinNames } from './names';
import type { Resolve } from './names';
import type { NodeLog } from './node-logs';
import { createNodeState } from './node-state';
import type { AddEvent } from './node-state';
import { ANY_LEADER, MAJORITY } from './patterns';
import type { MessageRule, Rule } from './patterns';
import { newLane } from './run';
import type { Lane, LogEvent, Run } from './run';
import type { Line } from './scan';
import type { System } from './select';
import { fill } from './template';

/** The detail of a line that no rule turns into an event. The text is added on demand. */
export const UNMATCHED: LogEvent['detail'] = {};

const SLICE = 5000;
/** An arrival causes the events that its node logs within this time. */
const HANDLER_US = 10_000;
const DURATION_UNITS: { readonly [unit: string]: number } = {
  h: 36e8,
  m: 6e7,
  s: 1e6,
  ms: 1e3,
  µs: 1,
  us: 1,
  ns: 1e-3,
};

export function* interpretLogs(logs: readonly NodeLog[], system: System): Generator<void, Run> {
  const run: Run = {
    lanes: new Map(logs.map(({ name, hasZone }) => [name, newLane(name, true, hasZone)])),
    leaderships: [],
    leaderRemarks: [],
    suspicions: [],
    divergences: [],
    clusters: new Map(),
  };
  const resolve = joinNames(logs, system);
  for (const { name, lines } of logs) {
    const interpret = createInterpreter(run.lanes.get(name)!, run, system, resolve);
    for (const [n, line] of lines.entries()) {
      interpret(line, n);
      if (n % SLICE === 0) yield;
    }
  }
  return run;
}

function createInterpreter(lane: Lane, run: Run, system: System, resolve: Resolve): (line: Line, n: number) => void {
  /** The last value of each group in this node's log. */
  const values = new Map<string, string>();
  let line: Line;
  let rank = 0;
  let first: LogEvent | undefined;
  /** The last arrival, until the node responds. */
  let arrival: { readonly event: LogEvent; readonly rule: Rule } | undefined;
  /** Remarks of the current line. They need its first event. */
  let pending: ((at: LogEvent) => void)[] = [];

  const add = (kind: LogEvent['kind'], detail: LogEvent['detail'], cause?: LogEvent, content?: string): LogEvent => {
    const event = { node: lane.name, kind, detail, t: line.t, rank, line, cause, content, row: -1 };
    lane.events.push(event);
    first ??= event;
    return event;
  };
  const state = createNodeState(lane, run, system, add satisfies AddEvent, () => line.t);
  const nodeOf = (name: string): string | undefined => resolve(name, line.t);
  const textOf = (template: string | undefined): string | undefined =>
    fill(
      template,
      (name) => values.get(name),
      (name) => nodeOf(name) ?? name,
    );
  const termOf = (template: string | undefined): number | undefined => {
    const term = Number(textOf(template));
    return Number.isSafeInteger(term) ? term : undefined;
  };
  /** Returns the node that a template names, or `fallback` if the rule has no such template. */
  const nodeIn = (template: string | undefined, fallback?: string): string | undefined => {
    const name = textOf(template);
    return template === undefined ? fallback : name && nodeOf(name);
  };
  const handler = (): LogEvent | undefined =>
    arrival !== undefined && line.t - arrival.event.t <= HANDLER_US && rank - arrival.event.rank <= 2
      ? arrival.event
      : undefined;

  return (next, n) => {
    [line, rank, first] = [next, n, undefined];
    for (const { rule, groups } of line.hits ?? []) {
      for (const name in groups) values.set(name, groups[name]!);
      apply(rule);
    }
    const sign = first ?? add('note', UNMATCHED);
    lane.signs.push(sign);
    if (pending.length === 0) return;
    for (const record of pending) record(sign);
    pending = [];
  };

  function apply(rule: Rule): void {
    lane.kind = textOf(rule.kind) ?? lane.kind;
    if (rule.restart === true) state.restart();
    const was = textOf(rule.was);
    if (was !== undefined) state.was(was.toLowerCase());
    const stall = durationOf(textOf(rule.stall));
    if (stall > 0) state.stall(stall);
    if (rule.receive !== undefined) receive(rule, rule.receive);
    if ((rule.role ?? rule.term) !== undefined)
      state.become(textOf(rule.role)?.toLowerCase(), termOf(rule.term), handler());
    if (rule.vote !== undefined) vote(rule.vote);
    if (rule.send !== undefined) send(rule.send);
    const text = textOf(rule.note);
    if (text !== undefined) add('note', { text });
    if (rule.stop === true) state.stop();
    remark(rule);
  }

  function contentOf({ term, id }: MessageRule): string | undefined {
    return textOf(id) ?? textOf(term);
  }

  function bodyOf(message: MessageRule): object {
    const [term, id] = [termOf(message.term), textOf(message.id)];
    return { ...(term === undefined ? {} : { term }), ...(id === undefined ? {} : { id }) };
  }

  function receive(rule: Rule, message: NonNullable<Rule['receive']>): void {
    const [from, type, ignored] = [nodeIn(message.from) ?? UNKNOWN_NODE, textOf(message.type), textOf(message.ignored)];
    if (from === lane.name || type === undefined) return;
    const previous = arrival?.event;
    // Two rules can match consecutive lines about one message.
    const isRepeated =
      previous !== undefined &&
      arrival!.rule !== rule &&
      rank - previous.rank <= 3 &&
      previous.detail['from'] === from &&
      previous.detail['type'] === type &&
      previous.detail['ignored'] === undefined &&
      (contentOf(message) ?? previous.content) === previous.content;
    if (isRepeated) return void (arrival = { event: previous, rule });
    const detail = { from, type, body: bodyOf(message), ...(ignored === undefined ? {} : { ignored }) };
    arrival = { event: add('deliver', detail, undefined, contentOf(message)), rule };
  }

  function send(message: NonNullable<Rule['send']>): void {
    const [to, type] = [nodeIn(message.to) ?? UNKNOWN_NODE, textOf(message.type)];
    if (to === lane.name || type === undefined) return;
    const request = arrival?.event.detail['from'] === to && rank - arrival.event.rank <= 3 ? arrival.event : undefined;
    add('send', { to, type, body: bodyOf(message) }, request ?? handler(), contentOf(message));
    if (request !== undefined) arrival = undefined;
  }

  function vote(ballot: NonNullable<Rule['vote']>): void {
    const [voter, candidate] = [nodeIn(ballot.voter, lane.name), nodeIn(ballot.for, lane.name) ?? textOf(ballot.for)];
    const round = termOf(ballot.term) ?? state.term ?? 0;
    if (voter !== undefined && candidate !== undefined)
      add('vote', { round, voter, for: candidate, granted: true }, handler());
  }

  function remark({ cluster, leader, suspects, diverged }: Rule): void {
    const [member, name] = [cluster && nodeIn(cluster.node, lane.name), textOf(cluster?.name)];
    if (member !== undefined && name !== undefined) run.clusters.set(member, name);
    if (leader !== undefined) {
      const [node, term] = [nodeIn(leader.node), termOf(leader.term)];
      if (node !== undefined || leader.node === undefined)
        pending.push((at) => run.leaderRemarks.push({ at, node, term, isFormer: leader.former === true }));
    }
    if (suspects !== undefined) {
      const node = suspects === ANY_LEADER ? undefined : suspects === MAJORITY ? MAJORITY : nodeIn(suspects);
      pending.push((at) => run.suspicions.push({ at, node }));
    }
    const text = textOf(diverged?.text);
    if (text !== undefined) {
      const node = nodeIn(diverged!.node, lane.name) ?? textOf(diverged!.node);
      if (node !== undefined)
        pending.push((at) => run.divergences.push({ at, node, text, isSafe: diverged!.safe === true }));
    }
  }
}

/** Parses a duration such as `1m2.5s` or `200ms` to microseconds. A bare number is seconds. */
function durationOf(text = ''): number {
  let us = 0;
  for (const [, amount, unit = 's'] of text.matchAll(/(\d+(?:\.\d+)?) ?(ms|µs|us|ns|h|m|s)?/g))
    us += Number(amount) * DURATION_UNITS[unit]!;
  return Math.round(us);
}
