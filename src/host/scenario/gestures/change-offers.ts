/** Determines which change commands are unavailable at a point, so that menus can omit them. Independent of VS Code. */
import type { Draft } from '../../../scenario/edit/draft';
import { precheckGesture } from '../../../scenario/edit/edit-scenario';
import { operationOf } from '../../../scenario/edit/fault-of-event';
import type { Gesture } from '../../../scenario/edit/gesture';
import type { Trace } from '../../../trace/trace';
import { faultStartUs } from './change-gesture';
import type { GesturePoint } from './change-gesture';
import type { ChangeCommand } from './change-names';

/** Returns the commands that would be rejected at a point, as far as that is known without prompting. */
export function unavailableCommands(draft: Draft, trace: Trace, point: GesturePoint): readonly ChangeCommand[] {
  const { event, node } = point;
  const samples: readonly (readonly [ChangeCommand, Gesture])[] = [
    ['loseMessage', { do: 'lose', event }],
    ['delayMessage', { do: 'delay', event, byUs: 1 }],
    ['duplicateMessage', { do: 'duplicate', event, afterUs: 1 }],
    ['overtakePrevious', { do: 'overtake', event, which: 'previous' }],
    ['overtakeNext', { do: 'overtake', event, which: 'next' }],
    ['undoFault', { do: 'undo', event }],
    ['restartHere', { do: 'restart', node, atUs: faultStartUs(point, draft, trace) }],
  ];
  const rejected = samples.flatMap(([command, gesture]) => {
    const why = precheckGesture(draft, gesture, trace);
    // `no-change` applies only to the sample duration; the user can enter another.
    const promptsForDuration = command === 'delayMessage' || command === 'duplicateMessage';
    return why === undefined || (promptsForDuration && why.code === 'no-change') ? [] : [command];
  });
  const operation = operationOf(trace, event);
  if (operation === undefined) rejected.push('moveOperation', 'removeOperation');
  if (draft.scenario.world.nodes.length < 2) rejected.push('partitionHere');
  return rejected;
}
