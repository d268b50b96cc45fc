/**
 * Gives the keyboard to the note form before the next key event. If the side area cannot render the form yet, for
 * example during a control's preview, keys are written to the draft until it can.
 */
import type { Store } from '../../store/store';
import type { Components } from '../components';
import type { ViewScope } from '../../ui/view-scope';

/** Returns a function that consumes a key, and returns true, while the form waits for the focus. */
export function manageNoteFocus(
  scope: ViewScope,
  store: Store,
  { side, renderMain }: Components,
): (key: string) => boolean {
  let isWaiting = false;
  scope.onInput(document, 'focus-note', () => {
    isWaiting = true;
    // The microtask runs after the keys that were queued while the run loaded.
    queueMicrotask(focus);
  });
  scope.onInput(document, 'pointerdown', () => (isWaiting = false));

  return (key) => {
    const { draft } = store.view;
    if (key === 'Escape' || key === 'Tab') isWaiting = false;
    if (!isWaiting || draft === undefined) return false;
    store.setView({ draft: { ...draft, text: textAfterKey(draft.text, key) } });
    return true;
  };

  function focus(): void {
    if (!isWaiting || scope.signal.aborted) return;
    renderMain();
    side.render();
    const hasFocus = scope.root.querySelector('fl-note-editor')?.focusText() === true;
    isWaiting = !hasFocus && store.view.draft !== undefined;
    if (isWaiting) requestAnimationFrame(focus);
  }
}

function textAfterKey(text: string, key: string): string {
  if (key === 'Backspace') return text.replace(/.$/su, '');
  if (key === 'Enter') return `${text}\n`;
  return key.length === 1 ? text + key : text;
}
