/** The five properties of figure 3, which Raft guarantees at all times. */
import type { Invariant } from '../../../kernel/api/model';
import { safety } from './history';

export const invariants: readonly Invariant[] = [
  {
    id: 'election-safety',
    summary: 'Election Safety: at most one leader is elected in a given term (§5.2).',
    held: 'no term has two leaders',
    failure: 'a term has two leaders',
    see: 'ch8/consensus#leader-election',
    when: 'always',
    check: (view) => view.observe(safety).violations.electionSafety,
  },
  {
    id: 'leader-append-only',
    summary: 'Leader Append-Only: a leader never overwrites or deletes entries in its log, it only appends (§5.3).',
    failure: 'a leader overwrites or deletes its own entries',
    see: 'ch8/consensus#log-replication-and-failover',
    when: 'always',
    check: (view) => view.observe(safety).violations.leaderAppendOnly,
  },
  {
    id: 'log-matching',
    summary: 'Log Matching: two logs with an entry of the same index and term are identical up to that index (§5.3).',
    failure: 'two logs disagree despite a matching index and term',
    see: 'ch8/consensus#log-replication-and-failover',
    when: 'always',
    check: (view) => view.observe(safety).violations.logMatching,
  },
  {
    id: 'leader-completeness',
    summary:
      'Leader Completeness: an entry committed in a term is in the logs of the leaders of all later terms (§5.4).',
    held: 'no new leader lacks a committed entry',
    failure: 'a leader lacks a committed entry',
    see: 'ch8/consensus#log-replication-and-failover',
    when: 'always',
    check: (view) => view.observe(safety).violations.leaderCompleteness,
  },
  {
    id: 'state-machine-safety',
    summary: 'State Machine Safety: no two servers apply different entries at the same index (§5.4.3).',
    held: 'no two servers apply different entries at one log position',
    failure: 'different entries are applied at one index',
    see: 'ch8/consensus#log-replication-and-failover',
    when: 'always',
    check: (view) => view.observe(safety).violations.stateMachineSafety,
  },
];
