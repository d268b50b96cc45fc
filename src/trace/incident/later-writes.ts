/**
 * A consumer can overtake the writes that its producer makes after the publish. The fold of such a write is on the arrow
 * that started its handler, and would suggest that it precedes the publish.
 */
import { SPAN_FLAG } from '../span-report/explanation';
import { hasFlag } from './rows';
import type { Row, Rows } from './rows';

const CHANGES_DATA = SPAN_FLAG.writes | SPAN_FLAG.commits | SPAN_FLAG.rollsBack;

/** Returns the writes of the handlers above the drawn publishes that end after one of those publishes starts. */
export function writesAfterPublishes({ explanation: { spans }, foreign }: Rows, drawn: readonly Row[]): Row[] {
  const firstPublishUs = new Map<Row, number>();
  for (const publish of drawn.filter(({ call }) => call?.kind === 'publish'))
    for (let at = publish.parent; at !== undefined; at = at.parent)
      firstPublishUs.set(at, Math.min(firstPublishUs.get(at) ?? Infinity, spans.start[publish.span]!));
  const isWrite = (row: Row): boolean =>
    row.call?.kind === 'call' && hasFlag(spans, row, CHANGES_DATA) && !foreign.has(row);
  return [...firstPublishUs].flatMap(([{ children, handler }, us]) =>
    handler < 0 ? [] : children.filter((row) => isWrite(row) && spans.end[row.span]! > us),
  );
}
