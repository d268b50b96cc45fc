/**
 * The API for implementing a protocol.
 *
 * A process is a few synchronous handlers. It reads its own state and requests effects from the context. It never sees
 * true time, the state of other nodes, or faults. State is immutable plain data that only `ctx.set` changes, so the
 * kernel can record each change and clone a world by copying references.
 */
import type { Plain, PlainObject } from '../../base/plain';
import type { OperationStatus } from '../event';

/** The messages of a protocol: the body of each message type. A model declares its own as a type alias. */
export type MessageTypes = { readonly [type: string]: PlainObject };

/** The body of a message that has no fields. */
export type EmptyBody = Record<never, never>;

/** A received message. Testing `type` narrows `body`; `T` restricts the message to some of the types. */
export type Message<M extends MessageTypes = MessageTypes, T extends keyof M = keyof M> = {
  readonly [K in T & string]: {
    readonly from: string;
    readonly type: K;
    readonly body: M[K];
    /**
     * Set if the network has already delivered another copy of this message, which a transport such as TCP detects by
     * its sequence numbers. Only a model that assumes such a transport may use it. A retry is not a duplicate.
     */
    readonly isDuplicate?: boolean;
    /** Set if the sender's `retransmissionTimer` has sent this message. */
    readonly isRetransmission?: boolean;
  };
}[T & string];

/** The type and body of a message, without its sender or receiver. Testing `type` narrows `body`. */
export type Payload<M extends MessageTypes, T extends keyof M = keyof M> = {
  readonly [K in T & string]: { readonly type: K; readonly body: M[K] };
}[T & string];

/** A client operation from the workload. */
export interface Operation<A extends PlainObject = PlainObject> {
  /** Unique in the run; pass it to `ctx.return`. */
  readonly id: number;
  readonly name: string;
  readonly args: A;
}

export interface Timer<D extends Plain = Plain> {
  readonly id: number;
  readonly name: string;
  /** The data passed to `setTimer`. */
  readonly data: D;
}

/** One reading of a node's own clock, with the bounds the node may assume for true time. */
export interface ClockReading {
  readonly readingUs: number;
  readonly earliestUs: number;
  readonly latestUs: number;
}

/**
 * The files of one node. A write is visible to the node at once, but survives a power cut only after
 * `sync`; rename and delete are atomic, and durable only after `sync` too.
 */
export interface Disk {
  read(file: string): Plain | undefined;
  write(file: string, content: Plain): void;
  /** Makes the changes to this file durable, or to all files if none is named. */
  sync(file?: string): void;
  /**
   * Asynchronous `sync` on a disk with latency (`disks` in the scenario). It covers the changes before this call, and
   * calls `onTimer` with this name and data on completion. The syncs of a node run in sequence; a crash aborts them.
   */
  syncLater(name: string, data?: Plain, file?: string): void;
  rename(from: string, to: string): void;
  delete(file: string): void;
  list(): readonly string[];

  /**
   * Only for models with `files: 'posix'`, where a file reads as a list of sectors. Each sector is written atomically,
   * and is null if it was never written. `sync(file)` makes the contents of a file durable. `syncDirectory` does so for
   * the files created, renamed and deleted in a directory, which is the part of a name before its last slash. Writing
   * to a missing file creates it.
   */
  writeSector(file: string, sector: number, content: Plain): void;
  /** Writes a sector after the last one. */
  append(file: string, content: Plain): void;
  truncate(file: string): void;
  syncDirectory(directory?: string): void;
}

/** The state and the effects of a process. `S` is its state, `P` the model's parameters, `M` its messages. */
export interface Context<S extends object = PlainObject, P = PlainObject, M extends MessageTypes = MessageTypes> {
  /** This node's name. */
  readonly self: string;
  readonly params: P;
  readonly state: Readonly<S>;
  /** Names of all nodes, or of those with a role, in the scenario's order. */
  nodes(role?: string): readonly string[];

  /** Changes fields of the state; fields not named keep their value. */
  set(change: Partial<S>): void;
  /** Runs several effects as one local transaction: a crash that is due between two of them happens after the last. */
  atomically(effects: () => void): void;
  /** Sets the node's current role (leader, follower, candidate…), which is drawn as a block on its lane. */
  become(role: string): void;

