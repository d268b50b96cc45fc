/** Tests the findings for outages, excerpts and planned changes. The READMEs of the fixtures say what happened. */
import { describe, expect, it } from 'vitest';
import { storyEvents } from '../../../src/trace/story';
import { from, openLogs, readLogs, recording } from './clusters';
import type { Logs } from './clusters';

const excerpt = (name: string): Logs => recording(name, 'cluster-excerpts');
const only = (logs: Logs, ...nodes: string[]): Logs =>
  Object.fromEntries(nodes.map((node) => [`${node}.log`, logs[`${node}.log`]!]));
const textOf = ({ report }: ReturnType<typeof openLogs>): string =>
  report.findings.map(({ headline, detail }) => `${headline} ${detail}`).join('\n') || report.summary;
const filtered = (logs: Logs, keeps: (line: string) => boolean): Logs =>
  Object.fromEntries(Object.entries(logs).map(([file, log]) => [file, log.split('\n').filter(keeps).join('\n')]));

const RAFT = String.raw`
rules:
  - { match: '(?<node>S\d) now (?<role>leader|candidate|follower), term (?<term>\d+)', role: $role, term: $term }
  - { match: '(?<node>S\d) starts', restart: true }
`;

it.each([
  [
    'lost-quorum',
    ['no-leader cp-1 9.0'],
    /^cp-1 had no leader for at least 9 s, and no later .* 7 times without success, and no line shows a response/,
  ],
  [
    'same-leader',
    ['no-leader kv1 1.4'],
    /^No leader for 1.4 s. Then kv1 was the leader again in term 7. kv1 stepped down, because kv3 was in term 6/,
  ],
  ['not-elected', ['no-leader sentinel 46.2'], /“aborts: not-elected” \(2 times\)/],
  ['switch-master', ['failover 10.4.0.11:6379 10.4.0.12:6379 1.2'], /to 10.4.0.12:6379 in epoch 7/],
  ['mongodb-secondary', ['failover db-1:27017 db-2:27017 10.6'], /^db-3 had no primary for at least 10.6 s/],
  ['mongodb-journal', ['failover db-1 db-2 0.3'], /^No primary for 299 ms. Failover/],
  ['etcd-window', ['failover kv1 kv2 1.1', 'stale-leader kv1 kv2 7.8'], /kv1 stalled for 8.8 s/],
  ['fresh-config', ['failover 10.4.0.11:6379 10.4.0.12:6379 1.1'], /in epoch 1/],
  ['patroni', ['failover pg-a pg-b 28.0'], /^pg-a had no primary for at least 28 s. Failover from pg-a to pg-b/],
  ['redis-cluster', [], /^These logs are from Redis or Valkey in cluster mode, which the bundled rules do not cover.$/],
])('reads the excerpt %s', (name, findings, text) => {
  const result = openLogs(excerpt(name));
  expect([result.findings, textOf(result)]).toEqual([findings, expect.stringMatching(text)]);
});

it.each([
  [
    'etcd-quorum-lost',
    /^No leader for at least 29.1 s. Then etcd-1 was the leader again .* 9 times .* could not reach etcd-0 and etcd-2/,
  ],
  ['valkey-no-quorum', /^No master for at least 26.8 s.* sentinel-0 could not reach sentinel-1 and sentinel-2/],
  [
    'etcd-two-failovers',
    /^No leader for at least 2.23 s. Failover from etcd-2 to etcd-1 in term 3. etcd-0 lost contact with etcd-2/,
  ],
  ['etcd-planned', /^Handover from etcd-2 to etcd-0.*\nHandover from etcd-0 to etcd-2/],
  ['mongodb-crash', /Failover from mongo1.*\nHandover from mongo2 to mongo1/],
  ['patroni-crash', /^Handover from pg-0 to pg-1.*\nNo primary for at least 26.1 s. Failover from pg-1 to pg-0/],
])('words the findings of %s', (name, text) => expect(textOf(readLogs(recording(name)))).toMatch(text));

it('draws the first suspicion, and the crash at its time', () => {
  const { events, reader } = readLogs(recording('etcd-two-failovers'));
  const story = storyEvents(reader.trace).map((i) => events[i]!);
  const [crash, suspicion] = [
    story.find(({ kind }) => kind === 'crash')!,
    story.find(({ text }) => text === 'suspects etcd-2')!,
  ];
  expect([crash.node, suspicion.node, Math.abs(crash.t - suspicion.t) < 1000]).toEqual(['etcd-2', 'etcd-0', true]);
});

