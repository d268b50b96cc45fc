/** The summary as its own tab in VS Code, which handles each click. */
import { html, nothing, render } from 'lit';
import type { ReaderSummary } from '../../../src/player/summary';
import { acquireHost } from '../host';
import { SUMMARY_TITLE, summarySections } from './summary';

export function showReaderSummary(root: HTMLElement, title: string, summary: ReaderSummary): void {
  const host = acquireHost();
  const sections = summarySections(summary, {
    linkOf: ({ run, lesson }) => (run === undefined ? lesson && `#rules/${lesson}` : `#cell/${run}`),
    openTest: () => host?.postMessage({ type: 'test' }),
    open: (type, id) => host?.postMessage({ type, id }),
  });
  const openTableLink = (click: MouseEvent): void => {
    const link = (click.target as Element).closest('.p-tables a');
    if (link === null) return;
    click.preventDefault();
    // VS Code would scroll to the fragment.
    click.stopPropagation();
    const [type, id] = link.getAttribute('href')!.slice(1).split('/') as ['rules' | 'cell', string];
    host?.postMessage({ type, id });
  };
  const footer = html`<footer><div class="faultline-steps p-exit">
    <button @click=${() => host?.postMessage({ type: 'next' })}>Next chapter: ${summary.next} →</button>
  </div></footer>`;
  document.documentElement.classList.add('p-reading');
  render(
    html`<header class="p-head"><h1><b>${SUMMARY_TITLE}</b> <span>${title}</span></h1>
        <button class="p-link p-insert" @click=${() => host?.postMessage({ type: 'insert' })}>Insert into study notes</button>
      </header>
      <main class="p-text" tabindex="0"><div class="p-closing-page" @click=${openTableLink}>${sections}</div></main>
      ${summary.next === undefined ? nothing : footer}`,
    root,
  );
}
