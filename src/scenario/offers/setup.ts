/** The part of a scenario that decides which changes are possible. It is plain data, so the player needs no model. */
import type { Plain, PlainObject } from '../../base/plain';
import { truncatedLine } from '../../base/wording/text';
import { formatTime } from '../../base/wording/time';
import type { Model, ParamSpec } from '../../kernel/api/model';
import type { FaultSpec, WorkloadItem, WorldSpec } from '../../kernel/api/spec';
import { dependsOnRead } from '../../kernel/dependent-operations';
import { constantArguments, usedArguments } from '../edit/used-arguments';
import { taskFaultsOf } from '../tasks';

export interface ChangeSetup extends Pick<WorldSpec, 'faults' | 'starts' | 'untilUs'> {
  /** The longest lease, or 0. A lease can expire without a timer. */
  readonly leaseUs: number;
  readonly operations: readonly OfferedOperation[];
  /** The workload items that wait for the result of their client's last read. */
  readonly dependentItems: readonly Pick<WorkloadItem, 'client' | 'atUs'>[];
  /** The operations that count as such a read. */
  readonly reads: readonly string[];
  /** The pauses and delays of the lesson's task, whose durations the menu adopts. */
  readonly taskFaults?: readonly FaultSpec[];
}

interface Call {
  readonly op: string;
  readonly args: PlainObject;
}

interface OfferedOperation extends Call {
  readonly client: string;
  readonly label: string;
}

const MAX_OPERATIONS = 3;
const MAX_LABEL_CHARS = 48;
const READS: readonly string[] = ['read', 'get'];
const KEYS: readonly string[] = ['key', 'keys', 'where'];
/** In a model with `commit`, any other operation is a part of a transaction. */
const SELF_CONTAINED: readonly string[] = [...READS, 'txn', 'report'];
/** The arguments whose values need no name in a label. */
const UNNAMED = /^(keys?|where|values?|text|says|amount|steps|who|service|term|note|user|column|mode)$/;
const QUOTED = /^(value|text|says)$/;

export function changeSetupOf(world: WorldSpec): ChangeSetup {
  const { faults, starts, nodes, untilUs, model, params, workload } = world;
  const leases = Object.keys(params).filter(
    (name) => name.startsWith('lease') && model.params[name]?.type === 'duration',
  );
  const leaseUs = Math.max(0, ...leases.map((name) => params[name] as number));
  return {
    faults,
    untilUs,
    leaseUs,
    taskFaults: taskFaultsOf(world),
    ...(starts && { starts }),
    operations: nodes.flatMap((node) => operationsOf(world, node)),
    dependentItems: workload.filter(dependsOnRead).map(({ client, atUs }) => ({ client, atUs })),
    reads: Object.keys(model.operations).filter((name) => model.operations[name]!.returnsRows),
  };
}

/** Returns one call of each operation first, beginning with the reads, and then calls with other arguments. */
function operationsOf(world: WorldSpec, { id: client, role }: WorldSpec['nodes'][number]): OfferedOperation[] {
  const { model, workload } = world;
  const names = operationNames(model, role);
  const own = workload.filter((item) => item.client === client && names.includes(item.op));
  const used = own.length > 0 ? own : workload.filter(({ op }) => names.includes(op));
  const ops = new Set([...READS.filter((op) => names.includes(op) && hasKey(world, op)), ...used.map(({ op }) => op)]);
  const calls: Call[] = [
    ...[...ops].map((op) => ({ op, args: usedArguments(world, client, op) })),
    ...own.map((item) => ({ op: item.op, args: constantArguments(item) })),
  ];
  const distinct = new Map(calls.map((call) => [callText(model, call), call]));
  return [...distinct].slice(0, MAX_OPERATIONS).map(([text, { op, args }]) => ({
    client,
    op,
    args: Object.fromEntries(
      Object.entries(args).filter(([name, value]) => value !== model.operations[op]!.args[name]?.default),
    ),
    label: truncatedLine(text, MAX_LABEL_CHARS),
  }));
}

/** The default key of a model may not exist in a scenario. */
function hasKey({ model, workload }: WorldSpec, op: string): boolean {
  const keys = Object.keys(model.operations[op]!.args).filter((name) => KEYS.includes(name));
  return keys.every((name) => workload.some(({ args }) => name in args));
}

function operationNames({ operations }: Model, role: string): string[] {
  return Object.entries(operations)
    .filter(([, spec]) => spec.role === role || spec.otherRoles?.includes(role))
    .map(([name]) => name)
    .filter((name) => !Object.hasOwn(operations, 'commit') || SELF_CONTAINED.includes(name));
}

/** `put dinner “soup”`, `transfer from alice to bob 30` */
function callText({ operations }: Model, { op, args }: Call): string {
  const words = Object.entries(args).map(([name, value]) => argumentText(name, value, operations[op]!.args[name]));
  return [op, ...words.filter((word) => word !== '')].join(' ');
}

function argumentText(name: string, value: Plain, spec: ParamSpec | undefined): string {
  const isOption = spec?.type === 'boolean' || spec?.type === 'duration';
  if (value === '' || (isOption && value === spec.default)) return '';
  if (typeof value === 'string' && QUOTED.test(name)) return `“${value}”`;
  const plain = typeof value === 'string' ? value : JSON.stringify(value);
  if (name === 'where' && plain.startsWith('=')) return `where value ${plain}`;
  const text = spec?.type === 'duration' ? formatTime(value as number) : plain;
  return UNNAMED.test(name) ? text : `${name} ${text}`;
}
