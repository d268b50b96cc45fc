/** Tests which line F12 finds for a span without a source location. A line with `MATCH` is an expected match. */
import { describe, expect, test } from 'vitest';
import { createMatchCollector } from '../../../src/host/recording/source-search/best-matches';
import { createFileRank } from '../../../src/host/recording/source-search/file-rank';
import { searchTermsOf } from '../../../src/host/recording/source-search/search-terms';
import type { SearchTerm } from '../../../src/host/recording/source-search/search-terms';
import { explainedOf } from '../../../src/trace/span-report/explained';
import { open } from '../../formats/drawn';

type Files = Readonly<Record<string, string>>;
interface TestSpan {
  readonly kind: keyof typeof KINDS;
  readonly service?: string;
  readonly name?: string;
  readonly attributes?: Readonly<Record<string, string>>;
}

const KINDS = { internal: 1, server: 2, client: 3, producer: 4, consumer: 5 };
const route = (request: string, attribute = 'http.route'): TestSpan => ({
  kind: 'server',
  attributes: { 'http.request.method': request.split(' ')[0]!, [attribute]: request.split(' ')[1]! },
});
const query = (text: string): TestSpan => ({ kind: 'client', attributes: { 'db.query.text': text } });

/** Each span is the parent of the next one. Returns the terms of the last span. */
function termsOf(chain: readonly TestSpan[]): SearchTerm[] {
  const idOf = (n: number): string => String(n).padStart(16, '0');
  const keyValues = (values: Files): object[] =>
    Object.entries(values).map(([key, stringValue]) => ({ key, value: { stringValue } }));
  const resourceSpans = chain.map(({ kind, service = 'shop', name = 'span', attributes = {} }, n) => {
    const span = {
      traceId: 'a'.repeat(32),
      spanId: idOf(n + 1),
      parentSpanId: idOf(n),
      kind: KINDS[kind],
      name,
      startTimeUnixNano: `18000000000${10 + n}000000`,
      endTimeUnixNano: `18000000000${90 - n}000000`,
      attributes: keyValues(attributes),
    };
    return { resource: { attributes: keyValues({ 'service.name': service }) }, scopeSpans: [{ spans: [span] }] };
  });
  const explained = explainedOf(open(JSON.stringify({ resourceSpans })).trace)!;
  const last = chain.findIndex((_, span) => explained.detail(span).id === idOf(chain.length));
  return searchTermsOf(explained, last);
}

function expectMatches(chain: readonly TestSpan[], files: Files): void {
  const expected = Object.entries(files).flatMap(([path, text]) =>
    text.split('\n').flatMap((line, n) => (line.includes('MATCH') ? [`${path}:${n}`] : [])),
  );
  const rankOf = createFileRank(chain.at(-1)!.service ?? 'shop', ['shop', 'payments', 'gateway']);
  for (const entries of [Object.entries(files), Object.entries(files).reverse()]) {
    const collector = createMatchCollector<{ path: string; rank: number }>(termsOf(chain));
    for (const [path, text] of entries) collector.add({ path, rank: rankOf(path) }, text);
    expect((collector.best?.matches ?? []).map(({ file, line }) => `${file.path}:${line}`).sort()).toEqual(
      expected.sort(),
    );
  }
}

