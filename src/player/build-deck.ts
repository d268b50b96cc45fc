/** Builds the deck of a chapter, or of files and folders. */
import { editionOf } from '../base/edition';
import { memoizeLoad } from '../base/structures/memoize';
import { movedToText, pathSectionOf, sectionTitle } from '../notes/book/path-sections';
import { slugOf } from '../notes/markdown/anchors';
import { CHAPTERS, chapterName } from '../notes/course/chapters';
import { currentAnchor } from '../notes/course/moved-anchors';
import { inlineText } from '../notes/markdown/inline';
import { readPage } from '../notes/markdown/pages';
import { pathOf } from '../notes/course/paths';
import { SUMMARIES } from '../notes/course/summaries';
import { isEditorExercise, leadOf, ownFaults } from '../rpc/note-section';
import type { Quotation } from '../sharing/quotations';
import { FAULT_SECTIONS } from '../why/run-sections';
import { deckInEdition } from './edition';
import type { AddedDiagram } from './illustration/added-diagrams';
import { blocksHtml } from './html/blocks-html';
import type { ChapterSection, Deck, Page, Run } from './deck';
import { MAX_FILES, deckFiles, omission } from '../workspace/runs/deck-files';
import type { DeckFile } from '../workspace/runs/deck-files';
import { omittedVariants, variantsOfEmbedded, withVariants } from '../workspace/runs/deck-variants';
import type { DeckEntry, EmbeddedVariants } from '../workspace/runs/deck-variants';
import { documentNotesWarnings } from '../workspace/runs/document-notes';
import { omittedNotesFiles } from '../workspace/runs/folder-notes';
import type { Environment } from '../workspace/environment';
import { formerPagesOf, publishedFilesOf } from './former-pages';
import { illustrate } from './illustration/illustrate';
import { addMarkdown } from './markdown/markdown-pages';
import { reviewWarnings } from './review-warnings';
import { paragraphHtml } from './html/html';
import { bylinesOf, playerNotes } from './html/note-html';
import { createPageList, pageNameOf } from './page-list';
import type { PageList } from './page-list';
import { omissionWarnings } from './page-warnings';
import { earlyOutcomes, withQuestionsFirst } from './question-order';
import type { FilePages } from './question-order';
import { chapterAtLine, presentedChapter } from './markdown/presented-chapter';
import { signedNotesOf, unpinnedNote } from '../workspace/runs/unpinned-notes';
import type { ResultCache } from './results/result-cache';
import { withExecutions } from './run/executions';

/** A key of `CHAPTERS`, or the addresses of runs, Markdown files and folders. */
export type DeckInput =
  | { readonly chapter: string }
  | {
      readonly files: readonly string[];
      readonly title?: string;
      /** In *Present*, selects the chapter of a Markdown file, unless `notesChapter` does. */
      readonly cursorLine?: number | undefined;
      /** Selects one chapter of a Markdown file, by its number in that file. */
      readonly notesChapter?: number | undefined;
      /** Adds no diagrams to a chapter of study notes that has inserted pictures. */
      readonly skipsIllustratedChapters?: boolean;
    };

export interface BuiltDeck {
  readonly deck: Deck;
  /** The pages that could not be built, each with its title and the cause. */
  readonly errors: readonly string[];
  /** The files without a page, the broken or excess diagrams and the remarks without an event, with the reasons. */
  readonly omissions: readonly string[];
  /** The warnings about included text that its author may believe hidden or deleted. No report may truncate them. */
  readonly disclosures: readonly string[];
  /** The `disclosures`, the `omissions`, and what pages omit. */
  readonly warnings: readonly string[];
  /** The address of each page's run, by the page's id. The deck omits it, so that an export reveals no path. */
  readonly sources: ReadonlyMap<string, string>;
  readonly runs: PageList['runs'];
  /** Has the pictures for paper that the build has drawn of the deck's lessons. */
  readonly pictures: ResultCache;
  /** The texts of recordings that the pages include if they are selected. */
  readonly quotations: readonly Quotation[];
  /** The ids of the pages that show an inserted picture. */
  readonly insertedPages: ReadonlySet<string>;
  /** Whether `skipsIllustratedChapters` has had an effect. */
  readonly hasSkippedDiagrams: boolean;
}

