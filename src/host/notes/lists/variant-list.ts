/** The variants in the *Notes* tab of a scenario. A lesson also lists the run that it replaces, if that has notes. */
import { workspace } from 'vscode';
import type { Uri } from 'vscode';
import { notesByAuthors } from '../../../base/wording/byline';
import { predecessorOf } from '../../../notes/course/successors';
import { hasCopyName } from '../../../notes/user/identical-notes';
import { folderOf, runName } from '../../../notes/user/run-name';
import type { VariantList, VariantOutcome } from '../../../rpc/variants';
import { scenarioIdOf } from '../../bundled-files';
import { addressOfUri, notesIndex, uriAt } from '../../documents/notes-index';
import { notesByRun, scenarioFileAt, workspaceVariants } from '../../documents/variants';
import { openDiagram } from '../../open';
import { untilReplaced } from '../../view/feed';
import type { Feed, LiveRun } from '../../view/feed';
import { writtenTitle } from '../../listed-file';

/** Resolves to undefined if there is nothing to show. No variant is parsed, so the cost of each is small. */
export async function variantListOf(uri: Uri, run: LiveRun): Promise<VariantList | undefined> {
  if (run.info.kind !== 'scenario') return undefined;
  const variants = await workspaceVariants();
  const own = addressOfUri(await notesIndex().respelled(uri));
  const predecessor = await predecessorAddress(uri);
  const inherited = predecessor === undefined ? [] : [predecessor, ...variants.variantsOf(predecessor)];
  const addresses = run.info.isWhatIf
    ? (run.equalVariants ?? []).map(addressOfUri)
    : [...variants.variantsOf(own), ...inherited];
  const { version } = variants;
  const problem = variants.problemOf(own);
  if (addresses.length === 0) return problem === undefined ? undefined : { rows: [], notes: 0, version, problem };
  const notes = await notesByRun();
  // A site generator or a backup copies a variant. Its notes are counted only once.
  const isCopy = (address: string): boolean =>
    !notes.has(address) && hasCopyName(folderOf(workspace.asRelativePath(uriAt(address), false)));
  const titleOf = (address: string): string =>
    address === predecessor
      ? 'Earlier version of this lesson'
      : writtenTitle(variants.files.get(address)?.text ?? '') || runName(address);
  const rows = addresses
    .filter((address) => (address === predecessor ? notes.has(address) : !isCopy(address)))
    .map((address) => ({
      address,
      title: titleOf(address),
      notes: notesByAuthors(notes.get(address) ?? []),
    }));
  if (rows.length === 0 && problem === undefined) return undefined;
  rows.sort((a, b) => Number(a.notes === '') - Number(b.notes === ''));
  return { rows, notes: addresses.flatMap((address) => notes.get(address) ?? []).length, version, problem };
}

async function predecessorAddress(uri: Uri): Promise<string | undefined> {
  const id = predecessorOf(scenarioIdOf(uri));
  if (id === undefined) return undefined;
  const { bundled } = await notesIndex().workspaceFiles();
  return bundled.find((address) => scenarioIdOf(uriAt(address)) === id);
}

/** Resolves to undefined if the feed gets another run first. */
export async function variantOutcome(feed: Feed, run: LiveRun, address: string): Promise<VariantOutcome | undefined> {
  const { storedOutcome } = await import('../../scenario/run/stored-scenario');
  return storedOutcome(await workspaceVariants(), address, untilReplaced(feed, run));
}

export async function openVariant(address: string): Promise<void> {
  const file = await scenarioFileAt(await workspaceVariants(), address);
  if (file !== undefined) await openDiagram(file.uri);
}
