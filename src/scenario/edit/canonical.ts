/** Gives equal what-ifs an equal value, whichever gestures made them and in whichever order. */
import { addTo } from '../../base/structures/collections';
import { canonicalText } from '../../base/plain';
import type { Plain } from '../../base/plain';
import { resolve } from '../parse/resolve';
import type { ScenarioValue } from '../schema/scenario';
import { isEquivalentValue } from './change';
import type { Draft } from './draft';

type Settings = { readonly [name: string]: unknown };

/**
 * Returns the edited value, in which a setting that has its default is written only if the original writes it. A
 * removed setting therefore equals one that was set to its default.
 */
export function withCanonicalSettings(original: Draft, edited: Draft): ScenarioValue {
  const { model } = edited.scenario.world;
  const { params, seed, untilUs, network } = resolve(
    { faultline: 1, model: model.id },
    edited.doc.root,
    model,
    new Map(),
  ).world;
  const latency = network.latency.kind === 'constant' ? network.latency.us : undefined;
  const networkDefaults = { latency, loss: network.loss, duplicate: network.duplicate };
  const [before, after] = [original.value, edited.value];
  return {
    ...canonicalSettings(before, after, { seed, until: untilUs }),
    params: canonicalSettings(before.params, after.params, params),
    network: canonicalSettings(before.network, after.network, networkDefaults),
  } as ScenarioValue;
}

function canonicalSettings(before: object | undefined, after: object | undefined, defaults: Settings): Settings {
  const settings: { [name: string]: unknown } = { ...after };
  for (const [name, fallback] of Object.entries(defaults)) {
    const value = settings[name] ?? fallback;
    const isInOriginal = (before as Settings | undefined)?.[name] !== undefined;
    settings[name] = isInOriginal || !isEquivalentValue(value, fallback) ? value : undefined;
  }
  return settings;
}

/**
 * Returns the edited value with the original's items first in each list, and the new items sorted. The order of
 * simultaneous items affects a run, so the caller must compare the runs.
 */
export function withCanonicalOrder(original: ScenarioValue, edited: ScenarioValue): ScenarioValue {
  const links = canonicalOrder(original.network?.links, edited.network?.links);
  return {
    ...edited,
    ...(edited.network?.links && { network: { ...edited.network, links } }),
    workload: canonicalOrder(original.workload, edited.workload),
    faults: canonicalOrder(original.faults, edited.faults),
    expect: canonicalOrder(original.expect, edited.expect),
  };
}

function canonicalOrder<T>(before: readonly T[] = [], after: readonly T[] = []): T[] {
  const { kept, added } = compareItems(before, after);
  return [...kept, ...added];
}

/** Compares two lists as multisets. `kept` and `removed` are in the order of `before`, and `added` is sorted. */
export function compareItems<T>(
  before: readonly T[],
  after: readonly T[],
): { readonly kept: T[]; readonly removed: T[]; readonly added: T[] } {
  const unmatched = new Map<string, T[]>();
  for (const item of after) addTo(unmatched, keyOf(item), item);
  const kept: T[] = [];
  const removed: T[] = [];
  for (const item of before) {
    const match = unmatched.get(keyOf(item))?.pop();
    (match === undefined ? removed : kept).push(item);
  }
  const added = [...unmatched.keys()].sort().flatMap((key) => unmatched.get(key)!);
  return { kept, removed, added };
}

function keyOf(item: unknown): string {
  // The round trip drops the fields that are undefined.
  return canonicalText(JSON.parse(JSON.stringify(item)) as Plain);
}
