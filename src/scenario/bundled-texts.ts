/**
 * Recognizes the sentences and the chapter notes of a bundled scenario in a copy whose setup was edited. A sentence that
 * is verbatim that of a bundled scenario describes the setup of that scenario, and any other sentence is the user's. The
 * build generates the table.
 */
import { createDigest } from '../base/hash';
import { DEFAULT_LIMITS } from '../kernel/api/spec';
import type { WorldSpec } from '../kernel/api/spec';
import bundledTexts from './generated/bundled-texts.json';
import { setupHash } from './same-outcome';
import type { Scenario } from './scenario';

/** Every exported page has this table, so it has lists of short keys, separated by spaces. */
export interface TextsOfSetups {
  /** By the key of a setup. */
  readonly sentences: Record<string, string>;
  /** The linked chapter notes, by the key of a method. */
  readonly sections: Record<string, string>;
}

/** A text, divided by the setup that its sentences describe. A part without a sentence is empty. */
export interface DividedText {
  readonly current: string;
  readonly outdated: string;
}

/** By the id of the model. */
const TEXTS: { readonly [model: string]: TextsOfSetups } = bundledTexts;
const KEY_DIGITS = 8;
/** A user can write a shorter sentence by coincidence, such as “anna commits.”, so it does not identify a copy. */
const MIN_DISTINCTIVE_CHARS = 40;
const PARAGRAPH_BREAK = /\n\s*\n/;
/** The position after the end of a sentence and its white space. */
const SENTENCE_BREAK = /(?=\S)(?<=[.!?][”"’)*_]*\s+)/;
const setupKeys = new WeakMap<WorldSpec, string>();
const editedCopies = new WeakMap<Scenario, boolean>();

/** Divides one of the scenario's texts. */
export function divideBySetup(text: string, scenario: Scenario): DividedText {
  const isOutdated = (sentence: string): boolean => describesOtherSetup(sentence, scenario.world);
  const outdated = isEditedCopy(scenario) ? sentencesOf(text).filter(isOutdated) : [];
  if (outdated.length === 0) return { current: text, outdated: '' };
  const paragraphs = text.split(PARAGRAPH_BREAK).map((paragraph) =>
    sentencesOf(paragraph)
      .filter((sentence) => !outdated.includes(sentence))
      .join('')
      .trimEnd(),
  );
  const current = paragraphs.filter(Boolean).join('\n\n');
  return { current, outdated: current === '' ? text : outdated.map((sentence) => sentence.trim()).join(' ') };
}

/** Whether the bundled scenarios link to this chapter note, but only for other methods than that of the setup. */
export function describesOtherMethod(see: string, world: WorldSpec): boolean {
  return isOnlyUnderOthers(tableOf(world)?.sections, see, () => methodKey(world));
}

/** Returns the table for the bundled scenarios of one model. */
export function textsOfSetups(scenarios: readonly Scenario[]): TextsOfSetups {
  const table: TextsOfSetups = { sentences: {}, sections: {} };
  const add = (lists: Record<string, string>, key: string, texts: readonly string[]): void => {
    lists[key] = [...new Set([...(lists[key]?.split(' ') ?? []), ...texts.map(textKey)])].join(' ');
  };
  for (const scenario of scenarios) {
    const { world, notes } = scenario;
    const sections = notes.flatMap(({ see }) => see ?? []);
    add(table.sentences, setupKey(world), textsOf(scenario).flatMap(sentencesOf));
    add(table.sections, methodKey(world), sections);
  }
  return table;
}

function isEditedCopy(scenario: Scenario): boolean {
  if (!editedCopies.has(scenario)) {
    const { title, verdict, world } = scenario;
    const sentences = textsOf(scenario).flatMap(sentencesOf);
    const distinctive = [
      title,
      verdict?.text ?? '',
      ...sentences.filter(({ length }) => length >= MIN_DISTINCTIVE_CHARS),
    ];
    const isEdited = distinctive.some((text) => describesOtherSetup(text, world));
    editedCopies.set(scenario, isEdited);
  }
  return editedCopies.get(scenario)!;
}

function textsOf({ title, about, verdict, notes, panels }: Scenario): string[] {
  const captioned = [...notes, ...(panels?.is === 'frames' ? panels.frames : [])];
  return [title, about, verdict?.text, verdict?.result, ...captioned.map(({ text }) => text)].flatMap(
    (text) => text ?? [],
  );
}

/** Each sentence has the white space that follows it in its paragraph. */
function sentencesOf(text: string): string[] {
  const parts = text.split(PARAGRAPH_BREAK).flatMap((paragraph) => paragraph.split(SENTENCE_BREAK));
  return parts.filter((part) => part.trim() !== '');
}

function describesOtherSetup(sentence: string, world: WorldSpec): boolean {
  return isOnlyUnderOthers(tableOf(world)?.sentences, sentence, () => setupKey(world));
}

function isOnlyUnderOthers(lists: Record<string, string> | undefined, text: string, ownKey: () => string): boolean {
  if (lists === undefined) return false;
  const key = textKey(text);
  const owners = Object.keys(lists).filter((owner) => lists[owner]!.includes(key));
  return owners.length > 0 && !owners.includes(ownKey());
}

function tableOf({ model }: WorldSpec): TextsOfSetups | undefined {
  return model.sources === undefined ? TEXTS[model.id] : undefined;
}

/** The key ignores where the lines break. */
function textKey(text: string): string {
  const digest = createDigest(0, 64);
  digest.update(text.trim().replace(/\s+/g, ' '));
  return digest.hex().slice(0, KEY_DIGITS);
}

/** The parameters with named choices select the method, such as a strategy or an isolation level. */
function methodKey({ model, params }: WorldSpec): string {
  const names = Object.keys(model.params).filter((name) => model.params[name]!.type === 'choice');
  return textKey(JSON.stringify(names.map((name) => params[name])));
}

/** The key omits what only ends or checks a run. If a run ends too early, it fails its expectations. */
function setupKey(world: WorldSpec): string {
  if (!setupKeys.has(world)) {
    const { optIns: _optIns, ...setup } = world;
    setupKeys.set(world, setupHash({ ...setup, untilUs: 0, limits: DEFAULT_LIMITS }).slice(0, KEY_DIGITS));
  }
  return setupKeys.get(world)!;
}
