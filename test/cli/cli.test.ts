/** End-to-end tests of the CLI: its stdout, stderr and exit status. */
import { spawn } from 'node:child_process';
import { readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { root } from '../bundled';
import { CLI, ENV, faultline, file, installProgram, pathOf } from './program';
import type { Result } from './program';

installProgram();

const BASE_LINES = [
  'faultline: 1',
  'title: One charge',
  'model: request-reply',
  'workload: [ { at: 0ms, client: alice, op: charge } ]',
];
const scenario = (...extraLines: readonly string[]): string => [...BASE_LINES, ...extraLines, ''].join('\n');

describe('a scenario that extends another', () => {
  it('runs like the merged scenario and reports each error in the file that contains it', async () => {
    file('base.scenario.yaml', scenario('params: { timeout: 50ms, retries: 2 }'));
    file('whole.scenario.yaml', scenario('params: { timeout: 50ms, retries: 0 }'));
    file('variant.scenario.yaml', 'faultline: 1\nextend: base.scenario.yaml\nparams: { retries: 0 }\n');
    const hashOf = async (name: string): Promise<string> =>
      (JSON.parse((await faultline('run', name, '--format', 'json')).out) as { stats: { hash: string } }).stats.hash;
    expect(await hashOf('variant.scenario.yaml')).toBe(await hashOf('whole.scenario.yaml'));

    file('base.scenario.yaml', scenario('params: { timeout: 50 }'));
    const wrong = await faultline('run', 'variant.scenario.yaml');
    expect([wrong.status, wrong.out]).toEqual([2, '']);
    expect(wrong.err).toMatch(/^base\.scenario\.yaml:5:20: error: .*did you mean 50ms\?\)\n$/);

    file('variant.scenario.yaml', 'faultline: 1\nextend: ../base.scenario.yaml\n');
    expect((await faultline('run', 'variant.scenario.yaml')).err).toContain(
      'variant.scenario.yaml:2:9: error: "../base.scenario.yaml" is outside the open folder',
    );
    file('variant.scenario.yaml', 'faultline: 1\nextend: bose.scenario.yaml\n');
    expect((await faultline('run', 'variant.scenario.yaml')).err).toContain(
      'there is no file "bose.scenario.yaml" (bose.scenario.yaml) (did you mean base.scenario.yaml?)',
    );
  });
});

describe('file encodings', () => {
  const text = scenario();
  const utf16 = (source: string): Uint8Array => Buffer.from(`\ufeff${source}`, 'utf16le');

  it('reads UTF-16 with a BOM, and CR line endings', async () => {
    file('plain.scenario.yaml', text);
    file('wide.scenario.yaml', utf16(text));
    file('returns.scenario.yaml', text.replaceAll('\n', '\r'));
    const traces = await Promise.all(
      ['plain', 'wide', 'returns'].map((name) => faultline('run', `${name}.scenario.yaml`, '--format', 'jsonl')),
    );
    expect(traces.map(({ status, err }) => [status, err])).toEqual([
      [0, ''],
      [0, ''],
      [0, ''],
    ]);
    expect(new Set(traces.map(({ out }) => out)).size).toBe(1);
    // Windows shells redirect output as UTF-16.
    file('wide.trace.jsonl', utf16(traces[0]!.out));
    expect(await faultline('convert', 'wide.trace.jsonl', '--to', 'jsonl')).toEqual(traces[0]);
  });
});

