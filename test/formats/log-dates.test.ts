/** The dates of logs. Each test writes true instants with `Date`, and expects their gaps from every reader. */
import { describe, expect, test } from 'vitest';
import { readAll } from '../../src/formats/format';
import type { TraceReader } from '../../src/formats/format';
import { formatById } from '../../src/formats/formats';
import { headerOf } from '../../src/formats/io/joined';
import { calendarOfTimes } from '../../src/formats/io/log-calendar';
import { createMicrosecondParser } from '../../src/formats/io/timestamps';
import { parsePatterns } from '../../src/log-patterns/parse';
import { findLineEvents } from '../../src/trace/lines/source-lines';
import { openLogs } from './cluster/clusters';

type Spelling = (date: Date) => string;

const [HOUR_MS, DAY_MS] = [3_600_000, 86_400_000];
const pad = (value: number): string => String(value).padStart(2, '0');
const monthName = (date: Date): string => date.toUTCString().slice(8, 11);
const clock = (date: Date): string => date.toISOString().slice(11, 23);

function numeric(first: 'day' | 'month', separator: string, digits: (value: number) => string = pad): Spelling {
  return (date) => {
    const [day, month] = [digits(date.getUTCDate()), digits(date.getUTCMonth() + 1)];
    const parts = first === 'day' ? [day, month] : [month, day];
    return `${[...parts, date.getUTCFullYear()].join(separator)} ${clock(date)}`;
  };
}

const [dayFirst, monthFirst] = [numeric('day', '/'), numeric('month', '/')];
const withShortYear =
  (spell: Spelling): Spelling =>
  (date) =>
    spell(date).replace(/20(?=\d\d )/, '');
const klog: Spelling = (date) => `${pad(date.getUTCMonth() + 1)}${pad(date.getUTCDate())} ${clock(date)}`;
const iso: Spelling = (date) => date.toISOString();
const syslog: Spelling = (date) => `${monthName(date)} ${String(date.getUTCDate()).padStart(2)} ${clock(date)}`;
const SPELLINGS: { readonly [example: string]: Spelling } = {
  '25/03/2026': dayFirst,
  '03/25/2026': monthFirst,
  '25/3/2026': numeric('day', '/', String),
  '3/25/2026': numeric('month', '/', String),
  '25-03-2026': numeric('day', '-'),
  '03-25-2026': numeric('month', '-'),
  '25.03.2026': numeric('day', '.'),
  'Mar 25': syslog,
  '25/03/26': withShortYear(dayFirst),
  '3/25/26': withShortYear(numeric('month', '/', String)),
  '25.03.26': withShortYear(numeric('day', '.')),
  '26/03/25': (date) => `${date.toISOString().slice(2, 10).replaceAll('-', '/')} ${clock(date)}`,
};

const RULES = String.raw`rules: [{ match: 'now leader (?<term>\d+)', role: leader, term: $term }]`;
const PATTERNS = [parsePatterns('own.log-patterns.yaml', RULES).patterns!];

/** Each format has one line of the node `n` with a time. */
const LINES: { readonly [format: string]: (time: string, n: number) => string } = {
  'cluster-log': (time, n) => `${time} now leader ${n + 1}`,
  log: (time, n) => `${time} n${n} sent Ping to n${n + 1}`,
  'json-log': (time, n) => JSON.stringify({ time, node: `n${n}`, event: 'send', to: `n${n + 1}` }),
  'field-log': (time, n) => `time="${time}" node=n${n} event=send to=n${n + 1}`,
  shiviz: (time, n) => `${time}|start\nn${n} {"n${n}":1}`,
};

/** Reads one file for each time, with the latest file first. */
function read(format: string, times: readonly string[]): TraceReader {
  const files = times.map(
    (time, n) => `${format === 'shiviz' ? '' : headerOf(`n${n}.log`)}${LINES[format]!(time, n)}\n`,
  );
  const reader = formatById(format)!.read!({
    patterns: PATTERNS,
    pattern: String.raw`(?<timestamp>.*)\|(?<event>.*)\n(?<host>\S+) (?<clock>{.*})`,
  });
  return readAll(reader, files.toReversed().join(''));
}

function offsetsMs({ trace }: TraceReader): number[] {
  return [...new Set(trace.t.subarray(0, trace.length))].map((us) => us / 1000);
}

function dateNotes({ missing }: TraceReader): string[] {
  return missing.filter((note) => /\bdates?\b/.test(note));
}

function parseMs(times: readonly string[]): number[] {
  const parse = createMicrosecondParser(calendarOfTimes(times, (time) => time));
  return times.map((time) => parse(time)! / 1000);
}

test.for(Object.entries(SPELLINGS))('dates like %s keep their gaps, from each day of two years', ([, spell]) => {
  // Each day has a line, because a date without a year shows a leap year only on 29 February.
  const offsets = [0, 2 * HOUR_MS, DAY_MS + 2 * HOUR_MS];
  for (let day = 1; day <= 731; day++) {
    const times = offsets.map((offset) => spell(new Date(Date.UTC(2027, 0, day, 23) + offset)));
    const parsed = parseMs(times.toReversed()).toReversed();
    const gaps = parsed.map((ms) => ms - parsed[0]!);
    expect(gaps, times[0]).toEqual(offsets);
  }
});

