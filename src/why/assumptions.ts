/** Names the assumptions of a model that the causes of a violation break. The real protocol may then not fail. */
import type { WorldSpec } from '../kernel/api/spec';
import type { Suspect } from '../rpc/why';
import { listText, nodeText } from '../trace/labels/wording';
import { KIND, labelOf } from '../trace/trace';
import type { EventDetails, Trace } from '../trace/trace';

export function brokenAssumptions(
  world: WorldSpec,
  trace: Trace,
  causes: readonly Suspect[],
  violation: number,
): string[] {
  const { model } = world;
  const losses: EventDetails['lose'][] = [];
  const invariant = model.invariants.find(({ id }) => id === labelOf(trace, violation));
  for (let i = 0; i < violation && invariant?.failsDespiteRetry !== true; i++)
    if (trace.kind[i] === KIND.lose) losses.push(trace.detail(i) as EventDetails['lose']);
  const lost = losses
    .filter((loss) => model.messages[loss.type]?.reliable === true && causes.some((cause) => loses(world, cause, loss)))
    .map(({ type }) => type);
  const types = [...new Set(lost)];
  const crashes = causes.flatMap(({ removal }) => {
    const fault = removal.of === 'fault' ? world.faults[removal.index]! : undefined;
    if (fault?.kind !== 'crash') return [];
    const { ifCrashed } = model.roles[world.nodes.find(({ id }) => id === fault.node)!.role]!;
    return ifCrashed === undefined
      ? []
      : `This model assumes that ${nodeText(fault.node)} does not crash. ${ifCrashed}`;
  });
  const arrival = `This model assumes that ${listText(types)} ${types.length > 1 ? 'arrive' : 'arrives'}.`;
  return [...(types.length === 0 ? [] : [`${arrival} ${model.ifLost}`]), ...new Set(crashes)];
}

/** Whether a cause can account for a loss. A message to a crashed node is a matter of that crash. */
function loses({ faults }: WorldSpec, { removal }: Suspect, { reason, type, to }: EventDetails['lose']): boolean {
  if (removal.of === 'loss' || removal.of === 'link') return reason === 'dropped' || reason === 'queue-full';
  const fault = removal.of === 'fault' ? faults[removal.index]! : undefined;
  if (fault?.kind === 'partition') return reason === 'partition';
  return fault?.kind === 'lose' && reason === 'dropped' && (fault.type ?? type) === type && (fault.to ?? to) === to;
}
