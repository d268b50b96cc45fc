/**
 * Progress without a list of its lessons or the revisions of its questions. It can have a prediction under the ID of a
 * question in the notes, and its missed questions as the list `reopened`.
 *
 *     { "stepped": ["lease-pause"], "answered": { "ch8/process-pauses#leases:1": "wrong" }, "reopened": ["lease-pause"] }
 */
import type { TestResult } from '../base/test-round';
import { QUESTION_REVISIONS } from '../notes/course/contents';
import { predictionKey } from '../notes/course/prediction-key';
import { currentIdOf } from '../notes/course/successors';
import unlistedLessons from './unlisted-lessons.json';

type Fields = { readonly [key: string]: unknown };

/** The fields are not validated yet. */
interface StoredProgress extends Fields {
  readonly answered: Fields;
  readonly tested: Fields;
  readonly revisions: Fields;
  readonly lessons: readonly unknown[];
}

/** The ids under which stored progress has the predictions that were part of the notes, with their scenarios. */
const MOVED_PREDICTIONS: ReadonlyMap<string, string> = new Map([
  ['ch8/unreliable-networks#lost-reply:1', 'reply-lost'],
  ['ch8/ordering-events#last-write-wins:2', 'last-write-loses'],
  ['ch8/process-pauses#leases:1', 'lease-pause'],
]);

const MISSED: TestResult = { isRight: false, atMs: 0 };

/** Returns stored progress with the fields that `progressToStore` writes. Without revisions, all its results stay. */
export function inCurrentForm(stored: object): StoredProgress {
  const { answered, tested, reopened, revisions, lessons, ...others } = stored as Fields;
  const answers = Object.entries(isObject(answered) ? answered : {}).map(([id, outcome]) => [currentKey(id), outcome]);
  const missed = Array.isArray(reopened) ? reopened.filter((id) => typeof id === 'string') : [];
  const misses = missed.map((id) => [predictionKey(currentIdOf(id)), MISSED]);
  return {
    ...others,
    answered: Object.fromEntries(answers) as Fields,
    tested: { ...(Object.fromEntries(misses) as Fields), ...(isObject(tested) && tested) },
    revisions: isObject(revisions) ? revisions : QUESTION_REVISIONS,
    lessons: Array.isArray(lessons) ? lessons : unlistedLessons,
  };
}

function currentKey(question: string): string {
  const scenario = MOVED_PREDICTIONS.get(question);
  return scenario === undefined ? question : predictionKey(scenario);
}

function isObject(value: unknown): value is Fields {
  return value !== null && typeof value === 'object';
}