describe.for(Object.keys(LINES))('the reader %s', (format) => {
  test.for(Object.entries(SPELLINGS))('keeps the gaps between files with dates like %s', ([, spell]) => {
    const offsets = [0, 5300, DAY_MS + HOUR_MS];
    for (const day of ['2026-04-03', '2026-04-12', '2026-01-31', '2026-02-28', '2028-02-28', '2026-12-31']) {
      const times = offsets.map((offset) => spell(new Date(Date.parse(`${day}T23:59:58Z`) + offset)));
      expect(offsetsMs(read(format, times)), times[0]).toEqual(offsets);
    }
  });

  test.for([
    [['03/04/2026', '04/04/2026'], [/day first, because that gives the shorter total duration/]],
    [['04/03/2026', '04/04/2026'], [/month first, because that gives the shorter total duration/]],
    [['03/04/2026', '04/04/2026', '13/04/2026'], []],
    [['03.04.2026', '04.04.2026'], []],
    [['04/04/2026', '05/05/2026'], []],
    [['04/12/2026', '13/04/2026', '04/14/2026'], [/Some dates have the day first, and others the month/]],
    [['26/03/04', '26/03/05'], [/two digits\. They are read with the year first/]],
    [['03/25/26', '03/26/26'], []],
    [['Feb 28', 'Mar  1'], [/February is assumed to have 28 days/]],
    [['Feb 29', 'Mar  1'], []],
    [['Dec 31', 'Jan  1'], []],
  ] as const)('says what it guessed about %j', ([dates, notes]) => {
    const times = dates.map((date) => `${date} 10:00:00`);
    expect(dateNotes(read(format, times))).toEqual(notes.map((note) => expect.stringMatching(note)));
  });
});

test.for(['log', 'cluster-log'])('the reader %s keeps the gaps between the dates of klog', (format) => {
  const offsets = [0, 5300, 3 * DAY_MS];
  for (const day of ['2026-04-03', '2026-12-31']) {
    const times = offsets.map((offset) => `I${klog(new Date(Date.parse(day) + offset))}000       1 raft.go:88]`);
    expect(offsetsMs(read(format, times)), times[0]).toEqual(offsets);
  }
});

test.for(['10.1.2.12', 'v1.2.10', '1.2.10', 'node-1-2-26'])('%s before a time is no date', (word) => {
  const { report } = openLogs({ 'n1.log': `${word} 10:00:00 now leader 1`, 'n2.log': '10:00:02 now leader 2' }, RULES);
  expect(report.findings).toMatchObject([{ when: '10:00:02.000', us: 2e6 }]);
});

test.for([
  [
    'oldest',
    ['02/03/2026 10:00:00', '01/06/2026 10:00:00'],
    91,
    /day first, because a log would otherwise run backwards/,
  ],
  ['newest', ['02/03/2026 11:00:00', '02/03/2026 10:00:00', '01/06/2026 11:00:00'], -28, /month first, because that/],
] as const)('a sparse log with its %s line first keeps its direction', ([, times, days, note]) => {
  const parsed = parseMs(times);
  expect(parsed.at(-1)! - parsed[0]!).toBe(days * DAY_MS);
  expect(calendarOfTimes(times, (time) => time).notes).toEqual([expect.stringMatching(note)]);
});

test('a single ambiguous day gets a note only if the output shows its date', () => {
  const times = ['03/04/2026 10:00:00', '03/04/2026 10:00:01'];
  expect(dateNotes(read('log', times))).toEqual([]);
  expect(dateNotes(read('cluster-log', times))).toEqual([expect.stringMatching(/read with the month first\.$/)]);
});

test.for<[string, [Spelling, string][]]>([
  [
    'a late day above 12 overrules a shorter duration',
    [
      [dayFirst, '2026-01-03'],
      [dayFirst, '2026-02-03'],
      [dayFirst, '2026-02-13'],
    ],
  ],
  [
    'dots mean that the day comes first',
    [
      [numeric('day', '.'), '2026-01-03'],
      [numeric('day', '.'), '2026-02-03'],
    ],
  ],
  [
    'a day above 12 overrules the dots',
    [
      [numeric('month', '.'), '2026-04-12'],
      [numeric('month', '.'), '2026-04-13'],
    ],
  ],
  [
    'a date with the year first shows the order',
    [
      [dayFirst, '2026-04-03'],
      [iso, '2026-04-03'],
    ],
  ],
  [
    'a Unix time shows the order',
    [
      [dayFirst, '2026-04-03'],
      [(date) => String(date.getTime()), '2026-04-03'],
    ],
  ],
  [
    'a date without a year shows the order',
    [
      [dayFirst, '2026-04-03'],
      [syslog, '2026-04-03'],
    ],
  ],
  [
    'a longer log does not hide the order',
    [
      [iso, '2026-01-01'],
      [iso, '2026-04-01'],
      [dayFirst, '2026-04-01'],
      [dayFirst, '2026-04-02'],
    ],
  ],
  [
    'a clock that was not set is no evidence',
    [
      [iso, '1970-01-01'],
      [dayFirst, '2026-04-01'],
      [iso, '2026-04-01'],
    ],
  ],
  [
    'machines can have different locales',
    [
      [dayFirst, '2026-04-12'],
      [monthFirst, '2026-04-12'],
      [dayFirst, '2026-04-13'],
      [monthFirst, '2026-04-13'],
    ],
  ],
  [
    'the nearest date gives the year',
    [
      [iso, '2027-01-05'],
      [iso, '2027-12-31'],
      [syslog, '2028-01-01'],
      [syslog, '2027-12-30'],
    ],
  ],
  [
    'the year of another log shows a leap year',
    [
      [iso, '2028-02-28'],
      [syslog, '2028-03-01'],
    ],
  ],
])('%s', ([, lines]) => {
  const times = lines.map(([spell, day]) => spell(new Date(day)));
  expect(parseMs(times)).toEqual(lines.map(([, day]) => Date.parse(day)));
});

