/** An excerpt from a sentinel that monitors several groups. It begins during the failover of g1. */
import { expect, it } from 'vitest';
import { openLogs, recording } from './clusters';

const LOG = recording('sentinel-groups', 'cluster-inputs')['sentinel.log']!;
const FAILOVER = 'failover 172.20.0.2:6379 172.20.0.3:6379 0.0';
const line = (time: string, text: string): string => `1:X 21 Nov 2025 09:${time}.000 # ${text}\n`;

it('keeps the sign of a recovery', () => {
  const texts = openLogs(LOG).events.map((event) => event['text']);
  expect(texts).toContain('-odown master g1 172.20.0.2 6379');
  expect(texts).toContain('-sdown master g2 172.20.0.3 6379');
});

it('reports the switch of the master, without the abort of another group', () => {
  const { findings, report } = openLogs(LOG);
  expect(findings).toEqual([FAILOVER]);
  expect(report.summary + report.findings[0]!.detail).not.toContain('abort');
});

it.each([
  ['is down', line('14:30', '+sdown master g4 172.20.0.9 6379') + LOG],
  ['has the address of the new master', LOG + line('16:00', '+try-failover master g2 172.20.0.3 6379')],
])('reports the same failover if the master of another group %s', (_, log) =>
  expect(openLogs(log).findings.filter((text) => text.startsWith('failover'))).toEqual([FAILOVER]),
);

it('attributes an abort to its group', () => {
  const monitor = line('14:00', '+monitor master g1 172.20.0.2 6379 quorum 2');
  const abort = line('14:20', '-failover-abort-no-good-slave master g3 172.20.0.4 6379');
  expect(openLogs(monitor + abort).report.summary).toContain('Logged about g3: “aborts: no-good-slave”.');
  const { findings } = openLogs(monitor + line('14:10', '+sdown master g3 172.20.0.4 6379') + abort).report;
  expect(findings.map(({ detail }) => detail)).toEqual([expect.stringContaining('“aborts: no-good-slave”')]);
});
