/**
 * Enumerates the faults that can be added to a schedule. All times between two consecutive steps are equivalent, so
 * only one of them is tried. The end times of a fault are taken from the run in which it never ends, because both runs
 * are identical up to that time.
 */
import { KIND } from '../kernel/event';
import { DEFAULT_FAULT_KINDS, EXPLORED_FAULT_KINDS } from '../scenario/explore-options';
import type { ExploredFaultKind } from '../scenario/explore-options';
import type { Scenario } from '../scenario/scenario';
import { nodeOf } from '../trace/trace';
import type { EventDetails, Trace } from '../trace/trace';
import type { Bounds, FaultCandidate } from './candidate';
import { powerCutCandidates } from './power-cuts';
import type { PartitionFault, SearchFault } from './search-fault';

/** Event kinds at which a node takes a step, and so can observe a change in timing. */
const STEP_KINDS: ReadonlySet<number> = new Set([KIND.deliver, KIND.timer, KIND.invoke]);

export function boundsOf(
  scenario: Scenario,
  { faults, only }: { readonly faults?: number; readonly only?: readonly ExploredFaultKind[] } = {},
): Bounds {
  const { world, explore } = scenario;
  const names = world.nodes.map(({ id }) => id);
  const clients = new Set(world.workload.map(({ client }) => client));
  return {
    ...((faults ?? explore?.faults) === undefined && { isDeep: true, varies: true }),
    ...(explore?.startTimes === 'any' && { variesStarts: true }),
    faults: faults ?? explore?.faults ?? 2,
    only: only ?? explore?.only ?? defaultKinds(scenario),
    nodes: explore?.nodes === undefined || explore.nodes === 'all' ? names : explore.nodes,
    clients: explore?.nodes === undefined ? [...clients] : [],
    servers: names.filter((id) => !clients.has(id)),
    untilUs: explore?.until ?? Infinity,
  };
}

/** A scenario with a table of power cuts is about those faults. A user's protocol with a disk gets them in addition. */
function defaultKinds({ world: { model }, explore, vary }: Scenario): readonly ExploredFaultKind[] {
  if (explore === undefined && vary?.columns?.kind === 'keep') return ['power-cut'];
  return model.sources !== undefined && model.files !== undefined ? EXPLORED_FAULT_KINDS : DEFAULT_FAULT_KINDS;
}

/**
 * Returns every fault that can be added to a run, open-ended where possible. Only events from index `from` on are
 * considered, so that no set of faults is tried in two orders.
 */