it('draws the crash of a follower where the leader lost it', () => {
  const { events, lineOf } = readLogs(recording('etcd-quorum-lost'));
  const killed = events.find(({ i }) => lineOf(i)!.text.includes('lost TCP'))!;
  expect(events.find(({ kind }) => kind === 'crash')).toMatchObject({ node: 'etcd-0', t: killed.t });
});

it('reports that Patroni promotes no standby, but not an ordinary race for the lock', () => {
  const findingsOf = (...texts: string[]): string[] =>
    readLogs({ 'pg-b.log': texts.map((text, n) => `2026-03-09 09:14:${n}0,000 INFO: ${text}`).join('\n') }).findings;
  const follows = 'no action. I am (pg-b), a secondary, and following a leader (pg-a)';
  const refuses = 'following a different leader because i am not the healthiest node';
  expect([findingsOf(follows, refuses, follows), findingsOf(follows, refuses, refuses, refuses)]).toEqual([
    [],
    ['no-leader pg-b 10.0'],
  ]);
});

describe('without a finding', () => {
  it('says who led, and until which line', () => {
    const start = filtered(recording('etcd-two-failovers'), (line) => /T08:46:[12]/.test(line));
    expect(textOf(readLogs(start))).toMatch(
      /^etcd-2 was the leader in term 2 from \S+ 08:46:16.753 until its last line at 08:46:17.163. No rule for etcd matched/,
    );
  });

  it('does not deny a failover whose lines no rule matches', () => {
    const reworded = filtered(recording('etcd-json'), (line) => !/leader|election|TCP/.test(line));
    expect(textOf(readLogs(reworded))).toMatch(
      /^No rule for etcd matched a line that names a leader, so it is unknown/,
    );
  });

  it('lists the roles of a user’s pattern, and does not use a role such as LEADING as a noun', () => {
    const logs = {
      'n1.log': '10:00:00 is LEADING\n10:00:05 is LOOKING',
      'n2.log': '10:00:00 is LOOKING\n10:00:06 is LEADING',
    };
    const rules = String.raw`rules: [{ match: 'is (?<role>\w+)', role: $role }]`;
    expect(textOf(openLogs(logs, rules))).toContain(
      'the roles leading and looking. If one of them leads, set leaderRole',
    );
    expect(textOf(openLogs(logs, `leaderRole: LEADING\n${rules}`))).toMatch(/no leader .*Failover from n1 to n2/i);
  });
});

