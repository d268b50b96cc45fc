/**
 * Sequential specifications of the objects in a history, as defined by Herlihy and Wing, "Linearizability", ACM TOPLAS
 * 12(3), 1990, §2.
 *
 * Each has an initial state and a step function, which returns the state after an operation, or undefined if the
 * operation cannot have this result in this state. An operation with an unknown outcome is valid in any state in which
 * it would have an effect.
 */
import type { Plain, PlainObject } from '../base/plain';
import type { Model } from '../kernel/api/model';
import { plainText } from '../base/wording/text';
import type { HistoryOperation } from './history';

/** The part of a specification that the search uses. */
export interface Behaviour {
  /** Default initial state of an object. */
  readonly initial: Plain;
  step(state: Plain, operation: HistoryOperation): Plain | undefined;
  /** Whether an operation with this result leaves every state unchanged, not just the current one. */
  isReadOnly(operation: HistoryOperation): boolean;
  /** Operations whose effect depends on the calling client. */
  readonly byClient?: readonly string[];
  /** Set for objects that support appends, to prune the search. */
  readonly appendable?: {
    /** Names of the append operation and of the operation that returns the whole state. */
    readonly appendOperation: string;
    readonly readOperation: string;
    /** Whether appends alone can turn `state` into `observed`. */
    isPrefixOf(state: Plain, observed: Plain): boolean;
  };
}

export interface Specification extends Behaviour {
  /** Display name, including the article. */
  readonly title: string;
  /** The supported operations, each with a description of its fields. */
  readonly operations: { readonly [f: string]: string };
  /** Describes a state: `holds 3`, `is held by alice`. */
  describeState(state: Plain): string;
}

export const SPECIFICATION_IDS = ['register', 'cas-register', 'lock', 'kv', 'queue', 'list'] as const;
export type SpecificationId = (typeof SPECIFICATION_IDS)[number];

const READ = 'Its result is what the register holds.';
const WRITE = 'The register holds `value` from then on.';

const register: Specification = {
  title: 'a register',
  operations: { read: READ, write: WRITE },
  initial: null,
  step: registerStep,
  isReadOnly: registerIsReadOnly,
  describeState: holds,
};

const casRegister: Specification = {
  title: 'a register with compare-and-set',
  operations: {
    read: READ,
    write: WRITE,
    cas: '`value` is {from, to} or [from, to]: if the register holds `from`, it holds `to` from then on. With the result false it held something else.',
  },
  initial: null,
  step: registerStep,
  isReadOnly: registerIsReadOnly,
  describeState: holds,
};

const lock: Specification = {
  title: 'a lock',
  operations: {
    acquire: 'The lock is free, and then held by the client.',
    release: 'The client holds the lock, and then it is free.',
  },
  initial: null,
  step(owner, { f, client }) {
    if (f === 'acquire') return owner === null ? client : undefined;
    return owner === client ? null : undefined;
  },
  isReadOnly: () => false,
  byClient: ['acquire', 'release'],
  describeState: (owner) => (owner === null ? 'is free' : `is held by ${plainText(owner)}`),
};

const kv: Specification = {
  title: 'a key-value store',
  operations: {
    get: 'Its result is the value of the key, or null.',
    put: 'The key has the value `value` from then on.',
    create: 'The key has no value, and then `value`, or the name of the client where no value is given.',
    append: '`value` is put at the end of the text.',
    delete: 'The key has no value from then on.',
    cas: 'As of a cas-register.',
  },
  initial: null,
  step(state, operation) {
    const { f, value } = operation;
    if (f === 'get') return registerStep(state, { ...operation, f: 'read' });
    if (f === 'put') return value ?? null;
    if (f === 'create') return state === null ? (value ?? operation.client) : undefined;
    if (f === 'append') return `${textOf(state)}${textOf(value ?? null)}`;
    if (f === 'delete') return null;
    return registerStep(state, operation);
  },
  isReadOnly: (operation) => operation.f === 'get' || registerIsReadOnly(operation),
  byClient: ['create'],
  appendable: {
    appendOperation: 'append',
    readOperation: 'get',
    isPrefixOf: (state, observed) => textOf(observed).startsWith(textOf(state)),
  },
  describeState: (state) => (state === null ? 'has no value' : `has the value ${plainText(state)}`),
};

const queue: Specification = {
  title: 'a queue',
  operations: {
    enqueue: '`value` is put at the end.',
    dequeue: 'Takes the first value, its result; null when there is none.',
  },
  initial: [],
  step(state, { f, value, result = null, status }) {
    const items = state as readonly Plain[];
    if (f === 'enqueue') return [...items, value ?? null];
    if (items.length === 0) return status === 'unknown' || result === null ? state : undefined;
    return status === 'unknown' || valuesEqual(items[0]!, result) ? items.slice(1) : undefined;
  },
  isReadOnly: ({ f, result = null }) => f === 'dequeue' && result === null,
  describeState: (state) => ((state as readonly Plain[]).length === 0 ? 'is empty' : `holds ${plainText(state)}`),
};

