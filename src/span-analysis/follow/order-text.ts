/** The words for the recorded order, in the editor, in a shared copy and on the command line. */
import { grouped, groupedCountText } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { factsOf } from '../../spans/facts/read-facts';
import { durationOf } from '../../spans/span';
import type { Span } from '../../spans/span';
import { rootOf } from '../../spans/trace-groups';
import { CONFLICT_NOTES } from '../../trace/span-report/overlaps';
import type { BackgroundNote } from '../../trace/span-report/overlaps';
import { spanNameForms } from '../operation-names';
import { accessesOf } from '../overlaps/access';
import { storeOf } from '../overlaps/store';
import type { ListedTrace } from '../trace-list';
import type { OrderFact } from './order-fact';

/** A shared copy passes its shortened names. */
export interface OrderNames {
  /** Such as `request 1`. */
  request(trace: string): string;
  /** Such as `UPDATE shipments`, or the name of a message. */
  call(span: Span): string;
}

export interface OrderWords {
  /** A few words beside the marked call. */
  readonly label: string;
  readonly text: string;
}

export const ORDER_NOTES: { readonly [K in OrderFact['kind']]: BackgroundNote } = {
  overtaken: { title: 'Out-of-order writes', page: 'ch8/process-pauses', anchor: 'out-of-order-writes' },
  'read-then-write': CONFLICT_NOTES['read-then-write'],
  'read-then-fill': CONFLICT_NOTES.cache,
  'other-server': { title: 'Reading your own writes', page: 'ch5/replication-lag', anchor: 'reading-your-own-writes' },
  'after-commit': CONFLICT_NOTES.wait,
  'no-consumer': { title: 'Sagas and compensation', page: 'ch7/sagas', anchor: 'compensating-transactions' },
};

export const NO_ORDER_FACTS =
  'Faultline has nothing to state about the order of these calls. That does not exclude a race, because spans record no rows, and a request may be missing.';

const UNCERTAIN = 'The calls ran on hosts whose clocks may differ by that much, so the order is uncertain.';
const MAX_COUNTED_ROUTES = 5;

/** Names the calls as recorded, and numbers the requests by their position. */
export function recordedNames(requests: readonly ListedTrace[]): OrderNames {
  return {
    request: (trace) => `request ${requests.findIndex(({ summary }) => summary.trace === trace) + 1}`,
    call(span) {
      const { db, message } = factsOf(span);
      if (db === undefined) return message?.name ?? span.name;
      const accesses = accessesOf(span, storeOf(span)).all.filter((access) => 'target' in access);
      const main = accesses.find(({ kind }) => kind !== 'read') ?? accesses[0];
      return main?.label ?? spanNameForms(db.query ?? span.name, { db }).short;
    },
  };
}

export function orderFactWords(fact: OrderFact, names: OrderNames): OrderWords {
  const { label, text: stated } = certainWords(fact, names);
  const count = 'loopCount' in fact ? fact.loopCount : undefined;
  const loop = `That is one of ${grouped(count ?? 0)} equal calls, and no record says which of them is about the same row.`;
  const text = count === undefined ? stated : `${stated} ${loop}`;
  return fact.isUncertain ? { label: `${label} (order uncertain)`, text: `${text} ${UNCERTAIN}` } : { label, text };
}

function certainWords(fact: OrderFact, { request, call }: OrderNames): OrderWords {
  const [own, marked] = [request(fact.request), call(fact.at)];
  const subject = own[0]!.toUpperCase() + own.slice(1);
  if (fact.kind === 'no-consumer') {
    const others =
      fact.count === 1 ? '' : `, or for the ${groupedCountText(fact.count - 1, 'other message')} with that name`;
    return {
      label: 'no consumer is recorded',
      text: `No consumer is recorded for “${marked}” in ${own}${others}. Other messages of its broker have consumers, but this consumer may be untraced.`,
    };
  }
  const [other, otherCall, gap] = [request(fact.otherRequest), call(fact.otherCall), formatDuration(fact.gapUs)];
  switch (fact.kind) {
    case 'overtaken':
      return {
        label: `${own} started first and wrote last`,
        text: `${subject} started ${formatDuration(fact.headStartUs)} before ${other}, but its ${marked} began ${gap} after that of ${other} had ended.`,
      };
    case 'read-then-write':
    case 'read-then-fill':
      return {
        label: `${own} writes last, after an older read`,
        text: `${subject} began its ${call(fact.read)} before the ${call(fact.otherWrite)} of ${other} was complete. Its ${marked} then ended ${gap} after the ${otherCall} of ${other} had ended.`,
      };
    case 'after-commit':
      return {
        label: `ends just after the ${otherCall} of ${other}`,
        text: `The ${marked} of ${own} took ${formatDuration(durationOf(fact.at) / 1000)}. It ended ${gap} after ${other} sent its ${otherCall}, in a transaction with ${call(fact.otherWrite)}.`,
      };
    case 'other-server':
      return {
        label: `reads from another server, ${gap} after the write`,
        text: `${subject} sent its ${marked} ${gap} after the ${otherCall} of ${other} was complete, but to another server.${fact.isNotFound ? ` ${subject} ended with status 404.` : ''}`,
      };
  }
}

/** Counts requests by their route and status. The routes have no recorded values, so a shared output may show them. */
export function countedRequests(requests: readonly ListedTrace[]): string {
  const counts = new Map<string, number>();
  const texts = new Map<string, string>();
  for (const request of requests) {
    const key = `${statusOf(request)} ${request.summary.name}`;
    const text = texts.get(key) ?? texts.set(key, routeAndStatus(request)).get(key)!;
    counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  const routes = [...counts].sort((a, b) => b[1] - a[1]);
  const listed = routes.slice(0, MAX_COUNTED_ROUTES).map(([text, n]) => (n === 1 ? text : `${grouped(n)} × ${text}`));
  const rest = routes.slice(MAX_COUNTED_ROUTES).reduce((sum, [, n]) => sum + n, 0);
  const items = rest === 0 ? listed : [...listed, `and ${grouped(rest)} with another route or status`];
  return `${groupedCountText(requests.length, 'more request')}: ${items.join(', ')}`;
}

export function routeAndStatus(request: ListedTrace): string {
  const route = spanNameForms(request.summary.name, factsOf(rootOf(request.spans)!)).short;
  const status = statusOf(request);
  return status === undefined ? route : `${route} → ${status}`;
}

function statusOf({ summary, spans }: ListedTrace): string | undefined {
  return factsOf(rootOf(spans)!).result.httpStatus ?? (summary.failed ? 'failed' : undefined);
}
