// @module-tag slow
/** Tests that a file that no pattern matches changes no finding. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../bundled';
import { openLogs, recording } from './clusters';
import type { Logs } from './clusters';

const { 'events.json': events, ...servers } = recording('events-beside', 'cluster-inputs');
const OTHER_FILES: Logs = {
  'events.json': events!,
  'notes.txt': 'Timeline\n14:05:00 paged\n09:00:00 deployed\n',
  'proxy/access.log': '2031-01-01T00:00:00+02:00 GET /health 200\n2031-01-01T00:00:05+02:00 GET /health 200\n',
};
const RECORDINGS = readdirSync(join(root, 'test', 'fixtures', 'clusters')).filter((name) => name !== 'README.md');

function verdict(logs: Logs): unknown {
  const { findings, leaders, summary } = openLogs(logs).report;
  return { findings, leaders, summary };
}

describe('a file that no pattern matches', () => {
  it('is listed as skipped', () => {
    const { findings, reader } = openLogs({ ...servers, 'events.json': events! });
    expect(findings).toEqual(['failover db1 db2 4.3']);
    expect(reader.missing).toContain('1 file that no pattern matches is skipped: events.json.');
  });

  it.each(RECORDINGS)('changes no finding of %s', (name) => {
    const logs = recording(name);
    expect(verdict({ ...OTHER_FILES, ...logs })).toEqual(verdict(logs));
  });

  const quiet = (minutes: readonly number[]): string =>
    minutes.map((minute) => `2026-04-07 09:${minute}:00.000 UTC [9] LOG:  duration: 1 ms\n`).join('');
  const UNORDERED = quiet([10, 20, 30].flatMap(() => Array.from({ length: 30 }, (_, n) => 10 + n)));

  it('stays if it is the log of a quiet node, unless it is out of order', () => {
    expect(openLogs({ ...servers, 'db3.log': quiet([10, 11]) }).lanes).toEqual(['db1', 'db2', 'db3']);
    expect(verdict({ ...servers, 'db3.log': UNORDERED })).toEqual(verdict(servers));
  });

  const RAFT = String.raw`rules:
  - { match: 'is (?<role>\w+) in (?<term>\d+)', role: $role, term: $term }
  - { match: 'votes for (?<peer>\w+) in (?<term>\d+)', vote: { for: $peer, term: $term } }
  - { match: starts, restart: true }`;
  const FAILED_FIRST_ELECTION = {
    'n1.log':
      '10:00:00 is follower in 0\n10:00:01 is candidate in 1\n10:00:03 is candidate in 2\n10:00:04 is leader in 2',
    'n2.log': '10:00:00 is follower in 0\n10:00:03 votes for n1 in 2',
  };
  const RESET_CLUSTER = {
    'n1.log': '10:00:01 is leader in 2\n10:00:20 starts\n10:00:22 is follower in 2',
    'n2.log': '10:00:01 is follower in 2\n10:00:20 starts\n10:00:21 is candidate in 2\n10:00:22 is leader in 2',
  };

  it.each([
    ['the first leader of a cluster', FAILED_FIRST_ELECTION],
    ['the first leader after a reset of all nodes', RESET_CLUSTER],
  ])('in the system’s format does not turn %s into a finding', (_, logs) => {
    const { findings, lanes } = openLogs({ ...logs, 'other.log': '10:00:00 idle\n10:00:30 idle' }, RAFT);
    expect(lanes).toContain('other');
    expect(findings).toEqual(openLogs(logs, RAFT).findings);
  });

  it('differs from a node’s own log that is out of order, which allows no verdict', () => {
    const { findings, reader } = openLogs({ ...servers, 'db2.log': servers['db2.log'] + UNORDERED });
    expect(findings).toEqual([]);
    expect(reader.missing[0]).toContain('The lines of db2 are not in time order.');
  });
});
