/**
 * The minimap: the whole trace as a narrow strip at the right edge, or at the bottom when time runs rightward.
 *
 * Its columns show, from left to right: notes (differences in a comparison), lane activity, search matches, faults and
 * violations. The viewport is drawn below them and the current step above. Each category has its own column, so colour
 * is never the only cue. The lists offer the same information, so the minimap is hidden from screen readers.
 *
 * Content that depends only on the layout is cached in an offscreen canvas, which each render copies.
 */
import { heightOf, yOf } from '../../../src/diagram/layout/axis';
import type { Axis } from '../../../src/diagram/layout/axis';
import type { Lanes } from '../../../src/diagram/layout/lanes';
import type { Find } from '../../store/find/find';
import type { IntList } from '../../../src/base/structures/int-list';
import { createIntList } from '../../../src/base/structures/int-list';
import type { Run } from '../../store/store';
import type { Camera } from '../viewport/camera';
import { mapRows } from './map-rows';
import type { MapRows } from './map-rows';
import { unresolvedViolations } from '../../store/run/unresolved-violations';
import { pointIn } from '../../ui/css-zoom';
import type { ViewScope } from '../../ui/view-scope';

export interface Minimap {
  readonly element: HTMLElement;
  /** Redraws if anything changed. `scene.version` must change whenever the set of visible events does. */
  render(scene: MapScene): void;
}

interface MapScene {
  readonly run: Run;
  readonly axis: Axis;
  readonly lanes: Lanes;
  readonly camera: Camera;
  readonly step: number;
  readonly version: number;
  /** True if the user has enabled the minimap. */
  readonly enabled: boolean;
}

/** Positions of the columns as [start, width], in pixels. */
interface ColumnLayout {
  readonly width: number;
  readonly notes: readonly [number, number];
  readonly lanes: readonly [number, number];
  readonly hits: readonly [number, number];
  readonly faults: readonly [number, number];
  readonly violations: readonly [number, number];
}
const WIDE: ColumnLayout = {
  width: 44,
  notes: [1, 3],
  lanes: [6, 18],
  hits: [26, 5],
  faults: [32, 5],
  violations: [38, 6],
};
const NARROW: ColumnLayout = {
  width: 24,
  notes: [0, 2],
  lanes: [3, 6],
  hits: [10, 4],
  faults: [15, 4],
  violations: [20, 4],
};
/** Diagrams narrower than this get the narrow minimap. */
const NARROW_PX = 560;
const MIN_DIAGRAM_PX = 260;
const MIN_SLIDER_PX = 10;
/** Opacity of lane activity, which is the background for the landmarks. */
const LANE_OPACITY = 0.5;
const COLORS = ['lanes', 'notes', 'differences', 'hits', 'faults', 'violations', 'window', 'edge', 'step'] as const;
type Colors = { readonly [C in (typeof COLORS)[number]]: string };

