/** Chooses the reader's note that the diagram shows at the current step. */
import { bylineOf } from '../../../src/base/byline';
import { truncatedLine } from '../../../src/base/text';
import type { Callout } from '../../../src/diagram/draw/callout';
import { notesOfStep } from '../../store/steps/step-notes';
import { knownEvents } from '../../store/steps/step-caption';
import type { Run, Store } from '../../store/store';
import { blocksText } from '../../ui/blocks-text';

const MAX_CHARS = 300;

/** Of several notes, returns the first and counts the others. */
export function calloutOfStep(store: Store, run: Run): Callout | undefined {
  const [note, ...others] = notesOfStep(store, run).filter(({ isInNotesFile, text }) => isInNotesFile && text);
  if (note === undefined) return undefined;
  const { event, blocks, text = '' } = note;
  return {
    event: knownEvents(store, run).includes(event) ? event : store.step,
    text: truncatedLine(blocks === undefined ? text : blocksText(blocks), MAX_CHARS),
    byline: `${bylineOf(note) ?? 'Note'}${others.length === 0 ? '' : ` · ${others.length} more`}`,
  };
}
