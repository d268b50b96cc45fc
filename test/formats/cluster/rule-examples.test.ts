/** Tests the example lines in the comments of the rules for leaders, each in a minimal set of logs. */
import { expect, it } from 'vitest';
import { readLogs } from './clusters';
import type { Logs } from './clusters';

/** Returns a writer of logs. Its argument has the messages by second, from 10 to 59. */
function logOf(line: (time: string, message: string) => string): (messages: Record<number, string>) => string {
  return (messages) =>
    Object.entries(messages)
      .map(([second, text]) => line(`10:00:${second}`, text))
      .join('\n');
}

const etcd = logOf((time, msg) =>
  JSON.stringify({
    level: 'info',
    ts: `2026-04-07T${time}.000Z`,
    logger: 'raft',
    caller: 'etcdserver/zap_raft.go:77',
    msg,
  }),
);
const redis = logOf((time, text) => `7:M 07 Apr 2026 ${time}.000 * ${text}`);
const sentinel = logOf((time, text) => `7:X 07 Apr 2026 ${time}.000 # ${text}`);
const patroni = logOf((time, text) => `2026-04-07 ${time},000 INFO: no action. I am ${text}`);
const postgres = logOf((time, text) => `2026-04-07 ${time}.000 UTC [7] ${text}`);

const [N1, N2, N3] = ['423b42ce2ce66e49', '9e737febb6b99eee', 'a4081436d7aba43'];
const ELECTED = `raft.node: ${N2} elected leader ${N1} at term 2`;
const LOST = `raft.node: ${N2} lost leader ${N1} at term 3`;
const SWITCH = '+switch-master cache 127.0.0.1 23001 127.0.0.1 23003';
const PROMOTED = 'MASTER MODE enabled';
const MONITOR = '+monitor master cache 127.0.0.1 23001 quorum 2';
const READY = 'Ready to accept connections';
const STREAMING = 'LOG:  started streaming WAL from primary at 0/3000000 on timeline 1';
const REFUSED = 'FATAL:  streaming replication receiver "walreceiver" could not connect to the primary server';
const primary = postgres({ 10: 'LOG:  database system is ready to accept connections' });
const follows = (node: string, leader: string): string => `(${node}), a secondary, and following a leader (${leader})`;

it.each<[string, Logs, string[]]>([
  [
    'a report confirms a known leader',
    { n1: etcd({ 10: `${N1} became leader at term 2` }), n2: etcd({ 11: ELECTED }) },
    ['n1 2'],
  ],
  [
    'a report adds a leader whose log starts later',
    { n1: etcd({ 30: `${N1} became follower at term 3` }), n2: etcd({ 10: ELECTED }) },
    ['n1 2'],
  ],
  ['a lost leader does not get the term of the writer', { n2: etcd({ 10: LOST }) }, [N1]],
  [
    'a lost leader counts only as the first leader',
    { n3: etcd({ 10: `${N3} became leader at term 2` }), n2: etcd({ 30: LOST }) },
    ['n3 2'],
  ],
  ['a standby reports the term of the primary', { primary, standby: postgres({ 20: STREAMING }) }, ['primary 1']],
  [
    'a standby that lost the primary may follow another node',
    { primary, standby: postgres({ 15: REFUSED, 20: STREAMING }) },
    ['primary'],
  ],
  [
    'a node’s own log takes precedence over a report',
    {
      'pg-1': patroni({ 20: follows('pg-1', 'pg-2') }),
      'pg-2': patroni({ 10: follows('pg-2', 'pg-3'), 30: follows('pg-2', 'pg-3') }),
    },
    ['pg-3'],
  ],
  [
    'an unknown address is the log that leads at the time',
    { r1: redis({ 10: READY, 59: 'DB saved on disk' }), s1: sentinel({ 50: MONITOR }) },
    ['r1'],
  ],
  [
    'an unknown address is not a log that starts later',
    { r1: redis({ 50: READY }), s1: sentinel({ 10: MONITOR }) },
    ['127.0.0.1:23001', 'r1'],
  ],
  [
    'the new master is the promoted log that continues until the switch',
    { r3: redis({ 10: PROMOTED, 59: 'DB saved on disk' }), s1: sentinel({ 50: SWITCH }) },
    ['r3'],
  ],
])('%s', (_, logs, leaders) => expect(readLogs(logs).leaders).toEqual(leaders));
