/** Generates the JSON logs of an overloaded etcd cluster: a recorded failover, and then mostly slow requests. */
import { recording } from '../formats/cluster/clusters';
import type { Logs } from '../formats/cluster/clusters';

const START_MS = Date.parse('2026-12-26T18:48:00Z');
const LINE_INTERVAL_MS = 40;

export function busyEtcdLogs(lines: number): Logs {
  const files = Object.entries(recording('etcd-json'));
  const slowRequest = (n: number): string =>
    JSON.stringify({
      level: 'warn',
      ts: new Date(START_MS + n * LINE_INTERVAL_MS).toISOString(),
      caller: 'etcdserver/util.go:163',
      msg: 'apply request took too long',
      took: `${100 + (n % 811)}.${n % 1000}ms`,
      'expected-duration': '100ms',
      prefix: 'read-only range ',
      request: `key:"/registry/pods/web-${n}" `,
      response: `range_response_count:1 size:${n % 9000}`,
    });
  const rest = Array.from({ length: lines / files.length }, (_, n) => `${slowRequest(n)}\n`).join('');
  return Object.fromEntries(files.map(([file, log]) => [file, log + rest]));
}
