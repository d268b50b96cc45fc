/** Runs a program in virtual time, and returns its spans with the truth about them. Times are in milliseconds. */
import type { Call, Leaf, Message, OnError, Parallel, Program, Spelling, Statement, Task } from './program';
import { OVERHEAD_MS, createRecorder } from './recorder';
import type { RecordedSpan, Recorder } from './recorder';

export interface Execution {
  /** The root is first. */
  readonly spans: readonly RecordedSpan[];
  /** The planted leaf and its spans, of which a retry makes several. Undefined if it never ran. */
  readonly planted: { readonly leaf: Leaf; readonly spans: readonly RecordedSpan[] } | undefined;
  /** True if the planted failure made the request fail. No other failure does. */
  readonly hasFailed: boolean;
  /** Each attempt of a call between two services, in the order of the program. `server` is the span of its handler. */
  readonly calls: readonly { readonly from: string; readonly name: string; readonly server: RecordedSpan }[];
  /** The server spans of the cancelled requests. */
  readonly cancelled: readonly RecordedSpan[];
  /** The inserts of the transactions that were rolled back. */
  readonly rolledBack: readonly RecordedSpan[];
}

/** The words that identify the planted reason, at the start or at the end of its message. */
export const REASON = 'quota zq7 exceeded';
export const HANDLED_REASON = 'connect ECONNREFUSED 10.0.0.7:6379';
const FILLER = [
  'while the worker was applying batch 4471 of the nightly settlement for the region eu-central',
  'Detail: the operation was attempted with the default policy, and the policy allows no further attempt',
  'Hint: see the log of the server for the statement and its parameters',
  'Request ID: 4QH9V1C0B8R5T3M6; Extended Request ID: c2V0dGxlbWVudC1iYXRjaC00NDcx',
].join('; ');
const MESSAGES = { 'reason-first': `${REASON}: ${FILLER}`, 'reason-last': `${FILLER}: ${REASON}`, bare: '' };
const BACKOFF_MS = 10;
/** A server works this long after the statements of a cancelled request. */
const CANCELLED_TAIL_MS = 5;
const MAX_POLLS = 4;

/** The end of a statement. `error` is the message of what it throws, and is empty for a status. */
interface Result {
  readonly end: number;
  readonly error?: string | undefined;
}

export function interpret({ spelling, body, onError }: Program): Execution {
  const { recorder, serve, truth } = createInterpreter(spelling);
  const root = recorder.request(undefined, { service: 'web', name: 'checkout', method: 'POST' }, 0);
  const { end, error } = serve({ name: 'checkout', body }, onError, root.server);
  root.respond(end, error === undefined ? 200 : 500, error);
  return { spans: recorder.spans, hasFailed: error !== undefined, ...truth() };
}

export interface Interpreter {
  readonly recorder: Recorder;
  /** Records a statement of 3 ms. */
  query(parent: RecordedSpan, text: string, at: number): RecordedSpan;
  runAll(statements: readonly Statement[], parent: RecordedSpan, at: number): Result;
  serve(block: { name: string; body: readonly Statement[] }, policy: OnError, server: RecordedSpan): Result;
  /** The truth about the statements that have run. */
  truth(): Omit<Execution, 'spans' | 'hasFailed'>;
}

