/**
 * Names the lanes of processes. A lane has the name of its service, qualified by the namespace and the instance where
 * processes would otherwise share it.
 */
import { nodeName } from '../trace/names';
import { textOf } from './attributes';
import type { Process } from './span';
import { SPAN_LIMITS } from '../trace/span-report/limits';

export interface LaneNames {
  readonly nameOf: (process: Process) => string;
  /** The names that denote one of several instances of a service. */
  readonly instanceNames: ReadonlySet<string>;
  /** True if any service has instances that could get their own lanes. */
  readonly hasInstances: boolean;
  /** The services with too many instances for a lane each. */
  readonly crowded: ReadonlySet<string>;
  /** Notes for the user on processes that share a lane. */
  readonly notes: readonly string[];
}

/** A service with more instances than this gets a single lane. */
export const MAX_INSTANCES = SPAN_LIMITS.instances;
export const IP_ADDRESS = /^(?:\d{1,3}(?:\.\d{1,3}){3}|[0-9a-f:]*:[0-9a-f:]*)(?::\d+)?$/i;
const LOOPBACK = /^(?:127\.|::1$|0\.0\.0\.0)/;

export function laneNamesOf(
  records: readonly (readonly { readonly process: Process }[])[],
  byService: boolean,
): LaneNames {
  // A file in JSON lines repeats its resources, so equal processes are reduced to the first.
  const firstOf = new Map<Process, Process>();
  const processes = new Map<string, Process>();
  for (const list of records) {
    let previous: Process | undefined;
    for (const { process } of list) {
      if (process === previous || firstOf.has(process)) continue;
      previous = process;
      const key = `${process.service}\n${namespaceOf(process)}\n${process.instance}\n${pidOf(process)}`;
      if (!processes.has(key)) processes.set(key, process);
      firstOf.set(process, processes.get(key)!);
    }
  }
  const names = new Map<Process, string>();
  const instanceNames = new Set<string>();
  const notes: string[] = [];
  const crowded = new Set<string>();
  let hasInstances = false;
  for (const [service, members] of servicesOf(processes.values())) {
    const instances = instancesOf(service, members);
    const count = [...instances.keys()].filter((name) => name !== service).length;
    const isSplit = count > 1 && count <= MAX_INSTANCES;
    hasInstances ||= isSplit;
    if (count > MAX_INSTANCES) crowded.add(service);
    if (count > MAX_INSTANCES && !byService) notes.push(`The ${count} instances of ${service} share one lifeline.`);
    for (const [instance, group] of instances) {
      const name = isSplit && !byService ? instance : service;
      if (name !== service) instanceNames.add(name);
      for (const process of group) names.set(process, name);
    }
  }
  return { nameOf: (process) => names.get(firstOf.get(process)!)!, instanceNames, hasInstances, crowded, notes };
}

/** Groups processes by service. A service name is unique only within its namespace, and is case-insensitive. */
function* servicesOf(processes: Iterable<Process>): Generator<[name: string, members: readonly Process[]]> {
  for (const sameName of groupBy(processes, ({ service }) => nodeName(service).toLowerCase()).values()) {
    const service = nodeName(sameName[0]!.service) || 'unnamed';
    const namespaces = groupBy(sameName, namespaceOf);
    for (const [namespace, members] of namespaces)
      yield [namespaces.size > 1 && namespace !== '' ? `${namespace}/${service}` : service, members];
  }
}

function namespaceOf({ attributes }: Process): string {
  return textOf(attributes, 'service.namespace') ?? textOf(attributes, 'k8s.namespace.name') ?? '';
}

/** Groups the processes of a service by lane name. Processes that nothing identifies get the name of the service. */
function instancesOf(service: string, members: readonly Process[]): ReadonlyMap<string, readonly Process[]> {
  const byInstance = groupBy(members, instanceOf);
  const instances = [...byInstance.keys()].filter((name) => name !== '');
  const lanes = new Map<string, readonly Process[]>();
  for (const [instance, group] of byInstance) {
    const byPid = groupBy(group, pidOf);
    const hasSeveral = byPid.size - Number(byPid.has('')) > 1;
    const name =
      instance === '' || (hasSeveral && instances.length === 1) ? service : instanceName(service, instance, instances);
    // One host can run several processes of a service, such as the workers of a web server.
    for (const [pid, processes] of hasSeveral ? byPid : [['', group] as const]) {
      const lane = pid === '' ? name : `${name} ${pid}`;
      lanes.set(lane, [...(lanes.get(lane) ?? []), ...processes]);
    }
  }
  return lanes;
}

function instanceOf({ instance = '' }: Process): string {
  return LOOPBACK.test(instance) ? '' : instance;
}

function pidOf({ attributes }: Process): string {
  const container = textOf(attributes, 'container.id')?.slice(0, 12);
  const pid = textOf(attributes, 'process.pid');
  return pid === undefined ? (container ?? '') : container === undefined ? `pid ${pid}` : `${container} pid ${pid}`;
}

function instanceName(service: string, instance: string, instances: readonly string[]): string {
  if (instance.includes(service)) return instance;
  // The search for a prefix is quadratic, and too many instances share one lane anyway.
  const isWhole = IP_ADDRESS.test(instance) || instances.length > MAX_INSTANCES;
  return `${service} ${isWhole ? instance : uniquePrefix(instance, instances)}`;
}

/** Returns the shortest prefix, of at least four characters, that distinguishes a name from the others. */
function uniquePrefix(name: string, others: readonly string[]): string {
  let length = Math.min(4, name.length);
  while (length < name.length && others.some((other) => other !== name && other.startsWith(name.slice(0, length))))
    length++;
  return name.slice(0, length);
}

function groupBy(processes: Iterable<Process>, keyOf: (process: Process) => string): Map<string, Process[]> {
  const groups = new Map<string, Process[]>();
  for (const process of processes) {
    const key = keyOf(process);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [process]);
    else group.push(process);
  }
  return groups;
}
