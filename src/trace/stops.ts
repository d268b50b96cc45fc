/**
 * The stops of a run, and what each one shows. The editor and the player convert their run to a `Script`, and only
 * render the description. Steps are zero-based. `N` and `Q` are the caller's types for a note and a question.
 */
import { mergeHighlights } from './highlight';
import type { Highlight, StepHighlight } from './highlight';
import type { Sentence } from './sentence';

/** The choice of a reader who has skipped a question, or has not been asked. */
export const NO_CHOICE = -1;

const MIN_GUIDING_NOTES = 2;

export interface ScriptNote<N> {
  readonly note: N;
  /** A `note` is the author's text, and replaces the caption. A `card` is a reader's note. */
  readonly kind: 'note' | 'card';
  readonly step: number;
  /** The end of a note on a range. The note stays visible until that step. */
  readonly lastStep?: number;
  /** True for a note without an event, which the first stop of its step shows. */
  readonly isGeneral?: boolean;
  readonly highlight?: Highlight | undefined;
}

/** The location of a note in the events of a run. */
interface Pinned {
  /** -1 for a note on a lane or on the whole run, and for one whose event does not occur. */
  readonly event: number;
  readonly until?: number | undefined;
  readonly highlight?: Highlight | undefined;
}

/** How a view numbers its steps. */
interface Numbering {
  /** The step at which the run opens. */
  readonly first: number;
  /** The last step, if the run is a lesson or hides its outcome. */
  readonly ending?: number | undefined;
  stepOf(event: number): number;
}

export interface ScriptQuestion<Q> {
  readonly question: Q;
  readonly step: number;
  /** The step that decides a prediction. Undefined for a question that follows the result. */
  readonly decidingStep: number | undefined;
  /** True while the question waits for an answer or a skip. */
  readonly isOpen: boolean;
  /** The zero-based choice, or `NO_CHOICE`. */
  readonly choice: number;
  /** The subject of the setup. */
  readonly highlight?: Highlight | undefined;
}

/** The texts of a run at their steps, with the reader's answers. */
export interface Script<N, Q> {
  readonly first: number;
  readonly last: number;
  /** True for the original run of a lesson, in which each text is a stop. Other runs have one stop in a step. */
  readonly hasStops: boolean;
  readonly hasIntroduction: boolean;
  /** A lesson ends with its `rule`. With `result`, a stop that marks the result, if any, follows the last step. */
  readonly ending: 'rule' | 'result' | undefined;
  readonly notes: readonly ScriptNote<N>[];
  readonly questions: readonly ScriptQuestion<Q>[];
  /** The step of the verdict, or of the first violation. */
  readonly resultStep: number | undefined;
  readonly result?: Pick<Sentence, 'highlight'> | undefined;
}

/** The ending of a run without a rule. */
export interface ResultText<N> {
  readonly kind: 'result';
  /** The step of the result. */
  readonly step: number;
  /** The author's notes on that step, which follow the verdict. */
  readonly notes: readonly ScriptNote<N>[];
}

export type StopText<N, Q> =
  | { readonly kind: 'introduction' | 'caption' | 'ending' }
  | ResultText<N>
  | ScriptNote<N>
  | (ScriptQuestion<Q> & { readonly kind: 'question' });

/** The reader's position. */
export interface Place {
  readonly step: number;
  /** Selects one of the stops that share the step. Unlike an index, it stays valid when a note is added. */
  readonly key?: string | undefined;
}

export interface Stop<N, Q> extends Place {
  readonly key: string;
  /** In reading order. */
  readonly texts: readonly StopText<N, Q>[];
  readonly asked?: ScriptQuestion<Q>;
}

export interface StopDescription<N, Q> extends Stop<N, Q> {
  /** Its phrase is that of the verdict. The phrase of a note is marked in the note's text. */
  readonly highlight: StepHighlight;
  /** Whether the ring and the sentence of the result are visible while the future is hidden. */
  readonly showsResult: boolean;
  /** True up to the stop of the last prediction, regardless of its answer. */
  readonly hidesOutcome: boolean;
  /** True for the first stop, which can show the system. A question and a reader's note are about the lanes. */
  readonly isOpening: boolean;
}

/** Ascending step numbers. Undefined means that *Next* stops at every step. */
export type StopSteps = readonly number[] | undefined;

/** The key of the last stop of a run. */
export const END_KEY = 'end';

export function questionKey(index = 0): string {
  return `question ${index}`;
}

/**
 * Decides the steps of a note for all views. A note without an event belongs to the first step. If it is a reader's, it
 * can state the answer to a lesson's question, so it waits for the ending.
 */
