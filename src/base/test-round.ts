/** Chooses the questions of a round of *Test yourself*, for the editor and the player. Nothing is random. */
import { addTo } from './structures/collections';

export type CardKind = 'question' | 'rule';

/** What was answered: a card of the test, or the question in its lesson. In ascending order of priority in a tie. */
const RESULT_KINDS = ['lesson', 'question', 'rule'] as const;
export type ResultKind = (typeof RESULT_KINDS)[number];

/** The latest result of a lesson. A skip is not right. */
export interface TestResult {
  /** Default: `question`. */
  readonly kind?: ResultKind;
  readonly isRight: boolean;
  readonly atMs: number;
}

/** The reader's progress in one lesson. */
export interface LessonRecord {
  readonly id: string;
  readonly section: string | undefined;
  readonly isFinished: boolean;
  /** The answer in the lesson itself. `seen` is a skip. */
  readonly answered: 'right' | 'wrong' | 'seen' | undefined;
  readonly tested: TestResult | undefined;
}

const MAX_QUESTIONS = 8;
/** The latest time of a `Date`. A time up to it can be incremented exactly. */
const MAX_TIME_MS = 8.64e15;

/** `lessons` and the returned ids are in the order of the chapter. */
export function chooseRound(lessons: readonly LessonRecord[]): string[] {
  // A round tests the lessons that the reader has read, or the whole chapter if there is none yet.
  // A tested question stays eligible, because only another answer clears its miss.
  const eligible = lessons.some(isRead) ? lessons.filter((each) => isRead(each) || each.tested !== undefined) : lessons;
  const untested = bySectionsInTurn(eligible.filter(({ tested }) => tested === undefined));
  const oldestFirst = eligible
    .filter(({ tested }) => tested !== undefined)
    .sort((a, b) => a.tested!.atMs - b.tested!.atMs);
  const ranked = new Set([
    ...oldestFirst.filter(({ tested }) => !tested!.isRight),
    ...untested.filter(({ answered }) => answered === 'wrong'),
    ...untested.filter(({ answered }) => answered === 'seen'),
    ...untested,
    ...oldestFirst,
  ]);
  const chosen = [...ranked].slice(0, MAX_QUESTIONS);
  return lessons.filter((each) => chosen.includes(each)).map(({ id }) => id);
}

function isRead({ isFinished, answered }: LessonRecord): boolean {
  return isFinished || answered === 'right' || answered === 'wrong';
}

function bySectionsInTurn(lessons: readonly LessonRecord[]): LessonRecord[] {
  const sections = new Map<string | undefined, LessonRecord[]>();
  for (const lesson of lessons) addTo(sections, lesson.section, lesson);
  const turnOf = (lesson: LessonRecord): number => sections.get(lesson.section)!.indexOf(lesson);
  return lessons.toSorted((a, b) => turnOf(a) - turnOf(b));
}

/** After a right answer in a test, each card of that lesson asks for its rule. */
export function nextCardKind(result: TestResult | undefined): CardKind {
  if (result === undefined) return 'question';
  const kind = kindOf(result);
  return kind === 'rule' || (kind === 'question' && result.isRight) ? 'rule' : 'question';
}

/** Returns the kind of result that an answer in the lesson gets. A right one does not withdraw a due rule card. */
export function lessonResultKind(isRight: boolean, previous: TestResult | undefined): ResultKind {
  return isRight && nextCardKind(previous) === 'rule' ? 'question' : 'lesson';
}

/** A new result is later than all known ones, even if the clock has gone back. */
export function newResult(kind: ResultKind, isRight: boolean, nowMs: number, known: readonly TestResult[]): TestResult {
  return { kind, isRight, atMs: known.reduce((latest, { atMs }) => Math.max(latest, atMs + 1), nowMs) };
}

/**
 * Only a rule card replaces the result of a rule card. Otherwise the later result wins. The order is total, so that two
 * windows agree.
 */
export function supersedes(result: TestResult, other: TestResult | undefined): boolean {
  if (other === undefined) return true;
  const [rank, otherRank] = [rankOf(result), rankOf(other)];
  const first = rank.findIndex((value, k) => value !== otherRank[k]);
  return first >= 0 && rank[first]! > otherRank[first]!;
}

function rankOf(result: TestResult): number[] {
  const kind = kindOf(result);
  return [Number(kind === 'rule'), result.atMs, Number(!result.isRight), RESULT_KINDS.indexOf(kind)];
}

function kindOf({ kind = 'question' }: TestResult): ResultKind {
  return kind;
}

export function isTestResult(stored: unknown): stored is TestResult {
  const { kind = 'question', isRight, atMs } = (stored ?? {}) as { readonly [key: string]: unknown };
  const hasTime = typeof atMs === 'number' && Math.abs(atMs) <= MAX_TIME_MS;
  return RESULT_KINDS.some((each) => each === kind) && typeof isRight === 'boolean' && hasTime;
}
