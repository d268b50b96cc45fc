/** Pairs of topics that mean a third topic when one line names both. All strings are terms in media/topics. */

interface TopicPair {
  /** The line must name one term of each group. */
  readonly groups: readonly [readonly string[], readonly string[]];
  readonly term: string;
  /** The pair does not apply if the line is mainly about one of these. */
  readonly exceptions: readonly string[];
}

const TOPIC_PAIRS: readonly TopicPair[] = [
  {
    groups: [
      ['linearizability'],
      ['quorum reads and writes', 'quorum condition', 'strict quorum', 'leaderless replication'],
    ],
    term: 'limitations of quorums',
    exceptions: ['read write-back', 'consensus', 'Raft', 'Paxos'],
  },
  { groups: [['declared dead'], ['leader election']], term: 'stale leader', exceptions: ['failover', 'Raft', 'Paxos'] },
];

/** Returns the term that the terms of a line mean together. `terms` has the best match first. */
export function termOfPair(terms: readonly (string | undefined)[]): string | undefined {
  const isNamed = (group: readonly string[]): boolean => group.some((term) => terms.includes(term));
  return TOPIC_PAIRS.find(({ groups, exceptions }) => groups.every(isNamed) && !exceptions.includes(terms[0] ?? ''))
    ?.term;
}
