/** The sentences of a scenario are shown only over a run that meets its expectations. */
import { expect, test } from 'vitest';
import { isLinkNote, linkNoteText } from '../../src/base/wording/link-note';
import { writeMermaid } from '../../src/formats/mermaid/write';
import { writeSvg } from '../../src/formats/svg/write';
import { runOf } from '../../src/host/scenario/what-if/kept-what-if';
import { copyContent } from '../../src/host/scenario/what-if/variant-content';
import { problemsOf, runLive } from '../../src/host/scenario/run/scenario-run';
import { MODELS } from '../../src/models/registry';
import { pinNotes } from '../../src/notes/user/pins';
import { asChangedRun } from '../../src/scenario/changed-run';
import { openDraft } from '../../src/scenario/edit/draft';
import { introductionOfRun } from '../../src/scenario/narration';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runUnjudged } from '../../src/scenario/run/run';
import type { Scenario } from '../../src/scenario/scenario';
import { sharedCopy } from '../../src/sharing/shared-copy';
import { titleOf } from '../../src/trace/trace';

const TITLE = 'The retry charges twice';
const ABOUT = 'The shop cannot recognize a retry.';
const NARRATION = 'alice will pay again.';
const REMARK = 'Is this our bug?';

function textWith(idempotencyKey: boolean, expectation = 'violated: charged-at-most-once', title = TITLE): string {
  return `faultline: 1
title: ${title}
about: ${ABOUT}
model: request-reply
params: { timeout: 100ms, retries: 1, idempotencyKey: ${idempotencyKey} }
nodes: { client: [alice], server: [shop] }
workload: [{ at: 0ms, client: alice, op: charge }]
faults: [{ lose: { type: Reply, nth: 1 } }]
expect:
  - ${expectation}
notes:
  - { at: { kind: lose }, text: ${NARRATION}, see: "ch8/unreliable-networks#lost-reply", highlight: { phrase: again } }
  - { at: { kind: lose }, text: "${REMARK}", author: anna }
`;
}

function scenarioWith(...options: Parameters<typeof textWith>): Scenario {
  return parseScenario(textWith(...options), MODELS).scenario!;
}

function shownTexts(scenario: Scenario): (string | undefined)[] {
  const { trace } = runUnjudged(scenario);
  return [
    titleOf(trace),
    introductionOfRun(scenario, trace),
    ...pinNotes(scenario, trace).notes.map(({ text }) => text),
  ];
}

test('a run that meets its expectations has all texts', () => {
  expect(shownTexts(scenarioWith(false))).toEqual([TITLE, ABOUT, NARRATION, REMARK]);
});

test('a run that fails an expectation keeps only the reader’s note, and the link to the chapter note', () => {
  const scenario = scenarioWith(true);
  expect(shownTexts(scenario)).toEqual([scenario.world.model.title, undefined, undefined, REMARK]);
  const [note] = pinNotes(scenario, runUnjudged(scenario).trace).notes;
  expect([note!.see, note!.highlight, note!.event > 0]).toEqual([
    'ch8/unreliable-networks#lost-reply',
    undefined,
    true,
  ]);
});

test.for([
  ['', ['With a key', 'The retry has a key.', undefined, REMARK, 'My own sentence.']],
  [', expect: [{ violated: charged-at-most-once }]', ['Request and reply', undefined, undefined, REMARK, undefined]],
] as const)('only a variant’s own expectation refutes its own texts%s', ([ownExpectation, expected]) => {
  const text = `faultline: 1
extend: base.scenario.yaml
title: With a key
about: The retry has a key.
params: { idempotencyKey: true }
also: { notes: [{ at: { kind: lose }, text: My own sentence. }]${ownExpectation} }
`;
  const { scenario } = parseScenario(text, MODELS, { at: 'variant.scenario.yaml', read: () => textWith(false) });
  expect(shownTexts(scenario!)).toEqual(expected);
});

