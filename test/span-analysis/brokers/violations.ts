/** Compares the report of each request of generated traffic with the truth about its message. */
import { isDeepStrictEqual } from 'node:util';
import type { Delivery } from '../../../src/trace/queues/queue-message';
import type { Verdict } from '../../../src/trace/span-report/explanation';
import { isProblem } from '../../../src/trace/span-report/finding-kinds';
import type { MessagingDialect } from '../programs/traffic/dialects';
import { MARK_REASON, POISON_REASON, encodeTraffic, interpretTraffic } from '../programs/traffic/interpret';
import type { TrueDelivery, TrueMessage } from '../programs/traffic/interpret';
import { MAX_DELIVERIES } from '../programs/traffic/traffic';
import type { Traffic } from '../programs/traffic/traffic';
import { requestReports } from './request-reports';
import type { RequestReport } from './request-reports';

interface Case {
  readonly dialect: MessagingDialect;
  readonly truth: TrueMessage;
  readonly report: RequestReport;
  /** The deliveries that left a span in the request's trace, or a link to it. */
  readonly recorded: readonly TrueDelivery[];
}

const CHECKS = [checkPublishes, checkDeliveries, checkRepeatedWrites, checkPoison, checkWords, checkHealthy];

export function trafficViolations(traffic: Traffic): string[] {
  const { dialect } = traffic;
  const { spans, messages } = interpretTraffic(traffic);
  const reports = requestReports(encodeTraffic(spans));
  return messages.flatMap((truth) => {
    const report = reports.find(({ summary }) => summary.trace === truth.root.trace)!;
    const recorded = truth.deliveries.filter(({ isKilled }) => !isKilled || !dialect.startsTrace);
    const violations = CHECKS.flatMap((check) => [...check({ dialect, truth, report, recorded })]);
    return violations.map((text) => [`order ${truth.request.order}: ${text}`, ...report.texts].join('\n    '));
  });
}

function* expectEqual(what: string, actual: unknown, expected: unknown): Generator<string> {
  if (!isDeepStrictEqual(actual, expected)) yield `${what}: ${JSON.stringify(actual)}, not ${JSON.stringify(expected)}`;
}

function groupedBy(deliveries: readonly TrueDelivery[], key: (delivery: TrueDelivery) => unknown): TrueDelivery[][] {
  return [...new Set(deliveries.map(key))].map((value) => deliveries.filter((delivery) => key(delivery) === value));
}

function bySubscriber(deliveries: readonly TrueDelivery[]): TrueDelivery[][] {
  return groupedBy(deliveries, ({ subscriber }) => subscriber);
}

/** Without the publisher's ID, each publish is a message of its own. */
function* checkPublishes({ dialect, truth, report: { explanation, spans } }: Case): Generator<string> {
  const ids = truth.publishes.map(({ id }) => id);
  const expected = (dialect.recordsId ? [ids] : ids.map((id) => [id])).map((copies) => ({
    name: truth.request.topic,
    broker: dialect.broker,
    publishes: copies.map((id, index) => [id, index + 1]),
  }));
  const actual = explanation.messages.map(({ name, broker, publishes }) => ({
    name,
    broker,
    publishes: publishes.map(({ span, number }) => [spans[span]!.id, number]),
  }));
  yield* expectEqual('messages', actual, expected);
}

function* checkDeliveries({ dialect, report: { explanation, spans }, recorded }: Case): Generator<string> {
  const handlerId = ({ span, orphans }: Delivery): string | undefined => spans[span]![orphans ? 'parent' : 'id'];
  const deliveries = explanation.messages.flatMap((message) => message.deliveries);
  const found = ({ span, publish }: TrueDelivery): Delivery | undefined =>
    deliveries.find((each) => handlerId(each) === span.id && spans[each.publish]?.id === publish.id);
  yield* expectEqual('deliveries', deliveries.length, recorded.length);
  for (const own of bySubscriber(recorded)) {
    const { group, mode } = own[0]!.subscriber;
    const actual = own.map(found);
    const sizes = [actual, own].map((list) => list.map((each) => each?.batchSize));
    yield* expectEqual(`batch sizes of ${group}`, sizes[0], sizes[1]);
    if (mode === 'broadcast') {
      const copies = new Set(own.map(({ publish }) => publish)).size;
      if (actual.some((each) => each !== undefined && each.number > copies && !each.mayBeBroadcast))
        yield `the broadcast to ${group} is redelivered`;
      continue;
    }
    // A consumer that was killed in a trace of its own is not counted.
    const isCounted = (each: TrueDelivery, { publish }: TrueDelivery): boolean =>
      dialect.recordsId === true || each.publish === publish;
    const numbers = own.map((each, index) => own.slice(0, index + 1).filter((one) => isCounted(one, each)).length);
    yield* expectEqual(
      `numbers of ${group}`,
      actual.map((each) => each?.number),
      numbers,
    );
  }
}

