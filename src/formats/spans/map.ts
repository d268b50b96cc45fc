/** Converts one group of spans to a trace with lanes, messages and work, and corrects and reports clock skew. */
import type { TraceBuilder } from '../../trace/builder';
import { setOriginFacts } from '../../trace/trace';
import type { TraceClock } from '../../trace/trace';
import { countText, grouped } from '../../base/wording/count';
import { inRanges } from '../../base/job';
import { formatTime } from '../../base/wording/time';
import { searchTextOf } from '../../span-analysis/lists/trace-search';
import type { Explained, OtherTrace } from '../../trace/span-report/explained';
import { analyzeSpans, explainSpans } from '../../span-analysis/analyze';
import { gapOfFile } from '../../span-analysis/overlaps/gaps';
import { overlapsOf } from '../../span-analysis/overlaps/overlaps';
import { overlapLinesOf } from '../../span-analysis/overlaps/report-lines';
import { compareWithTypical } from '../../span-analysis/trace-list';
import type { ListedTrace } from '../../span-analysis/trace-list';
import type { LaneClock } from '../../spans/clocks';
import { lanesInCallOrder } from './call-order';
import { addEvents } from './events';
import type { LaneLog, LanePause } from './collect-rows';
import { laneLabel } from '../../spans/lanes';
import type { Lanes } from '../../spans/lanes';
import { START_PRECISION_NS, linkSpans } from '../../spans/link-spans';
import type { LinkOptions } from '../../spans/link-spans';
import { messagesOf } from './messages';
import type { Messages } from './messages';
import type { Explanation } from '../../trace/span-report/explanation';
import { radixSortRows } from '../../base/structures/radix-sort';
import type { Log, Process, Span, SpanIds } from '../../spans/span';

const MAX_SPANS = 300_000;
const MAX_EVENTS = 5_000_000;
const SLICE = 50_000;

/** All parts of a file share these, so a search reads each trace once. */
const otherTraces = new WeakMap<readonly ListedTrace[], readonly OtherTrace[]>();

/** A pause of a process, observed externally, for example by a debugger. Without `to` it is still paused. */
export interface Pause {
  readonly of: (process: Process) => boolean;
  /** Nanoseconds after the origin. */
  readonly from: number;
  readonly to?: number;
}

export interface MapOptions extends LinkOptions {
  readonly pauses?: readonly Pause[];
  /** Attaches the analysis of the spans to the trace, after its last event. `others` are compared with one request. */
  readonly explain?: { readonly others: readonly ListedTrace[]; readonly hasSeveralRequests?: true } | undefined;
  /** Default: `linkSpans`. */
  readonly link?: typeof linkSpans;
  readonly countedTraces?: Explained['countedTraces'];
  /** What the input lacks. The analysis carries it. */
  readonly holes?: readonly string[];
  /** Receives a further hole if the spans exceed a limit. */
  readonly onHole?: (text: string) => void;
  /** Keeps each lane's recorded times, even if a message then arrives before it was sent. */
  readonly asRecorded?: boolean;
  /** Called before the first event if any service has several instances or agents. */
  readonly onInstances?: () => void;
  /** Called before the first event if clock skew of a millisecond or more was detected. */
  readonly onClocks?: () => void;
}

/** Adds the spans to the trace in slices of a few milliseconds, and returns the notes for the user. */
export function* mapSpans(
  all: readonly Span[],
  builder: TraceBuilder,
  {
    asRecorded = false,
    byService = false,
    countedTraces,
    explain,
    holes: inputHoles = [],
    link = linkSpans,
    logs = [],
    onClocks,
    onHole,
    onInstances,
    pauses = [],
  }: MapOptions = {},
): Generator<void, readonly string[]> {
  const notes: string[] = [];
  const holes = [...inputHoles];
  const addHole = (text: string): void => {
    holes.push(text);
    onHole?.(text);
  };
  const spans = all.length <= MAX_SPANS ? all : yield* earliestSpans(all);
  if (spans !== all) addHole(`The trace has ${all.length} spans; the first ${MAX_SPANS} are shown.`);
  const linked = yield* link(spans, { logs, byService });
  const { ids, lanes, pairs, clockOffset } = linked;
  const { shifted, inconsistent } = linked.clocks;
  if (lanes.hasInstances) onInstances?.();
  const messages = yield* messagesOf(linked);
  yield;
  for (const { name, inferred, label } of lanes.lanes) builder.node(name, inferred ? 'inferred' : undefined, label);
  const order = lanesInCallOrder(linked, messages.messages);
  if (order.some((lane, position) => lane !== position))
    builder.describe({ show: { lanes: order.map((lane) => lanes.lanes[lane]!.name) } });
  const reportedClocks = shifted.filter(({ offset }) => asRecorded || Math.abs(offset) >= START_PRECISION_NS);
  if (reportedClocks.length > 0) onClocks?.();
  if (shifted.length > 0 && !asRecorded) builder.describe({ clocks: headerClocks(shifted, lanes) });
  const { delayed, events, keys } = yield* addEvents(
    spans,
    lanes,
    pairs,
    messages,
    {
      clockOffset: asRecorded ? () => 0 : clockOffset,
      asRecorded,
      maxRows: MAX_EVENTS,
      precision: START_PRECISION_NS,
      pauses: pausesOf(pauses, spans, lanes),
      logs: laneLogs(logs, ids, lanes),
    },
    builder,
  );
  if (builder.trace.length >= MAX_EVENTS) addHole(`Only the first ${grouped(MAX_EVENTS)} events are shown.`);
  notes.push(...messages.notes);
  for (const clock of reportedClocks) notes.push(clockNote(clock, lanes, asRecorded));
  if (inconsistent.length > 0)
    notes.push(
      `The clock of ${inconsistent.map((lane) => laneLabel(lanes.lanes[lane]!)).join(', ')} was changed during the recording, or drifts; it is drawn as recorded.`,
    );
  if (delayed > 0 && !asRecorded)
    notes.push(`${countText(delayed, 'event')} with a time before that of the cause; drawn later.`);
  const missingCount = messages.missing.length;
  if (missingCount > 0)
    notes.push(
      `${countText(missingCount, 'span')} missing: ${missingCount === 1 ? 'it is' : 'they are'} named as parent and not in the file.`,
    );
  const untimed = spans.filter(({ start }) => start === undefined).length;
  if (untimed > 0) notes.push(`${countText(untimed, 'span')} without a time.`);
  if (explain !== undefined && spans.length > 0) {
    yield;
    const { explanation, detail } = yield* explainSpans(linked, events);
    const comparison = yield* compareWithTypical(explanation, comparableTraces(explain));
    const others = otherTracesOf(explain.others);
    setOriginFacts(builder.trace, {
      kind: 'spans',
      explained: {
        explanation: { ...explanation, comparison, holes, keys, ...formerLanesOf(messages) },
        detail,
        others,
        overlaps: {
          of: (span) => overlapsOf(spans, span, explain.others, gapOfFile(holes)),
          lines: () => overlapLinesOf(spans, explanation, explain.others, gapOfFile(holes)),
        },
        idOf: (span) => spans[span]!,
        countedTraces,
      },
    });
  }
  return notes;
}

