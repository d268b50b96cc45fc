/** Creates the store and the services built on it. None of them owns a DOM element. */
import { fetchExplanation } from '../../src/rpc/packed-explanation';
import { createCausalActions } from '../features/causality/causal-actions';
import type { CausalActions } from '../features/causality/causal-actions';
import { switchBranchesWithView } from '../features/causality/whole-diagram';
import { createWhy } from '../features/causality/why';
import type { Why } from '../features/causality/why';
import { createCausal } from '../store/causality/causal';
import type { Causal } from '../store/causality/causal';
import { createClocks } from '../store/causality/clocks';
import type { ClockStore } from '../store/causality/clocks';
import { createStore } from '../store/create-store';
import { createFind } from '../store/find/find';
import type { Find } from '../store/find/find';
import { createGlossary } from '../store/host/glossary';
import type { Glossary } from '../store/host/glossary';
import { createLaneActions } from '../store/view/lane-actions';
import type { LaneActions } from '../store/view/lane-actions';
import { createSideTabs } from '../store/view/side-tabs';
import type { SideTabs } from '../store/view/side-tabs';
import { createSkew } from '../store/causality/skew';
import type { Skew } from '../store/causality/skew';
import { createStates } from '../store/host/states';
import type { States } from '../store/host/states';
import type { Store } from '../store/store';
import type { Transport } from '../store/host/transport';
import { initialView } from '../store/view/initial-view';
import { createFrameQueue } from '../ui/frame-queue';
import type { FrameQueue } from '../ui/frame-queue';
import { createPlayer } from './player';
import type { Player } from './player';
import type { ViewScope } from '../ui/view-scope';

export interface Services {
  readonly scope: ViewScope;
  readonly transport: Transport;
  readonly store: Store;
  readonly frames: FrameQueue;
  readonly player: Player;
  readonly states: States;
  readonly clocks: ClockStore;
  readonly causal: Causal;
  readonly sideTabs: SideTabs;
  readonly why: Why;
  readonly causalActions: CausalActions;
  readonly laneActions: LaneActions;
  readonly find: Find;
  readonly skew: Skew;
  readonly glossary: Glossary;
}

/** `previousView` is the serialized view state of the file's previous tab. */
export function createServices(scope: ViewScope, transport: Transport, previousView: string | undefined): Services {
  const store = createStore({
    ...initialView(transport.getState(), previousView),
    fetchDetails: (run, from, to) => transport.request('details', { run, from, to }),
    fetchStory: (run) => transport.request('story', { run }),
    fetchExplanation: (run) => fetchExplanation((from) => transport.request('explanation', { run, from })),
    fetchField: (run, { node, path }, from, to) => transport.request('fieldChanges', { run, node, path, from, to }),
    fetchTracks: (run, from, to) => transport.request('tracks', { run, from, to }),
  });
  const frames = createFrameQueue((run) => requestAnimationFrame(() => scope.signal.aborted || run()));
  const player = createPlayer(store);
  const states = createStates(store, (run, step) => transport.request('stateAt', { run, step }));
  const clocks = createClocks(store, (run) => transport.request('clockChanges', { run }));
  const causal = createCausal(store);
  const sideTabs = createSideTabs(store);
  const why = createWhy(store, causal, sideTabs, transport);
  switchBranchesWithView(store, transport);
  const causalActions = createCausalActions(store, why);
  const laneActions = createLaneActions(store);
  const find = createFind(
    store,
    (args) => transport.request('find', args),
    (run) => transport.request('findWords', { run }),
  );
  const skew = createSkew(store, clocks);
  const glossary = createGlossary(transport);
  return {
    scope,
    transport,
    store,
    frames,
    player,
    states,
    clocks,
    causal,
    sideTabs,
    why,
    causalActions,
    laneActions,
    find,
    skew,
    glossary,
  };
}
