/**
 * Decides which traces are shown together, for a file and for the receiver. A link joins a consumer to its request, but
 * never two requests. The consumer of a batch is therefore shown with each request that it links.
 */
import { addTo } from '../base/structures/collections';
import { memoize } from '../base/structures/memoize';
import { grouped } from '../base/wording/count';
import { batchOutline } from './batches/batch-outline';
import { batchSizeOf } from './batches/batch-spans';
import { attemptsOfFailedJobs } from './batches/job-attempts';
import { spanNames } from './batches/request-names';
import { isAwaitedBy } from './enclosing-links';
import type { Link, Span } from './span';
import { hasFailed } from './span-error';

export interface LinkedTraces {
  /** The traces that are shown with a request, by the id of its trace. */
  readonly consumersOf: ReadonlyMap<string, readonly string[]>;
  /** The traces that are shown only with a request. */
  readonly joined: ReadonlySet<string>;
  /** Takes the spans of a request and of each of its consumers, and reduces a very large batch to its outline. */
  readonly shownSpans: (traces: readonly (readonly Span[])[]) => readonly (readonly Span[])[];
  /** Returns a sentence if a limit leaves out traces or spans that are linked to a request. It visits all of them. */
  readonly holeOf: (trace: string) => string | undefined;
}

/** Returns the spans of a trace, or undefined if it is missing. */
type SpansOf = (trace: string) => readonly Span[] | undefined;

/** The traces that link to each trace. */
type Links = ReadonlyMap<string, readonly string[]>;

const MAX_TRACES_PER_GROUP = 100;
/** If the copies of a batch in all its requests would be larger, it has its own entry, and each request has its outline. */
const MAX_REPEATED_SPANS = 100_000;
const MAX_REPEATED_LINKS = 10_000_000;

/** `linking` are the spans that have links. */
export function linkTraces(linking: readonly Span[], spansOf: SpansOf): LinkedTraces {
  const isRequest = memoize((trace: string) => spansOf(trace)!.some(isServerRoot));
  const targetsOf = new Map<string, Set<string>>();
  const consumers = new Set<string>();
  for (const span of linking)
    for (const link of span.links) {
      if (link.trace === span.trace || spansOf(link.trace) === undefined) continue;
      const isConsumer = !isRequest(span.trace) || (isServerRoot(span) && isCalledBy(span, link, spansOf));
      // A request that also consumes a message keeps its own entry, which its failure needs.
      if (!isConsumer && span.kind !== 'consumer') continue;
      if (isConsumer) consumers.add(span.trace);
      targetsOf.set(span.trace, (targetsOf.get(span.trace) ?? new Set<string>()).add(link.trace));
    }
  for (const span of linking) if (mayFailForAbsentRequest(span, spansOf)) consumers.delete(span.trace);
  const sourcesOf = new Map<string, string[]>();
  const oversizedOf = new Map<string, string[]>();
  const oversized = new Set<string>();
  for (const trace of [...targetsOf.keys()].sort()) {
    const targets = targetsOf.get(trace)!;
    const copies = targets.size - 1;
    const isOversized = copies * spansOf(trace)!.length > MAX_REPEATED_SPANS || copies ** 2 > MAX_REPEATED_LINKS;
    if (isOversized) oversized.add(trace);
    if (isOversized) consumers.delete(trace);
    for (const target of targets) addTo(isOversized ? oversizedOf : sourcesOf, target, trace);
  }
  const hasFailure = (trace: string): boolean => spansOf(trace)!.some(hasFailed);
  const failingSources = memoize<void, Links>(() => linksToFailures(targetsOf, sourcesOf, hasFailure));
  const attempts = memoize<void, Links>(() => attemptsOfFailedJobs(linking, hasFailure));
  const consumersOf = new Map<string, string[]>();
  const joined = new Set<string>();
  const targets = [...new Set([...sourcesOf.keys(), ...oversizedOf.keys()])];
  // A consumer that no request reaches is in a cycle of links, or beyond the limit of a group.
  for (const head of [...targets.filter((trace) => !consumers.has(trace)), ...targets]) {
    if (consumersOf.has(head) || joined.has(head)) continue;
    const members = membersOf(head, sourcesOf, failingSources, attempts);
    const batches = oversized.size === 0 ? [] : [head, ...members].flatMap((trace) => oversizedOf.get(trace) ?? []);
    consumersOf.set(
      head,
      [...new Set([...members, ...batches.slice(0, MAX_TRACES_PER_GROUP)])].filter((each) => each !== head),
    );
    for (const member of members) if (consumers.has(member) && !consumersOf.has(member)) joined.add(member);
  }
  const omitted = [...consumers].filter((trace) => !joined.has(trace));
  if (omitted.length > 1) joinAttempts(new Set(omitted), attempts(), consumersOf, joined);
  const shownSpans: LinkedTraces['shownSpans'] = (traces) => {
    const isOutlined = (spans: readonly Span[], n: number): boolean => n > 0 && oversized.has(spans[0]!.trace);
    if (!traces.some(isOutlined)) return traces;
    const whole = new Set(traces.flatMap((spans, n) => (isOutlined(spans, n) ? [] : spans[0]!.trace)));
    return traces.map((spans, n) => (isOutlined(spans, n) ? batchOutline(spans, whole) : spans));
  };
  const holeOf = (head: string): string | undefined => {
    const linked = new Set([head]);
    for (const trace of linked)
      for (const links of [sourcesOf, oversizedOf]) for (const source of links.get(trace) ?? []) linked.add(source);
    for (const shown of [head, ...(consumersOf.get(head) ?? [])]) linked.delete(shown);
    if (joined.has(head)) return undefined;
    const group = [head, ...(consumersOf.get(head) ?? [])].flatMap((trace) =>
      spansOf(trace) ? [spansOf(trace)!] : [],
    );
    const cut = shownSpans(group).flatMap((spans, n) =>
      spans.length < group[n]!.length ? outlineText(spans, group[n]!) : [],
    );
    return [...(linked.size === 0 ? [] : [omissionText([...linked], hasFailure)]), ...cut].join(' ') || undefined;
  };
  return { consumersOf, joined, shownSpans, holeOf };
}

