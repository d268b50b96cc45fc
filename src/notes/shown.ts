/** Cross-references for the notes panel: the scenarios of each section, and the sections about a scenario. */
import type { NotePage, PageSection, SectionAbout } from '../rpc/messages';
import type { Gallery, GalleryNote, GalleryScenario } from './gallery';
import { stateOf } from './progress';
import type { Progress } from './progress';

/** Returns the sections of a page that have scenarios. `currentId` is the id of the open scenario, or ''. */
export function pageSections(
  note: GalleryNote,
  scenarios: readonly GalleryScenario[],
  progress: Progress,
  currentId: string,
): PageSection[] {
  return note.sections.flatMap((section) => {
    const sectionScenarios = section.scenarios.flatMap((id) => scenarios.find((each) => each.id === id) ?? []);
    if (sectionScenarios.length === 0) return [];
    return [
      {
        anchor: section.anchor,
        scenarios: sectionScenarios.map(({ id, path, title }) => ({
          href: hrefTo(path),
          title,
          progress: stateOf(progress, id),
          here: id === currentId,
        })),
      },
    ];
  });
}

/** Adds the section scenarios and the user's answers to a page. */
export function pageWithProgress(
  page: NotePage,
  { notes, scenarios }: Gallery,
  progress: Progress,
  currentId: string,
): NotePage {
  const note = notes.find((each) => each.page === page.page);
  const questionIds = new Set(note?.sections.flatMap(({ questions }) => questions));
  return {
    ...page,
    sections: note === undefined ? [] : pageSections(note, scenarios, progress, currentId),
    answers: Object.fromEntries(Object.entries(progress.answered).filter(([question]) => questionIds.has(question))),
  };
}

/** Maximum number of sections returned. A user's scenario covers whole rows, so many sections can match. */
const MAX_SECTIONS = 12;

/**
 * Returns the sections that link to a bundled scenario or that it references. For any other scenario, returns the
 * sections that share a row with it.
 */
export function sectionsAbout(
  { notes }: Pick<Gallery, 'notes'>,
  id: string | undefined,
  covers: readonly string[],
): SectionAbout[] {
  const matches = (section: GalleryNote['sections'][number]): boolean =>
    id === undefined ? section.rows.some((row) => covers.includes(row)) : section.scenarios.includes(id);
  return notes
    .flatMap(({ page, title: pageTitle, sections }) =>
      sections.filter(matches).map(({ anchor, title }) => ({ see: `${page}#${anchor}`, title, of: pageTitle })),
    )
    .slice(0, MAX_SECTIONS);
}

/** Returns the link from a chapter page to a bundled file: `../../scenarios/ch8/reply-lost.scenario.yaml`. */
function hrefTo(path: string): string {
  return path.replace(/^media\//, '../../');
}
