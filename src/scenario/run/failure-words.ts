/** The name and the chapter note of each failure that a checker finds in a history. */
import type { Invariant } from '../../kernel/api/model';
import type { IsolationLevel } from '../../check/isolation/isolation';
import type { Guarantee } from '../../check/sessions';

export type FailureWords = Required<Pick<Invariant, 'failure' | 'see'>>;

/** An isolation level forbids several anomalies, so its failure names none of them. */
export const FAILURE_WORDS: Readonly<Record<'linearizable' | Guarantee | IsolationLevel, FailureWords>> = {
  linearizable: { failure: 'not linearizable', see: 'ch9/linearizability' },
  'read-your-writes': {
    failure: 'a read misses the session’s own write',
    see: 'ch5/replication-lag#reading-your-own-writes',
  },
  'monotonic-reads': { failure: 'a later read returns an older value', see: 'ch5/replication-lag#monotonic-reads' },
  'monotonic-writes': { failure: 'a session’s writes are seen out of order', see: 'ch9/ordering#causal-consistency' },
  'writes-follow-reads': { failure: 'a write is seen without its cause', see: 'ch9/ordering#causal-consistency' },
  'consistent-prefix': {
    failure: 'a write is seen without an earlier write',
    see: 'ch5/several-leaders#consistent-prefix-reads',
  },
  'read-uncommitted': { failure: 'read uncommitted is violated', see: 'ch7/isolation' },
  'read-committed': { failure: 'read committed is violated', see: 'ch7/isolation' },
  snapshot: { failure: 'snapshot isolation is violated', see: 'ch7/isolation#snapshot-isolation' },
  serializable: { failure: 'not serializable', see: 'ch7/isolation#serializability' },
};
