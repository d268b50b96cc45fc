/** A minimal event emitter for the parts of the host that are independent of VS Code and tested without it. */
export interface Signal<T> {
  readonly on: (listener: (value: T) => void) => { dispose(): void };
  fire(value: T): void;
}

export function newSignal<T>(): Signal<T> {
  const listeners = new Set<{ readonly call: (value: T) => void }>();
  return {
    on(listener) {
      const entry = { call: listener };
      listeners.add(entry);
      return { dispose: () => void listeners.delete(entry) };
    },
    fire(value) {
      // Iterate over a copy, because a listener may add or remove listeners.
      for (const { call } of [...listeners]) call(value);
    },
  };
}

/** Resolves to the next value that is fired, or to undefined after `timeoutMs`. */
export function nextValue<T>({ on }: Pick<Signal<T>, 'on'>, timeoutMs?: number): Promise<T | undefined> {
  return new Promise((resolve) => {
    const end = (value?: T): void => {
      clearTimeout(timer);
      subscription.dispose();
      resolve(value);
    };
    const subscription = on(end);
    const timer = timeoutMs === undefined ? undefined : setTimeout(() => end(), timeoutMs);
  });
}
