/** Runs the commands that describe Faultline, and every command and example of the skill for AI assistants. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { copyTree } from '../../scripts/shell.mjs';
import { parseMarkdown } from '../../src/notes/markdown/markdown';
import { root } from '../bundled';
import { faultline, file, installProgram, pathOf } from './program';

const SKILL = readFileSync(join(root, 'media/skills/faultline/SKILL.md'), 'utf8');
const MAX_BYTES = 8_192;

installProgram();

test('every command of the skill works, in its order, and prints at most 8 KB', { tags: 'slow' }, async () => {
  expect(SKILL.split('\n').length).toBeLessThan(150);
  const trace = gunzipSync(readFileSync(join(root, 'test/fixtures/recorded/checkout-timeout.otlp.jsonl.gz')));
  file('checkout.otlp.json', trace);
  copyTree(join(root, 'test/fixtures/clusters/sentinel'), pathOf('logs'));
  let commands = 0;
  for (const { info, content } of parseMarkdown(SKILL).filter(({ type }) => type === 'fence')) {
    if (info === 'yaml') writeFileSync(pathOf(/^# (\S+)/.exec(content)![1]!), content);
    for (const line of info === 'sh' ? content.trim().split('\n') : []) {
      const [command, comment] = line.split(' # ');
      const [name, ...args] = command!.match(/"[^"]*"|\S+/g)!.map((word) => word.replaceAll('"', ''));
      const { status, out, err } = await faultline(...args);
      expect([name, status], `${line}\n${err}`).toEqual(['faultline', comment?.startsWith('exits with 1') ? 1 : 0]);
      expect(Buffer.byteLength(out), line).toBeLessThan(MAX_BYTES);
      commands++;
    }
  }
  expect(commands).toBeGreaterThan(15);
});

test('prints a section with its subsections only, and names the rest of a long page', async () => {
  const section = (await faultline('notes', 'ch8/process-pauses#fencing-tokens')).out;
  expect(section.match(/^## .*/gm)).toEqual(['## Fencing tokens']);
  const [short, all] = [
    await faultline('docs', 'scenario-format.md'),
    await faultline('docs', 'scenario-format', '--all'),
  ];
  expect(all.out).toBe(readFileSync(join(root, 'docs/scenario-format.md'), 'utf8'));
  const part = /name a part:\n {2}(scenario-format#\S+)/.exec(short.out)![1]!;
  expect(all.out).toContain((await faultline('docs', part, '--all')).out);
  expect((await faultline('notes', '--questions', 'ch8')).out).toMatch(/\*\*Answer\.\*\*[^]*--questions ch8\//);
});

test.each([
  ['log-patterns', '## Write a pattern file'],
  ['player', '## Present and hand out'],
  ['problems', '## Follow a problem through a fix'],
  ['reference-search', '## What a search covers'],
  ['search', '## Find a failure'],
  ['terms', '## Terms'],
  ['traces.md', '## Open a recording'],
  ['search#limit-the-faults', '### Limit the faults'],
  ['traces#convert-a-recording', '### Convert a recording'],
  ['reference#exit-statuses', '### Exit statuses'],
])('`docs %s` prints its section, whichever page has it', async (topic, heading) => {
  const { status, out } = await faultline('docs', topic);
  expect([status, out.split('\n')[0]]).toEqual([0, heading]);
});

test.each([
  [['models', 'rafft'], 'raft'],
  [['docs', 'search#nothing'], 'own-protocols has no heading'],
  [['scenarios', 'reply-last'], 'reply-l'],
  [['docs', '../package'], 'unknown page'],
  [['notes', 'ch8/timeouts#nothing'], 'has no heading'],
  [['new', 'faultline'], 'reserved'],
])('refuses %j', async (args, message) => {
  expect(await faultline(...args)).toMatchObject({
    status: 2,
    out: '',
    err: expect.stringContaining(message) as string,
  });
});

test('copies the skill into a folder with its name', async () => {
  await faultline('skill', '--out', 'skills');
  expect(existsSync(pathOf('skills/faultline/SKILL.md'))).toBe(true);
});
