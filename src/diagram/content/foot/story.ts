import type { Scene } from '../../scene/scene';
import type { Moment } from '../../structure/moments';

/** The input of a foot. `moments` is not empty. */
export interface Story {
  readonly scene: Scene;
  readonly moments: readonly Moment[];
}
