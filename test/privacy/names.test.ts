/** The words that a shared copy keeps of a name and of an error. */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createQuoter } from '../../src/sharing/quotations';
import { sharedError, sharedErrorLine, sharedLogText } from '../../src/sharing/shared-errors';
import { sharedMessageType } from '../../src/sharing/shared-logs';
import { spanNameForms, statementNameForms } from '../../src/span-analysis/operation-names';
import { shortenName } from '../../src/span-analysis/shortened-names';
import type { NameKind } from '../../src/span-analysis/shortened-names';
import { hostOf } from '../../src/spans/urls';
import { isIdentifier } from '../../src/trace/labels/log-line';
import { errorLine } from '../../src/trace/span-report/text';
import { root } from '../bundled';
import { QUOTABLE, RESTORABLE, marker } from './marked-recordings';

test.each([
  ['GET /api/v1/contacts/ann', 'GET /api/v1/contacts/…'],
  ['GET /api/v1/contacts', 'GET /api/v1/contacts'],
  ['GET /', 'GET /'],
  ['GET /users/?', 'GET /users/…'],
  ['GET /?/orders', 'GET /…'],
  ['GET /cart?id=s', 'GET /cart'],
  ['GET /reset;jsessionid=s', 'GET /reset'],
  ['POST /bot123:s/send', 'POST /…'],
  ['GET /поиск/слово', 'GET /поиск/…'],
  ['POST https://u:s@pay.org:8443/charge/s?k=s', 'POST https://pay.org:8443/charge/…'],
  ['open redis://u:12/s@cache', 'open redis://…'],
  ['fetch pay.org/hooks/s', 'fetch pay.org/hooks/…'],
  ['GET /users/:id/orders', 'GET /users/:id/orders'],
  ['GET /items/{id}/reviews', 'GET /items/{id}/reviews'],
  ['request handler - /known/route/here', 'request handler - /known/route/here'],
  ['render route (s) /api/[id]', 'render route … /api/[id]'],
  ['/shop.CartService/GetCart', '/shop.CartService/GetCart'],
  ['shop.CartService/GetCart', 'shop.CartService/GetCart'],
  ['OrdersController#show', 'OrdersController#show'],
  ['orders publish', 'orders publish'],
  ['SELECT shop.users', 'SELECT shop.users'],
  ['mail to ann@example.org now', 'mail to …'],
  ['load "s" twice', 'load …'],
  ['backup PGPASSWORD=s now', 'backup …'],
  ['run dump.sh --user admin --password s', 'run dump.sh …'],
  ['mysql -ps', 'mysql …'],
  ['fraud check 4111111111111111', 'fraud check …'],
  ['login token: eyJs.s.s', 'login token: …'],
  ['verify Zq8sK2mXv91LpT4wRb', 'verify …'],
  ['job:4111111111111111', 'job:…'],
  ['SELECT * FROM u WHERE name LIKE s', 'SELECT u'],
  ['S3.ListObjectsV2Command', 'S3.ListObjectsV2Command'],
  ['chat model-3-5-large-20241022', 'chat model-3-5-large-…'],
  ['middleware - oauth2 step 3', 'middleware - oauth2 step 3'],
  ['card 4111 1111 1111 1111', 'card …'],
  ['card 5500-0000-0000-0004', 'card …'],
  ['call +1 415 555 2671', 'call …'],
  ['login password: s', 'login password: …'],
  ['вход пароль:s', 'вход пароль:…'],
  ['auth Bearer s', 'auth Bearer …'],
  ['sqlcmd /P s', 'sqlcmd …'],
  ['pwsh —password s', 'pwsh …'],
  ['job SendMail[s,s]', 'job …'],
  ['process {s s}', 'process …'],
  ['key AKIAIOSFODNN7EXAMPLE', 'key …'],
  ['invite s%40example.org', 'invite …'],
  ['OrderService$$Lambda$1234/0x0000000800c4b040.run', 'OrderService…'],
  ['Cart.add(s)', 'Cart.add…'],
  ['ann@example.org', 'operation'],
  ['48213', 'operation'],
  ['users/ann@example.org publish', '… publish'],
  ['sync-user-48213', 'sync-user-…'],
  ['verify otp:482913', 'verify otp:…'],
  ['orders.48213.created publish', 'orders.… publish'],
  ['GET /QpZrTwBnXkLm', 'GET /…'],
  ['GET /xkq-pzrt-wbn', 'GET /…'],
  ['POST https://10.0.0.12:8443/pay', 'POST https://10.0.0.12:8443/pay'],
  ['read C:\\Users\\Ann Lee\\notes.txt', 'read …/notes.txt'],
  ['list ~/clients/ann', 'list …'],
  ["SELECT a FROM b WHERE pin = 's'", 'SELECT b'],
  ...[
    ...['(*Cart).Total', 'main.(*Server).handleOrder', 'example.org/shop/orders.(*Repo).Save', 'Cart.total()'],
    ...['(temporary) publish', '@Scheduled cleanup', 'render route (app) /checkout', 'sha256WithRSAEncryption'],
    ...[
      'GET ^api/users/(?P<pk>[^/.]+)/$',
      'middleware - <anonymous>',
      'refresh token',
      'AUTH',
      'localhost:10000',
      'Token::new',
    ],
  ].map((name) => [name, name]),
])('the span name %s becomes %s', (name, shared) =>
  expect(spanNameForms(name, {}, (path) => path === '/known/route/here').short).toBe(shared),
);