describe('a statement', () => {
  const RECORDED = ['$1', '?', '%(id)s', ':id', '@p0', '%s'];
  const WRITTEN = [...RECORDED, '${order.id}', '#{id}', '{order_id}', '?1', '$id'];

  test.each(RECORDED)('with the parameter %s matches each other spelling', (recorded) => {
    for (const written of WRITTEN)
      expectMatches([query(`SELECT a::text FROM t WHERE id = ${recorded}`)], {
        'a.js': `q("SELECT a::json FROM t WHERE id = ${written}")\nq("SELECT a::text FROM t WHERE id=${written}") MATCH`,
      });
  });

  test.each([
    ['a template', 'MATCH q(`SELECT a, b\r\n    FROM "t"\r\n    WHERE c = $1\r\n`)'],
    ['joined literals', 'MATCH q("SELECT a, b " +\n "FROM \\"t\\" "\n + "WHERE c = ?")'],
    ['adjacent literals', `MATCH q('SELECT a, b '\n 'FROM "t" '\n f'WHERE c = {c}')`],
    ['escaped line breaks', `MATCH q('SELECT a,b\\n\\tFROM "t" \\\n WHERE c = %s;')`],
    ['a heredoc', 'q(<<~SQL)\n  SELECT a, b -- MATCH\n  FROM "t" WHERE c = ?\nSQL'],
    ['a mapper', '<select id="x">\n SELECT a, b FROM "t" WHERE c = #{c} </select> MATCH'],
  ])('matches in %s', (_form, text) => {
    expectMatches([query(`SELECT a, b FROM "t" WHERE c = $1 /*traceparent='00-1'*/`)], { 'a.rb': text });
  });

  test('does not match a longer statement, another name or another value', () => {
    const lines = [
      'q("SELECT a FROM t WHERE b = 5 FOR UPDATE")',
      'q("INSERT INTO u SELECT a FROM t WHERE b = 5")',
      'q("SELECT a FROM t2 WHERE b = 5")',
      'q("SELECT a FROM t WHERE b = 50")',
      'q(`SELECT a FROM t WHERE b = 5\n LIMIT 1`)',
      'q("SELECT a FROM t WHERE b = 5") MATCH',
    ];
    expectMatches([query('SELECT a FROM t WHERE b = 5')], { 'a.js': lines.join('\n') });
  });

  test('matches if the tracer masked its values, the driver inserted them, or it is truncated', () => {
    const files = { 'a.js': `q('UPDATE счета SET s = \\'paid\\' WHERE n = ? LIMIT 10') MATCH` };
    expectMatches([query('UPDATE счета SET s = ? WHERE n = ? LIMIT ?')], files);
    expectMatches([query(`UPDATE счета SET s = 'paid' WHERE n = 'it''s' LIMIT 10`)], files);
    expectMatches([query(`UPDATE счета SET s = 'paid' WHE...`)], files);
  });

  test('is text, not a pattern', () => {
    expectMatches([query('SELECT .* FROM (a+)+ [x')], {
      'a.js': 'q("SELECT id FROM aaaa x")\nq("SELECT .* FROM (a+)+ [x") MATCH',
    });
    expectMatches([route('GET /a.c/(x+')], { 'a.js': 'get("/abc/(x+")\nget("/a.c/(x+") MATCH' });
  });

  test('comes before the route, unless only another service or a test has it', () => {
    const chain = [route('GET /orders'), query('SELECT a FROM t')];
    expectMatches(chain, { 'shop/app.js': 'app.get("/orders")', 'lib/db.js': 'q("SELECT a FROM t") MATCH' });
    expectMatches(chain, {
      'shop/app.js': 'app.get("/orders") MATCH',
      'shop/app.test.js': 'q("SELECT a FROM t")',
      'payments/db.js': 'q("SELECT a FROM t")',
    });
  });
});

