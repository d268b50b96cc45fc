/** Decides whether the words of a what-if's step replace those of the earlier steps, in the editor and the player. */
import { withOriginalMark } from '../../base/control';
import type { Draft } from '../../scenario/edit/draft';
import type { ControlsGesture, Gesture } from '../../scenario/edit/gesture';
import { describeWhatIf } from './describe-change';

/** Returns all changes that are in effect, or undefined for a control whose label can follow the earlier words. */
export function stepSummary(original: Draft, changed: Draft, gesture: Gesture): string | undefined {
  if (gesture.do === 'set-controls' && !overridesChange(original, gesture)) return undefined;
  return describeWhatIf(original, changed);
}

function overridesChange({ scenario }: Draft, { controls, positions }: ControlsGesture): boolean {
  const moved = controls.filter(({ own }, k) => positions[k] !== own);
  return moved.some((control) => withOriginalMark(control, scenario.controls ?? []).own !== control.own);
}
