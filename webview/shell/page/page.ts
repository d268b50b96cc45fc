/**
 * Runs the views of a page, and routes the host's messages to them. Each lesson of a course tab gets a new store and new
 * components, so no state needs a reset.
 */
import type { ViewMessage } from '../../../src/rpc/messages';
import { lessonOf, messagesIn } from '../../../src/rpc/page';
import type { Packet, PageMessage, SlotMessage, ViewData } from '../../../src/rpc/page';
import { setTabVisible } from '../../store/host/page-visibility';
import { createViewScope } from '../../ui/view-scope';
import { startApp } from '../app';
import type { App } from '../app';
import { createOffstage, replaceRoot } from './offstage';
import { limitRepeatedPresses } from './repeated-press';
import { afterFrame } from '../../store/after-frame';

/** What the page has received before this bundle ran. */
export interface PageStart {
  readonly api: {
    postMessage(message: SlotMessage): void;
    getState(): unknown;
    setState(state: unknown): void;
  };
  readonly messages: readonly Packet[];
  readonly keys: readonly KeyboardEvent[];
}

interface MountedView {
  readonly slot: number | undefined;
  readonly root: HTMLElement;
  readonly app: App;
  /** The notifications and saves of a view off screen. They would record progress in a lesson that is not seen yet. */
  readonly deferred: (() => void)[];
  end(): void;
}

/** The max time for which the previous picture stays. A slower lesson then shows its own progress. */
const MAX_COVER_MS = 2_000;

export function startPage(firstRoot: HTMLElement, { api, messages, keys }: PageStart): void {
  const { mermaidSrc, nonce } = firstRoot.dataset;
  const mayMove = limitRepeatedPresses();
  const offstage = lessonOf(firstRoot.dataset) === undefined ? undefined : createOffstage();
  let rootOnScreen = firstRoot;
  let current = startView(firstRoot, undefined);
  let prepared: MountedView | undefined;
  current.app.activate(keys);
  reportUncaughtErrors((message) => api.postMessage(inSlot({ type: 'defect', message }, current.slot)));
  for (const packet of messages) receive(packet);
  addEventListener('message', ({ data }: MessageEvent<Packet>) => receive(data));

  /** Each message gets its own microtask, so that an exception in one does not discard the others. */
  function receive(packet: Packet): void {
    for (const message of messagesIn(packet)) queueMicrotask(() => route(message));
  }

  function route(message: PageMessage): void {
    if (message.type === 'mount') mount(message.slot, message.data);
    else if (message.type === 'reveal') reveal(message.slot, message.isVisible);
    else [current, prepared].find((view) => view?.slot === message.slot)?.app.receive(message);
  }

  function mount(slot: number, data: ViewData): void {
    prepared?.end();
    const root = Object.assign(document.createElement('div'), { id: 'app' });
    Object.assign(root.dataset, { mermaidSrc, nonce, ...data });
    offstage?.add(root);
    prepared = startView(root, slot);
  }

  function reveal(slot: number, isVisible: boolean): void {
    if (prepared?.slot !== slot) return;
    const next = prepared;
    current.end();
    [current, prepared] = [next, undefined];
    setTabVisible(isVisible);
    next.app.activate([]);
    const deadline = performance.now() + (isVisible && offstage?.isReady === true ? MAX_COVER_MS : 0);
    const showWhenDrawn = (): void => {
      if (current !== next) return;
      if (next.app.isDrawn() || performance.now() >= deadline) show(next);
      else requestAnimationFrame(() => setTimeout(showWhenDrawn));
    };
    showWhenDrawn();
  }

  function show({ root, app, deferred }: MountedView): void {
    replaceRoot(rootOnScreen, root);
    rootOnScreen = root;
    for (const action of deferred.splice(0)) action();
    afterFrame(app.onAppeared);
  }

  function startView(root: HTMLElement, slot: number | undefined): MountedView {
    const lifetime = new AbortController();
    const deferred: (() => void)[] = [];
    const lesson = lessonOf(root.dataset);
    const run = (action: () => void, needsScreen: boolean): void => {
      if (lifetime.signal.aborted) return;
      if (needsScreen && root !== rootOnScreen) deferred.push(action);
      else action();
    };
    const app = startApp(createViewScope(root, lifetime.signal), {
      postMessage(message) {
        if (message.type === 'openNext' && !mayMove()) return;
        run(() => api.postMessage(inSlot(message, slot)), message.type !== 'request');
      },
      getState() {
        // VS Code persists the state of a tab only periodically, so it can be that of an earlier lesson.
        const state = api.getState() as { readonly lesson?: string } | null | undefined;
        return slot === undefined && (state?.lesson ?? lesson) === lesson ? state : undefined;
      },
      setState: (state) => run(() => api.setState({ ...state, lesson }), true),
    });
    const end = (): void => {
      lifetime.abort();
      if (root === rootOnScreen) root.inert = true;
      else root.remove();
    };
    return { slot, root, app, deferred, end };
  }
}

function inSlot(message: ViewMessage, slot: number | undefined): SlotMessage {
  return slot === undefined ? message : { ...message, slot };
}

function reportUncaughtErrors(report: (message: string) => void): void {
  addEventListener('error', (event) => {
    // Browsers report this error when a size settles one frame late, which is harmless.
    if (event.message.startsWith('ResizeObserver loop')) return;
    report(event.error instanceof Error ? (event.error.stack ?? event.message) : event.message);
  });
  addEventListener('unhandledrejection', (event) => report(`unhandled rejection: ${String(event.reason)}`));
}
