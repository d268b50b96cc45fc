/** Words what happens to a violation when the permanent faults end. The outcome, the sentence and Why share it. */
import type { FaultSpec } from '../../kernel/api/spec';
import { asSentence, listText, nodeText, withFullStop } from '../../trace/labels/wording';
import type { FaultEnd } from './faults-ended';

/** Example: `east lacks “eggs” while the partition lasts. It gets the write when the partition heals.` */
export function temporaryViolationText(violation: string, faultEnd: FaultEnd): string {
  // The model's words for the recovery continue its text, which is then a full clause.
  const hasOwnWords = faultEnd.recovery !== undefined && faultEnd.stillViolated.length === 0;
  if (!hasOwnWords) return `${withFullStop(violation)} ${faultEndText(faultEnd)}`;
  const { during, end } = faultWords(faultEnd.faults);
  const lead = during === undefined ? violation : `${violation} while ${during}`;
  return `${lead}. ${asSentence(`${faultEnd.recovery} when ${end}`)}`;
}

/** Returns a full sentence that stands alone. */
export function faultEndText({ faults, holdsAgain, stillViolated }: FaultEnd): string {
  const { during, end } = faultWords(faults);
  if (!holdsAgain) return `The violation remains even if ${end}.`;
  if (stillViolated.length > 0)
    return `This violation ends when ${end}, but that run violates ${listText(stillViolated)}.`;
  if (during === undefined) return `The protocol recovers when ${end}.`;
  return `The violation lasts only while ${during}: the protocol recovers when ${end}.`;
}

/** Example: `the partition heals`. */
export function faultEndClause({ faults }: FaultEnd): string {
  return faultWords(faults).end;
}

/**
 * Returns the clauses for the time of the faults, and for their end. Several faults have no `during`: they were ended
 * together, so the violation may need only one of them.
 */
function faultWords(faults: readonly FaultSpec[]): { readonly during: string | undefined; readonly end: string } {
  const crashed = [...new Set(faults.flatMap((fault) => (fault.kind === 'crash' ? [nodeText(fault.node)] : [])))];
  const partitions = faults.filter(({ kind }) => kind === 'partition').length;
  const ends = [
    ...(crashed.length === 0 ? [] : [`${listText(crashed)} ${crashed.length === 1 ? 'restarts' : 'restart'}`]),
    ...(partitions === 0 ? [] : [partitions === 1 ? 'the partition heals' : 'the partitions heal']),
  ];
  const during = partitions === 0 ? `${crashed[0]} is down` : 'the partition lasts';
  return { during: crashed.length + partitions === 1 ? during : undefined, end: ends.join(' and ') };
}
