/** Two members edit a story and annotate it, and Git merges their work. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { noteRuleFor } from '../../../src/notes/user/event-rule';
import { formatLocationHeading } from '../../../src/notes/user/location-heading';
import { parseNotesFile } from '../../../src/notes/user/notes-file';
import { pinReaderNotes } from '../../../src/workspace/runs/reader-notes';
import { authoredLinesOf } from '../../../src/trace/authored';
import { open } from '../../formats/drawn';

const BASE = ['a->>b: charge', 'b-->>a: ok', 'Note over a: timeout', 'a->>b: charge', 'b-->>a: ok', 'a->>c: done'];
const EARLIER = ['a->>b: charge', 'b-->>a: busy'];
const LATER = ['Note over c: audit', 'a->>b: charge', 'b-->>a: refused'];

const storyOf = (lines: readonly string[], end: string): string => ['sequenceDiagram', ...lines, ''].join(end);

/** Merges as Git does. `--union` is *Accept Both Changes*. */
function merged(ours: string, base: string, theirs: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-merge-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const versions = { ours, base, theirs };
  for (const [name, text] of Object.entries(versions)) writeFileSync(join(folder, name), text);
  const args = ['merge-file', '--stdout', '--union', ...Object.keys(versions)];
  return spawnSync('git', args, { cwd: folder, encoding: 'utf8' }).stdout;
}

/** Returns a note on a line of the story. The first line has the index 0. */
function noteOn(story: string, line: number, text: string): string {
  const { trace } = open(story);
  const { event } = authoredLinesOf(trace)!.find(({ sourceLine }) => sourceLine === line + 2)!;
  return `\n## A step <!-- ${formatLocationHeading({ at: noteRuleFor(trace, event) })} -->\n\n${text}\n`;
}

function linesOfNotes(notes: string, story: string): Record<string, number | undefined> {
  const { trace } = open(story);
  const lineOf = (noted: number): number | undefined =>
    authoredLinesOf(trace)!.find(({ event }) => event === noted)?.sourceLine;
  const pinned = pinReaderNotes(parseNotesFile(notes).notes, trace, []);
  return Object.fromEntries(pinned.map(({ text, event }) => [text, event < 0 ? undefined : lineOf(event)! - 2]));
}

test.each([
  ['LF', '\n'],
  ['CRLF', '\r\n'],
])('each note is on its line after a merge with %s', (_, end) => {
  const [base, anna, boris] = [BASE, [...EARLIER, ...BASE], [...BASE, ...LATER]].map((lines) => storyOf(lines, end));
  const old = `# Notes\n${noteOn(base!, 3, 'Retry')}`;
  const [ours, common, theirs] = [
    old + noteOn(anna!, 0, 'Earlier') + noteOn(anna!, 2, 'First'),
    old,
    old + noteOn(boris!, 7, 'Later') + noteOn(boris!, 4, 'Second response'),
  ].map((text) => text.replaceAll('\n', end));
  const story = merged(anna!, base!, boris!);
  expect(story).toBe(storyOf([...EARLIER, ...BASE, ...LATER], end));
  expect(linesOfNotes(merged(ours!, common!, theirs!), story)).toEqual({
    Earlier: 0,
    First: 2,
    Retry: 5,
    'Second response': 6,
    Later: 9,
  });
});

test('a note on a line that the other member has deleted has no step', () => {
  const [base, anna, boris] = [BASE, [...EARLIER, ...BASE], BASE.toSpliced(3, 2)].map((lines) => storyOf(lines, '\n'));
  const notes = noteOn(anna!, 5, 'Retry') + noteOn(anna!, 7, 'Done');
  expect(linesOfNotes(notes, merged(anna!, base!, boris!))).toEqual({ Retry: undefined, Done: 5 });
});
