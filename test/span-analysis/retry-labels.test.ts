/** The reports of traces whose effect is known. The README of the fixtures has the rows that each one left. */
import { expect, it } from 'vitest';
import { notesSection } from '../../src/notes/user/report-notes';
import { explainedOf } from '../../src/trace/span-report/explained';
import { isProblem } from '../../src/trace/span-report/finding-kinds';
import { treeReportLines } from '../../src/trace/span-report/report';
import { findingText, traceLabel } from '../../src/trace/span-report/text';
import { storyEvents } from '../../src/trace/story/story';
import { fixture, open } from '../formats/drawn';
import { writeMermaid } from '../writers';

const read = (name: string) => open(fixture(`explained/retries/${name}.json.gz`));
const explanationOf = (name: string) => explainedOf(read(name).trace)!.explanation;
const reportOf = (name: string): string => explanationOf(name).findings.map(findingText).join('\n');
const treeOf = (name: string): string => [...treeReportLines(explanationOf(name), true)].join('\n');

const WRITTEN = /^INSERT charges was written twice\./i;
const MAY_HAVE = /^INSERT charges ran twice, and may have written twice\./;
const CONDITIONAL = /^[A-Z]+ \w+ ran twice; safe only if its key, value or condition makes the second one harmless\./;

it.each([
  ['plain-insert', 'written-twice', WRITTEN],
  ['line-comment', 'written-twice', WRITTEN],
  ['guard-twice', 'written-twice', WRITTEN],
  ['sqlc', 'written-twice', WRITTEN],
  ['ef-core', 'written-twice', WRITTEN],
  ['charge-and-log-bug', 'written-twice', /charges was written twice.*request_log was written twice/],
  ['charge-and-log-fixed', 'written-twice', /^(?!.*INSERT charges).*request_log was written twice/],
  ['four-attempts', 'written-twice', /^.* was written 4 times\. .* in 3 attempts, .*\n.* called .*$/],
  ['select-function', 'maybe-written-twice', /“SELECT charge_customer\(\?\)” ran twice, and may have/],
  ['batch', 'maybe-written-twice', /“BATCH INSERT charges” ran twice, and may have/],
  ['rollback', 'maybe-written-twice', MAY_HAVE],
  ['celery-twice', 'maybe-written-twice', MAY_HAVE],
  ['celery-twice', 'maybe-written-twice', /delivered twice .* The last delivery succeeded.*mail server is down/],
  ['job-retry', 'maybe-written-twice', MAY_HAVE],
  ['job-retry', 'maybe-written-twice', /delivered twice .*smtp refused/],
  ['guarded-update', 'ran-twice', CONDITIONAL],
  ['guarded-increment', 'ran-twice', CONDITIONAL],
  ['version-check', 'ran-twice', CONDITIONAL],
  ['delete-then-insert', 'ran-twice', CONDITIONAL],
  ['fresh-key', 'ran-twice', CONDITIONAL],
  ['find-or-create', 'twice', /may have been done twice/],
  ['go-rollback', 'one-write', /One write seen: INSERT charges/],
  ['recovers', 'retried', /delivered 3 times .* The last delivery succeeded/],
  ['gives-up', 'exhausted', /delivered twice .* No delivery succeeded/],
])('%s has the status %s', (name, status, text) => {
  const { summary, findings } = explanationOf(name);
  const report = findings.map(findingText).join('\n');
  expect(report).toMatch(text);
  expect(summary.status).toBe(status);
  expect(report.includes('One write seen')).toBe(status === 'one-write');
  expect(report.includes('was written')).toBe(status === 'written-twice');
});

it.each([
  ['double', true, 'written twice'],
  ['on-conflict', false, 'ran twice'],
  ['select-first', false, 'one write seen'],
  ['unique', false, 'one write seen'],
  ['set-nx', false, 'ran twice'],
])('with PostgreSQL and Redis, %s is a problem: %s', (name, isRed, words) => {
  const { summary } = explanationOf(`redis-${name}`);
  expect(isProblem(summary.status)).toBe(isRed);
  expect(traceLabel(summary)).toContain(words);
  expect(reportOf(`redis-${name}`).toLowerCase()).toContain(words);
});

it.each(['fresh-key', 'guarded-increment', 'delete-then-insert', 'find-or-create', 'charge-and-log-bug'])(
  'in %s, the end of a Node.js span at the disconnect is no late response',
  (name) => expect(reportOf(name)).not.toContain('given up'),
);

it.each(['handled-404', 'go-errskip'])('%s has no failure in the findings or in the tree', (name) => {
  expect(reportOf(name)).toBe('');
  expect(treeOf(name)).not.toMatch(/failed|✕/);
});

it('shows the status of a handled 404', () => expect(treeOf('handled-404').match(/, 404$/gm)).toHaveLength(4));

it('counts a call once if Zipkin has it in fragments', () => {
  expect(treeOf('fragments').match(/\d+ ×/g)).toEqual(['6 ×']);
  expect(reportOf('fragments')).toContain(' 6 times');
});

it('folds the notes of the calls in a loop', () => {
  const { trace } = read('knex-loop');
  const source = [...writeMermaid(trace, { story: true, events: storyEvents(trace) })].join('');
  const rows = source.replaceAll('<br/>', ' ').match(/^ *(?:n\d|Note over n\d:).*charges.*/gm);
  expect(rows).toEqual([expect.stringContaining('30 × ')]);
});

it('quotes the notes of a copied report, with their authors', () => {
  const { trace } = read('plain-insert');
  const notes = [
    { event: 0, text: 'Two rows.' },
    { event: 2, pin: 'step=2', text: 'Add a key.', author: 'alice' },
  ];
  expect(notesSection(trace, notes)).toMatch(/Notes[^]*whole trace\n\n> Two rows\.[^]*> Add a key\.[^]*alice/);
  expect(notesSection(trace, [])).toBe('');
});
