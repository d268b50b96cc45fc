/**
 * Saves the view state whenever it changes. VS Code destroys a page without notice and drops what the
 * page sends while it unloads, so a delayed save can be lost.
 */
import type { Store } from '../store/store';
import type { ViewScope } from '../ui/view-scope';

/** Minimum interval between two saves during scrolling, which changes the state in every frame. */
const SCROLL_INTERVAL_MS = 150;

export function persistViewState({ signal }: ViewScope, store: Store, save: (view: Store['view']) => void): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let savedAt = -Infinity;
  let saved: Store['view'] | undefined;
  const flush = (): void => {
    clearTimeout(timer);
    timer = undefined;
    if (store.view === saved) return;
    savedAt = performance.now();
    saved = store.view;
    save(saved);
  };
  // One action can notify several times; the microtask saves its result once.
  for (const topic of ['view', 'step'] as const) store.on(topic, () => queueMicrotask(flush));
  store.on('memory', () => {
    timer ??= setTimeout(flush, Math.max(0, savedAt + SCROLL_INTERVAL_MS - performance.now()));
  });
  addEventListener('pagehide', flush, { signal });
}
