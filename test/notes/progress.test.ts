import { describe, expect, test } from 'vitest';
import {
  NO_PROGRESS,
  isAsked,
  isDone,
  readProgress,
  stateOf,
  tallyOf,
  progressTallyText,
  withAnswer,
  withOpened,
  withStepped,
} from '../../src/notes/course/progress';

describe('reading progress', () => {
  test('records each scenario once and returns the same object if nothing changes', () => {
    const progress = withStepped(withOpened(withOpened(NO_PROGRESS, 'a'), 'b'), 'a');
    expect(['a', 'b', 'c'].map((id) => stateOf(progress, id))).toEqual(['stepped', 'opened', 'new']);
    expect(withOpened(progress, 'a')).toBe(progress);
    expect(withStepped(progress, 'a')).toBe(progress);
  });

  test('keeps a correct answer and lets a wrong one be corrected', () => {
    const right = withAnswer(withAnswer(NO_PROGRESS, 'q', 'wrong'), 'q', 'right');
    expect(right.answered).toEqual({ q: 'right' });
    expect(withAnswer(right, 'q', 'wrong')).toBe(right);
    const wrong = withAnswer(NO_PROGRESS, 'q', 'wrong');
    expect(withAnswer(wrong, 'q', 'seen')).toBe(wrong);
    expect(withAnswer(NO_PROGRESS, 'constructor', 'seen').answered).toEqual({ constructor: 'seen' });
  });

  test('reads any stored value and drops invalid fields', () => {
    for (const stored of [undefined, null, 7, 'x', [], { opened: 'a' }])
      expect(readProgress(stored)).toEqual(NO_PROGRESS);
    expect(
      readProgress({ opened: ['a', 3, 'a'], stepped: ['b'], answered: { q: 'right', r: 'maybe' }, more: 1 }),
    ).toEqual({ opened: ['a'], stepped: ['b'], asked: [], answered: { q: 'right' } });
  });

  test('keeps the answer to a prediction that was stored under its place in the notes', () => {
    const progress = readProgress({
      asked: ['lease-pause', 'a'],
      answered: { 'ch8/process-pauses#leases:1': 'wrong' },
    });
    expect(progress.answered).toEqual({ 'predict/lease-expires': 'wrong' });
    expect(['lease-expires', 'a', 'b'].map((id) => isAsked(progress, id))).toEqual([false, true, false]);
  });

  test('summarizes progress, and is empty before there is any', () => {
    const scenarios = [{ id: 'a' }, { id: 'reply-lost' }];
    const sections = [{ questions: ['p#a:1'] }, { questions: ['p#b:1', 'p#b:2'] }];
    const summary = (progress = NO_PROGRESS): string => progressTallyText(tallyOf(progress, scenarios, sections));
    expect(summary()).toBe('');
    expect(summary(withOpened(NO_PROGRESS, 'a'))).toBe('');
    expect(summary(withAnswer(withStepped(NO_PROGRESS, 'a'), 'p#b:2', 'seen'))).toBe(
      '1 of 2 stepped through, 1 of 3 questions',
    );
    const all = ['p#a:1', 'p#b:1', 'p#b:2'].reduce(
      (progress, question) => withAnswer(progress, question, 'seen'),
      withStepped(withStepped(NO_PROGRESS, 'a'), 'reply-lost'),
    );
    expect([
      isDone(tallyOf(all, scenarios, sections)),
      isDone(tallyOf(NO_PROGRESS, scenarios, sections)),
      isDone(tallyOf(NO_PROGRESS, [], [])),
    ]).toEqual([true, false, false]);
    const missed = withAnswer(withAnswer(all, 'p#a:1', 'wrong'), 'predict/reply-lost', 'wrong');
    expect(summary(withAnswer(all, 'predict/a', 'wrong')), 'outside the paths').toBe(summary(all));
    expect(summary(missed)).toBe('2 of 2 stepped through, 3 of 3 questions, 2 missed');
    expect(isDone(tallyOf(missed, scenarios, sections))).toBe(false);
  });
});