test.each([
  ['redis', 'get session:s', 'get session:…'],
  ['redis', 'GET cart', 'GET cart'],
  ['redis', 'SET ann@example.org s', 'SET …'],
  ['redis', 'SET "my key" s', 'SET …'],
  ['redis', 'auth user s', 'auth'],
  ['redis', 'CONFIG SET requirepass s', 'CONFIG'],
  ['redis', 'EVAL "return s" 0', 'EVAL'],
  ['redis', 'evalsha f1 2 bull:mails:wait s', 'evalsha bull:…'],
  ['redis', 'EVALSHA f1 0 s', 'EVALSHA'],
  ['redis', 'NEWVERB s', 'NEWVERB'],
  ['', 'HSET cart name s', 'HSET cart'],
  ['postgresql', 'select * from "orders" o join items on true', 'SELECT orders'],
  ['postgresql', "/* it's */ UPDATE shop.users SET a = 's'", 'UPDATE users'],
  ['postgresql', "BEGIN; DELETE FROM a WHERE b = 's; DELETE FROM s'; COMMIT", 'BEGIN; DELETE a; COMMIT'],
  ['postgresql', "ALTER ROLE ann PASSWORD 's'", 'ALTER'],
  ['postgresql', "INSERT INTO a VALUES ('s", 'INSERT a'],
  ['postgresql', 'ROLLBACK', 'ROLLBACK'],
  ['postgresql', 'ROLLBACK TO SAVEPOINT s', 'ROLLBACK TO SAVEPOINT'],
  ['mysql', 'rollback work\n  to `s`', 'ROLLBACK TO SAVEPOINT'],
  ['sqlite', 'ROLLBACK TRANSACTION TO s; COMMIT', 'ROLLBACK TO SAVEPOINT; COMMIT'],
  ['postgresql', 'PREPARE s AS SELECT 1', 'PREPARE'],
  ['postgresql', "PREPARE TRANSACTION 's'", 'PREPARE TRANSACTION'],
  ['postgresql', "commit prepared 's'", 'COMMIT PREPARED'],
  ['postgresql', "ROLLBACK PREPARED 's'", 'ROLLBACK PREPARED'],
  ['neo4j', 'MATCH (u {mail: "s"}) RETURN u', 'MATCH'],
  ['mongodb', '{"find":"users","filter":{"s":"s"}}', 'find users'],
  ['elasticsearch', 'GET /users/_doc/s?q=s', 'GET /users/…'],
  ['elasticsearch', 's', 'query'],
])('a statement of “%s”, %j, becomes %s', (system, query, shared) =>
  expect(statementNameForms(query, { db: { system, query } }).short).toBe(shared),
);

