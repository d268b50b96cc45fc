/** A finding links only to a lesson that explains it. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { pathOfPage, resolveLink } from '../../../src/notes/markdown/links';
import { readPage } from '../../../src/notes/markdown/pages';
import { LESSONS, lessonOf } from '../../../src/trace/incident/finding-lessons';
import { root } from '../../bundled';
import type { SpanSketch } from '../../diagram/timeline/drawn';
import { linkedScenarioPaths } from '../../notes/linked-scenarios';
import { ROOT, call, told } from '../../span-analysis/told';

const anchorsOf = (source: Parameters<typeof told>[0]): string[] =>
  told(source).explanation.findings.map((finding) => `${finding.kind}: ${lessonOf(finding)?.anchor ?? 'none'}`);

const HTTP = { 'http.request.method': 'GET', 'url.full': 'http://db/stock' };
const SQL = { 'db.system.name': 'postgresql', 'db.query.text': 'SELECT a FROM t' };
const failed = (message: string, attributes = {}, ms = 1): SpanSketch =>
  call('GET', ms, ms + 10, { failed: true, message, attributes });

it.each(Object.entries(LESSONS))('the lesson %s has a note and a scenario', (_, { page, anchor, scenario }) => {
  const note = readPage(page, readFileSync(join(root, pathOfPage(page)), 'utf8'));
  expect(note.blocks.flatMap((block) => (block.kind === 'heading' ? [block.anchor] : []))).toContain(anchor);
  const target = resolveLink(scenario, page);
  const path = target?.kind === 'scenario' ? target.path : 'no scenario';
  expect(existsSync(join(root, path))).toBe(true);
  expect(linkedScenarioPaths(note)).toContain(path);
});

it.each([
  ['unknown-outcome', 'The operation was aborted due to timeout', HTTP],
  ['node-crash', 'connect ECONNREFUSED 10.0.0.5:80', HTTP],
  ['two-phase-locking', 'deadlock detected', SQL],
  ['two-phase-locking', 'canceling statement due to lock timeout', SQL],
  ['serializability', 'could not serialize access due to concurrent update', SQL],
  ['none', 'getaddrinfo ENOTFOUND db', HTTP],
  ['none', 'Internal Server Error', { ...HTTP, 'http.response.status_code': 500 }],
  ['none', 'column "timeout" does not exist', SQL],
  ['none', 'Object of type set is not JSON serializable', SQL],
])('a failed call links to %s: %s', (anchor, message, attributes) =>
  expect(anchorsOf([ROOT, failed(message, attributes)])).toEqual([`failure: ${anchor}`]),
);

it.each(["KeyError: 'CHF'", "KeyError: 'timeout'", 'all goroutines are asleep - deadlock!', 'connection refused'])(
  'an exception of the program has no link: %s',
  (message) =>
    expect(anchorsOf([ROOT, { on: 'web', parent: 0, name: 'work', ms: [1, 2], failed: true, message }])).toEqual([
      'failure: none',
    ]),
);

it('the timeout of a pool without a span links to queueing delay', () => {
  const message = 'SequelizeConnectionAcquireTimeoutError: Operation timeout';
  expect(anchorsOf([{ ...ROOT, failed: true, message }])).toEqual(['failure: queueing-delay']);
});

it.each([
  ['unknown-outcome', failed('timeout of 10ms exceeded', HTTP)],
  ['none', failed('Internal Server Error', { ...HTTP, 'http.response.status_code': 500 })],
])('the retry of a read links to %s, as its first attempt does', (anchor, first) => {
  const second = call('GET', 20, 30, { attributes: { ...HTTP, 'http.response.status_code': 200 } });
  expect(anchorsOf([ROOT, first, second])).toContain(`retry: ${anchor}`);
});

it.each([
  ['recorded/pg-double.otlp.jsonl.gz', 'idempotency-keys'],
  ['recorded/history-n-plus-one.otlp.jsonl.gz', 'n1-queries'],
  ['recorded/checkout-exception.otlp.jsonl.gz', 'none'],
  ['overlaps/orm-pool-timeout.otlp.jsonl.gz', 'queueing-delay'],
  ['overlaps/deadlock.otlp.jsonl.gz', 'two-phase-locking'],
])('the first finding of %s links to %s', (file, anchor) => expect(anchorsOf(file)[0]).toContain(`: ${anchor}`));
