/**
 * Adapts the user's rules to the kernel's invariants.
 *
 * The guest receives only the parts of the world that a rule has been seen to read. Most steps do not change these
 * parts, and many runs reach the same values, so most checks are answered from a cache.
 */
import type { Plain, PlainObject } from '../base/plain';
import type { Invariant, Monitor, NodeView, WorldView } from '../kernel/api/model';
import type { UserCodeView } from '../kernel/api/user-code';
import { linesOf } from './effects';
import { codeError, initialFields, nodeNamesOf, taggedAfterCrash } from './protocol';
import type { NodeMemory, Protocol } from './protocol';
import { isFailure } from './runner';
import type { Failure, NodeSnapshot, RulePhase, RuleResult } from './wire';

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

/** One rule, with the parts of the world that it has read so far. */
class Rule {
  private readonly roles: string[] = [];
  private readonly fields: string[] = [];
  private readsOperations = false;
  /** The key of the rule's memory in a world. That memory is stored as JSON. */
  private readonly key: string;
  /** The values that the last check saw. They are immutable, so they are compared by identity. */
  private inputs: unknown[] = [];
  /** The results of the last check. */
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
    if (this.hasNewInputs(view, memory)) this.check(view, memory);
    if (this.memory !== undefined && this.memory !== memory)
      view.ruleMemory = { ...view.ruleMemory, [this.key]: this.memory };
  }

  private check(view: WorldView, memory: string | undefined): void {
    const { protocol, phase, id, inputs } = this;
    // A check that fails leaves no result to reuse.
    this.inputs = [];
    for (;;) {
      const request = `["checkRule","${phase}",${JSON.stringify(id)},${JSON.stringify(view.params)},${this.worldJson(view, memory)}]`;
      const result = protocol.runner.requestJson(request) as RuleResult | Failure;
      if (isFailure(result)) throw codeError(protocol, result);
      if ('violation' in result) {
        this.violation = result.violation;
        this.memory = result.memory;
        this.inputs = inputs;
        return;
      }
      const { roles, fields, operations } = result.missing;
      this.roles.push(...new Set(roles));
      this.fields.push(...new Set(fields));
      this.readsOperations ||= operations;
      inputs.length = 0;
    }
  }

  /** Stores the current inputs, and returns whether they differ from those of the last check. */
  private hasNewInputs(view: WorldView, memory: string | undefined): boolean {
    const { inputs, protocol } = this;
    let count = 0;
    let isNew = protocol.diskRoles.length > 0 && this.roles.length > 0;
    const store = (input: unknown): void => {
      isNew ||= count >= inputs.length || inputs[count] !== input;
      inputs[count++] = input;
    };
    store(view.params);
    store(memory);
    store(this.readsOperations && operationsJson(view));
    for (const role of this.roles)
      for (const node of view.byRole(role)) {
        const state = node.state as PlainObject;
        const tagged = taggedFields(protocol, view, node);
        store(node.id);
        store(node.up);
        store(fieldCount(state));
        store(fieldCount(tagged));
        for (const field of this.fields) store(tagged[field] ?? state[field]);
      }
    if (count === inputs.length) return isNew;
    inputs.length = count;
    return true;
  }

  private worldJson(view: WorldView, memory: string | undefined): string {
    const roles = this.roles.map((role) => [role, view.byRole(role).map((node) => this.snapshotOf(view, node))]);
    const operations = this.readsOperations ? `,"operations":${operationsJson(view)}` : '';
    const stored = memory === undefined ? '' : `,"memory":${memory}`;
    return `{"roles":${JSON.stringify(Object.fromEntries(roles))}${operations}${stored}}`;
  }

  private snapshotOf(view: WorldView, node: NodeView): NodeSnapshot {
    const files = this.protocol.diskRoles.length > 0 ? Object.entries(node.files.visible) : [];
    const all = { ...(node.state as PlainObject), ...taggedFields(this.protocol, view, node) };
    const fields: Record<string, Plain> = {};
    const omitted: string[] = [];
    for (const field in all)
      if (this.fields.includes(field)) fields[field] = all[field]!;
      else if (!VIEW_MEMBERS.includes(field)) omitted.push(field);
    return {
      name: node.id,
      up: node.up,
      fields,
      omitted,
      files: Object.fromEntries(files.map(([file, sectors]) => [file, linesOf(sectors)])),
    };
  }
}

/** A node can gain a field that a rule did not find before, so the number of fields is an input too. */
function fieldCount(values: PlainObject): number {
  let count = 0;
  for (const _ in values) count++;
  return count;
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
      return detail === null ? undefined : { detail, events: [] };
    },
  }));
}