/** `scrollTo` receives the position on the time axis to centre in the viewport. */
export function createMinimap(scope: ViewScope, find: Find, scrollTo: (middle: number) => void): Minimap {
  const element = document.createElement('div');
  element.className = 'minimap';
  element.setAttribute('aria-hidden', 'true');
  element.title =
    'The whole trace: notes or, of two runs, differences; lifelines, what was found, faults, violations. Click or drag to scroll.';
  element.hidden = true;
  const canvas = document.createElement('canvas');
  element.append(canvas);
  const cache = document.createElement('canvas');
  let colors: Colors | undefined;
  let cacheKey = '';
  let drawnKey = '';
  let indexedNotes: Run['notes'] | undefined;
  let notedEvents = createIntList();
  let scene: MapScene | undefined;
  /** Offset of the pointer from the slider's centre during a drag; otherwise undefined. */
  let grabOffset: number | undefined;
  /** Width of the diagram, from a ResizeObserver, because reading it would force a layout in every frame. */
  let diagramWidthPx = 0;
  let widthPx = -1;
  const resizeObserver = new ResizeObserver(([entry]) => {
    diagramWidthPx = entry?.contentRect.width ?? 0;
    if (scene !== undefined) requestAnimationFrame(() => render(scene!));
  });
  const themeObserver = new MutationObserver(() => {
    colors = undefined;
    cacheKey = drawnKey = '';
    if (scene !== undefined) render(scene);
  });
  themeObserver.observe(document.body, { attributes: true, attributeFilter: ['class'] });
  scope.onEnd(() => themeObserver.disconnect());
  listen();
  return { element, render };

  function render(next: MapScene): void {
    scene = next;
    const { axis, camera, enabled } = next;
    const totalPx = heightOf(axis);
    if (diagramWidthPx === 0 && element.parentElement !== null) resizeObserver.observe(element.parentElement);
    // Hide the minimap if the whole trace fits in the viewport.
    const shown = enabled && diagramWidthPx >= MIN_DIAGRAM_PX && totalPx > camera.alongPx + 1 && camera.alongPx > 0;
    if (element.hidden === shown) element.hidden = !shown;
    const columns = diagramWidthPx < NARROW_PX ? NARROW : WIDE;
    const width = shown ? columns.width : 0;
    if (width !== widthPx) element.parentElement?.style.setProperty('--map-width', `${width}px`);
    widthPx = width;
    if (!shown) return;
    const { rightward } = camera;
    const heightPx = Math.floor(camera.alongPx);
    const scale = globalThis.devicePixelRatio;
    colors ??= colorsOf(element);
    resizeCanvas(canvas, columns.width, heightPx, scale, rightward);
    updateCache(next, columns, heightPx, totalPx, scale, colors);
    const slider = sliderOf(next, heightPx, totalPx);
    const stepPx = next.step < axis.columns.length ? Math.round((yOf(axis, next.step) / totalPx) * heightPx) : -1;
    // In a long trace, most steps move the marker by less than a pixel.
    const key = `${cacheKey} ${Math.round(slider.top * scale)} ${Math.round(slider.height * scale)} ${stepPx}`;
    if (key === drawnKey) return;
    drawnKey = key;
    const context = canvas.getContext('2d')!;
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.clearRect(0, 0, canvas.width, canvas.height);
    applyOrientation(context, scale, rightward);
    drawSlider(context, slider, columns.width, colors);
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.drawImage(cache, 0, 0);
    applyOrientation(context, scale, rightward);
    if (stepPx >= 0) drawStep(context, stepPx, columns.width, colors);
  }

  /** Redraws the cached canvas if the layout has changed. */
  function updateCache(
    { run, axis, lanes, version, camera: { rightward } }: MapScene,
    columns: ColumnLayout,
    heightPx: number,
    totalPx: number,
    scale: number,
    palette: Colors,
  ): void {
    if (run.notes !== indexedNotes) {
      indexedNotes = run.notes;
      notedEvents = createIntList();
      for (const event of [...new Set(run.notes.map((note) => note.event))].sort((a, b) => a - b))
        if (event >= 0) notedEvents.push(event);
    }
    // Unless idle gaps are compressed, zooming affects the minimap only through the diagram's margin.
    const zoom = (axis.gaps?.count ?? 0) > 0 ? totalPx : Math.round((axis.marginPx / totalPx) * heightPx * scale);
    const runKey = `${run.number} ${run.columns.length} ${run.complete} ${run.notes.length}`;
    const key = `${runKey} ${version} ${axis.spacing} ${zoom} ${lanes.count} ${columns.width} ${heightPx} ${scale} ${find.version} ${rightward}`;
    if (key === cacheKey) return;
    cacheKey = key;
    resizeCanvas(cache, columns.width, heightPx, scale, rightward);
    const context = cache.getContext('2d')!;
    applyOrientation(context, scale, rightward);
    context.clearRect(0, 0, columns.width, heightPx);
    const [{ faults }, violations] = [run.columns, unresolvedViolations(run)];
    // A comparison has no notes, so that column shows its differences.
    const compared = run.info.comparison !== undefined;
    const landmarks: readonly IntList[] = [
      compared ? run.columns.origins.groups : notedEvents,
      find.hits,
      faults,
      violations,
    ];
    const rows = mapRows({ axis, lanes, totalPx, heightPx, maxColumns: columns.lanes[1], landmarks });
    drawLanes(context, rows, columns.lanes, heightPx, palette.lanes);
    const [noteRows, hitRows, faultRows, violationRows] = rows.marks as [
      Uint8Array,
      Uint8Array,
      Uint8Array,
      Uint8Array,
    ];
    drawMarks(context, noteRows, columns.notes, 3, compared ? palette.differences : palette.notes);
    drawMarks(context, hitRows, columns.hits, 2, palette.hits);
    drawMarks(context, faultRows, columns.faults, 2, palette.faults);
    drawMarks(context, violationRows, columns.violations, 4, palette.violations);
    // Violations also get a full-width line, so that they cannot be missed.
    drawMarks(context, violationRows, [0, columns.width], 1, palette.violations);
  }

  function listen(): void {
    element.addEventListener('pointerdown', (event) => {
      if (event.button !== 0 || scene === undefined) return;
      event.preventDefault();
      element.setPointerCapture(event.pointerId);
      const y = alongOf(event);
      const { top, height } = sliderOf(scene, scene.camera.alongPx, heightOf(scene.axis));
      grabOffset = y >= top && y <= top + height ? y - (top + height / 2) : 0;
      move(event);
    });
    element.addEventListener('pointermove', (event) => {
      if (grabOffset !== undefined) move(event);
    });
    for (const type of ['pointerup', 'pointercancel'] as const)
      element.addEventListener(type, () => (grabOffset = undefined));
    // The wheel scrolls the diagram.
    element.addEventListener(
      'wheel',
      (event) => {
        element.parentElement
          ?.querySelector('.view')
          ?.scrollBy(scene?.camera.rightward === true ? { left: event.deltaY || event.deltaX } : { top: event.deltaY });
        event.preventDefault();
      },
      { passive: false },
    );
  }

  function move(event: PointerEvent): void {
    if (scene === undefined) return;
    scrollTo(((alongOf(event) - (grabOffset ?? 0)) / scene.camera.alongPx) * heightOf(scene.axis));
  }

  function alongOf(event: PointerEvent): number {
    const { x, y } = pointIn(element, event);
    return scene?.camera.rightward === true ? x : y;
  }
}

