/** Measures the texts of other stops in the styles of a column. */
import { html, render } from 'lit';

export function highestPx(column: HTMLElement, texts: readonly unknown[]): number {
  const probe = Object.assign(document.createElement('div'), { className: 'column-probe' });
  probe.style.width = `${column.offsetWidth}px`;
  column.append(probe);
  render(html`${texts.map((text) => html`<div class="column-text">${text}</div>`)}`, probe);
  // `offsetHeight` can round down.
  const heightPx = probe.offsetHeight + 1;
  probe.remove();
  return heightPx;
}
