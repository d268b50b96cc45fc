import { expect, test } from 'vitest';
import { NOTHING_SEEN, afterKey, allowedAt, seenAt } from '../../src/trace/reading';
import type { Reading, RunKind } from '../../src/trace/reading';
import { END_KEY, NO_CHOICE, questionKey } from '../../src/trace/stops';
import type { Script } from '../../src/trace/stops';

type Answer = 'open' | 'skipped' | 'chosen';

const PLACES = {
  step: { step: 1 },
  question: { step: 2, key: questionKey() },
  result: { step: 4, key: 'caption' },
  ending: { step: 6, key: END_KEY },
};
const ALL_SEEN = { result: true, task: true };

/** As in both views, only the original run has the question and the stops. */
function lesson(
  run: RunKind,
  answer: Answer,
  at: keyof typeof PLACES,
  seen = ALL_SEEN,
): [Script<string, string>, Reading] {
  const isOriginal = run === 'original';
  const choice = answer === 'chosen' ? 0 : NO_CHOICE;
  const questions = isOriginal ? [{ question: 'Q', step: 2, decidingStep: 4, isOpen: answer === 'open', choice }] : [];
  const texts = { hasStops: isOriginal, hasIntroduction: isOriginal, notes: [], questions };
  return [
    { first: 0, last: 6, resultStep: 4, ending: 'rule', ...texts },
    { place: PLACES[at], run, seen },
  ];
}

const flagsOf = (flags: object): string =>
  Object.entries(flags)
    .flatMap(([name, value]) => (value === true ? name : []))
    .join(' ');

test.each([
  ['original', 'open', 'step', '', 'stop'],
  ['original', 'open', 'question', '', 'skip'],
  ['original', 'skipped', 'question', 'choiceRuns changes', 'skip'],
  ['original', 'chosen', 'question', 'choiceRuns changes', 'stop'],
  ['original', 'chosen', 'step', 'dockedTask choiceRuns changes', 'stop'],
  ['original', 'chosen', 'result', 'choiceRuns changes', 'stop'],
  ['original', 'skipped', 'ending', 'rule choiceRuns changes', 'next-lesson'],
  ['changed', 'chosen', 'question', 'dockedTask changes', 'stop'],
  ['changed', 'chosen', 'step', 'dockedTask changes', 'stop'],
  ['changed', 'chosen', 'ending', 'rule changes', 'next-lesson'],
  ['task', 'chosen', 'question', 'dockedTask changes', 'stop'],
  ['task', 'chosen', 'step', 'dockedTask changes', 'stop'],
  ['task', 'chosen', 'ending', 'rule changes', 'next-lesson'],
  ['choice', 'chosen', 'question', 'changes', 'stop'],
  ['choice', 'chosen', 'step', 'changes', 'stop'],
  ['choice', 'chosen', 'ending', 'changes', 'question'],
  ['cell', 'open', 'question', 'changes', 'stop'],
  ['cell', 'open', 'step', 'changes', 'stop'],
  ['cell', 'open', 'ending', 'changes', 'summary'],
] as const)('the %s run (%s) at its %s allows “%s”, and Next leads to %s', (run, answer, at, flags, next) => {
  const allowed = allowedAt(...lesson(run, answer, at));
  expect([flagsOf(allowed), allowed.next]).toEqual([flags, next]);
});

test('the task and the runs of the choices wait until the reader has seen the ending and the result', () => {
  expect(flagsOf(allowedAt(...lesson('original', 'chosen', 'step', NOTHING_SEEN)))).toBe('changes');
});

test.each([
  ['original', 'question', ''],
  ['original', 'result', 'result'],
  ['original', 'ending', 'result task'],
  ['changed', 'ending', 'task'],
  ['task', 'step', 'task'],
  ['choice', 'ending', 'result'],
  ['cell', 'ending', ''],
] as const)('the %s run at its %s reveals “%s”', (run, at, seen) => {
  expect(flagsOf(seenAt(...lesson(run, 'chosen', at, NOTHING_SEEN)))).toBe(seen);
});

test('only an open question hides what the reader has seen', () => {
  expect(seenAt(...lesson('original', 'open', 'step'))).toEqual(NOTHING_SEEN);
  expect(seenAt(...lesson('original', 'skipped', 'step'))).toEqual(ALL_SEEN);
});

test.each([
  ['step', 'original', 'open', 'question', { is: 'wait' }],
  ['burst', 'original', 'open', 'question', { is: 'wait' }],
  ['next', 'original', 'open', 'question', { to: { step: 4 }, skipped: 'Q' }],
  ['step', 'original', 'skipped', 'question', { to: { step: 3 } }],
  ['burst', 'original', 'chosen', 'question', { to: { step: 4 }, skipped: undefined }],
  ['next', 'changed', 'chosen', 'result', { to: { step: 5 } }],
  ['next', 'task', 'chosen', 'ending', { is: 'exit', to: 'next-lesson' }],
  ['next', 'choice', 'chosen', 'ending', { is: 'exit', to: 'question' }],
  ['next', 'cell', 'open', 'ending', { is: 'exit', to: 'summary' }],
] as const)('the key %s in the %s run (%s) at its %s', (key, run, answer, at, result) => {
  expect(afterKey(...lesson(run, answer, at), key)).toMatchObject(result);
});