describe('a role needs evidence', () => {
  const etcd = recording('etcd-two-failovers');
  const first = filtered(etcd, (line) => line.includes('T08:46:'));

  it.each(['T08:46:1', 'T08:46:38'])(
    'finds the failover if the old leader’s log begins at its restart, and the others at %s',
    (time) => {
      const logs = Object.entries(first).map(([file, log]) => [
        file,
        from(log, file === 'etcd-2.log' ? 'T08:46:4' : time),
      ]);
      expect(readLogs(Object.fromEntries(logs) as Logs).findings).toEqual(['failover etcd-2 etcd-1 2.2']);
    },
  );

  it('names a leader that only one log mentions, and forgets the suspicions of an earlier incident', () => {
    const { leaders, report } = readLogs(only(etcd, 'etcd-2'));
    expect([leaders, report.findings.map(({ minUs }) => minUs)]).toEqual([
      ['etcd-2 2', 'ac30a6918b81fc2a 3', 'etcd-2 4'],
      [0, 3_519_000],
    ]);
  });

  it('keeps the stale leader of a window that begins during its pause', () => {
    const window = filtered(recording('etcd-json'), (line) => /T18:47:[34]/.test(line));
    expect(readLogs(window).findings).toEqual(['failover etcd1 etcd2 1.0', 'stale-leader etcd1 etcd2 9.0']);
  });

  it.each([/T18:47:42/, /T18:47:(3[6-9]|4)/])('claims no outage if the election precedes the window %s', (window) => {
    const { findings } = readLogs(filtered(recording('etcd-json'), (line) => window.test(line))).report;
    expect(findings.map(({ headline }) => headline)).toEqual(['Failover from etcd1 to etcd2 in term 3.']);
  });

  it('claims no outage while a follower has a leader that no line names', () =>
    expect(readLogs(only(recording('zookeeper'), 'zk1', 'zk3')).findings).toEqual(['no-leader zk3 zk1 0.9']));

  it('does not take the log of the new master for that of the old one if a sentinel reports the switch late', () => {
    const { 'redis3.log': master, 'sentinel1.log': sentinel } = recording('sentinel-partition');
    const logs = { 'redis3.log': from(master!, '00:12:32.458'), 'sentinel1.log': from(sentinel!, '00:12:38.340') };
    const { leaders, findings } = readLogs(logs);
    expect([leaders, findings]).toEqual([['redis3'], ['diverged 10.77.0.1:6379 0.0']]);
  });

  it('takes no line of Patroni or of initdb for a running PostgreSQL', () => {
    const { events } = readLogs(recording('patroni-crash'));
    expect(events.filter(({ kind }) => kind === 'crash').map(({ node, untimed }) => [node, untimed])).toEqual([
      ['pg-0', undefined],
      ['pg-1', true],
    ]);
  });

  it('gives the timelines of PostgreSQL to the roles of a user’s rules for Patroni', () => {
    const rules = `rules:
  - { match: 'promoted self to leader|the leader with the lock', role: primary }
  - { match: 'a secondary|demoting myself', role: standby }`;
    const { leaders, report } = openLogs(recording('patroni-crash'), rules);
    expect([leaders, report.findings.map(({ kind }) => kind)]).toEqual([
      ['pg-0 1', 'pg-1 2', 'pg-0 3'],
      ['failover', 'failover', 'diverged'],
    ]);
  });

  it('gives a primary without a log no timeline of its successor', () =>
    expect(readLogs(only(recording('patroni-crash'), 'pg-2')).leaders).toEqual(['pg-0', 'pg-1', 'pg-0']));

  it('reads the lines of Patroni alone', () => {
    const { leaders, report } = readLogs(
      filtered(recording('patroni-crash'), (line) => /,\d{3} (INFO|WARNING)/.test(line) && !line.includes('rewind')),
    );
    expect([leaders, report.findings.map(({ headline }) => /Handover|Failover/.exec(headline)?.[0])]).toEqual([
      ['pg-0', 'pg-1', 'pg-0'],
      ['Handover', 'Failover'],
    ]);
  });

  it('takes no restart for a step-down if no rule shows restarts', () => {
    const logs = {
      'n1.log': '10:00:00 is leader\n10:00:09 is looking',
      'n2.log': '10:00:00 is follower\n10:00:02 is leader',
    };
    expect(openLogs(logs, String.raw`rules: [{ match: 'is (?<role>\w+)', role: $role }]`).findings).toEqual([
      'failover n1 n2 3.0',
    ]);
  });

  it.each([
    ['one-term', ['two-leaders S0 S2 0.0']],
    ['old-role', ['failover S0 S2 1.0', 'stale-leader S0 S2 0.1']],
  ])('compares the leaders of %s by term', (name, findings) =>
    expect(openLogs(excerpt(name), RAFT).findings).toEqual(findings),
  );

  it.each([true, false])('lets two tests in one log use the same term; they log their starts: %s', (logsStarts) => {
    const test = (minute: number, leader: string, other: string): string[] =>
      [
        ...(logsStarts ? [`00.000 ${leader} starts`, `00.000 ${other} starts`] : []),
        `01.000 ${leader} now candidate, term 1`,
        `01.010 ${other} now follower, term 1`,
        `01.020 ${leader} now leader, term 1`,
      ].map((line) => `09:${minute}:${line}`);
    expect(
      openLogs({ 'test.log': [...test(14, 'S0', 'S1'), ...test(15, 'S1', 'S0')].join('\n') }, RAFT).findings,
    ).toEqual([]);
  });

  it.each([
    [['redis-2', 'sentinel-3'], 'failover redis-2 127.0.0.3:27379'],
    [['redis-3', 'sentinel-3'], 'failover 127.0.0.2:27379 redis-3'],
    [['redis-2', 'redis-3'], 'failover redis-2 redis-3'],
    [['sentinel-4'], 'failover 127.0.0.2:27379 127.0.0.3:27379'],
  ])('finds the failover in the logs %j of servers that share a port', (nodes, finding) =>
    expect(readLogs(only(recording('redis-one-port'), ...nodes)).findings).toEqual([expect.stringContaining(finding)]),
  );
});
