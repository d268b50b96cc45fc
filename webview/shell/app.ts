/** Starts the view: connects to the host, builds the page, and routes host messages, panel events and keys. */
import type { HostMessage } from '../../src/rpc/messages';
import type { StepPosition } from '../../src/base/wording/step-counter';
import { afterFrame } from '../store/after-frame';
import { backUpDraft } from '../store/notes/draft-backup';
import { gestureEventAt } from '../store/host/menu-context';
import { eventToAnnotate } from '../store/steps/lesson';
import { isPageVisible, setTabVisible } from '../store/host/page-visibility';
import { followNewest, pinOnStep } from '../features/live/following';
import { stepPosition } from '../store/steps/step-position';
import { connect } from '../store/host/transport';
import type { ViewApi } from '../store/host/transport';
import type { PanelEvents } from '../ui/emit';
import { keepUndoInPage } from '../ui/keyboard/field-undo';
import type { PageUndo } from '../ui/keyboard/field-undo';
import { runCommand } from './commands';
import { createComponents } from './components';
import type { Components } from './components';
import { addHostBanner } from './header/host-banner';
import { createKeyHandler } from './keyboard/keys';
import { confirmNote, runNoteAction } from './note-actions';
import { manageNoteFocus } from './keyboard/note-focus';
import { persistViewState } from './persist-view-state';
import { scheduleRenders } from './render-scheduler';
import { createServices } from './services';
import type { Services } from './services';
import type { ViewScope } from '../ui/view-scope';
import { setStepCounter } from '../ui/step-label';
import { closeChangeMenu } from '../ui/change-menu/change-menu';
import { prepareNextAtRest } from './prepare-next';
import { updatePanelsIn } from './page/offstage';

export interface App {
  receive(message: HostMessage): void;
  /** Makes this the current view of the page. `keys` were pressed while the page loaded. */
  activate(keys: readonly KeyboardEvent[]): void;
  /** Whether the view has rendered its first picture, or the problem that prevents it. */
  isDrawn(): boolean;
  /** Call after the first frame of a view that was drawn off screen. */
  onAppeared(): void;
}

export function startApp(scope: ViewScope, api: ViewApi): App {
  const { root, signal } = scope;
  const transport = connect(
    api,
    (message) => handleMessage(services, components, undo, message),
    (isResponsive) => updateHostBanner(isResponsive),
  );
  const services = createServices(scope, transport, root.dataset['left']);
  const components = createComponents(services, {
    requestRender: () => scheduler.requestRender(),
    requestSideRender: () => scheduler.requestSideRender(),
  });
  const updateHostBanner = addHostBanner(root);
  const scheduler = scheduleRenders(services, components);
  const { store, player, causalActions, laneActions } = services;
  const { diagram, side, changeLine, legend } = components;

  const { folder = '', file = '' } = root.dataset;
  backUpDraft(store, { folder, file }, !transport.getState());
  persistViewState(scope, store, (view) => transport.setState({ ...view, savedAt: Date.now() }));
  reportSteps(services);
  followNewest(store, (isHeld) => transport.send({ type: 'hold', isHeld }));
  pinOnStep(store, (trace) => transport.send({ type: 'pinTrace', trace }));
  const undo = keepUndoInPage(scope, changeLine, (isEditing) => transport.send({ type: 'editingField', isEditing }));
  handlePanelEvents(root, services, components);
  const onKeyDown = createKeyHandler({
    store,
    frames: services.frames,
    player,
    causes: causalActions,
    lanes: laneActions,
    change: changeLine.requestEdit,
    openChangeMenu: components.changeMenu.openAtStep,
    addNote: () => runNoteAction(services, side, { what: 'addNote' }),
    typeIntoNote: manageNoteFocus(scope, store, components),
    answer: side.visit.choose,
    moves: side.moves,
    openNext: side.next.open,
    toggleGhost: changeLine.toggleGhost,
    dismissChange: changeLine.dismiss,
    toggle: side.details.toggle,
    toggleLegend: legend.toggle,
    goTo: () => transport.send({ type: 'askGoTo' }),
    zoom: diagram.zoom,
    page: components.page,
  });
  scope.onInput(document, 'keydown', onKeyDown);
  const pause = (): void => {
    if (player.playing) player.toggle();
  };
  document.addEventListener('visibilitychange', () => isPageVisible() || pause(), { signal });
  scope.onEnd(pause);
  prepareNextAtRest(services);
  scheduler.requestRender();
  // The first run is laid out once, for the sizes that the parts of the page measure in the first frame.
  const measured = new Promise<void>((resolve) => afterFrame(() => resolve()));
  store.preload(() => measured);
  void measured.then(() => transport.send({ type: 'started' }));
  return {
    receive: transport.receive,
    activate(keys) {
      setStepCounter((event) => stepPosition(store, event).row);
      scope.onEnd(closeChangeMenu);
      for (const event of keys) onKeyDown(event);
    },
    onAppeared() {
      // A prepared view has named its steps with the counter of the previous view.
      scheduler.requestRender();
      scheduler.requestSideRender();
      updatePanelsIn(root);
      // No page has loaded, so a screen reader would not notice the new lesson.
      if (store.notice === '') store.announce(root.querySelector('h1')?.textContent.trim() ?? '');
    },
    isDrawn: watchFirstPicture(services),
  };
}

