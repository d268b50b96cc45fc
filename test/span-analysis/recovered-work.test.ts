/** The reasons of failures, the attempt that succeeded, and calls that were cancelled after other responses. */
import { describe, expect, it } from 'vitest';
import { lessonOf } from '../../src/trace/incident/finding-lessons';
import { shortReason } from '../../src/trace/span-report/short-reason';
import type { SpanSketch } from '../diagram/timeline/drawn';
import { ROOT, call, told } from './told';

describe('the reason of a failing step', () => {
  it.each(['rpc.grpc.status_code', 'grpc.status_code'])('has the gRPC status from %s, and not status 200', (name) => {
    const failure = { failed: true, message: 'no backend', attributes: { 'http.status_code': 200, [name]: 14 } };
    const { captions } = told([{ ...ROOT, ...failure }, call('Get', 1, 9, failure)]);
    expect(captions[1]).toContain('fails after 8 ms with status UNAVAILABLE: “no backend”');
    expect(captions.join()).not.toContain('200');
  });

  it.each([
    `${'rpc error: code = Unknown desc = failed to load the member: '.repeat(4)}the card has expired`,
    `Error code: 400 - {'id': '${'f'.repeat(90)}', 'message': 'the card has expired'}`,
    `ERROR: the card has expired\n  Detail: ${'Process 7 waits for a lock. '.repeat(9)}\n  Hint: See the server log.`,
    `${'wrapped: '.repeat(2_000)}the card has expired`,
    `CardError: the card has expired${'\n    at check (card.js:1: in the handler)'.repeat(9)}`,
    `the card has expired: https://cards.example/${'a'.repeat(200)}`,
    `${'While the request was processed by the service, '.repeat(4)}the card has expired`,
  ])('keeps the message of a long error (%#)', (text) => {
    expect(shortReason(text, 110)).toContain('the card has expired');
    expect(shortReason(text, 110).length).toBeLessThanOrEqual(110);
  });
});

describe('a retry', () => {
  it('has the reason of each attempt, and names the one that succeeded', () =>
    expect(told('recorded/steps-retry.otlp.jsonl.gz').captions.slice(1, -1)).toEqual([
      expect.stringMatching(/attempt 1 of 3.* fails .*the pool is exhausted/),
      expect.stringMatching(/attempt 2 of 3.* fails .*the index is loading/),
      expect.stringMatching(/attempt 3 of 3.* succeeds /),
    ]));

  it.each(['activity-retries', 'handler-retries'])('is found in %s, beside its errors', (name) => {
    const { findings, captions } = told(`steps/${name}.json`);
    expect(findings).toEqual([
      expect.stringMatching(/tried .* 3 times.* The last attempt succeeded/),
      expect.stringContaining('failed 2 times'),
    ]);
    expect(captions.at(-1)).toMatch(/attempt 3 of 3.* succeeds/);
  });

  it('names the successful attempt in a fold', () => {
    const attempts = [1, 2, 3, 4, 5, 6].map((n) => call('get', 10 * n, 10 * n + 5, { failed: n < 6 }));
    expect(told([ROOT, ...attempts]).captions[1]).toContain('5 of them fail. Attempt 6 of 6 succeeds.');
  });

  it.each<[string, Partial<SpanSketch>, boolean]>([
    ['follows the failure', {}, true],
    ['overlaps the failure', { ms: [15, 40] }, false],
    ['has another message', { attributes: { 'messaging.message.id': '2' } }, false],
    ['has no end', { ms: [30, undefined] }, false],
  ])('by a handler that %s', (_, second, succeeds) => {
    const run = { on: 'worker', name: 'handle', parent: 1, attributes: { 'messaging.message.id': '1' } };
    const { findings, captions } = told([
      ROOT,
      call('send', 1, 2, { kind: 'producer' }),
      { ...run, ms: [10, 20], failed: true },
      { ...run, ms: [30, 40], ...second },
    ]);
    expect([findings.join().includes('attempt succeeded'), captions.join().includes('succeeds')]).toEqual([
      succeeds,
      succeeds,
    ]);
  });
});

describe('a cancelled call', () => {
  it.each([
    [
      'steps/quorum-cancel.json',
      'shard-2 Append after 2 of 3 responses: “context canceled”. The server still finished it 18 ms later.',
    ],
    [
      'recorded/steps-quorum.otlp.jsonl.gz',
      'replica-3 PUT /value after 2 of 3 responses: “ABORT_ERR: The operation was aborted”.',
    ],
  ])('of a quorum is no failure: %s', (file, text) => {
    const { findings, captions, explanation } = told(file);
    expect(findings).toEqual([`router cancelled its call to ${text}`]);
    expect(captions.join()).toMatch(/is cancelled .* 2 of 3 responses/);
    expect(captions.join()).not.toMatch(/fails|too late/);
    expect(explanation.summary.status).toBeUndefined();
    expect(lessonOf(explanation.findings[0]!)?.page).toBe('ch5/quorums');
  });

  const fanOut = (last: Partial<SpanSketch>, root: Partial<SpanSketch> = {}): SpanSketch[] => [
    { ...ROOT, ...root },
    call('put', 1, 20),
    call('put', 1, 21, { failed: true, message: 'context canceled', ...last }),
  ];

  it('after one response links to hedged requests', () =>
    expect(lessonOf(told(fanOut({})).explanation.findings[0]!)?.title).toBe('Hedged requests'));

  it.each([
    ['its deadline expired', fanOut({ message: 'canceled: context deadline exceeded' })],
    ['no call had responded', fanOut({ ms: [1, 10] })],
    ['the response was long ago', fanOut({ ms: [1, 5000] })],
    ['the calls are sequential', fanOut({ ms: [20, 22] })],
    ['the calls differ', fanOut({ name: 'get' })],
    ['it has no end', fanOut({ ms: [1, undefined] })],
    ['the request failed', fanOut({}, { failed: true })],
  ])('is a failure if %s', (_, spans) =>
    expect(told(spans).findings.join()).toMatch(/The call from web .* (failed|timed out)/),
  );

  it('keeps the warning about a write that completed afterwards', () => {
    const insert = {
      on: 'api',
      parent: 3,
      attributes: { 'db.system': 'mysql', 'db.statement': 'INSERT INTO t VALUES (1)' },
    };
    const { findings } = told([
      ...fanOut({}),
      { on: 'api', kind: 'server', name: 'put', parent: 2, ms: [2, 90] },
      call('insert', 50, 80, insert),
    ]);
    expect(findings).toEqual([
      expect.stringContaining('INSERT t completed after that'),
      expect.stringContaining('1 of 2 responses'),
    ]);
  });
});
