/** Describes a comparison in text: a single row, or the first difference with its cause. */
import { KIND } from '../../kernel/event';
import { eventCaption } from '../labels/caption';
import { formatTime } from '../../base/wording/time';
import { oneLine, plainText } from '../../base/wording/text';
import { nodeOf } from '../trace';
import type { Trace } from '../trace';
import { causeRow, changeOf } from './compare';
import type { RunComparison } from './compare';
import { fieldDifferences } from './content';
import type { FieldDifference } from './content';
import { causeOf } from './pairing';

/** Display names of the two runs. */
export interface RunNames {
  readonly left: string;
  readonly right: string;
}

const MAX_FIELDS = 8;
/** Maximum number of events searched for the one that replaced an event. */
const MAX_SIBLINGS = 1000;

/**
 * Lists the differing fields and times: `body.amount: 10 → 20; 12.000 ms → 15.000 ms`. Empty for a row in only one run.
 */
export function describeRowChange(comparison: RunComparison, row: number): string {
  const { left, right, ofLeft, ofRight } = comparison;
  const [i, j] = [ofLeft[row]!, ofRight[row]!];
  if (i < 0 || j < 0) return '';
  const parts = fieldDifferences(left, i, right, j, MAX_FIELDS + 1)
    .slice(0, MAX_FIELDS)
    .map(describeField);
  if (left.t[i] !== right.t[j] && isTimed(comparison))
    parts.push(`${formatTime(left.t[i]!)} → ${formatTime(right.t[j]!)}`);
  return parts.join('; ');
}

/** Describes the first difference in a few sentences; none if the runs are equal. */
export function describeFirstDifference(comparison: RunComparison, names: RunNames): readonly string[] {
  const { first } = comparison;
  if (first < 0) return [];
  const { left, right, ofLeft, ofRight } = comparison;
  const [i, j] = [ofLeft[first]!, ofRight[first]!];
  const sentences: string[] = [];
  switch (changeOf(comparison, first)) {
    case 'left':
    case 'right': {
      const [trace, event, runName, otherName] =
        i >= 0 ? ([left, i, names.left, names.right] as const) : ([right, j, names.right, names.left] as const);
      sentences.push(`Only in ${runName}: ${eventCaption(trace, event)}${timeSuffix(trace, event)}.`);
      const replacement = replacementOf(comparison, first);
      if (replacement >= 0)
        sentences.push(
          `In ${otherName} instead: ${eventCaption(i >= 0 ? right : left, replacement)}${timeSuffix(i >= 0 ? right : left, replacement)}.`,
        );
      break;
    }
    case 'later':
    case 'earlier': {
      const shift = right.t[j]! - left.t[i]!;
      sentences.push(
        `${formatTime(Math.abs(shift))} ${shift > 0 ? 'later' : 'earlier'} in ${names.right}: ${eventCaption(left, i)}${timeSuffix(left, i)}.`,
      );
      break;
    }
    default:
      sentences.push(
        // A caption omits most fields, so it may not show the difference.
        eventCaption(left, i) === eventCaption(right, j)
          ? `Different: ${eventCaption(left, i)}${timeSuffix(left, i)}, with ${describeRowChange(comparison, first)}.`
          : `Different: ${eventCaption(left, i)}${timeSuffix(left, i)} in ${names.left}; ${eventCaption(right, j)}${timeSuffix(right, j)} in ${names.right}.`,
      );
  }
  const cause = causeRow(comparison, first);
  if (cause >= 0) {
    const causeEvent = ofLeft[cause]!;
    sentences.push(
      `The last event both runs share before it: ${eventCaption(left, causeEvent)}${timeSuffix(left, causeEvent)}.`,
    );
  } else sentences.push('Nothing in the run caused it. It follows from the setup.');
  return sentences;
}

/**
 * Returns the event of the other run that replaces an event found in only one run, or -1. It is an unpaired effect of
 * the same cause: the fate of the same message, or else an event on the same node.
 */
export function replacementOf(comparison: RunComparison, row: number): number {
  const { left, right, ofLeft, ofRight, rowOfLeft, rowOfRight } = comparison;
  const isLeft = ofLeft[row]! >= 0;
  const [trace, event, other, rows] = isLeft
    ? ([left, ofLeft[row]!, right, rowOfRight] as const)
    : ([right, ofRight[row]!, left, rowOfLeft] as const);
  const cause = causeRow(comparison, row);
  const otherCause = cause < 0 ? -1 : (isLeft ? ofRight : ofLeft)[cause]!;
  if (otherCause < 0) return -1;
  const counterparts = isLeft ? ofLeft : ofRight;
  let scanned = 0;
  let replacement = -1;
  for (let e = otherCause + 1; e < other.length && scanned < MAX_SIBLINGS; e++) {
    if (causeOf(other, e) !== otherCause) {
      // The end of a message may come much later, whereas a handler's other effects are adjacent.
      if (other.kind[otherCause] !== KIND.send) scanned++;
      continue;
    }
    scanned++;
    if (counterparts[rows[e]!]! >= 0) continue;
    if (other.kind[otherCause] === KIND.send) return e;
    if (replacement < 0 && nodeOf(other, e) === nodeOf(trace, event)) replacement = e;
  }
  return replacement;
}

export function isTimed({ left, right }: RunComparison): boolean {
  return left.header.timed !== false && right.header.timed !== false;
}

function timeSuffix(trace: Trace, i: number): string {
  return trace.header.timed === false ? '' : ` (${formatTime(trace.t[i]!)})`;
}

function describeField({ path, left, right }: FieldDifference): string {
  const text = (value: FieldDifference['left']): string => (value === undefined ? 'absent' : plainText(value, 60));
  return oneLine(`${path}: ${text(left)} → ${text(right)}`);
}
