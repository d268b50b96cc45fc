/** Keeps the duration and the result in the alt text of a recording up to date. An alt text that the user has edited stays. */
import { xmlText } from '../../../formats/svg/xml';
import { parseInline } from '../../../notes/markdown/markdown';
import { literalText } from '../../../notes/markdown/markdown-text';
import type { DocumentDraft } from '../../../notes/remarks/document-draft';
import type { LinkedPicture } from '../../../notes/remarks/inserted-remarks';
import { altTextOf } from '../../../notes/user/inserted-picture';
import { encodableMarkdown, encodingObstacle } from '../../documents/encoding-guard';
import type { Illustrated } from './picture-file';

const TITLE = /<title id="title">([^<]*)/;
const ALT_TEXT = /!\[((?:\\.|[^\\[\]])*)\]/g;
/** The title of a timeline or a tree omits the result, and has a dot in place of the colon. */
const NOT_IN_EVERY_TITLE = /, failed$|[\s:·]/g;

/** The old picture is the only record of the title that was inserted. */
export async function planAltText(
  { document, markdown, files }: Illustrated,
  link: LinkedPicture,
  title: string,
  draft: DocumentDraft,
): Promise<void> {
  const { svg, marker } = files.get(link.path)!;
  const comparable = (xml: string): string => xml.replace(NOT_IN_EVERY_TITLE, '');
  const inserted = comparable(altTextOf(marker.kind, TITLE.exec(svg)?.[1] ?? ''));
  const images = [...markdown.split(/\r\n|[\r\n]/)[link.line]!.matchAll(ALT_TEXT)];
  const [image, alt = ''] = images.find(([, text]) => comparable(xmlText(plainText(text!))) === inserted) ?? [];
  if (image === undefined || plainText(alt) === altTextOf(marker.kind, title)) return;
  if ((await encodingObstacle(document)) !== undefined) return;
  const replacement = await encodableMarkdown(document, `![${altTextOf(marker.kind, literalText(title))}]`);
  draft.replaceInLine(link.line, image, replacement);
}

/** Emphasis and links that a user has added stay as markup, so they count as an edit. */
function plainText(markdown: string): string {
  const texts = parseInline(markdown).map(({ content, markup, type }) => (type.startsWith('text') ? content : markup));
  return texts.join('');
}