test.each<[NameKind, string, string]>([
  ['queue', 'homes/48213/users/ann@example.org/lock', 'homes/…'],
  ['queue', 'Ann Lee <ann@example.org>', ''],
  ['queue', 'sms.+4915112345678', 'sms.…'],
  ['queue', 'user.٤٨٢١٣', 'user.…'],
  ['queue', 'amq.gen-JzTY20BRgKO-HjmUJj0wLg', 'amq.gen-…'],
  ['queue', 'reply.0f8fad5b-d9cb-469f-a165-70867728950e', 'reply.…'],
  ['queue', 'https://sqs.example.org/123456789012/orders', 'https://sqs.example.org/…'],
  ['queue', 'jobs user=ann', 'jobs …'],
  ['queue', 'jobs "ann"', 'jobs …'],
  ['queue', 'token:ann', 'token:…'],
  ['queue', 'ann%40example.org', ''],
  ['database', 'sqlite /home/ann/clients/app.db', 'sqlite …/app.db'],
  ['database', 'sqlite C:\\Users\\Ann Lee\\app.db', 'sqlite …/app.db'],
  ['database', 'sqlite file:///home/ann/app.db?key=s', 'sqlite …'],
  ['database', 'postgresql tenant_48213', 'postgresql tenant_…'],
  ['recipient', '415-555-0123', ''],
  ['recipient', '203.0.113.77', ''],
  ['recipient', 'users/ann', ''],
  ['recipient', 'user-48213', 'user-…'],
  ['host', 'ann@example.org', ''],
  ['key', 'vKqXzTbNwRfLmYcH:profile', ''],
  ['path', '/reset/Zk81mQ0pLw4Tt7Yx2BvN', '/reset/…'],
  ['path', '/users/ann.lee@example.org/orders', '/users/…'],
  ['path', '/orders/48213/items/{id}', '/orders/…'],
  ['path', '/cart?user=ann', '/…'],
  ...Object.entries({
    queue: ['orders.v2.created', '/queue/orders', 'kafka-dlq', 'otpravka-uvedomleniy', 'заказы', 'orders (temporary)'],
    database: ['postgresql shop', 'redis 15', 'sqlite :memory:', 'mssql AdventureWorks'],
    recipient: ['n2', 'payment service', 'kafka-1.kafka'],
    host: ['rabbit@host1', '10.0.0.12:2380', 'web-7d9f8c6b5-x2x4z'],
    path: ['/@:user/posts', '/{controller=Home}/{id?}', '/v1/graphql', '/oauth2/jwks', '/xmlrpc.php', '/getUserById'],
  }).flatMap(([kind, names]) => names.map((name): [NameKind, string, string] => [kind as NameKind, name, name])),
])('the %s %s becomes “%s”, even if it is recorded as a route', (kind, name, shared) =>
  expect(shortenName(name, kind, () => true)).toBe(shared),
);

test('most tokens of letters are recognized, and no word of the manual is taken for one', () => {
  const isKept = (word: string): boolean => shortenName(word, 'queue') === word;
  const tokens = Array.from({ length: 200 }, (_, n) =>
    hash('sha512', String(n), 'base64')
      .replace(/[^A-Za-z]/g, '')
      .slice(0, 20),
  );
  expect(tokens.filter(isKept).length).toBeLessThan(20);
  const [, terms] = readFileSync(join(root, 'docs/troubleshooting.md'), 'utf8').split('\n## Terms\n');
  const words = new Set(terms!.match(/[A-Za-z]+/g));
  expect([...words, marker(), marker(QUOTABLE), marker(RESTORABLE)].filter((word) => !isKept(word))).toEqual([]);
});

test.each([
  ['redis', 'SET session:ann s', 'SET session:ann'],
  ['redis', 'AUTH ann s', 'AUTH'],
  ['elasticsearch', 'GET /users/_doc/ann?q=s {"s":1}', 'GET /users/_doc/ann'],
  ['mysql', "UPDATE users SET a = 's'", 'UPDATE users'],
])('the whole name of a statement of “%s”, %j, has no value but its key', (system, query, whole) =>
  expect(statementNameForms(query, { db: { system, query } }).whole).toBe(whole),
);

test.each([
  ['AppendEntries(term=3, entries=2)', 'AppendEntries (text 1)'],
  ['vote granted', 'vote (text 1)'],
  ['Heartbeat: s', 'Heartbeat (text 1)'],
  ['ann@example.org logs in', '(text 1)'],
  ['user=ann logs in', '(text 1)'],
  ['otp482913 sent', '(text 1)'],
])('the message %j of a log becomes %s', (message, shared) =>
  expect(sharedMessageType(message, createQuoter(new Set()))).toBe(shared),
);

const INSIDE = ' from secret where ; delete from secret ';
const TEXTS: Record<string, readonly string[]> = {
  postgresql: [
    `E'\\'${INSIDE}'`,
    `$$'${INSIDE}$$`,
    `$a$ $$${INSIDE}$a$`,
    "'\\'",
    `/* /* */${INSIDE}*/ 1`,
    `ARRAY[']${INSIDE}']`,
  ],
  mysql: [`'\\'${INSIDE}'`, `"\\"${INSIDE}"`, `"${INSIDE}"`, `1 # it's${INSIDE}\n`, "`it's`"],
  mssql: [`N'${INSIDE}'`, "'\\'", "[it's]"],
  oracle: [`q'['${INSIDE}]'`, `"it's"`],
};

