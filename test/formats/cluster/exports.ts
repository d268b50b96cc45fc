/** Rewraps one clean file per node as the usual tools export it. */
import { createTimeReader } from '../../../src/formats/logs/line-time';
import type { Logs } from './clusters';

export interface Line {
  readonly node: string;
  readonly number: number;
  readonly us: number;
  readonly text: string;
}

export function linesOf(logs: Logs): Line[] {
  return Object.entries(logs).flatMap(([file, log]) => {
    const readTime = createTimeReader();
    let us = readTime(log.split('\n').find((line) => /\d:\d\d:/.test(line))!)!.us;
    return log
      .trimEnd()
      .split('\n')
      .map((text, n) => ({
        node: file.replace('.log', ''),
        number: n + 1,
        us: (us = Math.max(us, readTime(text)?.us ?? 0)),
        text,
      }));
  });
}

export const byTime = (logs: Logs): Line[] => linesOf(logs).sort((a, b) => a.us - b.us);
export const joined = (lines: readonly Line[], wrap = ({ text }: Line) => text): string => lines.map(wrap).join('\n');
const reversed = (log: string): string => log.trimEnd().split('\n').reverse().join('\n');
const isoTime = ({ us }: Line): string =>
  new Date(us / 1000).toISOString().replace('Z', `${String(us % 1000).padStart(3, '0')}000Z`);
export const journal = ({ node, us, text }: Line): string =>
  JSON.stringify({ MESSAGE: text, _HOSTNAME: node, SYSLOG_IDENTIFIER: 'db', __REALTIME_TIMESTAMP: String(us) });

/** Each node has a rotated file, a current one and a sidecar, beside the pod of another program. */
function pods(logs: Logs): Logs {
  const files: Logs = { 'pods/kube-system_dns_9f/dns/0.log': '2027-01-01T00:00:00.000000000Z stdout F ready' };
  for (const line of linesOf(logs)) {
    const pod = `pods/shop_${line.node}_3b53-3c50`;
    const path = `${pod}/db/${line.number < 9 ? '0.log.20261226-184500' : line.number < 15 ? '0.log' : '1.log'}`;
    files[path] = `${files[path] ?? ''}${isoTime(line)} stderr F ${line.text}\n`;
    files[`${pod}/metrics/0.log`] = '2027-01-01T00:00:00.000000000Z stdout F scraped';
  }
  return files;
}

export const EXPORTS: { readonly [name: string]: (logs: Logs) => Logs | string } = {
  'newest line first': (logs) => Object.fromEntries(Object.entries(logs).map(([file, log]) => [file, reversed(log)])),
  grep: (logs) => joined(linesOf(logs), ({ node, text }) => `${node}.log:${text}`),
  'grep -rn -C': (logs) =>
    joined(
      linesOf(logs),
      ({ node, number, text }) =>
        ['./logs/', `${node}/db.log`].join('') + ['', number, text].join(number % 3 ? '-' : ':'),
    ),
  stern: (logs) => `+ n1 › db\n${joined(byTime(logs), ({ node, text }) => `${node} db ${text}`)}`,
  'stern -A -t': (logs) =>
    joined(byTime(logs), (line) => `shop \u001b[32m${line.node}\u001b[0m db ${isoTime(line)} ${line.text}`),
  'journalctl -o json': (logs) => joined(byTime(logs), journal),
  'journalctl -r -o json': (logs) => reversed(joined(byTime(logs), journal)),
  '/var/log/pods': pods,
};
