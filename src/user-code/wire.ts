/** The messages between the host and the guest, which is the runtime inside the sandbox. They cross as JSON. */
import type { Plain, PlainObject } from '../base/plain';
import type { OperationStatus } from '../kernel/event';

/** A line of user code as `file:line`, where `file` is an index into the protocol's files. Empty if unknown. */
export type Position = string;

/** The key that marks a value that JSON cannot represent: `{ [TAG]: ['set', [1, 2]] }`. */
export const TAG = '$faultline';
export type Tagged =
  | readonly ['map', readonly (readonly [Plain, Plain])[]]
  | readonly ['set', readonly Plain[]]
  | readonly ['number' | 'bigint', string]
  | readonly ['node', string, string]
  | readonly ['undefined'];

export { REQUEST_ID } from '../kernel/api/user-code';
/** The id includes the incarnation, so that a response from before a crash matches no later request. */
export function requestId(incarnation: number, wait: number): number | string {
  return incarnation === 1 ? wait : `${incarnation}.${wait}`;
}
export { RESPONSE_SUFFIX } from '../base/response-type';

export const OUT_OF_MEMORY = 'out of memory: a protocol can use at most 128 MB';
export const ENDLESS = 'this code does not come to an end';

export type NodeNames = { readonly [role: string]: readonly string[] };
export type FileLines = { readonly [file: string]: readonly string[] };

export interface Startup {
  readonly role: string;
  readonly params: PlainObject;
  readonly nodes: NodeNames;
  readonly seed: number;
  /** 1 at the first start, and one more after each restart. */
  readonly incarnation: number;
  /** The tagged values of the durable fields, after a restart. */
  readonly durable: PlainObject;
}

/** An input of a node. The inputs since its last start determine everything that it does. */
export type Input =
  | readonly ['start', Startup]
  | readonly ['operation', id: number, name: string, args: PlainObject]
  | readonly ['message', from: string, type: string, body: PlainObject]
  | readonly ['resume', wait: number, result?: Plain];

export type DiskStep =
  | readonly ['truncate' | 'delete' | 'sync' | 'syncDirectory', path: string]
  | readonly ['writeSector', file: string, index: number, line: string]
  | readonly ['append', file: string, line: string]
  | readonly ['rename', from: string, to: string];

export type Query = 'clock' | 'read' | 'list';

/** An action of a node. `wait` identifies the promise that a later input resolves. */
export type Effect =
  | readonly ['enter', Position]
  | readonly ['set', Position, taggedFields: PlainObject]
  | readonly ['send', Position, to: string, type: string, body: PlainObject]
  | readonly ['call', Position, wait: number, to: string, type: string, body: PlainObject]
  | readonly ['return', Position, operation: number, status: OperationStatus, result?: Plain]
  | readonly ['timer', Position, wait: number, name: string, us: number]
  | readonly ['cancel', Position, wait: number]
  | readonly ['disk', Position, wait: number, steps: readonly DiskStep[]]
  | readonly ['query', Position, wait: number, query: Query, argument: string]
  | readonly ['become' | 'note' | 'ignore' | 'warning', Position, text: string]
  /** The `LoopActivity` of the input. It follows all other effects. */
  | readonly ['changed']
  | readonly ['iterated']
  /** A `catch` block has received an error that is probably a bug. */
  | readonly ['caught', Position, message: string]
  | Failure;

/** An error in user code. `CodeProblem` defines the flags. */
export type Failure = readonly ['error', Position, message: string, exhausted?: boolean, exceedsLimit?: true];

export interface MethodDescription {
  readonly parameters: readonly string[];
  /** Whether the last parameter collects the remaining arguments. */
  readonly hasRest: boolean;
  readonly returnsValue: boolean;
  /** The default arguments, if the method is an operation. */
  readonly args?: PlainObject;
}

