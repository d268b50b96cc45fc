/** Waits for events. No experiment waits for a fixed time, except for a response that may never arrive. */
import { setTimeout as delay } from 'node:timers/promises';

/** Max wait for an event that must occur. It is generous, because the machine may be busy. */
export const DEADLINE_MS = 120_000;
const CLIENT_TIMEOUT_MS = 3_000;
const MAX_POLL_INTERVAL_MS = 100;

type Falsy = false | '' | null | undefined;

/** Polls until `condition` returns a truthy value, and returns that value. */
export async function until<T>(condition: () => T | Falsy | Promise<T | Falsy>): Promise<T> {
  const deadline = Date.now() + DEADLINE_MS;
  for (let interval = 1; ; interval = Math.min(2 * interval, MAX_POLL_INTERVAL_MS)) {
    const value = await condition();
    if (value) return value;
    if (Date.now() > deadline) throw new Error(`Timed out waiting for ${String(condition)}`);
    await delay(interval);
  }
}

/** Returns the response, or undefined if the client times out first. */
export function withTimeout<T>(response: Promise<T>): Promise<T | undefined> {
  return Promise.race([response, delay(CLIENT_TIMEOUT_MS, undefined, { ref: false })]);
}

/** A request in flight, for a condition of `until`. */
export interface Pending<T> {
  readonly response: Promise<T>;
  readonly isDone: boolean;
}

export function pending<T>(response: Promise<T>): Pending<T> {
  const request = { response, isDone: false };
  const finish = (): void => void (request.isDone = true);
  response.then(finish, finish);
  return request;
}
