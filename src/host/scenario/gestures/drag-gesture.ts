/** Converts a drag in the diagram into the same gesture as the equivalent command. Independent of VS Code. */
import type { Cut } from '../../../kernel/event';
import type { Drag, DragLimit } from '../../../rpc/drag';
import type { Draft } from '../../../scenario/edit/draft';
import { precheckGesture } from '../../../scenario/edit/edit-scenario';
import { operationOf } from '../../../scenario/edit/fault-of-event';
import type { Gesture } from '../../../scenario/edit/gesture';
import { earliestArrival } from '../../../scenario/edit/message-changes';
import { durationLiteral } from '../../../scenario/schema/units';
import { KIND } from '../../../trace/trace';
import type { Trace } from '../../../trace/trace';
import type { Prompter, PickItem, NotApplicable } from './change-gesture';
import { shortList } from './change-gesture';

/** Returns how far an event can be dragged, or why it cannot be. */
export function dragLimit(draft: Draft, trace: Trace, event: number): DragLimit {
  if (trace.kind[event] === KIND.invoke) {
    const operation = operationOf(trace, event);
    return operation === undefined
      ? { no: 'this event is not an operation in the scenario’s workload' }
      : { earliestUs: 0 };
  }
  const earliest = earliestArrival(draft, trace, event);
  return typeof earliest === 'number' ? { earliestUs: earliest } : { no: earliest.message };
}

/** Resolves to the gesture, to the reason why there is none, or to undefined if the user cancels. */
export async function gestureOfDrag(
  drag: Drag,
  draft: Draft,
  trace: Trace,
  prompter: Pick<Prompter, 'pick'>,
): Promise<Gesture | NotApplicable | undefined> {
  switch (drag.what) {
    case 'arrive': {
      const gesture: Gesture = { do: 'arrive', event: drag.event, atUs: drag.atUs };
      const rejection = precheckGesture(draft, gesture, trace);
      return rejection === undefined ? gesture : { no: rejection.message };
    }
    case 'operation': {
      const { workload } = draft.scenario.world;
      const operation = operationOf(trace, drag.event);
      if (operation === undefined) return { no: 'this event is not an operation in the scenario’s workload' };
      // Shift by the drag distance, because a busy client may have started later than the scenario specifies.
      return {
        do: 'move-operation',
        operation,
        atUs: Math.max(0, workload[operation]!.atUs + drag.atUs - trace.t[drag.event]!),
      };
    }
    case 'pause':
      return drag.untilUs > drag.atUs
        ? { do: 'pause', node: drag.node, atUs: drag.atUs, forUs: drag.untilUs - drag.atUs }
        : { no: 'the pause has no length' };
    case 'partition': {
      if (drag.untilUs <= drag.atUs) return { no: 'the partition has no length' };
      const partitions = partitionsAcross(
        drag.nodes,
        draft.scenario.world.nodes.map(({ id }) => id),
      );
      const title = `Partition from ${durationLiteral(drag.atUs)} to ${durationLiteral(drag.untilUs)}`;
      const cut =
        partitions.length <= 1
          ? partitions[0]?.value
          : await prompter.pick({ title, placeHolder: 'Select the two sides of the partition' }, partitions);
      if (partitions.length === 0) return { no: 'a partition needs at least two nodes' };
      return cut && { do: 'partition', atUs: drag.atUs, untilUs: drag.untilUs, cut };
    }
  }
}

/**
 * Returns the partitions that a drag across lanes may mean, such as its first lane from its last, or all of them from
 * the rest. With only two nodes, there is just one.
 */
export function partitionsAcross(dragged: readonly string[], all: readonly string[]): readonly PickItem<Cut>[] {
  const covered = dragged.filter((id) => all.includes(id));
  const [first, last] = [covered[0], covered.at(-1)];
  if (first === undefined || last === undefined || first === last) return [];
  const partitions: PickItem<Cut>[] = [
    {
      label: `${first} ✂ ${last}`,
      description: 'no messages between these two nodes',
      value: { groups: [[first], [last]] },
    },
  ];
  if (all.length === 2) return partitions;
  const rest = all.filter((id) => !covered.includes(id));
  const between = covered.slice(1, -1);
  if (rest.length > 0)
    partitions.push({
      label: `${shortList(covered)} ✂ ${shortList(rest)}`,
      description: 'the selected nodes and the others',
      value: { groups: [covered, rest] },
    });
  for (const one of [first, last]) {
    const others = all.filter((id) => id !== one);
    partitions.push({
      label: `${one} ✂ everyone else`,
      description: 'no messages in either direction',
      value: { groups: [[one], others] },
    });
  }
  if (between.length > 0) {
    partitions.push({
      label: `${first} ✂ ${shortList([...between, last])}`,
      description: 'the first node and the other selected nodes',
      value: { groups: [[first], [...between, last]] },
    });
  }
  partitions.push(
    { label: `${first} ✕→ ${last}`, description: 'one way', value: { from: [first], to: [last] } },
    { label: `${first} ←✕ ${last}`, description: 'one way', value: { from: [last], to: [first] } },
  );
  return partitions;
}