test('no word of an SQL text becomes a table, whether the dialect is known or not', async () => {
  const common = [`'${INSIDE}'`, `'''${INSIDE}'`, `'--${INSIDE}'`, `1 -- it's${INSIDE}\n`, `/* it's${INSIDE}*/ 1`];
  const statements = fc.constantFrom(...Object.keys(TEXTS)).chain((system) =>
    fc.record({
      system: fc.constantFrom(system, ''),
      texts: fc.array(fc.constantFrom(...common, ...TEXTS[system]!), { minLength: 1, maxLength: 4 }),
      length: fc.integer({ min: 10, max: 400 }),
    }),
  );
  const keepsNoText = fc.property(statements, ({ system, texts, length }) => {
    const query = `SELECT ${texts.join(', ')} FROM orders`.slice(0, length);
    expect(statementNameForms(query, { db: { system } }).whole).toMatch(/^SELECT(?: o\w*)?$/);
  });
  await fc.assert(keepsNoText, { numRuns: 1000 });
});

test.each([
  [{ type: 'TypeError', message: 'no user s' }, 'TypeError (text 1)'],
  [{ type: undefined, message: 'no user s' }, 'error (text 1)'],
  [{ type: undefined, message: 'no user s', status: '503' }, 'status 503 (text 1)'],
  [{ type: '23505', message: 'Key (s) exists' }, 'error 23505 (text 1)'],
  [{ type: 'Error', message: 'connect ECONNREFUSED s:80' }, 'Error: ECONNREFUSED (text 1)'],
  [{ type: '*fmt.wrapError', message: 'get s: ThrottlingException' }, '*fmt.wrapError: ThrottlingException (text 1)'],
  [{ type: undefined, message: 'KeyError: s' }, 'KeyError (text 1)'],
  [{ type: '1', message: 'dump of s: No space left on device' }, 'error 1: No space left on device (text 1)'],
  [{ type: 'Error', message: 'timeout of 500ms exceeded for s' }, 'Error: timeout of 500ms exceeded (text 1)'],
  [{ type: 'ValueError', message: 'invalid value for timeout: s' }, 'ValueError (text 1)'],
  [{ type: 'ValueError', message: 'bad title "connection refused", a deadlock story' }, 'ValueError (text 1)'],
  [{ type: undefined, message: 'Request failed with status code 503' }, 'status code 503 (text 1)'],
  [{ type: undefined, message: 'ОШИБКА: обнаружена взаимоблокировка' }, 'обнаружена взаимоблокировка (text 1)'],
  [{ type: undefined, message: 'An error occurred (Ann) when calling support' }, 'error (text 1)'],
  [
    { type: 'ClientError', message: 'An error occurred (AccessDenied) when calling the Get operation: s' },
    'ClientError: AccessDenied (text 1)',
  ],
  [{ type: 'no type but s', message: undefined }, 'error (text 1)'],
  [{ type: 'IOError', message: 'IOError', detail: 's' }, 'IOError (text 1)'],
  [{ type: 'httpx.ReadTimeout', message: 'ReadTimeout: ' }, 'httpx.ReadTimeout'],
  [{ type: undefined, message: 'ETIMEDOUT' }, 'ETIMEDOUT'],
  [{ type: undefined, message: undefined, status: '500' }, 'status 500'],
])('the error %j becomes %s, and stays whole if it is selected', (error, line) => {
  expect(errorLine(sharedError(error, createQuoter(new Set())))).toBe(line);
  expect(errorLine(sharedError(error, createQuoter('all')))).toBe(errorLine(error));
});

test('different texts get different numbers, and equal texts the same', () => {
  const quoter = createQuoter(new Set());
  const lines = ['TypeError: a', 'b', 'TypeError: a'].map((line) => sharedErrorLine(line, quoter));
  expect(lines).toEqual(['TypeError (text 1)', 'error (text 2)', 'TypeError (text 1)']);
});

test.each([
  ['ERROR write /home/s: No space left on device', 'ERROR No space left on device (text 1)'],
  ['WARN java.net.SocketTimeoutException: s', 'WARN java.net.SocketTimeoutException (text 1)'],
  ['declined card s', '(text 1)'],
])('the line %j of a log becomes %s', (line, shared) =>
  expect(sharedLogText(line, createQuoter(new Set()))).toBe(shared),
);

test('a message type that is a random token is no identifier', () =>
  expect(['AppendEntriesV2Request', 'sk_live_4eC39HqLyjWDarjtT1zdp7dc'].map(isIdentifier)).toEqual([true, false]));

test('the host of a URL has no part of a password', () => expect(hostOf('https://u:s@s@a:1/b')).toBe('a:1'));
