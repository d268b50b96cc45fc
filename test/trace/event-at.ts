import { kindOf, nodeOf } from '../../src/trace/trace';
import type { EventKind, Trace } from '../../src/trace/trace';

/** One event as an object, as in a line of the file. */
type TraceEvent = {
  readonly i: number;
  readonly t: number;
  readonly node: string;
  readonly kind: EventKind;
  readonly cause?: number;
} & { readonly [field: string]: unknown };

/** Returns event `i` as an object, with the common fields first. */
export function eventAt(trace: Trace, i: number): TraceEvent {
  const cause = trace.cause[i]!;
  return {
    i,
    t: trace.t[i]!,
    node: nodeOf(trace, i),
    kind: kindOf(trace, i),
    ...(cause >= 0 ? { cause } : {}),
    ...trace.detail(i),
  };
}
