/** Renders parsed Markdown as HTML. All text is escaped, and only https links and links to headings are kept. */
import { embedOf } from '../../notes/markdown/embeds';
import { htmlText } from '../../notes/markdown/html-text';
import { decodePath } from '../../notes/user/picture-path';
import type { Block, Inline } from '../../rpc/messages';
import type { Html } from '../deck';
import { leavesOf, sharedDepth } from '../../notes/markdown/leaves';
import type { Container, Leaf } from '../../notes/markdown/leaves';
import type { Pictures } from '../markdown/pictures';

/** What the images and the links of a document refer to. Without it, they are text. */
export interface Targets {
  readonly pictures: Pictures;
  readonly anchors: ReadonlySet<string>;
}

const STYLE_TAGS = { strong: 'strong', emphasis: 'em', strike: 's', mark: 'mark' } as const;

export function blocksHtml(blocks: readonly Block[], targets?: Targets): Html {
  return leavesHtml(leavesOf(blocks), targets);
}

/** Renders a part of a document. An item that began before the part keeps its number, and has no marker. */
export function leavesHtml(leaves: readonly Leaf[], targets?: Targets): Html {
  // The containers that began earlier and enclose the whole part would only indent it.
  const outer = Math.min(leaves[0]?.shared ?? 0, sharedDepth(leaves[0]?.path ?? [], leaves.at(-1)?.path ?? []));
  const isOmitted = ({ list }: Container, depth: number): boolean => depth < outer && list !== undefined;
  const listTag = ({ list }: Container): string => (list!.ordered ? 'ol' : 'ul');
  let html = '';
  let open: readonly Container[] = [];
  const enter = (path: readonly Container[], shared: number): void => {
    const kept = sharedDepth(open, path);
    const isSameList = open[kept]?.list !== undefined && open[kept].list === path[kept]?.list;
    for (let depth = open.length - 1; depth >= kept; depth--) {
      const container = open[depth]!;
      if (container.list === undefined) html += '</blockquote>';
      else if (!isOmitted(container, depth))
        html += depth === kept && isSameList ? '</li>' : `</li></${listTag(container)}>`;
    }
    for (const [depth, container] of path.entries()) {
      if (depth < kept || isOmitted(container, depth)) continue;
      const { list, number } = container;
      if (list !== undefined && !(depth === kept && isSameList))
        html += list.ordered ? `<ol start="${number}">` : '<ul>';
      html += list === undefined ? '<blockquote>' : depth < shared ? '<li class="p-continued">' : '<li>';
    }
    open = path;
  };
  for (const { block, path, shared } of leaves) {
    enter(path, shared);
    const isItem = shared < path.length && path.at(-1)!.list !== undefined;
    html += isItem ? withCheckbox(blockHtml(block, targets)) : blockHtml(block, targets);
  }
  enter([], 0);
  return html;
}

function withCheckbox(item: Html): Html {
  return item.replace(/^<p>\[([ x])\] /i, (_, mark) => (mark === ' ' ? '<p>☐ ' : '<p>☑ '));
}

function blockHtml(block: Leaf['block'], targets?: Targets): Html {
  const element = (tag: string, inline: readonly Inline[]): Html => `<${tag}>${inlineHtml(inline, targets)}</${tag}>`;
  switch (block.kind) {
    case 'heading':
      // Levels 1 and 2 are the titles of pages.
      return element(`h${Math.max(2, block.level - 1)}`, block.inline);
    case 'paragraph':
      return element('p', block.inline);
    case 'code':
      return `<pre tabindex="0"><code>${htmlText(block.text)}</code></pre>`;
    case 'table': {
      const row = (cells: readonly (readonly Inline[])[], tag: 'td' | 'th'): Html =>
        `<tr>${cells.map((cell) => element(tag, cell)).join('')}</tr>`;
      const head = block.head.some((cell) => cell.length > 0) ? `<thead>${row(block.head, 'th')}</thead>` : '';
      return `<table tabindex="0">${head}<tbody>${block.rows.map((cells) => row(cells, 'td')).join('')}</tbody></table>`;
    }
    case 'question': {
      if (block.summary !== undefined)
        return `<details><summary>${htmlText(block.summary)}</summary>${blocksHtml(block.answer, targets)}</details>`;
      const choices = block.choices.map(({ inline }) => element('li', inline)).join('');
      const right = block.choices.map((choice) => (choice.right ? `<p>${element('strong', choice.inline)}</p>` : ''));
      const answer = `<details><summary>Answer</summary>${right.join('')}${blocksHtml(block.answer, targets)}</details>`;
      return `<blockquote>${blocksHtml(block.ask, targets)}${choices && `<ul>${choices}</ul>`}${answer}</blockquote>`;
    }
    case 'rule':
      return '<hr>';
  }
}

export function inlineHtml(inline: readonly Inline[], targets?: Targets): Html {
  return inline.map((part) => partHtml(part, targets)).join('');
}

function placeholderText(src: string, alt: Html): Html {
  if (embedOf(src) !== undefined) return `Not included: ${alt}`;
  return alt === '' ? 'Image' : `Image: ${alt}`;
}

function partHtml(part: Inline, targets?: Targets): Html {
  switch (part.kind) {
    case 'text':
    case 'term':
      return htmlText(part.text);
    case 'code':
      return `<code>${htmlText(part.text)}</code>`;
    case 'strong':
    case 'emphasis':
    case 'strike':
    case 'mark':
      return `<${STYLE_TAGS[part.kind]}>${inlineHtml(part.inline, targets)}</${STYLE_TAGS[part.kind]}>`;
    case 'link': {
      const { href, inline } = part;
      const isKept =
        /^https:\/\//i.test(href) || (href[0] === '#' && targets?.anchors.has(decodePath(href.slice(1)) ?? ''));
      const text = inlineHtml(inline, targets);
      return isKept ? `<a href="${htmlText(href)}" rel="noreferrer">${text}</a>` : text;
    }
    case 'image': {
      const [picture, alt] = [targets?.pictures.get(part.src), htmlText(part.text)];
      if (picture === undefined) return `<span class="p-missing">${placeholderText(part.src, alt)}</span>`;
      const width = part.widthPx === undefined ? '' : ` width="${part.widthPx}"`;
      // An inserted diagram has its own page.
      return picture.kind === 'image' ? `<img alt="${alt}"${width} src="${picture.url}">` : '';
    }
    case 'break':
      return '<br>';
  }
}
