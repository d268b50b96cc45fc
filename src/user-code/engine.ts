/**
 * The interface of the engine, which compiles and runs user code. The engine is a separate bundle that is read on first
 * use, so the package has one copy and activation does not parse it.
 */
import type { NodeApi } from '../kernel/api/user-code';
import type { Failure } from './wire';

/** The names of the engine's files in dist/. */
export const ENGINE_FILES = { script: 'engine.js', wasm: 'engine.wasm' } as const;

export interface Import {
  readonly specifier: string;
  readonly line: number;
}

export interface CompiledCode {
  readonly code: string;
  readonly imports: readonly Import[];
  readonly apis: readonly NodeApi[];
}

export type Compilation = CompiledCode | { readonly error: string; readonly line: number; readonly column?: number };

export interface CompiledModule {
  readonly code: string;
  /** The index of the file for each import specifier; -1 stands for the API. */
  readonly imports: { readonly [specifier: string]: number };
}

/** An isolated JavaScript engine. Arguments and results are JSON. After it returns a failure, it must not be used. */
export interface Sandbox {
  define(module: CompiledModule, index: number): Failure | undefined;
  /** Delivers `[node, input]` and returns the effects. */
  deliver(input: string): string | Failure;
  /** Delivers an input whose effects are already known. */
  replay(input: string): Failure | undefined;
  /** Calls one of `Requests`, given as `[name, ...arguments]`. */
  request(json: string): string | Failure;
  /** Whether its memory has grown so much that a new sandbox should replace it. */
  readonly isLarge: boolean;
}

export interface Engine {
  compile(text: string): Compilation;
  createSandbox(): Sandbox;
}

export interface EngineModule {
  createEngine(wasm: Uint8Array, nowMs: () => number): Engine;
}

/** Starts the engine from the contents of its files. `nowMs` is the real clock, for the time limit of user code. */
export function startEngine(script: string, wasm: Uint8Array, nowMs: () => number): Engine {
  const module = { exports: {} as EngineModule };
  // A worker receives the engine as text. This text is our own bundle, never user code.
  // oxlint-disable-next-line no-new-func, no-implied-eval
  new Function('module', script)(module);
  return module.exports.createEngine(wasm, nowMs);
}
