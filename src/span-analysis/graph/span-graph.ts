/** The spans of a trace as a forest in columns, with corrected times, normalized names and flags. */
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import type { SpanTable } from '../../trace/span-report/explanation';
import { factsOf } from '../../spans/facts/read-facts';
import type { Part, SpanFacts } from '../../spans/facts/span-facts';
import type { LinkedSpans } from '../../spans/link-spans';
import type { Process, Span, SpanIds } from '../../spans/span';
import { SLICE, inRanges } from '../../base/job';
import { OUTCOME, sendsRequest } from '../../spans/call-outcomes';
import type { CallOutcomes } from '../../spans/call-outcomes';
import { isAwaitedFollower } from '../../spans/enclosing-links';
import { isWithoutResult, outcomeOf } from '../../spans/outcome';
import { createPeers } from '../../spans/peers';
import type { Peers } from '../../spans/peers';
import { laneLabel } from '../../spans/lanes';
import { isEnqueue } from '../../spans/queues';
import { hasFailed } from '../../spans/span-error';
import { generalName, generalQuery } from '../../spans/general-name';
import { httpName } from '../../spans/span-name';
import { readSql } from '../../spans/sql/query';
import { childrenOf } from '../../trace/span-report/tree';
import type { Tree } from '../../trace/span-report/tree';
import { withNestedDriverSpans } from './driver-spans';
import { documentLabel, isDocumentQuery, qualifiedRpcLabels, routeLabel, rpcLabel } from './operation-labels';
import type { Rpc } from './operation-labels';
import type { SpanLimit } from '../../trace/span-report/limits';
import { messageLabel } from '../../spans/message-label';

export interface SpanGraph extends Tree, Pick<SpanTable, 'request' | 'outer' | 'inner'> {
  readonly spans: readonly Span[];
  readonly facts: readonly SpanFacts[];
  readonly ids: SpanIds;
  readonly root: number;
  readonly outcomes: CallOutcomes;
  readonly lane: Int32Array;
  readonly laneNames: readonly string[];
  /** Returns the name of the lane that the diagram has for the peer of a call without a server span. */
  peerLaneName(call: number): string | undefined;
  /** The nearest server, consumer or call span above each span. It is negative if there is none. */
  readonly scope: Int32Array;
  /** The first server child of each client span, or -1. */
  readonly server: Int32Array;
  /** The index in `texts` of the peer of each call or producer, or -1. A call to several services has none. */
  readonly callee: Int32Array;
  /** Nanoseconds, corrected for clock skew. `end` is never before `start`, and omits the overhang of a late end. */
  readonly start: Float64Array;
  readonly end: Float64Array;
  readonly role: Uint8Array;
  readonly flags: Uint32Array;
  readonly texts: readonly string[];
  readonly labels: string[];
  /** Returns the index of a text, and adds the text if it is new. */
  readonly intern: (text: string) => number;
  readonly service: Uint32Array;
  readonly name: Uint32Array;
  /** Each step of the analysis adds the limits that it reaches. */
  readonly limits: Set<SpanLimit>;
}

/** The tolerance of all time comparisons. The JavaScript SDK records start times in whole milliseconds. */
export const TOLERANCE_NS = 1e6;

const FLAGS_OF_PART: { readonly [part in Part]?: number } = {
  setup: SPAN_FLAG.setup,
  listener: SPAN_FLAG.listener,
  prepare: SPAN_FLAG.besideStatement,
  fetch: SPAN_FLAG.besideStatement | SPAN_FLAG.encloses,
  connection: SPAN_FLAG.encloses,
  handler: SPAN_FLAG.encloses,
};

/** Builds the graph of at least one span. `peerLane` is known if the spans have events. */
export function* spanGraphOf(recorded: LinkedSpans, peerLane?: Int32Array): Generator<void, SpanGraph> {
  const limits = new Set(recorded.limits);
  const linked = { ...recorded, tree: yield* withNestedDriverSpans(recorded.spans, recorded.tree, limits) };
  const { spans, root, tree, outcomes, lanes } = linked;
  const columns = yield* columnsOf(linked);
  yield;
  const laneNames = lanes.lanes.map((lane) => (lane.isShared === true ? '' : laneLabel(lane)));
  for (const [span, overhangNs] of linked.overhangs) columns.end[span]! -= overhangNs;
  let peers: Peers | undefined;
  const peerLaneName = (call: number): string | undefined => {
    if (hasFlag(columns, call, SPAN_FLAG.enqueue)) return undefined;
    const peer = lanes.lanes[peerLane?.[call] ?? (peers ??= createPeers(linked)).laneOf(call)];
    return peer && laneLabel(peer);
  };
  const outer = new Int32Array(spans.length);
  for (let span = 0; span < outer.length; span++) outer[span] = span;
  const graph = {
    spans,
    facts: linked.facts,
    ids: linked.ids,
    root,
    outcomes,
    lane: lanes.of,
    laneNames,
    peerLaneName,
    ...tree,
    ...columns,
    scope: scopesOf(linked, columns),
    request: new Int32Array(spans.length).fill(-1),
    outer,
    inner: outer.slice(),
    limits,
  };
  yield;
  if (graph.flags.some((flags) => (flags & (SPAN_FLAG.noStart | SPAN_FLAG.noEnd)) !== 0)) estimateMissingTimes(graph);
  return graph;
}

