/**
 * Recognizes the log records that an exporter has sent again, or that two overlapping files have. A record has no ID,
 * and a loop can log one line several times in a millisecond. So equal records of one batch all count, and a later batch
 * adds only those that exceed that number.
 */
import type { Log, Process } from './span';

export interface ResendFilter {
  /** Remembers a record, and returns false if an earlier batch had it. */
  isNew(log: Log): boolean;
  /** Forgets the records with the time of this one. */
  forget(log: Log): void;
}

/** The records with one identity. Each batch has its own `Process` object. */
interface Copies {
  kept: number;
  batch: Process;
  inBatch: number;
}

export function createResendFilter(): ResendFilter {
  /** Most records are alone at their time, and so need no identity. */
  const byTime = new Map<number, Log | Map<string, Copies>>();
  return {
    isNew(log) {
      if (log.at === undefined) return true;
      let known = byTime.get(log.at);
      if (known === undefined) {
        byTime.set(log.at, log);
        return true;
      }
      if (!(known instanceof Map)) {
        known = new Map([[logIdentity(known), { kept: 1, batch: known.process, inBatch: 1 }]]);
        byTime.set(log.at, known);
      }
      const identity = logIdentity(log);
      const copies = known.get(identity) ?? { kept: 0, batch: log.process, inBatch: 0 };
      known.set(identity, copies);
      copies.inBatch = copies.batch === log.process ? copies.inBatch + 1 : 1;
      copies.batch = log.process;
      if (copies.inBatch <= copies.kept) return false;
      copies.kept++;
      return true;
    },
    forget({ at }) {
      if (at !== undefined) byTime.delete(at);
    },
  };
}

function logIdentity({ process, trace, span, text, fields }: Log): string {
  const { service, instance, machine, attributes } = process;
  return JSON.stringify([service, instance, machine, attributes['process.pid'], trace, span, text, fields]);
}
