/** The start and end conditions of CommonMark's HTML blocks. */

const BLOCK_TAGS =
  'address|article|aside|base|basefont|blockquote|body|caption|center|col|colgroup|dd|details|dialog|dir|div|dl|dt|' +
  'fieldset|figcaption|figure|footer|form|frame|frameset|h[1-6]|head|header|hr|html|iframe|legend|li|link|main|menu|' +
  'menuitem|nav|noframes|ol|optgroup|option|p|param|search|section|summary|table|tbody|td|tfoot|th|thead|title|tr|' +
  'track|ul';
const BLANK_LINE = /^ *$/;

const HTML_BLOCKS: readonly { readonly start: RegExp; readonly end: RegExp }[] = [
  { start: /^<(?:pre|script|style|textarea)(?:[ >]|$)/i, end: /<\/(?:pre|script|style|textarea)>/i },
  { start: /^<!--/, end: /-->/ },
  { start: /^<\?/, end: /\?>/ },
  { start: /^<![a-z]/i, end: />/ },
  { start: /^<!\[CDATA\[/, end: /\]\]>/ },
  { start: new RegExp(`^</?(?:${BLOCK_TAGS})(?:[ >]|/>|$)`, 'i'), end: BLANK_LINE },
];
/** Any other tag starts a block only if it is alone on its line, and does not interrupt a paragraph. */
const SINGLE_TAG =
  /^<(?:[a-z][a-z\d-]*(?: +[a-z_:][\w.:-]*(?: *= *(?:[^ "'=<>`]+|'[^']*'|"[^"]*"))?)* *\/?|\/[a-z][a-z\d-]* *)> *$/i;

/** Returns the pattern of the block's last line, if `line` starts an HTML block. */
export function htmlBlockEnd(line: string, isInParagraph: boolean): RegExp | undefined {
  const text = line.trimStart();
  if (!text.startsWith('<')) return undefined;
  const block = HTML_BLOCKS.find(({ start }) => start.test(text));
  if (block !== undefined) return block.end;
  return !isInParagraph && SINGLE_TAG.test(text) ? BLANK_LINE : undefined;
}
