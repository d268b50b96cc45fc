/** What a picture marks, what its bar says, and how its rows name their errors. */
import { expect, it } from 'vitest';
import { findingLead } from '../../../src/trace/incident/finding-leads';
import { openingFinding, opensAsSequence } from '../../../src/trace/incident/opening';
import { selectIncident } from '../../../src/trace/incident/select-incident';
import { explainedOf } from '../../../src/trace/span-report/explained';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import { spanLabel } from '../../../src/trace/span-report/operation';
import { traceOfSpans } from '../../diagram/timeline/drawn';
import type { SpanSketch } from '../../diagram/timeline/drawn';
import { ROOT, call } from '../../span-analysis/told';

function pictureOf(spans: readonly SpanSketch[], changes: (own: Explanation) => Partial<Explanation> = () => ({})) {
  const trace = traceOfSpans(spans);
  const own = explainedOf(trace)!.explanation;
  const explanation = { ...own, ...changes(own) };
  const { calls, result } = selectIncident(trace, explanation, {
    lead: findingLead(explanation, openingFinding(explanation) ?? 0),
  });
  const errors = calls.flatMap(({ reason, furtherReason }) => reason ?? furtherReason ?? []);
  const coloured = calls.filter(({ isContext }) => !isContext).map(({ span }) => spanLabel(own.spans, span));
  const ordinals = calls.flatMap(({ ordinal }) => ordinal ?? []);
  return { ...result!, errors, coloured, ordinals, explanation };
}

const query = (sql: string, start: number, rest: Partial<SpanSketch>, system = 'postgresql'): SpanSketch =>
  call('query', start, start + 5, { attributes: { 'db.system': system, 'db.statement': sql }, ...rest });
const MESSAGE = { 'messaging.system': 'rabbitmq', 'messaging.destination.name': 'mail', 'messaging.message.id': 'm1' };
const PUBLISH: SpanSketch = { on: 'web', kind: 'producer', parent: 0, ms: [1, 2], attributes: MESSAGE };

/** One delivery for each error. A delivery without an error succeeds. */
function deliveries(errors: readonly (string | undefined)[], command?: string): SpanSketch[] {
  const spans = [ROOT, PUBLISH];
  for (const [n, message] of errors.entries()) {
    const ms = [100 * n + 10, 100 * n + 50] as const;
    const outcome = message === undefined ? {} : { failed: true, message };
    const parent = spans.length;
    spans.push({ on: 'worker', kind: 'consumer', name: 'send', parent: 1, ms, attributes: MESSAGE, ...outcome });
    if (command !== undefined) spans.push(query(command, ms[0] + 5, { on: 'worker', parent }, 'redis'));
  }
  return spans;
}

/** The first call times out after 500 ms. Each call runs the statements just before its handler ends. */
function charges(count: number, statements: readonly string[], message = 'request timed out'): SpanSketch[] {
  const http = { 'http.method': 'POST', 'http.url': 'http://bank/charges' };
  const served = { ...http, 'http.status_code': 200 };
  const spans: SpanSketch[] = [{ ...ROOT, ms: [0, count === 1 ? 601 : 2000], failed: count === 1 }];
  for (const start of [100, 1200].slice(0, count)) {
    const outcome = start === 100 ? { failed: true, message, attributes: http } : { attributes: served };
    const client = spans.push(call('POST', start, start + 500, { peer: undefined, ...outcome })) - 1;
    const ms = [start + 5, start + (start === 100 ? 900 : 490)] as const;
    const parent = spans.length;
    spans.push({ on: 'bank', kind: 'server', name: 'POST /charges', parent: client, ms, attributes: served });
    spans.push(...statements.map((sql, n) => query(sql, ms[1] - 50 + 10 * n, { on: 'bank', parent })));
  }
  return spans;
}

it('names the timeout and the retry before a repeated write, and colours each repeated write', () => {
  const { sentence, coloured } = pictureOf(charges(2, ['UPDATE cards SET used = 1', 'INSERT INTO charges VALUES (1)']));
  expect(sentence).toMatch(
    /^A call from web to bank timed out after 500 ms\. web .*INSERT charges was written twice\.$/,
  );
  expect(coloured.filter((name) => name === 'UPDATE cards')).toHaveLength(2);
});

it('states and colours a write after a timeout, and shortens a long error', () => {
  const message = `request timed out ${'in transport '.repeat(30)}`;
  const { sentence, coloured } = pictureOf(charges(1, ['INSERT INTO charges VALUES (1)'], message));
  expect(sentence).toMatch(/timed out after 500 ms: “.{1,120}”.*INSERT charges completed after that\.$/);
  expect(coloured).toContain('INSERT charges');
});

it('has the error of a query on its row, and before the name of its database', () => {
  const failure = { failed: true, message: 'division by zero' };
  const spans = [
    ...deliveries([failure.message]),
    query('SELECT a FROM b', 20, { on: 'worker', parent: 2, ...failure }),
  ];
  const { sentence, errors } = pictureOf(spans);
  expect(sentence).toMatch(/^In worker, SELECT b failed: “division by zero”\./);
  expect(errors).toEqual(['same error', 'division by zero']);
});