describe('a route', () => {
  test.each([
    `app.post('/api/orders/:id/pay', pay)`,
    `router.post(\n'/:orderId(\\\\d+)/pay', // MATCH\n pay)`,
    '@orders.post("/{order_id:int}/pay")',
    '@bp.route("/<int:id>/pay", methods=["POST"])',
    'path("orders/<int:id>/pay/", views.pay)',
    '@PostMapping(value = "/{id}/pay")',
    `@Post(':id/pay')`,
    '[HttpPost("pay")]',
    'mux.HandleFunc("POST /api/orders/{id}/pay", pay)',
    '#[post("/{id}/pay")]',
  ])('matches %s', (line) => {
    const others = [`// it's app.post('/api/orders/:id/pay')`, 'x["pay"]', 'post("/repay")', 'post("/pay/now")'];
    const text = [...others, line.includes('MATCH') ? line : `${line} MATCH`].join('\n');
    for (const parameter of ['{order_id}', ':id', '<int:pk>'])
      expectMatches([route(`POST /api/orders/${parameter}/pay`)], { 'app.py': text });
  });

  test('prefers the longest suffix and the method, and lists equal matches', () => {
    const lines = ['post("/pay")', 'get("/orders/:id/pay")', 'post("/:id/pay") MATCH', 'post("/{n}/pay") MATCH'];
    expectMatches([route('POST /orders/:id/pay')], { 'a.js': lines.join('\n') });
    expectMatches([route('POST /x')], { 'a.py': 'route("/x")\nroute("/x", methods=["POST"]) MATCH' });
  });

  test('matches only parameters if the file has the prefix of the router', () => {
    const accounts = 'r = APIRouter(prefix="/api/accounts")\n@r.get("/{id}")\n@r.get("")';
    const orders = (one: string, all: string): string =>
      `r = APIRouter(prefix="/api/orders")\n@r.get("/{id}") ${one}\n@r.get("") ${all}\n@r.post("")`;
    expectMatches([route('GET /api/orders/{id}')], { 'a.py': accounts });
    expectMatches([route('GET /api/orders/{id}')], { 'a.py': accounts, 'b.py': orders('MATCH', '') });
    expectMatches([route('GET /api/orders')], { 'a.py': accounts, 'b.py': orders('', 'MATCH') });
    expectMatches([route('GET /api/orders/')], {
      'app.js': `app.use('/api/orders', orders)`,
      'routes/orders.js': `router.get('/', list) MATCH`,
      'routes/users.js': `router.get('/', list)`,
    });
  });

  test.each(['payments/app.js', 'services/payment-service/src/app.js', 'PaymentsApi/app.js', 'app/payments.js'])(
    'prefers the service in %s to its callers and tests',
    (path) => {
      const call = 'post("/v1/charges")';
      expectMatches([{ ...route('POST /v1/charges'), service: 'payments' }], {
        [path]: 'post("/charges") MATCH',
        'shop/payments.js': call,
        'lib/client.js': call,
        'payments/tests/api.js': call,
      });
    },
  );

  test('matches the path of a request that has no route, but not the URL of a caller', () => {
    expectMatches([route('GET /users/anna/orders', 'url.path')], {
      'a.js':
        'get("/users/:name/orders") MATCH\nget("/:a/:b/:c")\nget(`/users/${name}/orders`)\nget(f"/users/{n}/orders")',
    });
  });
});

describe('the nearest entry point', () => {
  const enqueued = (attributes: Files): TestSpan[] => [
    route('POST /orders'),
    { kind: 'producer' },
    { kind: 'consumer', attributes },
    query('SELECT generated FROM orm'),
  ];

  test('is the task, and never the route that started it', () => {
    const chain = enqueued({ 'celery.task_name': 'tasks.send_receipt' });
    const app = '@app.post("/orders")\ntasks.send_receipt.delay()';
    expectMatches(chain, { 'app.py': app });
    expectMatches(chain, {
      'app.py': app,
      'mail.py': 'def send_receipt():',
      'tasks.py': 'def send_receipts():\nasync def send_receipt(): MATCH',
    });
    expectMatches(chain, { 'jobs.py': '@app.task(name="tasks.send_receipt") MATCH' });
    expect(termsOf(chain).map(({ description }) => description)).toEqual([
      'the statement “SELECT generated FROM orm”',
      'the task “tasks.send_receipt”',
    ]);
  });

  test('is the line that consumes a message, and a publish has the line that publishes it', () => {
    const exchange = { 'messaging.destination.name': 'shop' };
    const publish: TestSpan = {
      kind: 'producer',
      attributes: { ...exchange, 'messaging.rabbitmq.routing_key': 'order.paid' },
    };
    const chain: TestSpan[] = [route('POST /orders'), publish, { kind: 'consumer', attributes: exchange }];
    const [publishes, binds] = [
      "channel.publish('shop', 'order.paid', body)",
      "channel.bindQueue(q, 'shop', 'order.paid')",
    ];
    const other = "channel.bindQueue(q, 'shop', 'order.rejected')";
    expectMatches(chain, { 'a.js': `${publishes}\n${other}\n${binds} MATCH` });
    expectMatches(chain, { 'a.js': `${publishes}\nchannel.bindQueue(q, 'shop', 'order.*') MATCH` });
    expectMatches(chain.slice(0, 2), { 'a.js': `${publishes} MATCH\n${binds}` });
  });

  test('is the queue of a consumer, the method of a server, or the name of a span', () => {
    expectMatches(enqueued({ 'messaging.destination.name': 'mails' }), { 'a.js': `new Worker('mails') MATCH\nmails` });
    expectMatches([{ kind: 'server', attributes: { 'rpc.method': 'Reserve' } }], {
      'a.go': 'client.Reserve(ctx)\nfunc (s *server) Reserve(ctx) { MATCH',
    });
    expectMatches([route('GET /a'), { kind: 'internal', name: 'render' }], {
      'a.js': `get('/a')\non('render')\ntracer.startActiveSpan('render') MATCH`,
    });
  });
});