export interface RoleDescription {
  readonly position: Position;
  readonly names: readonly string[];
  readonly durable: readonly string[];
  /** The fields that the diagram omits. */
  readonly hidden: readonly string[];
  readonly files?: FileLines;
  /** Whether the class or its answer uses `disk`. */
  readonly usesDisk: boolean;
  /** The other roles that the class mentions, in source order. */
  readonly mentionedRoles: readonly string[];
  readonly isClient: boolean;
  readonly methods: { readonly [name: string]: MethodDescription };
}

export type RulePhase = 'always' | 'atEnd';

export interface Description {
  readonly roles: { readonly [role: string]: RoleDescription };
  readonly params: PlainObject;
  readonly rules: { readonly [phase in RulePhase]: readonly string[] };
  /** The roles that the answer replaces. */
  readonly answered: readonly string[];
}

/** A node as a rule sees it. `omitted` has the names of the fields that the rule is not known to read. */
export type NodeSnapshot = readonly [omitted: string, view: PlainObject, hasTags: boolean];
/** One text is parsed several times faster than a list of names. */
export const FIELD_SEPARATOR = '\n';

/** The parts of the world that a rule is known to read. */
export interface WorldSnapshot {
  readonly roles: { readonly [role: string]: readonly NodeSnapshot[] };
  readonly operations?: readonly PlainObject[];
  /** The tagged value of the rule's memory, once the rule has used it in this run. */
  readonly memory?: PlainObject;
}

/** The parts of the world that a rule has read, although the snapshot lacks them. */
export interface MissingParts {
  readonly roles: string[];
  readonly fields: string[];
  operations: boolean;
}

/** The violation is null if the rule holds. `memory` is tagged JSON, and is set if the rule has used its memory. */
export type RuleResult =
  | { readonly violation: string | null; readonly memory?: string }
  | { readonly missing: MissingParts };

/** The requests that have no effect on a node. */
export interface Requests {
  /** `answer` is the index of the answer's file. The files before `firstAnswerFile` belong to the puzzle. */
  describe(answer: number | null, firstAnswerFile: number, tracksLines: boolean): Description;
  initialFields(name: string, role: string, params: PlainObject, nodes: NodeNames): PlainObject;
  initialFiles(role: string, params: PlainObject): FileLines;
  checkRule(phase: RulePhase, id: string, params: PlainObject, world: WorldSnapshot): RuleResult;
}

/** The hooks that instrumented code uses, in the order of the parameters of a module's function. */
export const HOOKS = [
  '$$loop',
  '$$escape',
  '$$caught',
  '$$callback',
  '$$context',
  '$$resume',
  '$$discard',
  '$$write',
  '$$mutate',
  '$$activity',
  '$$exit',
  '$$length',
  '$$target',
  '$$index',
  '$$signatures',
  '$$untracked',
] as const;

/** A method's parameters as written. The compiler generates one for each method, and marks it with its index. */
export interface Signature {
  readonly parameters: readonly string[];
  readonly hasRest: boolean;
  readonly returnsValue: boolean;
  /** Declared `private` or `protected`. */
  readonly isHidden: boolean;
  /** The keys of the only parameter, if it is an object pattern, with a function that evaluates each default. */
  readonly pattern?: readonly (readonly [key: string, evaluateDefault: () => unknown])[];
}

/** The compiler marks a class with its line, and a method with the index of its signature. */
export const CLASS_MARK = /\/\*@(\d+)\*\//;
export const SIGNATURE_MARK = /\/\*#(\d+)\*\//;

/** The members of `Node` that a protocol may replace with fields that it does not declare. */
export const SHADOWABLE_MEMBERS = ['timer', 'until'] as const;
export type ShadowableMember = (typeof SHADOWABLE_MEMBERS)[number];
export type ClassFact = 'uses disk' | `assigns ${ShadowableMember}`;

/** The compiler also marks a class with the facts from its syntax tree. */
export function classFactMark(fact: ClassFact): string {
  return `/*$$ ${fact}*/`;
}
