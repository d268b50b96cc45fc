/**
 * The user's progress through the bundled content: opened items, scenarios stepped through to the end, and answered
 * questions. It is only displayed; there are no reminders.
 */
import { countText } from '../../base/wording/count';
import { inCurrentForm } from '../../old-forms/progress';
import type { Answered } from '../../rpc/messages';
import { CONTENTS, LESSON_IDS, QUESTION_REVISIONS, shortNameOf } from './contents';
import type { GalleryScenario } from './gallery';
import { predictionKey } from './prediction-key';
import type { Section } from './sections';
import { SUCCESSORS, currentIdOf } from './successors';
import { isTestResult, lessonResultKind, newResult, supersedes } from '../../base/test-round';
import type { LessonRecord, ResultKind, TestResult } from '../../base/test-round';

export { predictionKey };

export interface Progress {
  /** Scenario ids and page names (`chapter/page`). */
  readonly opened: readonly string[];
  /** Ids of the scenarios that were stepped through to the end. */
  readonly stepped: readonly string[];
  /** Ids of the scenarios that were opened from a path, which starts their prediction. */
  readonly asked: readonly string[];
  /** Results by the id of a question in the notes, or by `predictionKey`. */
  readonly answered: { readonly [question: string]: Answered };
  /** The chapter from which the last scenario was opened. It decides what follows a scenario of two chapters. */
  readonly chapter?: string;
  /** The latest results of *Test yourself*, by `predictionKey`. */
  readonly tested?: { readonly [question: string]: TestResult };
}

export const NO_PROGRESS: Progress = { opened: [], stepped: [], asked: [], answered: {} };

/** Validates stored progress and drops anything malformed. */
export function readProgress(stored: unknown): Progress {
  if (stored === null || typeof stored !== 'object') return NO_PROGRESS;
  const { opened, stepped, asked, answered, chapter, tested, replaced, revisions, lessons } = inCurrentForm(stored);
  const isCurrentQuestion = (id: string): boolean => revisions[id] === QUESTION_REVISIONS[id];
  const answers = Object.entries(answered).filter(([, outcome]) => isAnswer(outcome));
  let progress: Progress = {
    opened: uniqueStrings(opened),
    stepped: uniqueStrings(stepped),
    asked: uniqueStrings(asked),
    answered: Object.fromEntries(answers) as Progress['answered'],
    ...(typeof chapter === 'string' && { chapter }),
  };
  const alreadyInherited = uniqueStrings(replaced);
  const inherited = [...SUCCESSORS].filter(([predecessor]) => !alreadyInherited.includes(predecessor));
  for (const [predecessor, successor] of inherited) progress = withInherited(progress, predecessor, successor);
  progress = withoutNewLessons(progress, uniqueStrings(lessons));
  const movedQuestions = new Map(inherited.map(([from, to]) => [predictionKey(from), predictionKey(to)]));
  for (const [storedId, result] of Object.entries(tested)) {
    const id = movedQuestions.get(storedId) ?? storedId;
    if (isTestResult(result) && isCurrentQuestion(id)) progress = withResult(progress, id, result);
  }
  const current = Object.entries(progress.answered).filter(([id]) => isCurrentQuestion(id));
  return { ...progress, answered: Object.fromEntries(current) };
}

/**
 * A scenario that has become a lesson, or that a lesson has replaced, is unread: its reader has not seen the question.
 * `known` has the lessons that existed when the progress was stored.
 */
function withoutNewLessons(progress: Progress, known: readonly string[]): Progress {
  const successors = known.map(currentIdOf);
  const isUnread = (id: string): boolean =>
    LESSON_IDS.has(id) && !successors.includes(id) && !Object.hasOwn(progress.answered, predictionKey(id));
  const kept = (ids: readonly string[]): string[] => ids.filter((id) => !isUnread(id));
  return { ...progress, opened: kept(progress.opened), stepped: kept(progress.stepped) };
}

/**
 * Adds the lessons, the revisions of the questions, and the ids that are already replaced, so that a later visit to one of them does
 * not finish its successor.
 */
