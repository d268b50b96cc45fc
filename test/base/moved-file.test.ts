/** Which file a broken path means. */
import { expect, test } from 'vitest';
import { findMoved, notFoundText } from '../../src/base/files/moved-file';
import type { BrokenLink } from '../../src/base/files/moved-file';

const NOTE = { target: 'ch8/x', notesFile: 'ch8/x.notes.md' };

test.each<[BrokenLink, string[], string]>([
  [{ target: 'ch8/answers/x' }, ['ch8/x', 'ch9/x'], 'ch8/x'],
  [{ target: 'ch8/x' }, ['2026/ch8/x', '2026/ch9/x'], '2026/ch8/x'],
  [{ target: 'clocks/x' }, ['commit/x'], 'is missing; check whether it is now commit/x'],
  [{ target: 'x' }, ['b/x', 'a/x'], 'is ambiguous: it can be a/x or b/x'],
  [{ target: 'x' }, [], 'is missing'],
  [NOTE, ['runs/x'], 'runs/x'],
  [NOTE, ['ch9/x'], 'is missing; check whether it is now ch9/x'],
  [{ ...NOTE, title: 'Skew' }, ['ch9/x Skew', 'a/x', 'b/x Commit'], 'ch9/x'],
  [{ ...NOTE, title: 'Skew' }, ['ch8/old/x Commit'], 'is missing; check whether it is now ch8/old/x'],
  [{ ...NOTE, title: 'Skew' }, ['a/x Skew', 'b/x Skew', 'c/x'], 'is ambiguous: it can be a/x or b/x'],
])('%j among %j: %s', (link, files, expected) => {
  const namesakes = files.map((file) => file.split(' ')).map(([path = '', title]) => ({ path, title }));
  const move = findMoved(link, namesakes);
  expect(move.found ?? notFoundText(move, String)).toBe(expected);
});
