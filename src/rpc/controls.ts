/** The state of a view's controls. */
import type { Control } from '../base/control';

/** The position of each control. */
interface ControlSetting {
  /** Identifies the scenario that the controls change. Tracks and previews are valid while it stays the same. */
  readonly key: number;
  readonly positions: readonly number[];
}

export interface ControlsState extends ControlSetting {
  /** `own` is the position of the value in the file, or -1. */
  readonly controls: readonly Control[];
  /** The reason for each control that the what-if lacks. */
  readonly removed?: readonly string[];
}

export interface PreviewRequest {
  readonly key: number;
  /** The positions of the controls in each run, the most urgent run first. */
  readonly settings: readonly (readonly number[])[];
}

export interface ControlTarget extends ControlSetting {
  /** The index of the control that moves. */
  readonly control: number;
}
