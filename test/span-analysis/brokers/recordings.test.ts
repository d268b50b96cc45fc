/** Real brokers. The oracle is what the database and the consumers recorded: see the README beside each file. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { memoize } from '../../../src/base/structures/memoize';
import { isProblem } from '../../../src/trace/span-report/finding-kinds';
import { root } from '../../bundled';
import { fixture } from '../../formats/drawn';
import { requestReports } from './request-reports';
import type { RequestReport } from './request-reports';

const BROKERS = ['rabbitmq', 'kafka-mock', 'bullmq'] as const;
const WITH_BATCHES = ['rabbitmq', 'kafka-mock'] as const;
const BUNDLED = 'media/traces/spans/shop.otlp.jsonl';

const reportsIn = memoize((name: string): RequestReport[] =>
  requestReports(name === BUNDLED ? readFileSync(join(root, name)) : fixture(`brokers/${name}.otlp.jsonl.gz`)),
);

function placedOrder({ logs = [] }: RequestReport): unknown {
  return logs.find(({ text }) => text === 'order placed')?.fields['orderId'];
}

function orderReport(name: string, order: number): RequestReport {
  return reportsIn(name).find((report) => placedOrder(report) === order)!;
}

/** Returns the numbers of the deliveries to a service. */
function deliveryNumbers({ explanation, spans }: RequestReport, service: string): number[] {
  const deliveries = explanation.messages.flatMap((message) => message.deliveries);
  return deliveries.filter(({ span }) => spans[span]!.process.service === service).map(({ number }) => number);
}

/** Returns the verdict about the shipment, and the number of its INSERTs. */
function shipmentClaims({ explanation }: RequestReport): [string, number][] {
  const operations = explanation.findings.flatMap((finding) => finding.operations ?? []);
  return operations
    .filter(({ name }) => name.includes('shipments'))
    .map(({ verdict, spans }) => [verdict, spans.length]);
}

describe.for(BROKERS)('%s', (name) => {
  it.for([1, 2, 3, 4, 11, 13])('has no finding for the healthy order %i', (order) => {
    const report = orderReport(name, order);
    expect([report.texts, report.summary.status]).toEqual([[], undefined]);
    expect(deliveryNumbers(report, 'shipping')).toEqual([1]);
    expect(new Set(report.explanation.messages.map((message) => message.name))).toEqual(new Set(['order.placed']));
  });

  it('counts the deliveries of the poison message of billing', () => {
    const report = orderReport(name, 5);
    const [deliveries, failures] = { rabbitmq: [4, 4], 'kafka-mock': [4, 3], bullmq: [3, 3] }[name];
    expect(report.texts[0]).toContain(`delivered ${deliveries} times`);
    expect(report.texts[0]).toContain(`Deliveries 1 to ${failures}:`);
    expect(report.texts[0]).toContain('invoices_amount_check');
    expect(deliveryNumbers(report, 'shipping')).toEqual([1]);
  });

  it('reports the double shipment after a killed consumer', () => {
    const report = orderReport(name, 10);
    expect(shipmentClaims(report)).toEqual([['maybe-written-twice', 2]]);
    expect(deliveryNumbers(report, 'shipping')).toEqual([1, 2]);
    const deliveries = report.explanation.messages.flatMap((message) => message.deliveries);
    expect(deliveries.filter(({ orphans }) => orphans !== undefined)).toHaveLength(1);
  });

  it('reports the double shipment after a rebalance', () => {
    const report = orderReport(name, 12);
    expect(shipmentClaims(report)).toEqual([['maybe-written-twice', 2]]);
    expect(deliveryNumbers(report, 'shipping')).toEqual([1, 2]);
  });

  it('claims no other double shipment', () => {
    const claimed = reportsIn(name).filter((report) => shipmentClaims(report).length > 0);
    expect(new Set(claimed.map(placedOrder))).toEqual(new Set(name === 'rabbitmq' ? [9, 10, 12] : [10, 12]));
  });
});

describe('a message that was published twice', () => {
  it('is written twice, with the failure between its publishes', () => {
    const report = orderReport('rabbitmq', 9);
    expect(shipmentClaims(report)).toEqual([['written-twice', 2]]);
    expect(report.texts[0]).toMatch(/published twice.*UPDATE relay failed.*lock timeout/);
    expect(report.texts.join()).not.toContain('delivered twice');
  });

  it.for(['kafka-mock', 'bullmq'])(
    'shows only the retry of its publisher in %s, which has no ID for both copies',
    (name) => {
      const report = orderReport(name, 9);
      expect(deliveryNumbers(report, 'shipping')).toEqual([1, 1]);
      expect(report.texts).toEqual([expect.stringMatching(/UPDATE relay.*lock timeout/)]);
    },
  );
});

describe.for(WITH_BATCHES)('the batches and the broadcast of %s', (name) => {
  it('counts the deliveries of the poison message', () => {
    const report = orderReport(name, 7);
    expect(deliveryNumbers(report, 'mailer')).toEqual([1, 2, 3, 4]);
    expect(report.texts[0]).toMatch(/delivered 4 times.*No delivery succeeded.*not-null constraint/);
  });

  it('quotes an error of psycopg2 once', () => {
    const { texts } = orderReport(name, 7);
    expect(Math.max(...texts.map((text) => text.split('not-null constraint').length - 1))).toBe(1);
  });

  it('blames no other order of the batch', () => {
    expect(deliveryNumbers(orderReport(name, 8), 'mailer')).toEqual([1, 2, 3]);
    for (const { texts, summary } of [6, 8].map((order) => orderReport(name, order))) {
      expect(texts.join()).not.toContain('not-null constraint');
      expect(isProblem(summary.status)).toBe(false);
    }
  });

  it('has no finding for the broadcast', () => {
    const report = reportsIn(name).find(({ summary }) => summary.name.includes('/api/prices'))!;
    expect([report.texts, deliveryNumbers(report, 'search')]).toEqual([[], [1, 1]]);
  });
});

it('reports only the double shipment of order 114 in the bundled shop', () => {
  const withFindings = reportsIn(BUNDLED).filter(({ texts }) => texts.length > 0);
  expect(withFindings.map((report) => [placedOrder(report), shipmentClaims(report)])).toEqual([
    [114, [['maybe-written-twice', 2]]],
  ]);
});
