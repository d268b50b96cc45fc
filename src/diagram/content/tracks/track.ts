/**
 * A track shows a lasting state along a lane, such as a role, a lease or a lock. One file defines how it is read from a
 * trace and described.
 */
import type { ChangeSource, Changes } from '../../../trace/state/track-changes';
import type { RowAxis } from '../../structure/row-axis';
import type { Scene } from '../../scene/scene';

export interface Track extends ChangeSource {
  /** Set if no node can observe this state. It then has no block and no description in a node's perspective. */
  readonly hidden?: true;
  /** Returns the period that includes change `k`, if any. It is drawn as a block. */
  readonly periodAt?: (scene: Scene, axis: RowAxis, changes: Changes, k: number) => Period | undefined;
  /**
   * Describes the state after change `k` as a phrase about the node, or returns ''. At an event (`now.event` is not
   * -1), also describes a state that ends there.
   */
  describe(scene: Scene, changes: Changes, k: number, now: { readonly us: number; readonly event: number }): string;
}

/** A period of one node. */
export interface Period {
  readonly kind: 'down' | 'paused' | 'waits' | 'slow' | 'conflict' | 'role' | 'lease' | 'holds' | 'timer';
  readonly from: number;
  /** The event that ends it or, with `untilUs`, the first event after its end. -1 if it outlasts the run. */
  readonly to: number;
  readonly untilUs?: number | undefined;
  /** The name, and further lines. */
  readonly lines: readonly string[];
  readonly hasDuration: boolean;
  /** True for a role that does not lead, such as a candidate. */
  readonly isMinor?: boolean;
  /** The event whose label the name replaces. */
  readonly replaces?: number | undefined;
}
