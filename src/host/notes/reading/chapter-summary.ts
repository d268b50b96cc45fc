/** Builds a chapter's summary from its lessons and the notes in the workspace. */
import { bylineOf } from '../../../base/wording/byline';
import { pathSectionOf, sectionTitle } from '../../../notes/book/path-sections';
import { CHAPTERS, chapterName } from '../../../notes/course/chapters';
import { shortNameOf } from '../../../notes/course/contents';
import { lessonTextOf } from '../../../notes/course/lessons';
import { markdownBlocks } from '../../../notes/markdown/note-blocks';
import { pathOf } from '../../../notes/course/paths';
import { SUMMARIES } from '../../../notes/course/summaries';
import { cardHtml, noteBodyHtml } from '../../../player/html/note-html';
import type { LessonRule, ReaderSummary, ScenarioNotes } from '../../../player/summary';
import { scenarioIdOf } from '../../bundled-files';
import type { Host } from '../../host';
import { bookEdition } from '../../settings';
import { groupNotes } from '../lists/note-groups';
import type { RunGroup } from '../lists/note-groups';
import { ownNotes } from '../lists/own-notes';

export async function summaryOf(host: Host, chapter: string): Promise<ReaderSummary> {
  const gallery = await host.gallery();
  const path = pathOf(gallery, chapter);
  const next = chapterAfter(chapter);
  return {
    tables: SUMMARIES.get(chapter)!,
    notes: (await annotatedRunsOf(host, chapter)).map(scenarioNotes),
    rules: path.map(({ id }) => ruleOf(chapter, id)),
    next: next && chapterName(next, bookEdition())[1],
  };
}

function ruleOf(chapter: string, id: string): LessonRule {
  const { name, ending } = lessonTextOf(id)!;
  return { id, name, section: sectionTitle(pathSectionOf(chapter, id)!, bookEdition()), rule: ending.rule };
}

export function chapterAfter(chapter: string): string | undefined {
  const chapters = [...CHAPTERS.keys()];
  return chapters[chapters.indexOf(chapter) + 1];
}

/** The summary is not exported, so it includes the notes that git ignores, as *My Notes* does. */
export async function annotatedRunsOf(host: Host, chapter: string): Promise<RunGroup[]> {
  const gallery = await host.gallery();
  const path = pathOf(gallery, chapter);
  const written = (await ownNotes(host)).filter(({ isOwn }) => isOwn);
  return (await groupNotes(gallery, written))
    .filter((group) => group.chapter === chapter || path.some(({ id }) => id === scenarioIdOf(group.run)))
    .flatMap((group) => [group, ...group.variants])
    .filter(({ notes }) => notes.length > 0);
}

function scenarioNotes({ run, title, notes }: RunGroup): ScenarioNotes {
  const cards = notes.map(({ text, author, date, isPrivate }) =>
    cardHtml(bylineOf({ author, isPrivate, isInNotesFile: true })!, date, noteBodyHtml(text, markdownBlocks(text))),
  );
  return { id: run.toString(), name: shortNameOf(scenarioIdOf(run) ?? '') ?? title, html: cards.join('') };
}
