/** Parameters, messages and node states of the offline notes. */
import { indexBy } from '../../../base/structures/list-index';
import type { ParamValues } from '../../../kernel/api/model';
import type { Context } from '../../../kernel/api/process';
import type { Change, Notes } from './merge';

const duration = (seconds: number, summary: string) =>
  ({ type: 'duration', default: seconds * 1_000_000, min: 1000, max: 3_600_000_000, summary }) as const;

export const params = {
  merge: {
    type: 'choice',
    default: 'three-way',
    choices: ['last-write', 'keep-both', 'three-way'],
    summary:
      'The handling of concurrent edits: last write wins by the devices’ clocks; keep both versions of the note; ' +
      'or a three-way merge, which conflicts only within a field.',
  },
  syncEvery: duration(5, 'The interval at which a device polls for changes.'),
  retry: duration(2, 'The timeout after which a device retries a request.'),
} as const;
export type Params = ParamValues<typeof params>;

/** Maximum number of changes per message. */
export const MAX_BATCH_SIZE = 100;

export const byChangeId = indexBy((change: Change) => change.id);

type EditArgs = { readonly note: string; readonly field: string; readonly value: string };
export type Operations = {
  edit: EditArgs;
  resolve: EditArgs;
  delete: { readonly note: string };
  read: { readonly note: string };
};

/** The notes that changed up to the log position `upTo`. `more` is set if the log continues after it. */
type SyncResponse = {
  readonly accepted: readonly string[];
  readonly notes: Notes;
  readonly upTo: number;
  readonly more?: true;
};
export type Messages = {
  Push: { readonly changes: readonly Change[]; readonly since: number };
  Pushed: SyncResponse;
  Pull: { readonly since: number };
  Changes: SyncResponse;
};

export type DeviceState = {
  readonly notes: Notes;
  /** Changes that the server has not confirmed. */
  readonly unsent: readonly Change[];
  /** Position up to which the device has read the server's log. */
  readonly since: number;
  /** Number of changes made on this device. */
  readonly made: number;
  readonly waits: boolean;
  readonly offline: boolean;
};
export type DeviceContext = Context<DeviceState, Params, Messages>;

export type ServerState = {
  /** All changes, in order of arrival. */
  readonly log: readonly Change[];
  readonly notes: Notes;
  /** Unresolved conflicts, as “note: field”. */
  readonly conflicts: readonly string[];
  /** Texts that were discarded in favour of a concurrent edit. */
  readonly discarded: readonly string[];
};
