/** A space-time diagram cannot show alternatives, so each execution of a sequence diagram gets its own page. */
import { countText, grouped } from '../../base/wording/count';
import { parseLocationHeading } from '../../notes/user/location-heading';
import type { PinnedNote } from '../../rpc/messages';
import { diagramOriginOf, sameEventIn } from '../../trace/authored-diagram';
import type { AuthoredExecution } from '../../trace/authored-diagram';
import { find } from '../../trace/match';
import { shownEventCaption } from '../../trace/story/shown-caption';
import type { Trace } from '../../trace/trace';
import type { Page } from '../deck';
import type { LoadedRun } from '../../workspace/environment';
import {
  filePartOf,
  referenceOf,
  relationTo,
  spanPartOf,
  togetherNotesOf,
  togetherPartOf,
  traceReference,
  tracesOfReference,
  withoutOtherParts,
} from '../../trace/file-parts';
import { explainedOf } from '../../trace/span-report/explained';
import { pinReaderNote } from '../../notes/user/pins';
import { headingWithPart } from '../../notes/user/part-heading';
import { pinReaderNotes } from '../../workspace/runs/reader-notes';
import { splitSpans } from '../../notes/user/span-heading';

/** The limits of one diagram's pages. */
const MAX_PAGES = 20;
const MAX_EVENTS = 10_000;
/** The max number of names in the sentence about omitted executions or diagrams. */
const MAX_NAMED = 30;
/** The other traces of a file are named worst first, and their ids are long. */
const MAX_NAMED_PARTS = 5;
const GUESS = 'This combination of branches is a guess';

/** Returns the first execution of a run's diagram that has events. Returns a run of another format unchanged. */
export function firstExecution(loaded: LoadedRun): LoadedRun {
  const { executions = [] } = diagramOriginOf(loaded.trace)?.diagram ?? {};
  const first = executions.length > 1 ? executions.find(({ trace }) => trace().length > 0) : undefined;
  return first === undefined ? loaded : inExecution(loaded, first);
}

/** Returns another execution of the same file, with the readers' notes on its events. */
export function inExecution(loaded: LoadedRun, execution: AuthoredExecution): LoadedRun {
  const { executionNotes } = diagramOriginOf(loaded.trace)!;
  const trace = execution.trace();
  const missing = (loaded.missing ?? []).filter((note) => !executionNotes.includes(note));
  return {
    trace,
    notes: loaded.notes.map((note) => movedNote(note, loaded.trace, trace)),
    problems: loaded.problems,
    missing: execution.exitNote === undefined ? missing : [...missing, execution.exitNote],
  };
}

/** Returns the span trace of the same file that a reference names, with the readers' notes on its events. */
export function inSpanTrace(loaded: LoadedRun, reference: string): LoadedRun {
  if (relationTo(loaded.trace, reference) !== 'other') return loaded;
  const { trace, missing } = spanPartOf(loaded.trace)!.read!(reference);
  const notes = loaded.notes.map((note) => {
    // A note of another part is pinned again too, because its event is an index into the former trace.
    if (note.event < 0 && relationTo(trace, note.part) !== 'own' && note.spans === undefined) return note;
    const parsed = parseLocationHeading(note.pin ?? '');
    const { place } = splitSpans(note.spans ?? '', parsed.ok ? parsed.place : {});
    const caption = note.writtenAt ?? '';
    const heading = note.part === undefined ? caption : headingWithPart(caption, note.part);
    return pinReaderNote({ ...note, place, heading }, trace);
  });
  return { trace, notes, missing, problems: loaded.problems };
}

/** Returns a run and the further executions of its diagram that get a page. The first names all others. */
export function executionsToShow(run: LoadedRun, showsAll: boolean, isInFolder = false): [LoadedRun, ...LoadedRun[]] {
  const origin = diagramOriginOf(run.trace);
  if (origin === undefined && showsAll) return withAnnotatedRequests(run, isInFolder);
  const loaded = withOwnNotes(run, showsAll);
  if (origin === undefined) return [loaded];
  const further: LoadedRun[] = [];
  const omitted: string[] = [];
  let eventCount = loaded.trace.length;
  for (const execution of origin.diagram.executions.filter((each) => each !== origin.execution)) {
    const hasRoom = showsAll && further.length + 1 < MAX_PAGES && eventCount < MAX_EVENTS;
    if (hasRoom && execution.trace().length > 0) {
      further.push(inExecution({ ...loaded, missing: [] }, execution));
      eventCount += execution.trace().length;
    } else omitted.push(`execution ${execution.number} (${execution.name}${hasRoom ? ', without messages' : ''})`);
  }
  for (const other of origin.diagrams)
    if (showsAll && other !== origin.diagram) omitted.push(`diagram “${other.name}”`);
  // The first page keeps the notes that have no event on any page.
  const isOnFurtherPage = (index: number): boolean => further.some(({ notes }) => notes[index]!.event >= 0);
  const notes = loaded.notes.filter(({ event }, index) => event >= 0 || !isOnFurtherPage(index));
  return [
    { ...loaded, notes, missing: [...(loaded.missing ?? []), ...omissionOf(omitted)] },
    ...further.map((run) => ({ ...run, notes: run.notes.filter(({ event }) => event >= 0) })),
  ];
}

/**
 * Returns a recording, and each included diagram of several requests that has one of its requests and a note. In the
 * export of a folder, the author has chosen no request, so all annotated ones replace a first request without notes.
 */