export function scriptNoteOf<N extends Pinned>(note: N, kind: ScriptNote<N>['kind'], steps: Numbering): ScriptNote<N> {
  const { event, until = event, highlight } = note;
  if (event < 0 && kind === 'card' && steps.ending !== undefined) return { note, kind, highlight, step: steps.ending };
  if (event < 0) return { note, kind, highlight, step: steps.first, isGeneral: true };
  return { note, kind, highlight, step: steps.stepOf(event), lastStep: steps.stepOf(until) };
}

export function coversStep<N>(note: ScriptNote<N>, step: number): boolean {
  return note.step <= step && step <= (note.lastStep ?? note.step);
}

/** Whether a stop is the ending of a lesson. */
export function hasRule<N, Q>({ texts }: Stop<N, Q>): boolean {
  return texts.some(({ kind }) => kind === 'ending');
}

/** Whether a stop is the ending of a run that has no rule. */
export function isResultStop<N, Q>({ texts }: Stop<N, Q>): boolean {
  return texts.some(({ kind }) => kind === 'result');
}

/** Omits the notes on a range or on the whole run, because their subject is not the result. */
export function resultNotesOf<N, Q>({ notes, resultStep }: Script<N, Q>): ScriptNote<N>[] {
  const pinned = notes.filter(({ kind, isGeneral }) => kind === 'note' && isGeneral !== true);
  return pinned.filter(({ step, lastStep = step }) => step === resultStep && lastStep === step);
}

/** Describes any place, also a step between two stops. `event` is its current event. No picture depends on an answer. */
export function describeStop<N, Q>(script: Script<N, Q>, place: Place, event: number): StopDescription<N, Q> {
  const { stop, earlier, later } = locate(script, place);
  // A question on the result keeps the result's highlight, unless it has its own.
  const keepsHighlight = stop.asked !== undefined && !isPrediction(stop.asked) && stop.asked.highlight === undefined;
  const subject = keepsHighlight ? (earlier.at(-1) ?? stop) : stop;
  const hidesOutcome =
    script.questions.some((each) => isPrediction(each) && each.step > stop.step) ||
    [stop, ...later].some(({ asked }) => asked !== undefined && isPrediction(asked));
  return {
    ...stop,
    highlight: highlightOf(subject.texts, event, stop.key === END_KEY ? script.result : undefined),
    showsResult: !hidesOutcome && stop.step >= (resultStepOf(script) ?? Infinity),
    hidesOutcome,
    isOpening: stop.step === 0 && script.last > 0 && earlier.length === 0 && !stop.texts.some(needsLanes),
  };
}

function needsLanes<N, Q>(text: StopText<N, Q>): boolean {
  return text.kind === 'question' || (text.kind === 'card' && text.isGeneral !== true);
}

export function stopAt<N, Q>(script: Script<N, Q>, place: Place): Stop<N, Q> {
  return locate(script, place).stop;
}

/** Returns the stop of a step that shows readers' notes, or the open question that precedes it in that step. */
export function stopOfCards<N, Q>(script: Script<N, Q>, step: number): Stop<N, Q> | undefined {
  const hasCard = ({ texts }: Stop<N, Q>): boolean => texts.some(({ kind }) => kind === 'card');
  return stopsAt(script, step).find((stop) => stop.asked?.isOpen === true || hasCard(stop));
}

/** Outside a lesson, *Next* passes over steps only if the author's notes tell the story. */
export function stopStepsOf<N, Q>(script: Script<N, Q>): StopSteps {
  const written = script.notes.filter(({ kind, isGeneral }) => kind === 'note' && isGeneral !== true);
  return script.hasStops || written.length >= MIN_GUIDING_NOTES ? writtenSteps(script) : undefined;
}

/** Returns the stops of a lesson in order. For another run, it omits the steps that have only a caption. */
export function stopsOf<N, Q>(script: Script<N, Q>): Stop<N, Q>[] {
  return writtenSteps(script).flatMap((step) => stopsAt(script, step));
}

/** Returns the target of *Next* (1) or *Back* (-1), or undefined at that end of the run. */
export function adjacentStop<N, Q>(script: Script<N, Q>, place: Place, by: 1 | -1): Stop<N, Q> | undefined {
  const { earlier, later } = locate(script, place);
  const inStep = by > 0 ? later[0] : earlier.at(-1);
  if (inStep !== undefined) return inStep;
  const steps = stopStepsOf(script) ?? [place.step + by];
  const step = by > 0 ? steps.find((each) => each > place.step) : steps.findLast((each) => each < place.step);
  if (step === undefined || step < script.first || step > script.last) return undefined;
  return stopsAt(script, step).at(by > 0 ? 0 : -1);
}

