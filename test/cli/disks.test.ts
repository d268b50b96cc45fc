/** The commands that list, compare or name files, on the disks of Windows and macOS. */
// @module-tag slow
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { posix } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { faultline, file, installProgram, onAwkwardDisk, pathOf } from './program';
import type { Result } from './program';

installProgram();

const SCENARIO =
  'faultline: 1\nmodel: request-reply\nworkload:\n  - { at: 0ms, client: alice, op: charge }\nuntil: 1s\n';
const APPLE_DOUBLE = '\0\u0005\u0016\u0007\0\u0002\0\0Mac OS X';
const notes = (link: string, text: string): string => `# [Run](${link}.scenario.yaml)\n\n## Lane shop\n\n${text}\n`;
const CLUB = {
  '.git/HEAD': '',
  'Lost.scenario.yaml': SCENARIO,
  'notes/Lost.anna.notes.md': notes('../Lost', 'Note-anna'),
  'notes/deep/week.notes.md': notes('../../НЕДЕЛЯ-Й/LATE'.normalize('NFD'), 'Note-week'),
  'Неделя-й/Late.scenario.yaml': SCENARIO,
  'other/Late.scenario.yaml': SCENARIO,
  'other/lost.notes.md': notes('faultline:/scenarios/ch8/reply-lost', 'Note-bundled'),
  'logs/n1.log': '2026-01-01T10:00:00Z INFO started\n2026-01-01T10:00:01Z INFO ready\n',
  'logs/my.log-patterns.yaml': 'rules:\n  - { match: ready, role: leader }\n',
};

/** `Plain` and `Apple` have the same files, but `Apple` also has a `._*` file for each. */
beforeAll(() => {
  for (const [path, text] of Object.entries(CLUB)) {
    for (const club of ['Plain', 'Apple']) file(`${club}/${path}`, text);
    file(posix.join('Apple', path, '..', `._${posix.basename(path)}`), APPLE_DOUBLE);
  }
});

function notesIn(path: string): string[] {
  return [...new Set(readFileSync(pathOf(path), 'utf8').match(/Note-\w+/g))].sort();
}

function comparable({ status, out, err }: Result): unknown {
  return [status, `${out}${err}`.replaceAll(/Plain|Apple/g, 'Club').replaceAll(/[\d.]+ m?s\b/g, 'TIME')];
}

test.each([
  ['test', '', []],
  ['convert', '/logs', ['--to', 'text']],
])('`%s CLUB%s` has the same result on an awkward disk', async (command, path, options) => {
  const plain = await faultline(command, `Plain${path}`, ...options);
  expect(plain.status, plain.err).toBe(0);
  expect(comparable(await onAwkwardDisk(command, `Apple${path}`, ...options))).toEqual(comparable(plain));
});

test.each([
  ['Apple', ['Note-anna', 'Note-bundled', 'Note-week']],
  ['apple/lost.scenario.yaml', ['Note-anna']],
  ['APPLE/неделя-й'.normalize('NFD'), ['Note-week']],
])('an export of %s has its notes on an awkward disk', async (input, expected) => {
  const { status, err } = await onAwkwardDisk('export', input, '--out', 'out.html');
  expect([status, notesIn('out.html')], err).toEqual([0, expected]);
  expect(err).not.toMatch(/\._|notes\.md/);
});

test('an export includes subfolders, and names the files that it omits', async () => {
  file('mixed/ch9/a.scenario.yaml', SCENARIO);
  file('mixed/ch9/a.notes.md', notes('a', 'Note-nested'));
  file('mixed/ch9/broken.scenario.yaml', 'faultline: 1\nmodel: none\n');
  file('mixed/ch9/data.json', '{}');
  file('mixed/_site/copy.md', '# Note-copy');
  file('mixed/node_modules/a/README.md', '# Note-package');
  const { status, err } = await faultline('export', 'mixed', '--out', 'out.html');
  expect([status, notesIn('out.html')]).toEqual([0, ['Note-nested']]);
  for (const omitted of ['ch9/broken.scenario.yaml is not included', 'ch9/data.json', '_site/'])
    expect(err).toContain(omitted);
});

test('`test` skips an unrelated file that is locked', async () => {
  file('drive/pagefile.sys', '');
  file('drive/week/a.scenario.yaml', SCENARIO);
  const { status, out, err } = await onAwkwardDisk('test', 'drive');
  expect([status, out], err).toEqual([0, expect.stringContaining('1 scenario,')]);
});

test('a write into a Cyrillic folder leaves no temporary file', async () => {
  file('Клуб/a.scenario.yaml', SCENARIO);
  await onAwkwardDisk('run', 'Клуб/a.scenario.yaml', '--format', 'jsonl', '--out', 'Клуб/a.jsonl');
  expect(readdirSync(pathOf('Клуб')).sort()).toEqual(['a.jsonl', 'a.scenario.yaml']);
});

test.each([
  ['new', 'Con', '--out', 'created'],
  ['new', 'mine', '--out', 'created/aux/mine'],
  ['puzzle', 'payment', '--out', 'created/answer.'],
  ['export', 'reply-lost', '--out', 'created/nul.html'],
])('`%s %s %s %s` refuses the name that Windows reserves', async (...args) => {
  const { status, err } = await faultline(...args);
  expect([status, err, existsSync(pathOf('created'))]).toEqual([2, expect.stringContaining('Windows'), false]);
});
