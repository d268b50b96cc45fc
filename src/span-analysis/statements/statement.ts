/** What the text of a database statement shows about its effect. */

/**
 * The effects that a second execution of an operation can have, most severe first.
 * - `adds`: an unconditional SQL insert, or an increment.
 * - `sends`: a message.
 * - `unreadable`: the statement is missing, truncated or not recognized.
 * - `may-add`: a recognized write whose effect depends on data that the span lacks.
 * - `conditional`: a write that its key, value or condition may make idempotent.
 */
export const REPETITIONS = ['adds', 'sends', 'unreadable', 'may-add', 'conditional'] as const;
export type Repetition = (typeof REPETITIONS)[number];

type TransactionControl = 'begin' | 'commit' | 'rollback' | 'savepoint' | 'rollback-to';

export interface Statement {
  /** `acquire` takes a connection from a pool. */
  readonly kind: 'write' | 'key-value' | 'unknown' | 'harmless' | 'acquire' | TransactionControl;
  /** Set if the statement may write. */
  readonly repetition?: Repetition;
  /** The table of an insert, and that of a delete. */
  readonly insertsInto?: string | undefined;
  readonly deletesFrom?: string | undefined;
  /** The columns that an UPDATE assigns, and the words of its condition, each as `table.name`. */
  readonly assigns?: readonly string[];
  readonly tests?: readonly string[];
  /** True for an update that cannot overwrite a concurrent one: a compare-and-set, or one that reads its own values. */
  readonly isAtomic?: boolean;
  /** The name of the savepoint. */
  readonly savepoint?: string | undefined;
}

export const HARMLESS: Statement = { kind: 'harmless' };
export const UNKNOWN: Statement = { kind: 'unknown', repetition: 'unreadable' };
