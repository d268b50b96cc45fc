/** Selects the lines inside the ring of the result. */
import { KIND, triggerOf } from '../../../trace/trace';
import { ringedEvent } from '../result/ring-event';
import { lookOfSentence, shownSentence } from '../result/sentence';
import type { TextFrame } from '../text-frame';
import { linesShowing } from './notes/margin-notes';
import { isLine, isMarker } from './statements';
import type { Arrow, Note, SequenceContent, Statement } from './statements';

type Line = Arrow | Note;

export function ringOf(frame: TextFrame, statements: readonly Statement[], isInView: boolean): SequenceContent['ring'] {
  const event = ringedEvent(frame);
  const all = statements.filter(isLine).filter((line) => !isMarker(line));
  const showing = linesShowing(frame, all, event);
  // A clock reading has the events of the note beside it.
  const results = showing.filter(
    (line) => line.is === 'arrow' || line.sign?.is !== 'reading' || line.sign.event === event,
  );
  const lines = results.length > 0 ? results : showing;
  if (lines.length === 0) return undefined;
  const look = lookOfSentence(shownSentence(frame.scene)!);
  if (!isInView) return { lines, look };
  const evidence = evidenceOf(frame, all, lines.at(-1)!, event);
  if (evidence !== undefined) return { lines: [evidence], look };
  // One box around distant lines would cross the lines between them.
  const isAdjacent = all.indexOf(lines.at(-1)!) - all.indexOf(lines[0]!) < showing.length;
  return { lines: isAdjacent ? lines : lines.slice(-1), look };
}

/** Returns the line that shows a violation better than the line at which it is detected, if there is one. */
function evidenceOf(
  { scene: { columns } }: TextFrame,
  all: readonly Line[],
  detected: Line,
  event: number,
): Line | undefined {
  if (columns.kind[event] !== KIND.violation) return undefined;
  if (detected.is === 'note') return queueBefore(all, detected);
  // A request that changes no value is harmless. Its response carries the wrong value.
  const isResponse = (line: Line): boolean =>
    line.is === 'arrow' &&
    line.isResponse &&
    line.to === detected.from &&
    triggerOf(columns, line.send!) === detected.events[0];
  return all.find(isResponse);
}

/** An overload is detected when a request leaves the queue. The note of that event has only the remaining length. */
function queueBefore(all: readonly Line[], detected: Note): Note | undefined {
  const previous = all[all.indexOf(detected) - 1];
  if (previous?.is !== 'note' || previous.lane !== detected.lane) return undefined;
  const isQueue =
    previous.lists?.some(({ change: { figure } }) => figure.is === 'boxes' && figure.queue === true) === true;
  const hasOnlyLength =
    detected.valueEvent !== undefined && detected.lists === undefined && detected.paragraphs.length === 1;
  return isQueue && hasOnlyLength ? previous : undefined;
}
