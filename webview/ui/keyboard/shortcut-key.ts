/** Maps a key event to the character of a shortcut, on any keyboard layout, and names a shortcut for the platform. */

type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey'>;

/**
 * Returns `event.key` on a Latin layout, so that shortcuts follow the letters of Dvorak or AZERTY. If the key types
 * another script, returns the letter of the same physical key on the US layout: “ф” becomes “a”. The case of a
 * letter depends only on Shift, so Caps Lock does not change a shortcut.
 */
export function shortcutKey({ key, code, shiftKey }: KeyPress): string {
  const letter = latinLetterOf(key, code);
  if (letter !== undefined) return shiftKey ? letter.toUpperCase() : letter.toLowerCase();
  // The Russian layout has a period and a comma on the key of “/” and “?”.
  if (code === 'Slash' && key === (shiftKey ? ',' : '.')) return shiftKey ? '?' : '/';
  return key;
}

function latinLetterOf(key: string, code: string): string | undefined {
  if (/^[a-z]$/i.test(key)) return key;
  const isOtherScript = /^[^\p{Script=Latin}\p{ASCII}]+$/u.test(key);
  return isOtherScript ? /^Key([A-Z])$/.exec(code)?.[1] : undefined;
}

/** Takes a shortcut in the notation of Windows and Linux. On an Apple keyboard, “Ctrl+S” becomes “⌘S”. */
export function shortcutLabel(shortcut: string): string {
  const isApple = /Macintosh|iPad|iPhone/.test(globalThis.navigator?.userAgent ?? '');
  return isApple ? shortcut.replace('Ctrl+', '⌘').replace('Alt+', 'Option+') : shortcut;
}