const VARIANT = `faultline: 1
extend: base.scenario.yaml
params: { idempotencyKey: true }
also: { notes: [{ at: { kind: lose }, text: My own sentence. }] }
`;
const FILES = { at: 'keyed.scenario.yaml', read: () => textWith(false) };

test('the pictures of a variant have its title, although an inherited expectation fails', () => {
  const shared = sharedCopy(runUnjudged(parseScenario(`${VARIANT}title: With a key\n`, MODELS, FILES).scenario!).trace);
  expect([...writeSvg(shared, {})].join('')).toContain('With a key');
  expect([...writeMermaid(shared, {})].join('')).toContain('With a key');
});

test.for([
  ['title: With a key\nabout: The retry has a key.\n', ['With a key', 'The retry has a key.']],
  ['', ['keyed', undefined]],
] as const)('the full copy of a variant shows the same texts: %j', async ([texts, heading]) => {
  const opened = openDraft(VARIANT + texts, MODELS, FILES);
  if (!opened.ok) throw new Error(opened.message);
  const original = { path: FILES.at, link: undefined, base: undefined };
  const run = await runOf(opened.draft.scenario, { isCancellationRequested: false });
  const copy = parseScenario(copyContent(opened.draft, '', original, run).text, MODELS).scenario!;
  expect(shownTexts(copy)).toEqual([...heading, undefined, REMARK, 'My own sentence.']);
  expect(shownTexts(copy)).toEqual(shownTexts(opened.draft.scenario));
});

test('the link of a kept variant does not claim that its original has notes', () => {
  const stored = linkNoteText('[mine](mine.scenario.yaml)');
  const text = `faultline: 1\nmodel: request-reply\nnotes: [{ text: "${stored}" }]\n`;
  const scenario = parseScenario(text, MODELS).scenario!;
  const [note] = pinNotes(scenario, runUnjudged(scenario).trace).notes;
  expect(note).toMatchObject({ text: 'This run is a variant of [mine](mine.scenario.yaml).', writtenText: stored });
  expect(isLinkNote(note!)).toBe(true);
});

test('an expectation over many runs does not refute one run', () => {
  const overRuns = 'rate: { violated: charged-at-most-once, runs: 10, from: 0.5 }';
  expect(shownTexts(scenarioWith(true, overRuns))).toEqual([TITLE, ABOUT, NARRATION, REMARK]);
});

test('a question and the title of a what-if stay, because they state no outcome', () => {
  expect(shownTexts(scenarioWith(true, undefined, 'Does the retry charge twice?'))[0]).toBe(
    'Does the retry charge twice?',
  );
  const whatIf = asChangedRun(scenarioWith(true), 'a change');
  expect(shownTexts(whatIf)[0]).toBe(whatIf.title);
});

test.for([
  ['holds: charged-at-most-once', [['warning', 10, 'unmet-expectation']]],
  ['violated: charged-at-most-once', []],
  ['rate: { holds: charged-at-most-once, runs: 10, from: 0.5 }', []],
] as const)('the editor warns on the line of an expectation only if the run fails it: %s', async ([item, expected]) => {
  const text = textWith(false, item);
  const scenario = parseScenario(text, MODELS).scenario!;
  const writability = { readOnly: false, bundled: false };
  const finished = (await runLive(scenario, writability, { isCancellationRequested: false }, () => {}))!;
  expect(problemsOf(finished, scenario, text).map(({ severity, line, code }) => [severity, line, code])).toEqual(
    expected,
  );
});

test('the editor gets the outdated texts for its fold', async () => {
  const writability = { readOnly: false, bundled: false };
  const { run } = (await runLive(scenarioWith(true), writability, { isCancellationRequested: false }, () => {}))!;
  expect(run.info.outdated?.texts).toEqual([TITLE, ABOUT, NARRATION]);
  expect(JSON.stringify([run.info.title, run.info.about, run.notes])).not.toMatch(/twice|recognize|again/);
});
