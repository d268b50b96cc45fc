/** The ways in which a node waits: `this.sleep`, `this.within`, `this.timer` and `this.until`. */
import { ENDLESS } from '../wire';
import { isOutcome, limitError, Timeout } from './errors';
import { located } from './position';
import { callSite, currentNode, emit, fail, request } from './runtime';
import type { NodeRuntime } from './runtime';
import { formatValue, Handle } from './values';

const MAX_ZERO_DELAYS = 1_000;
const MAX_NAME_CHARS = 40;

export function startTimer(name: string, ms: unknown): Promise<void> {
  if (typeof ms !== 'number' || !(ms >= 0 && ms < Infinity))
    throw limitError(`a duration must be 0 or more milliseconds, not ${formatValue(ms)}`);
  const us = Math.round(ms * 1000);
  const node = currentNode();
  node.zeroDelays = us === 0 ? node.zeroDelays + 1 : 0;
  if (node.zeroDelays > MAX_ZERO_DELAYS) throw new RangeError(`${ENDLESS}: no time passes in a wait of 0 ms`);
  return request((position, wait) => ['timer', position, wait, name, us]);
}

/** Does nothing if the timer has fired. */
function cancelTimer(node: NodeRuntime, id: number): void {
  const wait = node.waits.get(id);
  if (wait === undefined) return;
  node.waits.delete(id);
  emit(node, () => ['cancel', wait.position, id]);
}

export function within<T>(ms: number, result: Promise<T>): Promise<T> {
  const node = currentNode();
  const timer = startTimer('timeout', ms);
  const id = node.lastWait;
  const { position } = node.waits.get(id)!;
  const timeout = (): never => {
    throw located(new Timeout(`no result within ${ms} ms`), position);
  };
  return Promise.race([Promise.resolve(result).finally(() => cancelTimer(node, id)), timer.then(timeout)]);
}

export class Timer extends Handle {
  readonly #name: string;
  readonly #onTimeout: () => unknown;
  #wait = 0;

  constructor(name: unknown, onTimeout: unknown) {
    super();
    if (typeof name !== 'string' || name === '' || typeof onTimeout !== 'function')
      throw new TypeError("a timer needs a name and a function: this.timer('election', () => …)");
    this.#name = name.slice(0, MAX_NAME_CHARS);
    this.#onTimeout = onTimeout as () => unknown;
  }

  get isRunning(): boolean {
    return currentNode().waits.has(this.#wait);
  }

  reset(ms: unknown): void {
    this.cancel();
    const fired = startTimer(this.#name, ms);
    this.#wait = currentNode().lastWait;
    fired.then(this.#onTimeout).catch((error: unknown) => isOutcome(error) || fail(error));
  }

  cancel(): void {
    cancelTimer(currentNode(), this.#wait);
  }
}

export function until(holds: unknown): Promise<void> {
  if (typeof holds !== 'function') throw new TypeError('this.until needs a function: this.until(() => this.isReady)');
  const node = currentNode();
  const site = callSite(node);
  return new Promise<void>((resolve, reject) =>
    node.conditions.add({ ...site, resolve, reject, holds: holds as () => unknown, caller: node.caller }),
  );
}

/**
 * Resumes the oldest call of `until` whose condition holds, and returns whether there was one. The node must have no
 * other runnable code, so that the condition still holds when the waiting code continues.
 */
export function resumeCondition(node: NodeRuntime): boolean {
  for (const condition of node.conditions) {
    node.caller = condition.caller;
    try {
      const result = condition.holds();
      if (result instanceof Promise)
        throw located(new TypeError('the condition of this.until must not be async'), condition.position);
      if (!result) continue;
      condition.resolve(undefined as never);
    } catch (error) {
      if (isOutcome(error)) condition.reject(error);
      else fail(error, condition.position);
    }
    node.conditions.delete(condition);
    node.entry = condition;
    return true;
  }
  return false;
}
