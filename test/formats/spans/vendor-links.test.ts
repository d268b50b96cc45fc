/** The span links of the vendors' formats join a consumer to its request. */
import { describe, expect, it } from 'vitest';
import { fingerprintOf } from '../../../src/base/hash';
import { spanOf } from '../../../src/host/notes/pictures/recording-settings';
import { eventAt } from '../../../src/notes/remarks/event-address';
import { locate, parseRunLocation } from '../../../src/notes/user/location';
import { parseNotesFile } from '../../../src/notes/user/notes-file';
import { findSpanEvent, keyOfId } from '../../../src/notes/user/span-location';
import { spanAtEvent } from '../../../src/trace/span-report/event-span';
import { explainedOf } from '../../../src/trace/span-report/explained';
import { kindOf, nodeOf } from '../../../src/trace/trace';
import { pinReaderNotes } from '../../../src/workspace/runs/reader-notes';
import { spanFile } from '../../span-analysis/spans';
import { arrows, open } from '../drawn';

const [A, B] = ['6ab13b800000000000000000000003e9', '6ab13b800000000000000000000003ea'];
const SEND = '000000000000000c';
const SECONDS = 1_790_000_000;

function datadog(fields: object, meta: object = {}, trace: string | number = 1001): unknown {
  const common = { resource: 'orders', start: `${SECONDS}000000000`, duration: 1e7 };
  return [
    { ...common, trace_id: trace, span_id: 12, service: 'shop', meta: { 'span.kind': 'producer' } },
    {
      ...common,
      trace_id: 1002,
      span_id: 21,
      service: 'billing',
      start: `${SECONDS + 1}000000000`,
      meta: { 'span.kind': 'consumer', ...meta },
      ...fields,
    },
  ];
}

const [XRAY_A, XRAY_B] = [A, B].map((id) => `1-${id.slice(0, 8)}-${id.slice(8)}`);
const xrayLink = (trace: string, id: string, type: string) => [
  { trace_id: trace, id, attributes: { 'aws.xray.reserved.reference_type': type } },
];

function xray(ofProducer?: object, ofConsumer?: object): unknown {
  const times = { start_time: SECONDS, end_time: SECONDS + 0.01 };
  const send = {
    id: SEND,
    name: 'SQS',
    namespace: 'aws',
    ...times,
    aws: { operation: 'SendMessage' },
    links: ofProducer,
  };
  return [
    { trace_id: XRAY_A, id: 'a1', name: 'shop', ...times, subsegments: [send] },
    { trace_id: XRAY_A, id: 'a2', parent_id: SEND, name: 'SQS', inferred: true, ...times },
    { trace_id: XRAY_B, id: 'b1', name: 'billing', start_time: SECONDS + 1, end_time: SECONDS + 2, links: ofConsumer },
  ];
}

function elastic(links: object): unknown {
  const document = (trace: string, service: string, type: string, seconds: number) => ({
    'processor.event': type,
    'trace.id': trace,
    'service.name': service,
    'timestamp.us': seconds * 1e6,
    [`${type}.id`]: SEND,
    [`${type}.name`]: 'orders',
    [`${type}.type`]: 'messaging',
    [`${type}.duration.us`]: 1e4,
  });
  const send = {
    ...document(A, 'shop', 'span', SECONDS),
    'span.action': 'send',
    'span.destination.service.resource': 'kafka',
  };
  return {
    hits: {
      hits: [{ _source: send }, { _source: { ...document(B, 'billing', 'transaction', SECONDS + 1), ...links } }],
    },
  };
}

function sentry(attributes: object): unknown {
  const event = (name: string, seconds: number, trace: object) => ({
    type: 'transaction',
    server_name: name,
    transaction: 'orders',
    start_timestamp: seconds,
    timestamp: seconds + 0.01,
    contexts: { trace },
    spans: [],
  });
  const links = [{ trace_id: A, span_id: SEND, attributes }];
  return [
    event('shop', SECONDS, { trace_id: A, span_id: SEND, op: 'queue.publish' }),
    event('billing', SECONDS + 1, { trace_id: B, span_id: 'b1', op: 'queue.process', links }),
  ];
}

function appInsights(links: unknown): unknown {
  const common = { name: 'orders', duration: 10, success: true };
  return [
    {
      ...common,
      timestamp: '2026-09-21T14:13:20Z',
      operation_Id: A,
      id: SEND,
      cloud_RoleName: 'shop',
      type: 'Queue Message | Azure Service Bus',
      target: 'bus',
    },
    {
      ...common,
      timestamp: '2026-09-21T14:13:21Z',
      operation_Id: B,
      id: 'b1',
      cloud_RoleName: 'billing',
      customDimensions: JSON.stringify({ '_MS.links': links }),
    },
  ];
}

const bytesOf = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value));
const hexLinks = JSON.stringify([{ trace_id: A, span_id: SEND }]);
const insightsLinks = JSON.stringify([{ operation_Id: A, id: SEND }]);

