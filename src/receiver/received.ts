/**
 * Maintains the live trace. Spans are buffered in arrival order, and the trace is rebuilt at most once a second. A
 * message with only one end can therefore become an arrow later.
 */
import { runToEnd } from '../base/job';
import { grouped, groupedCountText } from '../base/wording/count';
import { notAnalyzedText } from '../trace/span-report/text';
import type { MapOptions } from '../formats/spans/map';
import { joinRequests, overlapsOfJoined } from '../formats/spans/together/joined-requests';
import { truncatedTraceNotes } from '../formats/spans/truncated-trace';
import { lookUpIdentifier } from '../span-analysis/follow/look-up';
import type { Gap } from '../span-analysis/overlaps/gaps';
import { overlapsOf } from '../span-analysis/overlaps/overlaps';
import { overlapLinesOf } from '../span-analysis/overlaps/report-lines';
import { MIN_SIMILAR, isSimilar } from '../span-analysis/trace-list';
import type { ListedTrace } from '../span-analysis/trace-list';
import { createOrigin } from '../spans/span';
import type { Origin } from '../spans/span';
import type { Explanation } from '../trace/span-report/explanation';
import type { Batch, IngestResult } from './batch';
import { BodyTooLargeError } from './decompress';
import { gapOfBuffer, holesOfBuffer, rejectedText } from './dropped';
import { createEviction } from './eviction';
import { createIdentifierFollower } from './followed-identifier';
import { hasMoreItems } from './item-count';
import { exportTraces } from './otlp-export';
import { createPauses } from './pauses';
import { createProblemReporter } from './received-problems';
import type { FoundOverlaps, LiveSnapshot, QueryResult, ReceiverEvent, ReceiverRequest, Route } from './receiving';
import { decodeBatch } from './records';
import { snapshotOf, togetherSnapshotOf } from './snapshot';
import { LIMITS, createTraceBuffer } from './trace-buffer';
import type { BufferedTrace, TraceBufferLimits } from './trace-buffer';
import { createTraceIndex, isTrace } from './trace-index';

type TracesRequest = Exclude<ReceiverRequest, { readonly type: 'start' | 'stop' }>;
type Query = Extract<TracesRequest, { readonly id: number }>;
type ViewRequest = Extract<
  ReceiverRequest,
  { readonly type: 'show' | 'show-together' | 'pin' | 'follow' | 'hide' | 'hold' }
>;

interface ExplainedSpans {
  readonly requests: readonly ListedTrace[];
  readonly explanation: Explanation;
}

export interface LiveTraces {
  ingest(batch: Batch): IngestResult;
  handle(request: TracesRequest): void;
}

/** Minimum interval between snapshots, so that the user can read the view during a burst. */
const SNAPSHOT_INTERVAL_MS = 1_000;
const COUNT_INTERVAL_MS = 100;
/** Maximum rate of events sent to the view, so that editor and view stay responsive under load. */
const MAX_EVENTS_PER_SECOND = 15_000;
/** Maximum number of spans and log records in the combined view of the newest traces. */
const MAX_COMBINED_RECORDS = 5_000;
/** Maximum number of messages or objects in one request. 64 MiB of ordinary spans have fewer. */
const MAX_REQUEST_ITEMS = 8_000_000;
const REQUESTS = { traces: 'ExportTraceServiceRequest', logs: 'ExportLogsServiceRequest' } as const;

