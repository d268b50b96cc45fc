import { describe, expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { override } from '../../../src/scenario/parse/overrides';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { hashOf, runScenario, startRun } from '../../../src/scenario/run/run';
import { sentenceOf } from '../../../src/trace/lesson';
import { storyEvents } from '../../../src/trace/story/story';
import { eventAt } from '../../trace/event-at';

const RUN = `faultline: 1
title: Retry
model: request-reply
params: { timeout: 100ms, retries: 1, idempotencyKey: true }
nodes: { client: [alice], server: [shop] }
workload: [{ at: 0ms, client: alice, op: charge, args: { amount: 10 } }]
faults: [{ lose: { from: shop, nth: 1 } }]
expect: [{ event: { kind: return, status: ok } }]
`;
const TEXT = `${RUN}verdict:
  at: { kind: deliver, node: shop, nth: 2 }
  text: alice is charged once.
`;
const FAILING = RUN.replace('idempotencyKey: true', 'idempotencyKey: false').replace(
  'expect: [',
  'expect: [{ violated: charged-at-most-once }, ',
);

const run = (text: string) => runScenario(parseScenario(text, MODELS).scenario!);
const verdictOf = (text: string) => sentenceOf(run(text).trace)?.text;

describe('the verdict of a scenario', () => {
  test('names its event, and does not change the hash', () => {
    const outcome = run(TEXT);
    const { event, text } = sentenceOf(outcome.trace)!;
    expect(text).toBe('alice is charged once.');
    expect(eventAt(outcome.trace, event)).toMatchObject({ kind: 'deliver', node: 'shop', t: 110_000 });
    expect(hashOf(outcome)).toBe(hashOf(run(RUN)));
  });

  test('is a remedy at its event, unless it says otherwise', () => {
    expect([TEXT, `${TEXT}  remedy: false\n`].map((text) => sentenceOf(run(text).trace)!.kind)).toEqual([
      'remedy',
      'failure',
    ]);
  });

  test('without an event is a failure at the expected violation', () => {
    const { trace } = run(`${FAILING}verdict: { text: alice pays twice. }\n`);
    const { event, ...sentence } = sentenceOf(trace)!;
    expect(sentence).toEqual({ text: 'alice pays twice.', kind: 'failure' });
    expect(eventAt(trace, event)).toMatchObject({ kind: 'violation' });
  });

  test('without an event is reported if it is a remedy', () => {
    const { problems } = parseScenario(`${RUN}verdict: { text: alice pays once., remedy: true }\n`, MODELS);
    expect(problems).toMatchObject([{ severity: 'warning', code: 'missing-key', line: 9 }]);
  });

  test('is shown beside a violation only if the scenario expects it, or the verdict is a failure', () => {
    const violating = TEXT.replace('idempotencyKey: true', 'idempotencyKey: false');
    const expecting = (item: string) => violating.replace('expect: [', `expect: [${item}, `);
    expect(verdictOf(violating)).toBeUndefined();
    expect(verdictOf(`${violating}  remedy: false\n`)).toBeDefined();
    expect(verdictOf(expecting('{ violated: charged-at-most-once }'))).toBeDefined();
    expect(verdictOf(expecting('{ event: { kind: violation, name: charged-at-most-once } }'))).toBeDefined();
  });

  test('accepts the former keys "params" and "expect"', () => {
    const stored = `${TEXT}  params: { retries: 1 }\n  expect: [{ event: { kind: lose } }]\n`;
    expect(parseScenario(stored, MODELS).problems).toEqual([]);
    expect([verdictOf(stored), hashOf(run(stored))]).toEqual([verdictOf(TEXT), hashOf(run(RUN))]);
  });

  test('is undefined before the run has finished', () => {
    expect(sentenceOf(startRun(parseScenario(TEXT, MODELS).scenario!).trace)).toBeUndefined();
  });

  test.each([
    ['the event does not occur', '{ lose: { from: shop, nth: 1 } }', ''],
    ['an expectation is not met', 'from: shop, nth: 1', 'from: shop'],
  ])('disappears if %s', (_, from, to) => {
    expect(verdictOf(TEXT.replace(from, to))).toBeUndefined();
  });

  test.each([
    [{ seed: '2' }, false],
    [{ set: ['timeout=150ms'] }, false],
    [{ seed: '1', set: ['timeout=100ms'] }, true],
  ])('with the options %j is shown: %s', (options, isShown) => {
    const { scenario } = override(parseScenario(TEXT, MODELS).scenario!, options);
    expect(sentenceOf(runScenario(scenario!).trace) !== undefined).toBe(isShown);
  });

  test('puts its event into the story', () => {
    const { trace } = run(TEXT.replace('kind: deliver, node: shop, nth: 2', 'kind: timer-set'));
    expect(storyEvents(trace)).toContain(sentenceOf(trace)!.event);
  });

  test('is inherited only by a variant with the same run and title', () => {
    const files = { at: 'variant.scenario.yaml', read: () => TEXT };
    const variant = (more: string) =>
      parseScenario(`faultline: 1\nextend: base.scenario.yaml\n${more}`, MODELS, files).scenario!.verdict;
    expect(variant('also: { notes: [{ text: A note. }] }')).toBeDefined();
    for (const change of ['title: Other', 'seed: 2', 'also: { faults: [{ lose: { from: alice, nth: 1 } }] }'])
      expect(variant(change), change).toBeUndefined();
  });

  test.each([
    ['node: shop, nth', 'node: shoop, nth', 10],
    ['  text:', '  txet:', 11],
  ])('with a mistake (%s → %s) is reported at its line, and the scenario runs', (from, to, line) => {
    const { scenario, problems } = parseScenario(TEXT.replace(from, to), MODELS);
    expect(problems).toMatchObject([{ severity: 'warning', line }]);
    expect(scenario).toMatchObject({ title: 'Retry' });
    expect(scenario!.verdict).toBeUndefined();
  });
});
