import { expect, test } from 'vitest';
import { withoutErrorValues } from '../../src/base/wording/error-values';
import { withoutUrlValues } from '../../src/base/wording/url-values';
import { hostOf } from '../../src/spans/attributes';
import { shownName, shownQuery } from '../../src/spans/shown-name';

test.each([
  ['request to https://pay.org/charge?key=s failed', 'request to https://pay.org/charge failed'],
  ['Get "http://u:s@a:80/b?c=s": dial tcp', 'Get "http://a:80/b": dial tcp'],
  ['with url: /charge?key=s (Caused by X)', 'with url: /charge (Caused by X)'],
  ["for url 'https://a/b?s'.", "for url 'https://a/b'."],
  ['(https://a/b#access_token=s), twice', '(https://a/b), twice'],
  ['postgres://u:s@s@db/shop', 'postgres://db/shop'],
  ['redis://:s/s#s@cache:6379', 'redis://cache:6379'],
  ['https://a?mail=u@s.org', 'https://a'],
  ['https://a:8080/users/u@b.org', 'https://a:8080/users/u@b.org'],
  ['jdbc:sqlserver://db;user=u;password=s refused', 'jdbc:sqlserver://db refused'],
  ['{"url":"https:\\/\\/u:s@a\\/b?c=s","code":5}', '{"url":"https:\\/\\/a\\/b","code":5}'],
  ['/find?q={"mail":"s"}&b=s failed', '/find failed'],
  ['/поиск?запрос=s и ответ', '/поиск и ответ'],
  ['example.org?key=s', 'example.org'],
  ['GET /users/?/orders?key=s', 'GET /users/?/orders'],
])('%s loses its values', (text, shown) => expect(withoutUrlValues(text)).toBe(shown));

test.each([
  'GET /users/?/orders',
  'GET /users/?',
  'Is the server running? Try again',
  'OrdersController#show',
  'shop/Orders#show',
  'ann@example.org is unknown',
  'WHERE a = ? AND b=?;',
  "Cannot read 'a?.b'",
])('%s has no URL with values', (text) => expect(withoutUrlValues(text)).toBe(text));

test.each([
  ['ERR unknown command `HELLO`, with args beginning with: `3`, `AUTH`, `u`, `s`, ', 'ERR unknown command `HELLO`'],
  ['Command # 2 (SET a (s)) of pipeline caused error: OOM', 'Command # 2 (SET) of pipeline caused error: OOM'],
  ['Command # 1 (EXEC) of pipeline caused error: OOM', 'Command # 1 (EXEC) of pipeline caused error: OOM'],
  ['Command # 1 (AUTH s…', 'Command # 1 (AUTH'],
])('the error %s has no arguments of its command', (text, shown) => expect(withoutErrorValues(text)).toBe(shown));