export function createLiveTraces(
  emit: (message: ReceiverEvent) => void,
  limits: TraceBufferLimits = LIMITS,
): LiveTraces {
  const origin = createOrigin();
  const pauses = createPauses(origin);
  let buffer = createTraceBuffer(limits);
  let index = createTraceIndex(buffer, origin, pauses);
  let chooseEviction = createEviction(buffer, index, limits);
  const problems = createProblemReporter(
    () => ({ problems: index.listedGroups('problem'), clientErrors: index.listedGroups('clientError') }),
    (found) => emit({ type: 'problems', ...found }),
    (then) => index.afterAnalysis(then),
  );
  /** The selected trace. It stays on screen even after the buffer evicts it. */
  let selected: BufferedTrace | undefined;
  /** The traces that are drawn together with the selected one. They stay too. */
  let companions: readonly BufferedTrace[] = [];
  const follower = createIdentifierFollower({
    all: () => index.all(),
    shown: () => [selected ?? [], companions].flat().map(({ id }) => id),
    show: ([first, ...others]) => show(first, others),
  });
  /** The last snapshot of one or several requests, to whose spans the view refers. */
  let explained: ExplainedSpans | undefined;
  /** Whether the newest trace replaces the selected one. */
  let isFollowing = true;
  let hiddenRoutes: readonly Route[] = [];
  /** The input of the selected trace's last snapshot. Other traces arrive without redrawing it. */
  let drawnInput: string | undefined;
  /** The traces shown if none is selected, newest first. */
  let drawn: readonly BufferedTrace[] = [];
  /** The traces that were shown when the user stepped back. Newer traces do not displace them. */
  let held: readonly BufferedTrace[] | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let countTimer: ReturnType<typeof setTimeout> | undefined;
  let nextDrawAt = 0;

  function scheduleDraw(): void {
    timer ??= setTimeout(() => index.afterAnalysis(update), Math.max(0, nextDrawAt - performance.now()));
  }

  function update(): void {
    clearTimeout(timer);
    timer = undefined;
    const startMs = performance.now();
    problems.report();
    const isWaiting = isFollowing && selectNewest();
    follower.joinArrivals();
    const events = draw();
    // Drawing takes at most half of the thread's time, so that requests still get their responses.
    const endMs = performance.now();
    nextDrawAt = endMs + Math.max(SNAPSHOT_INTERVAL_MS, (events / MAX_EVENTS_PER_SECOND) * 1000, endMs - startMs);
    if (isWaiting) scheduleDraw();
  }

  /** The user is waiting, so the throttle does not apply to the next snapshot. */
  function skipThrottle(): void {
    clearTimeout(timer);
    timer = undefined;
    nextDrawAt = 0;
  }

  /** Returns whether a newer trace waits for its root span. */
  function selectNewest(): boolean {
    const { trace, isWaiting } = index.toFollow(Date.now());
    if (trace !== undefined && trace !== selected) {
      selected = trace;
      drawnInput = undefined;
    }
    return isWaiting;
  }

  /** Emits an update and returns its number of events. */
  function draw(): number {
    let picture: LiveSnapshot | undefined;
    try {
      if (selected !== undefined) picture = drawSelected(selected);
      // Log records without spans have no trace to follow.
      else if (!isFollowing || buffer.spans === 0) picture = drawCombined();
    } finally {
      // The list is updated even if a trace cannot be drawn, so that the user can select another one.
      emit({
        type: 'update',
        list: index.choices(selected),
        isFollowing,
        ...(picture === undefined ? {} : { picture }),
      });
    }
    return picture?.ends.length ?? 0;
  }

  function drawCombined(): LiveSnapshot | undefined {
    const unanalyzed = new Set(index.all().flatMap(({ summary, members }) => (summary.analysisError ? members : [])));
    const drawable = [...buffer.traces].filter((trace) => !index.isHidden(trace) && !unanalyzed.has(trace));
    const newest = newestThatFit(drawable.reverse());
    const isHeld = held !== undefined && !newest.includes(held.at(-1)!);
    if (!isHeld) drawn = newest;
    if (drawn.length === 0) return undefined;
    const shown = new Set([...drawn, ...unanalyzed]);
    const others = index.all().filter(({ trace }) => !index.isHidden(trace) && !shown.has(trace)).length;
    const holes = holesOfBuffer(buffer);
    if (unanalyzed.size > 0)
      holes.push(`${groupedCountText(unanalyzed.size, 'trace')} could not be analyzed or drawn.`);
    if (isHeld) holes.push('Newer traces are not shown while you look at these. Go to the last event to see them.');
    else if (others > 0)
      holes.push(`Only the newest traces are shown together. The list Received Traces has ${grouped(others)} more.`);
    return snapshot([...drawn].reverse(), holes);
  }

  /** Returns undefined if the last snapshot is still valid. */
  function drawSelected(trace: BufferedTrace): LiveSnapshot | undefined {
    const entry = index.entryOf(trace);
    const others = index.all().filter(({ summary }) => isSimilar(summary, entry.summary));
    const hasTypical = others.length >= MIN_SIMILAR;
    const entries = [entry, ...companions.map(index.entryOf)];
    const members = shownMembers(trace);
    const revisions = entries.map(({ revision }) => revision);
    const rejected = members.reduce((sum, member) => sum + member.rejected, 0);
    const linkHoles = linkHolesOf(trace);
    const input = JSON.stringify([revisions, rejected, linkHoles, companions.length === 0 && [hasTypical, pauses.all]]);
    if (input === drawnInput) return undefined;
    drawnInput = input;
    const reason = notAnalyzedText(entries);
    if (reason !== undefined) return snapshot([], [reason]);
    const stated = entries.flatMap(({ spans }) => truncatedTraceNotes(spans));
    const holes = [...new Set([...stated, ...linkHoles]), ...(rejected > 0 ? [rejectedText(rejected)] : [])];
    const picture =
      companions.length > 0
        ? togetherSnapshotOf(entries, index.all(), holes, follower.identifier)
        : snapshot(entry.members, holes, { explain: { others } });
    explained = picture.explained && { requests: entries, explanation: picture.explained.explanation };
    return picture;
  }

  function linkHolesOf(trace: BufferedTrace): string[] {
    return [trace, ...companions].flatMap(({ id }) => index.linkHoleOf(id) ?? []);
  }

  /** A consumer of several requests is a member of each. */
  function shownMembers(trace: BufferedTrace): BufferedTrace[] {
    return [...new Set([trace, ...companions].flatMap((each) => index.entryOf(each).members))];
  }

  function snapshot(traces: readonly BufferedTrace[], holes: readonly string[], options?: MapOptions): LiveSnapshot {
    const spans = traces.flatMap(index.spansOf);
    const logs = traces.flatMap((trace) => trace.logs);
    return snapshotOf(spans, { logs, pauses: pauses.all, ...options }, holes);
  }

  function resultOf(request: Query): QueryResult {
    switch (request.type) {
      case 'list':
        return index.list(request.query);
      case 'look-up':
        return runToEnd(lookUpIdentifier(request.typed, index.all()));
      case 'follow-identifier':
        skipThrottle();
        scheduleDraw();
        return follower.start(request.identifier, request.from);
      case 'time-table':
        return index.timesOf(request.trace);
      case 'overlaps':
        return findOverlaps(explained, request, index.all(), gapOfBuffer(buffer));
      case 'export':
        return request.scope === 'selected' && selected
          ? exportTraces(shownMembers(selected), origin, linkHolesOf(selected))
          : exportTraces([...buffer.traces], origin, holesOfBuffer(buffer));
    }
  }

  function show(id: string | undefined, others: readonly string[] = []): void {
    // An evicted trace can be shown only while it stays in the view.
    const kept = [selected ?? [], companions, [...buffer.traces]].flat().filter(isTrace);
    const find = (wanted: string | undefined): BufferedTrace | undefined => kept.find((trace) => trace.id === wanted);
    selected = find(id);
    companions = others.flatMap((other) => find(other) ?? []);
    drawnInput = held = undefined;
    isFollowing = false;
  }

  function changeView(request: ViewRequest): void {
    switch (request.type) {
      case 'show':
        return show(request.trace);
      case 'show-together':
        return show(request.traces[0], request.traces.slice(1));
      case 'pin':
        isFollowing = false;
        // A newer trace may have been selected while the request was in transit.
        return request.trace === selected?.id ? undefined : show(request.trace);
      case 'follow':
        isFollowing = true;
        companions = [];
        drawnInput = held = undefined;
        return;
      case 'hide':
        hiddenRoutes = request.routes;
        return index.hide(hiddenRoutes);
      case 'hold':
        held = request.isHeld && drawn.length > 0 ? drawn : undefined;
    }
  }

  function clear(): void {
    buffer = createTraceBuffer(limits);
    index = createTraceIndex(buffer, origin, pauses);
    chooseEviction = createEviction(buffer, index, limits);
    index.hide(hiddenRoutes);
    problems.report();
    selected = held = explained = undefined;
    companions = [];
    isFollowing = true;
    drawn = [];
    emit({ type: 'cleared' });
  }

  return {
    ingest(batch) {
      const records = recordsIn(batch, origin, limits);
      if (!('spans' in records)) return records;
      if (records.spans.length + records.logs.length === 0) return {};
      const rejected = buffer.add(records, batch.body.length, chooseEviction);
      index.invalidate();
      problems.onRecords(records);
      countTimer ??= setTimeout(() => {
        countTimer = undefined;
        emit({ type: 'received', spans: buffer.spans, logs: buffer.logs });
      }, COUNT_INTERVAL_MS);
      scheduleDraw();
      return rejected === 0 ? {} : { rejected, reason: 'The request or its trace exceeds the buffer of Faultline.' };
    },
    handle(request) {
      if ('id' in request) return emit(responseTo(request, resultOf));
      follower.notice(request);
      if (request.type === 'clear') return clear();
      if ('session' in request) pauses.handle(request);
      else {
        changeView(request);
        skipThrottle();
      }
      scheduleDraw();
    },
  };
}

