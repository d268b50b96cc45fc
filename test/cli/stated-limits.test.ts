// @module-tag slow
/** Takes the manual's limits on the input of a command just past their values. No result may hide that. */
import { truncateSync } from 'node:fs';
import { expect, it } from 'vitest';
import { faultline, file, installProgram, pathOf } from './program';

installProgram();

type Case = readonly [limit: string, args: () => readonly string[], status: number, output: RegExp];

const MIB = 1024 * 1024;
const HTML = ['--out', 'out.html'];
const times = (count: number, line: (n: number) => string): string =>
  Array.from({ length: count }, (_, n) => line(n)).join('');
const variant = (keys: string): string => file('a.scenario.yaml', `faultline: 1\nextend: reply-lost\n${keys}\n`);
const charges = (count: number, keys = '', every = '200ms'): string =>
  file(
    'b.scenario.yaml',
    'faultline: 1\nmodel: request-reply\nparams: { balance: 1000000 }\nuntil: 24h\nexpect: [{ holds: charged-at-most-once }]\n' +
      `workload: [{ at: 0ms, client: alice, op: charge, args: { amount: 1 }, repeat: { count: ${count}, every: ${every} } }]\n${keys}\n`,
  );
const mermaid = (body: string): string => file('a.mmd', `sequenceDiagram\n${body}`);
const branches = (count: number): string =>
  mermaid(`alt c\nn1->>n2: m\n${times(count - 1, (n) => `else c${n}\nn1->>n2: m${n}\n`)}end\n`);
const notes = (count: number): string =>
  file(
    'a.trace.jsonl',
    `{"faultline":1,"unit":"us","nodes":[{"id":"n1"}]}\n${times(count, (i) => `{"i":${i},"t":${i},"node":"n1","kind":"note","text":"x"}\n`)}`,
  );
const POSTGRES_LINE = '2026-03-02 10:00:00.000 UTC [1] LOG:  database system is ready to accept connections\n';

function sparse(name: string, start: string, bytes: number): string {
  truncateSync(pathOf(file(name, start)), bytes);
  return name;
}

function folder(name: string, count: number, extension: string, text: string): string {
  for (let n = 0; n < count; n++) file(`${name}/n${n}.${extension}`, text);
  return name;
}

function spans(count: number): string {
  const span = (n: number): string =>
    `{"traceId":"a1","id":"${(n + 1).toString(16)}",${n === 0 ? '' : '"parentId":"1",'}"name":"work","timestamp":${1e15 + n},"duration":1,"localEndpoint":{"serviceName":"shop"}}`;
  return file('spans.json', `[${times(count, (n) => `${n === 0 ? '' : ','}${span(n)}`)}]`);
}

