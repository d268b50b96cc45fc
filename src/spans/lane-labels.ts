/** The displayed names of the lanes of instances and agents. Each contains its service, which the lane's id may lack. */
import { nodeName } from '../trace/names';
import type { Process } from './span';

interface NamedLane {
  readonly name: string;
  readonly isInstance: boolean;
  readonly isAgent: boolean;
  readonly processes: Iterable<Process>;
}

/** The name of a pod of a Kubernetes Deployment. Its template hash has no vowels. */
const POD_NAME = /^(\S+)-[^\Waeiouy_]{6,10}-([a-z\d]{5}(?: .*)?)$/;

/** Returns undefined for a lane that is a whole service. Different lanes never get the same name. */
export function laneLabelsOf(lanes: readonly NamedLane[]): (string | undefined)[] {
  const labels = lanes.map(labelOf);
  const counts = new Map<string, number>();
  for (const [lane, { name }] of lanes.entries()) {
    const shown = labels[lane] ?? name;
    counts.set(shown, (counts.get(shown) ?? 0) + 1);
  }
  return labels.map((label, lane) => (label !== undefined && counts.get(label)! > 1 ? lanes[lane]!.name : label));
}

function labelOf({ name, isInstance, isAgent, processes }: NamedLane): string | undefined {
  if (isInstance) return name.replace(POD_NAME, '$1 $2');
  if (!isAgent) return undefined;
  // The caller of a remote agent records its span on the agent's lane too.
  const services = servicesIn(processes);
  return services.every((service) => name.includes(service)) ? undefined : `${services.join(', ')} (${name})`;
}

export function servicesIn(processes: Iterable<Process>): string[] {
  return [...new Set(Array.from(processes, ({ service }) => nodeName(service)))].filter(Boolean);
}
