/** One shop gets the same report in each dialect. The oracle is what the programs did: see `fixtures/shops`. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { firstOutsideLibraries } from '../../src/trace/source-location';
import type { Explanation, Finding } from '../../src/trace/span-report/explanation';
import { findingFrames } from '../../src/trace/span-report/span-source';
import { findingText } from '../../src/trace/span-report/text';
import { root } from '../bundled';
import { told } from './told';
import { explainedOf } from '../../src/trace/span-report/explained';

const SUFFIX = '.otlp.jsonl.gz';
const FILES = readdirSync(join(root, 'test', 'fixtures', 'shops'), { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith(SUFFIX))
  .map((path) => path.slice(0, -SUFFIX.length).replaceAll('\\', '/'));

/** The dialects that record a commit and a rollback. */
const WITH_TRANSACTIONS = /^(?:go|java-micrometer|java-transactions|php)\//;
/** By default, .NET records only the type of an exception. */
const WITHOUT_MESSAGES = /^dotnet-efcore\//;
const NULL_DEREFERENCE: Readonly<Record<string, string>> = {
  go: 'handlers.go:164',
  dotnet: 'ShopContext.cs:18',
  java: 'Customer.java:5',
  php: 'Customer.php:10',
};

function recordings(...requests: string[]): string[] {
  return FILES.filter((file) => requests.includes(file.split('/')[1]!));
}

function reportOf(file: string): Explanation {
  return told(`shops/${file}${SUFFIX}`).explanation;
}

function ofKind<Kind extends Finding['kind']>({ findings }: Explanation, kind: Kind) {
  return findings.filter((finding): finding is Extract<Finding, { kind: Kind }> => finding.kind === kind);
}

/** Returns the writes that the report warns of, each with what it says about the row. */
function warnings(report: Explanation): string[] {
  return ofKind(report, 'write').flatMap(({ names, doubt }) =>
    names.map(({ label }) => `${label}: ${doubt === undefined ? 'stays' : 'unknown'}`),
  );
}

function reason(file: string, message: RegExp, type: string): RegExp | string {
  return WITHOUT_MESSAGES.test(file) ? type : message;
}

function timeIn({ time }: Explanation, service: string): number {
  return time.reduce((sum, row) => sum + (row.service === service || row.transitTo === service ? row.us : 0), 0);
}

function expectFailureOfStock(file: string, report: Explanation): void {
  expect(report.summary.failed).toBe(true);
  expect(report.findings[0]).toMatchObject({ kind: 'failure', service: 'stock', fatal: true });
  expect(findingText(report.findings[0]!)).toMatch(reason(file, /has no warehouse/, 'InvalidOperationException'));
  expect(timeIn(report, 'stock')).toBeGreaterThanOrEqual(150_000);
}

test.each(recordings('ok'))('%s has no finding', (file) => {
  const { findings, summary } = reportOf(file);
  expect({ findings, name: summary.name, failed: summary.failed }).toEqual({
    findings: [],
    name: 'POST /orders',
    failed: false,
  });
});

describe('a transaction that leaves no row', () => {
  const expected = (file: string): string[] => (WITH_TRANSACTIONS.test(file) ? [] : ['INSERT orders: unknown']);

  test.each(recordings('failed-transaction'))('%s begins in the UPDATE', (file) => {
    const report = reportOf(file);
    expect(ofKind(report, 'failure')).toMatchObject([{ label: 'UPDATE stock', fatal: true }]);
    expect(findingText(report.findings[0]!)).toMatch(reason(file, /stock_quantity_check/, 'PostgresException'));
    expect(warnings(report)).toEqual(expected(file));
  });

  test.each(recordings('rollback'))('%s begins in stock', (file) => {
    const report = reportOf(file);
    expectFailureOfStock(file, report);
    expect(ofKind(report, 'failure')).toHaveLength(1);
    expect(warnings(report)).toEqual(expected(file));
  });

  test.each(recordings('failed-commit'))('%s claims no commit', (file) => {
    const report = reportOf(file);
    expect(findingText(report.findings[0]!)).toMatch(reason(file, /orders_customer_id_fkey/, 'PostgresException'));
    // Micrometer records a commit that fails like one that succeeds.
    expect(warnings(report)).toEqual(file.startsWith('java-micrometer/') ? ['INSERT orders: unknown'] : expected(file));
  });
});

test.each(recordings('write-stays'))('%s warns of the row', (file) => {
  const report = reportOf(file);
  expectFailureOfStock(file, report);
  expect(warnings(report)).toEqual([expect.stringMatching(/^INSERT reviews: /)]);
});

test.each(recordings('retry'))('%s has three attempts, and the waits between them', (file) => {
  const { findings, summary, time } = reportOf(file);
  const attempts = [{ result: 'failed' }, { result: 'failed' }, { result: 'succeeded' }];
  expect(findings).toMatchObject([{ kind: 'retry', caller: 'shop', callee: 'stock', ok: true, attempts }]);
  expect(summary).toMatchObject({ failed: false, status: 'retried' });
  expect(time[0]).toMatchObject({ service: 'shop', wait: 'retry' });
});

test.each(recordings('double-write'))('%s wrote two rows', (file) => {
  const report = reportOf(file);
  expect(report.summary).toMatchObject({ failed: false, status: 'written-twice' });
  expect(report.findings[0]!.operations).toMatchObject([{ label: 'INSERT payments', spans: { length: 2 } }]);
  expect(ofKind(report, 'retry')).toMatchObject([{ callee: 'payments', ok: true, attempts: { length: 2 } }]);
});

test.each(recordings('n-plus-one'))('%s has 12 equal queries', (file) => {
  expect(reportOf(file).findings).toMatchObject([{ kind: 'repeated', label: 'SELECT items', spans: { length: 12 } }]);
});

test.each(recordings('cancelled-sibling', 'cancelled-context'))('%s blames stock, and not prices', (file) => {
  const report = reportOf(file);
  expectFailureOfStock(file, report);
  expect(ofKind(report, 'failure').filter(({ fatal }) => fatal)).toHaveLength(1);
  expect(report.time[0]!.service).toBe('stock');
});

test.each(recordings('exception', 'panic'))('%s fails in the handler', (file) => {
  const explained = explainedOf(told(`shops/${file}${SUFFIX}`).trace)!;
  const { findings, summary } = explained.explanation;
  expect(summary.failed).toBe(true);
  expect(findings).toMatchObject([{ kind: 'failure', service: 'shop', fatal: true }]);
  expect(findingText(findings[0]!)).toMatch(
    /nil pointer dereference|NullReferenceException|NullPointerException|on null/,
  );
  const { path, line } = firstOutsideLibraries(findingFrames(explained, findings[0]!).frames) ?? {};
  const hasStack = !WITHOUT_MESSAGES.test(file) && file !== 'go/panic';
  expect(path && `${path.split('/').at(-1)}:${line}`).toBe(
    hasStack ? NULL_DEREFERENCE[file.split(/[-/]/)[0]!] : undefined,
  );
});

test.each(recordings('ok', 'n-plus-one', 'failed-transaction'))('%s has one database, under one name', (file) => {
  const { trace, explanation } = told(`shops/${file}${SUFFIX}`);
  const lanes = trace.header.nodes.map(({ id }) => id);
  expect(lanes).toEqual(['shop', expect.stringMatching(/sql(?: shop)?$/)]);
  const callees = [...explanation.time, ...explanation.findings].flatMap(({ callee }) => callee ?? []);
  expect(new Set(callees)).toEqual(new Set([lanes[1]]));
});
