/** Adds the annotated variants of the workspace to the files of a deck, each after its original. */
import { addTo } from '../../base/structures/collections';
import { memoize } from '../../base/structures/memoize';
import type { Gallery } from '../../notes/course/gallery';
import { isOnPath } from '../../notes/course/paths';
import { BUNDLED_PREFIX } from '../../notes/user/notes-title';
import { whatIfAbout } from '../../notes/user/run-name';
import type { Variants } from '../../notes/user/variants';
import { MAX_FILES, omission } from './deck-files';
import type { DeckFile } from './deck-files';
import type { Environment, Workspace } from '../environment';
import { originalName, shownWhatIfAbout } from './original-name';
import { bundledKeyOf, indexRuns, notesElsewhere } from './run-index';
import type { RunIndex } from './run-index';

export interface DeckEntry extends DeckFile {
  /** Set for a scenario with readers' notes. It gets a page even if it does not run. */
  readonly isAnnotated?: boolean;
  /** Set for an annotated variant: the name of its original, or the reason why it has none. */
  readonly origin?: string | undefined;
  /** The `about` that would only repeat `origin`. */
  readonly redundantAbout?: string;
  /** The entry follows an original. */
  readonly isNested?: boolean;
}

export interface DeckEntries {
  readonly entries: readonly DeckEntry[];
  readonly omissions: readonly string[];
  /** A sentence that counts the workspace's notes on other runs. */
  readonly elsewhere?: string | undefined;
}

/** A file of the deck with its address in the workspace. */
interface Keyed {
  readonly key: string;
  readonly file: DeckEntry;
}

/** A chapter also gets its other annotated runs: the bundled ones that are on no path, and the homework. */
export async function withVariants(
  files: readonly DeckFile[],
  environment: Environment,
  chapter: string | undefined,
): Promise<DeckEntries> {
  const hasScenario = files.some(({ address }) => /\.scenario\.ya?ml$/.test(address));
  const workspace = hasScenario ? await environment.workspace?.() : undefined;
  if (workspace === undefined) return { entries: files, omissions: [] };

  const given = await keyed(files, workspace);
  const indexOf = memoize((source: Workspace) => indexRuns(source, environment.gallery));
  const select = (source: Workspace): Keyed[] =>
    selectEntries(given, source, indexOf(source), environment.gallery, chapter);
  await workspace.recordOmissions?.((unrestricted) => select(unrestricted).map(({ key }) => key));
  const selected = select(workspace);
  const { entries, omissions } = withinLimit(
    selected.map(({ file }) => file),
    files,
  );
  const included = new Set(selected.filter(({ file }) => entries.includes(file)).map(({ key }) => key));
  return { entries, omissions, elsewhere: notesElsewhere(indexOf(workspace), included, environment.edition) };
}

export interface EmbeddedVariants extends Omit<DeckEntries, 'entries'> {
  /** The variants by the address of their embedded original. */
  readonly byOriginal: ReadonlyMap<string, readonly DeckEntry[]>;
}

/** Finds the annotated variants of the runs that documents embed, except those that the deck already has. */
export async function variantsOfEmbedded(
  embedded: readonly string[],
  shown: readonly string[],
  environment: Environment,
): Promise<EmbeddedVariants> {
  const included = new Set([...shown, ...embedded]);
  const files = [...included].map((address): DeckFile => ({ address, path: address, role: 'input' }));
  const { entries, omissions, elsewhere } = await withVariants(files, environment, undefined);
  const byOriginal = new Map<string, DeckEntry[]>();
  let original = '';
  for (const entry of entries) {
    if (entry.isNested !== true) original = entry.address;
    if (!included.has(entry.address)) addTo(byOriginal, original, entry);
    included.add(entry.address);
  }
  return { byOriginal, omissions, elsewhere };
}

/** Names the annotated variants that a deck omits, because it does not embed their originals. */
export async function omittedVariants(embedded: readonly string[], environment: Environment): Promise<string[]> {
  const workspace = await environment.workspace?.();
  if (workspace === undefined || workspace.scenarios.length === 0) return [];
  const { variants, annotated } = indexRuns(workspace, environment.gallery);
  const keys = await Promise.all(embedded.map((address) => workspace.keyOf(address)));
  const shown = new Set(keys.flatMap((key) => [key, ...variants.variantsOf(key)]));
  const omitted = workspace.scenarios.filter(
    ({ key }) => annotated.has(key) && variants.originalOf(key) !== undefined && !shown.has(key),
  );
  return omission('the export has no diagram of the variant’s original', omitted.map(({ path }) => path).sort());
}

function selectEntries(
  given: readonly Keyed[],
  workspace: Workspace,
  { variants, annotated, noteGroups, chapterOf }: RunIndex,
  gallery: Gallery,
  chapter: string | undefined,
): Keyed[] {
  const added = (key: string): Keyed => ({
    key,
    file: { address: workspace.addressOf(key), path: workspace.pathOf(key), role: 'optional' },
  });

  const isInDeck = (key: string): boolean => {
    if (chapter === undefined || chapterOf(key) === chapter) return true;
    // A path can repeat a scenario of an earlier chapter. Its variants follow it, unless a folder has moved them.
    const root = variants.rootOf(key);
    return given.some((each) => each.key === root) && chapterOf(key) === chapterOf(root);
  };
  const ownAnnotated = new Set([...annotated].filter(isInDeck));
  const offPath = gallery.scenarios
    .filter((scenario) => scenario.chapter === chapter && !isOnPath(scenario.id))
    .map(bundledKeyOf)
    .filter((key) => [key, ...variants.variantsOf(key)].some((each) => ownAnnotated.has(each)));
  const homework = [...new Set(noteGroups.map(({ runs }) => runs[0]!))]
    .filter((key) => chapter !== undefined && !key.startsWith(BUNDLED_PREFIX) && chapterOf(key) === chapter)
    .sort();
  const listed = withOriginals([...given, ...[...offPath, ...homework].map(added)], variants, annotated, added);
  const ordered = inOrder(listed, variants, ownAnnotated, added);
  return ordered.map(({ key, file, isNested }): Keyed => {
    if (!annotated.has(key)) return { key, file };
    return { key, file: { ...file, isAnnotated: true, isNested, ...originOf(key, variants, gallery) } };
  });
}

function keyed(files: readonly DeckFile[], workspace: Workspace): Promise<Keyed[]> {
  return Promise.all(files.map(async (file) => ({ key: await workspace.keyOf(file.address), file })));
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

function originOf(key: string, variants: Variants, gallery: Gallery): Pick<DeckEntry, 'origin' | 'redundantAbout'> {
  const [original, problem] = [variants.originalOf(key), variants.problemOf(key)];
  if (original === undefined) return { origin: problem && `Variant: ${problem}` };
  const about = whatIfAbout(original);
  return {
    origin: `Variant of ${originalName(gallery, original)}`,
    redundantAbout: shownWhatIfAbout(gallery, about) ?? about,
  };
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
