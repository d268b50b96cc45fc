/** Safety (§4.5.1), checked on the states of correct replicas and on the results that clients received. */
import type { Invariant, Monitor } from '../../../kernel/api/model';
import type { ReplicaState } from './state';

/** The event at which a replica committed a sequence number, by replica and sequence number. */
const commitEvents: Monitor<Map<string, number>> = {
  init: () => new Map(),
  onState(events, { node, set, event }) {
    const { committed = {} } = set as Partial<ReplicaState>;
    for (const seq of Object.keys(committed)) if (!events.has(`${node} ${seq}`)) events.set(`${node} ${seq}`, event);
  },
};

const agreement: Invariant = {
  id: 'agreement',
  summary: 'No two correct replicas commit different requests with the same sequence number.',
  failure: 'correct replicas commit conflicting requests',
  see: 'ch8/byzantine-faults#byzantine-quorums',
  when: 'always',
  check(view) {
    const firstCommits = new Map<string, { readonly node: string; readonly digest: string }>();
    for (const { id, state } of view.byRole('replica')) {
      const { lying, committed } = state as ReplicaState;
      if (lying) continue;
      for (const [seq, digest] of Object.entries(committed)) {
        const other = firstCommits.get(seq);
        if (other === undefined) firstCommits.set(seq, { node: id, digest });
        else if (other.digest !== digest) {
          return {
            detail: `${other.node} commits ${other.digest} with number ${seq}, ${id} commits ${digest}, and both are correct`,
            text: `${other.node} commits ${other.digest} with sequence number ${seq}, ${id} commits ${digest}, and both are correct`,
            events: [other.node, id].map((node) => view.observe(commitEvents).get(`${node} ${seq}`)!),
          };
        }
      }
    }
    return undefined;
  },
};

function isProperPrefix(prefix: readonly number[], list: readonly number[]): boolean {
  return prefix.length < list.length && prefix.every((value, i) => list[i] === value);
}

const oneOrder: Invariant = {
  id: 'one-order',
  summary: 'All results are prefixes of one list, and each result ends with the appended number.',
  failure: 'the results fit no single order',
  see: 'ch8/byzantine-faults#byzantine-quorums',
  when: 'always',
  check(view) {
    const results = view.operations.flatMap(({ status, result, args: { value }, invoke }) =>
      status === 'ok' ? [{ list: result as readonly number[], value, invoke }] : [],
    );
    results.sort((a, b) => a.list.length - b.list.length);
    for (const [i, { list, value, invoke }] of results.entries()) {
      if (list.at(-1) !== value)
        return { detail: `appending ${String(value)} gave [${list.join()}]`, events: [invoke] };
      const next = results[i + 1];
      if (next !== undefined && !isProperPrefix(list, next.list)) {
        return {
          detail: `one client was told [${list.join()}], another [${next.list.join()}]`,
          text: `one client received [${list.join()}], another [${next.list.join()}]`,
          events: [invoke, next.invoke],
        };
      }
    }
    return undefined;
  },
};

export const invariants: readonly Invariant[] = [agreement, oneOrder];
