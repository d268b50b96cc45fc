import { expect, test } from 'vitest';
import { markdownBlocks } from '../../../src/notes/markdown/note-blocks';
import { noteLine } from '../../../webview/ui/text/blocks-text';

test.each([
  ['first\nsecond', 'first second'],
  ['```\nif (late)\n\tretry();\n```', 'if (late) retry();'],
])('the line breaks of the note %j become spaces', (text, line) => {
  expect(noteLine({ text, blocks: markdownBlocks(text) }, 100)).toBe(line);
});
