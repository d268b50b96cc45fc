/**
 * Stores scenario texts from before a change, for comparisons. They have no file and are too long for a URI, so they
 * are kept in memory until the window closes.
 */
const texts: string[] = [];

/** Stores a text and returns its id. Equal texts get the same id. */
export function storePreviousText(text: string): number {
  const known = texts.indexOf(text);
  return known >= 0 ? known : texts.push(text) - 1;
}

/** Returns a stored text. Throws a user-facing error for an id from before a window reload. */
export function previousText(id: number): string {
  const text = texts[id];
  if (text === undefined)
    throw new Error(
      'The run before the change is no longer available because the window was closed. Compare with the saved or committed version instead.',
    );
  return text;
}
