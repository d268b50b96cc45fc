/**
 * Finds the paths that single faults open: retries, compensations, recoveries and late messages. The run without faults
 * lacks their steps, so its start orders make no operation race with them.
 */
import { KIND, nodeOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { originOf } from '../exhaustive/start-orders';
import { eventKey, FIRST_ITERATIONS, keyWithoutNumbers } from '../faults/moments';
import type { SearchFault } from '../faults/search-fault';
import { textHash } from '../runs/coverage';
import type { TrialResult } from '../runs/try-run';
import type { Variation } from '../runs/variation';

export interface FaultPath {
  /** The sorted hashes of the run's strands. They identify the path. */
  readonly strands: readonly string[];
  readonly fault: SearchFault;
  readonly variation: Variation;
  /** The operation that has caused the step at which the fault starts. */
  readonly operation: { readonly client: string; readonly atUs: number } | undefined;
  /** The time after which the run only repeats its loops. */
  readonly endUs: number;
}

/**
 * A strand has the events of one node that go back to one origin, such as an operation or a restart. So it does not
 * depend on how the operations interleave. The keys are in the order of their first events, and the counts are capped.
 */
type Strand = Map<string, number>;

const STRAND_KINDS: ReadonlySet<number> = new Set([KIND.deliver, KIND.timer, KIND.send, KIND.state]);

/** Collects the paths of one task. */
export class PathRecorder {
  readonly paths = new Map<string, FaultPath>();
  private readonly ownStrands: ReadonlyMap<string, Strand>;

  /** `own` is the run of `variation` without added faults. */
  constructor(
    private readonly own: Trace,
    private readonly variation: Variation,
  ) {
    this.ownStrands = strandsOf(own).strands;
  }

  /** Records a run with one fault, which starts after event `after` of the own run. */
  add({ trace, faults }: TrialResult, after: number): void {
    const { own, ownStrands, variation } = this;
    const { strands, endUs } = strandsOf(trace);
    if ([...strands].every(([id, strand]) => isPrefix(strand, ownStrands.get(id)))) return;
    const origin = originOf(own, after);
    const isOperation = own.kind[origin] === KIND.invoke;
    keepEarliest(this.paths, {
      strands: [...strands].map(([id, strand]) => textHash(`${id} ${[...strand].join()}`)).sort(),
      fault: faults[0]!,
      variation,
      operation: isOperation ? { client: nodeOf(own, origin), atUs: own.t[origin]! } : undefined,
      endUs,
    });
  }
}

/** Keeps one run for each path. The earliest is best, because operations start only in the first half of a run. */
export function keepEarliest(paths: Map<string, FaultPath>, path: FaultPath): void {
  const key = path.strands.join(' ');
  if (path.endUs < (paths.get(key)?.endUs ?? Infinity)) paths.set(key, path);
}

function strandsOf(trace: Trace): { readonly strands: Map<string, Strand>; readonly endUs: number } {
  const strands = new Map<string, Strand>();
  const origins: string[] = [];
  let endUs = 0;
  for (let event = 0; event < trace.length; event++) {
    origins.push(origins[trace.cause[event]!] ?? eventKey(trace, event));
    if (!STRAND_KINDS.has(trace.kind[event]!)) continue;
    const id = `${trace.node[event]} ${origins[event]}`;
    let strand = strands.get(id);
    if (strand === undefined) strands.set(id, (strand = new Map()));
    const key = trace.kind[event] === KIND.send ? keyWithoutNumbers(trace, event) : eventKey(trace, event);
    const count = (strand.get(key) ?? 0) + 1;
    if (count <= FIRST_ITERATIONS) strand.set(key, count);
    if (count <= FIRST_ITERATIONS || trace.kind[event] === KIND.state) endUs = trace.t[event]!;
  }
  return { strands, endUs };
}

/** A fault that only postpones or truncates a strand adds no step to it. */
function isPrefix(strand: Strand, own: Strand = new Map()): boolean {
  const ownKeys = [...own.keys()];
  return [...strand].every(([key, count], i) => key === ownKeys[i] && count <= own.get(key)!);
}
