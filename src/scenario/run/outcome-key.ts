/** The outcome of a run as a comparable value. */
import { KIND, nodeOf } from '../../trace/trace';
import type { EventDetails, Trace } from '../../trace/trace';

/**
 * Two runs have the same key if they violate the same invariants, their operations have the same results, and their
 * nodes decide the same values and end in the same roles.
 */
export function outcomeKey(trace: Trace): string {
  const facts: string[] = [];
  const roles = new Map<string, string>();
  for (let i = 0; i < trace.length; i++) {
    const [kind, node] = [trace.kind[i], nodeOf(trace, i)];
    if (kind === KIND.violation) facts.push((trace.detail(i) as EventDetails['violation']).invariant);
    else if (kind === KIND.decide)
      facts.push(JSON.stringify([node, (trace.detail(i) as EventDetails['decide']).value]));
    else if (kind === KIND.return) {
      const { f, status, result } = trace.detail(i) as EventDetails['return'];
      facts.push(JSON.stringify([node, f, status, result]));
    } else if (kind === KIND.state) {
      const { role } = trace.detail(i) as EventDetails['state'];
      if (role !== undefined) roles.set(node, role);
    }
  }
  return [...facts, ...[...roles].map(String)].sort().join('\n');
}
