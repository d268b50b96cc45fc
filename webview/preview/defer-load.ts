/**
 * Defers the `load` event of a preview that waits for a diagram, because a refresh is about to replace its frame.
 *
 * VS Code's webview shows a new frame after its `load` event or after 200 ms, and has one timer for all frames. If the
 * previous frame loads within those 200 ms, it cancels the timer, and the new frame stays hidden. The preview then keeps
 * its placeholder and ignores edits. The extension cannot detect this, so the previous frame must not finish loading.
 */

/** A picture that stays a plain image gets no refresh, and the scripts of other extensions may wait for `load`. */
const MAX_DEFERRAL_MS = 20_000;

let isDeferred = false;

export function deferLoadWhileDrawing(): void {
  if (isDeferred || document.querySelector('.faultline-wait') === null) return;
  isDeferred = true;
  // A child frame delays the `load` event of its parent while its document is open.
  const blocker = document.createElement('iframe');
  blocker.style.display = 'none';
  document.documentElement.append(blocker);
  blocker.contentDocument?.open();
  setTimeout(() => blocker.remove(), MAX_DEFERRAL_MS);
}
