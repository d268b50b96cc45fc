/** What a verdict of `faultline check` rests on, and the histories that allow no verdict. */
import type { Plain } from '../../base/plain';
import type { CheckResult } from '../../check/check';
import { countText } from '../../base/wording/count';
import type { History, HistoryOperation } from '../../check/history';
import { TRANSACTION } from '../../check/isolation/transactions';
import { fromAndTo } from '../../check/specification';
import { FIELDS } from '../../trace/lines';
import { KIND, labelOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { reachesLimit } from '../../trace/run-limit';
import { EXIT, reportError } from '../output/io';
import type { ExitStatus, Io } from '../output/io';
import type { Run } from '../inputs/read-run';

const READ = /^(?:read|get)$/i;

/** Returns an error message if missing events could change the verdict, or if any verdict would be vacuous. */
export function noVerdictError({ displayPath, trace, source }: Run, history: History): string | undefined {
  // A run that stopped at a limit keeps its violation.
  const gaps = [...(reachesLimit(trace) ? [] : trace.holes), ...(source ? [] : findMisplacedResult(trace))];
  if (gaps.length > 0) return `no verdict on ${displayPath}: the history is incomplete. ${gaps.join(' ')}`;
  if (history.length === 0 || history.some(({ status }) => status === 'ok')) return undefined;
  const nothing = history.every(({ f }) => f === TRANSACTION) ? 'no transaction committed' : 'no operation succeeded';
  const failed = history.filter(({ status }) => status === 'fail').length;
  const unknown = history.length - failed;
  const counts = [failed > 0 ? `${failed} failed` : '', unknown > 0 ? `${unknown} with an unknown result` : ''];
  return `no verdict on ${displayPath}: ${nothing} (${counts.filter((text) => text !== '').join(', ')})`;
}

/** Reports that a history without a violation gets no verdict, because its run stopped at a limit. */
export function reportUnproven(io: Io, { displayPath, trace }: Run): ExitStatus {
  reportError(io, `no verdict on ${displayPath}: the history is incomplete. ${trace.holes.join(' ')}`);
  return EXIT.unfinished;
}

/** Returns the reader's notes, and how the checkers treat the updates that did not succeed. */
export function assumptionsOf({ notes }: Run, history: History): readonly string[] {
  // A model defines the effect of its operations, so a simulated run needs no assumptions.
  if (notes === undefined) return [];
  const updates = history.filter(({ f }) => !READ.test(f));
  const count = (wanted: string): number => updates.filter(({ status }) => status === wanted).length;
  const [failed, unknown] = [count('fail'), count('unknown')];
  return [
    ...notes,
    ...(failed > 0 ? [`The check assumes that ${countText(failed, 'failed operation')} had no effect.`] : []),
    ...(unknown > 0
      ? [`${countText(unknown, 'operation')} with an unknown result may or may not have taken effect.`]
      : []),
  ];
}

/** A read of a value that no operation writes suggests that the object started with that value. */
export function initialValueHint(result: CheckResult, history: History, initial: Plain | undefined): readonly string[] {
  if (result.verdict !== 'not-linearizable' || initial !== undefined) return [];
  const { f, result: value } = result.unplaced;
  if (!READ.test(f) || typeof value === 'object' || value === undefined) return [];
  if (history.some((operation) => mayWrite(operation, value))) return [];
  return [`No operation writes ${JSON.stringify(value)}. If that is the initial value, pass it with --initial.`];
}

function mayWrite({ f, value = null, client }: HistoryOperation, wanted: Plain): boolean {
  // The text after an append depends on the order of the earlier operations.
  if (f === 'append') return typeof wanted === 'string' && wanted !== '';
  if (f === 'cas') return fromAndTo(value)[1] === wanted;
  if (f === 'create') return (value ?? client) === wanted;
  return !READ.test(f) && value === wanted;
}

export function assumptionLines(assumptions: readonly string[]): readonly string[] {
  return assumptions.map((text) => `  notice: ${text}`);
}

/** Reports the first read that has no result but an unknown field, which may contain the result. */
function findMisplacedResult(trace: Trace): readonly string[] {
  for (let i = 0; i < trace.length; i++) {
    if (trace.kind[i] !== KIND.return || !/^(?:read|get|dequeue)$/i.test(labelOf(trace, i))) continue;
    const detail = trace.detail(i) as { readonly [field: string]: unknown };
    const other = Object.keys(detail).find((key) => !FIELDS.return.includes(key));
    if (
      other !== undefined &&
      detail['result'] === undefined &&
      detail['value'] === undefined &&
      detail['status'] === 'ok'
    ) {
      return [`Event ${i} has no \`result\`, but an unknown field \`${other}\`.`];
    }
  }
  return [];
}
