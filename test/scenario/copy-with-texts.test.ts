/** The file that “Edit a Copy with Its Texts” writes, and its texts after an edit of its setup. */
import { expect, test } from 'vitest';
import { runLive } from '../../src/host/scenario/run/scenario-run';
import { MODELS } from '../../src/models/registry';
import { pinNotes } from '../../src/notes/user/pins';
import { nameNote } from '../../src/rpc/named-note';
import { sectionOfStep } from '../../src/rpc/note-section';
import { copyText } from '../../src/scenario/edit/copy-text';
import { openDraft } from '../../src/scenario/edit/draft';
import type { Draft } from '../../src/scenario/edit/draft';
import { newScenarioText } from '../../src/scenario/language/template';
import { narrationOfOtherSetup } from '../../src/scenario/narration';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import { unmatchedProblems } from '../../src/scenario/run/unmatched';
import { setupHash } from '../../src/scenario/same-outcome';
import type { Scenario } from '../../src/scenario/scenario';
import { titleOf } from '../../src/trace/trace';
import { writtenVerdict } from '../../src/why/property';
import { runSections } from '../../src/why/run-sections';
import { bundledFiles, idOf } from '../bundled';
import { sampleOf } from '../sampling';

const BUNDLED = bundledFiles('.scenario.yaml');

function draftOf(id: string): Draft {
  const { text, files } = BUNDLED.find(({ path }) => idOf(path) === id)!;
  const opened = openDraft(text, MODELS, files);
  if (!opened.ok) throw new Error(opened.message);
  return opened.draft;
}

function copyOf(id: string): { text: string; original: Scenario } {
  const draft = draftOf(id);
  return { text: copyText(draft), original: draft.scenario };
}

function parsed(text: string): Scenario {
  const { scenario, problems } = parseScenario(text, MODELS);
  expect(problems, text).toEqual([]);
  return scenario!;
}

/** Returns everything but the positions in the text. */
function meaningOf(scenario: Scenario): unknown {
  const isPosition = (key: string): boolean => /^span$|Spans?$|^extended$/.test(key);
  const model = scenario.world.model.id;
  const plain = { ...scenario, world: { ...scenario.world, model } };
  return JSON.parse(JSON.stringify(plain, (key, value: unknown) => (isPosition(key) ? undefined : value)));
}

test.for(
  sampleOf(
    BUNDLED.map(({ path }) => idOf(path)),
    20,
  ),
)('the copy of %s is one file with its setup and its texts', (id) => {
  const { text, original } = copyOf(id);
  const copy = parsed(text);
  expect(meaningOf(copy)).toEqual(meaningOf(original));
  expect(narrationOfOtherSetup(copy)).toBeUndefined();
  expect(copy.notes.filter(({ isOfOtherMethod }) => isOfOtherMethod)).toEqual([]);
});

