/** Which values of a span are identifiers, and of which kind. */
import { expect, it } from 'vitest';
import { detailIdentifiers, spanMentions } from '../../src/spans/identifiers/span-identifiers';
import type { Attributes } from '../../src/spans/span';
import { identifierText } from '../../src/trace/identifier';

function identifiersIn(attributes: Attributes): string[] {
  const process = { service: 'shop', attributes: {} };
  const span = { trace: 't', id: 's', name: 'order 7', process, attributes, links: [], notes: [], failed: false };
  return [...new Set(spanMentions({ ...span, kind: 'server' }).map(identifierText))];
}

it.for<[string, string | undefined, string[]]>([
  ['/api/v2/orders/116/items/3', undefined, ['order 116', 'item 3']],
  ['/oauth2/token', undefined, []],
  ['/users/alice', '/users/:name', ['user alice']],
  ['/users/%D0%B0%D0%BD%D1%8F', '/users/{id}', ['user аня']],
  ['/categories/5/', 'categories/<int:pk>/', ['category 5']],
  ['/addresses/5.json', '/addresses/:id(.:format)', ['address 5']],
  ['/orders/status/116', '/orders/status/:orderId', ['order 116']],
  ['/api/orders/116', '/api/*', ['order 116']],
  ['/reports/2027', '/reports/2027/', []],
  ['/orders/undefined', '/orders/:id', []],
])('reads the path %s with the route %s', ([path, route, expected]) => {
  expect(identifiersIn({ 'url.path': path, ...(route && { 'http.route': route }) })).toEqual(expected);
});

it.for<[string, string, string[]]>([
  ['redis', 'GET user:34:profile', ['user 34']],
  ['redis', 'SET cache:v2:order:116 secret:9', ['order 116']],
  ['redis', 'DEL order-116', ['order 116']],
  ['redis', 'GET order:?', []],
  ['redis', 'AUTH user:34', []],
  ['postgresql', 'UPDATE orders SET user_id = 5 WHERE id = 116 AND total = 9', ['order 116']],
  ['postgresql', 'SELECT * FROM "orders" o JOIN users u ON u.id = o.user_id WHERE u."id" = 34', ['user 34']],
  ['postgresql', "SELECT 1 FROM items WHERE order_id IN (1, 2) AND sku = 'A-1'", ['order 1', 'order 2', 'sku A-1']],
  ['postgresql', "SELECT 1 FROM orders WHERE id = $1 AND note LIKE 'id = 5' -- AND id = 6", []],
])('reads the statement of %s: %s', ([system, query, expected]) => {
  expect(identifiersIn({ 'db.system.name': system, 'db.query.text': query })).toEqual(expected);
});

it.for([
  ['cart:alice', 'cart alice'],
  ['garage:mill-street:plates', 'key garage:mill-street:plates'],
  ['user:alice:profile', 'key user:alice:profile'],
])('offers to follow the key %s as %s', ([key, expected]) => {
  const attributes = { 'db.system.name': 'redis', 'db.query.text': `get ${key}` };
  expect(detailIdentifiers({ id: 's', name: 'get', attributes, process: {}, logs: [] }).map(identifierText)).toEqual([
    expected,
  ]);
});

it('reads query parameters and the attributes of the application, but no quantity and no standard attribute', () => {
  expect(identifiersIn({ 'http.target': '/search?user_id=34&page=2&token=a1' })).toEqual(['user 34']);
  expect(identifiersIn({ 'app.orderId': 116, customer: { id: 'c9' }, item_ids: [1, 2] })).toEqual([
    'order 116',
    'customer c9',
    'item 1',
    'item 2',
  ]);
  const others = { 'server.port': 116, duration_ms: 116, 'thread.id': 116, trace_id: '116', note: 'order 116' };
  expect(identifiersIn(others)).toEqual([]);
});