function withAnnotatedRequests(run: LoadedRun, isInFolder: boolean): [LoadedRun, ...LoadedRun[]] {
  const isWanted = (note: PinnedNote): boolean =>
    isInFolder && spanPartOf(run.trace) !== undefined
      ? withoutOtherParts([note], run.trace).length === 0
      : togetherNotesOf([note], run.trace) !== undefined;
  const further: LoadedRun[] = [];
  const declined: PinnedNote[] = [];
  let { notes } = run;
  while (run.includesDiagram !== undefined && further.length + 1 < MAX_PAGES) {
    const annotated = notes.find(isWanted);
    if (annotated === undefined) break;
    const drawn = inSpanTrace({ ...run, notes }, annotated.part!);
    const isOwn = ({ part }: PinnedNote): boolean => part === annotated.part || relationTo(drawn.trace, part) === 'own';
    const own = drawn.notes.filter(isOwn);
    const together = explainedOf(drawn.trace)?.explanation.together;
    const isIncluded = together ? run.includesDiagram({ together, noteCount: own.length }) : isInFolder;
    if (isIncluded) further.push({ ...drawn, notes: own, isSample: run.isSample });
    else declined.push(...notes.filter(isOwn));
    notes = notes.filter((note) => !isOwn(note));
  }
  const rest = [...notes, ...declined];
  const replacement = isInFolder && withoutOtherParts(rest, run.trace).length === 0 ? further.shift() : undefined;
  const first = withOwnNotes({ ...(replacement ?? run), notes: [...(replacement?.notes ?? []), ...rest] }, true);
  return [{ ...first, missing: [...(first.missing ?? []), ...omittedParts(first.trace, further)] }, ...further];
}

export function pageExecutionOf(trace: Trace): Page['execution'] {
  const origin = diagramOriginOf(trace);
  if (origin?.execution === undefined || origin.diagram.executions.length === 1) return undefined;
  const { number, name, isGuess } = origin.execution;
  // The numbers count through all diagrams of a file.
  const total = origin.diagrams.length === 1 ? ` of ${grouped(origin.diagram.executions.length)}` : '';
  return { number, conditions: name, line: `Execution ${number}${total}${isGuess ? ` · ${GUESS}` : ''}` };
}

/** Returns a page and those of its further executions, each with its conditions in its title. */
export function withExecutions(first: Page, further: readonly Page[] = []): Page[] {
  if (first.execution === undefined) return [first, ...further];
  return [first, ...further].map((page) => ({ ...page, title: `${first.title}: ${page.execution!.conditions}` }));
}

/** Omits the notes on the file's other diagrams or traces. The page of a whole file reports them. */
function withOwnNotes(loaded: LoadedRun, isWholeFile: boolean): LoadedRun {
  const notes = withoutOtherParts(loaded.notes, loaded.trace);
  const count = loaded.notes.length - notes.length;
  if (count === 0) return loaded;
  const others = diagramOriginOf(loaded.trace) === undefined ? 'traces' : 'diagrams';
  const omitted = isWholeFile ? [`${countText(count, 'note')} on other ${others} of this file`] : [];
  return { ...loaded, notes, missing: [...(loaded.missing ?? []), ...omissionOf(omitted)] };
}

/** Names the other traces or executions of a file. A trace is named by its id, which reveals nothing of its request. */
function omittedParts(trace: Trace, further: readonly LoadedRun[] = []): string[] {
  const drawn = [{ trace }, ...further].flatMap((run) => tracesOfReference(referenceOf(run.trace)));
  const traces = explainedOf(trace)?.others?.flatMap(({ summary }) => {
    if (drawn.includes(summary.trace)) return [];
    const reference = traceReference(summary.trace);
    return relationTo(trace, reference) === 'other' ? `${reference}${summary.failed ? ' (failed)' : ''}` : [];
  });
  // The author has selected these requests, so the IDs of the unrelated ones tell the reader nothing.
  if (togetherPartOf(trace) !== undefined && traces?.length)
    return omissionOf([countText(traces.length, 'other trace')]);
  return omissionOf(traces ?? filePartOf(trace)?.otherLabels ?? [], MAX_NAMED_PARTS);
}

function omissionOf(names: readonly string[], maxNamed = MAX_NAMED): string[] {
  const rest = names.length > maxNamed ? `, and ${grouped(names.length - maxNamed)} more` : '';
  return names.length === 0 ? [] : [`Not shown: ${names.slice(0, maxNamed).join(', ')}${rest}.`];
}

/** A note keeps its event if it has one. Otherwise its rule may match in the other execution. */
function movedNote(note: PinnedNote, from: Trace, to: Trace): PinnedNote {
  if (relationTo(to, note.part) !== 'own') return { ...note, event: -1 };
  const { was, until: _, ...content } = note;
  const parsed = parseLocationHeading(note.pin ?? '');
  const place = parsed.ok ? parsed.place : {};
  const pinAgain = (heading: string): PinnedNote => pinReaderNotes([{ ...note, place, heading }], to, [])[0]!;
  if (note.heading !== undefined) return pinAgain(note.heading);
  // The note was not pinned in another diagram, where `writtenAt` replaced its step.
  if (relationTo(from, note.part) === 'other') return pinAgain(headingWithPart(note.writtenAt ?? '', note.part!));
  const { at, until } = place;
  if (at === undefined) return note;
  const isSameDiagram = diagramOriginOf(from)!.diagram === diagramOriginOf(to)!.diagram;
  const event = isSameDiagram && note.event >= 0 ? sameEventIn(to, from, note.event) : find(to, at);
  if (event < 0) return { ...content, event, was: was ?? `at “${shownEventCaption(from, note.event)}”` };
  const last = until === undefined ? -1 : find(to, until);
  return { ...content, event, ...(last > event && { until: last }) };
}
