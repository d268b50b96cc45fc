/**
 * Rewrites the spans of a program as other libraries record them. Each dialect also says what the same program looks
 * like with OpenTelemetry's own names, if those record only as much.
 */
import type { RecordedSpan } from './recorder';

type Spans = readonly RecordedSpan[];

interface Dialect {
  write(spans: Spans): Spans;
  /** The default is the spans themselves. */
  reference?(spans: Spans): Spans;
  /** Returns false for a program whose outcome the library does not record. */
  records?(spans: Spans): boolean;
}

type Control = 'BEGIN' | 'COMMIT' | 'ROLLBACK';

const textOf = ({ attributes }: RecordedSpan): string => String(attributes['db.query.text']);
const isSql = ({ attributes }: RecordedSpan): boolean => attributes['db.system.name'] === 'postgresql';
const isControl = (span: RecordedSpan): boolean => /^(?:BEGIN|COMMIT|ROLLBACK)$/.test(textOf(span));
const idBeside = ({ id }: RecordedSpan, letter: string): string => letter + id.slice(1);
const SYSTEM = { 'db.system.name': 'postgresql' };

function without({ attributes }: RecordedSpan, prefix: RegExp): RecordedSpan['attributes'] {
  return Object.fromEntries(Object.entries(attributes).filter(([key]) => !prefix.test(key)));
}

interface Driver {
  readonly control: Record<Control, string>;
  readonly prepare: string;
  readonly execute: string;
  readonly fetch?: string;
  /** True if only the first span has the text, and the others link to it. */
  readonly links?: boolean;
}

function runsAlone(span: RecordedSpan, spans: Spans): boolean {
  const around = new Set<RecordedSpan>();
  for (let at: RecordedSpan | undefined = span; at !== undefined; at = spans.find(({ id }) => id === at!.parent))
    around.add(at);
  return spans.every((other) => around.has(other) || other.end <= span.start || other.start >= span.end);
}

/** The spans of a statement share its time. A failed statement is not fetched. */
function splitStatements(driver: Driver): Dialect {
  const split = (span: RecordedSpan, spans: Spans): Spans => {
    if (isControl(span)) return [{ ...span, name: driver.control[textOf(span) as Control], attributes: SYSTEM }];
    const { error, ...succeeded } = span;
    // The critical path could change between concurrent statements at each border of their spans.
    const partMs = runsAlone(span, spans) ? 0.25 : 0;
    const prepare = { ...succeeded, id: idBeside(span, 'b'), name: driver.prepare, end: span.start + partMs };
    const later = driver.links === true ? { attributes: SYSTEM, links: [{ id: prepare.id }] } : {};
    const execute = { ...span, ...later, name: driver.execute, start: prepare.end };
    if (driver.fetch === undefined || error !== undefined) return [prepare, execute];
    const start = span.end - partMs;
    const fetch = { ...span, ...later, id: idBeside(span, 'c'), name: driver.fetch, attributes: SYSTEM, start };
    return [prepare, { ...execute, end: start }, fetch];
  };
  return { write: (spans) => spans.flatMap((span) => (isSql(span) ? split(span, spans) : span)) };
}

/** The end of each transaction, by its BEGIN. */
function transactionsOf(spans: Spans): Map<RecordedSpan, RecordedSpan> {
  const endOf = (begin: RecordedSpan): RecordedSpan =>
    spans.slice(spans.indexOf(begin) + 1).find((span) => span.parent === begin.parent && isControl(span))!;
  return new Map(spans.filter((span) => textOf(span) === 'BEGIN').map((begin) => [begin, endOf(begin)]));
}

/** The program does not say in which transaction a compensation runs. */
function lacksCompensation(spans: Spans): boolean {
  return !spans.some(isControl) || !spans.some((span) => textOf(span).startsWith('UPDATE'));
}

function micrometerRequest(span: RecordedSpan): RecordedSpan {
  const { attributes, error, ...rest } = span;
  const { 'http.request.method': method, 'http.response.status_code': status, 'url.full': url } = attributes;
  if (method === undefined) return span;
  const uri = attributes['http.route'] ?? 'none';
  const outcome = { 2: 'SUCCESS', 5: 'SERVER_ERROR' }[String(status)[0]!] ?? 'UNKNOWN';
  return {
    ...rest,
    // An exception handler answers without an error.
    ...(error && { error }),
    name: `http ${String(method).toLowerCase()}${url === undefined ? ` ${uri}` : ''}`,
    attributes: {
      method,
      uri,
      outcome,
      status: String(status ?? 'CLIENT_ERROR'),
      exception: 'none',
      'http.url': url ?? uri,
    },
  };
}