export async function buildDeck(input: DeckInput, environment: Environment, hasWhatIfs = true): Promise<BuiltDeck> {
  const list = createPageList(environment, hasWhatIfs);
  const { warnings } = list;
  const [subtitle = '', chapterTitle] = 'chapter' in input ? CHAPTERS.get(input.chapter)! : [];
  const inputs =
    'chapter' in input
      ? pathOf(environment.gallery, input.chapter).map(({ path }) => environment.bundled(path))
      : input.files;
  const { files: listed, omissions: unlisted, strayNotes } = await deckFiles(inputs, environment);
  const files = await withNotesChapter(listed, input, environment);
  const added = await illustrate(environment, files, skipsIllustratedChapters(input));
  const {
    entries,
    omissions: excess,
    elsewhere,
  } = await withVariants(
    files.length <= MAX_FILES ? files : [],
    environment,
    'chapter' in input ? input.chapter : undefined,
  );
  const omissions = [...unlisted, ...excess, ...added.omissions];
  const isSingle = files.length === 1 && files[0]!.address === inputs[0];
  const isDocument = isSingle && files[0]!.isMarkdown === true;
  const titles: string[] = [];
  const paths = new Map<string, string>();
  const idOf = createIdRule(input, files, environment);
  const addEntry = async (entry: DeckEntry): Promise<Page[]> => {
    const first = list.pages.length;
    const build = async (): Promise<void> => void titles.push(await addFile(list, entry, added.diagrams, idOf(entry)));
    // A variant that no longer runs fails the export only if it is the whole input.
    const isRequired = entry.origin === undefined ? entry.role !== 'optional' : isSingle && entry.role === 'input';
    if (isRequired) await build();
    else omissions.push(...(await addOptional(list, entry, build)));
    if (list.pages.length > first && !entry.isMarkdown) paths.set(list.pages[first]!.id, entry.path);
    return list.pages.slice(first);
  };
  const built: FilePages[] = [];
  for (const entry of entries) {
    if (entry.isNested !== true || built.length === 0) built.push({ isMarkdown: entry.isMarkdown === true, pages: [] });
    built.at(-1)!.pages.push(...(await addEntry(entry)));
  }
  const answers = await addAnswers(list, built, entries, addEntry);
  omissions.push(...(answers?.omissions ?? []).filter((each) => !excess.includes(each)));
  omissions.push(...list.omittedDiagrams, ...list.detachedRemarks);
  const notesFiles = await omittedNotesFiles(environment, strayNotes, list.sources.values());
  omissions.push(...omission('the run of these notes is not in the export', notesFiles));
  const { disclosures, omissions: undecided } = await reviewWarnings(list);
  omissions.unshift(...undecided);
  // The review of a document with inserted pictures has counted the notes that belong to it.
  if ((isDocument || added.diagrams.length > 0) && list.insertedPages.size === 0)
    warnings.push(...(await omittedVariants(sourcesOf(list, false), environment)));
  warnings.push(...(await documentNotesWarnings(files, environment)));
  const shownRuns = new Set(list.sources.values());
  warnings.push(...list.textLinks.filter(({ address }) => !shownRuns.has(address)).map(({ warning }) => warning));
  const pages = withDistinctTitles(withQuestionsFirst(built, list), paths).flatMap((page) =>
    withExecutions(page, list.furtherExecutions.get(page.id)),
  );
  warnings.push(...earlyOutcomes(pages, list));
  const title =
    chapterTitle ??
    (isSingle ? titles[0]! : (('title' in input ? input.title : undefined) ?? environment.nameOf(inputs[0]!)));
  warnings.push(...omissionWarnings(pages));
  const formerPages = 'chapter' in input ? await formerPagesOf(input.chapter, pages, environment, hasWhatIfs) : [];
  const cursorLine = 'files' in input && isDocument ? input.cursorLine : undefined;
  const omittedNotes = answers === undefined ? elsewhere : answers.elsewhere;
  const deck = {
    title,
    ...(await presentationOf(files[0], cursorLine, environment)),
    subtitle,
    inSecondEdition: namesInSecondEdition(input),
    pages: withSectionTitles(pages, input),
    formerPages,
    elsewhere: isSingle ? undefined : omittedNotes,
    isChapter: 'chapter' in input,
    summary: 'chapter' in input ? SUMMARIES.get(input.chapter) : undefined,
    sections: await sectionsOf([...pages, ...formerPages.map(({ page }) => page)], environment),
  };
  const errors = pages.length === 0 ? [emptyDeckError(title, files.length)] : list.errors;
  return {
    deck: deckInEdition(deck, editionOf(environment.edition)),
    errors,
    omissions,
    disclosures,
    warnings: [...disclosures, ...omissions, ...warnings],
    sources: list.sources,
    runs: list.runs,
    pictures: list.results.pictures,
    quotations: [...list.quotations.values()],
    insertedPages: list.insertedPages,
    hasSkippedDiagrams: added.hasSkipped,
  };
}

