/**
 * A markdown-it plugin for chapter notes in the Markdown preview. It makes answers collapsible, links terms to the
 * glossary with a tooltip, draws the first scenario, and lists each section's scenarios under its heading.
 * It transforms tokens, so that plain text is never interpreted as HTML.
 */
import type MarkdownIt from 'markdown-it';
import type { Token } from 'markdown-it';
import { termTitle } from '../../trace/labels/terms';
import type { TermFinder } from '../../trace/labels/terms';
import { anchorMaker, headingTitle } from './anchors';
import { puzzleIdOf } from './links';
import { markdownText } from './markdown-text';
import type { MovedAnchors } from '../course/moved-anchors';

type CreateToken = (type: string, tag: string, nesting: -1 | 0 | 1) => Token;

/** The data that the preview needs for one page. */
export interface PreviewedPage {
  readonly find: TermFinder;
  /** Path of the glossary relative to the page: `../glossary.md`. */
  readonly glossary: string;
  readonly moved: MovedAnchors;
  /** The scenarios of each section, with links relative to the page. */
  readonly sections: readonly {
    readonly anchor: string;
    readonly scenarios: readonly { readonly href: string; readonly title: string }[];
  }[];
}

/**
 * Installs the plugin. `pageOf` maps the renderer's environment to a chapter note; other documents are left unchanged.
 */
export function previewNotes(
  md: ReturnType<typeof MarkdownIt>,
  pageOf: (env: unknown) => PreviewedPage | undefined,
): void {
  // VS Code names the document only when it renders, and it caches the tokens. So copies of them are transformed here.
  const render = md.renderer.render.bind(md.renderer);
  md.renderer.render = (original, options, env) => {
    const page = pageOf(env);
    if (page === undefined) return render(original, options, env);
    const { Token: TokenClass } = new md.core.State('', md, {});
    const createToken: CreateToken = (type, tag, nesting) => new TokenClass(type, tag, nesting);
    const html = (content: string): Token => Object.assign(createToken('html_block', '', 0), { content, block: true });
    const tokens = original.map((token) => copyOf(token, createToken));
    foldAnswers(tokens, html);
    addFirstDiagram(tokens, createToken);
    markPuzzleLinks(tokens);
    markTermsIn(tokens, page, createToken);
    const withLists = withScenarios(tokens, page, html, (text) => md.parse(text, {}));
    return render(withOldAnchors(withLists, page.moved, createToken), options, env);
  };
}

function copyOf(token: Token, createToken: CreateToken): Token {
  return Object.assign(createToken(token.type, token.tag, token.nesting), token, {
    attrs: token.attrs?.map((attribute) => [...attribute]) ?? null,
    children: token.children?.map((child) => copyOf(child, createToken)) ?? null,
  });
}

/** Inserts a `faultline` block with the scenario that the page names after “Start with”. */
function addFirstDiagram(tokens: Token[], createToken: CreateToken): void {
  const START_WITH = /\*\*Start with:?\*\*[^[]*\[[^\]]*\]\(([\w./-]+\.scenario\.yaml)/;
  const at = tokens.findIndex(({ type, content }) => type === 'inline' && START_WITH.test(content));
  if (at < 0) return;
  const content = `scenario: ${START_WITH.exec(tokens[at]!.content)![1]}\n`;
  tokens.splice(at + 2, 0, Object.assign(createToken('fence', 'code', 0), { info: 'faultline', content, block: true }));
}

/** Adds a fragment to each link to a puzzle, so that the extension handles the link (user/location-name.ts). */
function markPuzzleLinks(tokens: readonly Token[]): void {
  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    const href = token.type === 'link_open' ? String(token.attrGet('href')) : '';
    if (puzzleIdOf(href) !== undefined) token.attrSet('href', `${href}#solve`);
  }
}

