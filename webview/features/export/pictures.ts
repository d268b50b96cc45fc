/** Image export. Describes the current view to the host, rasterises the SVG that the host draws, and copies images. */
import { mapPair } from '../../../src/base/pair';
import type { Pair } from '../../../src/base/pair';
import { errorMessage } from '../../../src/base/problem';
import { packEvents } from '../../../src/rpc/event-bits';
import type {
  PictureEvents,
  PictureFold,
  PictureLinearizationPoint,
  PicturePart,
  PictureScene,
  PictureUse,
  RasterRequest,
} from '../../../src/rpc/picture';
import { eventOfRow, isHidden, rowCount, rowsBefore } from '../../../src/diagram/structure/rows';
import type { LinearizationMarks } from '../../store/run/placings';
import type { Store } from '../../store/store';
import { savedFoldsOf } from '../../store/spans/span-view';
import { showsTree, timeAxisOf } from '../../store/view/time-axis';
import type { Transport } from '../../store/host/transport';
import { isTimed } from '../../store/run/event-labels';
import { rasterise } from './raster';

/** Maximum number of events that an export draws individually. */
const MAX_EVENTS = 2000;

export interface ImageExporter {
  /** Exports or copies the current view. */
  exportView(use: PictureUse | 'copy'): void;
  /** Handles the host's request to rasterise an SVG. */
  handleRasterRequest(request: RasterRequest): void;
}

/**
 * `onScreen` returns the range of events in the viewport (`to` is exclusive). `knows` tests whether an event is known
 * in the current perspective.
 */
export function createImageExporter(
  store: Store,
  transport: Transport,
  knows: (event: number) => boolean,
  onScreen: () => { readonly from: number; readonly to: number },
): ImageExporter {
  return {
    exportView(use) {
      store.run?.visit?.end();
      const stories = store.pairedSteps?.stores;
      const scene = stories === undefined ? sceneOf(store, onScreen(), knows) : sceneOfPair(store, stories);
      if (scene === undefined) return;
      if (use === 'copy') void copy(scene);
      else transport.send({ type: 'picture', use, scene });
    },
    handleRasterRequest({ id, svg }) {
      rasterise(svg).then(
        async (blob) => transport.send({ type: 'raster', answer: { id, png: await blob.arrayBuffer() } }),
        (error: unknown) => transport.send({ type: 'raster', answer: { id, problem: errorMessage(error) } }),
      );
    },
  };

  /** Copies the selection, or else the viewport. A whole trace would be too large for the clipboard. */
  async function copy(scene: PictureScene): Promise<void> {
    const part: PicturePart = scene.parts.selection === undefined ? 'window' : 'selection';
    try {
      const svg = await transport.request('pictureOf', { scene, part });
      if (svg === undefined) return;
      await waitForFocus();
      // Call `write` immediately, while the user activation is valid. The image may resolve later.
      await navigator.clipboard.write([new ClipboardItem({ 'image/png': rasterise(svg) })]).then(
        () => transport.send({ type: 'copied' }),
        () => transport.send({ type: 'copyText', text: svg }),
      );
    } catch (error) {
      transport.send({ type: 'copied', problem: errorMessage(error) });
    }
  }
}

/** Two stories are exported whole. The scene of the merged run is for Mermaid, which draws only one run. */
function sceneOfPair(merged: Store, stories: Pair<Store>): PictureScene {
  const wholeScene = (store: Store): PictureScene => {
    const scene = sceneOf(store, { from: 0, to: store.run!.columns.length }, () => true)!;
    return { ...scene, parts: { whole: scene.parts.whole! } };
  };
  const { story: _story, ...scene } = wholeScene(merged);
  return { ...scene, stories: mapPair(stories, wholeScene) };
}

