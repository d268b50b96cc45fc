/** A loaded protocol, and what a world stores about each of its nodes. */
import type { PlainObject } from '../base/plain';
import type { CodeLocation, CodeProblem, LoopActivity } from '../kernel/api/user-code';
import { CodeError } from '../kernel/user-code';
import { fieldsOf, pick } from './fields';
import type { Fields } from './fields';
import { isFailure } from './runner';
import type { CodeRunner, History } from './runner';
import type { Description, Failure, NodeNames, Position } from './wire';

export interface Protocol {
  readonly description: Description;
  readonly runner: CodeRunner;
  /** Whether the code uses `random`. If not, runs with different seeds can share a history. */
  readonly usesRandom: boolean;
  /** The roles that are shown with a disk. */
  readonly diskRoles: readonly string[];
  /** The likely mistakes in the declaration of each role. */
  readonly warnings: Map<string, CodeProblem>;
  locate(position: Position): CodeLocation;
}

/** The value of `ctx.memory`. It is immutable, because clones of a world share it. */
export interface NodeMemory extends LoopActivity {
  readonly history: History | undefined;
  readonly incarnation: number;
  /** The kernel's id of each running timer, with the id of its wait. */
  readonly timers: readonly (readonly [wait: number, timer: number])[];
  /** See `Fields.tagged`. */
  readonly tagged: PlainObject;
}

export function codeError({ locate }: Protocol, [, position, message, exhausted, exceedsLimit]: Failure): CodeError {
  return new CodeError({
    message,
    location: locate(position),
    ...(exhausted && { exhausted }),
    ...(exceedsLimit && { exceedsLimit }),
  });
}

export function nodeNamesOf({ description }: Protocol, namesOf: (role: string) => readonly string[]): NodeNames {
  return Object.fromEntries(Object.keys(description.roles).map((role) => [role, namesOf(role)]));
}

/** Returns the fields of a node after its constructor. If that fails, so does the node's start, which reports it. */
export function initialFields(
  { runner }: Protocol,
  name: string,
  role: string,
  params: PlainObject,
  nodes: NodeNames,
): Fields {
  const values = runner.request('initialFields', name, role, params, nodes);
  return fieldsOf(isFailure(values) ? {} : values);
}

/** Returns the tagged fields that a crash leaves: the initial ones, except for durable fields. */
export function taggedAfterCrash(
  { description }: Protocol,
  role: string,
  initial: PlainObject,
  { tagged }: NodeMemory,
): PlainObject {
  const isDurable = (field: string): boolean => description.roles[role]!.durable.includes(field);
  return { ...pick(initial, (field) => !isDurable(field)), ...pick(tagged, isDurable) };
}
