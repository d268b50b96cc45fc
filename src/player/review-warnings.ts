/** Words the reviews of a deck's documents. No sentence has the text of a note, because it can end up in a build log. */
import { countText } from '../base/wording/count';
import { privateCopiesText } from '../notes/remarks/private-copies';
import type { Remark } from '../notes/remarks/remark';
import type { PageList } from './page-list';
import type { Difference, DocumentReview } from '../workspace/review/review';

export interface ReviewWarnings {
  /** The warnings about included text that its author may believe private or deleted. */
  readonly disclosures: readonly string[];
  readonly omissions: readonly string[];
}

const REFRESH = '“Refresh Diagrams in This File”';

export async function reviewWarnings(list: PageList): Promise<ReviewWarnings> {
  const { reviews } = list;
  const hasNotes = reviews.some(({ differences, abridgedRuns }) => differences.length + abridgedRuns.size > 0);
  const titles = hasNotes ? await pagesWithNotesFiles(list) : new Map<string, string>();
  const isShown = (difference: Difference): boolean => 'run' in difference && titles.has(difference.run);
  return {
    disclosures: [
      ...reviews.flatMap(keptWarning),
      ...reviews.flatMap(orphanWarning),
      ...notesFileDisclosure(reviews, titles),
    ],
    omissions: [
      ...reviews.flatMap(omittedWarning),
      ...reviews.flatMap(({ name, differences }) =>
        undecidedWarning(
          name,
          differences.filter((each) => !isShown(each)),
        ),
      ),
    ],
  };
}

function keptWarning({ name, kept }: DocumentReview): string[] {
  if (kept.length === 0) return [];
  return [
    `${privateCopiesText(name, kept)} That text is included, because the document records the decision to keep it.`,
  ];
}

function orphanWarning({ name, orphans, differences }: DocumentReview): string[] {
  if (orphans.length === 0) return [];
  const lines = orphans.map(({ line }) => line + 1).join(', ');
  const remarks =
    orphans.length === 1
      ? `1 inserted note whose original is gone, at line ${lines}`
      : `${orphans.length} inserted notes whose originals are gone, at lines ${lines}`;
  const advice = differences.some(({ kind }) => kind === 'gone') ? ` To remove or keep it, run ${REFRESH}.` : '';
  return [`${name} has ${remarks}. That text is included.${advice}`];
}

function omittedWarning({ name, omitted }: DocumentReview): string[] {
  if (omitted.length === 0) return [];
  return [`${privateCopiesText(name, omitted)} That text is omitted. To remove or keep it, run ${REFRESH}.`];
}

function undecidedWarning(document: string, differences: readonly Difference[]): string[] {
  const notesOf = (isUnchecked: boolean): Remark[] =>
    differences.flatMap((each) => (each.kind === 'note' && each.isUnchecked === isUnchecked ? each.status.remark : []));
  const missing = new Set([
    ...notesOf(false),
    ...differences.flatMap((each) => (each.kind === 'unpictured' ? each.note : [])),
  ]);
  const unchecked = new Set(notesOf(true).filter((note) => !missing.has(note)));
  const sentences: string[] = [];
  if (missing.size > 0)
    sentences.push(
      `${document} lacks ${countText(missing.size, 'public note')}: ${byAuthor(missing)}. To decide, run ${REFRESH}.`,
    );
  // The export reads no recording, so it cannot tell which notes are on the part that a picture shows.
  if (unchecked.size > 0)
    sentences.push(
      `${document} shows a part of a recording, and does not include ${countText(unchecked.size, 'public note')} on that recording: ${byAuthor(unchecked)}. ` +
        `${REFRESH} offers only the notes on that part.`,
    );
  return sentences.length === 0 ? [] : [sentences.join(' ')];
}

/** A folder, a link and a block show the notes files, also for a remark that was deleted from the document. */
function notesFileDisclosure(reviews: readonly DocumentReview[], titles: ReadonlyMap<string, string>): string[] {
  const shown = reviews.flatMap(({ name, abridgedRuns }) =>
    [...abridgedRuns].flatMap((run) => (titles.has(run) ? { name, title: titles.get(run)! } : [])),
  );
  if (shown.length === 0) return [];
  const documents = new Set(shown.map(({ name }) => name));
  const pages = new Set(shown.map(({ title }) => `“${title}”`));
  const parts = [
    `The export can include notes that are deleted, edited or missing in ${[...documents].join(', ')},`,
    `because the notes files of the same run are shown on ${pages.size === 1 ? 'page' : 'the pages'} ${[...pages].join(', ')}.`,
    'To omit a note, delete it from its notes file.',
  ];
  return [parts.join(' ')];
}

/** Resolves to the title of one such page, by the workspace key of its run. */
async function pagesWithNotesFiles(list: PageList): Promise<Map<string, string>> {
  const workspace = (await list.environment.workspace!())!;
  const titles = new Map<string, string>();
  for (const { id, title } of list.pages) {
    const address = list.sources.get(id);
    if (address !== undefined && !list.insertedPages.has(id)) titles.set(await workspace.keyOf(address), title);
  }
  return titles;
}

function byAuthor(notes: ReadonlySet<Remark>): string {
  const counts = new Map<string | undefined, number>();
  for (const { author } of notes) counts.set(author, (counts.get(author) ?? 0) + 1);
  return Array.from(counts, ([author, count]) => `${count} ${author ? `by ${author}` : 'unsigned'}`).join(', ');
}
