/** Orders the paths that single faults have opened, and limits the work on their races. */
import { keepEarliest } from './fault-paths';
import type { FaultPath } from './fault-paths';

export interface Race {
  readonly path: FaultPath;
  /** The limit for the events of all its runs together. */
  readonly maxEvents: number;
}

/** The races may simulate this share of the events of the single faults, and always `MIN_EVENTS`. */
const BUDGET_SHARE = 0.6;
const MIN_EVENTS = 60_000;
/** The races of a batch can run concurrently. Each gets an equal share of the whole budget. */
const BATCH_SIZE = 6;

export class RaceQueue {
  private readonly paths = new Map<string, FaultPath>();
  private waiting: FaultPath[] | undefined;
  private singleFaultEvents = 0;
  private raceEvents = 0;
  private hasTruncatedRace = false;

  /** Whether a known path has start times that were not tried. */
  get hasUntried(): boolean {
    return this.hasTruncatedRace || (this.waiting?.length ?? this.paths.size) > 0;
  }

  addPaths(paths: readonly FaultPath[], events: number): void {
    for (const path of paths) keepEarliest(this.paths, path);
    this.singleFaultEvents += events;
  }

  addResult(events: number, isTruncated: boolean): void {
    this.raceEvents += events;
    this.hasTruncatedRace ||= isTruncated;
  }

  /** Returns no race once the paths or the budget are exhausted. The first call must follow all single faults. */
  nextBatch(): Race[] {
    this.waiting ??= newStrandsFirst([...this.paths.values()]);
    const budget = Math.max(MIN_EVENTS, BUDGET_SHARE * this.singleFaultEvents);
    if (this.raceEvents >= budget) return [];
    const batch = this.waiting.splice(0, BATCH_SIZE);
    return batch.map((path) => ({ path, maxEvents: budget / batch.length }));
  }
}

/** Postpones the paths that only combine the strands of shorter paths. */
function newStrandsFirst(paths: readonly FaultPath[]): FaultPath[] {
  const known = new Set<string>();
  const withNewStrand: FaultPath[] = [];
  const combinations: FaultPath[] = [];
  for (const path of paths.toSorted((a, b) => a.endUs - b.endUs)) {
    (path.strands.every((strand) => known.has(strand)) ? combinations : withNewStrand).push(path);
    for (const strand of path.strands) known.add(strand);
  }
  return [...withNewStrand, ...combinations];
}
