/** A note or a remark without a line identity is at a step only if exactly one line fits. */
import { describe, expect, test } from 'vitest';
import { locationRemark } from '../../../src/base/wording/note-location';
import { eventAt, isUnconfirmedAddress } from '../../../src/notes/remarks/event-address';
import { parseNotesFile } from '../../../src/notes/user/notes-file';
import { executionsToShow } from '../../../src/player/run/executions';
import { pinReaderNotes } from '../../../src/workspace/runs/reader-notes';
import type { PinnedNote } from '../../../src/rpc/messages';
import { shownEventCaption } from '../../../src/trace/story/shown-caption';
import { labelOf } from '../../../src/trace/trace';
import type { Trace } from '../../../src/trace/trace';
import { open } from '../../formats/drawn';

const story = (...lines: string[]): Trace => open(['sequenceDiagram', ...lines, ''].join('\n')).trace;
const log = (...texts: string[]): Trace => open(texts.map((text, k) => `a {"a":${k + 1}}\n${text}\n`).join('')).trace;

function pinned(caption: string | undefined, location: string, trace: Trace): PinnedNote {
  const heading = caption === undefined ? location : `${caption} <!-- ${location} -->`;
  return pinReaderNotes(parseNotesFile(`## ${heading}\n\nMy text\n`).notes, trace, [])[0]!;
}

/** An arrow has two events. */
const WRITES = ['c->>db: write x', 'db-->>c: ok', 'c->>db: write y', 'db-->>c: ok'];
const [FIRST_OK, SECOND_OK] = ['first', 'second'].map((nth) => `At the ${nth} send of ok from db to c`) as [
  string,
  string,
];
const OK = 'db sends “ok” to c';

describe('an older note in a story', () => {
  test.each([OK, undefined, 'My own heading'])('with the heading %s has a likely step among equal lines', (caption) => {
    const note = pinned(caption, SECOND_OK, story(...WRITES));
    expect(note).toMatchObject({ text: 'My text', event: -1, pin: SECOND_OK, likely: { event: 6 } });
  });

  test('names its likely step in an export', () => {
    expect(locationRemark(pinned(OK, SECOND_OK, story(...WRITES)))).toBe(
      'Written at “db sends “ok” to c”, probably the second of 2 such steps (not confirmed)',
    );
  });

  test.each([OK, undefined, 'My own heading'])('with the heading %s is on the only line with its label', (caption) => {
    expect(pinned(caption, FIRST_OK, story(...WRITES.slice(0, 3))).event).toBe(2);
  });

  test('is not on the last of several equal lines, because its own may be the deleted one', () => {
    expect(pinned(OK, SECOND_OK, story(...WRITES.slice(0, 2)))).toMatchObject({ event: -1, likely: { event: 2 } });
  });

  test('can be attached again if no line fits', () => {
    expect(pinned(OK, FIRST_OK, story(WRITES[0]!))).toMatchObject({ event: -1, isDetached: true, was: `at “${OK}”` });
    expect(locationRemark(pinned(OK, FIRST_OK, story(WRITES[0]!)))).toContain('whose line was deleted or changed');
  });

  test('follows the caption of a note, and is not on another one that has its number', () => {
    const caption = shownEventCaption(story('Note over c: timeout', WRITES[0]!), 0);
    const after = (...texts: string[]): PinnedNote =>
      pinned(caption, 'At the first note on c', story(...texts.map((text) => `Note over c: ${text}`), WRITES[0]!));
    expect([after('begin', 'timeout').event, after('begin').event]).toEqual([1, -1]);
  });

  test('on a range needs both ends', () => {
    const range = (end: string, caption: string): PinnedNote =>
      pinned(
        `c sends “write x” to db … ${caption}`,
        `From the first send of \`"write x"\` from c to db up to ${end}`,
        story(...WRITES),
      );
    expect(range('the first send of `"write y"` from c to db', 'c sends “write y” to db')).toMatchObject({
      event: 0,
      until: 4,
    });
    expect(range('the second send of ok from db to c', OK)).toMatchObject({
      event: -1,
      likely: { event: 0, until: 6 },
    });
  });

  test('is on the page of another branch only if one line fits', () => {
    const trace = story('c->>db: write', 'alt free', 'db-->>c: ok', 'else full', 'db-->>c: no', 'db-->>c: ok', 'end');
    const notes = [
      pinned(undefined, 'At the first send of no from db to c', trace),
      pinned(undefined, FIRST_OK, trace),
    ];
    const pages = executionsToShow({ trace, notes, problems: [] }, true);
    const labels = pages.map((page) => page.notes.map(({ event }) => (event < 0 ? '' : labelOf(page.trace, event))));
    expect(labels).toEqual([[''], ['no']]);
  });
});

describe('an older note in a log', () => {
  const captionOf = (text: string): string => shownEventCaption(log(text), 0);
  const second = (text: string, trace: Trace): PinnedNote => pinned(captionOf(text), 'At the second note on a', trace);

  test('is on the only line with its caption, also after the start was cut off', () => {
    expect([log('start', 'retry', 'stop'), log('retry', 'stop')].map((trace) => second('retry', trace).event)).toEqual([
      1, 0,
    ]);
  });

  test('has a likely step among equal lines', () => {
    expect(second('retry', log('start', 'retry', 'retry'))).toMatchObject({ event: -1, likely: { event: 1 } });
  });

  test('with a masked heading fits each line that can have produced it', () => {
    expect(second('token=? sent', log('start', 'token=secret sent', 'token=secret lost')).event).toBe(1);
    expect(second('token=?', log('start', 'token=secret', 'token=?'))).toMatchObject({
      event: -1,
      likely: { event: 1 },
    });
  });
});

test('an older remark has an event only if one line fits', () => {
  const address = 'At the first send from db to c with name hash:c00edc';
  const [once, twice] = [story(...WRITES.slice(0, 3)), story(...WRITES)];
  expect([eventAt(once, address), eventAt(twice, address)]).toEqual([2, -1]);
  expect([isUnconfirmedAddress(once, address), isUnconfirmedAddress(twice, address)]).toEqual([false, true]);
});
