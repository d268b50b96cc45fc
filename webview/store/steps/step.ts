/** Navigation in a trace: the target of each move, and how the current step is found again after an edit. */
import { firstWhere } from '../../../src/base/structures/binary-search';
import { ORIGIN } from '../../../src/trace/compare/merged';
import { statedSeed } from '../../../src/trace/origin';
import { eventOfRow, isHidden, nearestVisible, rowCount, rowsBefore } from '../../../src/diagram/structure/rows';
import type { Rows } from '../../../src/diagram/structure/rows';
import { mainEventOf } from '../../../src/diagram/structure/moments';
import type { Moments } from '../../../src/diagram/structure/moments';
import { eventKeyOf } from '../../../src/trace/span-report/event-keys';
import type { EventKey } from '../../../src/trace/span-report/event-keys';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import { KIND } from '../../../src/trace/trace';
import type { DocumentInfo } from '../../../src/rpc/messages';
import type { ViewColumns } from '../run/columns';
import type { IntList } from '../../../src/base/structures/int-list';

export type Move =
  | 'first'
  | 'back'
  | 'forward'
  | 'last'
  | 'nextFault'
  | 'previousFault'
  | 'nextViolation'
  | 'nextDifference'
  | 'previousDifference'
  | 'cause'
  | 'effect';

/**
 * Returns the target of a move, or `step` if there is none. Targets are visible events, except for a cause or an
 * effect. `changes` lists the differences from the run before the last edit; a comparison uses its own.
 */
export function moveTarget(columns: ViewColumns, step: number, move: Move, rows?: Rows, changes?: IntList): number {
  const count = rowCount(rows, columns.length);
  if (count === 0) return step;
  const differences = changes ?? columns.origins.groups;
  switch (move) {
    case 'first':
      return eventOfRow(rows, 0);
    case 'back':
      return eventOfRow(rows, Math.max(0, rowsBefore(rows, step) - 1));
    case 'forward':
      return forward(count, step, rows);
    case 'last':
      return eventOfRow(rows, count - 1);
    case 'nextFault':
      return orElse(visibleIn(columns.faults, columns.faults.before(step + 1), 1, rows), step);
    case 'previousFault':
      return orElse(visibleIn(columns.faults, columns.faults.before(step) - 1, -1, rows), step);
    case 'nextViolation':
      return nextViolation(columns, step, rows);
    case 'nextDifference':
      return orElse(visibleIn(differences, differences.before(step + 1), 1, rows), step);
    case 'previousDifference':
      return orElse(visibleIn(differences, differences.before(step) - 1, -1, rows), step);
    case 'cause':
      return orElse(columns.cause[step]!, step);
    case 'effect':
      return orElse(effectToFollow(columns, step), step);
  }
}

/**
 * Returns the event that a move by rows selects in a story, or undefined for other moves. `preferred` lists the events
 * with a note.
 */
export function rowMoveTarget(
  columns: ViewColumns,
  moments: Moments,
  step: number,
  move: Move,
  preferred: readonly number[],
): number | undefined {
  const row = moments.rowAt(step);
  const last = moments.all.length - 1;
  const isInRow = step < (moments.all[row]?.to ?? 0);
  const targets: { readonly [M in Move]?: number } = {
    first: 0,
    back: Math.max(0, isInRow ? row - 1 : row),
    forward: Math.min(last, row + 1),
    last,
  };
  const target = targets[move];
  if (target === undefined) return undefined;
  return target === row && isInRow ? step : (eventOfMoment(columns, moments, target, preferred) ?? step);
}

/** Returns the event that represents a row: the first of `preferred` in it, or else its main event. */
export function eventOfMoment(
  columns: ViewColumns,
  moments: Moments,
  row: number,
  preferred: readonly number[],
): number | undefined {
  const events = moments.all[row]?.events;
  return events && mainEventOf(columns, events, preferred);
}

function forward(count: number, step: number, rows: Rows | undefined): number {
  const next = rowsBefore(rows, step + 1);
  // There is no visible event after this step, so go to the nearest one.
  return next < count ? eventOfRow(rows, next) : Math.max(0, nearestVisible(rows, step));
}

/** Wraps around, because violations are few and the user wants to see them all. */
function nextViolation(columns: ViewColumns, step: number, rows: Rows | undefined): number {
  const { violations } = columns;
  return orElse(
    visibleIn(violations, violations.before(step + 1), 1, rows),
    orElse(visibleIn(violations, 0, 1, rows), step),
  );
}

/**
 * Returns the next or previous fault of a span trace, or `step` if it has none. It wraps around, because the trace
 * opens at a finding. It skips the faults for which `isCurrent` holds, unless there are no others.
 */
export function spanFaultTarget(
  { faults }: ViewColumns,
  step: number,
  direction: 1 | -1,
  rows: Rows | undefined,
  isCurrent: (event: number) => boolean,
): number {
  const first = direction > 0 ? faults.before(step + 1) : faults.before(step) - 1;
  let fallback = -1;
  for (let k = 0; k < faults.length; k++) {
    const fault = faults.at((first + k * direction + faults.length) % faults.length);
    if (isHidden(rows, fault)) continue;
    if (!isCurrent(fault)) return fault;
    if (fallback < 0) fallback = fault;
  }
  return orElse(fallback, step);
}

