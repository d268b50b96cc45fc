/** Invariants about queueing, concurrent writers and availability, and the queueing statistics. */
import type { Invariant, Monitor, OperationView, WorldView } from '../../../kernel/api/model';
import type { LocksState, MachineState, Operations, Params } from './state';

const stationsOf = (
  view: WorldView,
): readonly { readonly id: string; readonly role: string; readonly state: MachineState }[] =>
  [...view.byRole('machine'), ...view.byRole('disk')].map(({ id, role, state }) => ({
    id,
    role,
    state: state as MachineState,
  }));

/** Returns the data on the disks that the architecture uses. Any other disk still has the initial data. */
function storedData(view: WorldView): MachineState['block'] {
  const { architecture } = view.params as Params;
  const [machines, disks] = [view.byRole('machine'), view.byRole('disk')];
  const hasSharedDisk = architecture === 'shared-disk' && disks.length > 0;
  const used = hasSharedDisk ? disks : architecture === 'shared-memory' ? machines.slice(0, 1) : machines;
  return Object.assign({}, ...used.map(({ state }) => (state as MachineState).block)) as MachineState['block'];
}

const keyOf = (operation: OperationView): string => (operation.args as Operations['get' | 'put']).key;
const valueOf = (put: OperationView): string => (put.args as Operations['put']).value;

const noQueueing: Invariant = {
  id: 'nobody-waits',
  condition: 'A request waits whenever other requests occupy the CPUs or the disk that it needs.',
  summary: 'No request queues for a CPU or a disk.',
  held: 'no request waits for a CPU or a disk',
  failure: 'a request waits in a queue',
  see: 'ch6/machines#bottlenecks-and-throughput',
  when: 'always',
  check(view) {
    for (const { id, role, state } of stationsOf(view)) {
      const { cpu, disk } = state;
      if (cpu.waits.length === 0 && disk.waits.length === 0) continue;
      const field = disk.waits.length > 0 ? 'disk' : 'cpu';
      const local = field === 'disk' ? `the disk of ${id}` : `a CPU of ${id}`;
      return {
        detail: `a request waits for ${role === 'disk' ? 'the disk of all machines' : local}`,
        text: `a request waits for ${role === 'disk' ? 'the shared disk' : local}`,
        events: view.changes(id, field).slice(-1),
      };
    }
    return undefined;
  },
};

const oneWriter: Invariant = {
  id: 'one-writer-per-block',
  summary: 'No two machines modify the same disk block concurrently.',
  failure: 'concurrent changes to one block',
  see: 'ch6/machines#locking-on-a-shared-disk',
  when: 'always',
  check(view) {
    const writers = view.byRole('machine').filter(({ up, state }) => up && (state as MachineState).changes.length > 0);
    if (writers.length < 2) return undefined;
    return {
      detail: `${writers.map(({ id }) => id).join(' and ')} change the same block`,
      events: writers.map(({ id }) => view.changes(id, 'changes').at(-1)!),
    };
  },
};

const noChangeLost: Invariant = {
  id: 'no-change-lost',
  isDurability: true,
  summary: 'No update is lost: each key ends with the value of its last write.',
  failure: 'an acknowledged write is lost',
  see: 'ch6/machines#locking-on-a-shared-disk',
  when: 'end',
  check(view) {
    const stored = storedData(view);
    const puts = view.operations.filter(({ name }) => name === 'put');
    const lastWriteUs = new Map<string, number>();
    for (const put of puts) if (put.status === 'ok') lastWriteUs.set(keyOf(put), put.invokedUs);
    // A put may be the final value of its key unless a successful put started after it had returned.
    const candidates = puts.filter((put) => (lastWriteUs.get(keyOf(put)) ?? 0) <= (put.returnedUs ?? Infinity));
    const intactKeys = new Set(candidates.filter((put) => valueOf(put) === stored[keyOf(put)]).map(keyOf));
    const lost = candidates.find((put) => put.status === 'ok' && !intactKeys.has(keyOf(put)));
    return (
      lost && {
        detail: `${keyOf(lost)} is ${stored[keyOf(lost)] ?? 'gone'}, though ${valueOf(lost)} was written`,
        text: `${keyOf(lost)} is ${stored[keyOf(lost)] ?? 'missing'}, though ${valueOf(lost)} was written`,
        events: [lost.invoke],
      }
    );
  },
};

const everyRequestAnswered: Invariant = {
  id: 'every-request-answered',
  condition: 'Without replication, a key is available only while its machine and its disk respond in time.',
  summary: 'Every request gets a response.',
  isLiveness: true,
  failure: 'a request gets no response',
  see: 'ch6/machines#single-points-of-failure',
  when: 'end',
  check(view) {
    const lost = view.operations.find(({ status }) => status === 'unknown');
    return (
      lost && {
        detail: `nobody could say where ${keyOf(lost)} lives`,
        text: `the request for ${keyOf(lost)} timed out`,
        events: [lost.invoke],
      }
    );
  },
  skipped: ({ operations }) =>
    operations.some(({ status }) => status === undefined) ? 'a request is still pending' : undefined,
};

export const invariants: readonly Invariant[] = [noQueueing, oneWriter, noChangeLost, everyRequestAnswered];

/** Throughput and latency exclude the first requests, during which the queues fill. */
const WARM_UP_REQUESTS = 100;

export function stats(view: WorldView): { readonly [name: string]: number } {
  const ok = view.operations.filter(({ status }) => status === 'ok');
  const measured = [...ok].sort((a, b) => a.returnedUs! - b.returnedUs!).slice(WARM_UP_REQUESTS);
  const [first, last] = [measured[0], measured.at(-1)];
  const { totalUs } = view.observe(waitingTimes);
  const requests = Math.max(1, ok.length);
  return {
    failed: view.operations.filter(({ status }) => status === 'unknown').length,
    cpuWaitUs: totalUs.cpu / requests,
    diskWaitUs: totalUs.disk / requests,
    lockWaitUs: totalUs.lock / requests,
    ...(first === undefined || last === first
      ? {}
      : {
          perSecond: ((measured.length - 1) * 1_000_000) / (last!.returnedUs! - first.returnedUs!),
          latencyUs:
            measured.reduce((sum, { invokedUs, returnedUs }) => sum + returnedUs! - invokedUs, 0) / measured.length,
        }),
  };
}

/** The total waiting time for each resource: the integral of its queue lengths over time. */
const waitingTimes: Monitor<{
  readonly totalUs: { cpu: number; disk: number; lock: number };
  readonly queues: Map<string, { readonly length: number; readonly sinceUs: number }>;
}> = {
  init: () => ({ totalUs: { cpu: 0, disk: 0, lock: 0 }, queues: new Map() }),
  onState({ totalUs, queues }, { node, set, timeUs }) {
    const update = (resource: keyof typeof totalUs, queue: readonly unknown[] | undefined): void => {
      if (queue === undefined) return;
      const before = queues.get(`${resource} ${node}`);
      if (before !== undefined) totalUs[resource] += before.length * (timeUs - before.sinceUs);
      queues.set(`${resource} ${node}`, { length: queue.length, sinceUs: timeUs });
    };
    const { cpu, disk, queue } = set as Partial<MachineState & LocksState>;
    update('cpu', cpu?.queue);
    update('disk', disk?.queue);
    update('lock', queue);
  },
};
