/**
 * Entry point of the guest: the runtime that runs inside the sandbox, before any user code. It provides the module
 * `faultline`, and turns each input of a node into a list of effects. The build embeds it in dist/engine.js as text.
 */
import type { Input, Requests } from '../wire';
import { disk } from './disk';
import { reportActivity, resetLoopCount } from './hooks';
import { deliver } from './inputs';
import { lockDown } from './lockdown';
import { api, defineModule } from './modules';
import type { Imports, ModuleFunction } from './modules';
import { builtInOf, positionIn } from './position';
import { describe, initialFields, initialFiles } from './protocol';
import { checkRule, MapSnapshot, SetSnapshot } from './rules';
import { current, emitChanges, fail, failureOf } from './runtime';
import { Remote } from './values';
import { resumeCondition, Timer } from './waiting';

const requests: Requests = { describe, initialFields, initialFiles, checkRule };

function deliverJson(json: string, isReplaying: boolean): void {
  resetLoopCount();
  current.effects = [];
  try {
    // An array pattern would create an iterator, which is slow in QuickJS.
    const { 0: name, 1: input } = JSON.parse(json) as [string, Input];
    deliver(name, input, isReplaying);
  } catch (error) {
    fail(error);
  }
}

/** The functions that the host calls. It runs the pending promise jobs between `deliver` and `takeEffects`. */
export const guest = {
  defineModule: (json: string, evaluate: ModuleFunction): void => defineModule(evaluate, JSON.parse(json) as Imports),
  deliver: (json: string): void => deliverJson(json, false),
  replay: (json: string): void => deliverJson(json, true),
  /** Returns a non-empty text if code has become runnable, so that the host must run the promise jobs again. */
  resume: (): string => (current.node !== undefined && resumeCondition(current.node) ? 'resumed' : ''),
  takeEffects(): string {
    try {
      emitChanges(current.node!);
    } catch (error) {
      fail(error);
    }
    reportActivity();
    return `[${current.effects.splice(0).join()}]`;
  },
  /** Returns `['ok', result]` or a failure. */
  request(json: string): string {
    resetLoopCount();
    try {
      const args = JSON.parse(json) as unknown[];
      return JSON.stringify(['ok', Reflect.apply(requests[args.shift() as keyof Requests], undefined, args)]);
    } catch (error) {
      return JSON.stringify(failureOf(error));
    }
  },
  /** Returns the depth of the stack, the position of the running code and its built-in, separated by spaces. */
  sampleStack(): string {
    const stack = new Error().stack!;
    const position = positionIn(stack) || (current.node?.entry.position ?? '');
    return `${stack.split('@').length} ${position} ${builtInOf(stack)}`;
  },
};

lockDown([api, disk, Remote, Timer, MapSnapshot, SetSnapshot]);
