/** An explicit status OK is a success unless the server failed. A library's rule for failures applies only to it. */
import { expect, test } from 'vitest';
import { otlpSpans } from '../../src/formats/otlp/json';
import { outcomeOf } from '../../src/spans/outcome';
import { createOrigin } from '../../src/spans/span';
import type { Span } from '../../src/spans/span';
import { hasFailed, spanError } from '../../src/spans/span-error';

type Tags = Record<string, string>;

const [UNSET, OK, ERROR] = [0, 1, 2];
const [CLIENT, CONSUMER] = [3, 5];
const RABBITMQ = { 'messaging.system': 'rabbitmq' };
const BULLMQ = { 'bullmq.job.id': '1' };

function spanWithException(kind: number, code: number | string, tags: Tags): Span {
  const attributesOf = (all: Tags) =>
    Object.entries(all).map(([key, stringValue]) => ({ key, value: { stringValue } }));
  const span = {
    traceId: 'a'.repeat(32),
    spanId: 'b'.repeat(16),
    kind,
    startTimeUnixNano: '1700000000000000000',
    endTimeUnixNano: '1700000001000000000',
    attributes: attributesOf(tags),
    events: [{ name: 'exception', attributes: attributesOf({ 'exception.message': 'read ECONNRESET' }) }],
    status: { code },
  };
  return [...otlpSpans({ resourceSpans: [{ scopeSpans: [{ spans: [span] }] }] }, createOrigin())][0]!;
}

test.each<[number | string, Tags, boolean]>([
  [OK, RABBITMQ, false],
  [UNSET, RABBITMQ, false],
  [ERROR, RABBITMQ, true],
  [UNSET, BULLMQ, true],
  [OK, BULLMQ, false],
  ['STATUS_CODE_OK', BULLMQ, false],
  [UNSET, { ...BULLMQ, 'otel.status_code': 'OK' }, false],
  [ERROR, { 'otel.status_code': 'OK' }, true],
  [UNSET, { 'celery.state': 'RETRY' }, true],
  [OK, { 'celery.state': 'RETRY' }, false],
  [OK, { 'http.response.status_code': '500' }, true],
  [UNSET, { 'http.status_code': '503', 'otel.status_code': 'OK' }, true],
  [OK, { 'rpc.grpc.status_code': '13' }, true],
  [OK, { 'rpc.grpc.status_code': '5' }, false],
  [OK, { 'http.response.status_code': '404', 'error.type': '404' }, false],
  [OK, { 'error.type': 'CacheError' }, false],
])('a consumer with an exception, the status %s and %j has failed: %s', (code, tags, expected) => {
  expect(hasFailed(spanWithException(CONSUMER, code, tags))).toBe(expected);
});

test('a call that handled a network error and ended with OK has a response', () => {
  expect(outcomeOf(spanWithException(CLIENT, OK, { 'http.request.method': 'GET' }))).toBe('answered');
  expect(outcomeOf(spanWithException(CLIENT, UNSET, {}))).toBe('unknown');
});

test('a handled exception is not the error of a span with the status OK', () => {
  expect(spanError(spanWithException(CONSUMER, OK, RABBITMQ))).toEqual({});
});
