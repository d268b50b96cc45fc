/** Selects positions of a lesson's controls by their labels and values, such as `Timeout: 50ms..200ms`. */
import type { Control } from '../../../base/control';
import type { PlainObject } from '../../../base/plain';
import { ChapterError } from './source';

/** One position for each control. */
export type Positions = readonly number[];

/** Returns each combination within the ranges. A control without a range has any position. */
export function combinationsIn(controls: readonly Control[], ranges: PlainObject = {}): Positions[] {
  checkLabels(controls, ranges);
  let combinations: Positions[] = [[]];
  for (const control of controls) {
    const range = ranges[control.label];
    const positions = range === undefined ? [...control.values.keys()] : positionsIn(control, String(range));
    combinations = combinations.flatMap((others) => positions.map((position) => [...others, position]));
  }
  return combinations;
}

/** A control without a value keeps its own position. */
export function positionsAt(controls: readonly Control[], values: PlainObject): Positions {
  checkLabels(controls, values);
  return controls.map((control) => {
    const value = values[control.label];
    return value === undefined ? control.own : positionOf(control, String(value));
  });
}

function checkLabels(controls: readonly Control[], values: PlainObject): void {
  const unknown = Object.keys(values).find((key) => controls.every(({ label }) => label !== key));
  if (unknown !== undefined) throw new ChapterError(`the scenario has no control "${unknown}"`);
}

function positionsIn(control: Control, range: string): number[] {
  const [from, to = from] = range.split('..').map((value) => positionOf(control, value)) as [number, number?];
  if (to < from) throw new ChapterError(`the range ${range} is empty`);
  return [...control.values.keys()].slice(from, to + 1);
}

function positionOf({ label, texts }: Control, value: string): number {
  const values = texts.map(withoutSpaces);
  const position = values.indexOf(withoutSpaces(value));
  if (position < 0) throw new ChapterError(`"${label}" has no position ${value}; it has ${values.join(', ')}`);
  return position;
}

function withoutSpaces(text: string): string {
  return text.replace(/\s/g, '');
}
