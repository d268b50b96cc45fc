/** The columns of the table in `dialects.ts`. A dialect is data: it says what a name means, and has no rule about causes. */
import type { AgentFacts, Part } from './span-facts';

/** The values that the keys of a dialect can supply. */
export const FIELDS = [
  'status',
  'httpCode',
  'rpcCode',
  'trailerCode',
  'rpcMessage',
  'databaseCode',
  'errorType',
  'errorMessage',
  'thrownType',
  'thrownMessage',
  'proxyFlags',
  'state',
  'method',
  'route',
  'serverRoute',
  'path',
  'target',
  'url',
  'otherPath',
  'parameters',
  'bodySize',
  'userAgent',
  'resends',
  'rpcSystem',
  'rpcMethod',
  'cloudOperation',
  'system',
  'namespace',
  'databaseIndex',
  'query',
  'operation',
  'collection',
  'summary',
  'queueSystem',
  'destination',
  'queueOperation',
  'jobOperation',
  'messageId',
  'taskId',
  'task',
  'queue',
  'routingKey',
  'deliveryCount',
  'retryCount',
  'partition',
  'offset',
  'group',
  'subscription',
  'batchSize',
  'agentOperation',
  'mcpMethod',
  'agentSpanKind',
  'agentName',
  'tool',
  'otherTool',
  'toolArguments',
  'provider',
  'model',
  'peerService',
  'host',
  'port',
  'hostHeader',
  'ip',
  'ipPort',
  'scope',
] as const;
export type Field = (typeof FIELDS)[number];

/** The attributes that have each value. An earlier key outranks a later one, and an earlier dialect a later one. */
export type Keys = { readonly [field in Field]?: readonly string[] };

/**
 * A span is in a dialect if it has one of its `keys`, its `markers` or its `systems`, all of its `shortKeys`, or its
 * `scope`. It can be in several. Its `traits` then apply to the span.
 */
export interface Dialect {
  readonly name: string;
  /** The code or the specification that defines these names. */
  readonly source: string;
  /** Set it for each new dialect. Stored notes count the events that result without it (src/old-forms/span-position). */
  readonly isRecent?: true;
  readonly keys?: Keys;
  /** Keys that any program may use for something else. They count only on a span that has all of `together`. */
  readonly shortKeys?: { readonly together: readonly string[]; readonly keys: Keys; readonly unknown?: RegExp };
  readonly markers?: readonly string[];
  /** The names of its messaging or RPC system. */
  readonly systems?: readonly string[];
  readonly scope?: RegExp;
  /** The first rule of the table that matches a span applies. */
  readonly names?: readonly NameRule[];
  readonly traits?: Traits;
}

export interface NameRule {
  readonly name: RegExp;
  readonly part: Part;
  /**
   * The spans for which the rule holds. The default is all.
   *
   * - `dialect`: those that are in this dialect.
   * - `internal`: those of that kind.
   * - `database`: those with a database system or a statement.
   * - `no-statement`: those with a database system and no statement. The rule also matches their operation.
   */
  readonly among?: 'dialect' | 'internal' | 'database' | 'no-statement';
}

export interface Traits {
  /** The database system of a span that names none. */
  readonly system?: string;
  /** What it records as the peer service of a statement, in place of a service. */
  readonly peerService?: 'host' | 'namespace';
  /** Only the span that connects names the database. */
  readonly sharesStore?: true;
  /** The parts of the spans with these operations, whatever their names and statements. */
  readonly operations?: ReadonlyMap<string, Part>;
  /** The statements for which it records another text. */
  readonly statements?: ReadonlyMap<string, string>;
  /** The gRPC status that it records for a call that has none. The event `cancelled` then says how the call ended. */
  readonly missingStatus?: string;
  /** It leaves a gRPC call unmarked that got an error status without an exception. */
  readonly failsByStatus?: true;
  /** The part of each internal span that no name rule matches. */
  readonly internalPart?: Part;
  /** The meanings of its span events, and of the values of `state`. */
  readonly events?: Readonly<Record<string, 'acquired' | 'commit' | 'rollback' | 'cancelled' | Ending>>;
  readonly states?: Readonly<Record<string, 'listener' | Ending>>;
  /** The field of a `failed` event that has the reason. */
  readonly reasonField?: string;
  /** The kind of span that `failed` ends without an error status. It does not outrank a status code. */
  readonly failsSilently?: 'consumer' | 'server';
  /** A job may wait between its steps. Such a run ends neither as `failed` nor as `completed`. */
  readonly suspendsJobs?: true;
  /** The messaging system of a span that names none. */
  readonly broker?: string;
  readonly agentSteps?: Readonly<Record<string, AgentFacts['step']>>;
  /** The operations that accept a message for later processing. */
  readonly sends?: RegExp;
  /** It records the status of each HTTP response. */
  readonly recordsStatus?: true;
  /** It marks each span that fails. */
  readonly recordsFailures?: true;
  readonly isNodeFramework?: true;
  /** It ends its spans when the caller disconnects, even if the handler is still running. */
  readonly endsWithConnection?: true;
}

type Ending = 'failed' | 'completed';
