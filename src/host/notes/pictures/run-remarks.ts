/** Collects the notes on a run that an insertion can offer. */
import type { Uri } from 'vscode';
import { addressOf } from '../../../notes/remarks/event-address';
import { quotedCaption } from '../../../notes/remarks/remark';
import type { Remark } from '../../../notes/remarks/remark';
import { isSameAuthor } from '../../../notes/user/notes-name';
import { pinReaderNotes, stepCaptions } from '../../../workspace/runs/reader-notes';
import type { PinnedNote } from '../../../rpc/messages';
import { hiddenLaneIds } from '../../../sharing/hidden-lanes';
import { relationTo, withoutOtherParts } from '../../../trace/file-parts';
import { explainedOf } from '../../../trace/span-report/explained';
import { shownEventCaption } from '../../../trace/story/shown-caption';
import { stepsOf } from '../../../why/steps';
import { sharedNotes } from '../../../notes/user/shared-notes';
import { configuredAuthor } from '../../documents/note-author';
import { notesFilesOfAll } from '../../documents/notes-files';
import { authorOf } from '../../documents/notes-target';
import { forgetIgnoreRules, withPrivateMarks } from '../../documents/private-notes';
import type { DrawnRun } from './drawn-run';
import { hasFile } from './source-consent';
import { remarkBody } from '../../../notes/markdown/inserted-quotes';

/** Resolves to the user's notes and the public notes of other members, in the order of their events. */
export async function remarksOn(run: DrawnRun, equalVariants: readonly Uri[] = []): Promise<Remark[]> {
  const { trace, notes, uri } = run;
  if (!hasFile(uri)) return [];
  forgetIgnoreRules();
  const files = await withPrivateMarks(await notesFilesOfAll([uri, ...equalVariants]));
  const pinned = files.flatMap((file) =>
    pinReaderNotes(file.notes, trace, notes).map((note) => ({
      ...note,
      isOwn: isSameAuthor(note.author ?? authorOf(file) ?? '', configuredAuthor()),
    })),
  );
  const offered = withoutOtherParts(pinned, trace)
    // A missing diagram may have been edited, but a missing trace id is another request. A note on a span belongs to
    // each diagram that has the span.
    .filter(({ part, event }) => event >= 0 || explainedOf(trace) === undefined || relationTo(trace, part) === 'own')
    .filter(({ text = '', event }) => remarkBody(text) !== '' && (event < 0 || run.includes(event)))
    .filter(({ isOwn, isPrivate }) => isOwn || !isPrivate);
  if (offered.length === 0) return [];
  const describe = createDescriber(run, pinned);
  return sharedNotes(offered, trace, run.shared)
    .toSorted((a, b) => a.event - b.event || (a.date ?? '').localeCompare(b.date ?? '', 'en'))
    .map((note) => ({ ...note, text: note.text!, address: addressOf(trace, note), ...describe(note) }));
}

function createDescriber(
  { source, trace, shared, notes }: DrawnRun,
  readers: readonly PinnedNote[],
): (note: PinnedNote) => Pick<Remark, 'location' | 'description'> {
  // The story includes each event with a note, so all readers' notes affect the numbers of its steps.
  const steps =
    source === 'scenario'
      ? stepsOf(
          trace,
          [...notes, ...readers].map(({ event }) => event),
        )
      : undefined;
  const captions = stepCaptions(trace, notes);
  return ({ event, until = event, lane, was }) => {
    if (lane !== undefined) {
      const location = hiddenLaneIds(shared).includes(lane) ? lane : `lane ${lane}`;
      return { location, description: location };
    }
    if (event < 0) return { location: 'whole run', description: was };
    const caption = quotedCaption(steps === undefined ? shownEventCaption(shared, event) : captions(event));
    if (steps === undefined) return { location: caption, description: `at ${caption}` };
    const [first, last] = [steps.stepOf(event), steps.stepOf(until)];
    return {
      location: `${last > first ? `steps ${first} to ${last}` : `step ${first}`}, ${caption}`,
      description: `at ${caption}`,
    };
  };
}