export function createInterpreter(spelling: Spelling): Interpreter {
  const recorder = createRecorder(spelling);
  const { start, request } = recorder;
  const calls: Execution['calls'][number][] = [];
  const [cancelled, rolledBack]: [RecordedSpan[], RecordedSpan[]] = [[], []];
  let planted: { leaf: Leaf; spans: RecordedSpan[] } | undefined;

  function finish(span: RecordedSpan, { end, error }: Result): Result {
    span.end = end;
    if (error !== undefined) span.error = error;
    return { end, error };
  }

  function query(parent: RecordedSpan, text: string, at: number, system = 'postgresql'): RecordedSpan {
    const keys = spelling.calls === 'old-http' ? ['db.system', 'db.statement'] : ['db.system.name', 'db.query.text'];
    const attributes = { [keys[0]!]: system, [keys[1]!]: text };
    return start(parent, text.split(' ')[0]!, at, { kind: 'client', attributes, end: at + 3 });
  }

  function runLeaf(leaf: Leaf, parent: RecordedSpan, at: number): Result {
    const { kind, name, ms, planted: fact } = leaf;
    const span = kind === 'query' ? query(parent, `SELECT * FROM ${name}`, at) : start(parent, `compute ${name}`, at);
    if (fact !== undefined) (planted ??= { leaf, spans: [] }).spans.push(span);
    return finish(span, { end: at + ms, error: fact === undefined || fact === 'slow' ? undefined : MESSAGES[fact] });
  }

  function runHandledError(name: string, parent: RecordedSpan, at: number): Result {
    const { end } = finish(query(parent, `GET ${name}`, at, 'redis'), { end: at + 2, error: HANDLED_REASON });
    return { end: query(parent, `SELECT * FROM ${name}`, end + OVERHEAD_MS).end };
  }

  function runAll(statements: readonly Statement[], parent: RecordedSpan, at: number): Result {
    let result: Result = { end: at };
    for (const statement of statements) {
      result = run(statement, parent, result.end + OVERHEAD_MS);
      if (result.error !== undefined) break;
    }
    return { ...result, end: result.end + OVERHEAD_MS };
  }

  /** Runs statements in a span, and handles their error. */
  function guard(block: { name: string; body: readonly Statement[] }, policy: OnError, span: RecordedSpan): Result {
    const { end, error } = runAll(block.body, span, span.start);
    if (error === undefined || policy === 'recover') return { end };
    if (policy === 'status') return { end, error: '' };
    if (policy === 'compensate')
      return { end: query(span, `UPDATE ${block.name} SET state = $1`, end).end + OVERHEAD_MS, error: '' };
    return { end, error: spelling.wrapsErrors && error !== '' ? `cannot run ${block.name}: ${error}` : error };
  }

  function serve(block: { name: string; body: readonly Statement[] }, policy: OnError, server: RecordedSpan): Result {
    if (!spelling.hasHandlerSpans) return guard(block, policy, server);
    const handler = start(server, `handle ${block.name}`, server.start + OVERHEAD_MS);
    const { end, error } = guard(block, policy, handler);
    // A handler that returns a status throws nothing, so its own span has no error.
    finish(handler, { end, error: policy === 'rethrow' ? error : undefined });
    return { end: end + OVERHEAD_MS, error };
  }

  /** Returns the time at which the caller sends the request again. */
  function runCancelled(call: Call, parent: RecordedSpan, at: number): number {
    if (spelling.calls !== 'http' && spelling.calls !== 'old-http') return at;
    const { server, cancel } = request(parent, call, at);
    const { end, error } = serve(call, call.onError, server);
    const cancelledAt = server.start + OVERHEAD_MS;
    cancel!(cancelledAt, end + CANCELLED_TAIL_MS, error === undefined ? 200 : 500);
    cancelled.push(server);
    return cancelledAt + BACKOFF_MS;
  }

  function runTransaction(
    block: Extract<Statement, { kind: 'transaction' }>,
    parent: RecordedSpan,
    at: number,
  ): Result {
    const control = (text: string, from: number): number => (block.isRecorded ? query(parent, text, from).end : from);
    const insert = query(parent, `INSERT INTO ${block.name} VALUES ($1)`, control('BEGIN', at) + OVERHEAD_MS);
    const { end, error } = runAll(block.body, parent, insert.end);
    if (error !== undefined) rolledBack.push(insert);
    return { end: control(error === undefined ? 'COMMIT' : 'ROLLBACK', end), error };
  }

  function runCall(call: Call, parent: RecordedSpan, at: number): Result {
    const { attempts, rejections } = call.retry ?? { attempts: 1, rejections: 0 };
    for (let attempt = 1, from = call.isCancelledOnce === true ? runCancelled(call, parent, at) : at; ; attempt++) {
      const { server, respond } = request(parent, call, from);
      calls.push({ from: parent.service, name: call.name, server });
      const isRejected = attempt <= rejections;
      const { end, error } = isRejected ? { end: server.start + 1, error: '' } : serve(call, call.onError, server);
      const respondedAt = respond(end, error === undefined ? 200 : isRejected ? 503 : 500, error);
      if (error === undefined) return { end: respondedAt };
      if (attempt === attempts) return { end: respondedAt, error: spelling.calls === 'grpc' ? error : '' };
      from = respondedAt + BACKOFF_MS;
    }
  }

  function runParallel({ body: branches, failsFast }: Parallel, parent: RecordedSpan, at: number): Result {
    const results = branches.map((branch) => run(branch, parent, at));
    const failure = results.find(({ error }) => error !== undefined);
    if (failsFast && failure !== undefined) return failure;
    return { end: Math.max(at, ...results.map(({ end }) => end)), error: failure?.error };
  }

  function runTask(task: Task, parent: RecordedSpan, at: number): Result {
    const submit = start(parent, `submit ${task.name}`, at, { end: at + 2 * OVERHEAD_MS });
    const worker = start(submit, `task ${task.name}`, at + OVERHEAD_MS);
    const { end, error } = finish(worker, guard(task, 'rethrow', worker));
    const [from, until] = [submit.end + OVERHEAD_MS, Math.max(end, submit.end) + 2 * OVERHEAD_MS];
    if (task.wait === 'span') finish(start(parent, `result ${task.name}`, from), { end: until, error });
    const pollMs = (until - from) / MAX_POLLS;
    for (let poll = 0; task.wait === 'poll' && poll < MAX_POLLS; poll++)
      start(parent, `next ${task.name}`, from + poll * pollMs, { end: from + (poll + 1) * pollMs });
    return { end: until, error };
  }

  function runMessage(message: Message, parent: RecordedSpan, at: number): Result {
    const { name, service, queueMs } = message;
    const attributes = { 'messaging.system': 'kafka', 'messaging.destination.name': name };
    const producer = start(parent, `send ${name}`, at, { kind: 'producer', attributes, end: at + 1 });
    const consumer = start(producer, `process ${name}`, at + 1 + queueMs, { kind: 'consumer', service, attributes });
    finish(consumer, guard(message, 'rethrow', consumer));
    return { end: producer.end };
  }

  function run(statement: Statement, parent: RecordedSpan, at: number): Result {
    switch (statement.kind) {
      case 'query':
      case 'compute':
        return runLeaf(statement, parent, at);
      case 'handled': {
        if (!statement.hasOwnSpan) return runHandledError(statement.name, parent, at);
        const span = start(parent, `load ${statement.name}`, at);
        return finish(span, { end: runHandledError(statement.name, span, at + OVERHEAD_MS).end + OVERHEAD_MS });
      }
      case 'inner': {
        const span = start(parent, `step ${statement.name}`, at);
        return finish(span, guard(statement, statement.onError, span));
      }
      case 'detached': {
        const span = start(parent, `background ${statement.name}`, at);
        finish(span, guard(statement, 'rethrow', span));
        return { end: at };
      }
      case 'call':
        return runCall(statement, parent, at);
      case 'transaction':
        return runTransaction(statement, parent, at);
      case 'parallel':
        return runParallel(statement, parent, at);
      case 'task':
        return runTask(statement, parent, at);
      case 'message':
        return runMessage(statement, parent, at);
    }
  }

  return { recorder, query, runAll, serve, truth: () => ({ planted, calls, cancelled, rolledBack }) };
}