export function progressToStore(progress: Progress): object {
  return { ...progress, replaced: [...SUCCESSORS.keys()], revisions: QUESTION_REVISIONS, lessons: [...LESSON_IDS] };
}

/** Adds what only `older` has, and keeps the better answer and the later test. Returns `newer` if that adds nothing. */
export function mergeProgress(newer: Progress, older: Progress): Progress {
  let merged = newer;
  for (const name of older.opened) merged = withOpened(merged, name);
  for (const id of older.stepped) merged = withStepped(merged, id);
  for (const id of older.asked) merged = withAsked(merged, id);
  for (const [id, outcome] of Object.entries(older.answered)) merged = withAnswer(merged, id, outcome);
  for (const [id, result] of Object.entries(older.tested ?? {})) merged = withResult(merged, id, result);
  const chapter = newer.chapter ?? older.chapter;
  return chapter === undefined ? merged : withChapter(merged, chapter);
}

/** Both scenarios count as read. The prediction moves to the successor, so that a missed one is listed once. */
function withInherited(progress: Progress, predecessor: string, successor: string): Progress {
  const substitute = (ids: readonly string[], ...substitutes: string[]): readonly string[] =>
    uniqueStrings(ids.flatMap((id) => (id === predecessor ? substitutes : id)));
  const { [predictionKey(predecessor)]: answer, ...answered } = progress.answered;
  const inherited: Progress = {
    ...progress,
    opened: substitute(progress.opened, predecessor, successor),
    stepped: substitute(progress.stepped, predecessor, successor),
    asked: substitute(progress.asked, successor),
    answered,
  };
  return answer === undefined ? inherited : withAnswer(inherited, predictionKey(successor), answer);
}

/** Returns true if the user has not answered, skipped or stepped through a prediction. */
export function isPredictionOpen({ stepped, answered }: Progress, scenario: string): boolean {
  return !stepped.includes(scenario) && !Object.hasOwn(answered, predictionKey(scenario));
}

/** Returns true if a scenario's prediction was started and still waits for its answer. */
export function isAsked(progress: Progress, scenario: string): boolean {
  return progress.asked.includes(scenario) && isPredictionOpen(progress, scenario);
}

/** Returns true if a first visit has started, and the user has neither skipped its question nor stepped to its end. */
export function isVisitUnfinished(progress: Progress, scenario: string): boolean {
  if (isAsked(progress, scenario)) return true;
  const { asked, stepped, answered } = progress;
  return asked.includes(scenario) && !stepped.includes(scenario) && answered[predictionKey(scenario)] !== 'seen';
}

/** Whether the latest result of a lesson's question or rule is a miss. Outside the paths, no test could clear one. */
export function isMissed({ answered, tested }: Progress, scenario: string): boolean {
  const result = tested?.[predictionKey(scenario)];
  const isWrong = result === undefined ? answered[predictionKey(scenario)] === 'wrong' : !result.isRight;
  return isWrong && shortNameOf(scenario) !== undefined;
}

export function lessonRecords({ stepped, answered, tested }: Progress, chapter: string): LessonRecord[] {
  return (CONTENTS.get(chapter) ?? []).flatMap(({ title, names }) =>
    Object.keys(names).map((id) => ({
      id,
      section: title,
      isFinished: stepped.includes(id),
      answered: answered[predictionKey(id)],
      tested: tested?.[predictionKey(id)],
    })),
  );
}

/** Records an opened item. Like the other `with…` functions, it returns the same object if nothing changes. */
export function withOpened(progress: Progress, name: string): Progress {
  return progress.opened.includes(name) ? progress : { ...progress, opened: [...progress.opened, name] };
}

export function withStepped(progress: Progress, scenario: string): Progress {
  return progress.stepped.includes(scenario) ? progress : { ...progress, stepped: [...progress.stepped, scenario] };
}

export function withAsked(progress: Progress, scenario: string): Progress {
  return progress.asked.includes(scenario) ? progress : { ...progress, asked: [...progress.asked, scenario] };
}

export function withChapter(progress: Progress, chapter: string): Progress {
  return progress.chapter === chapter ? progress : { ...progress, chapter };
}