/** Sets the canvas transform. When time runs rightward, it transposes the downward drawing. */
function applyOrientation(context: CanvasRenderingContext2D, scale: number, rightward: boolean): void {
  if (rightward) context.setTransform(0, scale, scale, 0, 0, 0);
  else context.setTransform(scale, 0, 0, scale, 0, 0);
}

function resizeCanvas(
  canvas: HTMLCanvasElement,
  acrossPx: number,
  alongPx: number,
  scale: number,
  rightward: boolean,
): void {
  const [widthPx, heightPx] = rightward ? [alongPx, acrossPx] : [acrossPx, alongPx];
  const width = Math.round(widthPx * scale);
  const height = Math.round(heightPx * scale);
  if (canvas.width === width && canvas.height === height) return;
  canvas.width = width;
  canvas.height = height;
  canvas.style.width = `${widthPx}px`;
  canvas.style.height = `${heightPx}px`;
}

/** Returns the slider, which represents the viewport. It has a minimum size, so that it can be seen and dragged. */
function sliderOf(
  { camera }: MapScene,
  heightPx: number,
  totalPx: number,
): { readonly top: number; readonly height: number } {
  const height = Math.max(MIN_SLIDER_PX, (camera.alongPx / totalPx) * heightPx);
  const middle = ((camera.along + camera.alongPx / 2) / totalPx) * heightPx;
  return { top: Math.max(0, Math.min(heightPx - height, middle - height / 2)), height };
}

function drawSlider(
  context: CanvasRenderingContext2D,
  { top, height }: { readonly top: number; readonly height: number },
  width: number,
  colors: Colors,
): void {
  context.fillStyle = colors.window;
  context.fillRect(0, top, width, height);
  context.strokeStyle = colors.edge;
  context.strokeRect(0.5, Math.round(top) + 0.5, width - 1, Math.max(1, Math.round(height) - 1));
}

function drawStep(context: CanvasRenderingContext2D, y: number, width: number, colors: Colors): void {
  context.fillStyle = colors.step;
  context.fillRect(0, y, width, 1);
  context.beginPath();
  context.moveTo(0, y - 3.5);
  context.lineTo(5, y + 0.5);
  context.lineTo(0, y + 4.5);
  context.fill();
}

function drawLanes(
  context: CanvasRenderingContext2D,
  { columns, activity }: MapRows,
  [from, width]: readonly [number, number],
  heightPx: number,
  color: string,
): void {
  const bitmap = document.createElement('canvas');
  bitmap.width = columns;
  bitmap.height = heightPx;
  const bitmapContext = bitmap.getContext('2d', { willReadFrequently: true })!;
  // The theme can use any CSS colour syntax, so draw one pixel and read its RGB values back.
  bitmapContext.fillStyle = color;
  bitmapContext.fillRect(0, 0, 1, 1);
  const [red = 0, green = 0, blue = 0] = bitmapContext.getImageData(0, 0, 1, 1).data;
  const image = bitmapContext.createImageData(columns, heightPx);
  for (let k = 0; k < activity.length; k++) {
    image.data[4 * k] = red;
    image.data[4 * k + 1] = green;
    image.data[4 * k + 2] = blue;
    image.data[4 * k + 3] = activity[k]! * LANE_OPACITY;
  }
  bitmapContext.putImageData(image, 0, 0);
  context.imageSmoothingEnabled = false;
  context.drawImage(bitmap, from, 0, width, heightPx);
}

function drawMarks(
  context: CanvasRenderingContext2D,
  rows: Uint8Array,
  [from, width]: readonly [number, number],
  markHeight: number,
  color: string,
): void {
  context.fillStyle = color;
  for (let row = 0; row < rows.length; row++)
    if (rows[row] === 1)
      context.fillRect(from, Math.min(row - (markHeight >> 1), rows.length - markHeight), width, markHeight);
}

/** Resolves the theme's CSS variables to colours that a canvas accepts. */
function colorsOf(element: HTMLElement): Colors {
  const probe = document.createElement('span');
  probe.hidden = true;
  element.append(probe);
  const resolved = Object.fromEntries(
    COLORS.map((name) => {
      probe.style.color = `var(--map-${name})`;
      return [name, getComputedStyle(probe).color];
    }),
  );
  probe.remove();
  return resolved as Colors;
}
