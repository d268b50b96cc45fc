/** Chooses the traces that a full buffer drops: health checks, then the oldest traces that no problem needs. */
import { addTo } from '../base/structures/collections';
import type { ProblemGroup } from '../span-analysis/lists/problem-groups';
import { isStoreCall } from '../span-analysis/overlaps/store';
import { rootOf } from '../spans/trace-groups';
import type { Occurrence } from './history';
import { keptTracesOf } from './kept-traces';
import { isHealthCheck } from './routes';
import { shareOf } from './trace-buffer';
import type { BufferedTrace, ChooseEviction, Eviction, TraceBuffer, TraceBufferLimits } from './trace-buffer';
import type { IndexedTrace, TraceIndex } from './trace-index';

interface PlannedEviction extends Eviction {
  /** The sum of the revisions of the traces. The plan does not apply to a trace that has changed since. */
  readonly revision: number;
  /** Keeps what the problems need to know about the traces. */
  remember(): void;
}

/** A plan needs a pass over all traces, so it lasts for this share of the buffer. */
const PLANNED_SHARE = 1 / 10;

/** The history of the index remembers each trace that the returned function chooses. */
export function createEviction(buffer: TraceBuffer, index: TraceIndex, limits: TraceBufferLimits): ChooseEviction {
  /** The next eviction is last. */
  let plan: PlannedEviction[] = [];

  function next(spared: BufferedTrace): Eviction | undefined {
    for (let planned = plan.pop(); planned !== undefined; planned = plan.pop()) {
      const { traces, revision, remember } = planned;
      if (traces.includes(spared) || revisionOf(traces) !== revision) continue;
      remember();
      return planned;
    }
    return undefined;
  }

  return (spared) => {
    const planned = next(spared);
    if (planned !== undefined) return planned;
    index.invalidate();
    plan = planOf(buffer, index, limits, spared).reverse();
    return next(spared);
  };
}

function planOf(
  buffer: TraceBuffer,
  index: TraceIndex,
  limits: TraceBufferLimits,
  spared: BufferedTrace,
): PlannedEviction[] {
  const entries = index.all();
  const groups = index.problemGroups();
  const kept = keptTracesOf(entries, groups, limits);
  const entryOfMember = new Map(entries.flatMap((entry) => entry.members.map((member) => [member, entry] as const)));
  const remember = createMemory(index, groups);
  const isProbe = (entry: IndexedTrace | undefined): entry is IndexedTrace =>
    entry !== undefined && entry.summary.problem === undefined && isHealthCheck(rootOf(entry.spans)!);

  const others = [...buffer.traces].filter((trace) => !kept.has(trace));
  const probes = others.filter((trace) => isProbe(entryOfMember.get(trace)));
  const plan: PlannedEviction[] = [];
  const planned = new Set<BufferedTrace>();
  let share = 0;
  for (const trace of [...probes, ...others, ...[...kept].reverse()]) {
    const entry = entryOfMember.get(trace);
    const members = entry?.members ?? [trace];
    if (planned.has(trace) || (entry !== undefined && planned.has(entry.trace)) || members.includes(spared)) continue;
    // Newer traffic may arrive in the meantime, so a trace of a problem is planned only if there is no other.
    if (share >= PLANNED_SHARE || (kept.has(trace) && plan.length > 0)) break;
    // A consumer of several requests stays with those that are kept.
    const traces = members.filter((member) => !planned.has(member) && (kept.has(trace) || !kept.has(member)));
    for (const member of traces) {
      planned.add(member);
      share += shareOf(member, limits);
    }
    const leavesGap = !isProbe(entry) || entry.spans.some(isStoreCall);
    plan.push({ traces, leavesGap, revision: revisionOf(traces), remember: () => entry && remember(entry) });
  }
  return plan;
}

function createMemory(
  { history, evidence }: TraceIndex,
  groups: readonly ProblemGroup[],
): (entry: IndexedTrace) => void {
  const occurrences = new Map<string, Occurrence[]>();
  const passed = new Map<string, ProblemGroup[]>();
  for (const group of groups) {
    for (const summary of group.traces) addTo(occurrences, summary.trace, { key: group.problem.key, summary });
    for (const { summary } of group.passes) addTo(passed, summary.trace, group);
  }
  const noteSuccesses = evidence.beforeDrop(groups);
  return (entry) => {
    const { trace } = entry.summary;
    history.add(entry, occurrences.get(trace) ?? [], passed.get(trace) ?? []);
    noteSuccesses(entry);
  };
}

function revisionOf(traces: readonly BufferedTrace[]): number {
  return traces.reduce((sum, { revision }) => sum + revision, 0);
}