/**
 * Returns the stop at which a move by one step ends early: an open question, the rest of a question's step, or the
 * end of the last step.
 */
export function stopBeforeNextStep<N, Q>(script: Script<N, Q>, place: Place): Stop<N, Q> | undefined {
  const { stop, later } = locate(script, place);
  if (stop.asked !== undefined) return later[0];
  return later.find(({ asked, key }) => asked?.isOpen === true || key === END_KEY);
}

function locate<N, Q>(
  script: Script<N, Q>,
  { step, key }: Place,
): { stop: Stop<N, Q>; earlier: Stop<N, Q>[]; later: Stop<N, Q>[] } {
  const stops = stopsAt(script, step);
  const stop = stops.find((each) => each.key === key) ?? defaultStop(stops);
  const index = stops.indexOf(stop);
  return { stop, earlier: stops.slice(0, index), later: stops.slice(index + 1) };
}

/**
 * A move by steps passes no open question. Otherwise it prefers the end of the run, and then a text. The stop of the
 * result is never the default, because it lacks the text of the last step.
 */
function defaultStop<N, Q>(stops: readonly Stop<N, Q>[]): Stop<N, Q> {
  if (stops.some(({ asked }) => asked?.isOpen)) return stops.find(({ asked }) => asked?.isOpen !== false)!;
  const end = stops.find((stop) => stop.key === END_KEY && !isResultStop(stop));
  return end ?? stops.find(({ asked }) => asked === undefined) ?? stops[0]!;
}

function writtenSteps<N, Q>(script: Script<N, Q>): number[] {
  const { first, last, notes, questions } = script;
  const steps = [first, ...[...notes, ...questions].map(({ step }) => step), resultStepOf(script) ?? last, last];
  return [...new Set(steps)].filter((step) => step >= first && step <= last).sort((a, b) => a - b);
}

/** A result would answer a later prediction, so it waits for the step that decides that prediction. */
function resultStepOf<N, Q>({ resultStep, questions }: Script<N, Q>): number | undefined {
  if (resultStep === undefined) return undefined;
  const later = questions.filter(({ step }) => step > resultStep);
  return Math.max(resultStep, ...later.flatMap(({ decidingStep }) => decidingStep ?? []));
}

function isPrediction<Q>({ decidingStep }: ScriptQuestion<Q>): boolean {
  return decidingStep !== undefined;
}

/** Returns at least one stop. A prediction precedes the notes of its step, because they can state the answer. */
function stopsAt<N, Q>(script: Script<N, Q>, step: number): Stop<N, Q>[] {
  const all = script.notes.filter((note) => coversStep(note, step));
  const notes = all.filter(({ isGeneral }) => isGeneral !== true);
  const questions = script.questions
    .map((asked, k) => ({ step, key: questionKey(k), asked, texts: [{ ...asked, kind: 'question' as const }] }))
    .filter(({ asked }) => asked.step === step);
  const content: StepContent<N, Q> = {
    step,
    written: notes.filter(({ kind }) => kind === 'note'),
    cards: notes.filter(({ kind }) => kind === 'card'),
    predictions: questions.filter(({ asked }) => isPrediction(asked)),
    laterQuestions: questions.filter(({ asked }) => !isPrediction(asked)),
  };
  const [first, ...rest] = script.hasStops ? lessonStops(script, content) : plainStops(script, content);
  const general = all.filter(({ isGeneral }) => isGeneral);
  return [withGeneralNotes(first!, general), ...rest].map((stop) => withVerdictCards(script, stop));
}

/** A note that a reader adds at an ending is pinned to the verdict, so the ending shows the cards of that step too. */
function withVerdictCards<N, Q>({ notes, resultStep }: Script<N, Q>, stop: Stop<N, Q>): Stop<N, Q> {
  if (!hasRule(stop) && !isResultStop(stop)) return stop;
  const cards = notes.filter(({ kind, step, isGeneral }) => kind === 'card' && step === resultStep && !isGeneral);
  return { ...stop, texts: [...stop.texts, ...cards.filter((card) => !stop.texts.includes(card))] };
}

interface StepContent<N, Q> {
  readonly step: number;
  readonly written: readonly ScriptNote<N>[];
  readonly cards: readonly ScriptNote<N>[];
  readonly predictions: readonly Stop<N, Q>[];
  readonly laterQuestions: readonly Stop<N, Q>[];
}

