/** The figures at the top of the side area. They show the current step, with one request in flight at a time. */
import { html, nothing, render } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { FIGURE_FONT_PX } from '../../../src/diagram/figures/large';
import type { FigureData } from '../../../src/trace/figures/data';
import { figuresIn } from '../../../src/trace/figures/declared';
import type { Viewer } from '../../../src/trace/figures/reader';
import { KIND } from '../../../src/trace/trace';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/transport';
import { createRuler } from '../../ui/measure';
import type { Part } from '../../ui/part';
import { figureTemplate } from './figure-template';
import { createSpreads } from './spreads';

export interface Figures extends Part {
  readonly element: HTMLElement;
}

/** The figures of one step, as one viewer sees them. */
interface Loaded {
  readonly run: Run;
  readonly step: number;
  readonly viewer: string;
  readonly figures: readonly (FigureData | null)[];
}

/** Limits of the width of a figure, and the space between two that are side by side. */
const MIN_WIDTH_PX = 320;
const MAX_WIDTH_PX = 520;
const GAP_PX = 24;
/** A response is drawn at once if nothing was drawn for this long. In a burst of steps, the side area's throttle applies. */
const IDLE_MS = 100;

/** `requestRender` requests a throttled call of `render`. */
export function createFigures(store: Store, transport: Transport, requestRender: () => void): Figures {
  const element = document.createElement('section');
  element.className = 'figures';
  element.setAttribute('aria-label', 'Figures');
  element.tabIndex = 0;
  element.hidden = true;
  const spreads = createSpreads(transport, requestRender);
  const ruler = createRuler();
  let loaded: Loaded | undefined;
  let isLoading = false;
  let isInView = false;
  let widthPx = 0;
  let loadedAtMs = -Infinity;
  new ResizeObserver(([entry]) => {
    const next = Math.floor(entry!.contentRect.width);
    if (next === 0 || next === widthPx) return;
    widthPx = next;
    ruler.reset(`${FIGURE_FONT_PX}px ${getComputedStyle(element).fontFamily}`);
    draw();
  }).observe(element);
  new IntersectionObserver((entries) => {
    isInView = entries.at(-1)!.isIntersecting;
    requestRender();
  }).observe(element);
  document.addEventListener('visibilitychange', requestRender);

  return {
    element,
    render() {
      void load();
      draw();
    },
  };

  async function load(): Promise<void> {
    const { run } = store;
    if (isLoading || run === undefined || !store.view.sideOpen || !mayHaveFigures(run)) return;
    const [step, viewer] = [stepOf(run), viewerOf(run)];
    const viewerKey = JSON.stringify(viewer);
    if (loaded?.run === run && loaded.step === step && loaded.viewer === viewerKey) return;
    isLoading = true;
    // The host serves only the latest run.
    const figures = await transport.request('figures', { run: run.number, step, viewer }).catch(() => []);
    isLoading = false;
    // An unchanged figure keeps its identity, so that it is not drawn again.
    const before = loaded?.run === run ? loaded.figures : [];
    const kept = figures.map((data, k) => (JSON.stringify(data) === JSON.stringify(before[k]) ? before[k]! : data));
    loaded = { run, step, viewer: viewerKey, figures: kept };
    if (performance.now() - loadedAtMs >= IDLE_MS) draw();
    loadedAtMs = performance.now();
    requestRender();
  }

  /** Returns the last event of the current row that the viewer may see. */
  function stepOf({ seenBy, columns }: Run): number {
    const end = Math.min(store.endOf(store.step), columns.length - 1);
    return seenBy?.reader === true ? Math.min(end, seenBy.event) : end;
  }

  function draw(): void {
    const { run } = store;
    // After an edit, the previous run's figures stay until the new ones arrive, so that the side area does not jump.
    const isValid = run !== undefined && mayHaveFigures(run) && loaded?.viewer === JSON.stringify(viewerOf(run));
    if (!isValid || loaded === undefined) return show([]);
    const shown = loaded.run;
    const isObserver = run.seenBy === undefined;
    if (isObserver && isInView && store.view.sideOpen && document.visibilityState === 'visible') spreads.advance(run);
    show(loaded.figures.map((data, k) => data ?? (isObserver ? (spreads.of(shown, k) ?? null) : null)));
  }

  function show(figures: readonly (FigureData | null)[]): void {
    const run = loaded?.run;
    const count = figures.filter((data) => data !== null).length;
    const awaitsSpread =
      figures.length > 0 &&
      run?.info.kind === 'scenario' &&
      figuresIn(run.info.header).some(({ is }) => is === 'spread');
    element.hidden = count === 0 && !awaitsSpread;
    const columns = Math.max(1, Math.min(count, Math.floor((widthPx + GAP_PX) / (MIN_WIDTH_PX + GAP_PX))));
    const figurePx = Math.min(MAX_WIDTH_PX, Math.floor((widthPx + GAP_PX) / columns) - GAP_PX);
    const templates = figures.map((data, figure) =>
      guard([data, figurePx], () =>
        data === null || run === undefined || widthPx === 0
          ? nothing
          : figureTemplate({ scene: run, ruler }, data, figurePx, ({ line, seed }) =>
              transport.send({ type: 'seeds', wish: { what: 'openSpread', figure, line, seed } }),
            ),
      ),
    );
    render(html`${templates}`, element);
  }
}

/** A comparison has no single state, and most recordings have neither declared figures nor disks. */
function mayHaveFigures({ info, columns }: Run): boolean {
  if (info.comparison !== undefined || columns.length === 0) return false;
  return (
    info.header.files !== undefined ||
    columns.countOf(KIND.disk) > 0 ||
    figuresIn(info.header).some((figure) => figure.is !== 'boxes' || figure.files !== true)
  );
}

function viewerOf({ seenBy, columns }: Run): Viewer {
  if (seenBy === undefined) return { isObserver: true };
  return seenBy.reader ? { isObserver: false } : { isObserver: false, node: columns.nodeIndex(seenBy.name) };
}
