/**
 * What a span says, in the same terms for every library. The analyses read these facts, and no attribute.
 * `dialects.ts` has the names that each library writes, `read-facts.ts` applies them to one span, and `join-facts.ts`
 * completes the spans that record one statement together.
 */
import type { SpanError } from '../../trace/span-report/explanation';

export interface SpanFacts {
  readonly part: Part | undefined;
  /** The name of the part that the analyses use, if the span's own name describes more than that. */
  readonly alias: string | undefined;
  readonly result: Result;
  /** The reason of a failed span, without its log records. */
  readonly error: SpanError | undefined;
  /** Set for a span with a method, a route or a URL. */
  readonly http: HttpFacts | undefined;
  readonly rpc: RpcFacts | undefined;
  /** Set for a span with a statement or a database system. */
  readonly db: DatabaseFacts | undefined;
  readonly message: MessageFacts | undefined;
  readonly agent: AgentFacts | undefined;
  /** The peer as `host:port`, or `host` if the port is not recorded. A server span has none. */
  readonly address: string | undefined;
  /** The service that the span names as its peer. */
  readonly peerService: string | undefined;
  /** A name for the peer of a call that has no span of its own, or else its address. */
  readonly peer: string | undefined;
  /** The peer as the span has it. It is set if the rest of the recording has changed `peer`; see `peer-names.ts`. */
  readonly recordedPeer?: string | undefined;
  /** The database with its address, if the recording has several servers of that database. */
  readonly serverName?: string | undefined;
  /** The name of the instrumentation, or ''. */
  readonly scope: string;
  /** The name says that the span handles an error or sends the response, so it is no new work. */
  readonly isCleanup: boolean;
  /** The name or a count says that the span handles several messages or documents. */
  readonly isBatch: boolean;
  /** The recorded number of its messages. */
  readonly batchSize: number | undefined;
  /** A framework of Node.js recorded the span. */
  readonly isNodeFramework: boolean;
  /** The span ends when the connection closes, even if its handler continues. */
  readonly endsWithConnection: boolean;
}

/**
 * The part that a span has in a larger operation.
 *
 * - `prepare`, `fetch`: it belongs to a statement, but does not execute it.
 * - `execute`: it executes a prepared statement, and does not have its text.
 * - `begin`, `commit`, `rollback`: it has no statement that says so. An internal `commit` runs statements inside it.
 * - `outer-begin`, `outer-commit`, `outer-rollback`: a library starts or ends a transaction or a savepoint. The
 *   statement may have a span inside it.
 * - `pool-wait`: it waits for a connection of a pool.
 * - `connect`: it waits for a pool or opens a connection, and does not say which.
 * - `connection`: it lasts while a connection is open, beside the statements of that connection.
 * - `session`: any other call of a driver that runs no statement.
 * - `setup`: it resolves a name or opens a socket.
 * - `handler`: it waits for calls that are recorded as its siblings.
 * - `listener`: it only listens for a disconnect.
 * - `response`: it sends the response of its request, and repeats the status.
 */
export type Part =
  | 'prepare'
  | 'execute'
  | 'fetch'
  | 'begin'
  | 'commit'
  | 'rollback'
  | 'outer-begin'
  | 'outer-commit'
  | 'outer-rollback'
  | 'pool-wait'
  | 'connect'
  | 'connection'
  | 'session'
  | 'setup'
  | 'handler'
  | 'listener'
  | 'response';

export interface Result {
  /** The status is error, or the span has the error type, status code or event of a failure. */
  readonly hasFailed: boolean;
  /** The status is OK, as opposed to unset. A server error outranks it, because some libraries always set it. */
  readonly isOk: boolean;
  /** The span has the status OK, or a status of HTTP or gRPC. */
  readonly hasStatus: boolean;
  /** The span has a status, or its library would have recorded a failure. */
  readonly isRecorded: boolean;
  /** The HTTP status, or NaN. Clients record 0 or -1 if there was no response. */
  readonly httpCode: number;
  /** The status of an HTTP response, if there was one. */
  readonly httpStatus: string | undefined;
  /** The gRPC name of the status. */
  readonly rpcStatus: string | undefined;
  /** The same from the trailer of a gRPC call that is recorded as an HTTP request. */
  readonly trailerStatus: string | undefined;
  readonly rpcMessage: string | undefined;
  readonly databaseStatus: string | undefined;
  readonly errorType: string | undefined;
  readonly errorMessage: string | undefined;
  /** The class and the message of an exception, in a field that only one library has. */
  readonly thrownType: string | undefined;
  readonly thrownMessage: string | undefined;
  /** Envoy's response flags. */
  readonly proxyFlags: string | undefined;
}

