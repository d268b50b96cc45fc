/**
 * Adapts the user's rules to the kernel's invariants.
 *
 * The guest receives only the parts of the world that a rule has been seen to read. Most steps do not change these
 * parts, and many runs reach the same values, so most checks are answered from a cache.
 */
import { deepEqual } from '../base/plain';
import type { Plain, PlainObject } from '../base/plain';
import type { Invariant, Monitor, NodeView, WorldView } from '../kernel/api/model';
import type { UserCodeView } from '../kernel/api/user-code';
import { KIND } from '../kernel/event';
import { linesOf } from './effects';
import { codeError, initialFields, nodeNamesOf, taggedAfterCrash } from './protocol';
import type { NodeMemory, Protocol } from './protocol';
import { isFailure } from './runner';
import { FIELD_SEPARATOR, TAG } from './wire';
import type { Failure, RulePhase, RuleResult } from './wire';

/** The max evidence from the fields of a node that a rule does not read. */
const OTHER_CHANGES = 2;

interface OperationLog {
  /** Number of starts and ends so far. Rules see this order and no times, so runs that differ in timing look equal. */
  count: number;
  readonly starts: number[];
  /** Each operation as JSON, and all of them; the latter is undefined after a change. */
  readonly entries: string[];
  json: string | undefined;
}

const OPERATIONS: Monitor<OperationLog> = {
  init: () => ({ count: 0, starts: [], entries: [], json: undefined }),
  onInvoke(log, { id, client, name, args }) {
    const start = (log.starts[id - 1] = log.count++);
    log.entries[id - 1] = JSON.stringify({ client, name, args, start });
    log.json = undefined;
  },
  onReturn(log, { operation: { id, client, name, args, status, result } }) {
    const start = log.starts[id - 1];
    log.entries[id - 1] = JSON.stringify({ client, name, args, status, result, start, end: log.count++ });
    log.json = undefined;
  },
};

function operationsJson(view: WorldView): string {
  const log = view.observe(OPERATIONS) as OperationLog;
  return (log.json ??= `[${log.entries.join()}]`);
}

/** Returns the tagged fields of a node. A node that is not running has its initial values, except in durable fields. */
function taggedFields(protocol: Protocol, view: WorldView, node: NodeView): PlainObject {
  const memory = node.memory as NodeMemory | undefined;
  if (node.up && memory !== undefined) return memory.tagged;
  const nodes = nodeNamesOf(protocol, (role) => view.byRole(role).map(({ id }) => id));
  const initial = initialFields(protocol, node.id, node.role, view.params, nodes).tagged;
  return memory === undefined ? initial : taggedAfterCrash(protocol, node.role, initial, memory);
}

/** Every view of a node has these members, so they are never reported as omitted. */
const VIEW_MEMBERS = ['name', 'up', 'files'];

/** The values are immutable, and several rules and many steps share each. */
const valueTexts = new WeakMap<object, string>();

function valueJson(value: Plain): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  let json = valueTexts.get(value);
  if (json === undefined) valueTexts.set(value, (json = JSON.stringify(value)));
  return json;
}

/** A `NodeSnapshot` as JSON, and the values from which it was made. */
interface CachedSnapshot {
  state: PlainObject;
  readonly up: boolean;
  readonly tagged: PlainObject | undefined;
  readonly json: string;
}

/** One rule, with the parts of the world that it has read so far. */
class Rule {
  private readonly roles: string[] = [];
  private readonly fields: string[] = [];
  private readsOperations = false;
  /** The key of the rule's memory in a world. That memory is stored as JSON. */
  private readonly key: string;
  /** The last snapshot of each node, by its name. */
  private readonly snapshots = new Map<string, CachedSnapshot>();
  /** The parts of the request of the last check, and its results. */
  private request: readonly string[] = [];
  private memory: string | undefined;
  violation: string | null = null;

  constructor(
    private readonly protocol: Protocol,
    private readonly phase: RulePhase,
    private readonly id: string,
  ) {
    this.key = `${phase} ${id}`;
  }

  update(view: UserCodeView): void {
    const memory = view.ruleMemory?.[this.key] as string | undefined;
    this.check(view, memory);
    if (this.memory !== undefined && this.memory !== memory)
      view.ruleMemory = { ...view.ruleMemory, [this.key]: this.memory };
  }

  /** Returns the last change of each field that the rule reads, and the current step if it has changed none of them. */
  evidence(view: WorldView): number[] {
    const { log } = view;
    const changes = this.roles.flatMap((role) => view.byRole(role)).flatMap((node) => this.lastChanges(view, node));
    if (changes.length === 0) return [];
    let last = log.length - 1;
    while (log.kind[last] === KIND.violation) last--;
    const isExplained = this.phase === 'atEnd' || changes.some((event) => log.t[event] === log.t[last]);
    return [...new Set(isExplained ? changes : [...changes, last])].sort((a, b) => a - b);
  }

