// @module-tag slow
/** The bundled texts that an export can have mention no control of the editor. */
import { expect, test } from 'vitest';
import { MODELS } from '../../src/models/registry';
import { CHAPTERS } from '../../src/notes/course/chapters';
import { LESSONS } from '../../src/notes/course/lessons';
import { pathOf } from '../../src/notes/course/paths';
import { buildDeck } from '../../src/player/build-deck';
import { FAULT_SECTIONS } from '../../src/why/run-sections';
import { bundledFiles, bundledGallery } from '../bundled';
import { memoryEnvironment } from './environment';

const EDITOR_CONTROLS = [
  /\bselect (?:a|an|the|any|other|another) (?:cell|crash point|event|message)/i,
  /table of runs|above the diagram/i,
  /\b[Pp]ress \W*[A-Z]\b|Shift\+|Ctrl\+|right-click/,
  /\b(?:toolbar|side bar|Command Palette|context menu|the panel)\b/i,
  /Try it:|Faultline: /,
];

/** A sentence that names VS Code says where its control is. */
function mentionsIn(text: string): string[] {
  const sentences = text
    .replace(/<\/(?:p|li)>/g, '\n')
    .replace(/<[^>]*>/g, '')
    .split(/\n|(?<=[.?]) /);
  return sentences.filter((each) => !each.includes('VS Code') && EDITOR_CONTROLS.some((pattern) => pattern.test(each)));
}

/** Exports one short run that cites all the sections. The overview of its model is exported too. */
async function exportedSections(sees: readonly string[]): Promise<string[]> {
  const notes = JSON.stringify(sees.map((see) => ({ see, text: 'A note.' })));
  const text = `faultline: 1\nmodel: request-reply\nnodes: { client: [alice] }\nworkload: [{ at: 0ms, client: alice, op: charge }]\nnotes: ${notes}`;
  const { deck, errors } = await buildDeck(
    { files: ['a.scenario.yaml'] },
    memoryEnvironment({ 'a.scenario.yaml': text }),
    false,
  );
  expect([errors, Object.keys(deck.sections)]).toEqual([[], [...new Set([...sees, 'ch8/unreliable-networks'])]]);
  return Object.values(deck.sections).map(({ html }) => html);
}

test.each([...CHAPTERS.keys()])('the scenarios, lessons and cited notes of %s', async (chapter) => {
  const own = bundledGallery().scenarios.filter((each) => each.chapter === chapter);
  const scenarios = [...new Set([...pathOf(bundledGallery(), chapter), ...own])];
  const files = bundledFiles('.scenario.yaml').filter(({ path }) => scenarios.some((each) => each.path === path));
  const texts = [
    ...files.map(({ text }) => text.replace(/^\s*#.*/gm, '')),
    ...scenarios.map(({ id }) => JSON.stringify(LESSONS.get(id) ?? {}, null, 1)),
    ...(await exportedSections([...new Set(scenarios.flatMap(({ sees }) => sees))])),
  ];
  expect(texts.flatMap(mentionsIn), 'Move the sentence to a “Try it” paragraph, or name VS Code in it').toEqual([]);
});

test('the notes that a run can select', async () => {
  const sources = MODELS.flatMap((model) => [model, ...model.invariants, ...(model.designChoices ?? [])]);
  const sees = new Set([...sources.map(({ see }) => see!), ...Object.values(FAULT_SECTIONS)]);
  expect((await exportedSections([...sees])).flatMap(mentionsIn)).toEqual([]);
});
