/** The steps of a span trace retell it: each operation once, in time order, with its outcome. */
import { describe, expect, it } from 'vitest';
import { criticalPathLegend } from '../../src/diagram/timeline/timeline';
import { eventCaption } from '../../src/trace/labels/caption';
import { shownEventCaption } from '../../src/trace/story/shown-caption';
import { explainedOf } from '../../src/trace/span-report/explained';
import { firstFolds, visibleRows } from '../../src/trace/span-report/tree-folds';
import { treeRowsOf } from '../../src/trace/span-report/tree-rows';
import { spanCaption } from '../../src/trace/story/span-captions';
import { messagesOfStep } from '../../src/trace/story/span-messages';
import { timeOfStep, timelineSteps, treeSteps } from '../../src/trace/story/span-steps';
import type { SpanSteps } from '../../src/trace/story/span-steps';
import { KIND } from '../../src/trace/trace';
import { traceOfSpans } from '../diagram/timeline/drawn';
import { fixture, open } from '../formats/drawn';

function load(name: string) {
  const { trace } = open(fixture(`${name.includes('/') ? '' : 'explained/claims/'}${name}.json.gz`));
  const rows = treeRowsOf(explainedOf(trace)!.explanation);
  const captionsOf = (steps = timelineSteps(trace, rows)): string[] =>
    listOf(steps).map((step) => spanCaption(trace, steps, step));
  return { trace, rows, captionsOf };
}
const listOf = (steps: SpanSteps) => Array.from({ length: steps.count }, (_, index) => steps.at(index));

it('tells a failure with its reason and its origin', () =>
  expect(load('one-error-twice').captionsOf()).toEqual([
    'library receives the request “GET /shelf”.',
    'library calls stock: “GET /shelf”. The call fails after 500 ms (430 ms in stock) with status 500: “StockException: shelf 9 is locked”.',
    'In library, “GET /shelf” fails after 900 ms with status 500. The failure began in stock GET /shelf.',
  ]));

it('a failure that begins in a call names the call', () =>
  expect(load('timeout-origin').captionsOf().at(-1)).toContain('began in the call from library to fees POST /charge.'));

it('the step of a consumer says how long its message waited', () =>
  expect(load('queue-wait').captionsOf().at(-1)).toContain('“reminders process”, 18 s after it was published.'));

it.each([
  ['mongoose-create', '“insert charges”', 'may have written twice'],
  ['prisma-read-add-save', '“UPDATE Account”', 'ran twice'],
  ['typeorm-create', '“INSERT Charge”', 'written twice'],
])('%s has one step for each of the two runs of %s', (name, write, verdict) => {
  const captions = load(name).captionsOf();
  expect(captions.filter((caption) => caption.includes(write))).toEqual([
    expect.stringContaining('Run 1 of 2.'),
    expect.stringContaining(`Run 2 of 2: ${verdict}.`),
  ]);
});

it('a tooltip has the label of a query, and the search has its text', () => {
  const { trace } = load('long-names');
  const send = trace.kind.indexOf(KIND.send);
  expect(shownEventCaption(trace, send)).toContain('“SELECT job”');
  expect(eventCaption(trace, send)).toContain('j1_0.id');
});

it('work that outlasts its call ends in a step of its own, after the retry', () => {
  const { trace } = open(fixture('recorded/checkout-timeout.otlp.jsonl.gz'));
  const steps = timelineSteps(trace, treeRowsOf(explainedOf(trace)!.explanation));
  const captions = listOf(steps).map((step) => spanCaption(trace, steps, step));
  expect(captions.filter((caption) => caption.includes('/charge'))).toEqual([
    'storefront calls payments: “POST /charge”.',
    expect.stringContaining('fails after 301 ms: “The operation was aborted due to timeout”'),
    expect.stringMatching(/again, after a failure.*status 200/),
    expect.stringContaining('too late: its caller stopped waiting 178 ms earlier'),
  ]);
});

it('fifty queries are one step, in the tree and on the timeline', () => {
  const { rows, captionsOf } = load('fifty-queries');
  const folds = firstFolds(rows);
  const inTree = captionsOf(treeSteps(rows, folds, visibleRows(rows, folds)));
  expect(inTree).toHaveLength(3);
  for (const captions of [inTree, captionsOf()])
    expect(captions.filter((caption) => caption.includes('SELECT author'))).toEqual([
      expect.stringContaining('50 calls'),
    ]);
});

it('a folded repetition quotes the failures that it hides', () =>
  expect(load('recorded/hotrod.jaeger').captionsOf()).toContainEqual(
    expect.stringMatching(/^driver calls redis 12 times.* 2 of them fail, for example: “redis timeout”/),
  ));

describe.each(['recorded/hotrod.jaeger', 'fifty-queries', 'long-names', 'message-above', 'typeorm-create'])(
  '%s',
  (name) => {
    it.each([false, true])(
      'highlights each message in exactly one step, in time order (unfolded: %s)',
      (isUnfolded) => {
        const { trace, rows } = load(name);
        const steps = timelineSteps(trace, rows, { unfolded: new Set(isUnfolded ? rows.isGroup.keys() : []) });
        const list = listOf(steps);
        const sendOf = (event: number): number => (trace.kind[event] === KIND.send ? event : trace.partner[event]!);
        const highlighted = list.flatMap((step) => [...new Set(messagesOfStep(trace, rows, step).map(sendOf))]);
        const sends = [...trace.kind.subarray(0, trace.length).keys()].filter(
          (event) => trace.kind[event] === KIND.send,
        );
        expect(highlighted.toSorted((a, b) => a - b)).toEqual(sends);
        const times = list.map((step) => timeOfStep(rows, step));
        expect(times).toEqual(times.toSorted((a, b) => a - b));
        expect(list.map((step) => steps.indexOf(step))).toEqual([...list.keys()]);
      },
    );
  },
);

it('names the destination of a published message', () => {
  const trace = traceOfSpans([{ on: 'shop', kind: 'producer', name: 'publish', peer: 'rabbitmq', ms: [0, 1] }]);
  const steps = timelineSteps(trace, treeRowsOf(explainedOf(trace)!.explanation));
  expect(spanCaption(trace, steps, steps.at(0))).toContain('shop publishes a message to rabbitmq: “publish”.');
});

it.each([
  ['server', 'the response'],
  ['internal', 'the total time'],
] as const)('the critical path under a root of kind %s explains %s', (kind, subject) => {
  const trace = traceOfSpans([
    { on: 'shop', kind, ms: [0, 3] },
    { on: 'worker', kind: 'consumer', parent: 0, ms: [5, 240] },
  ]);
  expect(criticalPathLegend(explainedOf(trace)!.explanation).definition).toContain(subject);
});
