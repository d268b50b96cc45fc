/**
 * Decides the writes of an execution that has several transactions open at a time. Spans do not say which connection a
 * statement used, so any of those transactions may have it.
 */
import { keptWrites } from './transactions';
import type { KeptWrite, Query } from './transactions';

/** Like `keptWrites`, but the transactions may overlap. */
export function writesOfTransactions(queries: readonly Query[], assumedCommit: () => Query['response']): KeptWrite[] {
  const doubtful = new Set<number>();
  const merged: Query[] = [];
  /** The position in `merged` of the first open transaction, and the ends since then. */
  let [open, from, ends]: [number, number, Query[]] = [0, 0, []];
  for (const query of queries) {
    const isBegin = query.statement.kind === 'begin' && query.response === 'ok';
    if (isBegin && open++ === 0) [from, ends] = [merged.length, []];
    merged.push(query);
    if (open === 0 || !isEnd(query)) continue;
    ends.push(query);
    // A BEGIN that never ends shows no overlap, because some drivers record no COMMIT.
    if (--open === 0 && ends.length > 1) mergeTransactions(merged.splice(from), ends);
  }
  return keptWrites(merged, assumedCommit).map((write) =>
    doubtful.has(write.span) ? { ...write, doubt: 'unknown-transaction', hasCommit: false } : write,
  );

  /** Adds overlapping transactions as one, which ends with their last commit. Any later statement was rolled back. */
  function mergeTransactions(part: readonly Query[], allEnds: readonly Query[]): void {
    const commits = allEnds.filter(mayCommit);
    const last = commits.at(-1);
    const position = last === undefined ? 0 : part.indexOf(last);
    const [before, after] = [part.slice(0, position), part.slice(position)];
    if (commits.length < allEnds.length) for (const { span } of before) doubtful.add(span);
    for (const query of before) if (!isEnd(query)) merged.push(query);
    if (last !== undefined) merged.push(commits.find(({ response }) => response !== 'ok') ?? last);
    if (last === allEnds.at(-1)) return;
    merged.push(part[0]!);
    for (const query of after) if (!isEnd(query) || query === allEnds.at(-1)) merged.push(query);
  }
}

function isEnd({ statement: { kind } }: Query): boolean {
  return kind === 'commit' || kind === 'rollback';
}

function mayCommit({ statement, response }: Query): boolean {
  return statement.kind === 'commit' && response !== 'refused';
}
