/** Computes the sizes of the lanes, their heads and the gutter. */
import { ICON_SPACE_PX } from '../../../src/diagram/content/heads/icon-place';
import { NAME_SCALE, TRAIL_PX, fitLanes } from '../../../src/diagram/fit';
import { gutterPxOf } from '../../../src/diagram/gutter-width';
import { heightOf } from '../../../src/diagram/layout/axis';
import { layoutLanes, withOutset } from '../../../src/diagram/layout/lanes';
import type { LaneOptions, Lanes } from '../../../src/diagram/layout/lanes';
import { withSharedWidths } from '../../../src/diagram/pair/lanes';
import { isShortStory } from '../../../src/diagram/placement/short-story';
import type { Ruler } from '../../../src/diagram/frame/ruler';
import type { Store } from '../../store/store';
import type { Camera } from './camera';
import type { DiagramState } from '../diagram-state';
import type { DiagramSurface } from '../surface/picture';
import type { ViewAxis } from './scale';

export interface LaneSizer {
  /** Lays out the lanes for the current viewport, and resizes the surface and the camera's content. */
  fit(axis: ViewAxis): void;
  /** Returns the lanes for the current viewport, regardless of another story. */
  ownLanes(axis: ViewAxis): Lanes;
  /** Returns the width of the narrowest lanes with their gutter. */
  minWidthPx(axis: ViewAxis): number;
  /** Returns the space after the last lane. */
  trailPx(): number;
  /** Returns the height of the heads, or their width when time runs rightward. */
  headsPx(): number;
}

const LANES: LaneOptions = { gutterPx: 92, minLanePx: 96, maxLanePx: 360 };
/** When time runs rightward, a lane needs one line of labels above and one below, and the gutter needs one line. */
const RIGHTWARD_LANES: LaneOptions = { gutterPx: 30, minLanePx: 60, maxLanePx: 150 };
/** Extra gutter space for the difference markers. */
const MARKERS_PX = 12;
/** The padding of the gutter has room for a time with one more digit. */
const GUTTER_SLACK_PX = 8;
/** Lane space taken by the strip of one pinned field. */
const STRIP_PX = 8;
const RIGHTWARD_TRAIL_PX = 16;
/** Size of the heads including their border: the height, and the range of widths when time runs rightward. */
const HEADS_PX = 37;
const MIN_HEADS_PX = 72;
const MAX_HEADS_PX = 168;
/** Padding around the longest name. */
const HEAD_PAD_PX = 18;
/** Maximum number of names measured. */
const MAX_NAMES = 64;

/** Placeholder until the first layout. */
export const NO_LANES: Lanes = layoutLanes(1, 0, LANES);

interface LaneSizerOptions {
  readonly element: HTMLElement;
  readonly surface: DiagramSurface;
  readonly store: Store;
  readonly camera: Camera;
  readonly ruler: Ruler;
  readonly state: DiagramState;
  readonly otherLanes: () => Lanes | undefined;
}

export function createLaneSizer({
  element,
  surface,
  store,
  camera,
  ruler,
  state,
  otherLanes,
}: LaneSizerOptions): LaneSizer {
  let rightwardHeadsPx = 0;
  /** The last measurement of a long diagram's gutter, because `fit` runs in every frame. */
  let gutter: { readonly axis: ViewAxis; readonly length: number; readonly px: number } | undefined;

  return { fit, ownLanes: lanesFor, minWidthPx: (axis) => lanesFor(axis, 0).widthPx + trailPx(), trailPx, headsPx };

  function fit(axis: ViewAxis): void {
    if (camera.rightward) fitHeads();
    // The strips stay valid until the story is fitted (story-fit.ts) or the window is drawn again.
    const { strips, halfPx, outset } = state.lanes;
    const lanes = { ...withSharedWidths(heldDuringDrag(lanesFor(axis)), otherLanes()), strips, halfPx };
    state.lanes = isShortStory(axis, lanes) ? withOutset(lanes, outset) : lanes;
    surface.resize(camera.widthPx, camera.heightPx, state.lanes.gutterPx, camera.rightward);
    camera.setContent(heightOf(axis), state.lanes.widthPx + trailPx());
  }

  /** The times of each previewed run have another width. The lanes move only if those times would not fit. */
  function heldDuringDrag(lanes: Lanes): Lanes {
    const { count, gutterPx, lanePx, widthPx } = state.lanes;
    const fits = lanes.count === count && lanes.gutterPx <= gutterPx + GUTTER_SLACK_PX;
    return state.run?.info.preview !== undefined && fits ? { ...lanes, gutterPx, lanePx, widthPx } : lanes;
  }

  function lanesFor(axis: ViewAxis, acrossPx = camera.acrossPx): Lanes {
    const { rightward } = camera;
    const order = store.visible.lanes;
    const lanes = { count: order?.count ?? state.run!.columns.nodes.length, order };
    if (rightward) return layoutLanes(lanes.count, acrossPx - RIGHTWARD_TRAIL_PX, rightwardOptions(), order);
    if (isShortStory(axis, lanes)) return fitLanes({ scene: state.run!, axis, lanes, ruler }, acrossPx, markersPx());
    const { length } = axis.columns;
    if (gutter?.axis !== axis || gutter.length !== length)
      gutter = { axis, length, px: Math.max(LANES.gutterPx, gutterPxOf(state.run!, axis, ruler)) };
    return layoutLanes(lanes.count, acrossPx - TRAIL_PX, { ...LANES, gutterPx: gutter.px }, order);
  }

  function markersPx(): number {
    return state.run?.info.comparison !== undefined || state.run?.ghost !== undefined ? MARKERS_PX : 0;
  }

  /** Adds space for the strips of pinned fields and for the difference markers. */
  function rightwardOptions(): LaneOptions {
    const { gutterPx, minLanePx, maxLanePx } = RIGHTWARD_LANES;
    const strips = new Map<string, number>();
    for (const { node } of store.view.pins) strips.set(node, (strips.get(node) ?? 0) + 1);
    return {
      gutterPx: gutterPx + markersPx(),
      minLanePx: minLanePx + STRIP_PX * Math.max(0, ...strips.values()),
      maxLanePx,
    };
  }

  /** Sizes the column of heads to the longest name or role, up to a fifth of the diagram's width. */
  function fitHeads(): void {
    const bands = state.run?.info.header.show?.bands;
    const nameWidths = (state.run?.columns.nodes ?? []).slice(0, MAX_NAMES).map(({ id, role = '' }) => {
      const round = bands !== undefined && Object.hasOwn(bands, role) ? bands[role]?.round : undefined;
      return Math.max(
        ruler.widthPx(id) * NAME_SCALE + ICON_SPACE_PX,
        ruler.widthPx(round === undefined ? role : `candidate · ${round.word} 99`),
      );
    });
    const maxPx = Math.min(MAX_HEADS_PX, (camera.widthPx + rightwardHeadsPx) / 5);
    const next = Math.round(Math.max(MIN_HEADS_PX, Math.min(maxPx, Math.max(0, ...nameWidths) + HEAD_PAD_PX)));
    if (next === rightwardHeadsPx) return;
    rightwardHeadsPx = next;
    element.style.setProperty('--heads', `${next}px`);
  }

  function trailPx(): number {
    if (camera.rightward) return RIGHTWARD_TRAIL_PX;
    return isShortStory(state.axis!, state.lanes) ? 0 : TRAIL_PX;
  }

  function headsPx(): number {
    return camera.rightward ? rightwardHeadsPx : HEADS_PX;
  }
}
