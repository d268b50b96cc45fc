import type { Edition } from '../../base/edition';
import { CHAPTERS, chapterName } from './chapters';
import type { GalleryNote } from './gallery';
import { currentAnchor } from './moved-anchors';

/**
 * Returns the display title for `chapter/page#heading`, such as `Chapter 8, Unreliable networks: Lost reply`, or '' if
 * the page does not exist.
 */
export function seeTitle(notes: readonly GalleryNote[], see: string, edition: Edition = 'first'): string {
  const [page = '', anchor = ''] = see.split('#');
  const note = notes.find((each) => each.page === page);
  if (note === undefined) return '';
  const folder = note.page.split('/')[0]!;
  const [chapter] = CHAPTERS.has(folder) ? chapterName(folder, edition) : [];
  const heading = note.headings.find((each) => each.anchor === currentAnchor(page, anchor))?.title;
  return `${chapter === undefined ? '' : `${chapter}, `}${note.title}${heading === undefined || heading === note.title ? '' : `: ${heading}`}`;
}
