/** Names the step of an event, for panels that have no access to the store. The counter is that of the current view. */
import { grouped } from '../../src/base/wording/count';

let stepOf = (event: number): number => event + 1;

export function setStepCounter(counter: (event: number) => number): void {
  stepOf = counter;
}

export function stepNumber(event: number): string {
  return grouped(stepOf(event));
}

/** Example: `step 4`. */
export function stepLabel(event: number): string {
  return `step ${stepNumber(event)}`;
}
