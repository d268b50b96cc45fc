/** Undo and redo inside text fields. VS Code would send these keys to the document of the custom editor instead. */
import { shortcutKey } from './shortcut-key';

const INPUTS_WITHOUT_TEXT: readonly string[] = ['checkbox', 'radio', 'range', 'button', 'submit'];

export function keepUndoInFields(): void {
  // The listener captures, because VS Code forwards the keys that bubble up to the window.
  window.addEventListener('keydown', onKey, { capture: true });
}

function onKey(event: KeyboardEvent): void {
  const command = commandOf(event);
  if (command === undefined || !isTextField(event.composedPath()[0])) return;
  event.stopPropagation();
  // On macOS, the key has no default action in a webview. `execCommand` has no replacement for the undo stack.
  event.preventDefault();
  document.execCommand(command);
}

function commandOf(event: KeyboardEvent): 'undo' | 'redo' | undefined {
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return undefined;
  const key = shortcutKey(event).toLowerCase();
  if (key === 'z') return event.shiftKey ? 'redo' : 'undo';
  return key === 'y' ? 'redo' : undefined;
}

function isTextField(target: EventTarget | undefined): boolean {
  if (target instanceof HTMLInputElement) return !INPUTS_WITHOUT_TEXT.includes(target.type);
  return target instanceof HTMLTextAreaElement;
}
