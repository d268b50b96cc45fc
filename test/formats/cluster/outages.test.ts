// @module-tag slow
/** Tests the findings for outages, excerpts and planned changes. The READMEs of the fixtures say what happened. */
import { describe, expect, it } from 'vitest';
import { worstFinding } from '../../../src/trace/cluster/report';
import { storyEvents } from '../../../src/trace/story/story';
import { kindOf } from '../../../src/trace/trace';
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
  ['lost-quorum', ['no-leader cp-1 9.0'], /^cp-1 reported no leader repeatedly over 9 s. No matched line .* 7 times/],
  ['same-leader', ['failover kv1 0.0', 'no-leader kv1 1.4'], /again in term 7, 1.4 s after kv1 stepped down/],
  ['not-elected', ['no-leader sentinel 0.0'], /a recovery in the remaining 46.2 s.*“aborts: not-elected”/],
  ['switch-master', ['failover 10.4.0.11:6379 10.4.0.12:6379 1.2'], /to 10.4.0.12:6379 in epoch 7/],
  ['mongodb-secondary', ['failover db-1:27017 db-2:27017 10.6'], /logged by db-3 10.6 s after it reported db-1:27017/],
  ['mongodb-journal', ['failover db-1 db-2 0.3'], /^Failover from db-1 to db-2 in term 8, 299 ms after db-1 stepped/],
  ['etcd-window', ['failover kv1 kv2 1.1', 'stale-leader kv1 kv2 7.8'], /1.1 s after kv1 stalled/],
  ['fresh-config', ['failover 10.4.0.11:6379 10.4.0.12:6379 1.1'], /in epoch 1/],
  ['patroni', ['failover pg-a pg-b 28.0'], /^Failover from pg-a to pg-b, logged by pg-a 28 s after pg-a stepped down/],
  [
    'redis-cluster',
    [],
    /^These logs are from Redis or Valkey in cluster mode, which the bundled patterns do not cover.$/,
  ],
  ['zookeeper-3.3', [], /^zk3 was the leader from .* Only leadership was examined.$/],
  ['mongo-elections', ['failover db-1 0.1', 'failover db-1 db-2 0.0'], /\nHandover from db-1 to db-2 in term 8/],
  ['two-restarts', ['no-leader db 0.0', 'no-leader db 0.0'], /^db reported its upstream unreachable. \n/],
  ['journal', ['failover pg-1 pg-2 31.2'], /^Failover from pg-1 to pg-2, 31.2 s after pg-1 last logged/],
  [
    'mongo-window',
    ['failover db 0.2'],
    /^db became the primary in term 7, 200 ms after it logged “no primary for 10000/,
  ],
  [
    'etcd-lost-election',
    ['failover 2b3c4d5e6f708192 5.4'],
    /in term 9, logged by db 5.42 s after it reported no leader/,
  ],
  ['standby', ['failover ? 0.0'], /^db followed a change from timeline 3 to 4/],
  ['switchover', ['failover pg-1 pg-2 0.1'], /60 ms after pg-1 shut down and 1.61 s after pg-1 initiated it/],
  ['demoted', ['no-leader pg-1 0.0'], /^pg-1 stepped down.* pg-1 logged “cannot reach the leader lock”/],
  ['demoting', [], /^db-a was the primary .*begins to step down/],
  ['late-line', ['failover db-a 0.0'], /^db-a became the primary/],
  ['lock-owner', ['failover pg-1 pg-2 0.0'], /^Failover from pg-1 to pg-2/],
])('reads the excerpt %s', (name, findings, text) => {
  const result = openLogs(excerpt(name));
  expect([result.findings, textOf(result)]).toEqual([findings, expect.stringMatching(text)]);
});

it.each([
  ['etcd-quorum-lost', /^etcd-1 became the leader again in term 3, 26.3 s after etcd-1 stepped down.* etcd-0 unreach/],
  ['valkey-no-quorum', /^cache-0 became the master again, 26.8 s after cache-1 .* sentinel-1 unreachable/],
  ['etcd-planned', /^Handover from etcd-2 to etcd-0.*\nHandover from etcd-0 to etcd-2/],
  ['mongodb-crash', /Failover from mongo1.*\nHandover from mongo2 to mongo1/],
  ['patroni-crash', /^Handover from pg-0 to pg-1.*\nFailover from pg-1 to pg-0 in timeline 3, 26.1 s after pg-2/],
  ['zookeeper-pause-and-crash', /\nFailover from zk3 to zk2 in epoch 3, 12.9 s after zk2 reported no leader\./],
  [
    'etcd-all-killed',
    /3 ms after etcd-0 reported no leader and 30.4 s after etcd-1 last logged before its restart. Restarted meanwhile: etcd-1, etcd-0 and etcd-2/,
  ],
  ['mongodb-window', /^mongo-1 became the primary in term 2, 214 ms after it logged “no primary for 5000 ms”/],
  [
    'postgresql-standbys-refused',
    /^db2 and db3 reported their upstream unreachable, and logged a recovery 20.2 s later. db1 kept logging/,
  ],
  [
    'postgresql-cascade',
    /^db3 reported its upstream unreachable, and logged a recovery 25 s later. Restarted meanwhile: db2/,
  ],
  [
    'postgresql-primary-down',
    /^db3 and db2 reported their upstream unreachable repeatedly over 15.7 s. No matched line shows a recovery/,
  ],
  ['postgresql-promoted-by-mistake', /^Failover from db1 to db2.* No matched line shows that db1 stopped/],
  [
    'patroni-failsafe',
    /^pg-0 was the primary .* at [\d:.]+ Logged: “cannot reach the leader lock”. Only leadership was examined.$/,
  ],
  ['etcd-follower-paused', /^etcd-1 was the leader .* Reported unreachable: etcd-0/],
  ['etcd-lone-survivor', /^Failover from etcd-1 to etcd-2 in term 3, 41.9 s after etcd-2 reported etcd-1 unreachable/],
  [
    'postgresql-broken-standby',
    /^db3 reported .* repeatedly over 45 s.*\nFailover from db1 to db2 in timeline 2, 6.04 s after db2/,
  ],
  ['postgresql-primary-paused', /^db2 and db3 reported their upstream unreachable, and logged a recovery 41.3 s later/],
  [
    'valkey-no-good-replica',
    /reported cache-0 unreachable, and logged a recovery 36.5 s later.*“aborts: no-good-slave”/,
  ],
  ['zookeeper-quorum-lost', /^zk3 became the leader again in epoch 2, 40.9 s after zk3 stepped down/],
  ['etcd-no-space', /^etcd-0 was the leader .* Logged: “alarm raised: NOSPACE”/],
  ['etcd-leader-removed', /^Failover from etcd-0 to etcd-1 .*“removed member etcd-0”/],
])('words the findings of %s', (name, text) => expect(textOf(readLogs(recording(name)))).toMatch(text));

