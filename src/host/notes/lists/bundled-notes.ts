/** The readers' notes on each bundled scenario and its variants, for the marks in *Chapters*. */
import type { ReaderNote } from '../../../notes/user/notes-file';
import { addTo } from '../../../base/collections';
import { BUNDLED_PREFIX } from '../../../notes/user/notes-title';
import { runName } from '../../../notes/user/run-name';
import { notesByRun, workspaceVariants } from '../../documents/variants';

/** Resolves to the notes by the id of the scenario. */
export async function notesByBundledScenario(): Promise<Map<string, ReaderNote[]>> {
  const byRun = await notesByRun();
  const byId = new Map<string, ReaderNote[]>();
  // A workspace without notes needs no scenario to be read.
  if (byRun.size === 0) return byId;
  const variants = await workspaceVariants();
  for (const [run, notes] of byRun) {
    const root = variants.rootOf(run);
    if (root.startsWith(BUNDLED_PREFIX)) for (const note of notes) addTo(byId, runName(root), note);
  }
  return byId;
}
