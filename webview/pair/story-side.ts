/** One story of a pair: its own store, and the editor's diagram between a title, a caption and the sentence. */
import type { Lanes } from '../../src/diagram/layout/lanes';
import { MAX_PAIRED_EVENTS } from '../../src/rpc/story-pair';
import type { PairedRun } from '../../src/rpc/story-pair';
import { createDiagram } from '../diagram/diagram';
import type { ScenarioEditClient, SpaceTimeDiagram } from '../diagram/diagram';
import { div } from '../diagram/elements';
import { createSentenceBar } from '../diagram/overlays/sentence-bar';
import { createCausal } from '../store/causality/causal';
import { createClocks } from '../store/causality/clocks';
import { createStore } from '../store/create-store';
import { createFind } from '../store/find/find';
import type { Glossary } from '../store/host/glossary';
import { createLaneActions } from '../store/view/lane-actions';
import { createUnavailableCommands } from '../store/host/offers';
import { createSkew } from '../store/causality/skew';
import type { Store } from '../store/store';
import type { Transport } from '../store/host/transport';
import { DEFAULT_VIEW } from '../store/view/view-state';
import type { FrameQueue } from '../ui/frame-queue';
import { createSidePicture } from './side-picture';
import type { PanelsFactory, SequenceFactory } from './side-picture';
import type { ViewScope } from '../ui/view-scope';

export interface SideOptions {
  readonly scope: ViewScope;
  readonly transport: Transport;
  readonly frames: FrameQueue;
  readonly glossary: Glossary;
  readonly createPanels: PanelsFactory;
  readonly createSequence: SequenceFactory;
  requestRender(): void;
}

/** The text below a diagram. `look` is `waiting` if only the other story has a step. */
export interface SideCaption {
  readonly text: string;
  readonly look: 'same' | 'different' | 'waiting';
}

export interface StorySide {
  readonly element: HTMLElement;
  readonly store: Store;
  readonly diagram: SpaceTimeDiagram;
  readonly sentence: HTMLElement;
  /** Whether this run has arrived, with its story and its details. */
  has(run: number): boolean;
  render(info: PairedRun, caption: SideCaption, showsMain: boolean): void;
}

const NO_EDITS: ScenarioEditClient = {
  offers: createUnavailableCommands(async () => []),
  dragLimit: async () => ({ no: 'a comparison cannot be changed' }),
  drag() {},
};

/** `onLoaded` is called when the result of `has` may have changed. */
export function createStorySide(
  { scope, transport, frames, glossary, createPanels, createSequence, requestRender }: SideOptions,
  onLoaded: () => void,
  otherLanes: () => Lanes | undefined,
): StorySide {
  const store = createStore({
    view: { ...DEFAULT_VIEW, show: 'story', minimap: false },
    fetchDetails: (run, from, to) => transport.request('details', { run, from, to }),
    fetchStory: (run) => transport.request('story', { run }),
    fetchTracks: (run, from, to) => transport.request('tracks', { run, from, to }),
  });
  const clocks = createClocks(store, (run) => transport.request('clockChanges', { run }));
  const diagram = createDiagram({
    scope,
    store,
    clocks,
    causal: createCausal(store),
    find: createFind(
      store,
      (args) => transport.request('find', args),
      (run) => transport.request('findWords', { run }),
    ),
    skew: createSkew(store, clocks),
    laneActions: createLaneActions(store),
    changes: NO_EDITS,
    glossary,
    frames,
    onStoryLayout: requestRender,
    otherLanes,
  });
  const picture = createSidePicture(store, diagram.element, createPanels, createSequence);
  const sentence = createSentenceBar(store);
  const title = document.createElement('h2');
  const caption = div('caption');
  const error = div('error');
  const footer = div('footer');
  footer.append(sentence.element, error);
  title.dir = caption.dir = 'auto';
  const element = document.createElement('section');
  element.append(title, picture.element, caption, footer);
  // The commands in the menu of an event would apply to the event with the same index in the merged run.
  for (const view of picture.element.querySelectorAll('.view, .sequence-picture'))
    view.addEventListener('contextmenu', (event) => event.preventDefault());

  let loadedRun: number | undefined;
  store.on('grew', () => void loadDetails());
  store.on('visible', onLoaded);
  for (const topic of ['run', 'step', 'view', 'details', 'annotations', 'visible'] as const)
    store.on(topic, requestRender);

  return {
    element,
    store,
    diagram,
    sentence: sentence.element,
    has: (run) => loadedRun === run && store.run?.number === run && store.visible.steps !== undefined,
    render(info, { text, look }, showsMain) {
      picture.render(showsMain);
      diagram.render();
      sentence.render();
      setText(title, info.title);
      setText(caption, text);
      setText(error, info.error === undefined ? '' : `The run ended with an error: ${info.error}`);
      if (caption.dataset['look'] !== look) caption.dataset['look'] = look;
    },
  };

  async function loadDetails(): Promise<void> {
    const { run } = store;
    if (run?.complete !== true) return;
    await run.details.load(0, MAX_PAIRED_EVENTS);
    if (run !== store.run) return;
    loadedRun = run.number;
    onLoaded();
  }
}

/** The tooltip has the full text, because the style sheet limits the lines. */
function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = element.title = text;
}
