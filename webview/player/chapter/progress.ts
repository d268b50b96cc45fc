/**
 * Keeps the reader's answers and finished lessons in `localStorage`. Each has its own entry, and only changes are
 * written, so two tabs do not overwrite each other. Without storage, the progress lasts until the page is closed.
 */
import { createDigest } from '../../../src/base/hash';
import { lessonResultKind } from '../../../src/base/test-round';
import type { CardKind, LessonRecord } from '../../../src/base/test-round';
import type { Page, Question } from '../../../src/player/deck';
import { hasSteppedThrough } from '../../../src/trace/reading';
import { NO_CHOICE } from '../../../src/trace/stops';
import type { Player } from '../player';
import { read, write } from './storage';
import { restoreTestResults } from './test-results';

export interface PlayerProgress {
  readonly isEmpty: boolean;
  /** Whether an earlier visit has left answers. */
  readonly hasRestoredAnswers: boolean;
  isFinished(page: Page): boolean;
  /** `page` is a lesson. */
  recordOf(page: Page): LessonRecord;
  saveTest(question: Question, isRight: boolean, kind: CardKind): void;
  /** Call after each change of the player. */
  save(): void;
  startOver(): void;
}

/** Call before the first page is shown. */
export function restoreProgress(player: Player): PlayerProgress {
  const { deck, answers, finished } = player;
  const pages = [...deck.pages, ...(deck.formerPages ?? []).map(({ page }) => page)];
  // The title identifies a deck, so that a new export or a moved file keeps its progress.
  const keyOf = (page: Page, item: string): string =>
    `faultline.progress ${JSON.stringify([deck.progressTitle ?? deck.title, page.id, item])}`;
  // A page can have the id of a heading, below which a later export has another lesson.
  const finishedKey = (page: Page): string => keyOf(page, `finished ${page.lesson?.name ?? ''}`);
  const questions = pages.flatMap((page) =>
    (page.run?.questions ?? []).map((question) => ({ question, key: keyOf(page, identityOf(question)) })),
  );
  for (const { page, successor } of deck.formerPages ?? []) {
    const lesson = deck.pages.find(({ id }) => id === successor);
    if (lesson !== undefined) moveEntry(finishedKey({ ...lesson, id: page.id }), finishedKey(lesson));
  }
  for (const page of pages) if (read(finishedKey(page)) !== undefined) finished.add(page.id);
  for (const { question, key } of questions) {
    const choice = Number.parseInt(read(key) ?? '', 10);
    if (choice === NO_CHOICE || question.choices[choice] !== undefined) answers.set(question, choice);
  }
  const tests = restoreTestResults(new Map(questions.map(({ question, key }) => [question, `${key} tested`])));
  /** The one-based steps that the reader has seen, by the id of a lesson. */
  const visited = new Map<string, Set<number>>();
  let saved = new Map(answers);
  let hasRestoredAnswers = answers.size > 0;

  return {
    get isEmpty() {
      return answers.size + finished.size === 0 && tests.isEmpty;
    },
    get hasRestoredAnswers() {
      return hasRestoredAnswers;
    },
    isFinished: ({ id }) => finished.has(id),
    recordOf({ id, section, run }) {
      const question = run!.questions[0]!;
      const answered = outcomeOf(question, answers.get(question));
      return { id, section, isFinished: finished.has(id), answered, tested: tests.of(question) };
    },
    saveTest: tests.save,
    save() {
      saveAnswers();
      const { page, step, exit } = player;
      if (page?.lesson === undefined || finished.has(page.id) || exit !== 'next-lesson') return;
      const steps = visit(page, step + 1);
      if (!player.isAtEnding) return;
      const hasAnswer = page.run!.questions.some((question) => player.choiceOf(question) !== NO_CHOICE);
      // A link can open a lesson in its middle, but a later jump skips texts.
      const start = Math.min(...steps) - 1;
      const hasSeenStops = player.stops?.every((stop) => stop < start || steps.has(stop + 1)) === true;
      const hasRead = player.hasArrivedByNext
        ? hasSeenStops || hasAnswer
        : hasSteppedThrough(steps, player.count, hasAnswer);
      if (!hasRead) return;
      finished.add(page.id);
      write(finishedKey(page), 'true');
    },
    startOver() {
      tests.clear();
      visited.clear();
      for (const { key } of questions) write(key, undefined);
      for (const page of pages) {
        write(finishedKey(page), undefined);
        write(keyOf(page, 'visited'), undefined, 'sessionStorage');
      }
      hasRestoredAnswers = false;
      player.startOver();
    },
  };

  /** Returns the steps of a lesson that the reader has seen in this tab, also before a reload. */
  function visit(page: Page, step: number): ReadonlySet<number> {
    const key = keyOf(page, 'visited');
    const steps = visited.get(page.id) ?? new Set(read(key, 'sessionStorage')?.split(',').map(Number));
    visited.set(page.id, steps);
    if (!steps.has(step)) write(key, [...steps.add(step)].join(), 'sessionStorage');
    return steps;
  }

  function saveAnswers(): void {
    for (const { question, key } of questions) {
      const choice = answers.get(question);
      if (choice === saved.get(question)) continue;
      // A skip must not replace the answer from another tab.
      if (choice !== NO_CHOICE || read(key) === undefined) write(key, choice?.toString());
      const chosen = question.choices[choice ?? NO_CHOICE];
      const tested = tests.of(question);
      if (chosen !== undefined && tested !== undefined)
        tests.save(question, chosen.right, lessonResultKind(chosen.right, tested));
    }
    saved = new Map(answers);
  }
}

function moveEntry(from: string, to: string): void {
  const value = read(from);
  if (value === undefined) return;
  write(to, value);
  write(from, undefined);
}

function outcomeOf({ choices }: Question, choice: number | undefined): LessonRecord['answered'] {
  if (choice === undefined) return undefined;
  if (choice === NO_CHOICE) return 'seen';
  return choices[choice]!.right ? 'right' : 'wrong';
}

/** A question of a document has no id, so its text identifies it. */
function identityOf({ id, ask, choices, deciding }: Question): string {
  if (id !== undefined) return id;
  const digest = createDigest();
  digest.update(JSON.stringify([deciding, ask, choices.map(({ html }) => html)]));
  return digest.hex();
}
