/** The first paragraph of a chapter note. If it does not fit its column, it ends after a whole sentence. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';

/** The position after a sentence. The next one can start in lower case, with the name of a node. */
const SENTENCE_END = /(?<=[.?!][”)]?)(?<!\b(?:e\.g|i\.e|vs|al)\.)(?=\s)/;

/** Renders a paragraph with one element for each sentence. Only the strings among `parts` are split. */
export function excerptTemplate(parts: readonly unknown[]): TemplateResult {
  const sentences: unknown[][] = [[]];
  for (const part of parts) {
    const [first, ...others] = typeof part === 'string' ? part.split(SENTENCE_END) : [part];
    sentences.at(-1)!.push(first);
    sentences.push(...others.map((start) => [start]));
  }
  return html`<p>${sentences.map((sentence) => html`<span class="excerpt-sentence">${sentence}</span>`)}</p>`;
}

/** Returns a function that hides the last sentences in `note` until it has at most `maxPx`. The first one stays. */
export function createExcerptFit(note: HTMLElement): (maxPx: number) => void {
  let fittedKey = '';
  return (maxPx) => {
    const root = note.querySelector('fl-chapter-page')?.shadowRoot ?? note;
    const sentences = [...root.querySelectorAll<HTMLElement>('.excerpt-sentence')];
    const text = sentences.map(({ textContent }) => textContent).join('');
    const currentKey = (): string => `${maxPx} ${note.offsetWidth} ${note.offsetHeight} ${text}`;
    if (currentKey() === fittedKey) return;
    for (const sentence of sentences) sentence.hidden = false;
    while (sentences.length > 1 && note.offsetHeight > maxPx) sentences.pop()!.hidden = true;
    fittedKey = currentKey();
  };
}
