/** The one span that the *Span* tab, its keys and the announcement of a step describe. */
import { spanAtEvent } from '../../../src/trace/span-report/event-span';
import type { Store } from '../store';

/** The result of a sequence diagram selects its whole finding, whose first span need not be the marked one. */
export function markedSpan({ recordingSteps }: Store): number | undefined {
  const incident = recordingSteps?.incident;
  return incident?.isAtResult === true ? incident.picture.result?.span : undefined;
}

/** Returns -1 if the current step has no span. */
export function currentSpan(store: Store): number {
  const { run, step, spanSelection } = store;
  if (run?.explanation === undefined) return -1;
  return markedSpan(store) ?? spanSelection?.spans[0] ?? spanAtEvent(run.columns, run.explanation, step);
}
