/** Words what happens to a violation when the permanent faults end. The outcome, the sentence and Why share it. */
import { asSentence, listText, nodeText, withFullStop } from '../../trace/labels/wording';
import type { FaultEnd } from './faults-ended';

/** Example: `east lacks “eggs” while the partition lasts. It gets the write when the partition heals.` */
export function temporaryViolationText(violation: string, faultEnd: FaultEnd): string {
  // The model's words for the recovery continue its text, which is then a full clause.
  const hasOwnWords = faultEnd.recovery !== undefined && faultEnd.stillViolated.length === 0;
  if (!hasOwnWords) return `${withFullStop(violation)} ${faultEndText(faultEnd)}`;
  const { during, end } = faultWords(faultEnd);
  const lead = during === undefined ? violation : `${violation} while ${during}`;
  return `${lead}. ${asSentence(`${faultEnd.recovery} when ${end}`)}`;
}

/** Returns a full sentence that stands alone. */
export function faultEndText(faultEnd: FaultEnd): string {
  const { holdsAgain, stillViolated } = faultEnd;
  const { during, end } = faultWords(faultEnd);
  if (!holdsAgain) return `The violation remains even if ${end}.`;
  if (stillViolated.length > 0)
    return `This violation ends when ${end}, but that run violates ${listText(stillViolated)}.`;
  if (during === undefined) return `The protocol recovers when ${end}.`;
  return `The violation lasts only while ${during}: the protocol recovers when ${end}.`;
}

/** Example: `the partition heals`. */
export function faultEndClause(faultEnd: FaultEnd): string {
  return faultWords(faultEnd).end;
}

/**
 * Returns the clauses for the time of the faults, and for their end. Several faults have no `during`: all of them end
 * before the recovery, so the violation may need only one of them.
 */
function faultWords({ faults, laterFaults }: FaultEnd): { readonly during: string | undefined; readonly end: string } {
  const all = [...faults, ...laterFaults];
  const crashed = [...new Set(all.flatMap((fault) => (fault.kind === 'crash' ? [nodeText(fault.node)] : [])))];
  const paused = [...new Set(all.flatMap((fault) => (fault.kind === 'pause' ? [nodeText(fault.node)] : [])))];
  const partitions = all.filter(({ kind }) => kind === 'partition').length;
  const ends = [
    ...nodesClause(crashed, 'restart'),
    ...nodesClause(paused, 'resume'),
    ...(partitions === 0 ? [] : [partitions === 1 ? 'the partition heals' : 'the partitions heal']),
  ];
  const during = partitions === 0 ? `${crashed[0]} is down` : 'the partition lasts';
  return { during: crashed.length + paused.length + partitions === 1 ? during : undefined, end: listText(ends) };
}

function nodesClause(nodes: readonly string[], verb: string): string[] {
  return nodes.length === 0 ? [] : [`${listText(nodes)} ${verb}${nodes.length === 1 ? 's' : ''}`];
}
