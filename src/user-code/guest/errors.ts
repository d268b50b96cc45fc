/** The errors of the public API. `Timeout` and `Refused` are outcomes of a request or an operation, and not bugs. */
export class Timeout extends Error {}
export class Refused extends Error {}

export function isOutcome(error: unknown): error is Timeout | Refused {
  return error instanceof Timeout || error instanceof Refused;
}

const limitErrors = new WeakSet<Error>();

/** Returns the error for a value outside the simulator's range. Correct code can reach such a value in a very long run. */
export function limitError(message: string, type: ErrorConstructor = RangeError): Error {
  const error = new type(message);
  limitErrors.add(error);
  return error;
}

export function isLimitError(error: Error): boolean {
  return limitErrors.has(error);
}
