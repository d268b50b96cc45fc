/**
 * Converts a note to blocks, which the view renders as DOM elements.
 *
 * Blocks contain no HTML, and a link that is neither https nor relative becomes its text. An untrusted page therefore
 * cannot run code or load resources.
 */
import type { Token } from 'markdown-it';
import type { Block, Inline, NotePage } from '../rpc/messages';
import { anchorMaker, headingTitle } from './anchors';
import { closedTagsOf, inlineText, readInline } from './inline';
import type { InlineContext } from './inline';
import { isSafeHref } from './links';
import { MAX_NESTING, parseHtml, parseMarkdown } from './markdown';
import { asQuestion } from './questions';

/** Maximum number of characters parsed. A longer page is truncated, with a notice. */
export const MAX_PAGE_CHARS = 200_000;

/** Parses the Markdown of `page` (`chapter/page`). Never fails. A caller that passes `keepsLink` validates the links itself. */
export function readPage(page: string, text: string, keepsLink = isSafeHref): NotePage {
  const markdown = text.slice(0, MAX_PAGE_CHARS);
  const blocks = readBlocks({
    tokens: parseMarkdown(markdown),
    keepsLink,
    closedTags: closedTagsOf(markdown),
    at: 0,
    anchor: anchorMaker(),
    page,
    section: '',
    questions: 0,
  });
  if (text.length > MAX_PAGE_CHARS) blocks.push(paragraph('This page is too long: the rest of it is not shown.'));
  const title = blocks.find((block) => block.kind === 'heading');
  return { page, title: title ? inlineText(title.inline) : page, blocks };
}

interface Reader extends InlineContext {
  readonly tokens: readonly Token[];
  at: number;
  readonly anchor: (title: string) => string;
  readonly page: string;
  /** The anchor of the current section and its number of questions so far. Together they form a question's id. */
  section: string;
  questions: number;
}

/** Reads blocks up to the closing token of the enclosing container. */
function readBlocks(reader: Reader): Block[] {
  const blocks: Block[] = [];
  for (let token = reader.tokens[reader.at]; token && token.nesting >= 0; token = reader.tokens[reader.at]) {
    reader.at += 1;
    const wasHidden = reader.hiddenBy !== undefined;
    const block = readBlock(reader, token);
    if (block && !(wasHidden && reader.hiddenBy !== undefined)) blocks.push(block);
  }
  return blocks;
}

function readBlock(reader: Reader, token: Token): Block | undefined {
  switch (token.type) {
    case 'heading_open': {
      const inline = reader.tokens[reader.at];
      reader.at += 2;
      reader.section = reader.anchor(headingTitle(inline));
      reader.questions = 0;
      return {
        kind: 'heading',
        level: Number(token.tag.slice(1)),
        anchor: reader.section,
        inline: readInline(inline?.children ?? [], reader),
      };
    }
    case 'paragraph_open': {
      const inline = reader.tokens[reader.at];
      reader.at += 2;
      return readParagraph(reader, inline?.children ?? []);
    }
    case 'html_block':
      return readHtml(reader, token.content);
    case 'fence':
    case 'code_block':
      return { kind: 'code', language: token.info.trim().split(/\s/, 1)[0] ?? '', text: token.content };
    case 'hr':
      return { kind: 'rule' };
    case 'blockquote_open': {
      const blocks = readNested(reader, token);
      const question = asQuestion(blocks, `${reader.page}#${reader.section}:${reader.questions + 1}`);
      if (question) reader.questions += 1;
      return question ?? { kind: 'quote', blocks };
    }
    case 'bullet_list_open':
    case 'ordered_list_open':
      return readList(reader, token);
    case 'table_open':
      return readTable(reader);
    default:
      // Keep the text of an unknown block type. Its children follow as separate blocks.
      return token.content === '' ? undefined : paragraph(token.content);
  }
}

/** Reads the content of a container. The parser drops content beyond the nesting limit; an ellipsis shows that. */
function readNested(reader: Reader, open: Token): Block[] {
  const blocks = readBlocks(reader);
  reader.at += 1;
  return blocks.length === 0 && open.level >= MAX_NESTING - 2 ? [paragraph('…')] : blocks;
}

function readList(reader: Reader, open: Token): Block {
  const items: Block[][] = [];
  while (reader.tokens[reader.at]?.type === 'list_item_open') {
    const item = reader.tokens[reader.at]!;
    reader.at += 1;
    items.push(readNested(reader, item));
  }
  reader.at += 1;
  const ordered = open.type === 'ordered_list_open';
  return { kind: 'list', ordered, start: ordered ? Number(open.attrGet('start') ?? 1) : 1, items };
}

function readTable(reader: Reader): Block {
  const rows: Inline[][][] = [];
  let head = 0;
  for (let token = reader.tokens[reader.at]; token && token.type !== 'table_close'; token = reader.tokens[reader.at]) {
    if (token.type === 'tr_open') rows.push([]);
    else if (token.type === 'inline') rows.at(-1)?.push(readInline(token.children ?? [], reader));
    else if (token.type === 'thead_close') head = rows.length;
    reader.at += 1;
  }
  reader.at += 1;
  return { kind: 'table', head: rows[head - 1] ?? [], rows: rows.slice(head) };
}

function readParagraph(reader: Reader, tokens: readonly Token[]): Block | undefined {
  const inline = readInline(tokens, reader);
  return inline.length === 0 ? undefined : { kind: 'paragraph', inline };
}

function readHtml(reader: Reader, source: string): Block | undefined {
  // A comment that is not closed ends with its block.
  const html = source.replace(/<!--.*?(?:-->|$)/gs, '');
  if (!/^\s*<pre[\s>]/i.test(html)) return readParagraph(reader, parseHtml(html.replace(/\s+/g, ' ').trim()));
  return { kind: 'code', language: '', text: inlineText(readInline(parseHtml(html), reader)) };
}

function paragraph(text: string): Block {
  return { kind: 'paragraph', inline: [{ kind: 'text', text }] };
}