const CASES: readonly Case[] = [
  ['a million events', () => ['test', charges(70_000)], 3, /limits\.events: 1000000/],
  ['limits.pending', () => ['test', charges(101, 'limits: { pending: 100 }', '1us')], 3, /limits\.pending/],
  [
    'limits.messageChars',
    () => [
      'test',
      file(
        'c.scenario.yaml',
        `faultline: 1\nmodel: quorum-store\nlimits: { messageChars: 100 }\nworkload: [{ at: 0ms, client: alice, op: put, args: { key: ${'k'.repeat(40)}, value: ${'v'.repeat(40)} } }]\n`,
      ),
    ],
    3,
    /limits\.messageChars/,
  ],
  ['a million repetitions', () => ['run', charges(1_000_001)], 2, /1,?000,?000/],
  ['10 million entries in a hash', () => ['run', charges(4_500)], 0, /lost, [^,]*\n/],
  ['250 million entries in JSON', () => ['run', charges(22_400), '--json'], 2, /250 million entries/],
  [
    '512 runs in a table',
    () => [
      'test',
      variant(
        `vary: { rows: { param: balance, values: [${times(27, (n) => `${n + 100},`)}] }, columns: { param: retries, values: [${times(19, (n) => `${n},`)}] } }\n` +
          'params: { idempotencyKey: true }\nexpect: [{ everywhere: charged-at-most-once }]',
      ),
    ],
    1,
    /1 were left out \(limits\.runs\)/,
  ],
  [
    '100 steps of a slider',
    () => ['run', variant('controls: [{ label: T, set: params.timeout, from: 1ms, to: 102ms, step: 1ms }]')],
    2,
    /at most 100 steps/,
  ],
  [
    '60 characters at the ring',
    () => ['run', variant(`verdict: { text: Done., result: ${'x'.repeat(61)} }`)],
    0,
    /warning: .*at most 60/,
  ],
  ['100,000 seeds', () => ['run', 'reply-lost', '--runs', '100001'], 2, /from 1 to 100000/],
  [
    '512 MiB in a file',
    () => ['explain', sparse('large.json', `{"resourceSpans":[${'{},'.repeat(30_000)}`, 512 * MIB + 1)],
    2,
    /at most 512 MB/,
  ],
  ['300,000 spans', () => ['convert', spans(300_001), '--to', 'mermaid'], 0, /the first 300000 are shown/],
  ['1,000 executions', () => ['convert', branches(1001), '--to', 'text'], 0, /first 1000 executions/],
  ['1,000 executions in diff', () => ['diff', branches(1001), 'a.mmd'], 2, /--execution/],
  [
    '500 nested blocks',
    () => ['convert', mermaid(`${'loop x\n'.repeat(501)}n1->>n2: m\n${'end\n'.repeat(501)}`), '--to', 'text'],
    2,
    /more than 500 deep/,
  ],
  [
    'a million lines in a log',
    () => [
      'convert',
      file(
        'a.log',
        `${'n1 sent Ping to n2\nn2 received Ping from n1\n'.repeat(5)}${'\n'.repeat(999_990)}n1 sent Ping to n2\n`,
      ),
      '--to',
      'text',
    ],
    0,
    /at most 1,000,000 lines/,
  ],
  [
    '2 million lines in a cluster',
    () => {
      file('cluster/db1.log', POSTGRES_LINE + '\n'.repeat(2_000_000));
      file('cluster/db2.log', POSTGRES_LINE.repeat(1000));
      return ['explain', 'cluster', '--json'];
    },
    0,
    /"incomplete": \[\s*"Logs can have at most 2,000,000 lines[^]*"noVerdict": "The logs are incomplete/,
  ],
  ['1,000 files in a folder', () => ['explain', folder('logs', 1001, 'log', POSTGRES_LINE)], 2, /1,?000/],
  [
    '256 MB in a folder',
    () => ['explain', file('big/a.log', POSTGRES_LINE), sparse('big/b.log', POSTGRES_LINE, 256 * MIB)],
    2,
    /256 MB/,
  ],
  [
    '16 MB for detection',
    () => ['convert', file('late.log', 'starts\n'.repeat(2_400_000)), '--to', 'text'],
    2,
    /first 16 MB/,
  ],
  [
    '256 nodes in a picture',
    () => ['convert', mermaid(times(256, (n) => `p${n}->>p${n + 1}: m\n`)), '--to', 'svg'],
    0,
    /first 256 of 257 nodes/,
  ],
  [
    '2,000 events in a picture',
    () => ['convert', notes(2001), '--to', 'svg'],
    0,
    /2001 events, counted along each lifeline/,
  ],
  [
    '50,000 characters of Mermaid',
    () => ['convert', mermaid(times(3500, (n) => `n1->>n2: message ${n}\n`)), '--to', 'mermaid'],
    0,
    /notice: /,
  ],
  ['200 files in a player', () => ['export', folder('pages', 201, 'md', '# Page\n'), ...HTML], 2, /200/],
  ['100,000 events in a player', () => ['export', notes(100_001), ...HTML], 2, /at most 100,000/],
  ['30 MB in a player', () => ['export', charges(6000), ...HTML], 2, /at most 30 MB/],
  [
    '200,000 characters of Markdown',
    () => ['export', file('text/a.md', 'word '.repeat(40_001)), ...HTML],
    2,
    /200,000/,
  ],
  [
    '2,000 events on a page',
    () => ['export', mermaid(times(1001, (n) => `n1->>n2: m${n}\n`)), ...HTML],
    0,
    /first 2,000 of 2,002 events/,
  ],
  ['20 executions in a player', () => ['export', branches(21), ...HTML], 0, /Not shown: execution 21/],
];

it.for(CASES)('%s', { timeout: 120_000 }, async ([, args, status, output]) => {
  const result = await faultline(...args());
  const text = result.err + result.out;
  expect([result.status, output.test(text)], text.slice(0, 500)).toEqual([status, true]);
});
