/** Measures a million lines of logs with and without a pattern. Uses CPU time, to exclude other load on the machine. */
import { headerOf } from '../../src/formats/files/joined';
import { readAll } from '../../src/formats/format';
import type { ReadOptions } from '../../src/formats/format';
import { formatById } from '../../src/formats/formats';
import { parsePatterns } from '../../src/log-patterns/parse';
import { clusterLogsOf } from '../../src/trace/cluster/report';
import type { Figure } from './figure';

const NODES = 3;
const LINES_PER_NODE = 333_000;
const LINES_PER_TERM = 1000;
const PATTERNS = String.raw`
rules:
  - { match: 'became (?<role>\w+) in term (?<term>\d+)', role: $role, term: $term }
  - { match: 'voted for (?<candidate>\w+) in term (?<term>\d+)', vote: { for: $candidate, term: $term } }
  - { match: 'applied entry \d+0 ', note: applies an entry }
`;

/** Each term has an election, and a rule matches every tenth line. */
function logOf(node: number): string {
  const lines = Array.from({ length: LINES_PER_NODE }, (_, n) => {
    const [term, position] = [Math.floor(n / LINES_PER_TERM) + 1, n % LINES_PER_TERM];
    const leader = term % NODES;
    const text =
      position === 0
        ? `became ${node === leader ? 'candidate' : 'follower'} in term ${term}`
        : position === 1
          ? `voted for n${leader} in term ${term}`
          : position === 2 && node === leader
            ? `became leader in term ${term}`
            : `applied entry ${n} to the state machine in ${n % 97} ms`;
    return `${new Date(1_772_445_600_000 + n * 1800).toISOString()} INFO raft.go:88: ${text}`;
  });
  return `${headerOf(`n${node}.log`)}${lines.join('\n')}\n`;
}

export function bench(): Promise<Figure[]> {
  const text = Array.from({ length: NODES }, (_, node) => logOf(node)).join('');
  const measure = (options: ReadOptions): { readonly seconds: number; readonly findings: number } => {
    const start = process.cpuUsage();
    const { trace } = readAll(formatById('files')!.read!(options), text);
    const { user, system } = process.cpuUsage(start);
    return { seconds: (user + system) / 1e6, findings: clusterLogsOf(trace)!.report.findings.length };
  };
  const without = measure({});
  const withPattern = measure({ patterns: [parsePatterns('', PATTERNS).patterns!] });
  return Promise.resolve([
    { name: 'read 1 M log lines without a pattern', value: without.seconds, unit: 's' },
    {
      name: 'read 1 M log lines with a pattern',
      value: withPattern.seconds,
      unit: 's',
      note: `${withPattern.findings} failovers`,
    },
    { name: 'ratio of the two', value: withPattern.seconds / without.seconds, unit: '×', note: 'target: at most 2' },
  ]);
}
