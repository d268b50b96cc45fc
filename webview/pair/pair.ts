/** Entry point of the story pair: a comparison of two scenario runs as two stories, which one slider steps. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { SIDES, mapPair } from '../../src/base/pair';
import type { Pair, SideIndex } from '../../src/base/pair';
import type { Lanes } from '../../src/diagram/layout/lanes';
import { layOutPair } from '../../src/diagram/pair-layout';
import type { HostMessage } from '../../src/rpc/messages';
import { div } from '../diagram/elements';
import { WITHOUT_MERGED_TOOLS } from '../store/steps/paired-steps';
import type { Store } from '../store/store';
import { prefersStory } from '../store/visibility/story';
import { icon } from '../ui/icon';
import type { Part } from '../ui/part';
import type { FittedStory } from '../diagram/viewport/story-fit';
import { shareScrolling } from './shared-scroll';
import { shareViewOptions } from './shared-view';
import { createStepping } from './stepping';
import type { Stepping } from './stepping';
import { createStorySide } from './story-side';
import type { SideOptions, StorySide } from './story-side';

export interface StoryPairView extends Part {
  readonly element: HTMLElement;
  /** True if the pair replaces the merged picture, also while its runs are loading. */
  readonly isShown: boolean;
  readonly hasMainPanels: boolean;
  receive(side: SideIndex, message: HostMessage): void;
  /** Returns the pair's controls for the toolbar. */
  tools(): TemplateResult | typeof nothing;
  zoom(direction: number): void;
  page(direction: number): void;
}

/** The phases only advance. The sides are created with the first message about one, because most views compare nothing. */
type PairState = { readonly phase: 'empty' } | { readonly phase: 'loading'; readonly sides: Pair<StorySide> } | Loaded;

/** Both runs have arrived. A later run or another set of visible steps replaces this state. */
interface Loaded {
  readonly phase: 'loaded';
  readonly sides: Pair<StorySide>;
  readonly stepping: Stepping;
  /** False until the stories are placed for the current width and view. */
  isArranged: boolean;
  /** The layouts whose rows were aligned last. */
  aligned?: Pair<FittedStory>;
}

/** A narrower story has too little space for its labels, even with two lanes. */
const MIN_SIDE_PX = 340;
/** The space of a vertical scroll bar, and of the border between the stories. */
const SCROLL_BAR_PX = 12;
/** The number of steps that Page Up and Page Down move. */
const PAGE_STEPS = 10;