/** Returns a number that is equal for spans with the same service and name. */
export function nameKey({ service, name, texts }: SpanGraph, span: number): number {
  return service[span]! * texts.length + name[span]!;
}

/** Returns the service that a call went to, or the name of a peer without spans. */
export function calleeOf({ texts, callee }: SpanGraph, call: number): string | undefined {
  return texts[callee[call]!];
}

export function hasFlag({ flags }: Pick<SpanGraph, 'flags'>, span: number, flag: number): boolean {
  return (flags[span]! & flag) !== 0;
}

/** Returns the spans that have one of these flags, in order of their recorded start. */
export function spansWith({ flags, sequence }: SpanGraph, flag: number): number[] {
  const found: number[] = [];
  for (let n = 0; n < sequence.length; n++) if ((flags[sequence[n]!]! & flag) !== 0) found.push(sequence[n]!);
  return found;
}

/** Returns whether a span handles a request or a message. */
export function isExecution({ role }: Pick<SpanGraph, 'role'>, span: number): boolean {
  return role[span] === SPAN_ROLE.server || role[span] === SPAN_ROLE.consumer;
}

/** The spans without a parent share one scope if they are in the root's trace. */
function scopesOf({ tree: { order, parent } }: LinkedSpans, columns: Columns): Int32Array {
  const scope = new Int32Array(order.length);
  for (let n = 0; n < order.length; n++) {
    const i = order[n]!;
    const up = parent[i]!;
    if (up < 0) scope[i] = hasFlag(columns, i, SPAN_FLAG.otherRoot) ? -2 - i : -1;
    else scope[i] = hasFlag(columns, up, SPAN_FLAG.call) || isExecution(columns, up) ? up : scope[up]!;
  }
  return scope;
}

/** Returns the flags that describe how a span ended. */
function outcomeFlags(span: Span, outcome: number): number {
  const failed = hasFailed(span) ? SPAN_FLAG.failed : 0;
  if (span.end === undefined) return failed | SPAN_FLAG.noEnd;
  const code = factsOf(span).result.httpCode;
  const isOk = failed === 0 && !(code >= 400 || code < 100) && (factsOf(span).result.rpcStatus ?? 'OK') === 'OK';
  if (outcome <= OUTCOME.answered) return isOk ? SPAN_FLAG.succeeded : failed;
  if (isOk && outcome === OUTCOME.replaced) return SPAN_FLAG.succeeded;
  return isOk && span.outcomeUnknown === true ? 0 : failed | SPAN_FLAG.abandoned;
}

/** Returns whether a span has the flag `succeeded` in any trace whose other spans pass this test too. */
export function hasSucceededAlone(span: Span): boolean {
  const isAnswered = !sendsRequest(span) || (outcomeOf(span) === 'answered' && !isWithoutResult(span));
  return isAnswered && outcomeFlags(span, OUTCOME.answered) === SPAN_FLAG.succeeded;
}

type Columns = Pick<
  SpanGraph,
  'server' | 'callee' | 'start' | 'end' | 'role' | 'flags' | 'texts' | 'labels' | 'intern' | 'service' | 'name'
>;