describe('a recorded function', () => {
  const inner = (attributes: Files): TestSpan => ({ kind: 'internal', attributes });
  const routes = { 'routes.js': `app.get('/orders', show)` };

  test.each<[string, readonly Files[], Files]>([
    [
      'Rails',
      [{ 'code.namespace': 'Admin::OrdersController', 'code.function': 'show' }],
      {
        'app/admin/orders_controller.rb': 'class OrdersController\n  def show_all\n  def show # MATCH',
        'app/orders_controller.rb': 'class OrdersController\n  def show',
        'app/admin/users_controller.rb': 'class UsersController\n  def show\n    OrdersController.new',
      },
    ],
    [
      'Spring',
      [{ 'code.function.name': 'com.acme.Orders.show' }],
      { 'Orders.java': 'class Orders {\n  return show(1);\n  show(2);\n  List<Order> show(int id) { // MATCH' },
    ],
    [
      'a repository without the method',
      [{ 'code.namespace': 'com.acme.OrderRepository', 'code.function': 'findAll' }],
      {
        'OrderRepository.java': 'interface OrderRepository { // MATCH',
        'Users.java': 'class Users {\n  List findAll() {',
      },
    ],
    [
      'NestJS',
      [{ 'nestjs.controller': 'Orders', 'nestjs.callback': 'show' }, { 'nestjs.callback': 'show' }],
      {
        'a.ts':
          'class Users {\n  async show() {\nclass Orders {\n  async show(@Id() id) { // MATCH\nclass B {\n  async show() {',
      },
    ],
    [
      'Python',
      [{ 'code.function.name': 'shop.views.show' }],
      { 'shop/views.py': 'async def show(): # MATCH', 'blog/views.py': 'def show():', 'shop/admin.py': 'def show():' },
    ],
    [
      'Go',
      [{ 'code.function.name': 'example.com/shop/store.(*Orders).Show' }],
      {
        'store/a.go': 'func (u *Users) Show() {\nfunc (o *Orders) Show() { // MATCH',
        'store/b.go': 'type Orders struct',
      },
    ],
    [
      'PHP',
      [{ 'code.function.name': 'App\\Http\\Orders::show' }],
      { 'app/Http/Orders.php': 'class Orders {\n  public function show() // MATCH' },
    ],
  ])('of an enclosing span precedes the route: %s', (_, handlers, files) => {
    expectMatches([route('GET /orders'), ...handlers.map(inner), query('SELECT 1')], { ...routes, ...files });
  });

  test('of a library yields to the route', () => {
    const files = { 'routes.js': `app.get('/orders', show) // MATCH`, 'db.php': 'function query() {' };
    expectMatches([route('GET /orders'), inner({ 'code.function.name': 'PDO::query' })], files);
  });
});

test('the route `/` of a router precedes that of the file that mounts it', () => {
  expectMatches([route('GET /api/addresses')], {
    'api/index.js': `router.get('/', hello);\nrouter.use('/addresses', addresses);`,
    'api/addresses.routes.js': `router.get('/', list); // MATCH`,
  });
});
