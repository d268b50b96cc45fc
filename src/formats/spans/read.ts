/**
 * Reader for span formats. It converts the file to spans, maps one group of traces, and lists the others as executions.
 */
import { setFacts } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { countText, grouped } from '../../base/wording/count';
import { truncatedLine } from '../../base/wording/text';
import { inRanges } from '../../base/job';
import { notAnalyzedText, traceLabel } from '../../trace/span-report/text';
import { createIdentifierSearch } from '../../span-analysis/follow/identifier-search';
import { resolveIdentifier } from '../../span-analysis/follow/look-up';
import { listOnlyTrace, listTraces } from '../../span-analysis/trace-list';
import type { ListedTrace } from '../../span-analysis/trace-list';
import { readAll } from '../format';
import type { ReadOptions, TraceReader } from '../format';
import type { JsonStream } from '../io/json-stream';
import { bytesInput, createReader } from '../io/reader';
import type { Input, ReadContext } from '../io/reader';
import { statedFileHole, statedTraceHoles, truncatedTraceNotes } from './truncated-trace';
import { countedTracesOf } from '../../old-forms/span-position/counted-trace';
import { mapSpans } from './map';
import { createResendFilter } from '../../spans/resent-logs';
import { traceGroupName, groupTraces } from '../../spans/trace-groups';
import type { TraceGroups } from '../../spans/trace-groups';
import type { Log, Span } from '../../spans/span';
import { togetherReference } from '../../trace/file-parts';
import type { FilePart } from '../../trace/file-parts';
import type { Identifier } from '../../trace/identifier';
import { chooseTrace } from './span-file';
import type { ChosenTrace, SpanFile } from './span-file';
import { MAX_FILE_SPANS, TOO_MANY_SPANS } from './span-limit';
import { mapTogether } from './together/map-together';
import { requestLaneTraceOf } from '../../old-forms/span-position/request-lane-trace';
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
  /** An identifier as a user gives it. Its first requests are read, in place of `part`. */
  readonly follow?: string | undefined;
  /** The identifier for which the user has opened `part`. */
  readonly followed?: Identifier | undefined;
  /** Receives the content of the file. The reader then builds no events, and its problems are no longer meaningful. */
  readonly onSpans?: (file: SpanFile) => void;
}

/** What all parts of a file have in common. `listed` and `labels` are undefined if it has one trace. */
interface ParsedSpans extends TraceGroups {
  readonly source: string;
  readonly logs: readonly Log[];
  readonly listed: readonly ListedTrace[] | undefined;
  readonly labels: readonly string[] | undefined;
  /** The groups in the order of `listed`. */
  readonly ordered: readonly (readonly Span[])[];
  /** The IDs of the traces in each of `ordered`. */
  readonly traceIds: readonly (readonly string[])[];
}

/** `ownNotes` are the notes that are about the part, and not about its file. */
const partsOfTraces = new WeakMap<
  Trace,
  { readonly recording: ParsedSpans; readonly options: SpanReadOptions; readonly ownNotes: ReadonlySet<string> }
>();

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
    const traceGroups = yield* groupTraces(spans);
    const { groups } = traceGroups;
    const logs = yield* withoutResentLogs(logsOf(value));
    if (options.onSpans !== undefined) {
      const isOneReport = options.reportOnly === true && traceGroups.traces.size === 1;
      const traces = yield* isOneReport ? listOnlyTrace(groups[0]!, logs) : listTraces(groups, logs);
      const holesOf = (group: readonly Span[]): string[] => holesOfGroup(group, traceGroups);
      return options.onSpans({ traces, logs, problems: [...context.problems.listed], holesOf });
    }
    const listed = groups.length > 1 ? yield* listTraces(groups, logs) : undefined;
    const labels = listed?.slice(0, MAX_GROUPS).map(({ summary }) => traceLabel(summary));
    const ordered = listed?.map((trace) => trace.spans) ?? groups;
    const traceIds = ordered.map(traceIdsOf);
    yield* readPart({ ...traceGroups, source, logs, listed, labels, ordered, traceIds }, options, context);
  });
}

/**
 * Returns a reader that needs no input, and builds another part of the file of a trace from its parsed spans. `missing`
 * are the notes of the trace's reader. Undefined if the trace has no spans.
 */
export function otherPartReader(
  trace: Trace,
  missing: readonly string[],
  part: string,
  followed?: Identifier,
): TraceReader | undefined {
  const earlier = partsOfTraces.get(trace);
  if (earlier === undefined) return undefined;
  const { recording, ownNotes } = earlier;
  const options = { ...earlier.options, execution: 1, trace: undefined, follow: undefined, part, followed };
  const ofFile = missing.filter((note) => !ownNotes.has(note));
  const { holes, recordedHoles = [] } = trace;
  return createReader(recording.source, options, bytesInput(), function* read(_, context) {
    for (const note of ofFile)
      if (holes.includes(note)) addHoles([note], recordedHoles, context);
      else context.note(note);
    yield* readPart(recording, options, context);
  });
}