/** Describes the current view for export. Returns undefined if there are no events. */
function sceneOf(
  store: Store,
  viewport: { readonly from: number; readonly to: number },
  knows: (event: number) => boolean,
): PictureScene | undefined {
  const { run, step, marked, view, visible } = store;
  if (run === undefined || run.columns.length === 0) return undefined;
  const { rows } = visible;
  const total = rowCount(rows, run.columns.length);
  const isShown = (event: number): boolean => !isHidden(rows, event) && knows(event);
  const part = (from: number, to: number, around: number): PictureEvents => {
    const [first, end] = [rowsBefore(rows, from), Math.min(total, rowsBefore(rows, to))];
    const count = Math.max(0, Math.min(MAX_EVENTS, end - first));
    // If there are too many events, take those around `around`.
    const start = Math.max(first, Math.min(end - count, rowsBefore(rows, around) - Math.floor(count / 2)));
    return {
      total: Math.max(0, end - first),
      events: Int32Array.from({ length: count }, (_, k) => eventOfRow(rows, start + k)).filter(knows),
      ...(end - first > count ? { all: packEvents(from, Math.min(to, run.columns.length), isShown) } : {}),
    };
  };
  const parts = {
    whole: part(0, run.columns.length, step),
    window: part(viewport.from, viewport.to, step),
    ...(marked < 0
      ? {}
      : { selection: part(Math.min(marked, step), Math.max(marked, step) + 1, Math.min(marked, step)) }),
  };
  const folds = new Map<number, PictureFold>();
  for (const { events } of Object.values(parts)) {
    for (const event of events) {
      const fold = visible.foldOf(event);
      if (fold !== undefined) folds.set(event, { ...fold, event });
    }
  }
  const { seenBy, placings } = run;
  const incident = store.recordingSteps?.incident;
  return {
    run: run.number,
    step,
    ...(store.showsStory && !store.filtered ? { story: true } : {}),
    ...(incident && { story: true, incidentChoice: { finding: incident.finding ?? -1, opened: incident.opened } }),
    ...(run.showsMainPicture === true ? { mainPicture: true } : {}),
    ...(view.tab === 'sequence' && run.showsMainPicture !== true ? { view: view.tab } : {}),
    ...(showsTree(store) ? { tree: { folds: savedFoldsOf(view.tree, view.focusSpan) } } : {}),
    ...(view.focusSpan === undefined ? {} : { focusSpan: view.focusSpan }),
    ...(seenBy === undefined ? {} : { seenAs: { node: seenBy.name, event: seenBy.event } }),
    // Logical clocks are undefined across two runs.
    clocks: run.info.comparison === undefined || view.clocks === 'none' ? view.clocks : 'recorded',
    pins: view.pins,
    // Linearization points depend on events that a single node cannot know.
    places: seenBy === undefined && placings !== undefined ? linearizationPointsIn(placings, Object.values(parts)) : [],
    unplaced: seenBy === undefined && placings?.missed === undefined ? (placings?.unplaced ?? -1) : -1,
    spacing: isTimed(run) ? timeAxisOf(store).spacing : 'even',
    timeDirection: timeAxisOf(store).timeDirection,
    dark: /\bvscode-dark\b|\bvscode-high-contrast\b(?!-light)/.test(document.body.className),
    laneOrder: view.laneOrder,
    hiddenLanes: view.hiddenLanes,
    laneOwners: visible.storyLanes.owners,
    folds: [...folds.values()],
    parts,
  };
}

/** Returns the linearization points that lie within one of the parts. */
function linearizationPointsIn(
  { all }: LinearizationMarks,
  parts: readonly { readonly events: Int32Array }[],
): PictureLinearizationPoint[] {
  const found: PictureLinearizationPoint[] = [];
  for (const [event, point] of all) {
    if (found.length >= MAX_EVENTS) break;
    const isIn = parts.some(
      ({ events }) => events.length > 0 && point.after >= events[0]! && point.after <= events[events.length - 1]!,
    );
    if (isIn) found.push({ ...point, event });
  }
  return found;
}

/**
 * Resolves when the page has the focus, or after one second. Writing to the clipboard requires focus, and the Command
 * Palette returns it only after the command has started.
 */
function waitForFocus(): Promise<void> {
  if (document.hasFocus()) return Promise.resolve();
  return new Promise((resolve) => {
    addEventListener('focus', () => resolve(), { once: true });
    setTimeout(resolve, 1000);
  });
}