export interface HttpFacts {
  readonly method: string | undefined;
  /** The template of the path. */
  readonly route: string | undefined;
  /** The path without its query string. */
  readonly path: string | undefined;
  readonly url: string | undefined;
  /** A text that is equal for requests to one path with equal query strings. */
  readonly parameters: string | undefined;
  readonly bodySize: string | undefined;
  readonly userAgent: string | undefined;
  /** The number of earlier attempts and redirects. */
  readonly resends: number;
  /** The library records the status of each response, so a call without one was cancelled. */
  readonly recordsStatus: boolean;
}

export interface RpcFacts {
  readonly system: string | undefined;
  readonly method: string | undefined;
}

export interface DatabaseFacts {
  readonly system: string | undefined;
  /** The database, or the number of a Redis database. */
  readonly namespace: string | undefined;
  readonly port: string | undefined;
  /** The statement as recorded. With `isJoined`, other spans have recorded it or imply it. */
  readonly query: string | undefined;
  readonly isJoined: boolean;
  /** Its library names the database only on the span that connects. */
  readonly sharesStore: boolean;
  /** These describe a statement whose text is missing, or is a document. */
  readonly operation: string | undefined;
  readonly collection: string | undefined;
  readonly summary: string | undefined;
  /** The time at which a `pool-wait` got its connection, if the span continues while it uses the connection. */
  readonly acquiredAt: number | undefined;
  /** The ends of transactions that are events of this span. */
  readonly transactionEnds: readonly TransactionEnd[];
}

export interface TransactionEnd {
  readonly kind: 'commit' | 'rollback';
  readonly at: number;
}

export interface MessageFacts {
  readonly system: string | undefined;
  /** The system, or else the library that has the queue. */
  readonly broker: string | undefined;
  /** The task, or else the routing key without its IDs, or else the destination. */
  readonly name: string | undefined;
  readonly destination: string | undefined;
  readonly routingKey: string | undefined;
  readonly partition: string | undefined;
  /** `send`, `receive`, `process`, `settle`, or an older name. */
  readonly operation: string | undefined;
  /** The ID of a message or a job, or else its offset. */
  readonly id: string | undefined;
  readonly isOffset: boolean;
  /** The names by which a program registers its handler. */
  readonly queue: string | undefined;
  readonly task: string | undefined;
  /** The ID of a task of a workflow. */
  readonly taskId: string | undefined;
  /** The consumer group or the subscription. */
  readonly group: string | undefined;
  /** The queue of a consumer, if that queue gives each message to only one of its consumers. */
  readonly workQueue: string | undefined;
  /** The number of this delivery, from 1, if the library records it. */
  readonly deliveryCount: number | undefined;
  /** The children of the span consume the message later, and do not respond to the sender. */
  readonly isEnqueue: boolean;
  /** The span reports the outcome of a message to its queue. */
  readonly isSettlement: boolean;
  /** The job waits for its next step, and then runs again. */
  readonly isSuspended: boolean;
}

export interface AgentFacts {
  readonly step: 'model' | 'tool' | undefined;
  readonly tool: string | undefined;
  /** The arguments of a tool call, or the address of an MCP resource. */
  readonly arguments: string | undefined;
  /** The span is a tool call of any kind of span, whose tool is its peer. */
  readonly executesTool: boolean;
  /** The name of the agent that the span invokes. */
  readonly invokes: string | undefined;
  readonly isMcp: boolean;
}