/** Returns the records of a request, or else the result with which to respond. */
function recordsIn(
  batch: Batch,
  origin: Origin,
  limits: TraceBufferLimits,
): ReturnType<typeof decodeBatch> | IngestResult {
  const { signal, encoding } = batch;
  // Metrics are accepted and discarded, because a rejection would fill the program's console with errors.
  if (signal === 'metrics') return {};
  if (hasMoreItems(batch, MAX_REQUEST_ITEMS))
    throw new BodyTooLargeError('This request has too many spans, events and attributes. Send smaller batches.');
  try {
    return decodeBatch(batch, origin, limits.records);
  } catch {
    return { error: `This is not an ${REQUESTS[signal]} in ${encoding === 'json' ? 'JSON' : 'protobuf'}.` };
  }
}

function responseTo(request: Query, resultOf: (request: Query) => QueryResult): ReceiverEvent {
  const { id } = request;
  try {
    return { type: 'response', id, result: resultOf(request) };
  } catch (error) {
    return { type: 'query-failed', id, message: error instanceof Error ? error.message : String(error) };
  }
}

/** Returns the newest traces that fit in the combined view; at least one. */
function newestThatFit(newest: readonly BufferedTrace[]): readonly BufferedTrace[] {
  let count = 0;
  const end = newest.findIndex(({ spans, logs }) => {
    const isFirst = count === 0;
    count += spans.length + logs.length;
    return !isFirst && count > MAX_COMBINED_RECORDS;
  });
  return end < 0 ? newest : newest.slice(0, end);
}

/** Returns nothing if another trace was drawn while the query was in transit. */
function findOverlaps(
  drawn: ExplainedSpans | undefined,
  { trace, span }: Extract<Query, { readonly type: 'overlaps' }>,
  traces: readonly ListedTrace[],
  gap: Gap | undefined,
): FoundOverlaps {
  if (drawn?.explanation.summary.trace !== trace) return {};
  const { requests, explanation } = drawn;
  if (explanation.together !== undefined)
    return span === undefined ? {} : { list: runToEnd(overlapsOfJoined(joinRequests(requests), span, traces, gap)) };
  const { spans } = requests[0]!;
  return span === undefined
    ? { lines: runToEnd(overlapLinesOf(spans, explanation, traces, gap)) }
    : { list: runToEnd(overlapsOf(spans, span, traces, gap)) };
}