test.for([
  ['2026-01-05', '2026-08-20'],
  ['2026-01-05', '2026-06-01', '2026-11-20'],
  ['2026-08-20', '2027-01-05'],
  ['2026-06-01', '2026-10-01', '2027-03-01'],
  ['2027-12-30', '2028-02-29', '2028-03-01'],
  ['2026-02-01', '2026-07-01', '2026-12-31', '2027-01-01'],
])('a long log without a year keeps its gaps: %s, %s', (days) => {
  const parsed = parseMs(days.map((day) => syslog(new Date(day))));
  expect(parsed.map((ms) => ms - parsed[0]!)).toEqual(days.map((day) => Date.parse(day) - Date.parse(days[0]!)));
});

test.for([
  ['12/04/2026 23:59:59', '13/04/2026 00:00:01', '2026-04-13 00:00:01.000'],
  ['03/04/2026 23:59:59', '04/04/2026 00:00:01', '2026-04-04 00:00:01.000'],
  ['Feb 28 23:59:59', 'Mar  1 00:00:01', '03-01 00:00:01.000'],
  ['Feb 28 23:59:59', 'Feb 29 00:00:01', '02-29 00:00:01.000'],
] as const)('a failover from %s to %s has its date', ([first, second, when]) => {
  const { report } = openLogs({ 'n1.log': `${first} now leader 1`, 'n2.log': `${second} now leader 2` }, RULES);
  expect(report.findings).toMatchObject([{ when, us: 2e6 }]);
});

test('a quoted date is no evidence, but a time in another column is', () => {
  const n1 = [
    '03/04/2026 23:59:58 now leader 1',
    "  UPDATE orders SET due = '12/25/2026 10:00:00'",
    '[background worker] 04/04/2026 00:00:00 serving',
  ];
  const { report } = openLogs({ 'n1.log': n1.join('\n'), 'n2.log': '04/04/2026 00:00:01 now leader 2' }, RULES);
  expect(report.findings).toMatchObject([{ when: '2026-04-04 00:00:01.000', us: 1e6 }]);
});

test.for([dayFirst, monthFirst, syslog])('a trace file keeps the gaps of its dates', (spell) => {
  const offsets = [0, DAY_MS, 2 * DAY_MS];
  for (const day of ['2026-04-11', '2026-12-31']) {
    const events = offsets.map((offset) => ({
      t: spell(new Date(Date.parse(day) + offset)),
      node: 'n1',
      kind: 'note',
      text: 'x',
    }));
    const reader = readAll(formatById('jsonl')!.read!({}), events.map((event) => JSON.stringify(event)).join('\n'));
    expect(offsetsMs(reader), day).toEqual(offsets);
  }
});

test.for([
  {
    format: 'cluster-log',
    log:
      '==> n1.log <==\n12/04/2026 23:59:50 now leader 1\n12/04/2026 23:59:51 ok\n13/04/2026 00:00:01 ok\n' +
      '==> n2.log <==\n13/04/2026 00:00:05 now leader 2\n13/04/2026 00:00:06 ok\n',
    id: '4.5.4.2.2.0.ooi13zmep75n1xh238r5nhu5.ueej3fkrjpsh..hkvoeytco8qivfm0',
  },
  {
    format: 'log',
    log:
      'Dec 31 23:59:50 n1 sent Ping to n2\nDec 31 23:59:51 n2 received Ping from n1\n' +
      'Jan  1 00:00:01 n1 sent Ping to n2\nJan  1 00:00:02 n2 received Ping from n1\n',
    id: '2.4.2.2.2.0.9ggo92l1k0easemw7nyd7c4t.xpib3s.b3s.hkvoeyk025713gu0',
  },
])(
  'a note finds its line in a $format, although it was stored with another reading of the dates',
  ({ format, log, id }) => {
    const { trace } = readAll(formatById(format)!.read!({ patterns: PATTERNS }), log);
    expect(trace.t[findLineEvents(trace, id)!.events[0]!]).toBe(11e6);
  },
);
