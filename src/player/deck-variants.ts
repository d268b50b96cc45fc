/** Adds the annotated variants of the workspace to the files of a deck, each after its original. */
import { baseName } from '../base/relative-path';
import type { Gallery } from '../notes/gallery';
import { isOnPath } from '../notes/paths';
import { BUNDLED_PREFIX } from '../notes/user/notes-title';
import { runName } from '../notes/user/run-name';
import { findVariants, originalReferenceOf } from '../notes/user/variants';
import type { Variants } from '../notes/user/variants';
import { MAX_FILES, isInCopy, omission } from './deck-files';
import type { DeckFile } from './deck-files';
import type { Environment, Workspace, WorkspaceScenario } from './environment';
import { signedNotesOf } from './unpinned-notes';

export interface DeckEntry extends DeckFile {
  /** Set for a scenario with readers' notes. It gets a page even if it does not run. */
  readonly isAnnotated?: boolean;
  /** Set for an annotated variant: the name of its original, or the reason why it has none. */
  readonly origin?: string | undefined;
  /** The entry follows an original. */
  readonly isNested?: boolean;
}

export interface DeckEntries {
  readonly entries: readonly DeckEntry[];
  readonly omissions: readonly string[];
}

/** A file of the deck with its address in the workspace. */
interface Keyed {
  readonly key: string;
  readonly file: DeckEntry;
}

/** A chapter also gets its annotated scenarios that are on no path. */
export async function withVariants(
  files: readonly DeckFile[],
  environment: Environment,
  chapter: string | undefined,
): Promise<DeckEntries> {
  const hasScenario = files.some(({ address }) => /\.scenario\.ya?ml$/.test(address));
  const workspace = hasScenario ? await environment.workspace?.() : undefined;
  if (workspace === undefined) return { entries: files, omissions: [] };

  const given = await keyed(files, workspace);
  const select = (source: Workspace): Keyed[] => selectEntries(given, source, environment.gallery, chapter);
  await workspace.recordOmissions?.((unrestricted) => select(unrestricted).map(({ key }) => key));
  const entries = select(workspace).map(({ file }) => file);
  return withinLimit(entries, files);
}

function selectEntries(
  given: readonly Keyed[],
  workspace: Workspace,
  gallery: Gallery,
  chapter: string | undefined,
): Keyed[] {
  const bundledKeyOf = ({ path }: { readonly path: string }): string => path.replace('media/', BUNDLED_PREFIX);
  const scenarios = withoutCopiedScenarios(workspace.scenarios);
  const references = scenarios.map(({ key, text }) => ({ address: key, reference: originalReferenceOf(text) }));
  const variants = findVariants(references, gallery.scenarios.map(bundledKeyOf));
  const signed = scenarios.filter(({ text }) => signedNotesOf(text).length > 0).map(({ key }) => key);
  const annotated = new Set([...workspace.annotations.flatMap(({ runs }) => runs), ...signed]);
  const paths = new Map(scenarios.map(({ key, path }) => [key, path]));
  const added = (key: string): Keyed => ({
    key,
    file: { address: workspace.addressOf(key), path: paths.get(key) ?? baseName(key), role: 'optional' },
  });

  const offPath = gallery.scenarios
    .filter((scenario) => scenario.chapter === chapter && !isOnPath(scenario.id))
    .map(bundledKeyOf)
    .filter((key) => [key, ...variants.variantsOf(key)].some((each) => annotated.has(each)));
  const listed = [...withOriginals(given, variants, annotated, added), ...offPath.map(added)];
  const ordered = inOrder(listed, variants, annotated, added);
  return ordered.map(({ key, file, isNested }): Keyed => {
    if (!annotated.has(key)) return { key, file };
    return { key, file: { ...file, isAnnotated: true, isNested, origin: originOf(key, variants) } };
  });
}

function keyed(files: readonly DeckFile[], workspace: Workspace): Promise<Keyed[]> {
  return Promise.all(files.map(async (file) => ({ key: await workspace.keyOf(file.address), file })));
}

/** A site generator or a backup copies a variant with its notes. */
function withoutCopiedScenarios(scenarios: readonly WorkspaceScenario[]): WorkspaceScenario[] {
  const names = new Set(scenarios.filter(({ path }) => !isInCopy(path)).map(({ path }) => baseName(path)));
  return scenarios.filter(({ path }) => !isInCopy(path) || !names.has(baseName(path)));
}

/** Inserts the missing original of each annotated variant in a folder. A file that the user named stands alone. */
function withOriginals(
  given: readonly Keyed[],
  variants: Variants,
  annotated: ReadonlySet<string>,
  added: (key: string) => Keyed,
): Keyed[] {
  const included = new Set(given.map(({ key }) => key));
  return given.flatMap((each) => {
    const root = variants.rootOf(each.key);
    if (each.file.role === 'input' || !annotated.has(each.key) || included.has(root)) return each;
    included.add(root);
    return [added(root), each];
  });
}

/** Moves or inserts each annotated variant after its nearest original in the deck. Other files keep their order. */
function inOrder(
  listed: readonly Keyed[],
  variants: Variants,
  annotated: ReadonlySet<string>,
  added: (key: string) => Keyed,
): (Keyed & { readonly isNested: boolean })[] {
  const byKey = new Map(listed.map((each) => [each.key, each]));
  const nearestOriginal = (key: string, among: { has(key: string): boolean }): string | undefined => {
    let original = variants.originalOf(key);
    while (original !== undefined && !among.has(original)) original = variants.originalOf(original);
    return original;
  };
  const heads = listed.filter(({ key }) => !annotated.has(key) || nearestOriginal(key, byKey) === undefined);
  const headKeys = new Set(heads.map(({ key }) => key));
  return heads.flatMap((head) => [
    { ...head, isNested: false },
    ...variants
      .variantsOf(head.key)
      .filter((key) => annotated.has(key) && nearestOriginal(key, headKeys) === head.key)
      .map((key) => ({ ...(byKey.get(key) ?? added(key)), isNested: true })),
  ]);
}

function originOf(key: string, variants: Variants): string | undefined {
  const [original, problem] = [variants.originalOf(key), variants.problemOf(key)];
  if (original !== undefined) return `Variant of ${runName(original)}`;
  return problem && `Variant: ${problem}`;
}

/** The added files get the room that the given files leave. */
function withinLimit(entries: readonly DeckEntry[], given: readonly DeckFile[]): DeckEntries {
  const addresses = new Set(given.map(({ address }) => address));
  const room = Math.max(0, MAX_FILES - given.length);
  const excess = new Set(entries.filter(({ address }) => !addresses.has(address)).slice(room));
  const paths = [...excess].map(({ path }) => path);
  return {
    entries: entries.filter((entry) => !excess.has(entry)),
    omissions: omission(`an export has at most ${MAX_FILES} files`, paths),
  };
}
