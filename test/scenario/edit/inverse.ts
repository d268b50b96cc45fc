import type { TextEdit } from '../../../src/scenario/edit/text-edit';

/** Returns the edit that restores `text` after `edit` was applied to it. */
export function inverseOf(text: string, { start, end, text: replacement }: TextEdit): TextEdit {
  return { start, end: start + replacement.length, text: text.slice(start, end) };
}
