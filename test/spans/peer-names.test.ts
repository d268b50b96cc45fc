/** A callee and a database server have the same name in every trace of a recording. */
import { expect, it } from 'vitest';
import type { SpanReadOptions } from '../../src/formats/spans/read';
import { pinNote } from '../../src/notes/user/pins';
import { createLiveTraces } from '../../src/receiver/received';
import type { Span } from '../../src/spans/span';
import type { Trace } from '../../src/trace/trace';
import { open } from '../formats/drawn';
import { batchOf } from '../receiver/requests';
import { span } from '../span-analysis/spans';
import { asOtlp, asOtlpFile, hexId } from './as-otlp';

/** `service` answers the call with a span. Without it, the call is refused. */
function call(trace: string, url: string, service?: string): Span[] {
  const attributes = { 'http.request.method': 'GET', 'url.full': url };
  const result = service
    ? { attributes: { ...attributes, 'http.response.status_code': 200 } }
    : { attributes, failed: true, message: 'ECONNREFUSED' };
  return [
    span('root', 0, 10, { trace }),
    span('root/call', 1, 9, { trace, kind: 'client', ...result }),
    ...(service ? [span('call/served', 2, 8, { trace, kind: 'server', service })] : []),
  ];
}

function query(trace: string, port: number | undefined): Span[] {
  const server = { 'server.address': 'db', ...(port && { 'server.port': port }) };
  const attributes = { 'db.system.name': 'postgresql', 'db.query.text': 'SELECT 1', ...server };
  return [span('root', 0, 10, { trace }), span('root/query', 1, 9, { trace, kind: 'client', attributes })];
}

function drawn(spans: readonly Span[]): Trace {
  const options: SpanReadOptions = { trace: hexId('a') };
  return open(asOtlpFile(spans), options).trace;
}

const REFUSED = call('a', 'http://10.0.0.7:81/orders');

it.each<[string, Span[][], string]>([
  ['the service of its address', [REFUSED, call('b', 'http://10.0.0.7:81/x', 'orders')], 'orders'],
  [
    'its address, if two services have it',
    [REFUSED, call('b', 'http://10.0.0.7:81/', 'orders'), call('c', 'http://10.0.0.7:81/', 'bank')],
    '10.0.0.7:81',
  ],
  ['its address, if only another port is known', [REFUSED, call('b', 'http://10.0.0.7:82/', 'orders')], '10.0.0.7:81'],
  [
    'the service of a host and a path',
    [call('a', 'http://api/orders/1'), call('b', 'http://api/orders/2', 'orders')],
    'orders',
  ],
  [
    'a host that may be a gateway',
    [call('a', 'http://api/users/1'), call('b', 'http://api/orders/2', 'orders')],
    'api',
  ],
  ['one of two servers', [query('a', 5433), query('b', 5432)], 'postgresql db:5433'],
  ['the only server', [query('a', 5432), query('b', undefined)], 'postgresql'],
  ['one spelling of a server', [query('a', undefined), query('b', 5432), query('c', 5433)], 'postgresql db:5432'],
])('names a peer after %s, in any order', (_, traces, expected) => {
  for (const ordered of [traces, traces.toReversed()])
    expect(drawn(ordered.flat()).header.nodes.map(({ id }) => id)).toEqual(['web', expected]);
});

it.each<[string, Span[], string]>([
  ['10.0.0.7:81', [...REFUSED, ...call('b', 'http://10.0.0.7:81/', 'orders')], 'orders'],
  ['postgresql', [...query('a', 5433), ...query('b', 5432)], 'postgresql db:5433'],
])('finds the notes that name the lane %s', (lane, spans, current) => {
  const trace = drawn(spans);
  const onLane = pinNote({ lane, text: 'note' }, trace);
  expect([onLane.lane, onLane.was]).toEqual([current, undefined]);
  const { event } = pinNote({ at: { kind: 'send', to: lane }, text: 'note' }, trace);
  expect(trace.detail(event)).toMatchObject({ to: current });
});

it('renames the callee of a received trace when a later trace shows its service', () => {
  const callees: unknown[] = [];
  const live = createLiveTraces((event) => {
    if (event.type === 'response' && 'traces' in event.result)
      callees.push(JSON.stringify(event.result).includes('10.0.0.7:81\\"') ? 'address' : 'service');
  });
  for (const spans of [REFUSED, call('b', 'http://10.0.0.7:81/', 'orders'), call('c', 'http://10.0.0.7:81/', 'bank')]) {
    live.ingest(batchOf(asOtlp(spans)));
    live.handle({ type: 'list', id: 1, query: { from: 0, count: 9 } });
  }
  expect(callees).toEqual(['address', 'service', 'address']);
});
