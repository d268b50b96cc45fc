/** A note stays on its own diagram, trace or execution while its file changes. */
import { expect, test } from 'vitest';
import { readAll } from '../../../src/formats/format';
import { formatById } from '../../../src/formats/formats';
import { linkTo } from '../../../src/notes/user/copied';
import { addReaderNote } from '../../../src/notes/user/edit-notes-file';
import { parseNotesFile } from '../../../src/notes/user/notes-file';
import type { ReaderNote } from '../../../src/notes/user/notes-file';
import { headingWithPart } from '../../../src/notes/user/part-heading';
import { linkedEvent } from '../../../src/player/markdown/linked-event';
import { executionsToShow } from '../../../src/player/run/executions';
import { pinReaderNotes } from '../../../src/workspace/runs/reader-notes';
import { filePartOf, withoutOtherParts } from '../../../src/trace/file-parts';
import type { Trace } from '../../../src/trace/trace';
import { section } from './several-diagrams';

function tracesOf(format: string, text: string): Trace[] {
  const read = (execution: number) => readAll(formatById(format)!.read!({ execution }), new TextEncoder().encode(text));
  return (read(1).executions ?? ['']).map((_, k) => read(k + 1).trace);
}

function noteOn(trace: Trace): readonly ReaderNote[] {
  const caption = headingWithPart('Caption', filePartOf(trace)!.reference!);
  const place = trace.header.source === 'mermaid' ? { at: { kind: 'send' as const, type: 'write' } } : {};
  const added = addReaderNote(parseNotesFile(''), { place, caption, text: 'Mine' });
  return parseNotesFile(added.ok ? added.edit.text : '').notes;
}

/** Returns a sign for each trace: `+` has the note, `-` does not, and `?` lists it without a step. */
function placesOf(notes: readonly ReaderNote[], traces: readonly Trace[]): string {
  const shown = traces.map((trace) => withoutOtherParts(pinReaderNotes(notes, trace, []), trace)[0]);
  return shown.map((note) => (note === undefined ? '-' : note.was === undefined ? '+' : '?')).join('');
}

const [FIRST, SECOND] = [section('Pause', 'ok'), section('Token', 'no')];
const NAMESAKES = section('Lease', 'ok', 'no');
const AWKWARD = FIRST + section('`a_b` <!-- “й” (2) --> & \\*', 'no');
const BRANCHES = FIRST + section('Token', 'no\nalt x\nclient->>store: x\nelse y\nclient->>store: y\nend');

test.each([
  ['no change', FIRST + SECOND, FIRST + SECOND, '-+'],
  ['an insertion', FIRST + SECOND, section('New', 'no') + FIRST + SECOND, '--+'],
  ['a rename', FIRST + SECOND, FIRST + section('Fencing', 'no'), '-+'],
  ['an edit', FIRST + SECOND, FIRST + section('Token', 'stale'), '-+'],
  ['a rename and an edit', FIRST + SECOND, FIRST + section('Fencing', 'stale'), '??'],
  ['a removal', FIRST + SECOND, FIRST, '?'],
  ['a second diagram', SECOND, FIRST + SECOND, '-+'],
  ['a new namesake', SECOND, NAMESAKES.replace('Lease', 'Token'), '-+'],
  ['a swap of namesakes, in CRLF', NAMESAKES, section('Lease', 'no', 'ok').replaceAll('\n', '\r\n'), '+-'],
  ['an edit of a namesake', NAMESAKES, `Text\n\n${section('Lease', 'ok', 'stale')}`, '-+'],
  ['the removal of a namesake', NAMESAKES, section('Lease', 'ok'), '?'],
  ['an edit below an awkward heading', AWKWARD, AWKWARD.replace(': no', ': stale'), '-+'],
  ['an edit below a non-breaking space', section('A\u00A0B', 'no'), FIRST + section('A\u00A0B', 'stale'), '-+'],
  ['new branches', FIRST + SECOND, BRANCHES, '-++'],
])('a note on the last diagram, after %s', (_, before, after, expected) => {
  expect(placesOf(noteOn(tracesOf('mermaid', before).at(-1)!), tracesOf('mermaid', after))).toBe(expected);
});