/** Each written text is a stop. The readers' notes accompany the last text of their step. */
function lessonStops<N, Q>(script: Script<N, Q>, content: StepContent<N, Q>): Stop<N, Q>[] {
  const { step, written, cards, predictions, laterQuestions } = content;
  const stopOf = (key: string, text: StopText<N, Q>): Stop<N, Q> => ({ step, key, texts: [text] });
  const hasIntroduction = step === script.first && script.hasIntroduction;
  const introduction = hasIntroduction ? [stopOf('introduction', { kind: 'introduction' })] : [];
  const ending =
    step === script.last ? [stopOf(END_KEY, { kind: script.ending === 'rule' ? 'ending' : 'caption' })] : [];
  const texts = written.map((note, k) => stopOf(`note ${k}`, note));
  const isOnlyQuestion = predictions.length + laterQuestions.length > 0 && cards.length === 0;
  const hasOtherText = hasIntroduction || ending.length > 0 || isOnlyQuestion;
  if (texts.length === 0 && (step === resultStepOf(script) || !hasOtherText))
    texts.push(stopOf('caption', { kind: 'caption' }));
  const annotated = [...introduction, ...texts, ...ending].at(-1);
  return [...introduction, ...predictions, ...texts, ...laterQuestions, ...ending].map((stop) =>
    stop === annotated ? { ...stop, texts: [...stop.texts, ...cards] } : stop,
  );
}

/** Outside a lesson, all texts of a step are one stop. A prediction replaces a caption that would add nothing. */
function plainStops<N, Q>(script: Script<N, Q>, content: StepContent<N, Q>): Stop<N, Q>[] {
  const { step, written, cards, predictions, laterQuestions } = content;
  const isLast = step === script.last;
  const isDecisive = step === resultStepOf(script) || script.questions.some((each) => each.decidingStep === step);
  const hasNotes = written.length + cards.length > 0;
  if (predictions.length > 0 && !hasNotes && !isDecisive && !isLast) return [...predictions, ...laterQuestions];
  const texts: StopText<N, Q>[] = [...written];
  if (isLast && script.ending === 'rule') texts.push({ kind: 'ending' });
  if (texts.length === 0) texts.push({ kind: 'caption' });
  if (step === script.first && script.hasIntroduction) texts.unshift({ kind: 'introduction' });
  const stop = { step, key: 'caption', texts: [...texts, ...cards] };
  if (!isLast) return [...predictions, stop, ...laterQuestions];
  if (script.ending !== 'result' || script.resultStep === undefined)
    return [...predictions, ...laterQuestions, { ...stop, key: END_KEY }];
  const result: ResultText<N> = { kind: 'result', step: script.resultStep, notes: resultNotesOf(script) };
  // A stored note about the ending can be pinned to the last step, so the ending shows its cards too.
  const ending: Stop<N, Q> = { step, key: END_KEY, texts: [result, ...cards] };
  return [...predictions, stop, ...laterQuestions, ending];
}

const READING_ORDER = ['introduction', 'note', 'caption', 'ending', 'card', 'question'];

function withGeneralNotes<N, Q>(stop: Stop<N, Q>, notes: readonly ScriptNote<N>[]): Stop<N, Q> {
  const replacesCaption = notes.some(({ kind }) => kind === 'note');
  const texts = [...notes, ...stop.texts.filter(({ kind }) => kind !== 'caption' || !replacesCaption)];
  return { ...stop, texts: texts.sort((a, b) => READING_ORDER.indexOf(a.kind) - READING_ORDER.indexOf(b.kind)) };
}

/** Marks the subjects of all texts. An ending has no default subject. */
function highlightOf<N, Q>(
  texts: readonly StopText<N, Q>[],
  current: number,
  result: Script<N, Q>['result'],
): StepHighlight {
  const notes = texts.filter((text) => 'note' in text);
  const repeated = texts.flatMap((text) => (text.kind === 'result' ? text.notes : []));
  const written = [...texts, ...repeated].flatMap((text) => ('highlight' in text ? (text.highlight ?? []) : []));
  if (result?.highlight !== undefined || texts.some(({ kind }) => kind === 'ending' || kind === 'result')) {
    const cause: Highlight = result?.highlight ?? { events: [] };
    return { ...mergeHighlights([cause, ...written]), phrase: cause.phrase, current, isCause: true };
  }
  const hasPlainNote = notes.some(({ highlight, isGeneral }) => !highlight && !isGeneral);
  const marksCurrent = written.length === 0 || hasPlainNote;
  return { ...mergeHighlights(marksCurrent ? [{ events: [current] }, ...written] : written), current };
}
