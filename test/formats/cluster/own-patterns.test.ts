// @module-tag slow
/** Tests the patterns that users write. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { compileExpression } from '../../../src/formats/cluster/rules/expression';
import { readAll } from '../../../src/formats/format';
import { detectFormat } from '../../../src/formats/formats';
import { parsePatterns } from '../../../src/log-patterns/parse';
import { clusterLogsOf } from '../../../src/trace/cluster/report';
import { root } from '../../bundled';
import { arrows } from '../drawn';
import { openLogs, readLogs, recording, summary } from './clusters';

/** The first example of the documentation. */
const GUIDE = readFileSync(join(root, 'docs', 'logs.md'), 'utf8');
const RAFT = /## Add votes and messages[^]*?```yaml\n([^`]+)```/.exec(GUIDE)![1]!;
const LOGS = {
  'node1.log': [
    '10:00:00.000 became candidate in term 1',
    '10:00:00.001 sent RequestVote to 2 for term 1',
    '10:00:00.020 became leader in term 1',
    '10:00:05.000 became follower in term 2',
  ].join('\n'),
  'node2.log': [
    '10:00:00.010 received RequestVote from 1 for term 1',
    '10:00:00.010 voted for 1 in term 1',
    '10:00:02.000 became candidate in term 2',
    '10:00:02.020 became leader in term 2',
  ].join('\n'),
  'node3.log': '10:00:02.010 voted for 2 in term 2\n10:00:03.000 compacted its log',
};

it('reads a Raft with the example of the documentation, and counts the lines of each rule', () => {
  const { lanes, leaders, findings, votes, reader, report } = openLogs(LOGS, RAFT);
  expect([lanes, leaders, votes(2), arrows(reader)]).toEqual([
    ['node1', 'node2', 'node3'],
    ['node1 1', 'node2 2'],
    ['node3 → node2'],
    ['node1 → node2'],
  ]);
  expect(findings).toEqual(['failover node1 node2 2.0', 'stale-leader node1 node2 3.0']);
  expect(report.findings[1]!.detail).toContain('A stale leader cannot commit');
  expect(report.rules.map(({ lines }) => lines)).toEqual([5, 2, 1, 1, 0]);
});

it('reports two leaders in one term, even without times', () => {
  const logs = { 'a1.log': 'became leader in term 3', 'b2.log': 'became leader in term 3' };
  expect(openLogs(logs, RAFT).findings).toEqual(['failover a1 0.0', 'two-leaders a1 b2 0.0']);
});

it('reports a stale leader once, however many leaders follow', () => {
  const logs = {
    ...LOGS,
    'node2.log': `${LOGS['node2.log']}\n10:00:03.000 became follower in term 3`,
    'node3.log': '10:00:03.010 became leader in term 3',
  };
  expect(openLogs(logs, RAFT).findings).toEqual([
    'failover node1 node2 2.0',
    'failover node2 node3 0.0',
    'stale-leader node1 node2 3.0',
  ]);
});

it('claims no stale leader if no rule shows a leader stepping down', () => {
  const pattern = String.raw`rules: [{ match: 'became leader in term (?<t>\d+)', role: leader, term: $t }]`;
  expect(openLogs(LOGS, pattern).findings).toEqual(['failover node1 node2 2.0']);
});

it('splits one file by the group that names the writer', () => {
  const { patterns } = parsePatterns(
    '',
    String.raw`rules: [{ match: '(?<node>S\d) is (?<r>\w+) T(?<t>\d+)', role: $r, term: $t }]`,
  );
  const log =
    '000100 S1 is Leader T1\n000150 S2 is Follower T1\n000300 S1 ticks\n000900 S2 is Leader T2\n001500 S1 is Follower T2';
  const format = detectFormat(log, [patterns!])!;
  const { lanes, findings } = summary(readAll(format.read!({ patterns: [patterns!] }), log));
  expect([lanes, findings]).toEqual([
    ['S1', 'S2'],
    ['failover S1 S2 0.6', 'stale-leader S1 S2 0.6'],
  ]);
});

it.each([
  ['won the election', [], 'Add the group (?<node>…) to the pattern at own.log-patterns.yaml:3'],
  ['WRITER won the election', ['failover n1 n3 0.1'], undefined],
])('gives the role in “%s” only to the writer of the line', (words, findings, noVerdict) => {
  const rules = String.raw`rules:
  - { match: '(?<node>n\d) became (?<role>follower|candidate) in term (?<term>\d+)', role: $role, term: $term }
  - { match: 'won the election for term (?<term>\d+)', role: leader, term: $term }`;
  const election = (second: number, term: number, winner: string, voters: string[]): string[] => [
    `10:00:0${second}.000 ${winner} became candidate in term ${term}`,
    ...voters.map((voter) => `10:00:0${second}.010 ${voter} became follower in term ${term}`),
    `10:00:0${second}.020 ${winner} became candidate in term ${term}`,
    `10:00:0${second}.100 ${words.replace('WRITER', winner)} for term ${term} with votes from ${voters.join(', ')}`,
  ];
  const lines = [...election(0, 1, 'n1', ['n2', 'n3']), ...election(5, 2, 'n3', ['n1', 'n2'])];
  const result = readLogs({ 'test.log': lines.join('\n') }, rules);
  expect([result.findings, clusterLogsOf(result.reader.trace)!.noVerdict]).toEqual([
    findings,
    noVerdict && expect.stringContaining(noVerdict),
  ]);
});

it('splits the text of a divergence before it fills in the values', () => {
  const rules = `rules: [{ match: 'dropped (?<what>.*)', diverged: { text: 'dropped $what. It is lost.' } }]`;
  expect(openLogs({ 'n1.log': '10:00:00 dropped Mr. Smith' }, rules).report.findings).toMatchObject([
    { headline: 'n1 dropped Mr. Smith.', detail: 'It is lost.' },
  ]);
});

it('adds a user’s rules to a bundled pattern', () => {
  const { events, findings } = openLogs(
    recording('postgresql'),
    'rules: [{ match: received promote, note: Patroni promotes }]',
  );
  expect([findings.length, events.filter(({ text }) => /promote/.test(String(text))).map(({ text }) => text)]).toEqual([
    3,
    ['Patroni promotes'],
  ]);
});

it('bounds the work of an expression that backtracks, and names one that is too slow', () => {
  const logs = { 'n1.log': `10:00:00 ${'a'.repeat(15_000)}\n`.repeat(25), 'n2.log': '10:00:00 aab' };
  const { report, reader } = openLogs(
    logs,
    `rules:\n  - { match: '(a+)+b', note: x }\n  - { match: '(?=.*x)a', note: y }`,
  );
  expect(report.rules.map(({ lines }) => lines)).toEqual([1, 0]);
  expect(reader.trace.holes).toEqual([expect.stringContaining('own.log-patterns.yaml:3 is too slow')]);
});

it.each([
  [String.raw`\w+ became (leader|follower)`, [' became ']],
  ['ab(cde|fgh)?i', ['ab']],
  ['x(first|second)', ['first', 'second']],
  [String.raw`one|\d+`, ['one', '']],
])('finds the literals that %s requires', (source, literals) =>
  expect(compileExpression(source)).toMatchObject({ literals }),
);
