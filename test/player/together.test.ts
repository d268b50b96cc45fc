// @module-tag slow
/** The pages of the diagram of several requests. */
import { expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { readAll } from '../../src/formats/format';
import { detectReader } from '../../src/host/recording/trace-run';
import { parseNotesFile } from '../../src/notes/user/notes-file';
import { pinReaderNotes } from '../../src/workspace/runs/reader-notes';
import { buildDeck } from '../../src/player/build-deck';
import { handoutOf } from '../../src/player/html/handout';
import { togetherReference, traceReference } from '../../src/trace/file-parts';
import { selectIncident } from '../../src/trace/incident/select-incident';
import { explainedOf } from '../../src/trace/span-report/explained';
import { spanLabel } from '../../src/trace/span-report/operation';
import type { Trace } from '../../src/trace/trace';
import { LOCK_WAIT, fileOf, spanIdOf, traceIdOf } from '../formats/together-spans';
import { memoryEnvironment } from './environment';
import { sharedCopy } from '../../src/sharing/shared-copy';

const FILE = 'shop.otlp.jsonl';
const referenceTo = (...requests: number[]): string => togetherReference(requests.map(traceIdOf));

function noteOn(part: string, text: string): string {
  return `## The requests (in ${part}) <!-- The whole run -->\n\n*— Anna*\n\n${text}\n\n`;
}

/** The lane in its rule is that of a request, as in a stored note of a diagram with such lanes. */
function noteOnUpdate(part: string, text: string): string {
  const rule = 'At the first send of `"UPDATE events SET seats = seats - ?"` from `"request 2"` to `"postgresql"`';
  const span = `(client span ${spanIdOf(0)} of trace ${traceIdOf(1)}: request sent)`;
  return `## The update (in ${part}) ${span} <!-- ${rule} -->\n\n*— Anna*\n\n${text}\n\n`;
}

async function exported(part: string, notesFile: string, includesDiagram?: () => boolean) {
  const bytes = new TextEncoder().encode(fileOf(LOCK_WAIT));
  const { trace } = readAll(detectReader(FILE, bytes, { part }).reader!, bytes);
  const notes = pinReaderNotes(parseNotesFile(notesFile).notes, trace, []);
  const environment = {
    ...memoryEnvironment({ [FILE]: '' }),
    loadRun: async () => ({ trace, notes, includesDiagram }),
  };
  return { trace, ...(await buildDeck({ files: [FILE] }, environment)) };
}

test('several requests have their sequence diagram, the steps of the editor, and each note at its step', async () => {
  const { trace, deck, warnings } = await exported(referenceTo(1, 0), noteOnUpdate(referenceTo(1, 0), 'The lock'));
  const {
    steps: [overview, ...steps],
    sequence,
  } = deck.pages[0]!.timeline!;
  expect(overview!.caption).toContain('SELECT events (locking read) was open');
  const copy = sharedCopy(trace);
  const told = selectIncident(copy, explainedOf(copy)!.explanation).steps.map(({ caption }) => caption);
  expect(steps.map(({ caption }) => caption).filter((caption) => told.includes(caption))).toEqual(told);
  expect(steps.filter(({ notes }) => notes?.includes('The lock')).map(({ caption }) => caption)).toEqual([
    expect.stringMatching(/^Request 2: .*“UPDATE events/),
  ]);
  expect(sequence!.rows).toMatch(/after 605 ms[^]*seq-badge-number/);
  expect(runToEnd(handoutOf(deck))).toContain('Sequence diagram');
  expect(JSON.stringify(deck)).not.toContain('secret');
  expect(warnings).toEqual([expect.stringContaining('Not shown: 1 other trace.')]);
});

test.each([0, 1])('the export of request %i has a page for each included diagram with it', async (request) => {
  const notes = [
    noteOn(referenceTo(1, 0), 'First'),
    noteOn(referenceTo(0, 1), 'Second'),
    noteOn(referenceTo(1, 0, 2), 'Third'),
    noteOn(referenceTo(1 - request, 2), 'Elsewhere'),
  ];
  const { deck, warnings } = await exported(referenceTo(request), notes.join(''), () => true);
  expect(deck.pages.map(({ html }) => html.match(/First|Second|Third|Elsewhere/g))).toEqual([
    null,
    ['First', 'Second'],
    ['Third'],
  ]);
  expect(warnings).toContainEqual(expect.stringContaining('Not shown: 1 note on other traces'));
  expect(warnings.join(' ')).not.toContain(traceReference(traceIdOf(1 - request)));
});

test.each([undefined, () => false])('the export of one request has no other request', async (includesDiagram) => {
  const { deck, warnings } = await exported(referenceTo(1), noteOn(referenceTo(1, 0), 'First'), includesDiagram);
  expect(deck.pages.map(({ title }) => title)).toEqual([expect.stringContaining('POST /orders')]);
  expect(JSON.stringify(deck)).not.toMatch(/reindex|First/);
  expect(warnings).toContainEqual(expect.stringContaining('Not shown: 1 note on other traces'));
});

test('the author can restore the key of a command with a value', () => {
  const requests = ['set order:4413 json', 'del order:4413'].map((statement) => ({
    route: 'PUT /orders',
    calls: [{ statement, from: 2, to: 4 }],
  }));
  const bytes = new TextEncoder().encode(fileOf(requests));
  const { trace } = readAll(detectReader(FILE, bytes, { part: referenceTo(0, 1) }).reader!, bytes);
  const namesOf = (copy: Trace): string[] => {
    const { spans } = explainedOf(copy)!.explanation;
    return Array.from(spans.name, (_, span) => spanLabel(spans, span)).filter((name) => name.includes('order:'));
  };
  expect(namesOf(sharedCopy(trace, 'names')).sort()).toEqual(['del order:4413', 'set order:4413']);
  expect(namesOf(sharedCopy(trace)).sort()).toEqual(['del order:…', 'set order:…']);
});
