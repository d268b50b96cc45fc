/**
 * Reader for span formats. It converts the file to spans, maps one group of traces, and lists the others as executions.
 */
import { setFacts } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { countText, grouped } from '../../base/wording/count';
import { truncatedLine } from '../../base/wording/text';
import { memoize } from '../../base/structures/memoize';
import { inRanges } from '../../base/job';
import { notAnalyzedText, traceLabel } from '../../trace/span-report/text';
import { listTraces } from '../../span-analysis/trace-list';
import { readAll } from '../format';
import type { ReadOptions, TraceReader } from '../format';
import type { JsonStream } from '../io/json-stream';
import { bytesInput, createReader } from '../io/reader';
import type { Input, ReadContext } from '../io/reader';
import { statedFileHole, statedTraceHoles, truncatedTraceNotes } from './truncated-trace';
import { earlierGroupOf } from './earlier-group';
import { mapSpans } from './map';
import { createResendFilter } from '../../spans/resent-logs';
import { traceGroupName, groupTraces, rootOf } from '../../spans/trace-groups';
import type { Log, Span } from '../../spans/span';
import type { FilePart } from '../../trace/file-parts';
import { chooseTrace } from './span-file';
import type { ChosenTrace, SpanFile } from './span-file';
import { MAX_FILE_SPANS, TOO_MANY_SPANS } from './span-limit';
import { mapTogether } from './together/map-together';
import { groupsOfReference, togetherPart, traceIdsOf, tracePart } from './trace-part';

/** The code of an error that discards the spans of a file. */
export const REFUSED = 'refused';
const SLICE = 2000;
/** Maximum number of trace groups listed. */
const MAX_GROUPS = 10_000;
const MAX_STATUS_CHARS = 40;

export interface SpanReadOptions extends ReadOptions {
  /** The id of the trace to read, as a user gives it. It takes precedence over `execution`. */
  readonly trace?: string | undefined;
  /** The reference to the traces to read (src/trace/file-parts.ts). If the file lacks one, the worst trace is read. */
  readonly part?: string | undefined;
  /** Receives the content of the file. The reader then builds no events, and its problems are no longer meaningful. */
  readonly onSpans?: (file: SpanFile) => void;
}

/** Extracts the logs from the same file. */
export type LogsOf<T> = (value: T) => readonly Log[];

export function createSpansReader<T = JsonStream>(
  source: string,
  options: SpanReadOptions,
  input: Input<T>,
  spansOf: (value: T, context: ReadContext) => Iterable<Span>,
  logsOf: LogsOf<T> = () => [],
): TraceReader {
  return createReader(source, options, input, function* read(value, context) {
    const spans: Span[] = [];
    for (const span of spansOf(value, context)) {
      if (spans.length === MAX_FILE_SPANS) return context.error(TOO_MANY_SPANS);
      const hole = statedFileHole(span);
      if (hole !== undefined) context.recordedHole(hole);
      if (spans.push(span) % SLICE === 0) yield;
    }
    yield;
    if (context.problems.listed.some(({ code }) => code === REFUSED)) return;
    if (spans.length === 0) {
      if (context.problems.listed.length === 0) context.error('this trace has no spans');
      return;
    }
    warnOfUnknownStatuses(spans, context);
    const { groups, traces: spansOfTraces, repeated, linkHoleOf } = yield* groupTraces(spans);
    const holesOf = (group: readonly Span[]): string[] =>
      [...truncatedTraceNotes(group), linkHoleOf(group[0]!.trace)].filter((hole) => hole !== undefined);
    const addTraceHoles = (group: readonly Span[]): void => {
      const holes = holesOf(group);
      if (holes.length > 0) addHoles(holes, statedTraceHoles(group), context);
    };
    const allLogs = yield* withoutResentLogs(logsOf(value));
    if (options.onSpans !== undefined) {
      const traces = yield* listTraces(groups, allLogs);
      return options.onSpans({ traces, logs: allLogs, problems: [...context.problems.listed], holesOf });
    }
    const listed = groups.length > 1 ? yield* listTraces(groups, allLogs) : undefined;
    const ordered = listed?.map((trace) => trace.spans) ?? groups;
    const labels = listed?.slice(0, MAX_GROUPS).map(({ summary }) => traceLabel(summary));
    const named = options.part === undefined ? undefined : groupsOfReference(ordered.map(traceIdsOf), options.part);
    const choice = requestedTrace(ordered, options.trace, named, labels, context);
    if (choice === undefined) return;
    const reason = listed && notAnalyzedText([choice.index, ...(named ?? [])].map((index) => listed[index]!));
    if (reason !== undefined) return context.error(reason);
    const chosen = choice.spans;
    const fileHoles = { holes: [...context.holes()], recordedHoles: context.builder.trace.recordedHoles };
    const filePart: FilePart = {
      ...tracePart(ordered, choice.index, chosen),
      read: (part) =>
        readAgain(source, { ...options, execution: 1, trace: undefined, part }, spans, allLogs, fileHoles),
    };
    if (listed !== undefined && named !== undefined && named.length > 1) {
      setFacts(context.builder.trace, { filePart: togetherPart(filePart, options.part!) });
      const requests = named.map((index) => listed[index]!);
      for (const request of requests) addTraceHoles(request.spans);
      const holes = context.holes();
      return yield* mapTogether(requests, context.builder, { others: listed, holes, onHole: context.hole });
    }
    const earlierInput = memoize<void, { spans: Span[]; logs: Log[]; isWholeFile: boolean }>(() => {
      const earlier = earlierGroupOf(chosen[0]!.trace, spansOfTraces);
      const ids = new Set(traceIdsOf(earlier));
      const isWholeFile = ids.size === spansOfTraces.size;
      return { spans: earlier, logs: logsIn(ids, isWholeFile), isWholeFile };
    });
    setFacts(context.builder.trace, { filePart: { ...filePart, wasJoined: () => earlierInput().isWholeFile } });
    const traces = new Set<string>();
    const tops: Span[] = [];
    yield* inRanges(chosen.length, (from, to) => {
      for (const span of chosen.slice(from, to)) {
        traces.add(span.trace);
        if (span.parent === undefined) tops.push(span);
      }
    });
    const title = options.fileName ?? '';
    if (title === '' || groups.length > 1)
      context.builder.describe({
        title: [title, traceGroupName(chosen, rootOf(tops))].filter((part) => part !== '').join(': '),
      });
    yield;
    // A log record without a trace id is ambiguous if there are several groups.
    const logsIn = (ids: ReadonlySet<string>, isOnlyGroup: boolean): Log[] =>
      allLogs.filter(({ trace }) => (trace === undefined ? isOnlyGroup : ids.has(trace)));
    const logs = logsIn(traces, groups.length === 1);
    yield;
    addTraceHoles(chosen);
    const notes = yield* mapSpans(chosen, context.builder, {
      holes: context.holes(),
      onHole: context.hole,
      logs,
      explain: { others: listed ?? [] },
      earlierInput,
      asRecorded: options.times === 'recorded',
      onClocks: context.clocksDiffer,
      byService: options.lanes === 'services',
      onInstances: context.lanesDiffer,
    });
    for (const note of notes) context.note(note);
    if (groups.length > MAX_GROUPS)
      context.note(
        `The file has ${grouped(groups.length)} traces; the first ${grouped(MAX_GROUPS)} are listed, and the search finds all.`,
      );
    if (repeated > 0)
      context.note(`${countText(repeated, 'span')} there twice; ${repeated === 1 ? 'it counts' : 'they count'} once.`);
  });
}