/** Returns the first visible event in `list`, starting at `position` and going in `direction`, or -1. */
function visibleIn(list: IntList, position: number, direction: 1 | -1, rows: Rows | undefined): number {
  for (let k = position; k >= 0 && k < list.length; k += direction) if (!isHidden(rows, list.at(k))) return list.at(k);
  return -1;
}

/** Prefers the delivery or loss of a sent message, and otherwise the first effect in the event's own run. */
function effectToFollow(columns: ViewColumns, step: number): number {
  const partner = columns.partner[step]!;
  if (columns.kind[step] === KIND.send && partner >= 0 && isInSameRun(columns, step, partner)) return partner;
  const first = columns.firstEffect(step);
  for (
    let effect = first, visited = 0;
    effect >= 0 && visited < MAX_EFFECTS_SCANNED;
    effect = columns.nextEffect(effect), visited++
  ) {
    if (isInSameRun(columns, step, effect)) return effect;
  }
  return first;
}

const MAX_EFFECTS_SCANNED = 10_000;

/** Returns true if `event` is in the run that `from` belongs to: the left one, unless only the right one has `from`. */
export function isInSameRun({ origins }: ViewColumns, from: number, event: number): boolean {
  return origins.of(event) !== (origins.of(from) === ORIGIN.right ? ORIGIN.left : ORIGIN.right);
}

function orElse(index: number, fallback: number): number {
  return index >= 0 ? index : fallback;
}

/** Identifies an event across runs: the nth event of its kind, node and label, with its time and index as fallbacks. */
export interface StepSignature {
  readonly kind: number;
  readonly node: string;
  readonly label: string;
  /** 1-based; 0 if the occurrences were not counted. */
  readonly nth: number;
  readonly t: number;
  readonly index: number;
  /** Set for an event of a span. It takes precedence over the other fields. */
  readonly key?: EventKey;
}

/** Maximum number of lane events scanned to count occurrences. Later events are found by time alone. */
const MAX_COUNTED = 50_000;

export function signatureOf(columns: ViewColumns, step: number, explanation?: Explanation): StepSignature | undefined {
  if (step < 0 || step >= columns.length) return undefined;
  const kind = columns.kind[step]!;
  const node = columns.node[step]!;
  const label = columns.label[step]!;
  const lane = columns.eventsOf(node);
  const position = lane.before(step);
  let nth = position > MAX_COUNTED ? 0 : 1;
  if (nth === 1) for (let k = 0; k < position; k++) if (hasKindAndLabel(columns, lane.at(k), kind, label)) nth++;
  const key = eventKeyOf(columns, explanation, step);
  return {
    kind,
    node: columns.nodes[node]?.id ?? '',
    label: columns.labels[label] ?? '',
    nth,
    t: columns.t[step]!,
    index: step,
    ...(key && { key }),
  };
}

/** Returns a key that distinguishes the runs of one file by seed, or by execution of a recording. */
export function runKey({ header, executions }: DocumentInfo): string {
  return `${statedSeed(header) ?? ''}/${executions?.trace ?? executions?.shown ?? ''}${executions?.isWhole === true ? '/whole' : ''}`;
}

/** Returns true if the event at the signature's index still has the same time, kind, node and label. */
export function matchesExactly(columns: ViewColumns, signature: StepSignature): boolean {
  const { index, t } = signature;
  return index < columns.length && columns.t[index] === t && isSameAction(columns, index, signature);
}

/** Returns true if an event has the kind, node and label of the signature. */
export function isSameAction(columns: ViewColumns, index: number, { kind, node, label }: StepSignature): boolean {
  return (
    columns.kind[index] === kind &&
    columns.nodes[columns.node[index]!]?.id === node &&
    columns.labels[columns.label[index]!] === label
  );
}

/**
 * Finds the event with this signature in another run, or else the last event that is not later. Returns -1 if the event
 * may still arrive.
 */
export function findBySignature(columns: ViewColumns, signature: StepSignature, complete: boolean): number {
  const node = columns.nodeIndex(signature.node);
  const label = columns.labels.indexOf(signature.label);
  const lane = columns.eventsOf(node);
  if (node >= 0 && label >= 0 && signature.nth > 0) {
    let remaining = signature.nth;
    for (let k = 0; k < lane.length && k < MAX_COUNTED; k++) {
      if (hasKindAndLabel(columns, lane.at(k), signature.kind, label) && --remaining === 0) return lane.at(k);
    }
  }
  if (!complete && (columns.length === 0 || columns.t[columns.length - 1]! <= signature.t)) return -1;
  return Math.max(0, lastNotAfter(columns, signature.t, signature.index));
}

function hasKindAndLabel(columns: ViewColumns, i: number, kind: number, label: number): boolean {
  return columns.kind[i] === kind && columns.label[i] === label;
}

/**
 * Returns the last event at or before `tUs`. Keeps `index` if it is at that time, so that the step does not move among
 * simultaneous events.
 */
function lastNotAfter(columns: ViewColumns, tUs: number, index: number): number {
  const last = firstWhere(0, columns.length, (i) => columns.t[i]! > tUs) - 1;
  if (index < last && columns.t[index] === tUs) return index;
  return last;
}
