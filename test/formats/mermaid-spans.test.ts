/** The sequence diagram of a span trace: failed calls, and the counts of equal calls. */
import { expect, test } from 'vitest';
import type { SequenceOptions } from '../../src/formats/mermaid/write';
import { explainedOf } from '../../src/trace/span-report/explained';
import { storyEvents } from '../../src/trace/story/story';
import type { Trace } from '../../src/trace/trace';
import { recorded, traceOfSpans } from '../diagram/timeline/drawn';
import type { SpanSketch } from '../diagram/timeline/drawn';
import { fixture, open } from './drawn';
import { writeMermaid } from '../writers';

const fiftyQueries = (): Trace => open(fixture('explained/claims/fifty-queries.json.gz')).trace;
const sourceOf = (trace: Trace, options: SequenceOptions = {}): string =>
  [...writeMermaid(trace, { story: true, events: storyEvents(trace), ...options })].join('').replaceAll('<br/>', ' ');
const countsOf = (source: string): string[] => source.match(/\d+(?= ×)/g) ?? [];

/** Returns a request with twenty sequential calls of 8 ms. */
function twentyCalls(failing = -1): Trace {
  const calls = Array.from({ length: 20 }, (_, k): SpanSketch[] => [
    { on: 'web', kind: 'client', name: 'get', parent: 0, ms: [10 * k + 1, 10 * k + 9], failed: k === failing },
    {
      on: 'stock',
      kind: 'server',
      name: 'get',
      parent: 2 * k + 1,
      ms: [10 * k + 2, 10 * k + 8],
      failed: k === failing,
    },
  ]);
  return traceOfSpans([{ on: 'web', kind: 'server', ms: [0, 210] }, ...calls.flat()]);
}

test('draws equal calls as one row with their count, but only in the story', () => {
  expect(countsOf(sourceOf(twentyCalls()))).toEqual(['20']);
  expect(sourceOf(twentyCalls(), { story: false }).match(/· 8 ms/g)).toHaveLength(20);
});

test('marks a failed call, and does not count it among the others', () => {
  const source = sourceOf(twentyCalls(4));
  expect(source.match(/rect [^]*?\n +end\n/g)).toContainEqual(expect.stringContaining('get · #10005; failed'));
  expect(countsOf(source)).not.toContain('20');
});

test('gives a call with a note its own row', () => {
  const trace = twentyCalls();
  const { spanOfEvent } = explainedOf(trace)!.explanation;
  const event = storyEvents(trace).find((each) => spanOfEvent[each] === 9)!;
  const source = sourceOf(trace, { notes: [{ event, text: 'Fifth' }] });
  expect(countsOf(source)).toEqual(['4', '15']);
  expect(source).toMatch(/4 × get\n[^]*: get\n.*: Fifth\n.*15 × get/);
});

test('says how long the caller of a call that timed out has waited', () => {
  const trace = recorded('checkout-timeout.otlp.jsonl');
  expect(sourceOf(trace)).toMatch(/no response after 301 ms[^]*-x\w+: late reply: 200.* after the call ended/);
  expect(sourceOf(trace, { story: false })).toMatch(/POST \/charge #10005; failed after 301 ms/);
});

test('draws no ordinary response for a timeout that the callee recorded', () => {
  const source = sourceOf(recorded('hotrod.jaeger.json'), { story: false });
  expect(source).toMatch(/-->>\w+: #10005; failed after 32 ms/);
  expect(source).not.toMatch(/: reply$/m);
});

test('names a query by its verb and table', () => {
  const attributes = { 'db.system': 'postgresql', 'db.statement': `select ${'j.state, '.repeat(200)}j.id from job j` };
  const trace = traceOfSpans([
    { on: 'web', kind: 'server', ms: [0, 10] },
    { on: 'web', kind: 'client', parent: 0, ms: [1, 9], attributes },
  ]);
  expect(sourceOf(trace).match(/SELECT job|j\.state/g)).toEqual(['SELECT job']);
});

test('draws the span around one of many equal calls if it has a note', () => {
  const trace = fiftyQueries();
  const event = trace.label.findIndex((label) => trace.labels[label] === 'AuthorRepository.findById');
  expect(sourceOf(trace, { notes: [{ event, text: 'Here' }] })).toMatch(/findById.*\n.*: Here/);
});
