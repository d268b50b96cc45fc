/**
 * The lifetime of one view. A page can show several views in turn, so a listener on the window or the document must end
 * with its view. Otherwise it would keep the whole view in memory, and handle the input of the next one.
 */

export interface ViewScope {
  /** Query this element instead of the document. */
  readonly root: HTMLElement;
  /** Aborts when the view ends. */
  readonly signal: AbortSignal;
  /** Listens to input outside the root. A view that is not on screen receives none. */
  onInput<K extends string>(
    target: EventTarget,
    type: K,
    listener: (event: K extends keyof WindowEventMap ? WindowEventMap[K] : Event) => void,
    options?: EventListenerOptions,
  ): void;
  onEnd(release: () => void): void;
}

export function createViewScope(root: HTMLElement, signal: AbortSignal): ViewScope {
  return {
    root,
    signal,
    onInput(target, type, listener, options) {
      const forward = (event: Event): void => {
        if (document.contains(root)) (listener as EventListener)(event);
      };
      target.addEventListener(type, forward, { ...options, signal });
    },
    onEnd: (release) => signal.addEventListener('abort', release),
  };
}