function formerLanesOf({ formerLanes }: Messages): Pick<Explanation, 'formerLanes'> {
  return formerLanes.size === 0 ? {} : { formerLanes: Array.from(formerLanes, ([id, lane]) => ({ id, lane })) };
}

function comparableTraces({ others, hasSeveralRequests }: NonNullable<MapOptions['explain']>): readonly ListedTrace[] {
  return hasSeveralRequests ? [] : others;
}

function otherTracesOf(listed: readonly ListedTrace[]): readonly OtherTrace[] {
  if (!otherTraces.has(listed)) otherTraces.set(listed, listed.map(otherTraceOf));
  return otherTraces.get(listed)!;
}

function otherTraceOf({ summary, spans, logs = [] }: ListedTrace): OtherTrace {
  let text: string | undefined;
  return {
    summary,
    analyze: () => analyzeSpans(spans),
    searchText: () => (text ??= searchTextOf(summary, spans, logs)),
  };
}

function* earliestSpans(spans: readonly Span[]): Generator<void, readonly Span[]> {
  const { length } = spans;
  const t = new Float64Array(length);
  for (let i = 0; i < length; i++) {
    t[i] = spans[i]!.start ?? 0;
    if (i % SLICE === 0) yield;
  }
  const order = yield* radixSortRows({ length, t, rank: new Uint32Array(length) });
  const earliest: Span[] = [];
  yield* inRanges(MAX_SPANS, (from, to) => {
    for (let n = from; n < to; n++) earliest.push(spans[order[n]!]!);
  });
  return earliest;
}

/** Places each log record on the lane of its span, or else of its process. */
function laneLogs(logs: readonly Log[], ids: SpanIds, lanes: Lanes): LaneLog[] {
  return logs.map(({ trace, span: spanId, process, at, text, fields }) => {
    const span = trace === undefined || spanId === undefined ? -1 : ids.first(trace, spanId);
    return { at, text, fields, span, lane: span < 0 ? lanes.ofProcess(process) : lanes.of[span]! };
  });
}

/** Returns the pauses of the processes that have a lane. */
function pausesOf(pauses: readonly Pause[], spans: readonly Span[], { of }: Lanes): LanePause[] {
  return pauses.flatMap(({ of: matches, from, to }) => {
    const span = spans.findIndex(({ process }) => matches(process));
    return span < 0 ? [] : [{ lane: of[span]!, from, ...(to === undefined ? {} : { to }) }];
  });
}

function headerClocks(shifted: readonly LaneClock[], { lanes }: Lanes): { readonly [node: string]: TraceClock } {
  return Object.fromEntries(
    shifted.map(({ lane, offset, min, max }) => {
      const uncertainty = Math.min(Math.max(offset - min, max - offset), Number.MAX_SAFE_INTEGER);
      return [
        lanes[lane]!.name,
        {
          offset: Math.round(offset / 1000),
          ...(Number.isFinite(min) && Number.isFinite(max) ? { uncertainty: Math.round(uncertainty / 1000) } : {}),
        },
      ];
    }),
  );
}

/** Returns the note for the user about a shifted clock. */
function clockNote({ lane, offset, min, max }: LaneClock, { lanes }: Lanes, asRecorded: boolean): string {
  const duration = (ns: number): string => formatTime(Math.round(Math.abs(ns) / 1000));
  const [near, far] = offset < 0 ? [max, min] : [min, max];
  const isBounded = Number.isFinite(min) && Number.isFinite(max);
  const direction = (ns: number): string => (ns < 0 ? 'behind' : 'ahead');
  const span =
    near * far < 0
      ? `${duration(near)} ${direction(near)} to ${duration(far)} ${direction(far)}`
      : `${duration(near)} to ${duration(far)}`;
  const range = isBounded ? ` (${span})` : '';
  const drawn = asRecorded
    ? 'times are drawn as recorded'
    : `its events are drawn that much ${offset < 0 ? 'later' : 'earlier'}`;
  return `The clock of ${laneLabel(lanes[lane]!)} is ${isBounded ? '' : 'at least '}${duration(offset)} ${offset < 0 ? 'behind' : 'ahead of'} that of ${laneLabel(lanes[0]!)}${range}; ${drawn}.`;
}