/** Records an answer. A right answer is never downgraded by a later attempt or by revealing the solution. */
export function withAnswer(progress: Progress, question: string, outcome: Answered): Progress {
  const before = Object.hasOwn(progress.answered, question) ? progress.answered[question] : undefined;
  if (before === outcome || before === 'right' || (before === 'wrong' && outcome === 'seen')) return progress;
  return { ...progress, answered: { ...progress.answered, [question]: outcome } };
}

/** Records the answer to a prediction, or its skip. Both close it. */
export function withPrediction(progress: Progress, scenario: string, outcome: Answered, nowMs: number): Progress {
  const key = predictionKey(scenario);
  const next = withAnswer(progress, key, outcome);
  // `answered` keeps a right answer, so only `tested` can record a later miss.
  const updatesResult = outcome !== 'seen' && (next.tested?.[key] !== undefined || next.answered[key] !== outcome);
  if (!updatesResult) return next;
  const isRight = outcome === 'right';
  return withTested(next, scenario, isRight, nowMs, lessonResultKind(isRight, next.tested?.[key]));
}

/** Records an answer in *Test yourself*, which marks no lesson as read. */
export function withTested(
  progress: Progress,
  scenario: string,
  isRight: boolean,
  nowMs: number,
  kind: ResultKind = 'question',
): Progress {
  const result = newResult(kind, isRight, nowMs, Object.values(progress.tested ?? {}));
  return withResult(progress, predictionKey(scenario), result);
}

function withResult(progress: Progress, question: string, result: TestResult): Progress {
  const { tested } = progress;
  return supersedes(result, tested?.[question]) ? { ...progress, tested: { ...tested, [question]: result } } : progress;
}

/** Returns true if the user has opened any scenario or page. */
export function hasStarted({ opened, stepped, asked }: Progress): boolean {
  return opened.length + stepped.length + asked.length > 0;
}

export function stateOf({ opened, stepped }: Progress, scenario: string): 'new' | 'opened' | 'stepped' {
  return stepped.includes(scenario) ? 'stepped' : opened.includes(scenario) ? 'opened' : 'new';
}

/** Progress counts for a page or a chapter. */
export interface Tally {
  readonly scenarios: number;
  readonly stepped: number;
  readonly questions: number;
  readonly answered: number;
  /** The missed questions of the lessons and of the notes. */
  readonly missed: number;
}

export function tallyOf(
  progress: Progress,
  scenarios: readonly Pick<GalleryScenario, 'id'>[],
  sections: readonly Pick<Section, 'questions'>[],
): Tally {
  const questions = sections.flatMap((section) => section.questions);
  return {
    scenarios: scenarios.length,
    stepped: scenarios.filter(({ id }) => progress.stepped.includes(id)).length,
    questions: questions.length,
    answered: questions.filter((id) => Object.hasOwn(progress.answered, id)).length,
    missed:
      scenarios.filter(({ id }) => isMissed(progress, id)).length +
      questions.filter((id) => progress.answered[id] === 'wrong').length,
  };
}

/** Formats a tally: `3 of 5 stepped through, 1 of 2 questions, 1 missed`, or '' if there is no progress. */
export function progressTallyText({ scenarios, stepped, questions, answered, missed }: Tally): string {
  const parts = [
    ...(stepped > 0 ? [`${stepped} of ${scenarios} stepped through`] : []),
    ...(answered > 0 ? [`${answered} of ${countText(questions, 'question')}`] : []),
    ...(missed > 0 ? [`${missed} missed`] : []),
  ];
  return parts.join(', ');
}

export function isDone({ scenarios, stepped, questions, answered, missed }: Tally): boolean {
  return scenarios + questions > 0 && stepped === scenarios && answered === questions && missed === 0;
}

function uniqueStrings(stored: unknown): readonly string[] {
  return Array.isArray(stored) ? [...new Set(stored.filter((name): name is string => typeof name === 'string'))] : [];
}

function isAnswer(outcome: unknown): outcome is Answered {
  return outcome === 'right' || outcome === 'wrong' || outcome === 'seen';
}