it.each<[string, unknown]>([
  ['Datadog, in a field', datadog({ span_links: [{ trace_id: 1001, trace_id_high: 7, span_id: 12 }] })],
  ['Datadog, in a tag in hex', datadog({}, { '_dd.span_links': hexLinks })],
  ['Datadog, in a tag in decimal', datadog({}, { '_dd.span_links': '[{"trace_id":1001,"span_id":12}]' })],
  ['Datadog, to a trace ID in hex', datadog({}, { '_dd.span_links': hexLinks }, A)],
  ['X-Ray, to the parent', xray(undefined, xrayLink(XRAY_A!, SEND, 'parent'))],
  ['X-Ray, to an inferred segment', xray(undefined, xrayLink(XRAY_A!, 'a2', 'parent'))],
  ['X-Ray, to the child', xray(xrayLink(XRAY_B!, 'b1', 'child'))],
  ['X-Ray, at both ends', xray(xrayLink(XRAY_B!, 'b1', 'child'), xrayLink(XRAY_A!, SEND, 'parent'))],
  ['Elastic, in a document', elastic({ span: { links: [{ trace: { id: A }, span: { id: SEND } }] } })],
  ['Elastic, in fields', elastic({ 'span.links.trace.id': [A], 'span.links.span.id': [SEND] })],
  ['Sentry', sentry({})],
  ['Application Insights', appInsights(insightsLinks)],
])('draws the message of a link of %s', (_, file) => {
  expect(spanFile(bytesOf(file)).traces.map(({ summary }) => summary.service)).toEqual(['shop']);
  expect(arrows(open(bytesOf(file))).filter((arrow) => /^shop.*billing/.test(arrow))).toHaveLength(1);
});

it.each<[string, unknown]>([
  ['the previous trace of a session', sentry({ 'sentry.link.type': 'previous_trace' })],
  ['a truncated tag', datadog({}, { '_dd.span_links': hexLinks.slice(0, 30) })],
  ['a link without IDs', appInsights([{}, null, 7])],
])('joins no traces for %s', (_, file) => {
  expect(spanFile(bytesOf(file)).traces).toHaveLength(2);
});

it('finds the note on a consumer that was stored as a server span', () => {
  const { trace } = open(bytesOf(appInsights(insightsLinks)));
  const event = findSpanEvent(trace, keyOfId({ trace: B, id: 'b1', kind: 'server', role: 'start' }));
  expect(trace.header.nodes[trace.node[event]!]?.id).toBe('billing');
});

it.each([
  ['kafka', '1001', 'send on shop'],
  ['kafka', '1002', 'deliver on billing'],
  ['rabbitmq', '1001', 'at “A queue”'],
])('opens a note on the replaced lane %s of the trace %s at its message', (lane, id, place) => {
  const queue = { 'messaging.system': 'kafka', 'peer.service': 'kafka' };
  const [send, consumer] = datadog({}, { ...queue, '_dd.span_links': hexLinks }) as object[];
  const { trace } = open(bytesOf([{ ...send, meta: { ...queue, 'span.kind': 'producer' } }, consumer]));
  const { notes } = parseNotesFile(`## A queue (in trace “${id}”) <!-- Lane ${lane} -->\n\nWhy?\n`);
  const { event, was } = pinReaderNotes(notes, trace, [])[0]!;
  expect(was ?? `${kindOf(trace, event)} on ${nodeOf(trace, event)}`).toBe(place);
});

describe('a reference that counts the events of one of the joined traces', () => {
  const { trace } = open(bytesOf(datadog({ service: 'shop' }, { '_dd.span_links': hexLinks })));
  const { explanation, idOf } = explainedOf(trace)!;
  const spanAt = (event: number): string => (event < 0 ? 'none' : idOf!(spanAtEvent(trace, explanation, event)).id);
  const spanOfNote = (heading: string): string =>
    spanAt(pinReaderNotes(parseNotesFile(`## ${heading}\n\nWhy?\n`).notes, trace, [])[0]!.event);
  const FIRST_BEGIN = 'At the first begin on shop with name';

  it.each([
    ['trace “1001”', '12'],
    ['trace “1002”', '21'],
  ])('stays in %s', (part, span) => {
    expect(spanOfNote(`A step (in ${part}) <!-- ${FIRST_BEGIN} orders -->`)).toBe(span);
    expect(spanAt(eventAt(trace, `${FIRST_BEGIN} hash:${fingerprintOf('\norders')}`, 'at', part))).toBe(span);
    const link = parseRunLocation(`step=1&part=${encodeURIComponent(part)}`);
    const found = link.ok ? locate(link.place, trace) : link;
    expect(found.ok && spanAt(found.event)).toBe(span);
    expect(idOf!(spanOf(trace, [`10000-${fingerprintOf('shop orders')}`, 0], part)).id).toBe(span);
  });

  it('has no step if it names no trace, and fits several', () => {
    expect(spanOfNote(`${FIRST_BEGIN} orders`)).toBe('none');
  });
});
