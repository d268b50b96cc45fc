/** The runs of a workspace with their originals, chapters and numbers of notes. Keys are those of `Workspace`. */
import { countText } from '../../base/wording/count';
import type { Edition } from '../../base/edition';
import { memoize } from '../../base/structures/memoize';
import { baseName } from '../../base/files/relative-path';
import { CHAPTERS, chapterName } from '../../notes/course/chapters';
import type { Gallery } from '../../notes/course/gallery';
import { withoutCopies } from '../../notes/user/identical-notes';
import { BUNDLED_PREFIX } from '../../notes/user/notes-title';
import { findVariants, originalReferenceOf } from '../../notes/user/variants';
import type { Variants } from '../../notes/user/variants';
import { isInCopy } from './deck-files';
import type { Workspace, WorkspaceScenario } from '../environment';
import { chapterOfRun } from './run-chapter';
import type { WorkspaceRuns } from './run-chapter';
import { signedNotesOf } from './unpinned-notes';

/** The readers' notes of one file, without copies. They are listed under the first of the runs that show them. */
interface NoteGroup {
  readonly runs: readonly string[];
  readonly count: number;
}

export interface RunIndex {
  readonly variants: Variants;
  readonly annotated: ReadonlySet<string>;
  readonly noteGroups: readonly NoteGroup[];
  readonly chapterOf: (key: string) => string;
}

export function bundledKeyOf({ path }: { readonly path: string }): string {
  return path.replace('media/', BUNDLED_PREFIX);
}

export function indexRuns(workspace: Workspace, gallery: Gallery): RunIndex {
  const scenarios = withoutCopiedScenarios(workspace.scenarios);
  const references = scenarios.map(({ key, text }) => ({ address: key, reference: originalReferenceOf(text) }));
  const variants = findVariants(references, gallery.scenarios.map(bundledKeyOf), workspace.notesEvidence);
  const texts = new Map(scenarios.map(({ key, text }) => [key, text]));
  const source: WorkspaceRuns = {
    pathOf: workspace.pathOf,
    textOf: (key) => texts.get(key),
    originalOf: variants.originalOf,
  };

  const files = workspace.annotations.flatMap(({ notesFile, runs, notes }) =>
    runs.length > 0 ? { address: notesFile, runs, notes } : [],
  );
  const originals = withoutCopies(files, ({ runs }) => baseName(runs[0]!));
  const noteGroups = [
    ...originals.map(({ runs, notes }) => ({ runs, count: notes.length })),
    ...scenarios.map(({ key, text }) => ({ runs: [key], count: signedNotesOf(text).length })),
  ].filter(({ count }) => count > 0);
  return {
    variants,
    annotated: new Set([...files, ...noteGroups].flatMap(({ runs }) => runs)),
    noteGroups,
    chapterOf: memoize((key: string) => chapterOfRun(gallery, source, key)),
  };
}

/** Example: “3 more notes are elsewhere: 2 in Chapter 8, 1 on other runs.” */
export function notesElsewhere(
  { noteGroups, chapterOf }: RunIndex,
  included: ReadonlySet<string>,
  edition: Edition = 'first',
): string | undefined {
  const sumOf = (groups: readonly NoteGroup[]): number => groups.reduce((sum, { count }) => sum + count, 0);
  const others = noteGroups.filter(({ runs }) => !runs.some((run) => included.has(run)));
  const total = sumOf(others);
  if (total === 0) return undefined;
  const places = [...CHAPTERS.keys(), ''].flatMap((chapter) => {
    const count = sumOf(others.filter(({ runs }) => chapterOf(runs[0]!) === chapter));
    const place = chapter === '' ? 'on other runs' : `in ${chapterName(chapter, edition)[0]}`;
    return count === 0 ? [] : `${count} ${place}`;
  });
  return `${countText(total, 'more note')} ${total === 1 ? 'is' : 'are'} elsewhere: ${places.join(', ')}.`;
}

/** A site generator or a backup copies a variant with its notes. */
function withoutCopiedScenarios(scenarios: readonly WorkspaceScenario[]): WorkspaceScenario[] {
  const names = new Set(scenarios.filter(({ path }) => !isInCopy(path)).map(({ path }) => baseName(path)));
  return scenarios.filter(({ path }) => !isInCopy(path) || !names.has(baseName(path)));
}
