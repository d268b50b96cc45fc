/** Parameters, messages, tagged values and quorum rules, shared by clients and replicas. */
import type { ParamValues } from '../../../kernel/api/model';
import { isNewer } from '../../parts/tags';
import type { Tag } from '../../parts/tags';

export const params = {
  rule: {
    type: 'choice',
    default: 'majority',
    choices: ['majority', 'masking', 'all-alive'],
    summary:
      'The quorum rule. `majority`: more than half of the replicas. `masking`: enough replicas to outvote f Byzantine replicas. `all-alive`: all replicas that respond within `bound`; the others are assumed to have crashed.',
  },
  f: {
    type: 'integer',
    default: 1,
    min: 0,
    max: 3,
    summary: 'With `masking`: the number of Byzantine replicas to tolerate. This needs 4f + 1 replicas.',
  },
  bound: {
    type: 'duration',
    default: 25_000,
    min: 1,
    max: 3_600_000_000,
    summary: 'With `all-alive`: the assumed upper bound on the round-trip time.',
  },
  retry: {
    type: 'duration',
    default: 100_000,
    min: 1,
    max: 3_600_000_000,
    summary: 'The delay before a client retries the replicas that have not responded. It doubles with each retry.',
  },
  storage: {
    type: 'choice',
    default: 'synced',
    choices: ['synced', 'memory'],
    summary: 'Where a replica stores its value: on disk, synced before the acknowledgement, or only in memory.',
  },
  writeBack: {
    type: 'boolean',
    default: true,
    summary: 'Whether a read writes its result back to a quorum before it returns.',
  },
} as const;
export type Params = ParamValues<typeof params>;

/** A value with the tag of the write that stored it. */
export type Tagged = { readonly tag: Tag; readonly value: number | null };

/** `request` is the client's number for the phase; a response repeats it. */
export type Messages = {
  Query: { readonly request: number };
  Answer: Tagged & { readonly request: number };
  Store: Tagged & { readonly request: number };
  Ack: { readonly request: number };
};

export const INITIAL_VALUE: Tagged = { value: null, tag: { count: 0, by: '' } };

function isSameTagged(a: Tagged, b: Tagged): boolean {
  return a.tag.count === b.tag.count && a.tag.by === b.tag.by && a.value === b.value;
}

/**
 * Returns the number of responses that a client needs from n replicas. Two majorities share one replica. Two masking
 * quorums share 2f + 1, of which f + 1 are correct (Malkhi and Reiter on masking quorum systems).
 */
export function quorumSize(n: number, { rule, f }: Params): number {
  switch (rule) {
    case 'majority':
      return Math.floor(n / 2) + 1;
    case 'masking':
      return Math.min(n, Math.ceil((n + 2 * f + 1) / 2));
    case 'all-alive':
      return n;
  }
}

/**
 * Returns the newest value in the responses to a query; with `masking`, the newest that f + 1 replicas report. Returns
 * undefined if the responses of the n replicas do not rule out that a newer write has completed.
 */
export function selectNewest(answers: readonly Tagged[], n: number, params: Params): Tagged | undefined {
  const { rule, f } = params;
  const minReports = rule === 'masking' ? f + 1 : 1;
  let newest: Tagged | undefined;
  for (const answer of answers) {
    const isConfirmed = answers.filter((other) => isSameTagged(other, answer)).length >= minReports;
    if (isConfirmed && (newest === undefined || isNewer(answer.tag, newest.tag))) newest = answer;
  }
  if (newest === undefined || rule !== 'masking') return newest;
  const { tag } = newest;
  const newer = answers.filter((other) => isNewer(other.tag, tag)).length;
  // A completed write is in f + 1 responses of any quorum, so the read may discard the responses beyond a quorum.
  const surplus = Math.max(0, answers.length - quorumSize(n, params));
  return newer - surplus > f ? undefined : newest;
}

/** Returns the count that a new tag must exceed. `masking` skips the f highest counts, which may be forged. */
export function highestCount(answers: readonly Tagged[], { rule, f }: Params): number {
  const counts = answers.map(({ tag }) => tag.count).sort((a, b) => b - a);
  return counts[rule === 'masking' ? Math.min(f, counts.length - 1) : 0] ?? 0;
}
