import { expect, test } from 'vitest';
import { ruleFor } from '../../src/notes/user/event-rule';
import { addReaderNote } from '../../src/notes/user/edit-notes-file';
import { parseNotesFile } from '../../src/notes/user/notes-file';
import { pinReaderNotes, stepCaptions } from '../../src/workspace/runs/reader-notes';
import { eventCaption } from '../../src/trace/labels/caption';
import { storyEvents } from '../../src/trace/story/story';
import { stepsOf } from '../../src/why/steps';
import { bundledFiles, idOf } from '../bundled';
import { scenarioStory } from '../diagram/defects/stories';
import { sampleOf } from '../sampling';

const FILES = bundledFiles('.scenario.yaml');

function runOf(id: string) {
  const { trace, noted } = scenarioStory(FILES.find(({ path }) => idOf(path) === id)!);
  const runNotes = noted.map((event) => ({ event }));
  const pin = (source: string) => pinReaderNotes(parseNotesFile(source).notes, trace, runNotes);
  return { trace, noted, pin, steps: stepsOf(trace, noted), captions: stepCaptions(trace, runNotes) };
}

test.each(sampleOf(FILES, 5).map(({ path }) => idOf(path)))('a note on each step of %s stays there', (id) => {
  const { trace, pin, steps, captions } = runOf(id);
  const events = Array.from({ length: Math.min(steps.count, 60) }, (_, k) => steps.eventOf(k + 1));
  const sections = events.map((event) => {
    const added = addReaderNote(parseNotesFile(''), {
      place: { at: ruleFor(trace, event) },
      caption: captions(event),
      text: 'Mine.',
    });
    return added.ok ? added.edit.text : '';
  });
  expect(pin(sections.join('\n')).map(({ event, writtenAt }) => writtenAt ?? event)).toEqual(events);
  expect(sections.join('')).not.toMatch(/(?:state|disk) on \S+ -->/);
});

test('the heading is the caption of the step, not of its event', () => {
  const { steps, captions } = runOf('reply-lost');
  expect(captions(steps.eventOf(1))).toBe('alice asks the shop to charge 10 for order 1.');
});

test('a note from version 0.3 stays on its action in a changed run', () => {
  const { trace, pin } = runOf('kafka-truncates-by-epoch');
  const [note] = pin('## broker-1 appends “tea” to its log <!-- At the 13th state on broker-1 -->');
  expect([eventCaption(trace, note!.event), note!.writtenAt]).toEqual(['broker-1 appends “tea” to its log', undefined]);
});

test('a note whose rule matches another action shows its heading', () => {
  const notes = runOf('reply-lost').pin('## alice pays 99. <!-- At the first send -->\n## At the 1st send');
  expect(notes.map(({ writtenAt }) => writtenAt)).toEqual(['alice pays 99.', undefined]);
});

test.each(['anti-entropy', 'kafka-acks-all'])('notes on visible events do not change the story of %s', (id) => {
  const { trace, noted } = runOf(id);
  const story = storyEvents(trace, noted);
  expect(storyEvents(trace, [...noted, ...story])).toEqual(story);
});
