/** Changes of a trace that mean the same, and the results that must therefore stay. */
import { runToEnd } from '../../../src/base/job';
import { explainSpans } from '../../../src/span-analysis/analyze';
import { linkSpans } from '../../../src/spans/link-spans';
import type { Log, Span } from '../../../src/spans/span';
import { verdictOf } from '../../../src/trace/span-report/finding-kinds';
import { findingText } from '../../../src/trace/span-report/text';

/** The earlier and the current name of each attribute, from the migration guides of the semantic conventions. */
const RENAMED = Object.entries({
  'http.method': 'http.request.method',
  'http.status_code': 'http.response.status_code',
  'http.url': 'url.full',
  'net.peer.name': 'server.address',
  'net.peer.port': 'server.port',
  'db.system': 'db.system.name',
  'db.statement': 'db.query.text',
  'db.name': 'db.namespace',
  'db.operation': 'db.operation.name',
  'db.sql.table': 'db.collection.name',
  'messaging.system': 'messaging.system.name',
  'messaging.operation': 'messaging.operation.type',
  'messaging.kafka.offset': 'kafka.offset',
  'rpc.system': 'rpc.system.name',
  'peer.service': 'server.service.name',
});
const STATUS_NAMES = ['http.status_code', 'http.response.status_code', 'rpc.grpc.status_code'];
const WRAPPER = 'wrapper of ';

type Change = (spans: readonly Span[]) => readonly Span[];

export const EQUIVALENTS: Readonly<Record<string, Change>> = {
  'servers that end 5 ms late': (spans) => withLateEnds(spans, 5e6),
  'servers that end 49 ms late': (spans) => withLateEnds(spans, 49e6),
  'the current attribute names': (spans) => renamed(spans, new Map(RENAMED)),
  'the earlier attribute names': (spans) => renamed(spans, new Map(RENAMED.map(([old, now]) => [now, old]))),
  'a wrapper span in each handler': withWrappers,
  'the reverse order': (spans) => spans.toReversed(),
};

function statusOf({ attributes }: Span): unknown {
  return STATUS_NAMES.map((name) => attributes[name]).find((status) => status !== undefined);
}

/** Extends each server span whose only client has its status, and has it after all the work of that server. */
function withLateEnds(spans: readonly Span[], overhangNs: number): Span[] {
  const childrenOf = ({ id }: Span): Span[] => spans.filter((span) => span.parent === id && span.id !== id);
  const workOf = (span: Span): Span[] => [span, ...childrenOf(span).flatMap(workOf)];
  return spans.map((server) => {
    const client = spans.find(({ id, kind }) => id === server.parent && kind === 'client');
    if (server.kind !== 'server' || client === undefined || childrenOf(client).length > 1) return server;
    const isAnswered = statusOf(client) !== undefined && statusOf(client) === statusOf(server);
    const isInside = workOf(server).every(({ start, end }) => start! >= client.start! && end! <= client.end!);
    return isAnswered && isInside ? { ...server, end: client.end! + overhangNs } : server;
  });
}

function renamed(spans: readonly Span[], names: ReadonlyMap<string, string>): Span[] {
  return spans.map((span) => {
    const nameOf = (name: string): string =>
      names.has(name) && !(names.get(name)! in span.attributes) ? names.get(name)! : name;
    const entries = Object.entries(span.attributes).map(([name, value]) => [nameOf(name), value] as const);
    return { ...span, attributes: Object.fromEntries(entries) };
  });
}

function withWrappers(spans: readonly Span[]): Span[] {
  const servers = spans.filter(({ kind }) => kind === 'server');
  const ids = new Set(servers.map(({ id }) => id));
  const wrappers = servers.map(({ trace, id, start, end, origin, process }): Span => {
    const span = { trace, id: WRAPPER + id, parent: id, name: 'request handler', start, end, origin, process };
    return { ...span, kind: 'internal', attributes: {}, links: [], notes: [], failed: false };
  });
  return [
    ...spans.map((span) => (ids.has(span.parent!) ? { ...span, parent: WRAPPER + span.parent } : span)),
    ...wrappers,
  ];
}

/** Returns the status, the findings without their durations, the outcomes of the calls and the shifted clocks. */
function resultsOf(spans: readonly Span[], logs: readonly Log[] = []): string[] {
  const linked = runToEnd(linkSpans(spans, { logs }));
  const { findings, summary } = runToEnd(explainSpans(linked)).explanation;
  const texts = findings.map((finding) => {
    const ids = finding.spans.map((span) => spans[span]!.id).sort();
    return `${finding.kind} ${verdictOf(finding)} ${ids.join()}: ${findingText(finding).replace(/[\d.]+ [mµ]?s\b/g, '?')}`;
  });
  const outcomes = spans.flatMap(({ id, kind }, n) =>
    kind === 'client' ? [`${id}: outcome ${linked.outcomes.of[n]}`] : [],
  );
  const clocks = linked.clocks.shifted
    .filter(({ offset }) => Math.abs(offset) >= 1e6)
    .map(({ lane, offset }) => `${linked.lanes.lanes[lane]!.name}: clock ${Math.round(offset / 1e6)}`);
  // Findings of one rank are ordered by their durations, which a late end changes.
  return [`status ${summary.status}`, `first ${findings[0]?.kind}`, ...[...texts, ...outcomes, ...clocks].sort()];
}

/** Returns the results that a change adds or removes. */
export function changedResults(spans: readonly Span[], change: Change, logs?: readonly Log[]): string[] {
  const [before, after] = [resultsOf(spans, logs), resultsOf(change(spans), logs)];
  return [
    ...before.filter((line) => !after.includes(line)).map((line) => `- ${line}`),
    ...after.filter((line) => !before.includes(line)).map((line) => `+ ${line}`),
  ];
}
