/** The keys that the errors of one `throw` share, whatever their messages. */
import { errorCodeIn } from '../../spans/error-patterns';
import type { RecordedLocation } from '../../trace/source-location';
import type { SpanError } from '../../trace/span-report/explanation';
import { errorPattern } from './error-pattern';
import { isAnonymous } from './problem-keys';

interface Thrown {
  readonly service: string;
  readonly callee: string | undefined;
  readonly error: SpanError;
  readonly frames: readonly RecordedLocation[];
  /** The name of the route or the job that ran the code. */
  readonly handler: string;
}

/**
 * Returns keys for the application's functions in a stack trace. The handlers of one file often have no names. Such a
 * function gets two keys, because its route survives an edit, and its line is equal for all routes of a middleware.
 */
export function throwKeysOf({ service, callee, error, frames, handler }: Thrown): string[] {
  const own = frames.filter(({ isLibrary }) => isLibrary !== true);
  if (own.length === 0) return [];
  const pattern = errorPattern(error);
  // The pattern has no digits but those of codes.
  const codes = [error.status, errorCodeIn(pattern), pattern.match(/\d\w*/g)];
  const keyWith = (nameOf: (frame: RecordedLocation) => string | number): string => {
    const functions = own.map((frame) => `${frame.path} ${isAnonymous(frame) ? nameOf(frame) : frame.function}`);
    // The depth of a recursion depends on the input.
    return JSON.stringify(['throw', service, callee, error.type, codes, [...new Set(functions)]]);
  };
  return [...new Set([keyWith(() => handler), keyWith(({ line }) => line)])];
}