/** Puts an empty element with each old anchor before its heading. VS Code scrolls only to elements with a source line. */
function withOldAnchors(tokens: readonly Token[], moved: MovedAnchors, createToken: CreateToken): Token[] {
  const anchorFor = anchorMaker();
  return tokens.flatMap((token, i) => {
    if (token.type !== 'heading_open') return [token];
    const anchor = anchorFor(headingTitle(tokens[i + 1]));
    const targets = Object.keys(moved)
      .filter((old) => moved[old] === anchor)
      .flatMap((old) => {
        const open = createToken('faultline_anchor_open', 'div', 1);
        open.attrs = [
          ['id', old],
          ['class', 'code-line'],
          ['data-line', String(token.map?.[0] ?? 0)],
        ];
        return [open, createToken('faultline_anchor_close', 'div', -1)];
      });
    return [...targets, token];
  });
}

function foldAnswers(tokens: Token[], html: (content: string) => Token): void {
  for (let at = 0; at < tokens.length; at++) {
    if (tokens[at]!.type !== 'blockquote_open' || tokens[at + 2]?.content.startsWith('**Question.**') !== true)
      continue;
    const close = tokens.findIndex(
      (token, k) => k > at && token.type === 'blockquote_close' && token.level === tokens[at]!.level,
    );
    const answer =
      tokens.findIndex(
        (token, k) => k > at && k < close && token.type === 'inline' && token.content.startsWith('**Answer.**'),
      ) - 1;
    if (answer < at) continue;
    for (const token of tokens.slice(at, answer)) {
      const first = token.children?.[0];
      if (first?.type === 'text') first.content = first.content.replace(/^\[[ xX]\]\s+/, '');
    }
    tokens.splice(close, 0, html('</details>\n'));
    tokens.splice(answer, 0, html('<details><summary>Show the answer</summary>\n'));
    at = close + 2;
  }
}

function markTermsIn(tokens: readonly Token[], { find, glossary }: PreviewedPage, createToken: CreateToken): void {
  let seen = new Set<string>();
  tokens.forEach((token, i) => {
    if (token.type === 'heading_open') seen = new Set();
    if (token.type !== 'inline' || tokens[i - 1]?.type === 'heading_open' || token.children === null) return;
    let linkDepth = 0;
    token.children = token.children.flatMap((child) => {
      linkDepth += child.type === 'link_open' ? 1 : child.type === 'link_close' ? -1 : 0;
      if (child.type !== 'text' || linkDepth > 0) return [child];
      const text = (content: string): Token =>
        Object.assign(createToken('text', '', 0), { content, level: child.level });
      const parts: Token[] = [];
      let offset = 0;
      for (const { start, end, term } of find(child.content)) {
        if (seen.has(term.anchor)) continue;
        seen.add(term.anchor);
        const open = createToken('link_open', 'a', 1);
        open.attrs = [
          ['href', `${glossary}#${term.anchor}`],
          ['title', `${termTitle(term)}: ${term.text}`],
          ['class', 'faultline-term'],
        ];
        parts.push(
          text(child.content.slice(offset, start)),
          open,
          text(child.content.slice(start, end)),
          createToken('link_close', 'a', -1),
        );
        offset = end;
      }
      return offset === 0 ? [child] : [...parts, text(child.content.slice(offset))];
    });
  });
}

function withScenarios(
  tokens: readonly Token[],
  { sections }: PreviewedPage,
  html: (content: string) => Token,
  parse: (markdown: string) => Token[],
): Token[] {
  const anchorFor = anchorMaker();
  return tokens.flatMap((token, i) => {
    if (token.type !== 'heading_close') return [token];
    const anchor = anchorFor(headingTitle(tokens[i - 1]));
    const section = sections.find((each) => each.anchor === anchor);
    if (section === undefined || section.scenarios.length === 0) return [token];
    const list = section.scenarios.map(({ href, title }) => `- [${markdownText(title)}](${href})\n`).join('');
    return [
      token,
      html(
        `<details class="faultline-section"><summary>Scenarios for this section (${section.scenarios.length})</summary>\n`,
      ),
      ...parse(list),
      html('</details>\n'),
    ];
  });
}
