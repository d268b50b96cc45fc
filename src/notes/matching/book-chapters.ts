/** Maps the chapters of the book to the folders of their scenarios. A chapter is its number in the first edition. */
import type { Edition } from '../../base/edition';

/** The folder with the scenarios of each chapter. Chapters 2 and 3 have none. */
const FOLDERS: { readonly [chapter: number]: string } = {
  1: 'ch1-4',
  4: 'ch1-4',
  5: 'ch5',
  6: 'ch6',
  7: 'ch7',
  8: 'ch8',
  9: 'ch9',
};
/** Many topics of chapter 9 have their scenarios in these folders of earlier chapters. */
const CONSENSUS = { chapter: 9, folders: ['ch8', 'ch7', 'ch5', 'ch1-4'] } as const;

/** Returns the folders that have a path through these chapters. */
export function pathFoldersOf(chapters: readonly number[]): string[] {
  return [...new Set(chapters.flatMap((chapter) => FOLDERS[chapter] ?? []))];
}

/** Returns the folders whose scenarios show topics of these chapters. */
export function topicFoldersOf(chapters: readonly number[]): string[] {
  return [...pathFoldersOf(chapters), ...(chapters.includes(CONSENSUS.chapter) ? CONSENSUS.folders : [])];
}

/** Returns the chapter that has this number in an edition. The second edition has two chapters in place of the first. */
export function chapterNumbered(number: number, edition: Edition): number {
  return edition === 'first' ? number : Math.max(1, number - 1);
}