it.each([
  ['zookeeper-pause-and-crash', /^Failover from zk3 to zk2/],
  ['sentinel', /were both master/],
  ['etcd-partition', /^etcd1 reported no leader/],
])('opens %s at its worst finding', (name, headline) =>
  expect(worstFinding(readLogs(recording(name)).report)!.headline).toMatch(headline),
);

it.each(['mongodb-crash', 'patroni-crash'])('finds no overlap in %s if grep drops the end of a role', (name) => {
  const { findings } = readLogs(filtered(recording(name), (line) => /elect|vote|promot|failover/i.test(line)));
  expect(findings.filter((each) => /^(stale|two)/.test(each))).toEqual([]);
});

it('does not call a line the last if the old leader steps down while its successor catches up', () =>
  expect(readLogs(recording('mongodb-partition')).report.findings[0]!.detail).not.toContain('last logged'));

it('measures from the last line of a leader whose role ends at an unknown time', () => {
  const logs = {
    'n1.log': '10:00:00.000 is leader\n10:00:10.000 serves a read\n10:00:20.000 is follower',
    'n2.log': '10:00:00.000 is follower\n10:00:11.000 is leader',
  };
  const { findings } = readLogs(logs, String.raw`rules: [{ match: 'is (?<role>\w+)', role: $role }]`).report;
  expect(findings.at(-1)!.headline).toBe('Failover from n1 to n2, 1 s after n1 last logged.');
});

it.each([
  ['etcd-crash', / became \S+ at term/, []],
  ['valkey-crash', / is starting oO0Oo/, ['two-leaders valkey2 valkey1 10.3']],
])('invents no overlap in %s without the lines %s', (name, dropped, overlaps) => {
  const { findings } = readLogs(filtered(recording(name), (line) => !dropped.test(line)));
  expect(findings.filter((each) => /^(stale|two)/.test(each))).toEqual(overlaps);
});

it('keeps a new primary in its role beside a standby that was not redirected', () =>
  expect(readLogs(recording('postgresql-broken-standby')).report.leaders.at(-1)).toMatchObject({
    node: 'db2',
    end: 'open',
  }));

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
      /^etcd-2 was the leader in term 2 from \S+ 08:46:16.753 until its last line at 08:46:17.163. Only leadership/,
    );
  });

  it('does not deny a failover whose lines no rule matches', () => {
    const reworded = filtered(recording('etcd-json'), (line) => !/leader|election|TCP/.test(line));
    expect(textOf(readLogs(reworded))).toMatch(
      /^No pattern for etcd matched a line that names a leader, so it is unknown/,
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
    expect(textOf(openLogs(logs, `leaderRole: LEADING\n${rules}`))).toMatch(
      /^Failover from n1 to n2, about 6 s after n1 last logged/,
    );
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

  it.each([/T18:47:42/, /T18:47:(3[6-9]|4)/])(
    'names the node that logged an election before the window %s',
    (window) => {
      const { findings } = readLogs(filtered(recording('etcd-json'), (line) => window.test(line))).report;
      expect(findings.map(({ headline }) => headline)).toEqual([
        expect.stringMatching(/^Failover from etcd1 to etcd2 in term 3, logged by etcd1/),
      ]);
    },
  );

  it('claims no outage while a follower has a leader that no line names', () =>
    expect(readLogs(only(recording('zookeeper'), 'zk1', 'zk3')).findings).toEqual(['no-leader zk3 0.9']));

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
      'failover n1 n2 2.0',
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

it('adds no event for the role that a demotion implies, because stored links count events', () => {
  const { trace } = openLogs(excerpt('demoting')).reader;
  const kinds = Array.from({ length: trace.length }, (_, event) => kindOf(trace, event));
  expect(kinds).toEqual(['note', 'note', 'note', 'crash', 'note']);
  expect(trace.detail(2)).toEqual({ text: 'cannot reach the leader lock' });
});
