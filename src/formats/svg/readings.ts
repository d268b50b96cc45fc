/** Computes logical clocks up to the last exported event, in slices because the trace may be long. */
import type { Lanes } from '../../diagram/layout/lanes';
import type { Moments } from '../../diagram/structure/moments';
import { storyClocks, suppliesClocks } from '../../diagram/content/clocks/story-clocks';
import { createHybridClocks } from '../../trace/clocks/hybrid';
import { createLamportClocks } from '../../trace/clocks/lamport';
import { createVectorClocks } from '../../trace/clocks/vector';
import { clockChanges, wallClocks } from '../../trace/clocks/wall';
import type { ClockMode, Readings } from '../../trace/clocks/labels';
import { isComputed } from '../../trace/clocks/labels';
import type { Trace } from '../../trace/trace';

const EVENTS_PER_SLICE = 20_000;

const NONE: Readings = {
  lamport: () => undefined,
  vector: () => undefined,
  vectorSize: () => undefined,
  hybrid: () => undefined,
};

/** Returns the readings of one kind of clock for the events before `to`. Only a story has `moments`. */
export function* readClocks(
  trace: Trace,
  kind: ClockMode,
  to: number,
  moments: Moments | undefined,
  lanes: Lanes,
): Generator<string, Readings> {
  if (moments !== undefined && isComputed(kind) && !suppliesClocks(trace.header))
    return storyClocks(trace, moments, lanes, () => wallClocks(clockChanges(trace)));
  switch (kind) {
    case 'lamport': {
      const { at } = yield* advanceTo(createLamportClocks(trace), to);
      return { ...NONE, lamport: at };
    }
    case 'vector': {
      const { at, sizeAt } = yield* advanceTo(createVectorClocks(trace), to);
      return { ...NONE, vector: at, vectorSize: sizeAt };
    }
    case 'hybrid': {
      const { at } = yield* advanceTo(createHybridClocks(trace, wallClocks(clockChanges(trace))), to);
      return { ...NONE, hybrid: at };
    }
    default:
      return NONE;
  }
}

function* advanceTo<T extends { readonly length: number; update(maxEvents: number): boolean }>(
  clocks: T,
  to: number,
): Generator<string, T> {
  while (clocks.length < to && !clocks.update(EVENTS_PER_SLICE)) yield '';
  return clocks;
}
