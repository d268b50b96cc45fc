/** Undo and redo inside text fields. VS Code would send the keys and the commands to the document of the custom editor instead. */
import type { FieldCommand } from '../../src/rpc/messages';
import { shortcutKey } from './shortcut-key';

const INPUTS_WITHOUT_TEXT: readonly string[] = ['checkbox', 'radio', 'range', 'button', 'submit'];

/** The field that is being edited. It stays while the focus is outside the page, for example in the Edit menu. */
let field: HTMLElement | undefined;

export function keepUndoInFields(onEditing: (isEditing: boolean) => void): void {
  // The listener captures, because VS Code forwards the keys that bubble up to the window.
  window.addEventListener('keydown', onKey, { capture: true });
  const update = (): void => {
    const [previous, active] = [field, activeElement()];
    field = isTextField(active) ? (active as HTMLElement) : undefined;
    if (field !== undefined || previous !== undefined) onEditing(field !== undefined);
  };
  // `input` is needed because a change of the focus within one shadow root does not reach the window.
  for (const type of ['focusin', 'click', 'input']) window.addEventListener(type, update);
}

/** Returns false if no field is being edited. */
export function runInField(command: FieldCommand): boolean {
  if (field?.isConnected !== true) return false;
  field.focus();
  document.execCommand(command);
  return true;
}

function activeElement(): Element | undefined {
  let element = document.activeElement;
  while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
  return element ?? undefined;
}

function onKey(event: KeyboardEvent): void {
  const command = commandOf(event);
  if (command === undefined || !isTextField(event.composedPath()[0])) return;
  event.stopPropagation();
  // On macOS, the key has no default action in a webview. `execCommand` has no replacement for the undo stack.
  event.preventDefault();
  document.execCommand(command);
}

function commandOf(event: KeyboardEvent): FieldCommand | undefined {
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return undefined;
  const key = shortcutKey(event).toLowerCase();
  if (key === 'z') return event.shiftKey ? 'redo' : 'undo';
  return key === 'y' ? 'redo' : undefined;
}

function isTextField(target: EventTarget | undefined): boolean {
  if (target instanceof HTMLInputElement) return !INPUTS_WITHOUT_TEXT.includes(target.type);
  return target instanceof HTMLTextAreaElement;
}