function sourcesOf({ sources, insertedPages }: PageList, isInserted: boolean): string[] {
  return [...sources].flatMap(([page, address]) => (insertedPages.has(page) === isInserted ? address : []));
}

function emptyDeckError(title: string, fileCount: number): string {
  return fileCount > MAX_FILES
    ? `${title} has ${fileCount} files; the limit is ${MAX_FILES}`
    : `${title} has no scenario, trace or text`;
}

function withSectionTitles(pages: readonly Page[], input: DeckInput): readonly Page[] {
  if (!('chapter' in input)) return pages;
  return pages.map((page) => {
    const section = pathSectionOf(input.chapter, page.id);
    if (section === undefined) return page;
    const names = { section: sectionTitle(section, 'second'), movedTo: movedToText(section, 'second') };
    return { ...page, section: section.title, inSecondEdition: { ...page.inSecondEdition, ...names } };
  });
}

function namesInSecondEdition(input: DeckInput): Deck['inSecondEdition'] {
  if (!('chapter' in input)) return undefined;
  const [subtitle, title] = chapterName(input.chapter, 'second');
  return { title, subtitle };
}

function skipsIllustratedChapters(input: DeckInput): boolean {
  return 'files' in input && input.skipsIllustratedChapters === true;
}

async function withNotesChapter(
  files: readonly DeckFile[],
  input: DeckInput,
  environment: Environment,
): Promise<readonly DeckFile[]> {
  if (!('files' in input)) return files;
  const { cursorLine } = input;
  const document = files.length === 1 && files[0]!.isMarkdown === true ? files[0]!.address : undefined;
  const hasCursor = cursorLine !== undefined && document !== undefined;
  const notesChapter =
    input.notesChapter ?? (hasCursor ? await chapterAtLine(environment, document, cursorLine) : undefined);
  return files.map((file) => ({ ...file, notesChapter }));
}

async function presentationOf(
  file: DeckFile | undefined,
  cursorLine: number | undefined,
  environment: Environment,
): Promise<Pick<Deck, 'start' | 'otherChapters'>> {
  if (file?.notesChapter === undefined || cursorLine === undefined) return {};
  return presentedChapter(environment, file.address, { chapter: file.notesChapter, cursorLine });
}

/**
 * Inserts the annotated variants of each embedded or added run after its last page, so that they follow its
 * predictions. An inserted picture gets none.
 */
async function addAnswers(
  list: PageList,
  built: readonly FilePages[],
  entries: readonly DeckEntry[],
  addEntry: (entry: DeckEntry) => Promise<Page[]>,
): Promise<EmbeddedVariants | undefined> {
  const { sources, insertedPages, environment } = list;
  const lastPages = new Map<string, { readonly page: Page; readonly pages: Page[] }>();
  for (const { pages } of built.filter(({ isMarkdown }) => isMarkdown)) {
    for (const page of pages) {
      const address = sources.get(page.id);
      if (address !== undefined && !insertedPages.has(page.id)) lastPages.set(address, { page, pages });
    }
  }
  if (lastPages.size === 0) return undefined;
  const shown = [...entries.map(({ address }) => address), ...sourcesOf(list, true)];
  const variants = await variantsOfEmbedded([...lastPages.keys()], shown, environment);
  for (const [address, { page, pages }] of lastPages) {
    const answers: Page[] = [];
    for (const entry of variants.byOriginal.get(address) ?? []) answers.push(...(await addEntry(entry)));
    pages.splice(pages.indexOf(page) + 1, 0, ...answers);
  }
  return variants;
}

/** An added variant or original must not take the id of a given or former page, because links to that page would break. */
function createIdRule(
  input: DeckInput,
  files: readonly DeckFile[],
  environment: Environment,
): (entry: DeckEntry) => string | undefined {
  const linked = 'chapter' in input ? [...files, ...publishedFilesOf(input.chapter, environment)] : files;
  const idOf = ({ address }: Pick<DeckFile, 'address'>): string => slugOf(pageNameOf(address, environment));
  const [addresses, ids] = [new Set(linked.map(({ address }) => address)), new Set(linked.map(idOf))];
  return (entry) => (!addresses.has(entry.address) && ids.has(idOf(entry)) ? `${idOf(entry)}-added` : undefined);
}

