/** Patroni's JSON log gives the same report as the plain log with the same records. */
import { expect, it } from 'vitest';
import { openLogs, readLogs, recording } from './clusters';
import type { Logs } from './clusters';

type Layout = (asctime: string, levelname: string, message: string) => object;

const LAYOUTS: { readonly [name: string]: Layout } = {
  'the default fields': (asctime, levelname, message) => ({ asctime, levelname, message }),
  'renamed fields': (time, level, message) => ({ message, '@timestamp': time, level, app: 'patroni' }),
  'the time last': (asctime, levelname, message) => ({ levelname, module: 'ha', message, process: 7, asctime }),
};

function asJson(logs: Logs, layout: Layout): Logs {
  const convert = (_: string, time: string, level: string, message: string): string =>
    JSON.stringify(layout(time, level, message), null, 1).replace(/(?<=\{)\n |\n(?=\})|(?<=,)\n/g, '');
  return Object.fromEntries(
    Object.entries(logs).map(([path, log]) => [path, log.replace(/^([\d-]+ [\d:]+,\d+) ([A-Z]+): (.*)$/gm, convert)]),
  );
}

it.for(['patroni-crash', 'patroni-failsafe'])('reads %s in each layout', { tags: 'slow' }, (name) => {
  const resultOf = (logs: Logs) => {
    const { findings, leaders } = readLogs(logs).report;
    return [...findings.map(({ when, headline }) => `${when} ${headline}`), ...leaders.map(({ text }) => text)];
  };
  const plain = recording(name);
  const expected = resultOf(plain);
  expect(expected.length).toBeGreaterThan(0);
  for (const [title, layout] of Object.entries(LAYOUTS))
    expect(resultOf(asJson(plain, layout)), title).toEqual(expected);
});

it('detects a single log', () => {
  const { report } = openLogs(
    '{"asctime":"2026-09-21 10:00:00,100","levelname":"INFO","message":"no action. I am (db1), the leader with the lock"}\n' +
      '{"asctime":"2026-09-21 10:00:20,100","levelname":"INFO","message":"demoted self because failed to update leader lock in DCS"}',
  );
  expect(report.leaders).toMatchObject([{ fromUs: 0, toUs: 20e6 }]);
});
