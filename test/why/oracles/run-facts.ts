/** An oracle for the colour of a what-if. It reads only events, and shares no code with src/why/outcome. */
import type { WorldSpec } from '../../../src/kernel/api/spec';
import { runScenario } from '../../../src/scenario/run/run';
import { matches } from '../../../src/trace/match';
import { kindOf, nodeOf } from '../../../src/trace/trace';
import type { EventDetails, Trace } from '../../../src/trace/trace';
import type { Opened } from '../what-if-trials';

/** The results with which a fencing token or a serializable database rejects an operation. */
const REFUSAL = /Rejected|deadlock|serializable|aborted already|changed meanwhile/;

/** Counts the operations without a response, or with an error. */
export function errorCount(trace: Trace): number {
  const results = matches(trace, { kind: 'return' }).map((event) => trace.detail(event) as EventDetails['return']);
  const isRefused = results.some(({ result }) => REFUSAL.test(JSON.stringify(result ?? '')));
  const answered = results.filter(({ status }) => status === 'ok' || (status === 'fail' && isRefused));
  return matches(trace, { kind: 'invoke' }).length - answered.length;
}

/** Whether a client crashes before a response that it could still get after the end of the run. */
export function interruptsOperation(trace: Trace): boolean {
  const countOf = (kind: 'invoke' | 'return', crash: number): number =>
    matches(trace, { kind, node: nodeOf(trace, crash) }).filter((event) => event < crash).length;
  return matches(trace, { kind: 'crash' }).some((crash) => countOf('invoke', crash) > countOf('return', crash));
}

function endsWithLeader(trace: Trace): boolean {
  const roles = new Map<string, string>();
  for (let event = 0; event < trace.length; event++) {
    const { role } = trace.detail(event) as EventDetails['state'];
    if (kindOf(trace, event) === 'crash') roles.delete(nodeOf(trace, event));
    else if (kindOf(trace, event) === 'state' && role !== undefined) roles.set(nodeOf(trace, event), role);
  }
  return [...roles.values()].some((role) => role === 'leader' || role === 'primary');
}

/** Counts the servers that no permanent fault crashes or isolates. */
function hasRaftMajority({ model, nodes, faults }: WorldSpec): boolean {
  const lost = faults.flatMap((fault) => {
    if (fault.kind === 'crash') return 'restartUs' in fault ? [] : [fault.node];
    if (fault.kind !== 'partition' || 'untilUs' in fault || !('groups' in fault.cut)) return [];
    return fault.cut.groups.filter((group) => group.length === 1).flat();
  });
  const servers = nodes.filter(({ role }) => role === 'server');
  return model.id === 'raft' && 2 * servers.filter(({ id }) => !lost.includes(id)).length > servers.length;
}

/** Whether a client's entry is first decided by a server that has last replicated its log in a later term. */
function decidesInheritedEntry(trace: Trace): boolean {
  const firstDecisions = new Map<number, boolean>();
  for (const event of matches(trace, { kind: 'decide' })) {
    const { value } = trace.detail(event) as { value: { index: number; term: number; command: unknown } };
    const sends = matches(trace, { kind: 'send', type: 'AppendEntries', from: nodeOf(trace, event) });
    const last = sends.findLast((send) => send < event);
    if (last === undefined || firstDecisions.has(value.index)) continue;
    const { body } = trace.detail(last) as { body: { term: number } };
    firstDecisions.set(value.index, value.command !== null && body.term > value.term);
  }
  return [...firstDecisions.values()].includes(true);
}

function followsSlowBackend(trace: Trace): boolean {
  const [slow = Infinity] = matches(trace, { kind: 'deliver', type: 'PartDone', from: 'news' });
  return matches(trace, { kind: 'send', type: 'Response' }).every((event) => event > slow);
}

/** Names the work of a run that its verdict depends on. */
export function workOf({ draft: { scenario } }: Opened): string[] {
  const { trace } = runScenario(scenario);
  const notes = matches(trace, { kind: 'note' }).map((event) => trace.detail(event) as EventDetails['note']);
  const work = {
    'a leader': endsWithLeader(trace),
    'a majority of Raft servers': hasRaftMajority(scenario.world),
    'a page that is faster than the slow backend': scenario.world.model.id === 'fan-out' && !followsSlowBackend(trace),
    'a decision': matches(trace, { kind: 'decide' }).length > 0,
    'an entry that a new leader commits': scenario.world.model.id === 'raft' && decidesInheritedEntry(trace),
    'a suspicion by the φ detector': matches(trace, { kind: 'timer', name: 'phi' }).length > 0,
    'a primary that steps down': matches(trace, { kind: 'state', role: 'stepped down' }).length > 0,
    'all keys on a node':
      scenario.world.model.id === 'rebalancing' && matches(trace, { kind: 'lose', type: 'Keys' }).length === 0,
    'each triggered crash': notes.every(({ facts }) => facts?.unmet === undefined),
  };
  return Object.entries(work).flatMap(([name, isDone]) => (isDone ? name : []));
}

/** Whether a node writes a field of the story less often than in the original run. */
export function skipsStoryStep({ run: { trace } }: Opened, original: Opened): boolean {
  const fields = (trace.header.show?.says ?? []).flatMap(({ field, story }) => (story && field) || []);
  const count = (run: Trace, node: string, field: string): number =>
    matches(run, { kind: 'state', node }).filter(
      (event) => field in ((run.detail(event) as EventDetails['state']).set ?? {}),
    ).length;
  return trace.header.nodes.some(({ id }) =>
    fields.some((field) => count(trace, id, field) < count(original.run.trace, id, field)),
  );
}
