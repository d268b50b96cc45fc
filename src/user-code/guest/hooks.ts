/** The functions that instrumented code calls. See engine/instrument.ts for where it calls them. */
import { OUT_OF_MEMORY } from '../wire';
import type { Position } from '../wire';
import { isOutcome } from './errors';
import { isInPuzzle, positionIn } from './position';
import { current, emit, fail, failureOf } from './runtime';

declare const InternalError: ErrorConstructor;

/** Asks the host to check its limits. Returns the number of loop iterations until the next check. */
const { checkLimits } = globalThis as unknown as { readonly checkLimits: () => number };

const FIRST_CHECK = 4;
let iterationsLeft = FIRST_CHECK;
/** The number of bugs that `catch` blocks have received during the current input. */
let caughtBugs = 0;
/** The `LoopActivity` of the current input. Instrumented code sets it directly, because calls count against its budget. */
export const activity = { hasChanged: false, hasIterated: false };

export function resetLoopCount(): void {
  iterationsLeft = FIRST_CHECK;
  caughtBugs = 0;
  activity.hasChanged = activity.hasIterated = false;
}

export function onLoop(): void {
  if (--iterationsLeft <= 0) iterationsLeft = checkLimits();
}

/** Records the last effect of an input. */
export function reportActivity(): void {
  if (activity.hasChanged) current.effects.push('["changed"]');
  else if (activity.hasIterated) current.effects.push('["iterated"]');
}

/** A longer array could not be filled within the memory limit. */
const MAX_ARRAY_LENGTH = 16_000_000;

export function checkLength(length: unknown): unknown {
  if (typeof length === 'number' && length > MAX_ARRAY_LENGTH) throw new InternalError(OUT_OF_MEMORY);
  return length;
}

let isTargetArray = false;

/** Handles `list` in `list[index] = value`. The engine evaluates it directly before the index. */
export function onTarget(target: unknown): unknown {
  isTargetArray = Array.isArray(target);
  return target;
}

export function checkIndex(index: unknown): unknown {
  const isArray = isTargetArray;
  isTargetArray = false;
  if (isArray && typeof index === 'number' && index > MAX_ARRAY_LENGTH)
    throw new InternalError(`${OUT_OF_MEMORY}: the index ${index} is too large for an array; use a Map`);
  return index;
}

const BUG_TYPES = [TypeError, ReferenceError, RangeError, SyntaxError, InternalError];

/** Handles an error that leaves an async function. A built-in error is a bug, even if no code awaits the function. */
export function onEscape(error: unknown): unknown {
  if (error === null || BUG_TYPES.some((type) => error instanceof type)) fail(error);
  return error;
}

/** With more caught bugs in one input, a retry loop is assumed to repeat the same bug forever. */
const MAX_CAUGHT_BUGS = 1_000;

/**
 * Handles an error just before a `catch` block receives it. A block that is meant for timeouts also hides a mistyped
 * name. Code may catch such an error on purpose, so it is only a warning, unless a loop keeps repeating it.
 */
export function onCaught(error: unknown): void {
  const { node } = current;
  if (node === undefined || !(error instanceof ReferenceError || error instanceof TypeError)) return;
  if (++caughtBugs > MAX_CAUGHT_BUGS) throw error;
  if (caughtBugs > 1) return;
  const [, position, message] = failureOf(error);
  emit(node, () => ['caught', position, message]);
}

export function currentCaller(): string | undefined {
  return current.node?.caller;
}

/** Handles the continuation of async code. `caller` is the value of `this.caller` when that code began. */
export function onResume(result: unknown, caller: string | undefined): unknown {
  if (current.node !== undefined) current.node.caller = caller;
  return result;
}

/** Wraps a callback of `then`, `catch` or `finally` like the body of an async function. */
export function guardCallback(callback: unknown): unknown {
  // A chain of promises can be a loop too.
  onLoop();
  if (typeof callback !== 'function') return callback;
  const caller = currentCaller();
  return (...args: unknown[]): unknown => {
    onResume(undefined, caller);
    try {
      return callback(...args);
    } catch (error) {
      throw onEscape(error);
    }
  };
}

const REQUEST_NAME = Symbol('request');
type Marked = Promise<unknown> & { [REQUEST_NAME]?: string };

/** Marks the promise of a call that is useless or unsafe unless it is awaited. */
export function markRequest<T>(promise: Promise<T>, name: string): Promise<T> {
  (promise as Marked)[REQUEST_NAME] = name;
  return promise;
}

/** Handles the result of a call that is a statement. `isIntended` is set if the statement begins with `void`. */
export function onDiscard(result: unknown, position: Position, isIntended: boolean): void {
  const { node } = current;
  const promise: unknown = Array.isArray(result) ? result[0] : result;
  if (node === undefined || !(promise instanceof Promise)) return;
  const name = (promise as Marked)[REQUEST_NAME];
  if (name === undefined) {
    if (promise === result) promise.catch((error: unknown) => isOutcome(error) || fail(error, position));
  } else if (!isIntended) {
    const advice = name.includes('.') ? 'add await' : `add await, or use tell.${name}() if no response is needed`;
    emit(node, () => [
      'warning',
      position,
      `the result of ${name}() is not used, so the code does not wait for it; ${advice}`,
    ]);
  }
}

/** Records the line at which a method returns. The name `throw` stands for any throw statement. */
export function onExit(method: string, position: Position): void {
  current.node?.exits.set(method, position);
}

/** Records the line that changes a field. `owner` is set if the code assigns a field of that object. */
export function onWrite(field: string, position: Position, owner: unknown): void {
  const { node } = current;
  if (node === undefined) return;
  activity.hasChanged = true;
  if (node.isReplaying || owner !== node.instance) node.hasMutation = true;
  if (!node.isReplaying)
    node.writes.set(field, position !== '' && isInPuzzle(position) ? positionIn(new Error().stack) : position);
}

/** Records a change of an object, which any field may refer to. */
export function onMutate(result: unknown): unknown {
  if (current.node !== undefined) current.node.hasMutation = true;
  activity.hasChanged = true;
  return result;
}