it('says “same error” only for the error that was printed last', () => {
  const { errors } = pictureOf(deliveries(['no route', 'no route', 'disk full', 'no route']));
  expect(errors).toEqual(['no route', 'same error', 'disk full', 'no route']);
});

it('does not call errors the same if a shared copy omits their messages', () => {
  const { errors } = pictureOf(deliveries(['no route', 'disk full']), (own) => ({
    omitsTexts: true,
    errors: own.errors.map(() => ({ type: undefined, message: 'error' })),
  }));
  expect(errors).not.toContain('same error');
});

it('gives a successful delivery no cross, and names the error before it', () => {
  const { tone, sentence } = pictureOf(deliveries(['no route', undefined]));
  expect(tone).not.toBe('problem');
  expect(sentence).toMatch(/^In worker, delivery 1 failed: “no route”\..*delivered twice/);
});

it('marks that all deliveries failed, and still states the write that they may have repeated', () => {
  const { label, sentence, tone } = pictureOf(deliveries(['no route', 'no route', 'no route'], 'INCR failures'));
  expect([label, tone]).toEqual(['none of 3 deliveries succeeds', 'problem']);
  expect(sentence).toMatch(/No delivery succeeded\..*may have written 3 times\.$/);
});

it.each([
  [900, true],
  [300, false],
])('marks a message that returns at %i ms to a request that failed at 500 ms: %s', (ms, isMarked) => {
  const attributes = { ...MESSAGE, 'messaging.destination.name': 'replies', 'messaging.message.id': 'm2' };
  const { explanation, label, sentence } = pictureOf([
    { ...ROOT, ms: [0, 500], failed: true, message: 'lookup timed out' },
    PUBLISH,
    { on: 'worker', kind: 'consumer', parent: 1, ms: [10, ms], attributes: MESSAGE },
    { on: 'worker', kind: 'producer', parent: 2, ms: [ms - 3, ms - 1], attributes },
    { on: 'web', kind: 'consumer', parent: 3, ms: [ms, ms + 1], attributes },
  ]);
  expect([opensAsSequence(explanation), label === 'arrives after the failure']).toEqual([isMarked, isMarked]);
  expect(sentence.endsWith('Its replies message reached web 400 ms later.')).toBe(isMarked);
});

it('draws and numbers each run of a write, also one whose handler failed afterwards', () => {
  const spans: SpanSketch[] = [ROOT];
  for (const [n, status] of [503, 200, 200].entries()) {
    const [start, http] = [1000 * n + 10, { 'http.method': 'POST', 'http.url': 'http://bank/charges' }];
    const served = { failed: n === 0, attributes: { ...http, 'http.status_code': status } };
    const outcome = n === 1 ? { failed: true, message: 'request timed out', attributes: http } : served;
    const client = spans.push(call('POST', start, start + 500, { peer: undefined, ...outcome })) - 1;
    const ms = [start + 5, start + (n === 1 ? 900 : 490)] as const;
    const parent = spans.push({ on: 'bank', kind: 'server', name: 'POST /charges', parent: client, ms, ...served }) - 1;
    spans.push(query('INSERT INTO charges VALUES (1)', start + 10, { on: 'bank', parent }));
  }
  const { label, sentence, ordinals } = pictureOf(spans);
  expect([label, ordinals]).toEqual(['INSERT charges: written at least twice', [1, 2, 3]]);
  expect(sentence).toContain('INSERT charges ran 3 times, and was written at least twice.');
});

it.each([0, 2])('numbers the run of a write that attempt %i rolled back', (undone) => {
  const spans: SpanSketch[] = [ROOT];
  for (const n of [0, 1, 2]) {
    const [start, http] = [1000 * n + 10, { 'http.method': 'POST', 'http.url': 'http://bank/charges' }];
    const served = { failed: n < 2, attributes: { ...http, 'http.status_code': n < 2 ? 503 : 200 } };
    const client = spans.push(call('POST', start, start + 500, { peer: undefined, ...served })) - 1;
    const ms = [start + 5, start + 490] as const;
    const parent = spans.push({ on: 'bank', kind: 'server', name: 'POST /charges', parent: client, ms, ...served }) - 1;
    const statements = ['BEGIN', 'INSERT INTO charges VALUES (1)', n === undone ? 'ROLLBACK' : 'COMMIT'];
    spans.push(...statements.map((text, k) => query(text, start + 10 + 50 * k, { on: 'bank', parent })));
  }
  const { label, sentence, ordinals } = pictureOf(spans);
  expect([label, ordinals]).toEqual(['INSERT charges: written twice', [1, 2, 3]]);
  expect(sentence).toContain('INSERT charges was written twice. Another run failed or was rolled back.');
});
