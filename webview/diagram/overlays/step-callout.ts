/** Chooses the reader's note that the diagram shows at the current step. */
import { bylineOf } from '../../../src/base/wording/byline';
import type { Callout } from '../../../src/diagram/draw/callout';
import type { PinnedNote } from '../../../src/rpc/messages';
import { shownNotes } from '../../store/steps/stops';
import { knownEvents } from '../../store/steps/step-caption';
import type { Run, Store } from '../../store/store';
import { noteLine } from '../../ui/text/blocks-text';

interface StepCallout extends Callout {
  /** The note, unless its plain text omits something. */
  readonly wholeNote: PinnedNote | undefined;
}

const MAX_CHARS = 300;
/** Several lines, a link or an image. */
const RICH_TEXT = /\n|\[|:\/\//;

/** Of several notes, returns the first and counts the others. */
export function calloutOfStep(store: Store, run: Run): StepCallout | undefined {
  const [note, ...others] = shownNotes(store, run).filter(
    ({ event, isInNotesFile, text }) => event >= 0 && isInNotesFile && text,
  );
  if (note === undefined) return undefined;
  const { event, text = '' } = note;
  return {
    wholeNote: text.length <= MAX_CHARS && !RICH_TEXT.test(text.trim()) ? note : undefined,
    event: knownEvents(store, run).includes(event) ? event : store.step,
    text: noteLine(note, MAX_CHARS),
    byline: `${bylineOf(note) ?? 'Note'}${others.length === 0 ? '' : ` · ${others.length} more`}`,
  };
}
