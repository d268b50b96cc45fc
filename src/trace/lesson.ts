/** What a scenario concludes from its run. It is attached to the trace, and is no part of the trace hash. */
import type { PanelsData } from './panels';
import type { Trace } from './trace';

/** The scenario's own sentence about this run, and the event at which the failure occurs or the remedy takes effect. */
export interface Decisive {
  readonly event: number;
  readonly verdict: string;
  /** Whether the sentence states a failure or a cost (red), rather than a remedy (green). */
  readonly isFailure: boolean;
}

export interface Lesson {
  decisive(): Decisive | undefined;
  panels(): PanelsData | undefined;
}

const lessons = new WeakMap<Trace, Lesson>();

export function attachLesson(trace: Trace, lesson: Lesson): void {
  lessons.set(trace, lesson);
}

/** Returns undefined unless the trace is the finished run that the verdict of its scenario was written for. */
export function decisiveOf(trace: Trace): Decisive | undefined {
  return lessons.get(trace)?.decisive();
}

/** Returns undefined unless the trace is a finished run of a scenario with panels. */
export function panelsOf(trace: Trace): PanelsData | undefined {
  return lessons.get(trace)?.panels();
}
