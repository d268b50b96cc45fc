/** Cleanup on SIGINT, SIGTERM and SIGHUP. */
import { constants } from 'node:os';
import { setImmediate } from 'node:timers/promises';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs `action`, and then `cleanUp`. A signal also runs `cleanUp`, and then ends the process. Node delivers a handled
 * signal only from the event loop, so `action` must not compute or block for long.
 */
export async function withCleanup<T>(cleanUp: () => void, action: () => T | Promise<T>): Promise<T> {
  const removeHandlers = (): void => SIGNALS.forEach((signal) => process.off(signal, onSignal));
  const onSignal = (signal: (typeof SIGNALS)[number]): void => {
    try {
      cleanUp();
    } finally {
      removeHandlers();
      // A shell aborts its loop only if the signal itself ended the child.
      if (process.platform !== 'win32') process.kill(process.pid, signal);
      process.exit(128 + constants.signals[signal]);
    }
  };
  for (const signal of SIGNALS) process.on(signal, onSignal);
  try {
    try {
      return await action();
    } finally {
      cleanUp();
    }
  } finally {
    // A pending signal would be lost with its handler. Two turns of the event loop always include a poll phase.
    await setImmediate();
    await setImmediate();
    removeHandlers();
  }
}