function* withoutResentLogs(logs: readonly Log[]): Generator<void, Log[]> {
  const resends = createResendFilter();
  const kept: Log[] = [];
  yield* inRanges(logs.length, (from, to) => {
    for (const log of logs.slice(from, to)) if (resends.isNew(log)) kept.push(log);
  });
  return kept;
}

function addHoles(holes: readonly string[], recorded: readonly string[], { hole, recordedHole }: ReadContext): void {
  for (const text of holes) (recorded.includes(text) ? recordedHole : hole)(text);
}

/** Builds a trace from the records that an earlier reader has parsed. */
function readAgain(
  source: string,
  options: SpanReadOptions,
  spans: readonly Span[],
  logs: readonly Log[],
  { holes, recordedHoles }: Pick<Trace, 'holes' | 'recordedHoles'>,
): TraceReader {
  const spansOf = (_: Uint8Array, context: ReadContext): readonly Span[] => {
    addHoles(holes, recordedHoles ?? [], context);
    return spans;
  };
  return readAll(
    createSpansReader(source, options, bytesInput(), spansOf, () => logs),
    '',
  );
}

/**
 * `named` are the groups of the requested part. `labels` is undefined if the file has one trace. Reports an error if the
 * file lacks the requested one.
 */
function requestedTrace(
  groups: readonly (readonly Span[])[],
  trace: string | undefined,
  named: readonly number[] | undefined,
  labels: readonly string[] | undefined,
  context: ReadContext,
): ChosenTrace | undefined {
  const numbered = labels === undefined ? 0 : context.selectExecution(labels, groups.length);
  const index = named === undefined ? numbered : (named[0] ?? 0);
  if (trace === undefined && index > 0) return groups[index] && { index, spans: groups[index] };
  const chosen = chooseTrace(groups, trace);
  if (chosen === undefined) context.error(`there is no trace "${trace!}"; \`faultline explain --json\` lists the IDs`);
  return chosen;
}

function warnOfUnknownStatuses(spans: readonly Span[], context: ReadContext): void {
  const unknown = spans.filter(({ unknownStatus }) => unknownStatus !== undefined);
  const [first] = unknown;
  if (first === undefined) return;
  const others = unknown.length > 1 ? ` (${grouped(unknown.length)} spans have an unknown status)` : '';
  context.warning(
    `span ${first.id} has the unknown status ${truncatedLine(first.unknownStatus!, MAX_STATUS_CHARS)}${others}; ` +
      'it counts as unset, so a failure may be missing from the findings',
  );
}
