/** Computes the sizes of the lanes, their heads and the gutter. */
import { heightOf } from '../../src/diagram/layout/axis';
import { layoutLanes } from '../../src/diagram/layout/lanes';
import type { LaneOptions, Lanes } from '../../src/diagram/layout/lanes';
import type { Ruler } from '../../src/diagram/ruler';
import { formatTime } from '../../src/base/time';
import type { Store } from '../store/store';
import type { Camera } from './camera';
import type { DiagramState } from './diagram-state';
import type { DiagramSurface } from './picture';
import type { ViewAxis } from './scale';

export interface LaneSizer {
  /** Lays out the lanes for the current viewport, and resizes the surface and the camera's content. */
  fit(axis: ViewAxis): void;
  /** Returns the space after the last lane. */
  trailPx(): number;
  /** Returns the height of the heads, or their width when time runs rightward. */
  headsPx(): number;
}

const LANES: LaneOptions = { gutterPx: 92, minLanePx: 124, maxLanePx: 360 };
/** When time runs rightward, a lane needs one line of labels above and one below, and the gutter needs one line. */
const RIGHTWARD_LANES: LaneOptions = { gutterPx: 30, minLanePx: 60, maxLanePx: 150 };
/** Extra gutter space for the difference markers. */
const MARKERS_PX = 12;
/** Lane space taken by the strip of one pinned field. */
const STRIP_PX = 8;
/** Narrower lane width, allowed if all lanes then fit. Scrolling across the lanes forces a full redraw. */
const TIGHT_LANE_PX = 96;
/** Space after the last lane, for its labels. */
const TRAIL_PX = 64;
const RIGHTWARD_TRAIL_PX = 16;
/** Size of the heads including their border: the height, and the range of widths when time runs rightward. */
const HEADS_PX = 43;
const MIN_HEADS_PX = 72;
const MAX_HEADS_PX = 168;
/** Padding around the longest name. Names are larger and bolder than labels, by `NAME_SCALE`. */
const HEAD_PAD_PX = 22;
const NAME_SCALE = 1.28;
/** Maximum number of names measured. */
const MAX_NAMES = 64;

/**
 * In a story narrower than this, the gutter shrinks to fit its times and the lanes move closer, so that the labels of
 * the last lane are not truncated.
 */
const NARROW_PX = 600;
const MIN_GUTTER_PX = 60;
const GUTTER_PAD_PX = 34;
/** Maximum number of times measured. */
const MAX_TIMES = 200;

/** Placeholder until the first layout. */
export const NO_LANES: Lanes = layoutLanes(1, 0, LANES);

interface LaneSizerOptions {
  readonly element: HTMLElement;
  readonly surface: DiagramSurface;
  readonly store: Store;
  readonly camera: Camera;
  readonly ruler: Ruler;
  readonly state: DiagramState;
}

export function createLaneSizer({ element, surface, store, camera, ruler, state }: LaneSizerOptions): LaneSizer {
  let rightwardHeadsPx = 0;
  let downwardTrailPx = TRAIL_PX;
  let timeWidthCache: { readonly of: unknown; readonly length: number; readonly widthPx: number } | undefined;

  return { fit, trailPx, headsPx };

  function fit(axis: ViewAxis): void {
    const count = store.visible.lanes?.count ?? state.run?.columns.nodes.length ?? 1;
    const isNarrow = store.showsStory && camera.acrossPx < NARROW_PX;
    const gutterPx = isNarrow ? narrowGutterPx() : LANES.gutterPx;
    // Leave as much space after the last lane as between two lanes.
    downwardTrailPx = isNarrow ? Math.max(TRAIL_PX, (camera.acrossPx - gutterPx) / (count + 1)) : TRAIL_PX;
    const evenLanePx = (camera.acrossPx - downwardTrailPx - gutterPx) / Math.max(1, count);
    const options = camera.rightward
      ? rightwardOptions()
      : {
          ...LANES,
          gutterPx,
          minLanePx: evenLanePx >= TIGHT_LANE_PX && evenLanePx < LANES.minLanePx ? TIGHT_LANE_PX : LANES.minLanePx,
        };
    if (camera.rightward) fitHeads();
    const lanes = layoutLanes(
      state.run?.columns.nodes.length ?? 1,
      camera.acrossPx - trailPx(),
      options,
      store.visible.lanes,
    );
    // The strips stay valid until the story is fitted (story-fit.ts) or the window is drawn again.
    const { strips, halfPx } = state.lanes;
    state.lanes = { ...lanes, strips, halfPx };
    surface.resize(camera.widthPx, camera.heightPx, state.lanes.gutterPx, camera.rightward);
    camera.setContent(heightOf(axis), state.lanes.widthPx + trailPx());
  }

  function narrowGutterPx(): number {
    const { run } = state;
    if (run === undefined || run.columns.length === 0 || run.info.header.timed === false) return LANES.gutterPx;
    const { t, length } = run.columns;
    if (timeWidthCache?.of !== run || timeWidthCache.length !== length) {
      let widthPx = 0;
      const stride = Math.ceil(length / MAX_TIMES);
      for (let i = 0; i < length; i += stride) widthPx = Math.max(widthPx, ruler.widthPx(formatTime(t[i]!)));
      timeWidthCache = { of: run, length, widthPx };
    }
    return Math.round(Math.min(LANES.gutterPx, Math.max(MIN_GUTTER_PX, timeWidthCache.widthPx + GUTTER_PAD_PX)));
  }

  /** Adds space for the strips of pinned fields and for the difference markers. */
  function rightwardOptions(): LaneOptions {
    const { gutterPx, minLanePx, maxLanePx } = RIGHTWARD_LANES;
    const strips = new Map<string, number>();
    for (const { node } of store.view.pins) strips.set(node, (strips.get(node) ?? 0) + 1);
    const markersPx = state.run?.info.comparison !== undefined || state.run?.ghost !== undefined ? MARKERS_PX : 0;
    return {
      gutterPx: gutterPx + markersPx,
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
        ruler.widthPx(id) * NAME_SCALE,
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
    return camera.rightward ? RIGHTWARD_TRAIL_PX : downwardTrailPx;
  }

  function headsPx(): number {
    return camera.rightward ? rightwardHeadsPx : HEADS_PX;
  }
}