const list: Specification = {
  title: 'a list',
  operations: {
    get: 'Its result is the whole list.',
    append: '`value` is put at the end. A result, if there is one, is the whole list after that.',
    put: '`value` is all that is in the list from then on. A result is as of append.',
  },
  initial: [],
  step(state, { f, value = null, result = null, status }) {
    const items = state as readonly Plain[];
    const isRead = f === 'get';
    const after = isRead ? items : f === 'append' ? [...items, value] : [value];
    if (status === 'unknown' || (result === null && !isRead)) return after;
    return valuesEqual(after, result ?? []) ? after : undefined;
  },
  isReadOnly: ({ f }) => f === 'get',
  appendable: {
    appendOperation: 'append',
    readOperation: 'get',
    isPrefixOf: (state, observed) =>
      isList(observed ?? []) ? isPrefix(state as readonly Plain[], (observed ?? []) as readonly Plain[]) : false,
  },
  describeState: (state) => ((state as readonly Plain[]).length === 0 ? 'is empty' : `holds ${plainText(state)}`),
};

/** By the name used in scenario files and on the command line. */
export const SPECIFICATIONS: { readonly [K in SpecificationId]: Specification } = {
  register,
  'cas-register': casRegister,
  lock,
  kv,
  queue,
  list,
};

/** Returns the specifications that apply to a model. With `used`, only those that define some of these operations. */
export function objectsOf(
  { objects, operations }: Pick<Model, 'objects' | 'operations'>,
  used?: readonly string[],
): readonly SpecificationId[] {
  if (used !== undefined) return matchingSpecifications(used).filter((id) => (objects ?? [id]).includes(id));
  if (objects === undefined) return matchingSpecifications(Object.keys(operations));
  return SPECIFICATION_IDS.filter((id) => objects.includes(id)).sort((a, b) => objects.indexOf(a) - objects.indexOf(b));
}

/**
 * Resolves a requested specification to the one that the model implements. For example, a store of lists may be
 * requested as a key-value store, and a register as a compare-and-set register. Returns undefined if none matches.
 */
export function objectFor(
  model: Pick<Model, 'objects' | 'operations'>,
  requested: SpecificationId,
): SpecificationId | undefined {
  const objects = objectsOf(model);
  if (objects.includes(requested)) return requested;
  const sharedOperations = Object.keys(SPECIFICATIONS[requested].operations).filter((f) =>
    Object.hasOwn(model.operations, f),
  );
  return objects.find(
    (id) =>
      sharedOperations.length > 0 && sharedOperations.every((f) => Object.hasOwn(SPECIFICATIONS[id].operations, f)),
  );
}

/** Guesses the specification of a history: returns those that define some of these operations, best match first. */
export function matchingSpecifications(operations: readonly string[]): readonly SpecificationId[] {
  const matchCount = (id: SpecificationId) =>
    operations.filter((f) => Object.hasOwn(SPECIFICATIONS[id].operations, f)).length;
  return SPECIFICATION_IDS.filter((id) => matchCount(id) > 0).sort((a, b) => matchCount(b) - matchCount(a));
}

/** Returns a canonical string for a value, independent of the order of its keys. */
export function stateKey(value: Plain): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (isList(value)) return `[${value.map(stateKey).join(',')}]`;
  const object = value as PlainObject;
  return `{${Object.keys(object)
    .sort()
    .map((key) => `${JSON.stringify(key)}:${stateKey(object[key]!)}`)
    .join(',')}}`;
}

function registerStep(state: Plain, { f, value = null, result = null, status }: HistoryOperation): Plain | undefined {
  if (f === 'read') return status === 'unknown' || valuesEqual(state, result) ? state : undefined;
  if (f === 'write') return value;
  const [from, to] = fromAndTo(value);
  const equal = valuesEqual(state, from);
  if (status !== 'unknown' && result === false) return equal ? undefined : state;
  return equal ? to : undefined;
}

/** A cas that returns false changed nothing. */
function registerIsReadOnly({ f, result }: HistoryOperation): boolean {
  return f === 'read' || (f === 'cas' && result === false);
}

/** Returns the expected value and the new value of a compare-and-set. */
export function fromAndTo(value: Plain): readonly [Plain, Plain] {
  if (isList(value)) return [value[0] ?? null, value[1] ?? null];
  const { from = null, to = null } = (value ?? {}) as { readonly from?: Plain; readonly to?: Plain };
  return [from, to];
}

function holds(state: Plain): string {
  return `holds ${plainText(state)}`;
}

function valuesEqual(a: Plain, b: Plain): boolean {
  return a === b || (typeof a === 'object' && typeof b === 'object' && stateKey(a) === stateKey(b));
}

function isPrefix(items: readonly Plain[], whole: readonly Plain[]): boolean {
  return items.length <= whole.length && items.every((item, i) => valuesEqual(item, whole[i]!));
}

function textOf(value: Plain): string {
  return value === null ? '' : typeof value === 'string' ? value : stateKey(value);
}

function isList(value: Plain): value is readonly Plain[] {
  return Array.isArray(value);
}

export function keyOf({ key }: HistoryOperation): string {
  return key === undefined ? '' : stateKey(key);
}
