/** Groups the notes of *My Notes* by run, and each variant below its original. */
import { addTo } from '../../../base/structures/collections';
import type { Gallery } from '../../../notes/course/gallery';
import { namesakeOf } from '../../../notes/course/namesake';
import { pathOf } from '../../../notes/course/paths';
import { addressOfUri, uriAt } from '../../documents/notes-index';
import { chapterAt } from '../../documents/run-chapters';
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
  const parentOf = (address: string): string => {
    const root = variants.rootOf(address);
    // The folder of a variant can name another chapter than that of its original.
    const isWithRoot = root === address || byRun.get(address)![0]!.chapter === chapterAt(gallery, variants, root);
    return isWithRoot ? root : address;
  };
  const parents = new Map([...byRun.keys()].map((address) => [address, parentOf(address)]));
  const groups = await mapConcurrently([...new Set(parents.values())], async (parent) => {
    const below = variants.variantsOf(parent).filter((address) => parents.get(address) === parent);
    const group = await groupOf(parent);
    return { ...group, rank: rankOnPath(gallery, group), variants: await mapConcurrently(below, groupOf) };
  });
  return groups.sort(byBookOrder);
}

/** A copy is listed with its bundled scenario. The ranks on a path are negative, so they precede all others. */
function rankOnPath(gallery: Gallery, { run, chapter, rank }: RunHead): number {
  const bundled = namesakeOf(gallery, run.path);
  const path = pathOf(gallery, chapter);
  return bundled !== undefined && path.includes(bundled) ? path.indexOf(bundled) - path.length : rank;
}
