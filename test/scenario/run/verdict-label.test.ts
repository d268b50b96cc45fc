/** The label that a diagram draws for a scenario's own verdict. */
import { expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { scenarioText } from '../../../src/scenario/edit/variant';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { drawStory } from '../../diagram/defects/drawing';
import { HALF_WINDOW } from '../../diagram/defects/layouts';
import { openBundled } from '../../why/what-if-trials';

test.each([
  [{ text: 'The retry succeeds.' }, 'alice gets the reply “charged”'],
  [{ text: 'alice retries, so she gets a reply.' }, 'alice gets the reply “charged”'],
  [{ text: 'alice retries, so the shop replies.' }, 'the shop replies'],
  [{ text: 'The retry succeeds.', result: 'one reply' }, 'one reply'],
  [{ text: 'The retry succeeds.', result: '' }, ''],
])('the stored verdict %j has the label “%s”', async (words, label) => {
  const { value, scenario } = (await openBundled('reply-lost')).draft;
  const stored = scenarioText({ ...value, verdict: { ...words, at: { kind: 'return' } } }, scenario.world.model);
  const { trace } = runScenario(parseScenario(stored, MODELS).scenario!);
  const { texts } = drawStory(trace, [], HALF_WINDOW);
  const drawn = texts.flatMap(({ classes, text }) => (classes[0] === 'ring-label' ? text : [])).join(' ');
  expect(drawn).toBe(label);
});
