/** Keeps a caption that repeats the verdict of its picture up to date. A caption that the user has edited stays. */
import { Range, WorkspaceEdit, workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import { xmlText } from '../../../formats/svg/xml';
import { parseInline } from '../../../notes/markdown/markdown';
import { captionMarkdown } from '../../../notes/user/inserted-picture';
import { imageLinksIn } from '../../../notes/user/picture-edit';
import { picturePath } from '../../../notes/user/picture-path';
import { encodableMarkdown, encodingObstacle } from '../../documents/encoding-guard';

const VERDICT_LINE = /<text class="page-sentence[^>]*>([^<]*)/g;
const ITALIC_LINE = /^\s*([*_]).+\1\s*$/;

export async function updateCaptions(
  document: TextDocument,
  path: string,
  { before, svg }: { readonly before: string; readonly svg: string },
  caption: string,
): Promise<void> {
  const outdated = verdictOf(before);
  if (caption === '' || outdated === '' || outdated === verdictOf(svg)) return;
  if ((await encodingObstacle(document)) !== undefined) return;
  const replacement = await encodableMarkdown(document, captionMarkdown(caption));
  const links = imageLinksIn(document.getText()).filter(({ src }) => picturePath(src) === path);
  const lines = document.getText().split(/\r?\n/);
  // A blank line separates a picture from its caption.
  const captionLines = links.map(({ line }) => line + 2).filter((line) => repeats(lines[line] ?? '', outdated));
  if (captionLines.length === 0) return;
  const edit = new WorkspaceEdit();
  for (const line of captionLines)
    edit.replace(document.uri, new Range(line, lines[line]!.search(/\S/), line, lines[line]!.length), replacement);
  if (!(await workspace.applyEdit(edit))) throw new Error('VS Code rejected the new caption');
}

/** Returns XML without spaces, because the picture wraps its verdict. */
function verdictOf(svg: string): string {
  return withoutSpaces(Array.from(svg.matchAll(VERDICT_LINE), ([, text]) => text).join(''));
}

function repeats(line: string, verdict: string): boolean {
  const texts = parseInline(line.trim()).map(({ content }) => content);
  return ITALIC_LINE.test(line) && withoutSpaces(xmlText(texts.join(''))) === verdict;
}

function withoutSpaces(text: string): string {
  return text.replace(/\s/g, '');
}
