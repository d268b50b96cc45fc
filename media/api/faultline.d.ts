// The API for protocols. Faultline writes this file for the type checker, so changing it has no effect on a run.
// All times are milliseconds of simulated time.

/**
 * A role. Its fields are the memory of each node, and a crash clears them. Its methods are the messages that it
 * handles. Nothing else runs on a node between two `await`s.
 *
 * `static hidden = ['nextIndex']` names the fields that the diagram omits. Rules still see them.
 */
export class Node {
  /** The names of the nodes, unless the scenario sets `nodes`. Default: one node, named after the class. */
  static names?: readonly string[];
  /** The fields that survive a crash, as if each change were synced immediately. */
  static durable?: readonly string[];
  /** The initial files on the disk of each node, with their lines. */
  static files?: { readonly [file: string]: readonly string[] };

  readonly name: string;
  readonly disk: Disk;
  /** The name of the node whose message is being handled, also after an `await`. */
  protected readonly caller: string | undefined;
  /** Runs at the start and after each crash. Messages and operations wait until it returns. */
  protected recover(): unknown;
  /** Runs after `recover`, concurrently with messages and operations. It may loop forever. */
  protected run(): unknown;

  /** Returns all nodes of a role, including this node if it has that role. */
  protected all<T extends Node>(kind: Kind<T>): Remote<T>[];
  /** Returns the node with this name, or the first node of the role. */
  protected one<T extends Node>(kind: Kind<T>, name?: string): Remote<T>;
  protected sleep(ms: number): Promise<void>;
  /** Returns the result if it arrives in time, and otherwise throws `Timeout`. The work is not cancelled. */
  protected within<T>(ms: number, result: Promise<T>): Promise<T>;
  /** Returns a timer that is not running yet. The diagram shows `name` when it fires. */
  [timer: Named<'timer'>]: Replaceable<this, (name: string, onTimeout: () => unknown) => Timer>;
  /** Waits until a condition on this node's state holds. It still holds when the code continues. */
  [until: Named<'until'>]: Replaceable<this, (condition: () => unknown) => Promise<void>>;
  /** Reads this node's clock, which a scenario can skew. Default: the wall clock. */
  protected clock(which?: 'wall' | 'monotonic'): Promise<number>;
  /** Returns an integer from 0 to `below - 1`. The same seed gives the same numbers. */
  protected random(below: number): number;
  /** Sets the node's current state, such as leader or follower. The diagram draws it as a block on the lifeline. */
  protected become(role: string): void;
}

/** A role whose methods are the operations of a `workload`. Give each argument a default: `write({ value = 0 })`. */
export class Client extends Node {}

/** A timer that fires once after each `reset`. A crash cancels it. */
export interface Timer {
  /** Starts the timer. If it is running, the new duration replaces the remaining time. */
  reset(ms: number): void;
  cancel(): void;
  readonly isRunning: boolean;
}

/**
 * Another node. Each call sends a request and waits for the response, forever if one of them is lost. A call through
 * `tell` has no response. Arguments and results are copied.
 */
export type Remote<T> = {
  readonly name: string;
  readonly tell: { readonly [M in Methods<T>]: (...args: Args<Declared<T>[M]>) => void };
} & {
  readonly [M in Methods<T>]: (
    ...args: Args<Declared<T>[M]>
  ) => Promise<Declared<T>[M] extends (...args: never) => infer R ? Awaited<R> : never>;
};

/**
 * A disk with files of text lines. Each change takes 10 ms, and a line is written atomically. A power cut keeps any
 * subset of the changes that are not synced.
 */
export interface Disk {
  /** Returns the lines of a file, or undefined if it does not exist. A line that was never written is ''. */
  read(file: string): Promise<string[] | undefined>;
  /** Returns the paths of the files in a folder. */
  list(folder?: string): Promise<string[]>;
  /** Truncates or creates the file, and then writes the lines one by one. */
  write(file: string, lines: readonly string[]): Promise<void>;
  writeLine(file: string, index: number, line: string): Promise<void>;
  append(file: string, line: string): Promise<void>;
  /** Renames a file atomically, within one folder. It replaces an existing file. */
  rename(from: string, to: string): Promise<void>;
  remove(file: string): Promise<void>;
  /** Makes the lines of a file durable, but not its name. */
  sync(file: string): Promise<void>;
  /** Makes the creations, renames and removals in a folder durable. */
  syncFolder(folder?: string): Promise<void>;
}

/** Waits for a quorum: returns the first `count` results. Throws once too many have failed. */
export function first<T>(count: number, results: readonly Promise<T>[]): Promise<T[]>;
/** Declares values that a scenario can set with `params` and `vary`, and returns their current values. */
export function parameters<T extends { [name: string]: number | string | boolean }>(
  defaults: T,
): { readonly [K in keyof T]: T[K] extends boolean ? boolean : T[K] };
/** Thrown by `within`. An operation that ends with it has the status `unknown`. */
export class Timeout extends Error {}
/** Rejects a request. The caller receives it, and an operation that ends with it has the status `fail`. */
export class Refused extends Error {}

/**
 * Invariants by id. Export them as `always` or `atEnd`. An invariant returns true if it holds, and otherwise false or a
 * description of the violation. Its result must depend only on `world`.
 */
export interface Rules {
  readonly [id: string]: (world: World) => boolean | string;
}
/** The global state, which no node can see. */
export interface World {
  all<T extends Node>(kind: Kind<T>): Seen<T>[];
  one<T extends Node>(kind: Kind<T>, name?: string): Seen<T>;
  readonly operations: readonly Operation[];
  /** Stores data for the later checks of an invariant. Each invariant has its own, which is empty in a new run. */
  readonly memory: { [key: string | number]: any };
}
export interface Operation {
  readonly client: string;
  readonly name: string;
  readonly args: any;
  /** Undefined until the operation returns. */
  readonly status?: 'ok' | 'fail' | 'unknown';
  readonly result?: any;
  /** Positions in the order of all starts and ends: `a.end < b.start` if `a` returned before `b` began. */
  readonly start: number;
  readonly end?: number;
}
/** A node as an invariant sees it: a copy of its fields and files. */
export type Seen<T> = Readonly<Omit<Declared<T>, Methods<T> | 'disk'>> & {
  readonly up: boolean;
  readonly files: { readonly [file: string]: readonly string[] | undefined };
};

type Kind<T> = abstract new () => T;
type Methods<T> = Exclude<
  { [K in keyof Declared<T>]: Declared<T>[K] extends (...args: never) => unknown ? K : never }[keyof Declared<T>],
  'recover' | 'run'
>;
/**
 * A class can have its own `timer` or `until`, even a private one, which a declared method would rule out. So both are
 * index signatures. `Replaceable` is the method inside a class, and `any` where the class is checked against `Node`.
 */
type Named<K extends string> = `${K}${string}` & `${string}${K}`;
type Replaceable<This, Method> = [This] extends [object] ? any : Method;
/** The members of a class, without the index signatures. */
type Declared<T> = { [K in keyof T as {} extends Record<K, 1> ? never : K]: T[K] };
type Args<F> = F extends (...args: infer A) => unknown ? A : never;
export {};
