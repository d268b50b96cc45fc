/** The subsections of the book that have no lesson, because Faultline has no run for them. */

/** The topics by the id of their chapter. They must not quote the book's headings. */
export const TOPICS_WITHOUT_LESSON: ReadonlyMap<string, readonly string[]> = new Map([
  ['ch5', ['adding a follower', 'transactions as a remedy for replication lag']],
  ['ch6', ['replicated partitions', 'automatic or manual rebalancing', 'parallel queries']],
  ['ch8', ['supercomputers', 'synchronous networks']],
  ['ch9', ['the overview of consistency guarantees', 'three-phase commit']],
]);
