/** The kernel's support for protocols that users write (src/user-code). Bundled models use none of it. */
import type { PlainObject } from '../../base/plain';
import type { Model, WorldView } from './model';
import type { Context } from './process';

/** A range in one line of user code. `file` is relative to the readable root; lines and columns start at 1. */
export interface CodeLocation {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly endColumn: number;
}

export interface CodeProblem {
  readonly message: string;
  readonly location: CodeLocation;
  /** The code ran out of time, stack or memory. Each further run that does so takes as long again. */
  readonly exhausted?: true;
  /** The simulator has rejected a value, such as a field that has grown too large. */
  readonly exceedsLimit?: true;
  /** For a warning: the message of a probable bug that a `catch` block has received. */
  readonly caught?: string;
}

/** The members of `Node` that need further work from a search. */
export const NODE_APIS = ['clock', 'random', 'disk'] as const;
export type NodeApi = (typeof NODE_APIS)[number];

/** The files of a protocol as plain data, from which another thread can load the same model. */
export type ProtocolSources = NonNullable<Model['sources']> & { readonly apis?: readonly NodeApi[] };

/** Whether the compiler has found a use of an API. It is false for a bundled model, which has no sources. */
export function usesApi(sources: ProtocolSources | undefined, api: NodeApi): boolean {
  return sources?.apis?.includes(api) === true;
}

/** Loads the protocol in `entries` and the files that it imports, as a model with this id. This runs user code. */
export type ProtocolLoader = (
  id: string,
  entries: readonly string[],
  read: (path: string) => string | undefined,
) => Model | CodeProblem;

/**
 * The part of a node's memory that shows whether a loop can count its attempts. A trace lacks local variables. Each
 * value is the number of events in the run at that moment.
 */
export interface LoopActivity {
  /** The last time that the code may have changed a variable, an object or an iterator. */
  readonly lastChange?: number | undefined;
  /** The last start of an iteration of a loop that awaits. */
  readonly lastIteration?: number | undefined;
}

export interface UserCodeView extends WorldView {
  /** An immutable value for the invariants, which is cloned with the world. It is not in the trace. */
  ruleMemory: PlainObject | undefined;
}

export interface UserCodeContext<M = unknown> extends Context {
  /** An immutable value that is cloned with the world and survives a crash. It is not in the trace. */
  memory: M;
  readonly eventCount: number;
  /** Attributes the events from index `from` on to a line. */
  locateEvents(from: number, location: CodeLocation): void;
  /** Attributes the event that is being handled to a line. */
  locateCause(location: CodeLocation): void;
  /** Reports a likely mistake, once per line. It is not in the trace. */
  warn(warning: CodeProblem): void;
}

/** The key of the id that pairs a response with its request, in the body of both. */
export const REQUEST_ID = '#';
