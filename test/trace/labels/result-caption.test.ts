/** The text of an ending adds to the verdict, and names no unrelated event. */
import { expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { captionSourceOf } from '../../../src/trace/labels/caption';
import { resultCaption } from '../../../src/trace/labels/result-caption';
import { sentenceOf } from '../../../src/trace/lesson';
import { stepsOf } from '../../../src/why/steps';
import { bundledFiles, idOf } from '../../bundled';

test.each([
  ['a remedy', 'commit-one-no', 'All abort.', 'tm decides to abort.'],
  ['a violation', 'reply-late', 'The retry is harmful.', 'alice is charged twice for order 1.'],
  ['a stated violation', 'reply-late', 'alice is charged twice for order 1', 'The shop charges alice 10 again.'],
  ['a final check', 'star-centre-down', 'The hub is down.', 'west has not received “party”.'],
  ['a stated final check', 'star-centre-down', 'west has not received “party”. The hub is down.', ''],
])('describes %s', (_, id, verdict, expected) => {
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!;
  const { trace } = runScenario(parseScenario(text, MODELS, files).scenario!);
  const result = { ...sentenceOf(trace)!, text: verdict };
  const steps = stepsOf(trace);
  expect(resultCaption(captionSourceOf(trace), steps.eventsOf(steps.stepOf(result.event)), result)).toBe(expected);
});
