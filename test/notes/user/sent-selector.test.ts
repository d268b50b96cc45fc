/** Notes and selectors that name a message by its send. The oracle is the id of the message. */
import { expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { addReaderNote } from '../../../src/notes/user/edit-notes-file';
import { noteRuleFor, selectorFor } from '../../../src/notes/user/event-rule';
import { parseNotesFile } from '../../../src/notes/user/notes-file';
import { pinNotes, pinReaderNote } from '../../../src/notes/user/pins';
import { flowMapText } from '../../../src/scenario/edit/scalar';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { matches } from '../../../src/trace/match';
import type { EventDetails, Trace } from '../../../src/trace/trace';
import { CLUB_QUESTIONS } from '../../club-questions';

const SETUP = CLUB_QUESTIONS['late-append']!.split('expect:')[0]!;
const traceOf = (text: string): Trace => runScenario(parseScenario(text, MODELS).scenario!).trace;
const delayedBy = (by: string): Trace => traceOf(SETUP.replace('80ms', by));

/** Returns the delivery of the first message from s1 to s2. */
function lateDelivery(trace: Trace): number {
  const idOf = (event: number): number => (trace.detail(event) as EventDetails['deliver']).msg;
  return matches(trace, { kind: 'deliver', from: 's1', to: 's2' }).sort((a, b) => idOf(a) - idOf(b))[0]!;
}

function notesFileOn(trace: Trace, end: 'at' | 'until'): string {
  const place = { at: { kind: 'invoke' as const }, [end]: noteRuleFor(trace, lateDelivery(trace)) };
  const added = addReaderNote(parseNotesFile(''), { place, caption: 'Late', text: 'Mine.' });
  return added.ok ? added.edit.text : '';
}

test.each([
  ['80ms', '120ms'],
  ['80ms', '1ms'],
  ['1ms', '80ms'],
])('a note stays on its message if the delay changes from %s to %s', (before, after) => {
  const [written, changed] = [delayedBy(before), delayedBy(after)];
  const noteOn = (end: 'at' | 'until') => parseNotesFile(notesFileOn(written, end)).notes[0]!;
  expect(noteOn('at').heading).toBe('Late');
  expect(pinReaderNote(noteOn('at'), changed).event).toBe(lateDelivery(changed));
  expect(pinReaderNote(noteOn('until'), changed).until).toBe(lateDelivery(changed));
});

test('the location of a note still counts arrivals, as in 0.11.0', () => {
  const file = notesFileOn(delayedBy('80ms'), 'at');
  expect(file).toContain('## Late (sent first) <!-- At the 4th deliver of AppendEntries from s1 to s2 -->');
  const changed = delayedBy('120ms');
  const [older] = parseNotesFile(file.replace(' (sent first)', '')).notes;
  expect(pinReaderNote(older!, changed).event).toBe(matches(changed, { kind: 'deliver', from: 's1', to: 's2' })[3]);
});

test('the selector of each event can be pasted into a note', () => {
  const setup = `${SETUP}  - duplicate: { to: s3, nth: 2 }\n  - lose: { to: s3, nth: 3 }\n`;
  const trace = traceOf(setup);
  const events = Array.from({ length: trace.length }, (_, event) => event);
  const notes = events.map((event) => `  - { at: ${flowMapText(selectorFor(trace, event))}, text: Mine }\n`);
  const { scenario, problems } = parseScenario(`${setup}notes:\n${notes.join('')}`, MODELS);
  expect(problems).toEqual([]);
  expect(pinNotes(scenario!, trace).notes.map(({ event }) => event)).toEqual(events);
  expect(notes[lateDelivery(trace)]).toContain('{ kind: deliver, type: AppendEntries, from: s1, to: s2, sent: 1 }');
});

test.each([
  ['expect: [{ event: { kind: deliver, sent: 1 } }]', 'remove it'],
  ['faults: [{ crash: { node: s1, after: { kind: deliver, sent: 1 } } }]', 'use "nth"'],
])('says where "sent" is allowed in %s', (line, advice) => {
  const { problems } = parseScenario(`${SETUP.split('faults:')[0]}${line}\n`, MODELS);
  expect(problems.map(({ message, suggestion }) => [message, suggestion])).toEqual([
    [expect.stringContaining(`only in notes, verdicts, highlights and panels; ${advice}`), undefined],
  ]);
});
