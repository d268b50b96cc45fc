/** Undo and redo of text fields and what-ifs. VS Code would send the keys and the commands to the document of the custom editor instead. */
import type { FieldCommand } from '../../../src/rpc/messages';
import { shortcutKey } from './shortcut-key';
import type { ViewScope } from '../view-scope';

const INPUTS_WITHOUT_TEXT: readonly string[] = ['checkbox', 'radio', 'range', 'button', 'submit'];

/** The undo history that applies outside text fields. */
export interface UndoHistory {
  can(command: FieldCommand): boolean;
  run(command: FieldCommand): void;
}

export interface PageUndo {
  /** Returns false if neither a field nor the history has use for the command. */
  run(command: FieldCommand): boolean;
  /** Call after the history has changed. */
  update(): void;
}

/** `onNeeded` is told whether the page needs the commands `undo` and `redo`. */
export function keepUndoInPage(
  scope: ViewScope,
  history: UndoHistory,
  onNeeded: (isNeeded: boolean) => void,
): PageUndo {
  /** The field that is being edited. It stays while the focus is outside the page, for example in the Edit menu. */
  let field: HTMLElement | undefined;
  let wasNeeded = false;
  const update = (): void => {
    const active = activeElement();
    field = isTextField(active) ? (active as HTMLElement) : undefined;
    const isNeeded = field !== undefined || history.can('undo') || history.can('redo');
    if (isNeeded || wasNeeded) onNeeded(isNeeded);
    wasNeeded = isNeeded;
  };
  // The listener captures, because VS Code forwards the keys that bubble up to the window.
  scope.onInput(window, 'keydown', (event) => onKey(event, history), { capture: true });
  // `input` is needed because a change of the focus within one shadow root does not reach the window.
  for (const type of ['focus', 'focusin', 'click', 'input']) scope.onInput(window, type, update);
  return {
    update,
    run(command) {
      if (field?.isConnected === true) {
        field.focus();
        document.execCommand(command);
      } else if (history.can(command)) history.run(command);
      else return false;
      return true;
    },
  };
}

function activeElement(): Element | undefined {
  let element = document.activeElement;
  while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
  return element ?? undefined;
}

function onKey(event: KeyboardEvent, history: UndoHistory): void {
  const command = commandOf(event);
  const isInField = isTextField(event.composedPath()[0]);
  if (command === undefined || !(isInField || history.can(command))) return;
  event.stopPropagation();
  // On macOS, the key has no default action in a webview. `execCommand` has no replacement for the undo stack.
  event.preventDefault();
  if (isInField) document.execCommand(command);
  else history.run(command);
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
