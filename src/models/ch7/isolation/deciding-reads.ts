/** Finds the reads that precede the writes of a write skew or a lost update. */
import { KIND } from '../../../kernel/event';
import type { EventDetails } from '../../../kernel/event';
import type { EventLog } from '../../../kernel/log';

const WRITES: readonly string[] = ['Update', 'Insert', 'Delete'];
/** Both anomalies involve two transactions. */
const MAX_SESSIONS = 2;
/** Max distance of a read from the violation, in events. */
const MAX_DISTANCE = 20_000;

/** Returns the last response with rows that each of the latest writers received before a write. */
export function decidingReads(log: EventLog, violation: number): number[] {
  const writers = new Set<number>();
  const reads = new Map<number, number>();
  for (let i = violation - 1; i >= Math.max(0, violation - MAX_DISTANCE) && reads.size < MAX_SESSIONS; i--) {
    if (log.kind[i] !== KIND.deliver) continue;
    const [receiver, send] = [log.node[i]!, log.partner[i]!];
    const { type, body } = log.detail(send) as EventDetails['send'];
    if (WRITES.includes(type)) writers.add(log.node[send]!);
    const hasRows = type === 'Done' && Object.hasOwn(body as object, 'rows');
    if (hasRows && writers.has(receiver) && !reads.has(receiver)) reads.set(receiver, send);
  }
  return [...reads.values()];
}
