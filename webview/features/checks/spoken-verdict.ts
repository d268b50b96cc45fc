/** The ticks and the verdict of the current step as text, for screen readers. */
import { describeQuorumRow, quorumChanges, quorumRowAt } from '../../../src/trace/quorums/quorum-changes';
import { eventsOfStep } from '../../store/steps/step-position';
import { showsResult } from '../../store/steps/stops';
import type { Run, Store } from '../../store/store';

/** Returns sentences to append to the announcement of a step, each after a full stop. */
export function votesAndVerdict(store: Store, run: Run): string {
  const { columns, sentence, seenBy, tracks } = run;
  const events = eventsOfStep(store).filter((event) => seenBy?.knows(event) !== false);
  const sentences = events.flatMap((event) => {
    const row = quorumRowAt(tracks.of(quorumChanges.id, columns.node[event]!), event);
    if (row === undefined || (seenBy !== undefined && row.isObserved === true)) return [];
    return describeQuorumRow(seenBy === undefined ? row : { ...row, overlap: undefined }) || [];
  });
  if (sentence !== undefined && events.includes(sentence.event) && showsResult(store, run))
    sentences.push(`Result: ${sentence.text}`);
  return sentences.map((sentence) => `. ${sentence}`).join('');
}
