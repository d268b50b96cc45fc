/** The hover on the link to an inserted diagram. A `.txt` file has no preview that would show the picture. */
import type { Hover, Position, TextDocument, Uri } from 'vscode';
import { Range } from 'vscode';
import { errorMessage } from '../../../base/problem';
import { markdownText } from '../../../notes/markdown/markdown-text';
import { hasMergeConflict, viewOfKind } from '../../../notes/user/inserted-picture';
import { pictureLinksIn } from '../../../notes/user/links-in-text';
import type { Host } from '../../host';
import { commandLink, thumbnail, trustedHover } from '../study/hover-content';
import { readPicture, sourceOf } from './picture-file';

const OPEN = 'faultline.openDiagram';
const REFRESH = 'faultline.refreshDiagrams';

export async function pictureHover(
  host: Host,
  document: TextDocument,
  { line, character }: Position,
): Promise<Hover | undefined> {
  const { text } = document.lineAt(line);
  for (const link of pictureLinksIn(text)) {
    // The range includes the alternative text and the closing delimiter.
    const [start, end] = [Math.max(0, text.lastIndexOf('![', link.start)), link.end + 1];
    if (character < start || character > end) continue;
    const texts = await describePicture(host, link.path, document.uri).catch((error: unknown) => [
      markdownText(`This diagram cannot be shown: ${errorMessage(error)}.`),
    ]);
    return texts.length === 0 ? undefined : trustedHover(texts, [OPEN, REFRESH], new Range(line, start, line, end));
  }
  return undefined;
}

async function describePicture(host: Host, path: string, document: Uri): Promise<string[]> {
  const picture = await readPicture(path, document);
  const { svg, marker } = picture;
  const conflict = `The picture has a merge conflict. ${commandLink('Refresh Diagrams', REFRESH, document)} redraws it.`;
  // A recording can take seconds to read, and its link follows the picture.
  if (marker.source === 'recording') return hasMergeConflict(svg) ? [conflict] : [];
  const scenario = sourceOf(picture);
  const { title, image } = await thumbnail(host, scenario, viewOfKind(marker.kind));
  const heading = `**${markdownText(title)}** — ${commandLink('Open', OPEN, scenario)}`;
  return [hasMergeConflict(svg) ? conflict : '', heading, image];
}