describe('terminal control characters', () => {
  it('are escaped in titles and file names', async () => {
    const title = 'One \\e[31mcharge\\n\\u202eegrahc';
    const name = file('evil.scenario.yaml', scenario().replace('title: One charge', `title: "${title}"`));
    const results = await Promise.all(
      [
        ['run', name],
        ['run', name, '--runs', '2'],
        ['diff', name, '--seed-b', '7'],
        // Windows allows no escape character in a file name.
        [
          'convert',
          file(`evil${process.platform === 'win32' ? '\u202e' : '\u001b'}[2J.trace.jsonl`, 'x'),
          '--to',
          'text',
        ],
      ].map((args) => faultline(...args)),
    );
    for (const { out, err } of results) expect(out + err).not.toMatch(/[\u001b\u202e]/);
    expect(results[0]!.out).toMatch(/^One \\u001b\[31mcharge\\n\\u202eegrahc \(evil/);
  });
});

it(
  'rejects JSON output for a run that would take gigabytes, and still writes the other runs',
  { tags: 'slow' },
  async () => {
    const writes = '[ { at: 0ms, client: alice, op: charge, repeat: { count: 25000, every: 1ms } } ]';
    const bulk = file(
      'bulk.scenario.yaml',
      scenario('until: 1h', 'limits: { events: 1000000 }').replace(/\[.*\]/, writes),
    );
    const { status, out, err } = await faultline(
      'run',
      bulk,
      file('one.scenario.yaml', scenario()),
      '--format',
      'json',
    );
    expect(status).toBe(2);
    expect(err).toMatch(
      /^faultline: error: the run of bulk\.scenario\.yaml is too long for --format json: .* 250 million entries\. Lower .*\n$/,
    );
    expect(JSON.parse(out)).toMatchObject([null, { header: { title: 'One charge' } }]);
  },
);

describe('a file that is not a scenario', () => {
  it('is rejected with a one-line error', async () => {
    expect(await faultline('run', file('READ ME.md', '# A title\n\n- a: b: c\n'))).toEqual({
      status: 2,
      out: '',
      err: 'faultline: error: READ ME.md is not a scenario (no key `faultline`); to draw a recording, use `faultline convert`\n',
    });
  });
});

describe('models', () => {
  it('lists every model with its parameters, roles, messages, operations and invariants', async () => {
    const { status, out, err } = await faultline('models', '--json');
    expect([status, err]).toEqual([0, '']);
    const models = JSON.parse(out) as { readonly id: string }[];
    expect(models.find(({ id }) => id === 'request-reply')).toMatchObject({
      title: 'Request and reply',
      chapter: 'ch8',
      params: {
        timeout: { type: 'duration', default: '100ms', max: '1h' },
        retries: { type: 'integer', default: 1, min: 0, max: 100 },
      },
      roles: { client: { names: ['alice'], min: 1 }, server: { names: ['shop'] } },
      messages: { Charge: { from: ['client'], to: ['server'] } },
      operations: { charge: { role: 'client', args: { amount: { default: 10 } } } },
      invariants: expect.arrayContaining([expect.objectContaining({ id: 'charged-at-most-once', when: 'always' })]),
    });
  });

  it('prints readable text without --json', async () => {
    const { status, out } = await faultline('models', 'request-reply');
    expect(status).toBe(0);
    expect((await faultline('models')).out).toContain('request-reply (ch8): Request and reply\n');
    expect(out).toMatch(/^ {4}timeout = 100ms +The time that the client waits/m);
  });

  it('prints a Markdown page per model with --markdown', async () => {
    const { status, out, err } = await faultline('models', '--markdown');
    expect([status, err]).toEqual([0, '']);
    expect(out).toMatch(/^# Request and reply$/m);
    for (const part of [
      '## Roles',
      '## Parameters',
      '## Messages',
      '## Operations',
      '## Invariants',
      '## Scenarios',
      '**Source:**',
    ])
      expect(out).toContain(part);
    // Every model lists at least one scenario by id.
    expect(out).toContain('| `reply-lost` | Lost reply: the retry charges twice |');
    const pages = out.split(/^# /m).slice(1);
    expect(pages.filter((page) => !page.includes('## Scenarios')).map((page) => page.split('\n')[0])).toEqual([]);
  });
});

describe('scenarios', () => {
  it('lists the bundled scenarios, which run by path and by id', async () => {
    const { status, out } = await faultline('scenarios', '--json');
    expect(status).toBe(0);
    const list = JSON.parse(out) as { readonly id: string; readonly path: string }[];
    const one = list.find(({ id }) => id === 'reply-lost')!;
    expect(one).toMatchObject({
      id: 'reply-lost',
      path: 'media/scenarios/ch8/reply-lost.scenario.yaml',
      chapter: 'ch8',
      model: 'request-reply',
      covers: ['U1', 'U3'],
      topics: expect.arrayContaining([expect.stringMatching(/^[a-z]/), expect.stringMatching(/^[а-я]/)]),
      sees: expect.arrayContaining([expect.stringMatching(/^ch8\/unreliable-networks#/)]),
    });
    expect(await faultline('run', one.path)).toEqual(await faultline('run', one.id));
  });

  it('prints a table', async () => {
    const table = (await faultline('scenarios')).out;
    expect(table).toMatch(/^reply-lost +ch8 +request-reply +[^:]+: .+ {2}\w.+$/m);
    expect(table).not.toMatch(/\b[FRPTU]\d\d?,/);
  });

  it('searches, best first', { tags: 'slow' }, async () => {
    const [best] = JSON.parse((await faultline('scenarios', '--search', '2PC', '--json')).out) as { model: string }[];
    expect(best!.model).toBe('atomic-commit');
    expect(await faultline('scenarios', '--search', 'xyzzy')).toEqual({
      status: 0,
      out: '',
      err: 'No scenario shows “xyzzy”.\n',
    });
  });
});

describe('notes', () => {
  it('lists pages, headings and the scenarios they name', async () => {
    const { status, out } = await faultline('notes', '--json');
    expect(status).toBe(0);
    const notes = JSON.parse(out) as { readonly page: string }[];
    expect(notes.find(({ page }) => page === 'ch8/unreliable-networks')).toMatchObject({
      title: 'Unreliable networks',
      headings: expect.arrayContaining([{ anchor: 'lost-reply', title: 'Lost reply', level: 2 }]),
      scenarios: expect.arrayContaining(['reply-lost']),
    });
    expect((await faultline('notes')).out).toContain('  ch8/unreliable-networks#lost-reply: Lost reply\n');
  });
});

describe('run', () => {
  it('prints a summary with one line per expectation and the totals', async () => {
    const { status, out, err } = await faultline('run', 'reply-lost');
    expect([status, err]).toEqual([0, '']);
    const lines = out.split('\n');
    expect(lines[0]).toBe('Lost reply: the retry charges twice (media/scenarios/ch8/reply-lost.scenario.yaml, seed 1)');
    expect(lines).toContainEqual(
      expect.stringMatching(/^ {2}ok {4}violated: charged-at-most-once: event \d+ at 130 ms$/),
    );
    expect(lines.at(-2)).toMatch(/^ {2}\d+ events, 4 messages, 1 lost, 140 ms, hash [0-9a-f]{32}$/);
  });

  it('draws the story with --story, and every event without it', { tags: 'slow' }, async () => {
    const [story, all] = [
      await faultline('run', 'reply-lost', '--format', 'svg', '--story'),
      await faultline('run', 'reply-lost', '--format', 'svg'),
    ];
    expect(story.out).toMatch(/Key events: 8 steps, \d+ of 31 events/);
    expect(story.out).not.toContain('timer-set"');
    expect(all.out).toContain('timer-set"');
  });

  it('produces deterministic output in every format', { tags: 'slow' }, async () => {
    for (const format of ['summary', 'jsonl', 'json', 'mermaid', 'svg', 'text']) {
      const first = await faultline('run', 'reply-lost', '--format', format);
      expect([format, first.status, first.err, first.out.length > 300]).toEqual([format, 0, '', true]);
      expect(await faultline('run', 'reply-lost', '--format', format)).toEqual(first);
    }
  });

  it('includes the header, events, expectations, invariants and stats in JSON', async () => {
    const { out } = await faultline('run', 'reply-lost', '--format', 'json');
    const { header, events, expectations, invariants, stats } = JSON.parse(out) as { readonly [key: string]: unknown };
    expect(header).toMatchObject({
      faultline: 1,
      title: 'Lost reply: the retry charges twice',
      model: 'request-reply',
      seed: 1,
      nodes: [
        { id: 'alice', role: 'client' },
        { id: 'shop', role: 'server' },
      ],
      unit: 'us',
      clocks: {},
      facts: true,
    });
    const list = events as { readonly i: number; readonly kind: string }[];
    expect(list.map(({ i }) => i)).toEqual(list.map((_, i) => i));
    expect(list.find(({ kind }) => kind === 'lose')).toMatchObject({ node: 'alice', reason: 'dropped', type: 'Reply' });
    expect(expectations).toContainEqual({ expect: 'violated: charged-at-most-once', ok: true });
    expect(invariants).toContainEqual({ id: 'charged-at-most-once', holds: false });
    expect(stats).toMatchObject({
      events: list.length,
      messages: 4,
      lost: 1,
      virtualTime: 140_000,
      hash: expect.stringMatching(/^[0-9a-f]{32}$/),
    });
    expect((await faultline('run', 'reply-lost')).out).toContain((stats as { hash: string }).hash);
  });

  it('overrides the seed and parameters', async () => {
    const plain = await faultline('run', 'reply-lost', '--format', 'jsonl');
    const other = await faultline(
      'run',
      'reply-lost',
      '--seed',
      '7',
      '--set',
      'timeout=200ms',
      '--set=retries=0',
      '--format',
      'jsonl',
    );
    expect(JSON.parse(other.out.split('\n')[0]!)).toMatchObject({ seed: 7 });
    expect(other.out).not.toBe(plain.out);
    expect(other.status).toBe(1);
    expect(other.err).toContain('expectation not met: violated: charged-at-most-once (0 found)\n');
  });

  it('exits with 1 if an expectation fails', async () => {
    const name = file(
      'fails.scenario.yaml',
      scenario('expect: [ { violated: charged-at-most-once }, { event: { kind: lose } } ]'),
    );
    const { status, out, err } = await faultline('run', name);
    expect([status, err]).toEqual([
      1,
      expect.stringMatching(/^[^\n]+ notice: To search for a run that fails[^\n]+\n$/),
    ]);
    expect(out).toContain(
      '  FAIL  violated: charged-at-most-once: never violated\n  FAIL  event: { kind: lose }: no event matches\n',
    );
  });

  it('reports every error with its location and runs nothing', async () => {
    const name = file(
      'wrong.scenario.yaml',
      scenario('sede: 1', 'faults: [ { lose: { type: Replay } } ]', 'until: 10sec'),
    );
    const { status, out, err } = await faultline('run', 'reply-lost', name);
    expect([status, out]).toEqual([2, '']);
    expect(err).toBe(
      [
        'wrong.scenario.yaml:5:1: error: unknown key "sede" in a scenario (did you mean seed?)',
        'wrong.scenario.yaml:6:27: error: unknown message type "Replay" of the model request-reply; valid: Charge, Reply (did you mean Reply?)',
        'wrong.scenario.yaml:7:8: error: "until" is "10sec": unknown unit "sec" (units: us, ms, s, m, h) (did you mean 10s?)',
        '',
      ].join('\n'),
    );
  });

  it('runs despite warnings', async () => {
    const { status, err } = await faultline(
      'run',
      file('warned.scenario.yaml', scenario('until: 1s', 'faults: [ { crash: { node: shop, at: 5s } } ]')),
    );
    expect(status).toBe(0);
    expect(err).toBe('warned.scenario.yaml:6:38: warning: the run stops at 1s, before this time\n');
  });

  it('warns when a run stops at a limit', async () => {
    const workload = Array.from(
      { length: 40 },
      (_, i) => `  - { at: ${i}s, client: alice, op: charge, args: { amount: 1 } }`,
    );
    const name = file(
      'long.scenario.yaml',
      [
        'faultline: 1',
        'title: Long',
        'model: request-reply',
        'limits: { events: 100 }',
        'workload:',
        ...workload,
        '',
      ].join('\n'),
    );
    const { status, err } = await faultline('run', name);
    expect(status).toBe(3);
    expect(err).toMatch(/^long\.scenario\.yaml: warning: the run was stopped early: .*limits\.events/);
  });

  it('runs several files in sequence', async () => {
    const { status, out } = await faultline('run', 'reply-lost', 'request-lost');
    expect(status).toBe(0);
    expect(out.match(/hash [0-9a-f]{32}/g)).toHaveLength(2);
    const json = await faultline('run', 'reply-lost', 'request-lost', '--format', 'json');
    expect(JSON.parse(json.out)).toHaveLength(2);
    const jsonl = await faultline('run', 'reply-lost', 'request-lost', '--format', 'jsonl');
    expect([jsonl.status, jsonl.err]).toEqual([2, 'faultline: error: --format jsonl takes one FILE\n']);
  });

  it.each([
    [['run'], 'FILE is missing'],
    [['run', 'repl-lost'], 'there is no file and no bundled scenario "repl-lost" (did you mean reply-lost?)'],
    [
      ['run', 'logs/*.log'],
      'there is no file and no bundled scenario "logs/*.log"; the shell did not expand the wildcard, so name the folder',
    ],
    [['run', 'reply-lost', '--out', 'a.png'], 'run cannot write .png; use .svg, .json, .jsonl or .mmd'],
    [
      ['run', 'reply-lost', '--story', '--format', 'svg', '--out', 'a.PDF'],
      'run cannot write .pdf; use .svg, .json, .jsonl or .mmd',
    ],
    [
      ['run', 'reply-lost', '--out', 'a.html'],
      'run cannot write .html; use .svg, .json, .jsonl or .mmd, or `faultline export`',
    ],
    [['explore', 'reply-lost', '--out', 'a.svg'], '--out is for a scenario, not for .svg; use .scenario.yaml'],
    [['run', 'media'], 'media is a folder without a *.scenario.yaml; to draw a recording, use `faultline convert`'],
    [['run', 'reply-lost', '--sed', '3'], 'unknown option --sed (did you mean --seed?)'],
    [['run', 'reply-lost', '-v'], 'unknown option -v'],
    [['run', 'reply-lost', '--seed'], '--seed needs a value: --seed N'],
    [['run', 'reply-lost', '--seed', '1', '--seed=2'], '--seed appears twice'],
    [['run', 'reply-lost', '--seed', 'x'], '--seed x: "seed" must be a whole number, not "x"'],
    [
      ['run', 'reply-lost', '--set', 'retires=3'],
      '--set retires=3: unknown key "retires" in the parameters of request-reply; valid: timeout, retries, idempotencyKey, work, balance (did you mean retries?)',
    ],
    [
      ['run', 'reply-lost', '--format', 'jsnl'],
      '--format cannot be "jsnl"; valid: summary, jsonl, json, mermaid, svg, text, otlp (did you mean jsonl?)',
    ],
    [['run', 'reply-lost', '--runs', '0'], '--runs must be a number from 1 to 100000, not "0"'],
    [['run', 'reply-lost', '--runs', '5', '--format', 'svg'], '--runs goes with --format summary or json'],
    [
      ['run', 'reply-lost', '--runs', '5', '--seed', '4294967293'],
      '5 seeds starting at 4294967293 exceed the highest seed, 4294967295',
    ],
    [['run', 'reply-lost', '--story'], '--story goes with --format svg or mermaid'],
    [['models', 'raft', 'extra'], '"extra" is not expected here'],
    [['models', '--json=yes'], '--json takes no value'],
    [
      ['rnu'],
      'unknown command "rnu"; valid: run, explain, diff, export, new, explore, test, puzzle, judge, convert, check, scenarios, models, notes, docs, skill (did you mean run?)',
    ],
  ])('rejects %j', async (args, message) => {
    const { status, out, err } = await faultline(...args);
    expect([status, out]).toEqual([2, '']);
    expect(err.split('\n')[0]).toBe(`faultline: error: ${message}`);
  });

  it('rejects a trace file', async () => {
    const { status, err } = await faultline('run', file('some.trace.jsonl', '{}'));
    expect([status, err]).toEqual([
      2,
      'faultline: error: some.trace.jsonl is a trace, not a scenario; use `faultline convert`\n',
    ]);
  });

  it('rejects invalid UTF-8 and oversized files', async () => {
    const bytes = Buffer.from(scenario());
    bytes[scenario().indexOf('One')] = 0xe9;
    const { status, err } = await faultline('run', file('bytes.scenario.yaml', bytes));
    expect([status, err]).toEqual([
      2,
      'bytes.scenario.yaml:2:8: error: the file is not text in UTF-8; save it in that encoding\n',
    ]);
    const large = await faultline('run', file('large.scenario.yaml', 'a'.repeat(4_000_000)));
    expect([large.status, large.err]).toEqual([
      2,
      'large.scenario.yaml:1:1: error: the file has 4000000 bytes; this is too large for a scenario\n',
    ]);
  });
});

describe('run --runs', () => {
  const lossy = scenario('seed: 5', 'network: { loss: 0.2 }', 'expect: [ { event: { kind: lose, count: 0 } } ]');

  it('reports pass rates for expectations and invariants, and the distribution of each statistic', async () => {
    const name = file('lossy.scenario.yaml', lossy);
    const { status, out } = await faultline('run', name, '--runs', '40', '--format', 'json');
    const result = JSON.parse(out) as {
      readonly expectations: readonly { readonly held: number }[];
      readonly stats: object;
    };
    expect(result).toMatchObject({
      title: 'One charge',
      model: 'request-reply',
      runs: 40,
      seeds: { from: 5, to: 44 },
      expectations: [{ expect: 'event: { kind: lose, count: 0 }', failedSeeds: expect.any(Array) }],
      invariants: expect.arrayContaining([expect.objectContaining({ id: 'ledger-non-negative', held: 40, rate: 1 })]),
      stats: { lost: { min: 0 }, charges: { max: expect.any(Number) } },
    });
    const [{ held } = { held: -1 }] = result.expectations;
    expect(held).toBeGreaterThan(5);
    expect(held).toBeLessThan(39);
    expect(status).toBe(1);
  });

  it('prints a table by default and exits with 0 if every run passes', async () => {
    const { status, out } = await faultline('run', 'reply-lost-with-key', '--runs', '20');
    expect(status).toBe(0);
    expect(out).toMatch(/^ {2}invariant +charged-at-most-once +20 of 20 +100\.0 %/m);
    expect(out).toMatch(/^ {2}of a run +min +p50 +p90 +p95 +p99 +p99\.9 +max +mean$/m);
  });
});

describe('convert', () => {
  it('rejects an oversized trace before reading it', async () => {
    const name = file('large.json', '{"resourceSpans":[]}');
    truncateSync(pathOf(name), 700 * 1024 * 1024);
    const { status, err } = await faultline('convert', name, '--to', 'text');
    expect([status, err]).toEqual([
      2,
      expect.stringContaining('large.json: error: the file has 700 MB; at most 512 MB can be opened\n'),
    ]);
  });

  it('round-trips JSONL byte for byte', async () => {
    const { out } = await faultline('run', 'reply-lost', '--format', 'jsonl');
    const name = file('run.trace.jsonl', out);
    expect(await faultline('convert', name, '--to', 'jsonl')).toEqual({ status: 0, out, err: '' });
    for (const format of ['text', 'mermaid', 'svg']) {
      const converted = await faultline('convert', name, '--to', format);
      const direct = await faultline('run', 'reply-lost', '--format', format);
      // A saved trace has no verdict, so its picture has the checker's sentence, and its Mermaid only the violation.
      const expected = direct.out
        .replace(/(?<=page-sentence[^>]*>)The reply[^<]*/, 'alice is charged twice for order 1')
        .replace(/^ +Note right of n1: ✗ The reply.*\n/m, '');
      expect([format, converted.status, converted.out]).toEqual([format, 0, expected]);
    }
  });

  it('reports a trace error with its location', async () => {
    const name = file(
      'broken.trace.jsonl',
      '{"faultline":1,"title":"x","nodes":[{"id":"a"}],"unit":"us"}\n{"i":0,"t":0,"node":"a","kind":"sned"}\n',
    );
    const { status, err } = await faultline('convert', name, '--to', 'text');
    expect(status).toBe(2);
    expect(err).toMatch(/^broken\.trace\.jsonl:2:\d+: error: .*\(did you mean "?send"?\?\)$/m);
  });

  it.each([
    [['convert', 'x'], '--to is missing; valid: '],
    [['convert', 'nothing.jsonl', '--to', 'text'], 'there is no file and no bundled scenario "nothing.jsonl"'],
    [
      ['convert', 'reply-lost', '--to', 'text'],
      'media/scenarios/ch8/reply-lost.scenario.yaml is a scenario, not a trace; use `faultline run`',
    ],
    [['convert', 'x', '--to', 'text', '--execution', '0'], '--execution must be a number from 1, not "0"'],
  ])('rejects %j', async (args, message) => {
    const { status, out, err } = await faultline(...args);
    expect([status, out]).toEqual([2, '']);
    expect(err.startsWith(`faultline: error: ${message}`)).toBe(true);
  });
});

describe('check', () => {
  it('prints a linearization and exits with 0 for a linearizable history', async () => {
    const { status, out, err } = await faultline('check', 'lock-one-owner', '--model', 'lock');
    expect([status, err]).toEqual([0, '']);
    expect(out).toMatch(
      /^linearizable as a lock: .*lock-one-owner\.scenario\.yaml\n {2}this order explains all results:\n {4}bob: acquire\(printer\)\n {2}2 operations, \d+ states?, [\d.]+ ms\n$/,
    );
  });

  it('prints the offending operation with its events and exits with 1 otherwise', async () => {
    const { status, out } = await faultline('check', 'lock-two-owners', '--model', 'lock');
    expect(status).toBe(1);
    expect(out).toContain('not linearizable as a lock:');
    expect(out).toMatch(
      /^ {2}bob: acquire\(printer\) has no place: after alice: acquire\(printer\), printer is held by alice$/m,
    );
    expect(out).toMatch(/^ {2}it was invoked by event \d+ at 4 ms and returned by event \d+ at 8 ms$/m);
  });

  it('gives a trace the same verdict as its scenario', async () => {
    const trace = file('locks.trace.jsonl', (await faultline('run', 'lock-two-owners', '--format', 'jsonl')).out);
    const { status, out } = await faultline('check', trace, '--model', 'lock', '--json');
    expect(status).toBe(1);
    const result = JSON.parse(out) as { readonly unplaced: { readonly returned: number } };
    expect(result).toMatchObject({
      file: 'locks.trace.jsonl',
      model: 'lock',
      verdict: 'not-linearizable',
      operations: 2,
      unplaced: { client: 'bob', f: 'acquire', key: 'printer' },
    });
    const fromRun = JSON.parse(
      (await faultline('check', 'lock-two-owners', '--model', 'lock', '--json')).out,
    ) as typeof result;
    expect(fromRun.unplaced).toEqual(result.unplaced);
    expect(await faultline('check', trace, '--model', 'lock', '--from', 'jsonl')).toMatchObject({ status: 1, err: '' });
  });

  it('supports --initial and --max-states', async () => {
    const read = (result: number, i: number) =>
      `{"i":${i},"t":${i},"node":"c","kind":"invoke","op":${i},"f":"read"}\n{"i":${i + 1},"t":${i + 1},"node":"c","kind":"return","op":${i},"f":"read","result":${result},"status":"ok"}\n`;
    const trace = file(
      'reads.trace.jsonl',
      `{"faultline":1,"title":"Reads","nodes":[{"id":"c"}],"unit":"us"}\n${read(0, 0)}${read(0, 2)}`,
    );
    expect((await faultline('check', trace, '--model', 'register')).status).toBe(1);
    expect((await faultline('check', trace, '--model', 'register', '--initial', '0')).status).toBe(0);
    // Use writes, because reads need no search.
    const write = (i: number) =>
      `{"i":${i},"t":${i},"node":"c","kind":"invoke","op":${i},"f":"write","value":1}\n{"i":${i + 1},"t":${i + 1},"node":"c","kind":"return","op":${i},"f":"write","value":1,"status":"ok"}\n`;
    const writes = file(
      'writes.trace.jsonl',
      `{"faultline":1,"title":"Writes","nodes":[{"id":"c"}],"unit":"us"}\n${[0, 2, 4].map(write).join('')}`,
    );
    const { status, out } = await faultline('check', writes, '--model', 'register', '--max-states', '1');
    expect([status, out.split('\n')[0]]).toEqual([1, 'undecided as a register: writes.trace.jsonl']);
  });

  describe('recorded histories', () => {
    const header = '{"faultline":1,"title":"Two clients","nodes":[{"id":"c1"},{"id":"c2"}],"unit":"ms"}';
    const write = [
      '{"i":0,"t":100,"node":"c1","kind":"invoke","op":1,"f":"write","value":1}',
      '{"i":1,"t":200,"node":"c1","kind":"return","op":1,"f":"write","status":"ok"}',
    ];
    const read = (result: string, from = 300) => [
      `{"i":2,"t":${from},"node":"c2","kind":"invoke","op":2,"f":"read"}`,
      `{"i":3,"t":${from + 9},"node":"c2","kind":"return","op":2,"f":"read","status":"ok",${result}}`,
    ];
    const check = (lines: readonly string[]): Promise<Result> =>
      faultline('check', file('history.trace.jsonl', [header, ...lines].join('\n')), '--model', 'register');

    it.each([
      ['concatenated per-client logs', [...write, ...read('"result":1', 5)], 1],
      ['a read that overlaps the write', [...write, ...read('"result":null', 150)], 0],
      ['a result given in `value`', [...write, ...read('"value":1')], 0],
      [
        'capitalized names and synonyms',
        [...write, ...read('"result":2')].map((line) =>
          line.replace('"write"', '"Write"').replace('"ok"', '"Success"'),
        ),
        1,
      ],
      [
        'numbers that differ in their last digits only',
        [...write, ...read('"result":9007199254740993')].map((line) =>
          line.replace('"value":1', '"value":9007199254740992'),
        ),
        1,
      ],
    ])('returns the correct verdict for %s', async (_, lines, status) => {
      expect((await check(lines)).status).toBe(status);
    });

    it.each([
      ['the start is missing', [...write.slice(1), ...read('"result":1')], 'The invocation of 1 operation is missing.'],
      ['events are missing', read('"result":1'), 'Event numbers are missing at 1 place.'],
      [
        'a line is malformed',
        [...write.map((line) => line.replace('"kind"', 'kind')), ...read('"result":1')],
        'not JSON',
      ],
      ['the last line is incomplete', [...write, ...read('"result":1'), '{"i":4,'], 'The last line is incomplete'],
      [
        'a status is unknown',
        [...write, ...read('"result":2')].map((line) => line.replace('"ok"', '"yep"')),
        '2 fields have an unknown value.',
      ],
      [
        'a result is in an unknown field',
        [...write, ...read('"output":1')],
        'Event 3 has no `result`, but an unknown field `output`.',
      ],
      [
        'an operation is unknown',
        [...write, ...read('"result":1')].map((line) => line.replace('"write"', '"increment"')),
        'but not increment',
      ],
    ])('gives no verdict if %s', async (_, lines, message) => {
      const { status, out, err } = await check(lines);
      expect([status, out]).toEqual([2, '']);
      expect(err).toContain(message);
    });
  });

  it('reports the operations that it ignores', async () => {
    const { status, err } = await faultline('check', 'user-name-once', '--model', 'kv');
    expect([status, err]).toEqual([0, '']);
    const mixed = file(
      'mixed.scenario.yaml',
      [
        'faultline: 1',
        'title: Both',
        'model: only-one',
        'workload: [ { at: 0s, client: alice, op: acquire }, { at: 0s, client: bob, op: create } ]',
        '',
      ].join('\n'),
    );
    expect(await faultline('check', mixed, '--model', 'lock')).toMatchObject({
      status: 0,
      err: 'mixed.scenario.yaml: notice: ignored operations that a lock does not have: create\n',
    });
  });

  it.each([
    [
      ['check', 'lock-one-owner'],
      '--model is missing; valid: register, cas-register, lock, kv, queue, list, list-append, rw-register',
    ],
    [
      ['check', 'lock-one-owner', '--model', 'lok'],
      '--model cannot be "lok"; valid: register, cas-register, lock, kv, queue, list, list-append, rw-register (did you mean lock?)',
    ],
    [
      ['check', 'lock-one-ower', '--model', 'lock'],
      'there is no file and no bundled scenario "lock-one-ower" (did you mean lock-one-owner?)',
    ],
    [
      ['check', 'reply-lost', '--model', 'queue'],
      'media/scenarios/ch8/reply-lost.scenario.yaml has no operation of a queue (enqueue, dequeue); it has charge',
    ],
    [
      ['check', 'user-name-once', '--model', 'lock'],
      'media/scenarios/ch8/user-name-once.scenario.yaml has no operation of a lock (acquire, release); it has create (did you mean kv?)',
    ],
    [
      ['check', 'lock-one-owner', '--model', 'lock', '--initial', 'free'],
      '--initial must be JSON, such as 0 or "a", not free',
    ],
    [
      ['check', 'lock-one-owner', '--model', 'lock', '--max-states', '99999999'],
      '--max-states can be at most 16000000, not 99999999',
    ],
    [
      ['check', 'health-checks', '--model', 'kv'],
      'no verdict on media/scenarios/ch8/health-checks.scenario.yaml: the operations of load-balancer are not those of a key-value store',
    ],
    [
      ['check', 'declared-dead', '--session', 'read-your-writes', '--user', 'ann'],
      '--user must name clients, as in --user ann=phone,laptop',
    ],
    [
      ['check', 'declared-dead', '--session', 'read-your-writes', '--user', 'ann=phone', '--user', 'ben=phone'],
      'phone is listed twice; a client belongs to one user',
    ],
    [
      ['check', 'own-write-two-devices', '--session', 'read-your-writes', '--user', 'alice=alice-phone,alice-laptob'],
      'no client is called alice-laptob; valid: alice-phone, alice-laptop, leader, follower, directory (did you mean alice-laptop?)',
    ],
    [
      ['check', 'lock-one-owner', '--model', 'lock', '--max-states', 'all'],
      '--max-states must be a number from 1, not "all"',
    ],
    [
      ['check', 'package.json', '--model', 'lock'],
      'package.json:1:1: error: this is JSON, but not a trace format that Faultline knows; it has the keys name, displayName',
    ],
  ])('rejects %j', async (args, message) => {
    const { status, out, err } = await faultline(...args);
    expect([status, out]).toEqual([2, '']);
    expect(err).toContain(message);
  });
});

describe('top level', () => {
  it('prints general help and help for each command', async () => {
    const help = await faultline('--help');
    expect([help.status, help.err]).toEqual([0, '']);
    for (const command of ['models', 'scenarios', 'run', 'test', 'explore', 'convert', 'check', 'notes']) {
      expect(help.out).toMatch(new RegExp(`^  ${command} `, 'm'));
      const commandHelp = await faultline(command, '--help');
      expect([commandHelp.status, commandHelp.out.startsWith(`usage: faultline ${command}`)]).toEqual([0, true]);
    }
    expect(await faultline()).toEqual({ status: 2, out: '', err: help.out });
  });

  it('prints its version', async () => {
    expect((await faultline('--version')).out).toMatch(/^\d+\.\d+\.\d+\n$/);
  });

  it('reports an internal error as a bug and exits with 70', async () => {
    const manifest = readFileSync(pathOf('package.json'));
    onTestFinished(() => void file('package.json', manifest));
    file('package.json', '{');
    const { status, err } = await faultline('--version');
    expect(status).toBe(70);
    expect(err).toContain('this is a bug in Faultline, not an error in your input');
  });

  it('exits cleanly when stdout is closed early', { tags: 'slow' }, async () => {
    // The trace is larger than the buffer of a pipe.
    const charges = 'op: charge, repeat: { count: 200, every: 1s }';
    const name = file(
      'many.scenario.yaml',
      scenario('params: { balance: 1000000 }', 'until: 1h').replace('op: charge', charges),
    );
    const child = spawn(process.execPath, [CLI, 'run', name, '--format', 'jsonl'], {
      env: ENV,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let err = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => (err += text));
    child.stdout.once('data', () => child.stdout.destroy());
    const status = await new Promise((resolve) => child.on('close', resolve));
    expect([status, err]).toEqual([0, '']);
  });

  it('converts a log with vector clocks', { tags: 'slow' }, async () => {
    const { status, out, err } = await faultline(
      'convert',
      join(root, 'media/traces/shiviz/two-phase-commit.log'),
      '--to',
      'jsonl',
    );
    expect([status, err.includes('error')]).toEqual([0, false]);
    const lines = out
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as { readonly source?: string });
    expect(lines[0]).toMatchObject({ faultline: 1, source: 'shiviz' });
    expect(lines.length).toBe(36);
    const again = await faultline('convert', file('commit.trace.jsonl', out), '--to', 'jsonl');
    expect([again.status, again.out]).toEqual([0, out]);
  });
});
