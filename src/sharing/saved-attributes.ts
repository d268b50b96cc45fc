import { KIND } from '../trace/trace';
import type { PlainObject, Trace } from '../trace/trace';

/** The attributes of a saved span are in the body of its event, or of the bar that causes its request. */
export function savedAttributesAt(trace: Trace, event: number): PlainObject {
  const bodyAt = (at: number): PlainObject => (trace.detail(at) as { body?: PlainObject }).body ?? {};
  const [own, cause] = [bodyAt(event), trace.cause[event]!];
  const isFromBar = trace.kind[event] === KIND.send && trace.kind[cause] === KIND.begin;
  return isFromBar && Object.keys(own).length === 0 ? bodyAt(cause) : own;
}
