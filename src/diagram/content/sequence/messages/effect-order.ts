/** Adds each operation's place in the linearization order to the line of its response, unless its point has a row. */
import type { TextFrame } from '../../text-frame';
import { linesShowing } from '../notes/margin-notes';
import { isLine } from '../statements';
import type { Statement } from '../statements';

export function withEffectOrder(frame: TextFrame, statements: readonly Statement[]): readonly Statement[] {
  const { placings, columns, seenBy } = frame.scene;
  if (placings === undefined || seenBy !== undefined) return statements;
  const lines = statements.filter(isLine);
  const texts = new Map<Statement | undefined, string>();
  const addText = (invoke: number, text: string): void => {
    const returned = columns.partner[invoke]!;
    const event = returned < 0 ? invoke : returned;
    if (frame.events.includes(event)) texts.set(linesShowing(frame, lines, event).at(-1), text);
  };
  const drawn = new Set(
    lines.flatMap((line) => (line.is === 'note' && line.sign?.is === 'point' ? line.sign.event : [])),
  );
  for (const [invoke, { number }] of placings.all)
    if (!drawn.has(invoke)) addText(invoke, `(linearization point ${number})`);
  if (placings.unplaced >= 0) addText(placings.unplaced, '✗ fits no order');
  return statements.map((statement) => {
    const text = texts.get(statement);
    return text !== undefined && isLine(statement)
      ? { ...statement, paragraphs: [...statement.paragraphs, text] }
      : statement;
  });
}
