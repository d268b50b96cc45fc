/** The passage of the reader's study notes gets only the lines that the figure leaves. Its source always stays. */

const MAX_LINES = 3;

export function fitPassage(column: HTMLElement, sparePx: number): void {
  const lines = Math.floor(sparePx / parseFloat(getComputedStyle(column).lineHeight));
  column.style.setProperty('--passage-lines', String(Math.max(0, Math.min(MAX_LINES, lines))));
}
