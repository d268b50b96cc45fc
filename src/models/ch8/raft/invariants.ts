/** The five properties of figure 3, which Raft guarantees at all times. */
import type { Plain } from '../../../base/plain';
import type { Invariant } from '../../../kernel/api/model';
import { KIND } from '../../../kernel/event';
import type { EventDetails } from '../../../kernel/event';
import type { EventLog } from '../../../kernel/log';
import { safety } from './history';

type Decision = { readonly index: number; readonly term: number; readonly command: Plain };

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
    missingWork: ({ log }) => (commitsEarlierEntry(log) ? undefined : 'no new leader completes an undecided operation'),
  },
];

/** Whether a client's entry is first committed in a later term than its own (§5.4.2). */
function commitsEarlierEntry(log: EventLog): boolean {
  const terms = new Map<number, number>();
  const committed = new Set<number>();
  for (let event = 0; event < log.length; event++) {
    const node = log.node[event]!;
    if (log.kind[event] === KIND.state) {
      const { currentTerm } = (log.detail(event) as EventDetails['state']).set;
      if (typeof currentTerm === 'number') terms.set(node, currentTerm);
    } else if (log.kind[event] === KIND.decide) {
      const { index, term, command } = (log.detail(event) as EventDetails['decide']).value as Decision;
      if (command !== null && !committed.has(index) && term < terms.get(node)!) return true;
      committed.add(index);
    }
  }
  return false;
}
