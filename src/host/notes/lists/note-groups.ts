/** Groups the notes of *My Notes* by run, and each variant below its original. */
import { addTo } from '../../../base/collections';
import type { Gallery } from '../../../notes/gallery';
import { namesakeOf } from '../../../notes/namesake';
import { chapterOnPath, pathOf } from '../../../notes/paths';
import { addressOfUri, uriAt } from '../../documents/notes-index';
import { workspaceVariants } from '../../documents/variants';
import { byBookOrder, createRunHeads } from '../../export/notebook';
import type { RunHead } from '../../export/notebook';
import { mapConcurrently } from '../../files';
import { storedScenario } from '../../scenario/run/stored-scenario';
import type { OwnNote } from './own-notes';

export interface RunGroup extends RunHead {
  readonly notes: readonly OwnNote[];
  /** The variants with notes, including indirect ones. */
  readonly variants: readonly RunGroup[];
  /** Why the scenario has no original or does not run, as a clause. */
  readonly problem: string | undefined;
}

/** Resolves to the originals and other runs. Within a chapter, those on its path come first. */
export async function groupNotes(gallery: Gallery, notes: readonly OwnNote[]): Promise<RunGroup[]> {
  const variants = await workspaceVariants();
  const headOf = createRunHeads(gallery);
  const byRun = new Map<string, OwnNote[]>();
  for (const note of notes) addTo(byRun, addressOfUri(note.run), note);

  const groupOf = async (address: string): Promise<RunGroup> => {
    const own = byRun.get(address) ?? [];
    const { run, title, chapter, rank } = own[0] ?? (await headOf(uriAt(address)));
    const error = variants.files.has(address) ? (await storedScenario(variants, address)).problem : undefined;
    return { run, title, chapter, rank, notes: own, variants: [], problem: variants.problemOf(address) ?? error };
  };
  const roots = [...new Set([...byRun.keys()].map(variants.rootOf))];
  const groups = await mapConcurrently(roots, async (root) => {
    const annotated = variants.variantsOf(root).filter((address) => byRun.has(address));
    const group = await groupOf(root);
    return { ...group, ...placeOnPath(gallery, group), variants: await mapConcurrently(annotated, groupOf) };
  });
  return groups.sort(byBookOrder);
}

/** A path can have a scenario of another chapter. A copy is listed with its bundled scenario. */
function placeOnPath(gallery: Gallery, { run, chapter, rank }: RunHead): Pick<RunHead, 'chapter' | 'rank'> {
  const bundled = namesakeOf(gallery, run.path);
  if (bundled?.chapter !== chapter) return { chapter, rank };
  const listedIn = chapterOnPath(bundled);
  const path = pathOf(gallery, listedIn);
  // The ranks on a path are negative, so they precede all others.
  return { chapter: listedIn, rank: path.includes(bundled) ? path.indexOf(bundled) - path.length : rank };
}
