import { describe, expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { standaloneVerdict, withoutSections } from '../../../src/scenario/parse/standalone';
import { hashOf, runScenario, startRun } from '../../../src/scenario/run/run';
import { decisiveOf } from '../../../src/trace/lesson';
import { storyEvents } from '../../../src/trace/story';
import { eventAt } from '../../../src/trace/trace';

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
  params: { retries: 1 }
`;

const run = (text: string) => runScenario(parseScenario(text, MODELS).scenario!);
const verdictOf = (text: string) => decisiveOf(run(text).trace)?.verdict;

describe('the verdict of a scenario', () => {
  test('names its event, and does not change the hash', () => {
    const outcome = run(TEXT);
    const { event, verdict } = decisiveOf(outcome.trace)!;
    expect(verdict).toBe('alice is charged once.');
    expect(eventAt(outcome.trace, event)).toMatchObject({ kind: 'deliver', node: 'shop', t: 110_000 });
    expect(hashOf(outcome)).toBe(hashOf(run(RUN)));
  });

  test('states a cost if it is not about a remedy', () => {
    expect([TEXT, `${TEXT}  remedy: false\n`].map((text) => decisiveOf(run(text).trace)!.isCost)).toEqual([
      undefined,
      true,
    ]);
  });

  test('is undefined before the run has finished', () => {
    expect(decisiveOf(startRun(parseScenario(TEXT, MODELS).scenario!).trace)).toBeUndefined();
  });

  test.each([
    ['an invariant is violated', 'idempotencyKey: true', 'idempotencyKey: false'],
    ['the event does not occur', '{ lose: { from: shop, nth: 1 } }', ''],
    ['an expectation is not met', 'from: shop, nth: 1', 'from: shop'],
    ['an assumed parameter has changed', '100ms, retries: 1', '100ms, retries: 2'],
  ])('disappears if %s', (_, from, to) => {
    expect(verdictOf(TEXT.replace(from, to))).toBeUndefined();
  });

  test('survives a change that leaves the remedy intact', () => {
    expect(verdictOf(TEXT.replace('timeout: 100ms', 'timeout: 150ms'))).toBeDefined();
  });

  test('keeps its conditions in a copy without the expectations', () => {
    const copy = withoutSections(TEXT, ['expect', 'verdict'])! + standaloneVerdict(TEXT);
    expect(verdictOf(copy)).toBeDefined();
    expect(verdictOf(copy.replace('from: shop, nth: 1', 'from: shop'))).toBeUndefined();
  });

  test('puts its event into the story', () => {
    const { trace } = run(TEXT.replace('kind: deliver, node: shop, nth: 2', 'kind: timer-set'));
    expect(storyEvents(trace)).toContain(decisiveOf(trace)!.event);
  });

  test('is not inherited by a variant with its own title', () => {
    const files = { at: 'variant.scenario.yaml', read: () => TEXT };
    const variant = (more: string) =>
      parseScenario(`faultline: 1\nextend: base.scenario.yaml\n${more}`, MODELS, files).scenario!.verdict;
    expect(variant('seed: 2')).toBeDefined();
    expect(variant('title: Other')).toBeUndefined();
  });

  test.each([
    ['node: shop, nth', 'node: shoop, nth', 10],
    ['  text:', '  txet:', 11],
    ['{ retries: 1 }', '[]', 12],
  ])('with a mistake (%s → %s) is reported at its line, and the scenario runs', (from, to, line) => {
    const { scenario, problems } = parseScenario(TEXT.replace(from, to), MODELS);
    expect(problems).toMatchObject([{ severity: 'warning', line }]);
    expect(scenario).toMatchObject({ title: 'Retry' });
    expect(scenario!.verdict).toBeUndefined();
  });
});
