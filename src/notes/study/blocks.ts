/**
 * Renders the blocks of a note as Markdown or HTML. The output is generated from parsed blocks, never from raw text, so
 * tags stay text. Only https links are kept, because relative links would break in the exported document.
 */
import type { Block, Inline, Question } from '../../rpc/messages';
import { htmlText } from '../html-text';
import { inlineText, readPage } from '../pages';
import { markdownText } from '../markdown-text';

/** Added to the heading levels of a note, so that they nest under the headings of a Markdown document. */
const HEADING_OFFSET = 3;

export function blocksHtml(blocks: readonly Block[]): string {
  return blocks.map(blockHtml).join('\n');
}

function blockHtml(block: Block): string {
  switch (block.kind) {
    case 'heading': {
      // Levels 1 and 2 are the titles of pages.
      const level = Math.max(2, block.level - 1);
      return `<h${level}>${inlineHtml(block.inline)}</h${level}>`;
    }
    case 'paragraph':
      return `<p>${inlineHtml(block.inline)}</p>`;
    case 'code':
      return `<pre tabindex="0"><code>${htmlText(block.text)}</code></pre>`;
    case 'list': {
      const items = block.items.map((item) => `<li>${blocksHtml(item)}</li>`).join('\n');
      return block.ordered ? `<ol start="${Math.trunc(block.start)}">${items}</ol>` : `<ul>${items}</ul>`;
    }
    case 'quote':
      return `<blockquote>${blocksHtml(block.blocks)}</blockquote>`;
    case 'table': {
      const row = (cells: readonly (readonly Inline[])[], tag: 'td' | 'th'): string =>
        `<tr>${cells.map((cell) => `<${tag}>${inlineHtml(cell)}</${tag}>`).join('')}</tr>`;
      return `<table tabindex="0"><thead>${row(block.head, 'th')}</thead><tbody>${block.rows.map((cells) => row(cells, 'td')).join('')}</tbody></table>`;
    }
    case 'question':
      return `<blockquote>${blocksHtml(block.ask)}${block.choices.length === 0 ? '' : blockHtml(choicesOf(block))}<details><summary>Answer</summary>${blocksHtml([...rightChoicesOf(block), ...block.answer])}</details></blockquote>`;
    case 'rule':
      return '<hr>';
  }
}

function choicesOf({ choices }: Question): Block {
  return {
    kind: 'list',
    ordered: false,
    start: 1,
    items: choices.map(({ inline }) => [{ kind: 'paragraph', inline }]),
  };
}

function rightChoicesOf({ choices }: Question): Block[] {
  return choices.flatMap(({ inline, right }) =>
    right ? [{ kind: 'paragraph', inline: [{ kind: 'strong', inline }] }] : [],
  );
}

export function inlineHtml(inline: readonly Inline[]): string {
  return inline
    .map((part) => {
      switch (part.kind) {
        case 'text':
        case 'term':
          return htmlText(part.text);
        case 'code':
          return `<code>${htmlText(part.text)}</code>`;
        case 'strong':
          return `<strong>${inlineHtml(part.inline)}</strong>`;
        case 'emphasis':
          return `<em>${inlineHtml(part.inline)}</em>`;
        case 'link':
          return isWeb(part.href)
            ? `<a href="${htmlText(part.href)}" rel="noreferrer">${inlineHtml(part.inline)}</a>`
            : inlineHtml(part.inline);
        case 'break':
          return '<br>';
      }
    })
    .join('');
}

/** Renders blocks as Markdown, without a trailing newline. */
export function blocksMarkdown(blocks: readonly Block[]): string {
  return blocks
    .map(blockMarkdown)
    .filter((text) => text !== '')
    .join('\n\n');
}

/** Sanitizes an untrusted note. The result looks the same, but cannot load or run anything in any renderer. */
export function sanitizeMarkdown(text: string): string {
  return blocksMarkdown(readPage('', text).blocks);
}

function blockMarkdown(block: Block): string {
  switch (block.kind) {
    case 'heading':
      return `${'#'.repeat(Math.min(6, block.level + HEADING_OFFSET))} ${inlineMarkdown(block.inline)}`;
    case 'paragraph':
      return escapeLineStarts(inlineMarkdown(block.inline));
    case 'code': {
      const longest = Math.max(2, ...[...block.text.matchAll(/`+/g)].map(([ticks]) => ticks.length));
      const fence = '`'.repeat(longest + 1);
      // Omit the language, because some renderers execute code blocks of certain languages.
      return `${fence}\n${block.text.replace(/\n$/, '')}\n${fence}`;
    }
    case 'list':
      return block.items
        .map((item, k) =>
          prefixLines(blocksMarkdown(item), block.ordered ? `${Math.trunc(block.start) + k}. ` : '- ', '   '),
        )
        .join('\n');
    case 'quote':
      return prefixLines(blocksMarkdown(block.blocks), '> ', '> ');
    case 'table': {
      const row = (cells: readonly (readonly Inline[])[]): string =>
        `| ${cells.map((cell) => inlineMarkdown(cell).replaceAll('\n', ' ')).join(' | ')} |`;
      return [row(block.head), `|${' --- |'.repeat(block.head.length)}`, ...block.rows.map(row)].join('\n');
    }
    case 'question':
      return prefixLines(
        blocksMarkdown([...block.ask, ...(block.choices.length === 0 ? [] : [choicesOf(block)]), ...block.answer]),
        '> ',
        '> ',
      );
    case 'rule':
      return '* * *';
  }
}

function prefixLines(text: string, firstPrefix: string, nextPrefix: string): string {
  return text
    .split('\n')
    .map((line, k) => `${k === 0 ? firstPrefix : nextPrefix}${line}`.trimEnd())
    .join('\n');
}

function inlineMarkdown(inline: readonly Inline[]): string {
  return inline
    .map((part) => {
      switch (part.kind) {
        case 'text':
        case 'term':
          return escapeKeepingSpaces(part.text);
        case 'code':
          return codeMarkdown(part.text);
        case 'strong':
          return `**${inlineMarkdown(part.inline)}**`;
        case 'emphasis':
          return `*${inlineMarkdown(part.inline)}*`;
        case 'link':
          return isWeb(part.href)
            ? `[${escapeKeepingSpaces(inlineText(part.inline))}](<${part.href.replace(/[<>\s\\]/g, encodeURIComponent)}>)`
            : inlineMarkdown(part.inline);
        case 'break':
          return '\\\n';
      }
    })
    .join('');
}

/** Escapes text and keeps its leading and trailing space, which separates it from adjacent parts. */
function escapeKeepingSpaces(text: string): string {
  return `${/^\s/.test(text) ? ' ' : ''}${markdownText(text)}${/\S\s+$/.test(text) ? ' ' : ''}`;
}

function codeMarkdown(text: string): string {
  const longest = Math.max(0, ...[...text.matchAll(/`+/g)].map(([ticks]) => ticks.length));
  const ticks = '`'.repeat(longest + 1);
  const pad = /^`|`$/.test(text) ? ' ' : '';
  return `${ticks}${pad}${text.replaceAll(/\s+/g, ' ')}${pad}${ticks}`;
}

/** Escapes characters at the start of a line that would start a list or underline a heading. */
function escapeLineStarts(text: string): string {
  return text.replace(/^(\s*)([-+=])/gm, '$1\\$2').replace(/^(\s*\d+)([.)])/gm, '$1\\$2');
}

function isWeb(href: string): boolean {
  return /^https:\/\//i.test(href);
}
