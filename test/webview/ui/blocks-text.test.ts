import { expect, test } from 'vitest';
import { readDocument } from '../../../src/notes/markdown/pages';
import { blocksText } from '../../../webview/ui/text/blocks-text';

test.each([
  ['first\nsecond', 'first second.'],
  ['```\nif (late)\n\tretry();\n```', 'if (late) retry();'],
])('the line breaks of %j become spaces', (markdown, text) => {
  expect(blocksText(readDocument(markdown, () => {}).blocks)).toBe(text);
});
