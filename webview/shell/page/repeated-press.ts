/**
 * Limits a series of fast presses to one move between lessons. The next lesson appears within such a series, so a held
 * key would otherwise pass lessons that the reader has not seen.
 */

/** A longer pause, or another key, starts a new series. */
const MAX_GAP_MS = 500;

/** Returns a function to call before a move. It returns false if the current series has already made one. */
export function limitRepeatedPresses(): () => boolean {
  let latest = { input: '', atMs: -Infinity };
  let hasMoved = false;
  addEventListener('keydown', (event) => record(event.key, event), { capture: true });
  addEventListener('click', onClick, { capture: true });

  return () => {
    const mayMove = !hasMoved;
    hasMoved = true;
    return mayMove;
  };

  function record(input: string, { timeStamp }: Event): void {
    if (input !== latest.input || timeStamp - latest.atMs > MAX_GAP_MS) hasMoved = false;
    latest = { input, atMs: timeStamp };
  }

  function onClick(event: MouseEvent): void {
    // A key that activates a button also fires a click, without a click count.
    record(event.detail === 0 ? latest.input : `${event.clientX} ${event.clientY}`, event);
    // The second half of a double click would press *Next* in the new lesson, and skip its introduction.
    if (hasMoved && event.detail > 1) event.stopPropagation();
  }
}