/** Resolves to the omission if the file fails. Its page then remains only if it has readers' notes. */
async function addOptional(list: PageList, entry: DeckEntry, build: () => Promise<void>): Promise<string[]> {
  const [error] = await list.failuresOf(build, entry.isAnnotated ? 'keep' : 'remove');
  if (error === undefined) return [];
  return [`${entry.path} ${entry.isAnnotated ? 'has its notes, but no diagram' : 'is not included'}. ${error}`];
}

/** Adds the pages of a file, and returns its title. */
async function addFile(list: PageList, entry: DeckEntry, added: readonly AddedDiagram[], id?: string): Promise<string> {
  const { address: file, isAnnotated, isNested, origin, redundantAbout = '' } = entry;
  const ownDiagrams = added.filter(({ address }) => address === file);
  let title = list.environment.nameOf(file);
  await list.attempt(title, async () => {
    if (entry.isMarkdown) title = await addMarkdown(list, file, ownDiagrams, entry.notesChapter);
    else {
      await list.addRun(await list.load(file), file, { id, isInFolder: entry.role !== 'input' });
      const page = list.pages.at(-1)!;
      title = page.run?.questions[0]?.title ?? page.title;
    }
  });
  if (isAnnotated) {
    const page = list.pages.pop()!;
    const hasFailed = page.run === undefined && page.timeline === undefined;
    const shown = hasFailed ? await withNotesAsText(page, file, list.environment) : page;
    const html = shown.html === paragraphHtml(redundantAbout) ? '' : shown.html;
    list.pages.push({ ...shown, html, isNested, origin });
  }
  return title;
}

async function withNotesAsText(page: Page, address: string, environment: Environment): Promise<Page> {
  const text = await environment.readText(address).catch(() => '');
  const notes = playerNotes([...signedNotesOf(text), ...(await environment.notesOf(address)).map(unpinnedNote)]);
  return { ...page, html: page.html + notes.map(({ html }) => html).join(''), bylines: bylinesOf(notes) };
}

/** Runs with the same title get their paths, which are indexed by the ids of their pages. */
function withDistinctTitles(pages: readonly Page[], paths: ReadonlyMap<string, string>): Page[] {
  const titles = pages.filter(({ id }) => paths.has(id)).map(({ title }) => title);
  return pages.map((page) => {
    const isAmbiguous = paths.has(page.id) && titles.indexOf(page.title) !== titles.lastIndexOf(page.title);
    return isAmbiguous ? { ...page, path: paths.get(page.id)! } : page;
  });
}

function reachableSections({ notes, sections, whatIf }: Run): string[] {
  const linked = notes.flatMap(({ see }) => see ?? []);
  if (sections === undefined) return linked;
  const hasBundledLinks = sections.bundledFaults !== undefined && linked.length > 0;
  const subjects = hasBundledLinks ? [] : [sections.subject, ...(whatIf?.subjects ?? [])];
  const faults = whatIf ? Object.values(FAULT_SECTIONS) : ownFaults(sections).map(({ see }) => see);
  return [...linked, ...subjects, ...faults];
}

async function sectionsOf(pages: readonly Page[], environment: Environment): Promise<Deck['sections']> {
  const sees = new Set(pages.flatMap(({ run }) => (run ? reachableSections(run) : [])));
  const sections: [string, ChapterSection][] = [];
  const read = memoizeLoad(async ({ page, path }: Environment['gallery']['notes'][number]) =>
    readPage(page, await environment.readText(environment.bundled(path))),
  );
  for (const see of sees) {
    const [page = '', anchor] = see.split('#');
    const note = environment.gallery.notes.find((each) => each.page === page);
    if (note === undefined) continue;
    const { blocks } = await read(note);
    const at = blocks.findIndex(
      (block) => block.kind === 'heading' && (anchor === undefined || block.anchor === currentAnchor(page, anchor)),
    );
    const heading = blocks[at];
    if (heading?.kind !== 'heading') continue;
    const end = blocks.findIndex((block, k) => k > at && block.kind === 'heading');
    const body = blocks.slice(at + 1, end < 0 ? undefined : end).filter((block) => !isEditorExercise(block));
    sections.push([see, { title: inlineText(heading.inline), html: blocksHtml(body), lead: blocksHtml(leadOf(body)) }]);
  }
  return Object.fromEntries(sections);
}