function watchFirstPicture({ scope, store, frames }: Services): () => boolean {
  let isRendered = false;
  const onChange = (): void => {
    const hasContent = store.run !== undefined || store.problems.length > 0;
    if (hasContent && !isRendered) frames.nextFrame(() => (isRendered = true));
  };
  for (const topic of ['run', 'annotations'] as const) store.on(topic, onChange);
  return () => {
    // The rows of a sequence diagram can need another round trip.
    const sequence = store.run && scope.root.querySelector('#view-sequence:not([hidden]) fl-sequence-view');
    return isRendered && sequence?.shadowRoot?.querySelector('svg') !== null;
  };
}

/** Sends the current step to the host when it changes, or when its row in the story does. */
function reportSteps({ store, transport }: Services): void {
  const storyPosition = (): StepPosition | undefined => store.storyPosition && stepPosition(store);
  let reported: StepPosition | undefined;
  let noteEvent = -1;
  const report = (): void => {
    if (store.run === undefined || store.run.info.preview !== undefined) return;
    reported = storyPosition();
    noteEvent = eventToAnnotate(store);
    const gestureEvent = gestureEventAt(store, store.step);
    transport.send({
      type: 'stepped',
      run: store.run.number,
      step: store.step,
      ...(gestureEvent !== store.step && { gestureEvent }),
      ...(noteEvent !== store.step && { noteEvent }),
      ...(reported && { story: reported }),
    });
  };
  store.on('step', report);
  for (const topic of ['visible', 'view', 'annotations'] as const)
    store.on(topic, () => {
      const position = storyPosition();
      const hasOtherRow = position?.row !== reported?.row || position?.rows !== reported?.rows;
      if (hasOtherRow || (noteEvent >= 0 && noteEvent !== eventToAnnotate(store))) report();
    });
}

function handleMessage(services: Services, components: Components, undo: PageUndo, message: HostMessage): void {
  const { store, skew } = services;
  const { side, changeLine, runs, exporter } = components;
  // A link to a hidden event ends a first visit, also one that has not started yet.
  if (message.type === 'goTo' && store.run?.seenBy?.knows(message.event) !== true) side.visit.end();
  if (message.type === 'command') runCommand(services, components, message);
  else if (message.type === 'side') components.pair.receive(message.side, message.message);
  else if (message.type === 'checkOperations') side.details.checkOperations(message.specification);
  else if (message.type === 'showPage') side.showPage(message.see);
  else if (message.type === 'passages') side.setPassages(message.quoted);
  else if (message.type === 'predict') side.visit.start();
  else if (message.type === 'hideFuture') side.visit.startWithoutQuestion();
  else if (message.type === 'nextChanged') side.next.reload();
  else if (message.type === 'writeNote') side.writeNote(message.offer);
  else if (message.type === 'visibility') setTabVisible(message.isVisible);
  else if (message.type === 'editorSize') components.sizeButton.setEnlarged(message.isEnlarged, message.reached);
  else if (message.type === 'rasterise') exporter.handleRasterRequest(message.ask);
  else if (message.type === 'timeComparison') side.setTimeComparison(message.run, message.comparison);
  else if (message.type === 'skew') skew.select(message.lanes);
  else if (message.type === 'seeds') side.details.updateSeeds(message.state, message.open);
  else if (message.type === 'table') runs.update(message.state);
  else if (message.type === 'protocolStatus') components.statusLine.update(message.status);
  else if (message.type === 'changePending') components.changeMenu.setPending(message.isPending, message.run);
  else if (message.type === 'refused') changeLine.refuse(message.reason);
  else if (message.type === 'whatIf') {
    changeLine.show(message.state);
    undo.update();
  } else if (message.type === 'fieldCommand') {
    if (!undo.run(message.command)) services.transport.send({ ...message, type: 'fieldCommandDeclined' });
  } else store.receive(message);
}

function handlePanelEvents(root: HTMLElement, services: Services, components: Components): void {
  const { changeMenu, exporter, legend, side } = components;
  const { transport, store, skew } = services;
  const on = <K extends keyof PanelEvents>(name: K, handler: (detail: PanelEvents[K]) => void): void =>
    root.addEventListener(name, (event) => handler((event as CustomEvent<PanelEvents[K]>).detail));
  on('compare-clock', ({ node }) => skew.toggle(node));
  on('show-legend', () => legend.toggle());
  on('open-change-menu', (request) => void changeMenu.open(request));
  on('preview-mermaid', () => exporter.exportView('previewMermaid'));
  on('go', ({ index }) => store.goTo(index));
  on('write-note', (action) => runNoteAction(services, side, action));
  on('confirm-note', ({ note }) => void confirmNote(services, note));
  on('go-to-source', () => transport.send({ type: 'goToSource' }));
  on('open-folder', () => transport.send({ type: 'openFolder' }));
  on('open-passage', ({ index }) => transport.send({ type: 'openPassage', index }));
  on('exclude-file', ({ index }) => transport.send({ type: 'excludePassageFile', index }));
  on('open-link', ({ href, base }) => transport.send({ type: 'openLink', href, base }));
}
