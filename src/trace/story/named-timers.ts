/** Recognizes the timers that a user's code has named with `this.timer`. */
import { KIND, labelOf } from '../trace';
import type { Trace } from '../trace';

const BUILT_IN: ReadonlySet<string> = new Set(['sleep', 'timeout', 'disk']);

export function isOwnCode({ header }: Pick<Trace, 'header'>): boolean {
  return header.show?.labelsOperations === true;
}

export function isNamedTimer(trace: Trace, event: number): boolean {
  return isOwnCode(trace) && trace.kind[event] === KIND.timer && !BUILT_IN.has(labelOf(trace, event));
}