function* columnsOf(linked: LinkedSpans): Generator<void, Columns> {
  const { spans, facts, root, ids, lanes, tree, outcomes, clockOffset } = linked;
  const { parent, firstChild, children } = tree;
  const { length } = spans;
  const server = new Int32Array(length).fill(-1);
  const callee = new Int32Array(length).fill(-1);
  const start = new Float64Array(length);
  const end = new Float64Array(length);
  const role = new Uint8Array(length);
  const flags = new Uint32Array(length);
  const service = new Uint32Array(length);
  const name = new Uint32Array(length);
  const texts: string[] = [];
  const labels: string[] = [];
  const textIds = new Map<string, number>();
  const queryIds = new Map<string, number>();
  const labelledIds = new Map<string, number>();
  const rpcs = new Map<number, Rpc>();
  let previous: Process | undefined;
  const offsets = lanes.lanes.map((_, lane) => clockOffset(lane));
  const addText = (text: string, label = ''): number => {
    labels.push(label);
    return texts.push(text) - 1;
  };
  const intern = (text: string): number => {
    let id = textIds.get(text);
    if (id === undefined) textIds.set(text, (id = addText(text, routeLabel(text))));
    return id;
  };
  const internName = (span: Span): number => {
    const knownCount = texts.length;
    const id = intern(generalName(httpName(span) ?? span.name, span));
    const method = id === knownCount && labels[id] === '' ? rpcLabel(texts[id]!, factsOf(span)) : undefined;
    if (method !== undefined) rpcs.set(id, { name: texts[id]!, method, hasServer: false });
    if (span.kind === 'server' && rpcs.has(id)) rpcs.get(id)!.hasServer = true;
    return id;
  };
  const internQuery = (query: string, span: Span): number => {
    const { db } = factsOf(span);
    let id = queryIds.get(query);
    if (id === undefined) {
      queryIds.set(query, (id = intern(generalQuery(query, db!.system))));
      labels[id] ||= readSql(texts[id]!, factsOf(span).db?.system ?? '').label ?? '';
    }
    const label = isDocumentQuery(query) ? documentLabel(db) : undefined;
    if (label === undefined) return id;
    // Equal documents are different operations if their commands or collections differ.
    return withLabel(id, label);
  };
  const withLabel = (id: number, label: string): number => {
    const key = `${id} ${label}`;
    if (!labelledIds.has(key)) labelledIds.set(key, addText(texts[id]!, label));
    return labelledIds.get(key)!;
  };
  const readAgentStep = (i: number): void => {
    const { step, tool: toolName } = factsOf(spans[i]!).agent ?? {};
    if (step === undefined) return;
    flags[i]! |= SPAN_FLAG[step];
    const [text, tool] = [texts[name[i]!]!, step === 'tool' ? toolName : undefined];
    if (tool !== undefined && !text.includes(tool)) name[i] = withLabel(name[i]!, `${text} ${tool}`.trim());
  };

  /** The rest of such a span is the time in which its handler has the connection. */
  const isOnlyAcquisition = (i: number): boolean =>
    facts[i]!.part === 'pool-wait' && facts[i]!.db?.acquiredAt !== undefined && firstChild[i] === firstChild[i + 1];
  const readSpan = (i: number): void => {
    const span = spans[i]!;
    const { part, db } = facts[i]!;
    const offset = offsets[lanes.of[i]!]!;
    start[i] = (span.start ?? NaN) - offset;
    end[i] = Math.max(span.start ?? -Infinity, span.end ?? NaN) - offset;
    role[i] = SPAN_ROLE[span.kind];
    flags[i] =
      outcomeFlags(span, outcomes.of[i]!) |
      (parent[i]! < 0 && span.trace !== spans[root]!.trace ? SPAN_FLAG.otherRoot : 0) |
      (part === undefined ? 0 : (FLAGS_OF_PART[part] ?? 0)) |
      (span.follows === true && !isAwaitedFollower(span, spans[parent[i]!]) ? SPAN_FLAG.follows : 0) |
      (span.start === undefined ? SPAN_FLAG.noStart : 0) |
      (parent[i]! < 0 && span.parent !== undefined && ids.first(span.trace, span.parent) < 0 ? SPAN_FLAG.orphan : 0);
    service[i] = span.process === previous ? service[i - 1]! : intern(span.process.service);
    previous = span.process;
    const query = db?.query;
    if (query !== undefined) {
      name[i] = internQuery(query, span);
      flags[i]! |= SPAN_FLAG.query;
    } else if (span.kind !== 'client') name[i] = internName(span);
    // A wait for a pool sends nothing, so it is no call that could be abandoned.
    if (part === 'pool-wait') flags[i] = (flags[i]! & ~SPAN_FLAG.abandoned) | SPAN_FLAG.poolWait;
    if (isOnlyAcquisition(i)) end[i] = Math.min(end[i]!, Math.max(start[i]!, db!.acquiredAt! - offset));
  };
  const isCallLike = (i: number): boolean => role[i] === SPAN_ROLE.client || (flags[i]! & SPAN_FLAG.query) !== 0;
  const readCall = (i: number): void => {
    const outer = parent[i]!;
    const hasQuery = (flags[i]! & SPAN_FLAG.query) !== 0;
    const isInner =
      outer >= 0 &&
      service[outer] === service[i] &&
      isCallLike(outer) &&
      !(hasQuery && facts[outer]!.part === 'pool-wait');
    if (!isInner && (flags[i]! & SPAN_FLAG.poolWait) === 0) flags[i]! |= SPAN_FLAG.call;
    if (role[i] !== SPAN_ROLE.client) return;
    for (let at = firstChild[i]!; at < firstChild[i + 1]! && server[i]! < 0; at++)
      if (isServer(children[at]!)) server[i] = children[at]!;
    if (server[i]! >= 0) flags[i]! |= SPAN_FLAG.hasServer;
    // The server half of a span with a shared ID may leave the name to the client half.
    if (server[i]! >= 0 && texts[name[server[i]!]!] === '') name[server[i]!] = internName(spans[i]!);
    if (!hasQuery) name[i] = server[i]! >= 0 && !hasOtherServer(i, name) ? name[server[i]!]! : internName(spans[i]!);
  };
  /** A span that calls several operations or services, such as a page load, is named after none of them. */
  const hasOtherServer = (i: number, column: Uint32Array): boolean => {
    if (firstChild[i + 1]! - firstChild[i]! === 1) return false;
    // The inner calls of a real request, such as one for a token, do not change what it calls.
    const isRequest = facts[i]!.http?.method !== undefined || facts[i]!.rpc !== undefined;
    const servers = isRequest ? childrenOf(tree, i).filter(isServer) : serversBelow(i);
    return servers.some((other) => column[other] !== column[server[i]!]);
  };
  const isServer = (i: number): boolean => role[i] === SPAN_ROLE.server && spans[i]!.isTriggered !== true;
  /** The search ends at each call with a server, so that nested calls take linear time. */
  const serversBelow = (call: number): number[] => {
    const [outers, servers]: [number[], number[]] = [[call], []];
    for (const outer of outers) {
      const own = childrenOf(tree, outer);
      const isLast = outer !== call && role[outer] === SPAN_ROLE.client && own.some(isServer);
      for (const child of own)
        if (isServer(child)) servers.push(child);
        else if (!isLast && role[child] !== SPAN_ROLE.consumer) outers.push(child);
    }
    return servers;
  };
  const calleeIdOf = (i: number): number => {
    if (server[i]! >= 0) return hasOtherServer(i, service) ? -1 : service[server[i]!]!;
    if (role[i] === SPAN_ROLE.server || (flags[i]! & SPAN_FLAG.poolWait) !== 0) return -1;
    const peer = factsOf(spans[i]!).peer;
    return peer === undefined ? -1 : intern(peer);
  };
  yield* inRanges(
    length,
    (from, to) => {
      for (let i = from; i < to; i++) readSpan(i);
    },
    SLICE / 4,
  );
  yield* inRanges(length, (from, to) => {
    for (let i = from; i < to; i++) {
      const isCall = isCallLike(i);
      if (isCall) readCall(i);
      if (isCall || role[i] === SPAN_ROLE.producer) callee[i] = calleeIdOf(i);
      if ((flags[i]! & SPAN_FLAG.query) !== 0) continue;
      if (server[i]! < 0 && (role[i] === SPAN_ROLE.producer || (isCall && isEnqueue(spans[i]!))))
        flags[i]! |= SPAN_FLAG.enqueue;
      if (facts[i]!.alias !== undefined) name[i] = intern(facts[i]!.alias!);
      readAgentStep(i);
      const label = facts[i]!.message && messageLabel(spans[i]!, texts[name[i]!]!);
      if (label !== undefined) name[i] = withLabel(name[i]!, label);
    }
  });
  for (const [id, label] of qualifiedRpcLabels(rpcs)) labels[id] = label;
  return { server, callee, start, end, role, flags, texts, labels, intern, service, name };
}

/** Extends a span without a start or an end to the times of its descendants. A span without any takes its parent's. */
function estimateMissingTimes({ order, parent, start, end, flags }: SpanGraph): void {
  const earliest = new Float64Array(order.length).fill(Infinity);
  const latest = new Float64Array(order.length).fill(-Infinity);
  for (let n = order.length - 1; n >= 0; n--) {
    const i = order[n]!;
    if ((flags[i]! & SPAN_FLAG.noStart) !== 0)
      start[i] = Math.min(earliest[i]!, Number.isNaN(end[i]) ? Infinity : end[i]!);
    if (start[i] === Infinity) continue;
    end[i] = Math.max(start[i]!, (flags[i]! & SPAN_FLAG.noEnd) === 0 ? end[i]! : latest[i]!);
    const up = parent[i]!;
    if (up < 0) continue;
    earliest[up] = Math.min(earliest[up]!, start[i]!);
    latest[up] = Math.max(latest[up]!, end[i]!);
  }
  const first = start.reduce((min, time) => Math.min(min, time), Infinity);
  for (const i of order)
    if (start[i] === Infinity) start[i] = end[i] = parent[i]! >= 0 ? start[parent[i]!]! : first < Infinity ? first : 0;
}