/** A repeated write is reported if the spans show that its deliveries have one message, and never otherwise. */
function* checkRepeatedWrites({ dialect, report: { explanation, spans }, recorded }: Case): Generator<string> {
  const operations = explanation.findings.flatMap((finding) => finding.operations ?? []);
  for (const own of bySubscriber(recorded)) {
    const { table, mode } = own[0]!.subscriber;
    const written = own.filter(({ row }) => row !== undefined);
    const claims = operations.filter(({ name }) => name.includes(table));
    if (mode === 'broadcast') {
      const certain = claims.filter(({ verdict }) => verdict === 'written-twice');
      const instances = certain.map((claim) => new Set(claim.spans.map((span) => spans[span]!.process.instance)).size);
      if (instances.some((count) => count > 1)) yield `the broadcast to ${table} is written twice`;
      continue;
    }
    const byMessage = groupedBy(written, ({ publish }) => dialect.recordsId ?? publish);
    const repeated = byMessage.filter((same) => same.length > 1);
    const actual = claims.map((claim) => claim.spans.map((span) => spans[span]!.id));
    const expected = repeated.map((same) => same.map(({ row }) => row!.id));
    yield* expectEqual(`repeated writes of ${table}`, actual.toSorted(), expected.toSorted());
    const allowed = trueVerdicts(dialect, own);
    for (const { verdict } of claims) if (!allowed.includes(verdict)) yield `the verdict for ${table} is ${verdict}`;
  }
}

function trueVerdicts(dialect: MessagingDialect, deliveries: readonly TrueDelivery[]): Verdict[] {
  // A handler that failed or was killed may have rolled back, and a batch may write for another message.
  if (deliveries.some(({ span, isKilled, batchSize }) => isKilled || span.error !== undefined || batchSize > 1))
    return ['written-twice', 'maybe-written-twice'];
  const isRepublished = dialect.recordsId === true && new Set(deliveries.map(({ publish }) => publish)).size > 1;
  if (isRepublished || dialect.recordsCount) return ['written-twice'];
  const mayBeBroadcast = !dialect.recordsGroup && !dialect.isJobQueue;
  return mayBeBroadcast ? ['maybe-written-twice'] : ['written-twice', 'maybe-written-twice'];
}

/** A poison message has one finding with all its deliveries. The other messages of its batch are not blamed. */
function* checkPoison({ truth, report: { explanation, spans, texts } }: Case): Generator<string> {
  const blamed = explanation.findings.filter((_, index) => texts[index]!.includes(POISON_REASON));
  if (truth.request.fault?.kind !== 'poison') return yield* expectEqual('findings of the poison', blamed.length, 0);
  const redeliveries = blamed.flatMap((finding) => (finding.kind === 'retry' && finding.delivery ? [finding] : []));
  const results = redeliveries.map(({ attempts }) => attempts.map(({ result }) => result));
  yield* expectEqual('deliveries of the poison', results, [Array.from({ length: MAX_DELIVERIES }, () => 'failed')]);
  const byId = new Map(spans.map((span) => [span.id, span]));
  const failed = blamed.flatMap((finding) => (finding.kind === 'failure' ? finding.spans : []));
  const orders = failed.flatMap((span) => byId.get(spans[span]!.parent!)?.attributes['order.id'] ?? []);
  if (orders.some((order) => Number(order) !== truth.request.order)) yield 'counts the failure of another order';
}

/** Two publishes differ from two deliveries, and their finding quotes the failure between them. */
function* checkWords({ dialect, truth, report: { texts } }: Case): Generator<string> {
  const republished = texts.filter((text) => /published (?:twice|\d+ times)/.test(text));
  const isRepublished = truth.publishes.length > 1;
  yield* expectEqual('says “published twice”', republished.length > 0, isRepublished && dialect.recordsId === true);
  if (republished.length > 0 && !republished[0]!.includes(MARK_REASON)) yield 'omits the failure between the publishes';
  const isRedelivered = truth.deliveries.some(({ attempt }) => attempt > 1);
  if (!isRedelivered && texts.some((text) => /was delivered (?:twice|\d+ times)/.test(text)))
    yield 'claims a redelivery';
}

function* checkHealthy({ truth, report: { summary, texts } }: Case): Generator<string> {
  const hasOneRowEach = bySubscriber(truth.deliveries).every((own) => own.filter(({ row }) => row).length === 1);
  if (truth.request.fault === undefined && hasOneRowEach && (texts.length > 0 || isProblem(summary.status)))
    yield `a healthy request has a finding, or the status ${summary.status}`;
}
