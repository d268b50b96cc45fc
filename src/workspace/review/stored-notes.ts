/** The public notes of a workspace by run, without their events. Runs are the keys of `Workspace`. */
import { memoize } from '../../base/structures/memoize';
import { isScenarioFile } from '../../base/files/scenario-file';
import type { Gallery } from '../../notes/course/gallery';
import { remarkBody } from '../../notes/markdown/inserted-quotes';
import { checkMergeConflict } from '../../notes/markdown/merge-conflict';
import { addressOfLocation } from '../../notes/remarks/event-address';
import type { InsertedRemark } from '../../notes/remarks/inserted-remarks';
import type { PinnedRemark } from '../../notes/remarks/letters';
import type { Remark } from '../../notes/remarks/remark';
import { withoutCopies } from '../../notes/user/identical-notes';
import { defaultRunKey } from '../../notes/user/inserted-picture';
import type { ReaderNote } from '../../notes/user/notes-file';
import { mayName } from '../../notes/user/notes-owner';
import { BUNDLED_PREFIX } from '../../notes/user/notes-title';
import { splitPart } from '../../notes/user/part-heading';
import { tracesOfReference } from '../../trace/file-parts';
import type { Workspace } from '../environment';
import { indexRuns } from '../runs/run-index';

export interface StoredNotes {
  /** The scenarios that have public notes, and that may be published. */
  readonly scenarios: readonly string[];
  /** `reference` selects one trace, several requests or one diagram of a recording. */
  notesOn(run: string, reference?: unknown): readonly Remark[];
  /** Returns the notes on all runs that have the same original. */
  notesOnFamily(run: string): readonly Remark[];
  rootOf(run: string): string;
  chapterOf(run: string): string;
  /** Returns one key for a bundled scenario and its variants, which no rename changes. */
  lessonKeyOf(run: string): string | undefined;
  readonly hasNotesFiles: boolean;
  /** Whether the absence of a note proves that it was deleted. */
  isCompletelyRead(run: string): boolean;
  /** Throws an `ExportRefusal` if a notes file of the run has a merge conflict. */
  checkConflicts(run: string): void;
}

export function storedNotesOf(workspace: Workspace, gallery: Gallery): StoredNotes {
  const { annotations, notesFiles } = workspace;
  const { variants, chapterOf } = indexRuns(workspace, gallery);
  const { rootOf } = variants;
  const scenarioKeys = new Set(workspace.scenarios.map(({ key }) => key));
  const isKnownScenario = (run: string): boolean =>
    run.startsWith(BUNDLED_PREFIX) ? isScenarioFile(run) : scenarioKeys.has(run);
  const filesOf = (run: string): Workspace['annotations'] => annotations.filter(({ runs }) => runs.includes(run));
  const visibleNotesOn = memoize((run: string) =>
    withoutCopies(filesOf(run).map(({ notesFile, notes }) => ({ address: notesFile, notes })))
      .flatMap(({ notes }) => notes)
      .filter(({ text }) => remarkBody(text) !== '')
      .map((note) => ({ note, remark: remarkOf(note) })),
  );
  return {
    scenarios: [...new Set(annotations.flatMap(({ runs }) => runs.slice(0, 1)))].filter(isKnownScenario).sort(),
    notesOn: (run, reference) =>
      visibleNotesOn(run).flatMap(({ note, remark }) => (isInPart(note, reference) ? remark : [])),
    notesOnFamily: (run) =>
      annotations
        .filter(({ runs }) => runs.some((each) => rootOf(each) === rootOf(run)))
        .flatMap(({ notes }) => notes.map(remarkOf)),
    rootOf,
    chapterOf,
    hasNotesFiles: notesFiles.length > 0,
    lessonKeyOf: (run) => (rootOf(run).startsWith(BUNDLED_PREFIX) ? defaultRunKey(rootOf(run)) : undefined),
    isCompletelyRead: (run) =>
      notesFiles.length > 0 &&
      (isKnownScenario(run) || !isScenarioFile(run)) &&
      notesFiles.every(
        ({ key, runs, isComplete }) => isComplete || !(runs.includes(run) || mayName(key, undefined, run)),
      ),
    checkConflicts(run) {
      for (const { notesFile, source = '' } of filesOf(run)) checkMergeConflict(workspace.pathOf(notesFile), source);
    },
  };
}

export function unpinned(remarks: readonly InsertedRemark[]): PinnedRemark[] {
  return remarks.map((remark) => ({ ...remark, event: -1 }));
}

/** Decides from the stored trace IDs what `pinReaderNote` decides from the trace. */
function isInPart({ heading, place }: ReaderNote, reference: unknown): boolean {
  const { part } = splitPart(heading);
  if (part === undefined || part === reference) return true;
  if (typeof reference !== 'string') return false;
  const [written, shown] = [tracesOfReference(part), tracesOfReference(reference)];
  if (written.length < 2 && shown.length < 2) return false;
  const hasAllRequests = written.length > 0 && written.every((id) => shown.includes(id));
  // A note on a span is in every diagram that has the span. Any other note needs the same requests.
  if (place?.atSpan !== undefined) return hasAllRequests || shown.includes(place.atSpan.trace);
  return hasAllRequests && written.length === shown.length;
}

function remarkOf({ author, text, place }: ReaderNote): Remark {
  const address = place === undefined ? '' : addressOfLocation(place);
  return { author, text, isOwn: false, event: -1, address, location: '', description: undefined };
}
