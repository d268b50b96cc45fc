/** Adds the label of the result to the view's diagram. It is a note, so that the layout reserves its space. */
import { resultText } from '../../result/result-text';
import type { TextFrame } from '../../text-frame';
import { SENTENCE_SIGNS } from '../notes/margin-notes';
import { isMarker } from '../statements';
import type { Statement, Note, SequenceContent } from '../statements';

export function withResultLabel({ scene }: TextFrame, content: SequenceContent): SequenceContent {
  const { ring, statements } = content;
  if (ring === undefined) return content;
  const text = resultText(scene);
  if (text === '') return content;
  const last = ring.lines.at(-1)!;
  const label: Note = {
    is: 'note',
    isResult: true,
    lane: last.is === 'arrow' ? last.to : last.lane,
    at: last.at,
    events: last.events.slice(0, 1),
    paragraphs: [SENTENCE_SIGNS[ring.look] + text],
    partitions: last.partitions ?? [],
    ...(last.loop !== undefined && { loop: last.loop }),
  };
  let index = statements.indexOf(last) + 1;
  // The label must not extend a block that ends with its line.
  while (index < statements.length && endsBlockAt(statements[index]!, last.events)) index++;
  return {
    ...content,
    statements: statements.toSpliced(index, 0, label),
    ring: { ...ring, lines: [...ring.lines, label] },
  };
}

function endsBlockAt(statement: Statement, events: readonly number[]): boolean {
  if (statement.is !== 'note' || statement.sign?.is !== 'edge') return false;
  return isMarker(statement) && events.includes(statement.sign.trigger);
}
