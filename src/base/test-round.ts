/** Chooses the questions of a round of *Test yourself*, for the editor and the player. Nothing is random. */
import { addTo } from './structures/collections';

/** The latest result of a question. A skip is not right. */
export interface TestResult {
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

/** A new result is later than all known ones, even if the clock has gone back. */
export function newResult(isRight: boolean, nowMs: number, known: readonly TestResult[]): TestResult {
  return { isRight, atMs: known.reduce((latest, { atMs }) => Math.max(latest, atMs + 1), nowMs) };
}

/** A miss wins a tie, so that two windows agree. */
export function isLater(result: TestResult, other: TestResult | undefined): boolean {
  if (other === undefined || result.atMs > other.atMs) return true;
  return result.atMs === other.atMs && other.isRight && !result.isRight;
}

export function isTestResult(stored: unknown): stored is TestResult {
  const { isRight, atMs } = (stored ?? {}) as { readonly [key: string]: unknown };
  return typeof isRight === 'boolean' && typeof atMs === 'number' && Math.abs(atMs) <= MAX_TIME_MS;
}
