/**
 * Estimates clock skew from logs, which have no round trips. If the hosts' clocks differ, some messages appear to
 * arrive before they were sent. The receiver's lane is then shifted by the minimum that restores causality.
 */
import type { TraceClock } from '../../trace/trace';
import { formatTime } from '../../base/wording/time';

/** A happens-before constraint between two lanes, with the recorded time at each end. */
export interface SkewConstraint {
  readonly from: number;
  readonly to: number;
  readonly sent: number;
  readonly arrived: number;
}

/** Returns the shift of each lane. The map is empty if no shift is needed or if the constraints are unsatisfiable. */
export function minimalSkew(messages: Iterable<SkewConstraint>, lanes: number): ReadonlyMap<number, number> {
  /** Largest required shift for each ordered pair of lanes. */
  const maxShifts = new Map<number, { readonly from: number; readonly to: number; by: number }>();
  for (const { from, to, sent, arrived } of messages) {
    if (from === to) continue;
    const by = sent - arrived;
    const key = from * 65_536 + to;
    const existing = maxShifts.get(key);
    if (existing === undefined) maxShifts.set(key, { from, to, by });
    else if (by > existing.by) existing.by = by;
  }
  const pairs = [...maxShifts.values()];
  if (!pairs.some(({ by }) => by > 0)) return new Map();
  const shifts = new Map<number, number>();
  for (let round = 0; round <= lanes; round++) {
    let changed = false;
    for (const { from, to, by } of pairs) {
      const needed = (shifts.get(from) ?? 0) + by;
      if (needed <= (shifts.get(to) ?? 0)) continue;
      shifts.set(to, needed);
      changed = true;
    }
    if (!changed) return shifts;
  }
  // The constraints form a positive cycle: a clock was reset, so no constant shift satisfies them.
  return new Map();
}

/** Returns a note for the user about each shifted lane. */
export function shiftNotes(shifts: ReadonlyMap<number, number>, nameOf: (lane: number) => string): string[] {
  return [...shifts].map(
    ([lane, us]) =>
      `The clock of ${nameOf(lane)} is at least ${formatTime(us)} behind; its events are drawn that much later.`,
  );
}

export function shiftClocks(
  shifts: ReadonlyMap<number, number>,
  nameOf: (lane: number) => string,
): { readonly [node: string]: TraceClock } {
  return Object.fromEntries([...shifts].map(([lane, us]) => [nameOf(lane), { offset: -us }]));
}
