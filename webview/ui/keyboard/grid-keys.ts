/**
 * Arrow key navigation in a table of buttons, with a roving tabindex. Left and right move within the row, and up and
 * down move to the nearest button in the adjacent row. Handled keys do not reach the page, which would step.
 */

/** Handles a key press on a button in a table under `root`. */
export function moveInGrid(event: KeyboardEvent, root: Document | DocumentFragment | Element): void {
  if (event.ctrlKey || event.altKey || event.metaKey) return;
  const from = event.target;
  if (!(from instanceof HTMLElement) || from.localName !== 'button') return;
  const rows = [...root.querySelectorAll('tr')]
    .map((row) => [...row.querySelectorAll<HTMLElement>('button')])
    .filter((row) => row.length > 0);
  const r = rows.findIndex((row) => row.includes(from));
  if (r < 0) return;
  const row = rows[r]!;
  const c = row.indexOf(from);
  const to = target();
  if (to === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  if (to === null) return;
  from.tabIndex = -1;
  to.tabIndex = 0;
  to.focus();

  /** Returns null at the edge of the table, and undefined for a key that is not handled. */
  function target(): HTMLElement | null | undefined {
    switch (event.key) {
      case 'ArrowLeft':
        return row[c - 1] ?? null;
      case 'ArrowRight':
        return row[c + 1] ?? null;
      case 'ArrowUp':
        return nearestIn(rows[r - 1]);
      case 'ArrowDown':
        return nearestIn(rows[r + 1]);
      case 'Home':
        return row[0] ?? null;
      case 'End':
        return row[row.length - 1] ?? null;
      default:
        return undefined;
    }
  }

  /** Picks the nearest column, because not every cell has a button. */
  function nearestIn(other: readonly HTMLElement[] | undefined): HTMLElement | null {
    const distance = (button: Element): number => Math.abs(columnOf(button) - columnOf(from as HTMLElement));
    return other?.reduce((nearest, button) => (distance(button) < distance(nearest) ? button : nearest)) ?? null;
  }
}

function columnOf(button: Element): number {
  return button.closest<HTMLTableCellElement>('td, th')?.cellIndex ?? 0;
}