test.each([
  ['more words', /$/, ' (ask on Monday)'],
  ['non-breaking spaces', / /g, '\u00A0'],
])('a note stays on its diagram if its heading gets %s', (_, from, to) => {
  const traces = tracesOf('mermaid', FIRST + SECOND);
  const notes = noteOn(traces[1]!).map((note) => ({ ...note, heading: note.heading.replace(from, to) }));
  expect(placesOf(notes, traces)).toBe('-+');
});

const zipkin = (ids: string[]): string =>
  JSON.stringify(
    ids.map((id, k) => ({
      traceId: id.repeat(16),
      id: id.repeat(16),
      name: 'get',
      timestamp: 1e15 + k,
      duration: 5,
      localEndpoint: { serviceName: 'web' },
    })),
  );
const shiviz = (ids: string[]): string =>
  `(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n^=== (?<trace>.*) ===$\n${ids.map((id) => `=== ${id} ===\nn {"n":1}\n${id}\n`).join('')}`;

test.each([
  ['zipkin', zipkin],
  ['shiviz', shiviz],
])('a note follows its trace in %s', (format, fileOf) => {
  const notes = noteOn(tracesOf(format, fileOf(['a', 'b']))[1]!);
  const places = ['ab', 'cab', 'b', 'ac'].map((ids) => placesOf(notes, tracesOf(format, fileOf(ids.split('')))));
  expect(places).toEqual(['-+', '--+', '+', '??']);
});

test.each([
  ['no', '?+'],
  ['write', '??'],
])('a note on “%s” without a reference is listed in every diagram, and needs the only such line', (label, expected) => {
  const { notes } = parseNotesFile(`## Caption <!-- At the first send of ${label} -->\n\nOld\n`);
  expect(placesOf(notes, tracesOf('mermaid', FIRST + SECOND))).toBe(expected);
});

test('an export has a note only on the page of its diagram, and reports the others', () => {
  const traces = tracesOf('mermaid', FIRST + SECOND);
  const notes = traces.flatMap(noteOn).map((note, k) => ({ ...note, text: `On ${k + 1}` }));
  const file = { trace: traces[0]!, notes: pinReaderNotes(notes, traces[0]!, []) };
  const [first] = executionsToShow(file, true);
  expect(first.notes).toMatchObject([{ text: 'On 1', event: 0 }]);
  expect(first.missing).toContain('Not shown: 1 note on other diagrams of this file.');
  const { loaded } = linkedEvent(file, { path: '', fragment: 'step=0&execution=2' });
  expect(executionsToShow(loaded, false)[0].notes).toMatchObject([{ text: 'On 2', event: 0 }]);
});

test('the export of a linked span trace has no note of the first trace', () => {
  const traces = tracesOf('zipkin', zipkin(['a', 'b']));
  const notes = traces.map((trace, k) => ({
    ...noteOn(trace)[0]!,
    place: { at: { kind: 'begin' as const } },
    text: `On ${k + 1}`,
  }));
  const file = { trace: traces[0]!, notes: pinReaderNotes(notes, traces[0]!, []) };
  const { loaded } = linkedEvent(file, { path: '', fragment: linkTo('', traces[1]!, 0, 2).slice(1) });
  expect(executionsToShow(loaded, false)[0].notes).toMatchObject([{ text: 'On 2', event: 0 }]);
});

test('an exported link follows its diagram to another position', () => {
  const fragment = linkTo('', tracesOf('mermaid', FIRST + SECOND)[1]!, 0, 2).slice(1);
  const linkedIn = (text: string) =>
    linkedEvent({ trace: tracesOf('mermaid', text)[0]!, notes: [] }, { path: '', fragment }).loaded.trace;
  for (const text of [FIRST + SECOND, SECOND + FIRST, SECOND]) expect(linkedIn(text).labels).toContain('no');
  expect(() => linkedIn(FIRST)).toThrow('there is no diagram “Token”');
});
