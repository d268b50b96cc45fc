/**
 * Estimates the clock offsets between lanes. No message arrives before it is sent, so each call with a client and a
 * server span bounds the offset θ:
 *
 *     server.end − client.end ≤ θ ≤ server.start − client.start
 *
 * These are difference constraints, and shortest paths extend them to lanes that never communicated directly. Each lane
 * then inherits the offset of the lane it was reached from if its bounds allow that, so that no clock is shifted
 * unnecessarily.
 */

/** The clock of `to` is between `min` and `max` nanoseconds ahead of the clock of `from`. */
export interface ClockBound {
  readonly from: number;
  readonly to: number;
  readonly min: number;
  readonly max: number;
}

export interface LaneClock {
  readonly lane: number;
  /** Nanoseconds ahead of the root lane's clock, within the bounds `min` and `max`. */
  readonly offset: number;
  readonly min: number;
  readonly max: number;
}

export interface ClockEstimate {
  /** Lanes whose clocks differ from the root lane's. */
  readonly shifted: readonly LaneClock[];
  /** Lanes with contradictory bounds, because a clock was reset or drifts. */
  readonly inconsistent: readonly number[];
}

/** Maximum number of lanes in the shortest-path computation, which is cubic. */
const MAX_LANES = 300;

/** Estimates the offsets. `machines[lane]` holds the machines of a lane; a lane with several has no single clock. */
export function estimateClocks(
  bounds: readonly ClockBound[],
  machines: readonly ReadonlySet<string>[],
  root: number,
): ClockEstimate {
  const pairs = new Map<number, { from: number; to: number; min: number; max: number }>();
  for (const { from, to, min, max } of bounds) {
    if (machines[from]!.size > 1 || machines[to]!.size > 1) continue;
    const key = from * 65_536 + to;
    const pair = pairs.get(key);
    if (pair === undefined) pairs.set(key, { from, to, min, max });
    else {
      pair.min = Math.max(pair.min, min);
      pair.max = Math.min(pair.max, max);
    }
  }
  const inconsistent = new Set<number>();
  for (const [key, { from, to, min, max }] of pairs) {
    if (min <= max) continue;
    inconsistent.add(to === root ? from : to);
    pairs.delete(key);
  }
  const lanes = [...new Set([root, ...[...pairs.values()].flatMap(({ from, to }) => [from, to])])].slice(0, MAX_LANES);
  const indexOf = new Map(lanes.map((lane, n) => [lane, n]));
  const count = lanes.length;
  /** `maxOffset[a * count + b]` is the upper bound of b's offset relative to a. */
  const maxOffset = new Float64Array(count * count).fill(Infinity);
  const tighten = (a: number, b: number, max: number): void => {
    if (max < maxOffset[a * count + b]!) maxOffset[a * count + b] = max;
  };
  for (let n = 0; n < count; n++) maxOffset[n * count + n] = 0;
  for (const { from, to, min, max } of pairs.values()) {
    const [a, b] = [indexOf.get(from), indexOf.get(to)];
    if (a === undefined || b === undefined) continue;
    tighten(a, b, max);
    tighten(b, a, -min);
  }
  for (let a = 0; a < count; a++) {
    for (let b = 0; b < a; b++) {
      const [machine] = machines[lanes[a]!]!;
      if (machine === undefined || !machines[lanes[b]!]!.has(machine)) continue;
      tighten(a, b, 0);
      tighten(b, a, 0);
    }
  }
  for (let via = 0; via < count; via++) {
    for (let a = 0; a < count; a++) {
      const first = maxOffset[a * count + via]!;
      if (first === Infinity) continue;
      for (let b = 0; b < count; b++) {
        const sum = first + maxOffset[via * count + b]!;
        if (sum < maxOffset[a * count + b]!) maxOffset[a * count + b] = sum;
      }
    }
  }
  for (let n = 0; n < count; n++) if (maxOffset[n * count + n]! < 0) inconsistent.add(lanes[n]!);
  if (lanes.some((lane) => inconsistent.has(lane) && maxOffset[indexOf.get(lane)! * count + indexOf.get(lane)!]! < 0)) {
    // Retry without the inconsistent lanes.
    const remaining = bounds.filter(({ from, to }) => !inconsistent.has(from) && !inconsistent.has(to));
    const retry = estimateClocks(remaining, machines, root);
    return {
      shifted: retry.shifted,
      inconsistent: [...new Set([...inconsistent, ...retry.inconsistent])].filter((lane) => lane !== root),
    };
  }

  const neighbours = new Map<number, number[]>();
  for (const { from, to } of pairs.values()) {
    for (const [a, b] of [
      [indexOf.get(from), indexOf.get(to)],
      [indexOf.get(to), indexOf.get(from)],
    ]) {
      if (a === undefined || b === undefined) continue;
      const list = neighbours.get(a);
      if (list === undefined) neighbours.set(a, [b]);
      else list.push(b);
    }
  }
  const offsets = new Map([[0, 0]]);
  const shifted: LaneClock[] = [];
  for (const at of offsets.keys()) {
    for (const next of neighbours.get(at) ?? []) {
      if (offsets.has(next)) continue;
      let [min, max] = [-Infinity, Infinity];
      for (const [fixed, offset] of offsets) {
        min = Math.max(min, offset - maxOffset[next * count + fixed]!);
        max = Math.min(max, offset + maxOffset[fixed * count + next]!);
      }
      const inherited = offsets.get(at)!;
      const canInherit = inherited >= min && inherited <= max;
      const offset = canInherit ? inherited : min === -Infinity ? max : max === Infinity ? min : (min + max) / 2;
      offsets.set(next, offset);
      if (offset !== 0)
        shifted.push({ lane: lanes[next]!, offset, min: -maxOffset[next * count]!, max: maxOffset[next]! });
    }
  }
  return { shifted, inconsistent: [...inconsistent] };
}