  /** If a rule about the end reads only unchanged fields of a node, its other changes show what happened instead. */
  private lastChanges(view: WorldView, { id, role, state }: NodeView): number[] {
    const changesOf = (field: string): number[] =>
      view
        .changes(id, field)
        .slice(-OTHER_CHANGES)
        .filter((event) => view.log.cause[event]! >= 0);
    const read = this.fields.flatMap((field) => changesOf(field).slice(-1));
    if (read.length > 0 || this.phase === 'always') return read;
    const { hidden } = this.protocol.description.roles[role]!;
    const others = Object.keys(state)
      .filter((field) => !hidden.includes(field))
      .flatMap(changesOf);
    return [...new Set(others)].sort((a, b) => a - b).slice(-OTHER_CHANGES);
  }

  private check(view: WorldView, memory: string | undefined): void {
    const { protocol, phase, id } = this;
    for (;;) {
      const request = this.requestParts(view, memory);
      if (request.length === this.request.length && request.every((part, i) => part === this.request[i])) return;
      const json = `["checkRule","${phase}",${JSON.stringify(id)},${request.join('')}]`;
      const result = protocol.runner.requestJson(json) as RuleResult | Failure;
      if (isFailure(result)) throw codeError(protocol, result);
      if ('violation' in result) {
        this.violation = result.violation;
        this.memory = result.memory;
        this.request = request;
        return;
      }
      const { roles, fields, operations } = result.missing;
      this.roles.push(...new Set(roles));
      this.fields.push(...new Set(fields));
      this.readsOperations ||= operations;
      this.snapshots.clear();
    }
  }

  /** Returns the parameters and the `WorldSnapshot` as parts of JSON, most of which are the same after the next step. */
  private requestParts(view: WorldView, memory: string | undefined): string[] {
    const parts = [valueJson(view.params), ',{"roles":{'];
    this.roles.forEach((role, i) => {
      parts.push(i === 0 ? '"' : ',"', role, '":[');
      view.byRole(role).forEach((node, k) => parts.push(k === 0 ? '' : ',', this.snapshotJson(view, node)));
      parts.push(']');
    });
    parts.push('}');
    if (this.readsOperations) parts.push(',"operations":', operationsJson(view));
    if (memory !== undefined) parts.push(',"memory":', memory);
    parts.push('}');
    return parts;
  }

  /** A node can gain a field that the rule did not find before, so the names of all fields are compared too. */
  private looksEqual(a: PlainObject, b: PlainObject): boolean {
    return a === b || (this.fields.every((name) => a[name] === b[name]) && deepEqual(Object.keys(a), Object.keys(b)));
  }

  private snapshotJson(view: WorldView, node: NodeView): string {
    const { id, up } = node;
    const state = node.state as PlainObject;
    const tagged = (node.memory as NodeMemory | undefined)?.tagged;
    const hasDisk = this.protocol.diskRoles.length > 0;
    const last = hasDisk ? undefined : this.snapshots.get(id);
    if (last?.up === up && last.tagged === tagged && this.looksEqual(last.state, state)) {
      last.state = state;
      return last.json;
    }
    const exact = taggedFields(this.protocol, view, node);
    const all = Object.keys(exact).length === 0 ? state : { ...state, ...exact };
    let fields = '';
    const omitted: string[] = [];
    for (const field in all)
      if (this.fields.includes(field)) fields += `${JSON.stringify(field)}:${valueJson(all[field]!)},`;
      else if (!VIEW_MEMBERS.includes(field)) omitted.push(field);
    const files = hasDisk ? Object.entries(node.files.visible).map(([file, sectors]) => [file, linesOf(sectors)]) : [];
    const members = JSON.stringify({ name: id, up, files: Object.fromEntries(files) }).slice(1);
    const json = `[${JSON.stringify(omitted.join(FIELD_SEPARATOR))},{${fields}${members},${fields.includes(TAG)}]`;
    this.snapshots.set(id, { state, tagged, up, json });
    return json;
  }
}

export function invariantsOf(protocol: Protocol, phase: RulePhase): Invariant[] {
  const ids = protocol.description.rules[phase];
  const rules = ids.map((id) => new Rule(protocol, phase, id));
  return ids.map((id, index) => ({
    id,
    summary: id.replaceAll('-', ' '),
    when: phase === 'always' ? 'always' : 'end',
    check(view) {
      // The kernel checks the invariants in order. An error in any rule must precede the violations of this step.
      if (index === 0) for (const rule of rules) rule.update(view as UserCodeView);
      const detail = rules[index]!.violation;
      return detail === null ? undefined : { detail, events: rules[index]!.evidence(view) };
    },
  }));
}
