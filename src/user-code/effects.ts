/** Delivers an input to a user-written node, and applies its effects to the kernel. */
import type { Plain, PlainObject } from '../base/plain';
import type { UserCodeContext } from '../kernel/api/user-code';
import { directoryOf } from '../kernel/disk/posix-files';
import { isControlFlow } from '../kernel/user-code';
import { fieldsOf, pick, shownFields } from './fields';
import { codeError } from './protocol';
import type { NodeMemory, Protocol } from './protocol';
import { ENDLESS } from './wire';
import type { DiskStep, Effect, Input, Position, Query } from './wire';

export type NodeContext = UserCodeContext<NodeMemory>;

const DISK_TIMER = 'disk';
const DISK_STEP_US = 10_000;
/** The limit for reads of the disk or the clock in one step. They take no time, so a loop that polls never ends. */
const MAX_QUERIES = 1_000;
const POLLING = `${ENDLESS}: reading takes no time, so a loop that waits needs await this.sleep(ms)`;

/** The data of a timer. A change of the disk has one timer for each step. */
export type TimerData = { readonly wait: number; readonly position?: Position; readonly steps?: readonly DiskStep[] };

export function inputJson(ctx: NodeContext, input: Input): string {
  return JSON.stringify([ctx.self, input]);
}

/** Delivers an input from `inputJson`, followed by the results of the queries that it leads to. */
export function deliver(protocol: Protocol, ctx: NodeContext, first: string): void {
  const inputs = [first];
  for (const input of inputs) {
    const history = protocol.runner.advance(ctx.self, ctx.memory.history, input);
    const { incarnation, timers, tagged } = ctx.memory;
    const activity = history.effects.at(-1)?.[0];
    const lastChange = activity === 'changed' ? ctx.eventCount : ctx.memory.lastChange;
    const lastIteration = activity === 'iterated' ? ctx.eventCount : ctx.memory.lastIteration;
    ctx.memory = { history, incarnation, timers, tagged, lastChange, lastIteration };
    for (const effect of history.effects) {
      if (effect[0] === 'changed' || effect[0] === 'iterated') break;
      if (effect[0] === 'enter') {
        if (input === first && effect[1] !== '') ctx.locateCause(protocol.locate(effect[1]));
        continue;
      }
      atPosition(protocol, ctx, effect[1], () => apply(protocol, ctx, effect, inputs));
      if (inputs.length > MAX_QUERIES) throw codeError(protocol, ['error', effect[1], POLLING, true]);
    }
  }
}

export function onTimer(protocol: Protocol, ctx: NodeContext, { wait, position = '', steps }: TimerData): void {
  if (steps === undefined) takeTimer(ctx, wait);
  else {
    ctx.locateCause(protocol.locate(position));
    atPosition(protocol, ctx, position, () => {
      const [[method, ...args], ...rest] = steps as [DiskStep, ...DiskStep[]];
      (ctx.disk[method] as (...args: Plain[]) => void)(...args);
      if (rest.length > 0) ctx.work(DISK_TIMER, DISK_STEP_US, { wait, position, steps: rest });
    });
    if (steps.length > 1) return;
  }
  deliver(protocol, ctx, inputJson(ctx, ['resume', wait]));
}

/** Attributes the events of an action to a line. If the kernel rejects the action, that is an error at this line. */
function atPosition(protocol: Protocol, ctx: NodeContext, position: Position, action: () => void): void {
  const from = ctx.eventCount;
  try {
    action();
  } catch (error) {
    throw isControlFlow(error)
      ? error
      : codeError(protocol, ['error', position, (error as Error).message, false, true]);
  } finally {
    if (position !== '') ctx.locateEvents(from, protocol.locate(position));
  }
}

function apply(protocol: Protocol, ctx: NodeContext, effect: Effect, inputs: string[]): void {
  switch (effect[0]) {
    case 'enter':
    case 'changed':
    case 'iterated':
      return;
    case 'set':
      return setFields(ctx, effect[2]);
    case 'send':
      return ctx.send(effect[2], effect[3], effect[4]);
    case 'call':
      return ctx.send(effect[3], effect[4], effect[5]);
    case 'return':
      return ctx.return(effect[2], effect[3], effect[4]);
    case 'timer': {
      const [, , wait, name, us] = effect;
      const timer = ctx.setTimer(name, us, { wait });
      ctx.memory = { ...ctx.memory, timers: [...ctx.memory.timers, [wait, timer]] };
      return;
    }
    case 'cancel':
      return ctx.cancelTimer(takeTimer(ctx, effect[2]));
    case 'disk':
      return void ctx.work(DISK_TIMER, DISK_STEP_US, { wait: effect[2], position: effect[1], steps: effect[3] });
    case 'query': {
      const result = query(ctx, effect[3], effect[4]);
      return void inputs.push(
        inputJson(ctx, result === undefined ? ['resume', effect[2]] : ['resume', effect[2], result]),
      );
    }
    case 'become':
      return ctx.become(effect[2]);
    case 'note':
      return ctx.note(effect[2]);
    case 'ignore':
      return ctx.ignore(effect[2]);
    case 'warning':
      return ctx.warn({ message: effect[2], location: protocol.locate(effect[1]) });
    case 'caught':
      return ctx.warn({
        message: `a catch block receives this error, and may hide it: ${effect[2]}`,
        location: protocol.locate(effect[1]),
        caught: effect[2],
      });
    case 'error':
      throw codeError(protocol, effect);
  }
}

function setFields(ctx: NodeContext, values: PlainObject): void {
  const fields = fieldsOf(values);
  const { state, memory } = ctx;
  let isSet = false;
  try {
    ctx.set(shownFields(fields, (field) => Object.hasOwn(state, field)));
    isSet = true;
  } finally {
    // A crash can interrupt `set` before or after the change, and the tagged values must match the state.
    if ((isSet || ctx.state !== state) && (hasKeys(fields.tagged) || hasKeys(memory.tagged))) {
      const unchanged = pick(memory.tagged, (field) => !Object.hasOwn(values, field));
      ctx.memory = { ...memory, tagged: { ...unchanged, ...fields.tagged } };
    }
  }
}

function hasKeys(values: PlainObject): boolean {
  for (const _ in values) return true;
  return false;
}

function takeTimer(ctx: NodeContext, wait: number): number {
  const { timers } = ctx.memory;
  ctx.memory = { ...ctx.memory, timers: timers.filter((each) => each[0] !== wait) };
  return timers.find((each) => each[0] === wait)?.[1] ?? -1;
}

function query(ctx: NodeContext, kind: Query, argument: string): Plain | undefined {
  if (kind === 'clock') return ctx.clock(argument as 'wall' | 'monotonic').readingUs / 1000;
  if (kind === 'list') return ctx.disk.list().filter((file) => directoryOf(file) === argument);
  const sectors = ctx.disk.read(argument);
  return sectors === undefined ? undefined : linesOf(sectors);
}

/** Converts the sectors of a file to lines. A sector that was never written is an empty line. */
export function linesOf(sectors: Plain): readonly string[] {
  return (sectors as readonly (string | null)[]).map((line) => line ?? '');
}