test.each([
  [
    "insert into `users` (`mail`, `pin`) values ('s', 1234) - Column 'name' doesn't have a default",
    "insert into `users` (`mail`, `pin`) values (?) - Column 'name' doesn't have a default",
  ],
  [
    "bad SQL grammar [SELECT a FROM b WHERE c = 'it''s' AND d > 12 AND e LIKE N's%']; timeout after 500 ms",
    'bad SQL grammar [SELECT a FROM b WHERE c = ? AND d > ? AND e LIKE ?]; timeout after 500 ms',
  ],
  ['update "a" set "b" = \'s\' where "a"."c" = "d"."c"', 'update "a" set "b" = ? where "a"."c" = "d"."c"'],
  ['DELETE FROM a WHERE b = "s" OR c = $x$s$x$', 'DELETE FROM a WHERE b = ? OR c = ?'],
  ['{"sql":"DELETE FROM a WHERE b = \\"s\\" LIMIT 1"}', '{"sql":"DELETE FROM a WHERE b = ? LIMIT 1"}'],
  ["SELECT a FROM b WHERE c = 'C:\\' AND d = 's'", 'SELECT a FROM b WHERE c = ?'],
  ["SELECT a FROM b WHERE c IN (1, 's', 'se…", 'SELECT a FROM b WHERE c IN (?, ?, ?'],
  ["ALTER ROLE ann WITH PASSWORD 's' failed", 'ALTER ROLE ann WITH PASSWORD ? failed'],
  ["SELECT crypt('s', 's')", 'SELECT crypt(?, ?)'],
  ['(SQL: insert into a (b) values (s, now()), (s, 2))', '(SQL: insert into a (b) values (?))'],
  [
    "locked\n[SQL: INSERT INTO a (b) VALUES (?)]\n[parameters: ('s',)]\n(Background)",
    'locked\n[SQL: INSERT INTO a (b) VALUES (?)]\n[parameters: ?]',
  ],
  ['with params ["s", 1]: no table', 'with params ?: no table'],
  ['Failed query: select $1\nparams: s', 'Failed query: select $1\nparams: ?'],
  ["DETAIL:  parameters: $1 = 's', $2 = 's'", 'DETAIL:  parameters: $1 = ?'],
  ["no column\nLINE 1: ...cret', 's')\n     ^\nHINT: add it", 'no column\nLINE 1: ?\nHINT: add it'],
  ['Key (lower(mail))=(s (s)) already exists.', 'Key (lower(mail))=(?) already exists.'],
  ['Failing row contains (1, s).', 'Failing row contains (?)'],
  ["Duplicate entry 's's' for key 'mail'", "Duplicate entry ? for key 'mail'"],
  ['index: mail_1 dup key: { mail: "s" }', 'index: mail_1 dup key: ?'],
  ["right syntax to use near 'FORM a 's'' at line 1", "right syntax to use near 'FORM…' at line 1"],
  ['rejected Bearer eyJ0.s-s_s= from web', 'rejected Bearer ? from web'],
  ['got bearer SECRETx', 'got bearer ?'],
  ['Authorization: Bearer secret, retrying', 'Authorization: ?, retrying'],
  ['{"authorization":"Basic czpz","host":"a"}', '{"authorization":?,"host":"a"}'],
  ['map[Authorization:[Basic czpz] Host:[a]]', 'map[Authorization:[?] Host:[a]]'],
  ['Cookie: a=s; sid=s failed', 'Cookie: ? failed'],
  ['Server=db; Password=s; Timeout=5', 'Server=db; Password=?; Timeout=5'],
  ['host=db PGPASSWORD=1234 port=5', 'host=db PGPASSWORD=? port=5'],
  ["{'password': 's s', 'user': 'u'}", "{'password': ?, 'user': 'u'}"],
  ['{\\"client_secret\\":\\"s\\",\\"a\\":1}', '{\\"client_secret\\":?,\\"a\\":1}'],
  ['login with password: secret', 'login with password: ?'],
  ['X-Api-Key: s1 and accessToken=s', 'X-Api-Key: ? and accessToken=?'],
  ['+set master m 127.0.0.1 6379 auth-pass s', '+set master m 127.0.0.1 6379 auth-pass ?'],
  ['open u:s@s@tcp(db:3306)/shop', 'open tcp(db:3306)/shop'],
  ['open root:sec…', 'open root:…'],
  ['GET http://u:1234…', 'GET http://…'],
  ['GET redis://:s/s…', 'GET redis://…'],
  ['GET https://s…', 'GET https://…'],
])('the text %j is shown as %j, also a second time', (text, shown) =>
  expect([withoutErrorValues(text), withoutErrorValues(shown)]).toEqual([shown, shown]),
);

test.each([
  'failed to select a leader from 3 nodes (term=5, id=3)',
  "could not delete from the cache, 'cart' (size=5)",
  'rejected write with fencing token=33, the latest token: 34.',
  'refresh token: connection refused',
  'invalid token: expired',
  'check password: connection refused',
  "Access denied for user 'u'@'a' (using password: YES)",
  'password authentication failed for user "u"',
  'Bearer token is missing',
  'WWW-Authenticate: Bearer error="invalid_token"',
  'authorization: permission denied',
  'max_tokens=500 exceeded, bypass=on, pass=2',
  'duplicate key value violates unique constraint "users_pkey"',
  'GET http://a:80/long/pa…',
])('the text %j keeps its reason', (text) => expect(withoutErrorValues(text)).toBe(text));

