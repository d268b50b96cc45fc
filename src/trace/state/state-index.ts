/**
 * Returns any node's state at any step, in time that depends on the number of fields and not on the length of the
 * trace.
 *
 * The index lists the events that set each field of each node. The state at a step consists of the last entry of each
 * list up to that step. Nothing is replayed and no state is stored, so in a recorded trace only the few events that set
 * the current values are parsed again.
 */
import { KIND } from '../../kernel/event';
import type { Plain, PlainObject } from '../../base/plain';
import type { EventDetails } from '../../kernel/event';
import { createIntList } from '../../base/structures/int-list';
import type { IntList } from '../../base/structures/int-list';
import { followsModel } from '../origin';
import type { Trace } from '../trace';

export type NodeStatus = 'up' | 'paused' | 'crashed';

/** One node's state at a step, as the view shows it. */
interface StateAt {
  readonly id: string;
  /** The node's latest role, else its role in the header, else ''. */
  readonly role: string;
  readonly status: NodeStatus;
  readonly state: PlainObject;
  /** The fields that the event at this step set. */
  readonly changed: readonly string[];
}

export interface StateIndex {
  /** Number of events indexed so far. */
  readonly length: number;
  /** Indexes up to `maxEvents` new events. Returns true once the index is up to date. */
  update(maxEvents?: number): boolean;
  /** Returns the states of all nodes after event `step`; -1 means before the first event. */
  at(step: number): StateAt[];
  /** Returns the state of one node after event `step`. */
  nodeAt(node: number, step: number): StateAt;
  /** Returns the events that set or remove a field of a node, in order, or undefined if there are none. */
  writesOf(node: number, field: string): IntList | undefined;
  /** Returns the value of a node's field after event `step`. */
  valueAt(node: number, field: string, step: number): Plain | undefined;
  /** Returns a node's role after event `step`. */
  roleAt(node: number, step: number): string;
}

interface NodeHistory {
  readonly fields: Map<string, IntList>;
  readonly roles: IntList;
  /** Crashes, restarts, pauses and resumes. `statuses` holds the status after each. */
  readonly transitions: IntList;
  readonly statuses: NodeStatus[];
}

// Safe to cache, because events are immutable. An entry is collected with its trace.
const indexes = new WeakMap<Trace, StateIndex>();

/** Returns the shared index of a trace. */
export function statesOf(trace: Trace): StateIndex {
  let index = indexes.get(trace);
  if (index === undefined) indexes.set(trace, (index = createStateIndex(trace)));
  return index;
}

export function createStateIndex(trace: Trace): StateIndex {
  const histories: (NodeHistory | undefined)[] = [];
  let length = 0;

  return {
    get length() {
      return length;
    },
    update,
    at: (step) => trace.header.nodes.map((_, node) => nodeAt(node, step)),
    nodeAt,
    writesOf: (node, field) => histories[node]?.fields.get(field),
    valueAt(node, field, step) {
      const writes = histories[node]?.fields.get(field);
      const count = writes?.before(step + 1) ?? 0;
      if (count === 0) return undefined;
      const { set } = trace.detail(writes!.at(count - 1)) as EventDetails['state'];
      return Object.hasOwn(set, field) ? set[field] : undefined;
    },
    roleAt,
  };

  function update(maxEvents = Infinity): boolean {
    const stop = Math.min(trace.length, length + maxEvents);
    for (; length < stop; length++) {
      const kind = trace.kind[length]!;
      if (kind === KIND.state) onState(length);
      else if (kind === KIND.crash || kind === KIND.restart || kind === KIND.pause || kind === KIND.resume)
        onTransition(length, kind);
    }
    return length === trace.length;
  }

  function historyOf(node: number): NodeHistory {
    return (histories[node] ??= {
      fields: new Map(),
      roles: createIntList(),
      transitions: createIntList(),
      statuses: [],
    });
  }

  function onState(i: number): void {
    const { set, role } = trace.detail(i) as EventDetails['state'];
    const history = historyOf(trace.node[i]!);
    // The kernel's reset has the whole state, so it removes each other field. A recording may list only some fields.
    if (isStateReset(trace, i) && followsModel(trace.header))
      for (const [field, writes] of history.fields) if (!Object.hasOwn(set, field)) writes.push(i);
    for (const field of Object.keys(set)) {
      let writes = history.fields.get(field);
      if (writes === undefined) history.fields.set(field, (writes = createIntList()));
      writes.push(i);
    }
    if (role !== undefined) history.roles.push(i);
  }

  function onTransition(i: number, kind: number): void {
    const history = historyOf(trace.node[i]!);
    const previous = history.statuses[history.statuses.length - 1] ?? 'up';
    history.transitions.push(i);
    history.statuses.push(nextStatus(previous, kind));
  }

  function roleAt(node: number, step: number): string {
    const roles = histories[node]?.roles;
    const count = roles?.before(step + 1) ?? 0;
    const role = count === 0 ? undefined : (trace.detail(roles!.at(count - 1)) as EventDetails['state']).role;
    return role ?? trace.header.nodes[node]!.role ?? '';
  }

  function nodeAt(node: number, step: number): StateAt {
    const { id, role: firstRole } = trace.header.nodes[node]!;
    const history = histories[node];
    if (history === undefined) return { id, role: firstRole ?? '', status: 'up', state: {}, changed: [] };

    const details = new Map<number, PlainObject>();
    const setAt = (i: number): PlainObject => {
      let set = details.get(i);
      if (set === undefined) details.set(i, (set = (trace.detail(i) as EventDetails['state']).set));
      return set;
    };
    const state: { [field: string]: Plain } = {};
    const changed: string[] = [];
    for (const [field, writes] of history.fields) {
      const count = writes.before(step + 1);
      if (count === 0) continue;
      const i = writes.at(count - 1);
      if (!Object.hasOwn(setAt(i), field)) continue;
      assign(state, field, setAt(i)[field] ?? null);
      if (i === step) changed.push(field);
    }
    const transitions = history.transitions.before(step + 1);
    return {
      id,
      role: roleAt(node, step),
      status: transitions === 0 ? 'up' : history.statuses[transitions - 1]!,
      state,
      changed,
    };
  }
}

/** Whether event `i` is the reset of a node's state at a restart. The changes of its restart handler are not. */
export function isStateReset(trace: Trace, i: number): boolean {
  if (trace.kind[i] !== KIND.state || trace.cause[i] !== i - 1 || trace.kind[i - 1] !== KIND.restart) return false;
  return (trace.detail(i) as EventDetails['state']).role === trace.header.nodes[trace.node[i]!]!.role;
}

function nextStatus(previous: NodeStatus, kind: number): NodeStatus {
  if (kind === KIND.crash) return 'crashed';
  if (kind === KIND.restart) return 'up';
  // Pause and resume have no effect on a crashed node.
  if (previous === 'crashed') return 'crashed';
  return kind === KIND.pause ? 'paused' : 'up';
}

/** Sets a field of any name, including `__proto__`, which plain assignment would not create. */
function assign(state: { [field: string]: Plain }, field: string, value: Plain): void {
  Object.defineProperty(state, field, { value, enumerable: true, configurable: true, writable: true });
}
