/** Moves the focus to the diagram, where every key steps. Call it before a focused control is removed. */
export function focusDiagram(): void {
  document.querySelector<HTMLElement>('.diagram .view')?.focus({ preventScroll: true });
}
