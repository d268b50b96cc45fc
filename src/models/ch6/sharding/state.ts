/** Parameters, messages and node states of sharding. */
import type { ParamValues } from '../../../kernel/api/model';
import type { Context } from '../../../kernel/api/process';
import type { Range } from './placement';

export const params = {
  by: {
    type: 'choice',
    default: 'range',
    choices: ['range', 'hash', 'prefix'],
    summary:
      'The partitioning scheme: by key range, by the hash of the key, or by the hash of the key’s prefix before its first colon.',
  },
  ranges: {
    type: 'text',
    default: 'g, n, t',
    maxChars: 1000,
    summary: 'With `range`: the comma-separated boundaries between the shards. Keys are compared as text.',
  },
  data: {
    type: 'text',
    default: '',
    maxChars: 4000,
    summary: 'The initial data: key=value, key=value …',
  },
  work: {
    type: 'duration',
    default: 1_000,
    min: 0,
    max: 3_600_000_000,
    summary: 'The service time of a get or a put.',
  },
  scanWork: {
    type: 'duration',
    default: 1_000,
    min: 0,
    max: 3_600_000_000,
    summary: 'The service time of one shard’s part of a scan.',
  },
  salt: {
    type: 'integer',
    default: 0,
    min: 0,
    max: 1000,
    summary: 'The number of salted keys per key: key#0, key#1 … With 0 or 1, keys are not salted.',
  },
  splitAt: {
    type: 'integer',
    default: 0,
    min: 0,
    max: 1_000_000,
    summary:
      'With `range`: the maximum number of keys in a range. A larger range is split, and the next shard takes the upper half. 0 disables splits.',
  },
  timeout: {
    type: 'duration',
    default: 10_000_000,
    min: 1,
    max: 3_600_000_000,
    summary: 'The router’s timeout for an operation.',
  },
} as const;
export type Params = ParamValues<typeof params>;

/** `write` is the id of the operation that wrote the row; a higher id is newer. */
export type Row = { readonly key: string; readonly value: string; readonly write: number };

/**
 * A request to one shard: for one key, or for the keys from `key` up to but excluding `to`. A null `to` means no upper
 * bound.
 */
export type Part = {
  readonly type: 'Put' | 'Get' | 'Scan';
  readonly key: string;
  readonly to?: string | null;
  readonly value?: string;
};

export type Operations = {
  put: { readonly key: string; readonly value: string };
  get: { readonly key: string };
  scan: { readonly from: string; readonly to: string };
};

/** A shard adds `router` when it forwards a request. */
type ShardRequest = Omit<Part, 'type'> & { readonly id: number; readonly part: number; readonly router?: string };
export type Messages = {
  Put: ShardRequest;
  Get: ShardRequest;
  Scan: ShardRequest;
  Result: { readonly id: number; readonly part: number; readonly rows: readonly Row[] };
  Split: Handoff;
  Taken: { readonly number: number };
  /** `id` and `part` are set if the message rejects a scan. */
  Map: Range & { readonly to: string | null; readonly id?: number; readonly part?: number };
};

/** An operation in progress: its pending requests by number, the number of requests sent, and the rows received. */
export type OpenOperation = {
  readonly name: string;
  readonly waits: { readonly [part: string]: Part };
  readonly asked: number;
  readonly found: readonly Row[];
  readonly timer: number;
  /** The bounds of a scan, if the shards can return salted keys from outside them. */
  readonly bounds?: Operations['scan'];
};
export type RouterState = {
  readonly ranges: readonly Range[];
  readonly open: { readonly [operation: string]: OpenOperation };
  /** Number of shards that the last operation involved. */
  readonly asked: number;
  readonly puts: number;
};
export type RouterContext = Context<RouterState, Params, Messages>;

export type Request = Part & { readonly router: string; readonly id: number; readonly part: number };
/** The upper half of a split range, with its queued requests, in transit to another shard. */
export type Handoff = {
  readonly number: number;
  readonly from: string;
  readonly to: string | null;
  readonly rows: readonly Row[];
  readonly queue: readonly Request[];
};
export type ShardState = {
  /** Sorted by key. */
  readonly rows: readonly Row[];
  readonly ranges: readonly Range[];
  /** The current request, and the number of requests queued behind it. */
  readonly serving: string;
  readonly waiting: number;
  readonly queue: readonly Request[];
  readonly served: number;
  /** The unacknowledged split. The shard serves no requests meanwhile. */
  readonly leaving: (Handoff & { readonly shard: string }) | null;
  /** Number of the last split received, by sender. */
  readonly taken: { readonly [shard: string]: number };
  readonly splits: number;
};
export type ShardContext = Context<ShardState, Params, Messages>;