  /** Sends a message. The body may be omitted if it has no required field. */
  send<T extends keyof M & string>(
    to: string,
    type: T,
    ...body: EmptyBody extends M[T] ? [body?: M[T]] : [body: M[T]]
  ): void;
  /** Fires `onTimer` once after this long on the node's own monotonic clock; returns the timer's id. */
  setTimer(name: string, afterUs: number, data?: Plain): number;
  /** Like `setTimer`, for time spent computing: takes longer while the node is slow. */
  work(name: string, forUs: number, data?: Plain): number;
  /** Cancels a timer by id, or all timers of this node with a name. Does nothing if it has fired or was cancelled. */
  cancelTimer(timer: number | string): void;

  /** Reads a clock of this node; the reading is recorded. */
  clock(which: 'wall' | 'monotonic'): ClockReading;
  /** Returns a random integer in [0, below) from this node's own stream. */
  random(below: number): number;
  readonly disk: Disk;

  /**
   * Powers a node off, which is a crash, or on again; only for roles with `controlsPower`. A node that is powered off
   * ignores scheduled restarts.
   */
  power(node: string, on: boolean): void;

  /**
   * Completes a client operation; a second return of the same operation throws. `version` is the version that was read
   * or written, as a number or a version vector. The checker for session guarantees uses it. `rows` has the values
   * that an operation with `returnsRows` has read.
   */
  return(
    operation: number,
    status: OperationStatus,
    result?: Plain,
    more?: { readonly version?: Plain; readonly rows?: readonly string[] },
  ): void;
  vote(round: Plain, candidate: string, granted: boolean): void;
  /** Records a vote count. Voters and members are given by name, or as counts if they have no names. */
  quorum(round: Plain, votes: number | readonly string[], need: number, members: number | readonly string[]): void;
  /** Records that a value was decided, committed or chosen. */
  decide(value: Plain): void;
  note(text: string, see?: string): void;
  /** Records why the current message is discarded (stale term, fenced, already seen). */
  ignore(reason: string): void;
  /** Returns the arguments of a Byzantine behaviour if the scenario has made it active on this node. */
  lie(behaviour: string): Plain | undefined;
}

/**
 * The behaviour of one role. `init` returns the state at the start and, except for `stable` fields, after a restart.
 */
export interface Process<S extends object, P = PlainObject, M extends MessageTypes = MessageTypes> {
  init(self: string, params: P, namesByRole?: ReadonlyMap<string, readonly string[]>): S;
  /**
   * Fields that survive a crash, as if each change were synced at once. If the time of the write matters, use
   * `ctx.disk` instead.
   */
  readonly stable?: readonly (keyof S & string)[];
  /** Volatile fields that `init` omits, so that runs that never set them keep their trace hash. */
  readonly optional?: readonly (keyof S & string)[];
  /** The timer whose messages are flagged as retransmissions. Unlike a field of the body, the flag is not hashed. */
  readonly retransmissionTimer?: string;
  /**
   * The initial durable files as lists of sectors, in a model with `files: 'posix'`. Without it, the node is shown
   * without a disk.
   */
  files?(self: string, params: P): { readonly [file: string]: readonly Plain[] };
  /**
   * Loads the node's initial data. Runs once: before `onStart`, or before the first `onRestart` of a node that was down
   * from the start.
   */
  setUp?(ctx: Context<S, P, M>): void;
  onStart?(ctx: Context<S, P, M>): void;
  onRestart?(ctx: Context<S, P, M>): void;
  onInvoke?(ctx: Context<S, P, M>, operation: Operation): void;
  onMessage?(ctx: Context<S, P, M>, message: Message<M>): void;
  onTimer?(ctx: Context<S, P, M>, timer: Timer): void;
  /**
   * Runs at the end of a run if the node is up and has operations that have not returned. It may only add notes.
   * `isQuiet` is set if nothing was left to happen.
   */
  onRunEnd?(ctx: Context<S, P, M>, unfinished: readonly Operation[], isQuiet: boolean): void;
}
