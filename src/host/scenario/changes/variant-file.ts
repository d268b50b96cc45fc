/**
 * Writes a run that is in no file as a new scenario, which extends the original if possible and is a full copy
 * otherwise. It links to the original, whose notes are neither copied nor changed.
 */
import { Uri, workspace } from 'vscode';
import { MODELS } from '../../../models/registry';
import { isSameScenario } from '../../../scenario/edit/change';
import { openDraft } from '../../../scenario/edit/draft';
import type { Draft } from '../../../scenario/edit/draft';
import { baseWithOtherRun } from '../../../scenario/narration';
import { isBundled } from '../../bundled-files';
import { loadScenarioFiles } from '../../code/protocol-files';
import { canExtend, createScenario, scenarioFolderFor } from '../../documents/create-scenario';
import { currentText, loadExtendedFiles } from '../../documents/extended-files';
import { linkToRun } from '../../documents/notes-target';
import { exists, nameOf } from '../../files';
import type { Host } from '../../host';
import { notifyIfLong } from '../../notify-if-long';
import type { Cancellation } from '../../slices';
import type { LiveRun } from '../../view/feed';
import { WriteError } from '../../write-file';
import { keptWhatIf, runOf } from '../what-if/kept-what-if';
import type { KeptWhatIf } from '../what-if/kept-what-if';
import { copyContent, whatIfContent } from '../what-if/variant-content';
import type { Original, VariantContent } from '../what-if/variant-content';
import { changesRun, describeSteps } from '../what-if/what-if';
import type { WhatIfStep } from '../what-if/what-if';
import { ensureIgnored } from '../../documents/private-folder';
import { privateVariantText } from '../../documents/private-variant';

export interface Variant {
  readonly source: Uri;
  readonly text: string;
  readonly steps: readonly WhatIfStep[];
  readonly event?: number | undefined;
  readonly mayExtend: boolean;
  /** The name of the new file. By default, it is named after the change and its content. */
  readonly name?: string | undefined;
  readonly promptsForName: boolean;
  readonly staysClosed?: boolean;
  /** A file with a what-if is not reused, because its diagram would show another run. */
  readonly hasWhatIf?: (file: Uri) => boolean;
  /** A stored variant with the same run, which is reused whatever its name. */
  readonly existing?: Uri | undefined;
  /** The folder of a private variant, which replaces the usual one. */
  readonly privateFolder?: Uri | undefined;
  /** Writes a further note. It gets the run of the variant, whose title and captions differ from the what-if's. */
  readonly addNote?: ((target: Uri, run: LiveRun) => Promise<void>) | undefined;
}

interface Rerun {
  /** Undefined if the steps do not change the run. */
  readonly kept: KeptWhatIf | undefined;
  /** The run of the variant, if it gets a note, or if its texts depend on the results of inherited expectations. */
  readonly run: LiveRun | undefined;
}

/**
 * Resolves to the URI of the file, or to undefined if the user cancels. Without steps, it is a copy. If the same
 * what-if was kept before, its file is reused.
 */
export async function writeVariant(host: Host, variant: Variant): Promise<Uri | undefined> {
  const { source, text, steps, addNote, privateFolder } = variant;
  const edited = await draftAt(source, text);
  const cancellation = { isCancellationRequested: false };
  const rerunning = rerunOf(variant, edited, cancellation);
  await notifyIfLong('Keeping the what-if', rerunning, () => (cancellation.isCancellationRequested = true));
  const rerun = await rerunning;
  if (rerun === undefined) return undefined;
  const { kept, run } = rerun;
  const contentAt = async (target: Uri): Promise<VariantContent> => {
    const original = await originalOf(variant, target);
    return kept ? whatIfContent(kept, original) : copyContent(edited, describeSteps(steps), original, run);
  };
  // The new file is next to the original, unless the user selects another folder.
  const proposed = await contentAt(Uri.joinPath(source, '..', '.scenario.yaml'));
  const textAt = async (target: Uri): Promise<string> => {
    if (privateFolder === undefined) return (await contentAt(target)).text;
    const usual = Uri.joinPath(scenarioFolderFor(source) ?? workspace.workspaceFolders![0]!.uri, nameOf(target));
    return privateVariantText((await contentAt(usual)).text, usual, target);
  };
  const isReusable = async (file: Uri): Promise<boolean> =>
    variant.hasWhatIf?.(file) !== true && hasScenario(file, privateFolder ? await textAt(file) : proposed.text);
  const existing = variant.existing ?? (privateFolder && (await usualFileOf(source, proposed, variant)));
  if (privateFolder && !existing) await ensureIgnored(host, Uri.joinPath(privateFolder, proposed.name));
  return createScenario(host, {
    name: variant.name ?? proposed.name,
    origin: source,
    staysClosed: variant.staysClosed,
    folder: privateFolder,
    existing,
    promptsForName: variant.promptsForName,
    text: textAt,
    isEqualTo: variant.name === undefined ? isReusable : undefined,
    onWritten: async (uri) => run && addNote?.(uri, run),
    event: () => variant.event,
  });
}

/** Resolves to the shared file that already has the variant. A private note leaves it where it is. */
async function usualFileOf(
  source: Uri,
  { name, text }: VariantContent,
  { hasWhatIf }: Variant,
): Promise<Uri | undefined> {
  const folder = scenarioFolderFor(source);
  const file = folder && Uri.joinPath(folder, name);
  const isEqual = file && (await exists(file)) && hasWhatIf?.(file) !== true && (await hasScenario(file, text));
  return isEqual ? file : undefined;
}

/** Resolves to undefined if cancelled. No file is written before all runs have finished. */
async function rerunOf(
  { source, steps, addNote }: Variant,
  edited: Draft,
  cancellation: Cancellation,
): Promise<Rerun | undefined> {
  const original = changesRun(steps) ? await draftAt(source, steps.at(-1)!.base) : undefined;
  const kept = original && (await keptWhatIf(original, edited, cancellation));
  if (cancellation.isCancellationRequested) return undefined;
  const needsRun = addNote !== undefined || (kept === undefined && baseWithOtherRun(edited.scenario) !== undefined);
  const run = needsRun ? await runOf((kept?.draft ?? edited).scenario, cancellation) : undefined;
  return cancellation.isCancellationRequested ? undefined : { kept, run };
}

async function originalOf({ source, mayExtend }: Variant, target: Uri): Promise<Original> {
  const canLink = isBundled(source) || (await exists(source));
  const isBase = mayExtend && (await canExtend(source, target));
  const saved = isBase ? await openAt(source, (await currentText(source)) ?? '') : undefined;
  return {
    path: source.path,
    link: canLink ? linkToRun(target, source) : undefined,
    base: saved?.ok ? saved.draft : undefined,
  };
}

/** Compares the values, because Git or a formatter may have changed the text of the file. */
async function hasScenario(file: Uri, text: string): Promise<boolean> {
  const [stored, wanted] = [await openAt(file, (await currentText(file)) ?? ''), await openAt(file, text)];
  return stored.ok && wanted.ok && isSameScenario(stored.draft.value, wanted.draft.value);
}

async function draftAt(uri: Uri, text: string): Promise<Draft> {
  const opened = await openAt(uri, text);
  if (!opened.ok) throw new WriteError(`The variant was not saved: ${opened.message}`);
  return opened.draft;
}

async function openAt(uri: Uri, text: string): Promise<ReturnType<typeof openDraft>> {
  const { files } = (await loadScenarioFiles(uri, text)) ?? (await loadExtendedFiles(uri, text));
  return openDraft(text, MODELS, files);
}
