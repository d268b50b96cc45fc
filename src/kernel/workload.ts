/**
 * Repeated workload items, which can stand for thousands of operations.
 *
 * Only the next operation of an item is in the queue, so its count does not affect the queue. Each item has its own
 * random stream for intervals and arguments.
 */
import { sampleUs } from './distribution';
import { exp, ln } from './exact-math';
import type { Plain, PlainObject } from '../base/plain';
import { idOf, INVOKE, kindOf, RANK_WORKLOAD, refOf } from './queue';
import { nextUniform, seedStream, STREAM_WORDS } from './rng';
import type { Draw } from './api/spec';
import { schedule } from './state';
import type { Load, WorldState } from './state';

/** Returns the state of each repeated item by its index, or undefined if there is none. */
export function createLoads({ spec }: WorldState): ReadonlyMap<number, Load> | undefined {
  const loads = new Map<number, Load>();
  spec.workload.forEach(({ repeat }, at) => {
    if (repeat === undefined) return;
    const stream = new Int32Array(STREAM_WORDS);
    seedStream(stream, 0, [spec.seed, 'load', at]);
    loads.set(at, { planned: 0, begun: 0, stream, open: new Set() });
  });
  return loads.size === 0 ? undefined : loads;
}

export function cloneLoads(loads: ReadonlyMap<number, Load>): ReadonlyMap<number, Load> {
  return new Map(
    [...loads].map(([at, load]) => [at, { ...load, stream: load.stream.slice(), open: new Set(load.open) }]),
  );
}

/** Schedules a workload item: its first operation, or as many as its concurrency. */
export function planOperation(world: WorldState, item: number, atUs: number): void {
  const { repeat } = world.spec.workload[item]!;
  const load = world.loads?.get(item);
  const times = repeat === undefined ? 1 : Math.min(repeat.whenDone ?? 1, repeat.count);
  for (let n = 0; n < times; n++) schedule(world, RANK_WORKLOAD, atUs, INVOKE, item);
  if (load !== undefined) load.planned = times;
}

/** Schedules the next operation of an open-loop item. */
export function planNext(world: WorldState, item: number, load: Load): void {
  if (world.spec.workload[item]!.repeat!.whenDone === undefined) plan(world, item, load);
}

/** Schedules the next operation of the closed-loop item that waited for this return. */
export function planAfterReturn(world: WorldState, loads: ReadonlyMap<number, Load>, operation: number): void {
  for (const [item, load] of loads) if (load.open.delete(operation)) plan(world, item, load);
}

/**
 * Whether an earlier operation of this item's client was held, and is still in the queue. The operations of one
 * repeated item get their arguments at their invocation, so they cannot overtake each other.
 */
export function wouldOvertake({ queue, arrived, spec: { workload } }: WorldState, item: number): boolean {
  if (arrived.size === 0) return false;
  for (let position = 0; position < queue.size; position++) {
    const entry = queue.entry[position]!;
    if (kindOf(entry) !== INVOKE || !arrived.has(idOf(queue.order[position]!))) continue;
    const other = refOf(entry);
    if (other !== item && workload[other]!.client === workload[item]!.client) return true;
  }
  return false;
}

/** Samples the arguments of the next operation of a repeated item. */
export function drawArguments(world: WorldState, item: number, load: Load, operation: number): PlainObject {
  const { args, draws, repeat } = world.spec.workload[item]!;
  if (repeat!.whenDone !== undefined) load.open.add(operation);
  const nth = load.begun++;
  if (draws === undefined) return args;
  const drawn: { [name: string]: Plain } = { ...args };
  for (const name in draws) drawn[name] = draw(draws[name]!, load.stream, nth);
  return drawn;
}

function plan(world: WorldState, item: number, load: Load): void {
  const { count, every } = world.spec.workload[item]!.repeat!;
  if (load.planned >= count) return;
  load.planned++;
  const us = sampleUs(every, nextUniform(load.stream, 0), nextUniform(load.stream, 0));
  schedule(world, RANK_WORKLOAD, world.nowUs + us, INVOKE, item);
}

function draw(spec: Draw, stream: Int32Array, nth: number): Plain {
  switch (spec.kind) {
    case 'uniform': {
      const u = nextUniform(stream, 0);
      return toArgument(
        spec,
        spec.whole ? spec.min + Math.floor(u * (spec.max - spec.min + 1)) : spec.min + u * (spec.max - spec.min),
      );
    }
    case 'zipf':
      return toArgument(spec, zipf(spec.n, spec.s, stream));
    case 'sequence':
      return toArgument(spec, spec.from + nth * spec.step);
    case 'choice': {
      let remainder = nextUniform(stream, 0) * spec.of.reduce((sum, { weight }) => sum + weight, 0);
      return (spec.of.find(({ weight }) => (remainder -= weight) < 0) ?? spec.of.at(-1)!).value;
    }
  }
}

function toArgument({ text }: { readonly text?: true }, value: number): Plain {
  return text === true ? String(value) : value;
}

/**
 * A rank from 1 to n, the k-th with a probability in proportion to 1/k^s: rejection-inversion (Hörmann and Derflinger, "Rejection-inversion
 * to generate variates from monotone discrete distributions", 1996), which needs no table however many ranks there are.
 */
export function zipf(n: number, s: number, stream: Int32Array): number {
  // The integral of x^-s from 1 to x, and its inverse.
  const area = (x: number): number => (s === 1 ? ln(x) : (exp((1 - s) * ln(x)) - 1) / (1 - s));
  const inverseArea = (a: number): number =>
    s === 1 ? exp(a) : exp(ln(Math.max(1 + a * (1 - s), Number.MIN_VALUE)) / (1 - s));
  const height = (k: number): number => exp(-s * ln(k));
  const first = area(1.5) - 1;
  const last = area(n + 0.5);
  for (;;) {
    const a = last + nextUniform(stream, 0) * (first - last);
    const k = Math.min(Math.max(Math.floor(inverseArea(a) + 0.5), 1), n);
    if (a >= area(k + 0.5) - height(k)) return k;
  }
}
