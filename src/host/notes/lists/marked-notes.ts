/** The readers' notes in each chapter, and on each bundled scenario and its variants, for the marks in *Chapters*. */
import type { ReaderNote } from '../../../notes/user/notes-file';
import { addTo } from '../../../base/structures/collections';
import { BUNDLED_PREFIX } from '../../../notes/user/notes-title';
import { runName } from '../../../notes/user/run-name';
import type { Gallery } from '../../../notes/course/gallery';
import { notesByRun, workspaceVariants } from '../../documents/variants';

/** Resolves to the notes by the id of their scenario, and by that of their chapter. */
export async function markedNotes(gallery: Gallery): Promise<Map<string, ReaderNote[]>> {
  const byRun = await notesByRun();
  const byId = new Map<string, ReaderNote[]>();
  // A workspace without notes needs no scenario to be read.
  if (byRun.size === 0) return byId;
  const variants = await workspaceVariants();
  const { chapterAt } = await import('../../documents/run-chapters');
  for (const [run, notes] of byRun) {
    const root = variants.rootOf(run);
    const chapter = chapterAt(gallery, variants, run);
    const marksOriginal = root.startsWith(BUNDLED_PREFIX) && chapterAt(gallery, variants, root) === chapter;
    const ids = marksOriginal ? [chapter, runName(root)] : [chapter];
    for (const id of ids) for (const note of notes) addTo(byId, id, note);
  }
  return byId;
}
