/** Lays out the strips of a short story and fits its rows, once for each change of the story, the lanes or the loaded details. */
import { nearestEvent, yOf } from '../../../src/diagram/layout/axis';
import { fitStory, fitStoryAbove, storyLanes } from '../../../src/diagram/fit';
import type { FitOptions } from '../../../src/diagram/fit';
import { layOutFoot, outranksFit } from '../../../src/diagram/foot/foot';
import type { Foot } from '../../../src/diagram/foot/foot';
import { withOutset } from '../../../src/diagram/layout/lanes';
import type { Lanes } from '../../../src/diagram/layout/lanes';
import { withRowYs } from '../../../src/diagram/placement/row-space';
import { withStrips } from '../../../src/diagram/strips/layout';
import type { Store } from '../../store/store';
import { DEFAULT_VIEW } from '../../store/view/view-state';
import type { Camera } from './camera';
import type { DiagramState } from '../diagram-state';
import type { LaneSizer } from './lane-widths';
import { MARGIN_PX } from './scale';
import type { ViewAxis } from './scale';

/** A short story that is fitted to the height `maxPx`. */
export interface FittedStory extends FitOptions {
  readonly maxPx: number;
  /** Set if the story has a foot, and its rows end or scroll above it. */
  readonly foot?: Foot | undefined;
}

export interface StoryFit {
  /** The latest layout. Undefined if there is no short story. */
  readonly story: FittedStory | undefined;
  /** Overrides the positions of the rows until the next layout. */
  setRowYs(ys: readonly number[]): void;
  /** Updates `state.axis` if its inputs have changed. Returns true if it has laid the story out again. */
  update(axis: ViewAxis, options: Omit<FitOptions, 'axis'>): boolean;
  invalidate(): void;
  /** Drops the layout and its foot, for a diagram that is no short story. */
  clear(): void;
}

export function createStoryFit(store: Store, camera: Camera, laneSizer: LaneSizer, state: DiagramState): StoryFit {
  let fitted: ViewAxis | undefined;
  let fittedKey = '';
  let latest: FittedStory | undefined;
  const invalidate = (): void => void (fitted = undefined);
  for (const topic of ['grew', 'details', 'annotations'] as const) store.on(topic, invalidate);

  return {
    invalidate,
    clear() {
      invalidate();
      if (camera.alongPx === camera.fullAlongPx) return;
      camera.setCoveredPx(0);
      laneSizer.fit(state.axis!);
    },
    get story() {
      return fitted === state.axis ? latest : undefined;
    },
    setRowYs(ys) {
      if (fitted !== undefined) apply(fitted, withRowYs(fitted, ys).offsets);
    },
    update(axis, options) {
      const maxPx = store.view.rowPx === DEFAULT_VIEW.rowPx ? camera.fullAlongPx : Infinity;
      const key = `${maxPx} ${camera.fullAlongPx} ${options.lanes.widthPx} ${options.lanes.gutterPx} ${options.contentWidthPx} ${options.clocks.kind} ${options.scene.seenBy?.name}`;
      if (axis === fitted && key === fittedKey) return false;
      const unfitted = { ...axis, offsets: undefined };
      state.lanes = lanesOf({ ...options, axis: unfitted });
      const story = { ...options, lanes: state.lanes, axis: unfitted };
      const foot = footOf(story);
      const above = foot && maxPx < Infinity ? fitStoryAbove(foot.heightPx, story, maxPx) : undefined;
      const spaced = above ?? fitStory(story, maxPx);
      const hasFoot = foot !== undefined && (above !== undefined || outranksFit(foot, camera.fullAlongPx));
      latest = { ...story, axis: spaced, maxPx, foot: hasFoot ? foot : undefined };
      camera.setCoveredPx(latest.foot?.heightPx ?? 0);
      fittedKey = key;
      apply(axis, spaced.offsets);
      return true;
    },
  };

  /** A foot would cover the scroll bar of lanes that pan, and the lanes of a diagram whose time runs rightward. */
  function footOf({ axis, lanes, rightward, scene }: FitOptions): Foot | undefined {
    const hasSpace = !rightward && lanes.widthPx <= camera.acrossPx;
    return hasSpace ? layOutFoot(scene, axis.moments, camera.acrossPx) : undefined;
  }

  /** A preview keeps the outset of the previous layout, so that its labels do not move the lanes during a drag. */
  function lanesOf(options: FitOptions): Lanes {
    const [held, lanes] = [latest?.lanes, withOutset(options.lanes, undefined)];
    const hasSameLanes = held?.count === lanes.count && held.widthPx === lanes.widthPx;
    if (state.run?.info.preview === undefined || !hasSameLanes) return storyLanes(options);
    return withOutset(withStrips({ ...options, lanes }), held.outset);
  }

  function apply(axis: ViewAxis, offsets: ViewAxis['offsets']): void {
    state.axis = fitted = { ...axis, offsets };
    laneSizer.fit(fitted);
    keepPosition(axis, fitted);
  }

  /** Keeps the current event where it is on screen, or else the first row in view. */
  function keepPosition(before: ViewAxis, after: ViewAxis): void {
    const { along, alongPx } = camera;
    const stepY = yOf(before, store.step) - along;
    const anchor = stepY >= 0 && stepY <= alongPx ? store.step : nearestEvent(before, along);
    const shiftPx = yOf(after, anchor) - yOf(before, anchor);
    if (Math.abs(shiftPx) >= 1 && (along > 0 || yOf(after, anchor) > alongPx - MARGIN_PX))
      camera.moveTo(camera.target + shiftPx);
  }
}
