/** What a scenario concludes from its run. It is attached to the trace, and is no part of the trace hash. */
import type { PanelsData } from './panels';
import type { Trace } from './trace';

/** The event at which a remedy takes effect, and the sentence that says so. */
export interface Decisive {
  readonly event: number;
  readonly verdict: string;
  /** Set if the sentence states a cost or a limit instead. */
  readonly isCost?: true;
}

export interface Lesson {
  decisive(): Decisive | undefined;
  panels(): PanelsData | undefined;
}

const lessons = new WeakMap<Trace, Lesson>();

export function attachLesson(trace: Trace, lesson: Lesson): void {
  lessons.set(trace, lesson);
}

/** Returns undefined unless the trace is a finished run that supports the verdict of its scenario. */
export function decisiveOf(trace: Trace): Decisive | undefined {
  return lessons.get(trace)?.decisive();
}

/** Returns undefined unless the trace is a finished run of a scenario with panels. */
export function panelsOf(trace: Trace): PanelsData | undefined {
  return lessons.get(trace)?.panels();
}
