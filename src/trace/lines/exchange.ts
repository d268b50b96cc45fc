/**
 * An *exchange* of a story is a request, its reply, and the lines between them. An author moves them together, so the
 * exchange tells a line such as “ok” from its twins.
 */
import { extended, shortened } from './hashes';
import { DIGITS } from './line-id';
import type { Exchange } from './line-id';
import { hasTwin } from './short-lines';
import type { Lines } from './short-lines';

/** An identity has one digit for the length of each side. */
const MAX_SIDE_LINES = 35;

/** Returns the smallest exchange around a line that has a line without a twin. */
export function exchangeAround(lines: Lines, position: number): Exchange | undefined {
  const { replies, areRepliesGuessed } = lines.table;
  // A guess may detach a note, but must not move it.
  if (replies === undefined || areRepliesGuessed === true) return undefined;
  for (let before = 0; before <= Math.min(position, MAX_SIDE_LINES); before++) {
    const request = position - before;
    const after = replies[request]! - position;
    if (after < 0 || after > MAX_SIDE_LINES) continue;
    const unique = lines.keys.subarray(request, position + after + 1).findIndex((key) => !hasTwin(lines, key));
    if (unique < 0) continue;
    // A reply without a twin must not pass to a repetition of its request.
    const isEvidence = unique === before || hasTwin(lines, lines.keys[position]!);
    return isEvidence ? { before, after, hash: hashAround(lines, position, { before, after }) } : undefined;
  }
  return undefined;
}

/** Whether the lines around a line are those of an exchange. */
export function isInExchange(lines: Lines, line: number, exchange: Exchange): boolean {
  return line >= exchange.before && hashAround(lines, line, exchange) === exchange.hash;
}

function hashAround({ keys }: Lines, line: number, { before, after }: Omit<Exchange, 'hash'>): number {
  return shortened(keys.subarray(line - before, line + after + 1).reduce(extended, 0), DIGITS.long);
}
