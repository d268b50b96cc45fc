/** A pasted URL finds the request that a server has recorded in parts. */
import { expect, it } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { analyzeSpans } from '../../../src/span-analysis/analyze';
import { createTraceFilter, searchTextOf } from '../../../src/span-analysis/lists/trace-search';
import { span } from '../spans';

const PARTS = { 'url.path': '/orders/7', 'url.query': 'full=1', 'url.scheme': 'http', 'server.address': 'shop' };

it.each([
  ['http://shop:3000/orders/7?full=1', { ...PARTS, 'server.port': 3000 }, true],
  ['shop:3000/orders/7', { ...PARTS, 'server.port': 3000 }, true],
  ['http://shop:4000/orders/7', { ...PARTS, 'server.port': 3000 }, false],
  ['https://shop/orders/7', { ...PARTS, 'url.scheme': 'https', 'server.port': 443 }, true],
  ['http://shop:3000/orders/7?full=1', { 'http.host': 'shop:3000', 'http.target': '/orders/7?full=1' }, true],
])('%s with the attributes %j is found: %s', (url, attributes, isFound) => {
  const spans = [span('root', 0, 5, { kind: 'server', attributes: { 'http.request.method': 'GET', ...attributes } })];
  const { summary } = runToEnd(analyzeSpans(spans));
  expect(createTraceFilter(url).accepts({ summary, searchText: () => searchTextOf(summary, spans, []) })).toBe(isFound);
});
