/** The labels of *Next*, in the editor and the player. */
import type { Allowed } from '../../../src/trace/reading';
import { BACK_TO_SUMMARY } from './cell-run';
import { BACK_TO_QUESTION } from './question';

/** The tooltip of *Next* in a run with stops. */
export const NEXT_HINT = 'Play all steps up to the next explanation';

export const NEXT_LABELS: Readonly<Record<Allowed['next'], string>> = {
  stop: 'Next',
  skip: 'Skip',
  'next-lesson': 'Next',
  question: BACK_TO_QUESTION,
  summary: BACK_TO_SUMMARY,
};