/** `store` has the merged run. */
export function createStoryPair(options: SideOptions & { readonly store: Store }): StoryPairView {
  const { store, transport, frames, requestRender } = options;
  const element = div('story-pair');
  let state: PairState = { phase: 'empty' };
  closeSideAreaAtFirst(store, isShown);
  for (const topic of ['run', 'grew', 'view'] as const) store.on(topic, update);
  store.on('view', invalidateArrangement);
  store.on('step', () => active()?.stepping.followMerged());

  return {
    element,
    get hasMainPanels() {
      const loaded = active();
      return loaded !== undefined && hasMainPictures(loaded);
    },
    get isShown() {
      return isShown();
    },
    receive(side, message) {
      if (state.phase === 'empty') state = { phase: 'loading', sides: createSides() };
      state.sides[side].store.receive(message);
    },
    tools,
    zoom(direction) {
      if (state.phase !== 'empty') for (const { diagram } of state.sides) diagram.zoom(direction);
    },
    page(direction) {
      if (state.phase === 'loaded') state.stepping.goTo(state.stepping.current + direction * PAGE_STEPS);
    },
    render() {
      const loaded = active();
      if (loaded === undefined) return;
      const { sides, stepping } = loaded;
      for (const side of SIDES)
        sides[side].render(stepping.pair.sides[side], stepping.captionOf(side), showsMainPictures(loaded));
      if (!loaded.isArranged) frames.defer(arrange);
      else align(loaded);
    },
  };

  /** Returns the state while the slider steps the pair. */
  function active(): Loaded | undefined {
    return state.phase === 'loaded' && store.pairedSteps !== undefined ? state : undefined;
  }

  function invalidateArrangement(): void {
    if (state.phase === 'loaded') state.isArranged = false;
  }

  function isShown(): boolean {
    const { run, view } = store;
    if (run?.info.comparison?.stories === undefined || view.tab === 'events' || !prefersStory(view)) return false;
    return Object.entries(WITHOUT_MERGED_TOOLS).every(([key, off]) => view[key as keyof typeof view] === off);
  }

  function createSides(): Pair<StorySide> {
    const created = mapPair(SIDES, (side) => createStorySide(options, update, () => lanesBeside(side)));
    for (const side of SIDES) {
      const follow = (): void => {
        if (isCurrent()) active()?.stepping.followStory(side);
      };
      created[side].store.on('step', follow);
      // A story that waits may already be at the event of its sentence.
      created[side].sentence.addEventListener('click', follow);
    }
    shareViewOptions(
      store,
      mapPair(created, (side) => side.store),
    );
    shareScrolling(
      store,
      mapPair(created, ({ diagram }) => diagram.element.querySelector('.view')!),
    );
    element.append(...created.map((side) => side.element));
    new ResizeObserver(() => {
      invalidateArrangement();
      requestRender();
    }).observe(element);
    return created;
  }

  function lanesBeside(side: SideIndex): Lanes | undefined {
    const loaded = active();
    return loaded?.stepping.pair.isRelated ? loaded.sides[1 - side]!.diagram.ownLanes() : undefined;
  }

  /** Whether `stepping` was built from the runs and the steps that the stores have now. */
  function isCurrent(): boolean {
    if (state.phase !== 'loaded') return false;
    const { sides, stepping } = state;
    if (stepping.pair !== store.run?.info.comparison?.stories) return false;
    return SIDES.every((side) => stepping.moments[side] === sides[side].store.visible.steps);
  }

  function update(): void {
    const pair = store.run?.complete === true ? store.run.info.comparison?.stories : undefined;
    if (pair === undefined || state.phase === 'empty' || !isShown()) return deactivate();
    const { sides } = state;
    if (!SIDES.every((side) => sides[side].has(pair.sides[side].run))) return deactivate();
    if (!isCurrent()) {
      const stores = mapPair(sides, (side) => side.store);
      const stepping = createStepping(store, stores, pair, requestRender);
      state = { phase: 'loaded', sides, stepping, isArranged: false };
    }
    activate();
  }

  /** Returns the slider to the merged run. */
  function deactivate(): void {
    if (store.pairedSteps !== undefined) store.setPairedSteps(undefined);
  }

  /** Lets the slider step the pair. */
  function activate(): void {
    if (state.phase !== 'loaded' || store.pairedSteps === state.stepping) return;
    state.stepping.followMerged();
    store.setPairedSteps(state.stepping);
    // The position of the step has changed, and the host must receive it.
    store.setView({});
  }

  /** Stacks the stories if one of them would scroll sideways in half of the width. */
  function arrange(): void {
    const loaded = active();
    if (loaded === undefined || element.clientWidth === 0) return;
    const [left, right] = mapPair(loaded.sides, ({ diagram }) => diagram.minWidthPx());
    // A diagram lays out a new run one frame after it has arrived.
    if (left === undefined || right === undefined) return requestRender();
    loaded.isArranged = true;
    const isTooNarrow = element.clientWidth / 2 < Math.max(MIN_SIDE_PX, left + SCROLL_BAR_PX, right + SCROLL_BAR_PX);
    element.classList.toggle('stacked', isTooNarrow || store.view.timeDirection === 'right');
    align(loaded);
  }

  /** Lays out two short stories as a pair. */
  function align(loaded: Loaded): void {
    const { sides, stepping, aligned } = loaded;
    const [left, right] = mapPair(sides, ({ diagram }) => diagram.fittedStory());
    if (left === undefined || right === undefined) return;
    const showsSteps = SIDES.every((side) => sides[side].store.visible.moments === stepping.moments[side]);
    if (!showsSteps || (aligned?.[0] === left && aligned[1] === right)) return;
    loaded.aligned = [left, right];
    const layouts = layOutPair(loaded.aligned, stepping.paired, Math.min(left.maxPx, right.maxPx));
    for (const side of SIDES) sides[side].diagram.setSideLayout(layouts[side]);
    // The toolbar explains the gray.
    requestRender();
  }

  function showsMainPictures(loaded: Loaded): boolean {
    return hasMainPictures(loaded) && store.view.prefersMessages !== true;
  }

  function tools(): TemplateResult | typeof nothing {
    const loaded = active();
    if (loaded === undefined) return nothing;
    const { differences } = loaded.stepping;
    const showsDiagrams = store.view.tab === 'diagram' && !showsMainPictures(loaded);
    const hasGray = showsDiagrams && (loaded.sides[1].store.run?.muting?.events.size ?? 0) > 0;
    const remark = loaded.stepping.remark || (hasGray ? 'Gray: the same in both' : '');
    const { sideOpen } = store.view;
    const differenceButtons = [
      toolButton('Previous difference', 'arrow-up', () => store.move('previousDifference'), 'Shift+D'),
      toolButton('Next difference', 'arrow-down', () => store.move('nextDifference'), 'D'),
    ];
    return html`${remark === '' ? nothing : html`<span class="pair-remark">${remark}</span>`}${differences.length === 0 ? nothing : differenceButtons}
      ${toolButton('Swap sides', 'arrow-swap', () => transport.send({ type: 'swapSides' }))}
      ${toolButton(`${sideOpen ? 'Hide' : 'Show'} the side area`, 'layout-sidebar-right', () => store.setView({ sideOpen: !sideOpen }))}`;
  }
}

function hasMainPictures({ sides }: Loaded): boolean {
  return sides.every(({ store }) => store.view.tab !== 'events' && store.run?.panels?.isMain === true);
}

/** Two stories need the width of the side area. A view that the user has stepped or changed keeps its state. */
function closeSideAreaAtFirst(store: Store, isPairShown: () => boolean): void {
  let hasShownPair = false;
  store.on('run', () => {
    if (hasShownPair || !isPairShown()) return;
    hasShownPair = true;
    if (store.view.stepOf === '' && store.view.sideTab === undefined) store.setView({ sideOpen: false });
  });
}

function toolButton(label: string, iconName: string, run: () => void, key?: string): TemplateResult {
  const title = key === undefined ? label : `${label} (${key})`;
  return html`<button class="tool" aria-label=${label} title=${title} @click=${run}>${icon(iconName)}</button>`;
}