export function faultCandidates(trace: Trace, from: number, untilUs: number, bounds: Bounds): FaultCandidate[] {
  const { only, nodes, clients, servers } = bounds;
  const candidates: FaultCandidate[] = [];
  const sendCounts = new Map<string, number>();
  const names = trace.header.nodes.map(({ id }) => id);
  const allowedKinds = new Set<string>(only);
  const targetNodes = new Set(nodes);
  const visited = new Set<string>();
  for (let i = 0; i < trace.length && trace.t[i]! + 1 < bounds.untilUs; i++) {
    if (trace.kind[i] === KIND.send) {
      const { to, type } = trace.detail(i) as EventDetails['send'];
      const sender = nodeOf(trace, i);
      if (to === sender) continue;
      const key = `${type} ${sender} ${to}`;
      const nth = (sendCounts.get(key) ?? 0) + 1;
      sendCounts.set(key, nth);
      const end = trace.partner[i]!;
      if (i >= from && end >= 0 && trace.kind[end] === KIND.deliver)
        messageFaults({ type, from: sender, to, nth }, i, end);
    } else if (i >= from && STEP_KINDS.has(trace.kind[i]!) && targetNodes.has(nodeOf(trace, i)))
      laneFaults(nodeOf(trace, i), i);
  }
  return allowedKinds.has('power-cut') ? [...powerCutCandidates(trace, from, bounds), ...candidates] : candidates;

  function messageFaults(
    rule: { type: string; from: string; to: string; nth: number },
    send: number,
    deliver: number,
  ): void {
    const fromUs = trace.t[deliver]!;
    const lane = trace.node[deliver]!;
    const common = { after: send, fromUs, lane };
    if (allowedKinds.has('lose')) candidates.push({ ...common, fault: { kind: 'lose', ...rule } });
    else if (allowedKinds.has('delay'))
      candidates.push({ ...common, fault: { kind: 'lose', ...rule }, endsOnly: true });
    // A duplicate that never arrives gives the current run again, so only variants with an arrival time are added.
    if (allowedKinds.has('duplicate'))
      for (const afterUs of candidateDurations(trace, fromUs, lane, untilUs, bounds))
        candidates.push({ ...common, fromUs: -1, fault: { kind: 'duplicate', ...rule, afterUs } });
  }

  function laneFaults(node: string, step: number): void {
    const atUs = trace.t[step]! + 1;
    const key = `${node} ${atUs}`;
    if (atUs >= untilUs || visited.has(key)) return;
    visited.add(key);
    const isClient = clients.includes(node);
    const common = { after: step, fromUs: atUs, lane: -1 };
    // A client that is paused or partitioned forever is equivalent to a crashed client.
    const singleNode = isClient ? { ...common, endsOnly: true as const } : common;
    if (allowedKinds.has('crash') && !isClient) candidates.push({ ...common, fault: { kind: 'crash', node, atUs } });
    if (allowedKinds.has('pause'))
      candidates.push({ ...singleNode, fault: { kind: 'pause', node, atUs, forUs: untilUs - atUs } });
    if (!allowedKinds.has('partition')) return;
    for (const other of [node, ...names.filter((each) => each !== node && targetNodes.has(each))]) {
      const isolated = other === node ? [node] : [node, other];
      const rest = names.filter((each) => !isolated.includes(each));
      if (rest.length > 0 && (isolated.length === 1 || rest.length > 1))
        candidates.push({
          ...(other === node ? singleNode : common),
          fault: partitionBetween(isolated, rest, atUs),
        });
    }
    const otherServers = servers.filter((each) => each !== node);
    if (servers.includes(node) && otherServers.length > 0 && servers.length < names.length)
      candidates.push({ ...common, fault: partitionBetween([node], otherServers, atUs) });
  }
}

/** Returns a permanent partition between two groups. */
export function partitionBetween(group: readonly string[], rest: readonly string[], atUs: number): PartitionFault {
  return { kind: 'partition', atUs, cut: { groups: [group, rest] } };
}

/** Returns the variants of a fault that have an end time. `trace` is the run in which the fault never ends. */
export function endedVariants(
  trace: Trace,
  { fault, after, fromUs, lane }: FaultCandidate,
  untilUs: number,
  bounds: Bounds,
): FaultCandidate[] {
  if (fromUs < 0 || (fault.kind === 'lose' && !bounds.only.includes('delay'))) return [];
  return candidateDurations(trace, fromUs, lane, untilUs, bounds).flatMap((end) => {
    const ended = withEnd(fault, end);
    return ended === undefined ? [] : [{ fault: ended, after, fromUs: -1, lane, endUs: fromUs + end }];
  });
}

/**
 * Returns one duration for each step that a fault can outlast. After `Bounds.untilUs`, a retry loop would add hundreds
 * of similar durations, so only the longest one that ends in the first half of the run is kept.
 */
function candidateDurations(trace: Trace, fromUs: number, lane: number, untilUs: number, bounds: Bounds): number[] {
  const ends = new Set<number>([1]);
  let longest = 1;
  for (let i = 0; i < trace.length; i++) {
    const t = trace.t[i]!;
    if (t < fromUs || t + 1 >= untilUs || !STEP_KINDS.has(trace.kind[i]!) || (lane >= 0 && trace.node[i] !== lane))
      continue;
    if (t < bounds.untilUs) ends.add(t + 1 - fromUs);
    else if (t < untilUs / 2) longest = t + 1 - fromUs;
  }
  return [...ends.add(longest)];
}

function withEnd(fault: SearchFault, durationUs: number): SearchFault | undefined {
  switch (fault.kind) {
    case 'lose':
      return { ...fault, kind: 'delay', byUs: durationUs };
    case 'crash':
      return 'atUs' in fault ? { ...fault, restartUs: fault.atUs + durationUs } : undefined;
    case 'power-cut':
      // The `disk` fault of a second power cut starts 1 µs after the crash, and must precede the restart.
      return { ...fault, restartAfterUs: Math.max(2, durationUs) };
    case 'pause':
      return { ...fault, forUs: durationUs };
    case 'partition':
      return { ...fault, untilUs: fault.atUs + durationUs };
    default:
      return undefined;
  }
}
