/** Compares the executions of one request: which operations were repeated, or whether only one execution wrote. */
import { addTo } from '../../base/structures/collections';
import { bareQuery } from '../../spans/sql/normalize';
import type { RepeatedOperation, SingleWrite, Verdict } from '../../trace/span-report/explanation';
import { VERDICTS } from '../../trace/span-report/finding-kinds';
import { isKeyValueSystem } from '../../spans/key-value-commands';
import type { Coverage } from './coverage';
import { nameKey } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import type { Writes } from './writes';
import { isQuery } from './operations';

export interface Effects {
  /**
   * Returns the operations that may write and occur in at least two executions, most severe first. With `isUncertain`,
   * the executions may work for different messages or subscribers, so no verdict is certain. `attempts` also has the
   * executions whose writes were all undone.
   */
  repeatedOperations(
    executions: readonly number[],
    isUncertain?: boolean,
    attempts?: readonly number[],
  ): RepeatedOperation[];
  /** Returns the most significant write if only one execution wrote, and all operations are recognized. */
  singleWrite(executions: readonly number[]): SingleWrite | undefined;
}

/** The span of one operation in each execution that has it. */
type Runs = ReadonlyMap<number, number>;

export function effectsOf(graph: SpanGraph, writes: Writes, coverage: Coverage): Effects {
  const { facts, server, start } = graph;
  const isServed = (write: number): boolean => writes.isRequest(write) && server[write]! >= 0;
  return { repeatedOperations, singleWrite };

  function repeatedOperations(
    executions: readonly number[],
    isUncertain = false,
    attempts = executions,
  ): RepeatedOperation[] {
    const all = new Map<string, Map<number, number>>();
    /** For each operation, its committed inserts or increments by their recorded literals. */
    const certain = new Map<string, Map<string, Map<number, number>>>();
    for (const execution of executions.toSorted((a, b) => start[a]! - start[b]!)) {
      // A traced call is judged by its children.
      for (const span of writes.operations(execution).filter((each) => !isServed(each))) {
        const key = identityOf(span);
        mapAt(all, key).set(execution, span);
        if (writes.repetitionOf(span) !== 'adds' || !writes.isCommitted(span)) continue;
        mapAt(mapAt(certain, key), bareQuery(facts[span]!.db?.query ?? '')).set(execution, span);
      }
    }
    const undoneRuns = firstUndoneRuns(attempts);
    const repeated: RepeatedOperation[] = [];
    for (const [key, runs] of all) {
      if (!isRepeated(runs)) continue;
      const written = [...(certain.get(key)?.values() ?? [])].find(({ size }) => size > 1);
      const shown = written ?? runs;
      const verdict = written === undefined ? uncertainVerdict(runs) : 'written-twice';
      const write = writes.describe([...shown.values()]);
      const undone = [...(undoneRuns.get(key) ?? [])]
        .filter(([execution, span]) => !runs.has(execution) || start[span]! < start[runs.get(execution)!]!)
        .map(([, span]) => span);
      repeated.push({ ...write, executions: [...runs.keys()], runs: [...runs.values()], undone, verdict });
    }
    const severity = ({ verdict }: RepeatedOperation): number => VERDICTS[verdict].severity;
    repeated.sort((a, b) => severity(b) - severity(a) || start[a.spans[0]!]! - start[b.spans[0]!]!);
    return isUncertain ? withoutCertainty(repeated) : repeated;
  }

  function firstUndoneRuns(executions: readonly number[]): Map<string, Runs> {
    const all = new Map<string, Map<number, number>>();
    for (const execution of executions)
      for (const span of writes.undone(execution).toSorted((a, b) => start[b]! - start[a]!))
        mapAt(all, identityOf(span)).set(execution, span);
    return all;
  }

  /**
   * A rollback usually follows the last write of its transaction at once. So an undecided write suggests a repetition
   * only if another execution runs that statement without a recorded commit. It still prevents an all-clear.
   */
  function isRepeated(runs: Runs): boolean {
    const decided = [...runs.values()].filter((span) => !writes.isUndecided(span));
    return decided.length > 1 || (runs.size > 1 && decided.some((span) => !writes.hasCommit(span)));
  }

  /** The verdicts no longer tell the operations apart, so a statement precedes the calls and the publishes. */
  function withoutCertainty(repeated: readonly RepeatedOperation[]): RepeatedOperation[] {
    const rank = ({ verdict, spans }: RepeatedOperation): number =>
      verdict === 'ran-twice' ? 2 : Number(!isQuery(graph, spans[0]!));
    return repeated
      .toSorted((a, b) => rank(a) - rank(b))
      .map((each) => (each.verdict === 'ran-twice' ? each : { ...each, verdict: 'maybe-written-twice' }));
  }

  function uncertainVerdict(runs: Runs): Verdict {
    const repeats = [...runs.values()].slice(1).map(writes.repetitionOf);
    // An ORM reads a row and stores the new value, which looks like an idempotent assignment.
    if ([...runs.values()].filter(writes.followsRead).length > 1) return 'maybe-written-twice';
    if (repeats.every((repetition) => repetition === 'conditional')) return 'ran-twice';
    return repeats.every((repetition) => repetition === 'sends') ? 'sent-twice' : 'maybe-written-twice';
  }

  function singleWrite(executions: readonly number[]): SingleWrite | undefined {
    const all = [...recordedOperations(executions)];
    const [only, other] = all.length === 1 ? all : all.filter(([, spans]) => !spans.every(writes.isUndecided));
    if (only === undefined || other !== undefined) return undefined;
    const [writer, made] = only;
    if (made.some((span) => writes.repetitionOf(span) === 'unreadable')) return undefined;
    const write = made.find((span) => writes.repetitionOf(span) !== 'conditional') ?? made[0]!;
    if (all.length > 1) return { write: writes.describe([write]), isComplete: false, hasUndecided: true };
    // Only the execution that wrote may have work without spans.
    const isRecorded = executions.every((execution) => execution === writer || coverage.isComplete(execution));
    return { write: writes.describe([write]), isComplete: isRecorded && !coverage.hasOrphansBeside(executions) };
  }

  /** Returns the operations of each execution that has any. A request is none if its server records its own. */
  function recordedOperations(executions: readonly number[]): Map<number, number[]> {
    const recording = new Set<number>();
    for (const request of executions.flatMap((execution) => writes.operations(execution).filter(isServed))) {
      const callee = server[request]!;
      if (writes.operations(callee).length > 0 || writes.databaseUse(callee) === 'read')
        recording.add(nameKey(graph, callee));
    }
    const made = new Map<number, number[]>();
    for (const execution of executions) {
      for (const span of writes.operations(execution))
        if (!isServed(span) || !recording.has(nameKey(graph, server[span]!))) addTo(made, execution, span);
    }
    return made;
  }

  /** Returns a key that is equal for operations with the same name and target. */
  function identityOf(span: number): string {
    const { db, message } = facts[span]!;
    const name = graph.texts[graph.name[span]!]!;
    // The values after a command and its key have no quotes, so the name still has them.
    const isCommand = isKeyValueSystem(db?.system ?? '');
    const target = [db?.namespace, db?.collection, message?.destination];
    return [graph.service[span], isCommand ? name.split(' ', 2).join(' ') : name, ...target].join('\n');
  }
}

/** Returns the inner map at a key, and creates it if it is new. */
function mapAt<K, V>(maps: Map<string, Map<K, V>>, key: string): Map<K, V> {
  if (!maps.has(key)) maps.set(key, new Map());
  return maps.get(key)!;
}
