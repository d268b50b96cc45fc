/** The problems among the traces of a file, for the list above its diagram. */
import type { DocumentInfo } from '../../rpc/messages';
import { groupByProblem, listedProblem } from '../../span-analysis/lists/problem-groups';
import { explainedOf } from '../../trace/span-report/explained';
import type { Trace } from '../../trace/trace';
import { problemLabel } from './trace-items';

type TraceList = NonNullable<DocumentInfo['executions']>['traces'];

/** The search lists the others. */
const MAX_PROBLEMS = 30;
const lists = new WeakMap<Trace, TraceList>();

/** Returns undefined unless the trace is one of a file's span traces. */
export function traceListOf(trace: Trace): TraceList {
  const others = explainedOf(trace)?.others;
  if (others === undefined || lists.has(trace)) return lists.get(trace);
  const summaries = others.map(({ summary }) => summary);
  const problems = groupByProblem(summaries)
    .slice(0, MAX_PROBLEMS)
    .map(listedProblem)
    .map((listed) => ({
      label: problemLabel(listed),
      execution: summaries.findIndex(({ trace }) => trace === listed.worst.trace) + 1,
    }));
  const list = { total: summaries.length, problems };
  lists.set(trace, list);
  return list;
}
