/**
 * Shows the bundled notes in VS Code's Markdown preview: supplies src/notes/preview with page data from the gallery
 * index.
 */
import { commands } from 'vscode';
import { memoizeLoad } from '../../../base/structures/memoize';
import type { Gallery } from '../../../notes/course/gallery';
import { GLOSSARY_PAGE } from '../../../notes/markdown/anchors';
import { previewNotes } from '../../../notes/markdown/preview';
import type { PreviewedPage } from '../../../notes/markdown/preview';
import { pageSections } from '../../../notes/course/shown';
import { termFinder } from '../../../trace/labels/terms';
import type { TermFinder } from '../../../trace/labels/terms';
import type { Host } from '../../host';
import { trackPreviewWork } from '../../preview-work';
import type { MarkdownIt } from './markdown-preview';
import { movedAnchorsOf } from '../../../notes/course/moved-anchors';

const PAGE = /^\/notes\/(.+)\.md$/;

/** Extends the preview's renderer. A page rendered before the index is loaded is refreshed afterwards. */
export function extendNotePreview(md: MarkdownIt, host: Host): MarkdownIt {
  let gallery: Gallery | undefined;
  let find: TermFinder = () => [];
  let waiting = false;
  const loadGallery = memoizeLoad<void, void>(async () => {
    gallery = await host.gallery();
    find = termFinder(gallery.glossary);
    if (waiting) await commands.executeCommand('markdown.preview.refresh');
  });
  const startLoading = (): void => trackPreviewWork(loadGallery().catch(host.onError));
  startLoading();

  const pageOf = (env: unknown): PreviewedPage | undefined => {
    const { currentDocument } = (env ?? {}) as {
      readonly currentDocument?: { readonly scheme?: unknown; readonly path?: unknown };
    };
    if (currentDocument?.scheme !== 'faultline') return undefined;
    const name = PAGE.exec(String(currentDocument.path))?.[1];
    if (name === undefined) return undefined;
    const moved = movedAnchorsOf(name);
    // The glossary defines its terms in place, so they are not marked.
    if (name === GLOSSARY_PAGE) return { find: () => [], glossary: '', moved, sections: [] };
    waiting = gallery === undefined;
    if (waiting) startLoading();
    const note = gallery?.notes.find(({ page }) => page === name);
    return {
      find,
      moved,
      glossary: '../glossary.md',
      sections: note && gallery ? pageSections(note, gallery.scenarios, host.progress.now, '') : [],
    };
  };
  previewNotes(md, pageOf);
  return md;
}
