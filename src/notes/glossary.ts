/**
 * Parses the glossary, a notes page with one heading per term. That page is the single source for hover texts and for
 * the word forms by which terms are found in other texts.
 */
import type { Term } from '../trace/labels/terms';
import { withPlural } from '../trace/labels/terms';
import { anchorMaker, headingTitle } from './anchors';
import { parseMarkdown } from './markdown';
import type { Token } from 'markdown-it';

/**
 * Each level-2 heading is a term, optionally followed by lines in italics. `*Also: primary.*` adds synonyms, and
 * `*Related: jitter.*` adds other terms that the entry covers, both with their plurals. `*Found as: term, ballot.*`
 * lists the exact forms to match, for an ambiguous word. The remaining paragraphs are the definition.
 */
export function readGlossary(text: string): Term[] {
  const tokens = parseMarkdown(text);
  const anchorFor = anchorMaker();
  const terms: { anchor: string; title: string; forms: readonly string[]; text: string }[] = [];
  let term: (typeof terms)[number] | undefined;
  tokens.forEach((token, i) => {
    const inline = tokens[i + 1];
    if (token.type === 'heading_open') {
      const title = headingTitle(inline);
      const anchor = anchorFor(title);
      term = token.tag === 'h2' ? { anchor, title, forms: withPlural(title.toLowerCase()), text: '' } : undefined;
      if (term) terms.push(term);
    } else if (token.type === 'paragraph_open' && term) {
      const paragraph = inlinePlainText(inline);
      const forms = parseForms(inline, paragraph, term.forms);
      if (forms) term.forms = forms;
      else term.text = term.text === '' ? paragraph : `${term.text} ${paragraph}`;
    }
  });
  return terms;
}

function parseForms(inline: Token | undefined, paragraph: string, known: Term['forms']): Term['forms'] | undefined {
  const firstType = inline?.children?.find(({ type, content }) => type !== 'text' || content !== '')?.type;
  const line = firstType === 'em_open' ? /^(Also|Related|Found as): (.+?)\.?$/.exec(paragraph) : null;
  if (line === null) return undefined;
  const listed = line[2]!.split(',').map((form) => form.trim().toLowerCase());
  return line[1] === 'Found as' ? listed : [...known, ...listed.flatMap(withPlural)];
}

function inlinePlainText(inline: Token | undefined): string {
  return (inline?.children ?? [])
    .map(({ type, content }) =>
      type === 'text' || type === 'code_inline' ? content : type === 'softbreak' || type === 'hardbreak' ? ' ' : '',
    )
    .join('');
}
