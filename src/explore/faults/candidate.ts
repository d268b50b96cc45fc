/** The bounds of a search, and a fault that it can add to a schedule. */
import type { ExploredFaultKind } from '../../scenario/explore-options';
import type { SearchFault } from './search-fault';

export interface Bounds {
  /** The exhaustive search tries the schedules with up to this many faults. With 0, it tries none. */
  readonly faults: number;
  readonly only: readonly ExploredFaultKind[];
  /** The nodes that may be crashed, paused or partitioned. */
  readonly nodes: readonly string[];
  /**
   * Nodes that are never crashed: a client that crashes gets no response, which is not a protocol violation. Empty if
   * the scenario lists its nodes under `explore`.
   */
  readonly clients: readonly string[];
  /** No fault starts at or after this time. */
  readonly untilUs: number;
  /** The nodes that are not clients of the workload. A partition can separate them while the clients reach them all. */
  readonly servers: readonly string[];
  /** The deep search may exceed `faults`. */
  readonly isDeep?: true;
  /** The deep search may change the seed and the operation times. */
  readonly varies?: true;
  /** The exhaustive search repeats its schedules for each start order of the operations. */
  readonly variesStarts?: true;
  /** The failure will not be shrunk, so the search itself checks whether other start times can replace its faults. */
  readonly prefersNoFault?: true;
  /** The exhaustive search repeats its schedules in a longer run if the code has late timers. */
  readonly extendsRun?: true;
  /** The model is user code, and that code uses its clock. */
  readonly isUserCode?: true;
  readonly readsClock?: true;
  /** The search measures the timeouts of polling code. */
  readonly probesClocks?: true;
  /** The code draws random values, so the exhaustive search also tries other seeds. */
  readonly variesSeed?: true;
  /** A run may end at an idle loop that an equivalent run has followed to the end. */
  readonly endsIdleRuns?: true;
  /** A single fault also gets ends between two steps. Otherwise, these are left to random schedules. */
  readonly refinesEnds?: true;
  /** Omits the deep search, and tries the faults in the order of their times. */
  readonly isSystematic?: true;
  /** A fault that ends does so by this time. By default, it can end at any time. */
  readonly maxEndUs?: number;
  /** The only restart time after a power cut. By default, every distinct time is tried. */
  readonly restartAfterUs?: number;
}

/** An additional fault that starts after event `after` of the run without it. */
export interface FaultCandidate {
  readonly fault: SearchFault;
  readonly after: number;
  /** The earliest time at which the fault can have an effect. */
  readonly fromUs: number;
  /** The run without an end is needed only to derive end times; it is not checked against the goals. */
  readonly endsOnly?: true;
  /** For a fault with an end: the time until which its run equals the run without the end. */
  readonly endUs?: number;
  /** For a fault with an end: the time from which its duration counts, and its last end before the next step. */
  readonly range?: { readonly fromUs: number; readonly lastEndUs: number };
  /** For a power cut: the previous crash event of the node, or -1. */
  readonly previousCrash?: number;
}