/** A connection has a span from its request to its release. Some versions make it the parent of its statements. */
const micrometer = (isParent: boolean): Dialect => ({
  write(spans) {
    const transactions = transactionsOf(spans);
    const source = { 'jdbc.datasource.name': 'shop', 'peer.service': 'postgresql' };
    return spans.flatMap((span) => {
      if (!isSql(span)) return micrometerRequest(span);
      const last = transactions.get(span);
      if (last !== undefined) {
        const events = [
          { name: 'acquired', at: span.start },
          { name: textOf(last).toLowerCase(), at: last.end },
        ];
        return { ...span, name: 'connection', attributes: source, end: last.end, events };
      }
      if (isControl(span)) return [];
      const isInside = ([begin, end]: [RecordedSpan, RecordedSpan]): boolean =>
        begin.parent === span.parent && begin.start < span.start && span.end < end.end;
      const parent = (isParent ? [...transactions].find(isInside)?.[0].id : undefined) ?? span.parent;
      return { ...span, parent, name: 'query', attributes: { ...source, 'jdbc.query[0]': textOf(span) } };
    });
  },
  reference: (spans) => spans.map((span) => (isControl(span) ? { ...span, end: span.start } : span)),
  records: lacksCompensation,
});

/** Hibernate sends the insert of a transaction when it commits. With `isInside`, the commit is the parent. */
function flushedAtCommit(spans: Spans, isInside: boolean): Spans {
  const changed = new Map<RecordedSpan, RecordedSpan>();
  for (const [begin, end] of transactionsOf(spans)) {
    changed.set(begin, { ...begin, end: begin.start });
    if (textOf(end) !== 'COMMIT') continue;
    const insert = spans[spans.indexOf(begin) + 1]!;
    changed.set(insert, { ...insert, parent: isInside ? end.id : end.parent, start: end.start, end: end.start + 1 });
    if (!isInside) changed.set(end, { ...end, start: end.start + 1 });
  }
  return spans.map((span) => changed.get(span) ?? span);
}

/** Hibernate records a commit as an inner span, and neither the start of a transaction nor a rollback. */
const HIBERNATE: Dialect = {
  write: (spans) =>
    flushedAtCommit(spans, true).flatMap((span) => {
      if (textOf(span) === 'COMMIT') return { ...span, kind: 'internal', name: 'Transaction.commit', attributes: {} };
      if (!isSql(span)) return span;
      return isControl(span)
        ? []
        : { ...span, attributes: { 'db.system': 'postgresql', 'db.statement': textOf(span) } };
    }),
  reference: (spans) => flushedAtCommit(spans, false),
  records: (spans) =>
    lacksCompensation(spans) &&
    [...transactionsOf(spans)].every(
      ([begin, end]) =>
        textOf(end) === 'COMMIT' &&
        !spans.some(
          (span) => span.kind === 'client' && span.end > begin.start && span.end < end.end && !hasSucceeded(span),
        ),
    ),
};

function hasSucceeded({ error, attributes }: RecordedSpan): boolean {
  return error === undefined && (attributes['url.full'] === undefined || 'http.response.status_code' in attributes);
}

/** A gateway is in front of the program. The span of its handler is a sibling of its call, or else the parent. */
function behindGateway([root, ...others]: Spans, isSibling: boolean): Spans {
  const { start, end, attributes } = root!;
  const at = (margin: number) => ({ service: 'gateway', start: start - margin, end: end + margin });
  const failure = root!.error === undefined ? {} : { error: '' };
  const server = { ...at(3), ...failure, id: 'f'.repeat(16), parent: undefined, name: root!.name, attributes };
  const handler = {
    ...at(2),
    id: 'e'.repeat(16),
    parent: server.id,
    name: 'FilteringWebHandler.handle',
    attributes: {},
  };
  const call = { ...server, ...at(1), id: 'd'.repeat(16), parent: isSibling ? server.id : handler.id };
  return [
    { ...server, kind: 'server' },
    { ...handler, kind: 'internal' },
    { ...call, kind: 'client' },
    { ...root!, parent: call.id },
    ...others,
  ];
}

/** A job that throws has an event, and no status. */
function bullMqJob(span: RecordedSpan): RecordedSpan {
  const { error, ...rest } = span;
  const queue = String(span.attributes['messaging.destination.name']);
  const attributes = { ...without(span, /^messaging/), 'bullmq.queue.name': queue };
  if (span.kind !== 'consumer') return span.kind === 'producer' ? { ...span, attributes } : span;
  const name = error === undefined ? 'job completed' : 'job failed';
  return { ...rest, attributes, events: [{ name, at: span.end, fields: { 'bullmq.job.failed.reason': error ?? '' } }] };
}

