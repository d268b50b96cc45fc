/**
 * The panels of a lesson: above the diagram or, if the two do not fit together, in its place. They follow the current
 * step, and a click goes to a step. A main picture always replaces the diagram, also during a first visit.
 */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { FIGURE_FONT_PX } from '../../../src/diagram/figures/large';
import type { Now, Panel, PanelContent } from '../../../src/diagram/panels/panel';
import { fitPanels, latestPanel, layOutPanels } from '../../../src/diagram/panels/panels';
import type { ScaledPanels } from '../../../src/diagram/panels/panels';
import { contentsAt, stillStop } from '../../../src/diagram/panels/signs';
import type { PanelStop } from '../../../src/diagram/panels/signs';
import { isNodeView } from '../../../src/diagram/scene/viewpoint';
import { isFirstStep, isLastStep } from '../../store/steps/step-position';
import { currentHighlight, currentStop } from '../../store/steps/stops';
import type { Run, Store } from '../../store/store';
import { icon } from '../../ui/icon';
import { createRuler } from '../../ui/text/measure';
import { createSvgCanvas } from '../figures/svg-canvas';

export interface Panels {
  /** The button that shows or hides the panels. */
  toggle(): TemplateResult | typeof nothing;
  template(): TemplateResult | typeof nothing;
  /** Call after each render. Keeps the latest change of a main picture in view. */
  reveal(): void;
  /** True while a main picture replaces the diagram. */
  readonly showsMain: boolean;
  /** True if the view switch can select a main picture. */
  readonly hasMain: boolean;
  /** True while the panels show the figure, which the side area then omits. */
  readonly showsFigure: boolean;
}

/** The padding of the element on both sides, as in panels.css. */
const PADDING_PX = { x: 24, y: 16 };
/** Panels that are too wide shrink down to this scale, and then scroll. */
const MIN_ZOOM = 0.75;
const MAX_MAIN_ZOOM = 1.2;
/** The height that a main picture leaves for a sentence of two lines. */
const SENTENCE_PX = 52;
/** The height of a typical story: per row, and for its heads, margins and sentence. */
const STORY_PX = { row: 26, rest: 110 };
/**
 * A story that is higher than this many windows opens on its panels. Frames have the lower threshold, because they
 * summarize the whole story, whereas the other panels show one aspect of it.
 */
const LONG_STORY_WINDOWS = { frames: 1.5, other: 2 };
/** The height that is left for a diagram that scrolls even without the panels. */
const MIN_DIAGRAM_PX = 380;
/** The dimmed future starts this far after the current stop, so that its marks and labels stay clear. */
const VEIL_PX = { x: 4, y: 8 };

interface Arrangement {
  readonly layout: ScaledPanels;
  /** True if the panels replace the diagram. */
  readonly isAlone: boolean;
  /** True if the story needs several windows, so that the panels are the better overview. */
  readonly isLong: boolean;
}