test('the host of a URL has no part of a password', () => expect(hostOf('https://u:s@s@a:1/b')).toBe('a:1'));

test.each([
  ['redis', 'SET cart:ann s EX 5', 'SET cart:ann ?'],
  ['redis', 'set cart:12 [1 other arguments]', 'set cart:? ?'],
  ['redis', 'GET cart', 'GET cart'],
  ['redis', 'SET "my key" s', 'SET "my key" ?'],
  ['redis', 'auth user s', 'auth'],
  ['valkey', 'HELLO 3 AUTH user s', 'HELLO'],
  ['redis', 'CONFIG SET requirepass s', 'CONFIG SET ?'],
  ['redis', 'EVAL "return s" 0', 'EVAL ?'],
  ['redis', 'AUTH s\nSET a s\nsecond line\nINCR b', 'AUTH SET a ? INCR b'],
  ['memcached', 'set cart 0 60 1\r\ns', 'set cart ?'],
  ['', 'AUTH s', 'AUTH'],
  ['', 'HSET cart name s', 'HSET cart ?'],
  ['', 'SET search_path TO shop', 'SET search_path TO shop'],
  ['postgresql', 'SET ROLE reader', 'SET ROLE reader'],
  ['postgresql', 'SELECT "a" FROM b WHERE c = $1 AND d = $x$s$x$', 'SELECT "a" FROM b WHERE c = ? AND d = ?'],
  ['postgresql', "SELECT a FROM b WHERE c = 'C:\\' AND d = 's'", 'SELECT a FROM b WHERE c = ? AND d = ?'],
  ['postgresql', "SELECT a FROM b WHERE c = 'C:\\' AND d = 's\\'", 'SELECT a FROM b WHERE c = ? AND d = ?'],
  ['postgresql', "/* it's */ SELECT $1 FROM b WHERE c = 's'", 'SELECT ? FROM b WHERE c = ?'],
  ['postgresql', "INSERT INTO a VALUES ('s", "INSERT INTO a VALUES ('?"],
  ['postgresql', "INSERT INTO a VALUES (E's\\'s', 's')", 'INSERT INTO a VALUES (?)'],
  ['', "INSERT INTO a VALUES ('s\\'s')", 'INSERT INTO a VALUES (?)'],
  ['', 'SET session s', 'SET session ?'],
  ['redis', 'evalsha take 2 bull:mails:wait bull:mails:id s', 'evalsha take ? bull:mails:wait ?'],
  ['redis', 'FCALL_RO take 1 stock', 'FCALL_RO take ? stock'],
  ['redis', 'EVALSHA take 0 s', 'EVALSHA take ?'],
  ['redis', 'EVAL "return 1" 1 s', 'EVAL ?'],
  ['', 'SET NAMES utf8; DELETE FROM a', 'DELETE FROM a'],
  ['mysql', "INSERT INTO a VALUES ('s\\'s', \"s\", 's\\'s')", 'INSERT INTO a VALUES (?)'],
  ['mongodb', '{"find":"users","filter":{"mail":"s"}}', '{"find":"users","filter":{"mail":"?"}}'],
  ['mongodb', "find {'mail': 's'}", 'find {"mail": "?"}'],
  ['elasticsearch', 'GET /users/_search?q=s', 'GET /users/_search'],
])('a statement of “%s”, %j, is shown as %s', (system, query, shown) =>
  expect(shownQuery(query, { 'db.system': system })).toBe(shown),
);

test.each([
  ['redis', 'SET a s', 'SET a ?'],
  ['redis', 'load the cart', 'load the cart'],
  ['postgresql', 'SELECT shop.users', 'SELECT shop.users'],
  ['postgresql', 'SELECT a FROM b WHERE pin = 1234', 'SELECT a FROM b WHERE pin = ?'],
])('a span of %s without a statement, named %s, is shown as %s', (system, name, shown) =>
  expect(shownName(name, { 'db.system': system })).toBe(shown),
);
