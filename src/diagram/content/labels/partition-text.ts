/** The label of a network partition. */
import type { detailIn } from '../text-frame';
import { markText } from '../../../trace/labels/mark-text';
import type { Scene } from '../../scene/scene';
import { hasTime, isTimed } from '../../scene/scene';
import { formatDuration } from '../../../base/wording/duration';

export function partitionText(sides: ReturnType<typeof detailIn>, duration: string): string {
  const name = markText('partition', '', undefined);
  return name + duration + markText('partition', '', sides).slice(name.length);
}

/** Returns ` for 2 s`, or '' if the trace does not have both times. */
export function partitionDuration(scene: Scene, start: number): string {
  const { partner, t } = scene.columns;
  const heal = partner[start]!;
  return heal > start && isTimed(scene) && hasTime(scene, start) && hasTime(scene, heal)
    ? ` for ${formatDuration(t[heal]! - t[start]!)}`
    : '';
}