/** No request of the recording may own such a failure, so the batch needs its own entry. */
function mayFailForAbsentRequest(batch: Span, spansOf: SpansOf): boolean {
  if (batchSizeOf(batch) < 2 || batch.links.filter(({ trace }) => spansOf(trace)).length >= batchSizeOf(batch))
    return false;
  return spansOf(batch.trace)!.some((span) => span !== batch && hasFailed(span) && spanNames(span).length > 0);
}

/** Gives the attempts of each job that its request has no room for one entry. */
function joinAttempts(
  omitted: ReadonlySet<string>,
  attempts: Links,
  consumersOf: Map<string, string[]>,
  joined: Set<string>,
): void {
  for (const traces of new Set(attempts.values())) {
    const [first, ...later] = traces.filter((trace) => omitted.has(trace) && !joined.has(trace));
    if (first === undefined || later.length === 0) continue;
    const members = [first, ...later].flatMap((trace) => [trace, ...(consumersOf.get(trace) ?? [])]);
    consumersOf.set(first, [...new Set(members)].slice(1));
    for (const trace of later) joined.add(trace);
  }
}

function outlineText(shown: readonly Span[], all: readonly Span[]): string {
  const count = `${grouped(shown.length)} of its ${grouped(all.length)} spans ${shown.length === 1 ? 'is' : 'are'} shown`;
  return `A batch is too large to show with each request, so only ${count}. It has its own entry in the list of traces.`;
}

function omissionText(omitted: readonly string[], hasFailure: (trace: string) => boolean): string {
  const failed = omitted.filter(hasFailure).length;
  const reason = 'left out, because of the limits for one request';
  if (omitted.length === 1) return `1 linked trace is ${reason}. It has ${failed === 0 ? 'no' : 'a'} failed span.`;
  const failures = failed === 0 ? 'None of them has' : `${grouped(failed)} of them ${failed === 1 ? 'has' : 'have'}`;
  return `${grouped(omitted.length)} linked traces are ${reason}. ${failures} a failed span.`;
}

function isServerRoot({ kind, parent }: Span): boolean {
  return kind === 'server' && parent === undefined;
}

/** A public endpoint starts a new trace, and links to its caller or to the work around it. */
function isCalledBy(server: Span, { trace, id }: Link, spansOf: SpansOf): boolean {
  return spansOf(trace)!.some(
    (span) => span.id === id && (span.kind === 'client' || span.kind === 'producer' || isAwaitedBy(server, span)),
  );
}

/** Returns the traces that link to `head`, directly or not. If they exceed the limit, the failures come first. */
function membersOf(head: string, sourcesOf: Links, failingSources: () => Links, attempts: () => Links): string[] {
  const nearest = withNearest(new Set([head]), sourcesOf, MAX_TRACES_PER_GROUP + 1);
  if (nearest.size <= MAX_TRACES_PER_GROUP) return [...nearest].slice(1);
  const failing = new Set([head]);
  // Depth first, because a failed job is shown only with the traces between it and the request.
  const visit = (trace: string): void => {
    for (const source of failingSources().get(trace) ?? []) {
      if (failing.size >= MAX_TRACES_PER_GROUP) return;
      if (failing.has(source)) continue;
      // A job is shown with all its attempts, because the last one may have succeeded.
      const job = attempts().get(source) ?? [source];
      if (failing.size + job.length > MAX_TRACES_PER_GROUP) continue;
      for (const attempt of job) failing.add(attempt);
      for (const attempt of job) visit(attempt);
    }
  };
  visit(head);
  const members = [...withNearest(new Set(failing), sourcesOf, MAX_TRACES_PER_GROUP)].slice(1);
  return members.filter((trace) => failing.has(trace) || !attempts().has(trace));
}

/** Adds the traces that link to those in the set, nearest first, until it has `size` traces. */
function withNearest(reached: Set<string>, sourcesOf: Links, size: number): Set<string> {
  for (const trace of reached)
    for (const source of sourcesOf.get(trace) ?? []) {
      if (reached.size >= size) return reached;
      reached.add(source);
    }
  return reached;
}

/** Returns the links through which a failed span is reached. Those with the shortest way come first. */
function linksToFailures(
  targetsOf: ReadonlyMap<string, ReadonlySet<string>>,
  sourcesOf: Links,
  hasFailure: (trace: string) => boolean,
): Links {
  const sources = new Set([...sourcesOf.values()].flat());
  const failing = new Set([...sources].filter(hasFailure).sort());
  const links = new Map<string, string[]>();
  for (const trace of failing)
    for (const target of targetsOf.get(trace)!) {
      addTo(links, target, trace);
      if (sources.has(target)) failing.add(target);
    }
  return links;
}
