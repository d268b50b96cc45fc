/**
 * Recognizes a text of a bundled scenario in a copy whose setup was edited. A text that is verbatim that of a bundled
 * scenario describes the setup of that scenario, and a rewritten text is the user's. The build generates the table.
 */
import { createDigest } from '../base/hash';
import { DEFAULT_LIMITS } from '../kernel/api/spec';
import type { WorldSpec } from '../kernel/api/spec';
import bundledTexts from './generated/bundled-texts.json';
import { setupHash } from './same-outcome';
import type { Scenario } from './scenario';

/** By the key of a setup: the keys of its texts, separated by spaces. Every exported page has this table, so it is compact. */
export type TextsOfSetups = Record<string, string>;

/** By the id of the model. */
const TEXTS: { readonly [model: string]: TextsOfSetups } = bundledTexts;
const KEY_DIGITS = 8;
const setupKeys = new WeakMap<WorldSpec, string>();

export function describesOtherSetup(text: string, world: WorldSpec): boolean {
  const table = world.model.sources === undefined ? TEXTS[world.model.id] : undefined;
  if (table === undefined) return false;
  const key = textKey(text);
  const setups = Object.keys(table).filter((setup) => table[setup]!.includes(key));
  return setups.length > 0 && !setups.includes(setupKey(world));
}

/** Returns the table for the bundled scenarios of one model. */
export function textsOfSetups(scenarios: readonly Scenario[]): TextsOfSetups {
  const table: TextsOfSetups = {};
  for (const scenario of scenarios) {
    const { title, about, verdict, notes, world } = scenario;
    const texts = [title, about, verdict?.text, ...notes.map(({ text }) => text), ...frameTexts(scenario)];
    const keys = texts.flatMap((text) => (text ? textKey(text) : []));
    const setup = setupKey(world);
    table[setup] = [...new Set([...(table[setup]?.split(' ') ?? []), ...keys])].join(' ');
  }
  return table;
}

export function frameTexts({ panels }: Scenario): string[] {
  return panels?.is === 'frames' ? panels.frames.flatMap(({ text }) => text ?? []) : [];
}

function textKey(text: string): string {
  const digest = createDigest(0, 64);
  digest.update(text.trim());
  return digest.hex().slice(0, KEY_DIGITS);
}

/** The key omits what only ends or checks a run. If a run ends too early, it fails its expectations. */
function setupKey(world: WorldSpec): string {
  if (!setupKeys.has(world)) {
    const { optIns: _optIns, ...setup } = world;
    setupKeys.set(world, setupHash({ ...setup, untilUs: 0, limits: DEFAULT_LIMITS }).slice(0, KEY_DIGITS));
  }
  return setupKeys.get(world)!;
}
