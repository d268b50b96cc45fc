/** Commands on files that are not in UTF-8. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { legacyBytes } from '../legacy-bytes';
import { faultline, file, installProgram, pathOf } from './program';

installProgram();

const STUDY = '# Конспект\n\n```faultline\nfaultline: 1\nmodel: request-reply\n```\n';
const LOG = 'a {"a":1}\nзапрос\nb {"a":1,"b":1}\nответ\n';
const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

test.each([
  ['Windows-1251', legacyBytes(STUDY)],
  ['UTF-16 without a byte order mark', utf16(STUDY)],
])('study notes in %s are not exported', async (_, bytes) => {
  file('refused.md', bytes);
  const { status, err } = await faultline('export', 'refused.md', '--out', 'refused.html');
  expect([status, existsSync(pathOf('refused.html'))]).toEqual([2, false]);
  expect(err).toContain('refused.md is not in UTF-8. Save it as UTF-8');
});

test.each([
  ['UTF-8 with a byte order mark and CRLF', Buffer.from(`\uFEFF${STUDY.replaceAll('\n', '\r\n')}`)],
  ['UTF-8 with a replacement character', Buffer.from(`${STUDY}\n\uFFFD\n`)],
  ['UTF-16', utf16(`\uFEFF${STUDY}`)],
  ['big-endian UTF-16', utf16(`\uFEFF${STUDY}`).swap16()],
])('study notes in %s are exported', async (_, bytes) => {
  file('study.md', bytes);
  const { status, err } = await faultline('export', 'study.md', '--out', 'study.html');
  expect([status, err.includes('UTF')]).toEqual([0, false]);
  expect(/<title>.*?<\/title>/.exec(readFileSync(pathOf('study.html'), 'utf8'))?.[0]).toContain('Конспект');
});

test('an export omits a notes file that does not decode, and names it', async () => {
  file('club/mine.scenario.yaml', 'faultline: 1\nmodel: request-reply\n');
  file('club/mine.notes.md', legacyBytes('# Notes on [Mine](mine.scenario.yaml)\n\n## The whole run\n\nЗапрос\n'));
  const { err } = await faultline('export', 'club', '--out', 'club.html');
  expect(err).toMatch(/mine\.notes\.md .*is not in UTF-8/);
});

test.each(['stray/a.log', 'stray'])('the log %s with stray bytes opens with one warning', async (input) => {
  file('stray/a.log', legacyBytes(LOG));
  const { status, out, err } = await faultline('convert', input, '--to', 'text');
  expect([status, err.match(/not UTF-8/g)?.length]).toEqual([0, 1]);
  expect(out).toContain('# The trace is incomplete. Some bytes are not UTF-8');
});

const spanOf = (service: string, id: string, parentId?: string): object => ({
  traceId: 'a1',
  id,
  parentId,
  name: 'get',
  timestamp: 1_700_000_000_000_000,
  duration: 1000,
  localEndpoint: { serviceName: service },
});
const TWO_NAMES = {
  'names.trace.jsonl': [
    { faultline: 1, nodes: [{ id: 'узел' }, { id: 'банк' }] },
    { i: 0, t: 0, node: 'узел', kind: 'send', msg: 1, to: 'банк', type: 'Pay' },
    { i: 1, t: 5, node: 'банк', kind: 'deliver', msg: 1, from: 'узел', type: 'Pay' },
  ]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join(''),
  'names.json': JSON.stringify([spanOf('узел', 'b1'), spanOf('банк', 'b2', 'b1')]),
  'names.mmd': 'sequenceDiagram\n  узел->>банк: pay\n',
  'names.log': 'узел {"узел":1}\nsend\nбанк {"узел":1,"банк":1}\nreceive\n',
};

test.each(Object.entries(TWO_NAMES))('%s is refused if two names would share a lane', async (name, text) => {
  const whole = await faultline('convert', file(name, text), '--to', 'text');
  expect([whole.status, whole.out.includes('узел'), whole.out.includes('банк')]).toEqual([0, true, true]);
  const { status, out, err } = await faultline('convert', file(name, legacyBytes(text)), '--to', 'text');
  expect([status, out, err]).toEqual([2, '', expect.stringContaining('is not in UTF-8. Save it as UTF-8')]);
});

test('a name may have a replacement character in a file in UTF-8', async () => {
  const diagram = file('replaced.mmd', 'sequenceDiagram\n  a\uFFFD->>b: pay\n');
  expect((await faultline('convert', diagram, '--to', 'text')).status).toBe(0);
});

test.each(['wide/a.log', 'wide'])('the log %s in UTF-16 without a byte order mark is refused', async (input) => {
  file('wide/a.log', utf16(LOG));
  const { status, err } = await faultline('convert', input, '--to', 'text');
  expect([status, err]).toEqual([2, expect.stringContaining('UTF-16 without a byte order mark; save it as UTF-8')]);
});

const PATTERNS = "rules:\n  - match: '(?<node>n\\d) стал лидером (?<term>\\d+)'\n    role: leader\n    term: $term\n";
const LEADERS = '10:00:00.000 n1 стал лидером 1\n10:00:05.300 n2 стал лидером 2\n';

test.each([
  ['Windows-1251', legacyBytes(PATTERNS)],
  ['UTF-16 without a byte order mark', utf16(PATTERNS)],
])('a pattern file in %s is refused', async (_, bytes) => {
  file('rules/app.log-patterns.yaml', bytes);
  const { err } = await faultline('explain', file('rules/app.log', LEADERS));
  expect(err).toContain('app.log-patterns.yaml is not in UTF-8. Save it as UTF-8');
});

test.each([
  ['Windows-1251', legacyBytes(LEADERS), 'The log is not in UTF-8'],
  ['UTF-16', utf16(`\uFEFF${LEADERS}`), 'Failover from n1 to n2'],
])('a Russian log in %s is read, or the message names its encoding', async (_, bytes, expected) => {
  file('russian/app.log-patterns.yaml', PATTERNS);
  const { out, err } = await faultline('explain', file('russian/app.log', bytes));
  expect(out + err).toContain(expected);
});

test.each([
  ['cut/app.log', Buffer.from(`${LEADERS}10:00:06.000 n1 стал`)],
  ['cut', Buffer.from(`${LEADERS}10:00:06.000 n1 стал`)],
  ['cut', Buffer.from(`${LEADERS}10:00:06.000 n1 🙂`)],
  ['cut/app.log', utf16(`\uFEFF${LEADERS}10:00:06.000 n1 стал`)],
])('a log that ends inside a letter is incomplete, and has the right encoding: %s', async (input, bytes) => {
  file('cut/app.log-patterns.yaml', PATTERNS);
  file('cut/app.log', bytes.subarray(0, -1));
  const { out, err } = await faultline('explain', input);
  expect(out).toMatch(/The logs are incomplete.*in the middle of a character/);
  expect([out.includes('Failover from n1 to n2'), (out + err).includes('UTF-8')]).toEqual([true, false]);
  file('cut/app.log', bytes);
  expect((await faultline('explain', input)).out).not.toContain('incomplete');
});

test('a log whose pattern can miss an undecoded line gets no all-clear', async () => {
  file('mixed/app.log-patterns.yaml', PATTERNS.replace('стал лидером', '(?:стал лидером|leads)'));
  const log = file('mixed/app.log', legacyBytes(LEADERS.replace('стал лидером', 'leads')));
  expect((await faultline('explain', log)).out).toMatch(/The logs are incomplete.*not UTF-8/);
});

test('files that differ only in undecoded letters are not the same', async () => {
  const diagram = (word: string): string => file(`${word}.mmd`, legacyBytes(`sequenceDiagram\n  a->>b: ${word}\n`));
  const { status, out } = await faultline('diff', diagram('плати'), diagram('верни'));
  expect([status, out]).toEqual([3, expect.stringContaining('not UTF-8')]);
});
