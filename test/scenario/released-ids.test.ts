/** A bundled id is an interface: a user's variant of a released scenario keeps meeting that release's expectations. */
// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MODELS } from '../../src/models/registry';
import { bundledBasePath } from '../../src/scenario/parse/base-path';
import type { Files } from '../../src/scenario/parse/extend';
import { parseScenario } from '../../src/scenario/parse/parse';
import { testScenario } from '../../src/test-runner/test-scenario';
import { bundledFiles, idOf } from '../bundled';

/** Each line has an id and its `expect`. scripts/record-release.mjs adds the lines of a release. */
const list = readFileSync(new URL('../fixtures/released-expectations.txt', import.meta.url), 'utf8');
const released = [...list.matchAll(/^(\S+) (.+)/gm)].map(([, id, expectations]) => [id!, expectations!]);
const texts = new Map(bundledFiles('.scenario.yaml').map(({ path, text }) => [bundledBasePath(idOf(path)), text]));
const files: Files = { at: 'mine.scenario.yaml', read: (path) => texts.get(path) };

test.each(released)('a variant of %s meets the released expectations', (id, expectations) => {
  const text = `faultline: 1\nextend: ${id}\ntitle: mine\nexpect: ${expectations}\n`;
  const { scenario, problems } = parseScenario(text, MODELS, files);
  expect(problems).toEqual([]);
  expect(testScenario(scenario!).filter(({ outcome }) => outcome === 'failed')).toEqual([]);
});