function readPart(recording: ParsedSpans, options: SpanReadOptions, context: ReadContext): Generator<void, void> {
  const ownNotes = new Set<string>();
  const ofFile = new Set(context.holes());
  const noting =
    (add: (text: string) => void) =>
    (text: string): void => {
      if (!ofFile.has(text)) ownNotes.add(text);
      add(text);
    };
  partsOfTraces.set(context.builder.trace, { recording, options, ownNotes });
  const [note, hole, recordedHole] = [noting(context.note), noting(context.hole), noting(context.recordedHole)];
  return mapPart(recording, options, { ...context, note, hole, recordedHole });
}

function* mapPart(recording: ParsedSpans, options: SpanReadOptions, context: ReadContext): Generator<void, void> {
  const { groups, traces: spansOfTraces, repeated, logs: allLogs, listed, labels, ordered, traceIds } = recording;
  const addTraceHoles = (group: readonly Span[]): void => {
    const holes = holesOfGroup(group, recording);
    if (holes.length > 0) addHoles(holes, statedTraceHoles(group), context);
  };
  const wanted = options.follow === undefined ? options : yield* followedPart(options.follow, recording, context);
  if (wanted === undefined) return;
  const { part, followed } = wanted;
  const named = part === undefined ? undefined : groupsOfReference(traceIds, part);
  const choice = requestedTrace(ordered, options.trace, named, labels, context);
  if (choice === undefined) return;
  const reason = listed && notAnalyzedText([choice.index, ...(named ?? [])].map((index) => listed[index]!));
  if (reason !== undefined) return context.error(reason);
  const chosen = choice.spans;
  const { trace: drawn } = context.builder;
  const filePart: FilePart = {
    ...tracePart(traceIds, choice.index, chosen),
    identifiers: listed && createIdentifierSearch(listed),
    read: (reference) => readAll(otherPartReader(drawn, drawn.holes, reference)!, ''),
  };
  if (listed !== undefined && named !== undefined && named.length > 1) {
    setFacts(context.builder.trace, { filePart: togetherPart(filePart, part!) });
    const requests = named.map((index) => listed[index]!);
    for (const request of requests) addTraceHoles(request.spans);
    const holes = context.holes();
    const notes = yield* mapTogether(requests, context.builder, {
      others: listed,
      followed,
      countedTraces: requestLaneTraceOf(requests),
      holes,
      onHole: context.hole,
    });
    return notes.forEach(context.note);
  }
  const countedTraces = countedTracesOf(chosen, spansOfTraces, allLogs);
  const wasJoined = (): boolean => countedTraces().some(({ isWholeFile }) => isWholeFile);
  setFacts(context.builder.trace, { filePart: { ...filePart, wasJoined } });
  const traces = new Set<string>();
  yield* inRanges(chosen.length, (from, to) => {
    for (const span of chosen.slice(from, to)) traces.add(span.trace);
  });
  const title = options.fileName ?? '';
  if (title === '' || groups.length > 1)
    context.builder.describe({
      title: [title, traceGroupName(chosen)].filter((part) => part !== '').join(': '),
    });
  yield;
  // A log record without a trace id is ambiguous if there are several groups.
  const logs = allLogs.filter(({ trace }) => (trace === undefined ? groups.length === 1 : traces.has(trace)));
  yield;
  addTraceHoles(chosen);
  const notes = yield* mapSpans(chosen, context.builder, {
    holes: context.holes(),
    onHole: context.hole,
    logs,
    explain: { others: listed ?? [] },
    countedTraces,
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
}

/** Returns the reference to the first requests of an identifier, or reports why there is none. */
function* followedPart(
  typed: string,
  recording: ParsedSpans,
  context: ReadContext,
): Generator<void, Pick<SpanReadOptions, 'part' | 'followed'> | undefined> {
  const all = recording.listed ?? (yield* listTraces(recording.groups, recording.logs));
  const identifier = yield* resolveIdentifier(typed, all);
  if (typeof identifier === 'string') return void context.error(identifier);
  const { traces } = yield* createIdentifierSearch(all).follow(identifier);
  // A shared page has the notes, so this one has no value.
  if (traces.length === 1) context.note('Only one request records the identifier.');
  return { part: togetherReference(traces), followed: identifier };
}

function holesOfGroup(group: readonly Span[], { linkHoleOf }: TraceGroups): string[] {
  return [...truncatedTraceNotes(group), linkHoleOf(group[0]!.trace)].filter((hole) => hole !== undefined);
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
