/** Parameters, messages and node states of chain replication. */
import { indexBy } from '../../../base/structures/list-index';
import type { ParamValues } from '../../../kernel/api/model';
import type { Context, EmptyBody } from '../../../kernel/api/process';
import type { Calls } from '../../parts/calls';

export const params = {
  answers: {
    type: 'choice',
    default: 'tail',
    choices: ['tail', 'head'],
    summary:
      'The server that acknowledges a write: the tail, after all servers have applied it, or the head on receipt, ' +
      'which is unsafe.',
  },
  resend: {
    type: 'boolean',
    default: true,
    summary: 'Whether the predecessor of a failed server resends the updates that the successor lacks.',
  },
  update: {
    type: 'duration',
    default: 50_000,
    min: 0,
    max: 3_600_000_000,
    summary: 'The processing time of an update at the head.',
  },
  forward: {
    type: 'duration',
    default: 20_000,
    min: 0,
    max: 3_600_000_000,
    summary: 'The processing time of an update at each later server.',
  },
  query: {
    type: 'duration',
    default: 5_000,
    min: 0,
    max: 3_600_000_000,
    summary: 'The processing time of a read at the tail.',
  },
  detect: {
    type: 'duration',
    default: 500_000,
    min: 5,
    max: 3_600_000_000,
    summary: 'How long the master waits for a response before it removes a server from the chain.',
  },
  timeout: {
    type: 'duration',
    default: 2_000_000,
    min: 1,
    max: 3_600_000_000,
    summary: 'How long a client waits for a response before it retries.',
  },
  retries: { type: 'integer', default: 3, min: 0, max: 100, summary: 'The maximum number of retries of a request.' },
} as const;
export type Params = ParamValues<typeof params>;

/** An update. `request` is the id of the client's operation. */
export type Entry = { readonly request: number; readonly client: string; readonly value: string };

export const byRequest = indexBy((entry: Entry) => entry.request);

export type Operations = { write: { readonly value: string }; read: EmptyBody };

export type Messages = {
  Update: { readonly id: number; readonly value: string };
  Query: { readonly id: number };
  Done: { readonly id: number };
  Reply: { readonly id: number; readonly value: string | null };
  Forward: Entry & { readonly number: number };
  Ack: { readonly number: number };
  Again: { readonly request: number; readonly client: string };
  Ping: EmptyBody;
  Pong: EmptyBody;
  BecomeHead: EmptyBody;
  BecomeTail: EmptyBody;
  NewPredecessor: { readonly server: string };
  LastReceived: { readonly number: number };
  NewSuccessor: { readonly server: string; readonly after: number };
  GetChain: EmptyBody;
  Chain: { readonly head?: string; readonly tail?: string };
};

export type ServerState = {
  readonly place: 'head' | 'middle' | 'tail' | 'alone' | 'out';
  /** Predecessor and successor; empty at the head and at the tail. */
  readonly before: string;
  readonly after: string;
  readonly history: readonly Entry[];
  /** Number of updates that the tail has acknowledged. The rest of the history is the paper's list Sent. */
  readonly acked: number;
  /** Updates that were received and are not applied yet, oldest first. */
  readonly queue: readonly Entry[];
};
export type ServerContext = Context<ServerState, Params, Messages>;

export type MasterState = {
  readonly chain: readonly string[];
  readonly heardUs: { readonly [server: string]: number };
};
export type MasterContext = Context<MasterState, Params, Messages>;

export type ClientState = {
  readonly waiting: Calls<Messages, 'Update' | 'Query'>;
  readonly head: string;
  readonly tail: string;
};
export type ClientContext = Context<ClientState, Params, Messages>;