const DOCTRINE_STEPS = splitStatements({
  control: { BEGIN: 'Doctrine::beginTransaction', COMMIT: 'Doctrine::commit', ROLLBACK: 'Doctrine::rollBack' },
  prepare: 'Doctrine::prepare',
  execute: 'Doctrine::execute',
  links: true,
});

/** The BEGIN has no statement, and the adapter records a comment in place of the end. */
function prisma7Spans(span: RecordedSpan): Spans {
  if (!isSql(span)) return [span];
  const query = { ...span, name: 'prisma:client:db_query', scope: 'prisma' };
  if (!isControl(span)) return [query];
  const edge = textOf(span) === 'BEGIN' ? 'start' : textOf(span).toLowerCase();
  const outer = { ...query, kind: 'internal', name: `prisma:client:${edge}_transaction`, attributes: {} } as const;
  const attributes = {
    ...span.attributes,
    'db.query.text': `-- Implicit "${textOf(span)}" query via underlying driver`,
  };
  return edge === 'start' ? [outer] : [{ ...query, id: idBeside(span, 'b'), parent: span.id, attributes }, outer];
}

export const DIALECTS: Readonly<Record<string, Dialect>> = {
  Micrometer: micrometer(false),
  'Micrometer with nested statements': micrometer(true),
  Hibernate: HIBERNATE,
  'Spring Cloud Gateway': {
    write: (spans) => behindGateway(spans, true),
    reference: (spans) => behindGateway(spans, false),
  },
  PDO: splitStatements({
    control: { BEGIN: 'PDO::beginTransaction', COMMIT: 'PDO::commit', ROLLBACK: 'PDO::rollBack' },
    prepare: 'PDO::prepare',
    execute: 'PDOStatement::execute',
    fetch: 'PDOStatement::fetchAll',
    links: true,
  }),
  mysqli: splitStatements({
    control: { BEGIN: 'mysqli_begin_transaction', COMMIT: 'mysqli::commit', ROLLBACK: 'mysqli_rollback' },
    prepare: 'mysqli::prepare',
    execute: 'mysqli_stmt::execute',
  }),
  Doctrine: {
    write: (spans) =>
      DOCTRINE_STEPS.write(spans).map((span) => {
        if (!isSql(span)) return span;
        const operation = { 'db.operation.name': span.name.replace('Doctrine::', '').toLowerCase() };
        const attributes = { ...without(span, /^db\.system/), ...operation };
        return { ...span, attributes, scope: 'io.opentelemetry.contrib.php.doctrine' };
      }),
    reference: (spans) =>
      spans.map((span) =>
        isSql(span) ? { ...span, attributes: { ...span.attributes, 'db.system.name': 'sql' } } : span,
      ),
  },
  otelsql: splitStatements({
    control: { BEGIN: 'sql.conn.begin_tx', COMMIT: 'sql.tx.commit', ROLLBACK: 'sql.tx.rollback' },
    prepare: 'sql.conn.prepare',
    execute: 'sql.stmt.query',
    fetch: 'sql.rows',
  }),
  'EF Core': {
    write: (spans) =>
      spans.flatMap((span) => {
        if (!isSql(span)) return span;
        const scope = 'OpenTelemetry.Instrumentation.EntityFrameworkCore';
        const driver = { ...span, id: idBeside(span, 'b'), parent: span.id, name: 'postgresql', scope: 'Npgsql' };
        return isControl(span) ? [] : [{ ...span, name: 'shop', scope }, driver];
      }),
    reference: (spans) => spans.filter((span) => !isControl(span)),
  },
  Prisma: {
    write: (spans) =>
      spans.flatMap((span) => {
        if (!isSql(span)) return span;
        const { id, parent, service, start } = span;
        const wait = { id: `b${id.slice(1)}`, parent, service, start, end: start, attributes: SYSTEM };
        const query = { ...span, name: 'prisma:engine:db_query' };
        return /^(?:BEGIN|SELECT)/.test(textOf(span))
          ? [{ ...wait, kind: 'internal', name: 'prisma:engine:connection' }, query]
          : query;
      }),
  },
  'Prisma 7': { write: (spans) => spans.flatMap(prisma7Spans) },
  BullMQ: { write: (spans) => spans.map(bullMqJob) },
};