test('the copy of a variant keeps the layout and the comments of its sections', () => {
  const { text } = copyOf('quorum-overlaps');
  expect(text).toMatch(/^nodes:/m);
  expect(text).toMatch(/^# Without anti-entropy.*\nexplore:/m);
  expect(text).toMatch(/^ {4}text: The write is acknowledged after two replicas/m);
});

async function shownTexts(text: string): Promise<{ shown: unknown[]; folded: readonly string[] }> {
  const scenario = parsed(text);
  const writability = { readOnly: false, bundled: false };
  const { run } = (await runLive(scenario, writability, { isCancellationRequested: false }, () => {}))!;
  expect(run.verdicts.filter(({ ok }) => !ok)).toEqual([]);
  expect(titleOf(run.trace)).toBe(run.info.title);
  const texts = [run.info.title, run.info.about, ...run.notes.map((note) => note.text)];
  return {
    shown: [...texts, writtenVerdict(scenario, run.trace)?.text].filter(Boolean),
    folded: run.info.outdated?.texts ?? [],
  };
}

test.for([
  ['quorum-overlaps', /\bw: 2/, 'w: 1'],
  ['last-write-loses', 'offset: 20ms', 'offset: 40ms'],
] as const)(
  'the texts of %s are folded over another setup that meets the expectations',
  async ([id, before, after]) => {
    const { text, original } = copyOf(id);
    const written = await shownTexts(text);
    expect(written.folded).toEqual([]);
    const edited = text.replace(before, after);
    expect(await shownTexts(edited)).toEqual({ shown: [original.world.model.title], folded: written.shown });
    const scenario = parsed(edited);
    expect(
      unmatchedProblems(edited, scenario, runScenario(scenario).trace).map(({ message }) => message),
    ).toContainEqual(expect.stringContaining('another setup'));
  },
);

test('a rewritten text is shown beside the folded ones', async () => {
  const edited = copyOf('last-write-loses')
    .text.replace('offset: 20ms', 'offset: 40ms')
    .replace('is 20 ms ahead, so alice', 'is 40 ms ahead, so alice')
    .replace('and is discarded.', 'and is lost.');
  const { shown, folded } = await shownTexts(edited);
  expect(shown.slice(1)).toEqual([expect.stringContaining('40 ms ahead'), expect.stringContaining('and is lost.')]);
  expect(folded).toHaveLength(5);
});

const ACKNOWLEDGED = 'The write is acknowledged after two replicas have stored it, because w = 2.';

test('an edit of one sentence leaves the lesson’s other sentences folded', async () => {
  const edited = copyOf('quorum-overlaps')
    .text.replace(/\bw: 2/, 'w: 1')
    .replace('replica-3 has not received it.', 'replica-3 has never received it.')
    .replace('so bob reads the write.', 'so bob reads it.')
    .replace('share a replica.', 'share a replica. This is luck.');
  const { shown, folded } = await shownTexts(edited);
  expect(shown.slice(1)).toEqual([
    'The write misses replica-3, but replica-2 is in both quorums, so bob reads it.',
    'replica-3 has never received it.',
    'This is luck.',
  ]);
  expect(folded).toContain(ACKNOWLEDGED);
  expect(folded.join()).not.toMatch(/never|luck/);

  const scenario = parsed(edited);
  const { trace } = runScenario(scenario);
  expect(writtenVerdict(scenario, trace)?.result).toBeUndefined();
  // The form edits the whole text, so that saving it deletes no folded sentence.
  expect(nameNote(pinNotes(scenario, trace).notes, 0).text).toBe(`${ACKNOWLEDGED} replica-3 has never received it.`);
});

test('a short sentence of a lesson stays in a scenario that is no copy', async () => {
  const own = 'faultline: 1\ntitle: Mine\nmodel: isolation\nnotes: [{ text: anna commits. It is late. }]\n';
  expect((await shownTexts(own)).folded).toEqual([]);
});

function sectionsOf(text: string): (string | undefined)[] {
  const scenario = parsed(text);
  const { trace } = runScenario(scenario);
  const [{ notes }, sections] = [pinNotes(scenario, trace), runSections(scenario, trace, [{ faults: [] }])];
  return [...new Set(([[0], 'ending'] as const).map((place) => sectionOfStep(notes, sections, place)))];
}

const MOD = 'ch6/rebalancing#hash-mod-n';

test.for([
  ['with its texts', (): string => copyOf('rebalance-mod').text],
  ['without them', (): string => newScenarioText(draftOf('rebalance-mod'), { see: MOD })],
] as const)('a copy %s keeps its chapter note only for the same method', { tags: 'slow' }, ([, textOf]) => {
  expect(sectionsOf(`${textOf().replace(/^seed:.*\n/m, '')}seed: 7\n`)).toEqual([MOD]);
  expect(sectionsOf(textOf().replace('strategy: mod', 'strategy: ring'))).toEqual([
    'ch6/rebalancing#consistent-hashing',
  ]);
});

test('a chapter note that the user has chosen applies to any method', () => {
  const own = `faultline: 1\nmodel: rebalancing\nparams: { strategy: ring }\nnotes:\n  - see: ${MOD}\n`;
  expect(sectionsOf(own)).toEqual([MOD]);
});

test('a later end, another limit and a default that is written out fold no text', async () => {
  const { text } = copyOf('reply-lost');
  const edited = `${text.replace('until: 1s', 'until: 5s').replace('seed: 1\n', '')}limits: { events: 5000 }\n`;
  expect(await shownTexts(edited)).toEqual(await shownTexts(text));
});

test('a stale hash of the setup folds the texts of its file', async () => {
  const own = `faultline: 1
title: One charge
model: request-reply
params: { work: 20ms }
workload: [{ at: 0ms, client: alice, op: charge }]
notes: [{ at: { kind: return }, text: The response takes 40 ms. }]
`;
  const kept = `${own}verdict: { at: { kind: return }, text: It works., setup: "${setupHash(parsed(own).world)}" }\n`;
  expect((await shownTexts(kept)).folded).toEqual([]);
  expect(await shownTexts(kept.replace('20ms', '30ms'))).toEqual({
    shown: [parsed(own).world.model.title],
    folded: ['One charge', 'The response takes 40 ms.'],
  });
});
