/** The slot of one lesson in a course tab. To its view, it looks like a panel that closes when the lesson is replaced. */
import { Disposable, EventEmitter } from 'vscode';
import type { HostMessage } from '../../rpc/messages';
import type { PageMessage, SlotMessage } from '../../rpc/page';
import type { Slot } from '../view/slot';
import type { CoursePlace, ViewPanel } from '../view/views';

export interface LessonSlot extends Slot {
  reveal(): void;
  end(): void;
}

/** `page` is the slot of the whole panel. The first lesson has no `number`, and loads the page. */
export function createLessonSlot(page: Slot, number: number | undefined, course: CoursePlace): LessonSlot {
  const ended = new EventEmitter<void>();
  const stateChanged = new EventEmitter<void>();
  const received = new EventEmitter<SlotMessage>();
  let phase: 'prepared' | 'revealed' | 'ended' = number === undefined ? 'revealed' : 'prepared';
  const deferred: (() => void)[] = [];
  const subscriptions = Disposable.from(
    page.panel.onDidChangeViewState(() => phase === 'revealed' && stateChanged.fire()),
    page.transport.onDidReceiveMessage((message) => {
      const own = message as SlotMessage | null;
      if (own === null || own.slot !== number) return;
      // A notification can record progress, so it waits until the reader sees the lesson.
      if (own.type === 'request') received.fire(own);
      else whenRevealed(() => received.fire(own));
    }),
  );
  const panel: ViewPanel = {
    viewType: page.panel.viewType,
    options: page.panel.options,
    get title() {
      return page.panel.title;
    },
    set title(title) {
      whenRevealed(() => (page.panel.title = title));
    },
    get visible() {
      return phase === 'revealed' && page.panel.visible;
    },
    get active() {
      return phase === 'revealed' && page.panel.active;
    },
    get viewColumn() {
      return page.panel.viewColumn;
    },
    reveal: (column) => page.panel.reveal(column),
    dispose: () => phase === 'revealed' && page.panel.dispose(),
    onDidChangeViewState: stateChanged.event,
    onDidDispose: ended.event,
  };

  return {
    panel,
    course,
    transport: {
      onDidReceiveMessage: received.event,
      postMessage: (message: HostMessage) => post(number === undefined ? message : { ...message, slot: number }),
    },
    whenRevealed,
    load(data) {
      if (number === undefined) return page.load(data);
      void post({ type: 'mount', slot: number, data });
      // The page is already running, so the run need not wait for a round trip.
      received.fire({ type: 'ready' });
    },
    reveal() {
      if (number === undefined) return;
      phase = 'revealed';
      void post({ type: 'reveal', slot: number, isVisible: page.panel.visible });
      for (const action of deferred.splice(0)) action();
      stateChanged.fire();
    },
    end() {
      phase = 'ended';
      subscriptions.dispose();
      ended.fire();
      Disposable.from(ended, stateChanged, received).dispose();
    },
  };

  function whenRevealed(action: () => void): void {
    if (phase === 'revealed') action();
    else deferred.push(action);
  }

  async function post(message: PageMessage): Promise<boolean> {
    return phase !== 'ended' && page.transport.postMessage(message);
  }
}
