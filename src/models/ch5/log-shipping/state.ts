/** Parameters, messages and node states of log shipping. */
import type { ParamValues } from '../../../kernel/api/model';
import type { Context, EmptyBody } from '../../../kernel/api/process';
import type { Calls } from '../../parts/calls';

const HOUR = 3_600_000_000;
const duration = (ms: number, summary: string) =>
  ({ type: 'duration', default: ms * 1000, min: 0, max: HOUR, summary }) as const;

export const params = {
  commit: {
    type: 'choice',
    default: 'on',
    choices: ['off', 'local', 'remote_write', 'on', 'remote_apply'],
    summary:
      'The commit level (synchronous_commit). A commit waits for nothing, for the primary’s flush, or also until ' +
      'standbys have written, flushed or applied it.',
  },
  waitFor: {
    type: 'integer',
    default: 1,
    min: 0,
    max: 16,
    summary: 'The number of standbys that a commit waits for: none (asynchronous), some (semi-synchronous) or all.',
  },
  flush: duration(5, 'The duration of a log flush on the primary.'),
  standbyWrite: duration(2, 'The time that a standby needs to write received entries to its page cache.'),
  standbyFlush: duration(5, 'The duration of a log flush on a standby.'),
  apply: duration(3, 'The time that a standby needs to apply one entry and make it visible.'),
  walWriterDelay: duration(200, 'With `commit: off`: the maximum delay before the log is flushed.'),
  keep: {
    type: 'integer',
    default: 1000,
    min: 0,
    max: 1_000_000,
    summary: 'The number of log entries that the primary retains for lagging standbys (wal_keep_size).',
  },
  timeout: {
    type: 'duration',
    default: 1_000_000,
    min: 1,
    max: HOUR,
    summary: 'The client’s request timeout.',
  },
} as const;
export type Params = ParamValues<typeof params>;

export type Operations = { write: { readonly value: string }; read: { readonly from: string } };

export type Messages = {
  Write: { readonly id: number; readonly value: string };
  Ok: { readonly id: number };
  Read: { readonly id: number };
  Value: { readonly id: number; readonly value: string | null };
  Wal: { readonly from: number; readonly entries: readonly Entry[] };
  Progress: { readonly written: number; readonly flushed: number; readonly applied: number };
  /** `flushed` and `applied` are omitted if the standby has applied its whole log. */
  Start: { readonly after: number; readonly flushed?: number; readonly applied?: number };
  TooOld: EmptyBody;
};

export type ClientState = { readonly waiting: Calls<Messages, 'Write' | 'Read'> };

/** A log entry. `write` is the id of the client's operation. */
export type Entry = { readonly write: number; readonly value: string };

/** The log positions that a standby last reported, and the last position that was sent to it. */
type StandbyProgress = Messages['Progress'] & { readonly sent: number };

export type DatabaseState = {
  /** The role is stored in the configuration, so it survives a crash. */
  readonly role: 'primary' | 'standby';
  readonly log: readonly Entry[];
  /** Last log position that is on disk, and last one that is visible to readers. */
  readonly flushed: number;
  readonly applied: number;
  readonly busy: '' | 'writing' | 'flushing';
  /** Primary only: the unacknowledged commits, and the progress of each standby. */
  readonly waiting: readonly { readonly client: string; readonly write: number; readonly position: number }[];
  readonly standbys: { readonly [name: string]: StandbyProgress };
  /** Standby only: entries that were received and are not written yet. */
  readonly received?: readonly Entry[];
  /** Standby only: the primary has already deleted log entries that this standby needs. */
  readonly outdated?: boolean;
};
export type DatabaseContext = Context<DatabaseState, Params, Messages>;

/** Name of the write-ahead log file. */
export const WAL = 'wal';