/** `stage` is the element that the panels share with the diagram. `needsDiagram` is true while a tool draws on it. */
export function createPanels(
  store: Store,
  stage: HTMLElement,
  needsDiagram: () => boolean,
  requestRender: () => void,
): Panels {
  const ruler = createRuler();
  /** The user's choice. Without one, the panels are open if they fit above the diagram or the story is long. */
  let chosen: boolean | undefined;
  let revealedStep = -1;
  let [widthPx, heightPx] = [0, 0];
  let cached: (Arrangement & { readonly run: Run }) | undefined;
  new ResizeObserver(([entry]) => {
    widthPx = Math.floor(entry!.contentRect.width) - PADDING_PX.x;
    heightPx = entry!.contentRect.height - PADDING_PX.y;
    cached = undefined;
    if (shownRun() !== undefined) requestRender();
  }).observe(stage);

  return {
    toggle() {
      const run = shownRun();
      if (run === undefined || isMain(run)) return nothing;
      const isOpen = isOpenFor(run);
      const toggle = (): void => {
        chosen = !isOpen;
        requestRender();
      };
      return html`<button class="panels-toggle" aria-expanded=${isOpen} aria-controls="panels" title=${isOpen ? 'Hide the panels' : 'Show the panels'}
        aria-label="Panels" @click=${toggle}>${icon(isOpen ? 'chevron-down' : 'chevron-right')}<span>Panels</span></button>`;
    },
    template() {
      const run = shownRun();
      if (run === undefined) return nothing;
      const { layout, isAlone } = arrangementOf(run);
      const end = store.endOf(store.step);
      const contents = isMain(run) ? contentsAt({ scene: run, ruler }, layout.panels, stopOf(run)) : [];
      const current = isMain(run)
        ? undefined
        : layout.panels.findLast(({ stops, along }) => along === undefined && isReached(stops[0], end));
      return html`<section id=${run.info.isPaired ? nothing : 'panels'} class="panels ${isAlone ? 'alone' : ''} ${isMain(run) ? 'main' : ''}" tabindex=${isAlone ? 0 : nothing}
        aria-label=${run.info.isPaired ? `Panels of ${run.info.title}` : 'Panels'} data-run=${run.number} ?hidden=${!isOpenFor(run)}>
        <div class="row" .style=${`width:${layout.widthPx}px;height:${layout.heightPx}px;zoom:${layout.scale}`}>${layout.panels.map(
          (panel, k) =>
            isMain(run)
              ? mainPanelTemplate(run, panel, contents[k])
              : panelTemplate(run, panel, panel, veil(panel, end), panel === current),
        )}</div>
      </section>`;
    },
    reveal() {
      const run = shownRun();
      if (run === undefined || !isMain(run) || revealedStep === store.step) return;
      revealedStep = store.step;
      const { layout } = arrangementOf(run);
      if (layout.heightPx * layout.scale <= heightPx - SENTENCE_PX) return;
      const now = nowOf(run);
      const edge = isFirstStep(store) ? 0 : layout.heightPx;
      stage.querySelector('.panels')?.scrollTo({ top: (now ? latestPanel(layout, now).y : edge) * layout.scale });
    },
    get hasMain() {
      const run = shownRun();
      return run !== undefined && isMain(run);
    },
    get showsMain() {
      const run = shownRun();
      return run !== undefined && isMain(run) && isOpenFor(run);
    },
    get showsFigure() {
      const run = shownRun();
      return run?.panels?.is === 'frames' && isOpenFor(run);
    },
  };

  /** Panels show the whole run, which neither a node nor a reader under a question may know. A main picture steps. */
  function shownRun(): Run | undefined {
    const { run } = store;
    if (run?.panels === undefined || widthPx <= 0) return undefined;
    if (!isMain(run)) return run.seenBy === undefined ? run : undefined;
    return isNodeView(run.seenBy) || needsDiagram() ? undefined : run;
  }

  /** Returns undefined if the picture is finished: at the first and the last step, except during a first visit. */
  function nowOf({ visit, columns }: Run): Now | undefined {
    const isFinished = visit === undefined && (isFirstStep(store) || isLastStep(store));
    if (isFinished) return undefined;
    return { last: Math.min(store.endOf(store.step), visit?.limit ?? Infinity), us: columns.t[store.step]! };
  }

  function stopOf(run: Run): PanelStop {
    const now = nowOf(run);
    if (now === undefined && run.visit === undefined && (isFirstStep(store) || run.info.isPaired))
      return stillStop(run);
    return { now, highlight: currentHighlight(store, run), showsResult: currentStop(store, run).showsResult };
  }

  function isOpenFor(run: Run): boolean {
    if (isMain(run)) return store.view.prefersMessages !== true;
    return chosen ?? (!arrangementOf(run).isAlone || arrangementOf(run).isLong);
  }

  function arrangementOf(run: Run): Arrangement {
    if (cached?.run === run) return cached;
    ruler.reset(`${FIGURE_FONT_PX}px ${getComputedStyle(stage).fontFamily}`);
    const context = { scene: run, ruler };
    if (isMain(run)) {
      // The stage of a pair's side has no sentence, and both sides keep their natural size.
      const [sentencePx, maxZoom] = run.info.isPaired ? [0, 1] : [SENTENCE_PX, MAX_MAIN_ZOOM];
      const layout = fitPanels(context, run.panels!, { widthPx, heightPx: heightPx - sentencePx }, maxZoom);
      cached = { run, isAlone: true, isLong: false, layout };
      return cached;
    }
    const layOut = (wraps: boolean): ScaledPanels => {
      const layout = layOutPanels(context, run.panels!, widthPx, wraps);
      return { ...layout, scale: Math.max(MIN_ZOOM, Math.min(1, widthPx / layout.widthPx)) };
    };
    const row = layOut(false);
    const storyPx = (store.storyPosition?.rows ?? Infinity) * STORY_PX.row + STORY_PX.rest;
    const isAlone = heightPx - row.heightPx * row.scale < (storyPx <= heightPx ? storyPx : MIN_DIAGRAM_PX);
    const windows = LONG_STORY_WINDOWS[run.panels!.is === 'frames' ? 'frames' : 'other'];
    const isLong = Number.isFinite(storyPx) && storyPx > windows * heightPx;
    cached = { run, isAlone, isLong, layout: isAlone ? layOut(true) : row };
    return cached;
  }

  /** A panel of later steps is hidden during a first visit, and dimmed otherwise. */
  function mainPanelTemplate(
    run: Run,
    panel: Panel,
    content: PanelContent | undefined,
  ): TemplateResult | typeof nothing {
    if (content !== undefined) return panelTemplate(run, panel, content, nothing);
    return run.visit === undefined ? panelTemplate(run, panel, panel, html`<span class="future"></span>`) : nothing;
  }

  function panelTemplate(
    run: Run,
    panel: Panel,
    content: PanelContent,
    cover: TemplateResult | typeof nothing,
    isCurrent = false,
  ): TemplateResult {
    const { x, y, width, height, stops } = panel;
    const { description } = content;
    const style = `left:${x}px;top:${y}px;width:${width}px;height:${height}px`;
    const picture = guard([content], () => {
      const { layer, template } = createSvgCanvas();
      content.draw({
        scene: run,
        ruler,
        shape: (className, d, left, top) => layer.glyph(0, className, d, left, top),
        text: (className, content, left, top, anchor) => layer.text(0, className, content, left, top, anchor),
      });
      return template(width, height);
    });
    // During a first visit, a click must not skip steps.
    if (stops.length === 0 || run.visit !== undefined)
      return html`<div class="panel" role="img" aria-label=${description} .style=${style}>${picture}${cover}</div>`;
    return html`<div class="panel" .style=${style}>${picture}${cover}<button aria-label=${description}
      aria-current=${isCurrent ? 'step' : nothing} @click=${(event: MouseEvent) => store.goTo(stopAt(panel, event))}></button></div>`;
  }

  /** Dims the part of a panel that lies after the current step. Nothing is dimmed at the first step. */
  function veil({ stops, along }: Panel, end: number): TemplateResult | typeof nothing {
    if (stops.length === 0 || isFirstStep(store) || isReached(stops.at(-1), end)) return nothing;
    const stop = stops.findLast((each) => isReached(each, end));
    const inset =
      stop === undefined || along === undefined
        ? ''
        : `${along === 'x' ? 'left' : 'top'}:${stop.px + VEIL_PX[along]}px`;
    return html`<span class="future" .style=${inset}></span>`;
  }
}

function isMain({ panels }: Run): boolean {
  return panels?.isMain === true;
}

function isReached(stop: Panel['stops'][number] | undefined, end: number): boolean {
  return stop !== undefined && stop.event <= end;
}

/** Returns the event nearest to a click, or the first one for the keyboard. */
function stopAt({ stops, along, width }: Panel, { clientX, clientY, currentTarget, detail }: MouseEvent): number {
  if (along === undefined || detail === 0) return stops[0]!.event;
  const box = (currentTarget as HTMLElement).getBoundingClientRect();
  const px = ((along === 'x' ? clientX - box.left : clientY - box.top) * width) / box.width;
  return stops.reduce((best, stop) => (Math.abs(stop.px - px) <= Math.abs(best.px - px) ? stop : best)).event;
}
