/** Finds the annotated runs that belong to a document, but have no picture in it. */
import { memoize } from '../../base/structures/memoize';
import type { Gallery } from '../../notes/course/gallery';
import { pathOf } from '../../notes/course/paths';
import { pathFoldersOf } from '../../notes/matching/book-chapters';
import { studyBlocks } from '../../notes/matching/study-blocks';
import type { LinkedPicture } from '../../notes/remarks/inserted-remarks';
import type { Place } from '../../notes/remarks/places';
import { bundledKeyOf } from '../runs/run-index';
import type { PicturedRun } from './pictured-runs';
import type { StoredNotes } from './stored-notes';

export interface UnpicturedRun {
  readonly run: string;
  /** The first run of its chain of variants. */
  readonly original: string;
  /** The picture that makes the run a part of the document. */
  readonly picture: LinkedPicture;
  /** Whether that picture shows the original or one of its variants. Otherwise, it is only in the same chapter. */
  readonly isRelated: boolean;
}

interface Document {
  /** The path from the workspace folder, which can name the chapter. */
  readonly path: string;
  readonly markdown: string;
  readonly places: readonly Place[];
  runOf(place: Place): PicturedRun | undefined;
}

/** Returns the variants of the pictured scenarios, and the lessons of each chapter with a picture, with their variants. */
export function unpicturedRuns(document: Document, stored: StoredNotes, gallery: Gallery): UnpicturedRun[] {
  const pictured = document.places.map((place) => ({ picture: place.pictures[0]!, key: document.runOf(place)?.key }));
  const blocksOf = memoize((markdown: string) => studyBlocks(markdown, document.path));
  /** Without a chapter in the headings or the path, a picture is in the chapter of its lesson. */
  const chaptersOf = memoize(({ picture, key }: (typeof pictured)[number]): string[] => {
    const { blocks, studyLineOf } = blocksOf(document.markdown);
    const block = blocks.findLast(({ line }) => line <= picture.line);
    const numbers = block === undefined ? [] : studyLineOf(block).place.chapters;
    if (numbers.length > 0) return pathFoldersOf(numbers);
    return key !== undefined && stored.lessonKeyOf(key) !== undefined ? [stored.chapterOf(key)] : [];
  });

  return stored.scenarios.flatMap((run) => {
    if (pictured.some(({ key }) => key === run)) return [];
    const original = stored.rootOf(run);
    const related = pictured.find(({ key }) => key !== undefined && stored.rootOf(key) === original);
    if (related !== undefined) return { run, original, picture: related.picture, isRelated: true };
    if (stored.lessonKeyOf(run) === undefined) return [];
    // A path can repeat a lesson of an earlier chapter.
    const isOnPath = (chapter: string): boolean => pathOf(gallery, chapter).map(bundledKeyOf).includes(original);
    const found =
      pictured.find((each) => chaptersOf(each).includes(stored.chapterOf(run))) ??
      pictured.find((each) => chaptersOf(each).some(isOnPath));
    return found === undefined ? [] : { run, original, picture: found.picture, isRelated: false };
  });
}
