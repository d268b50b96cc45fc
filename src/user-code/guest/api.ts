/** The implementation of `Node`, `Client` and `first`. media/api/faultline.d.ts documents them. */
import { classFactMark } from '../wire';
import type { ClassFact, ShadowableMember } from '../wire';
import { disk } from './disk';
import { isOutcome, limitError } from './errors';
import { markRequest } from './hooks';
import { findNode, remoteOf, rolesOf } from './remotes';
import { callSite, current, currentNode, emit, request } from './runtime';
import { formatValue } from './values';
import type { Remote } from './values';
import { startTimer, Timer, until, within } from './waiting';

function remotesOf(type: unknown): readonly Remote[] {
  const node = currentNode();
  let remotes = node.remotes.get(type);
  if (remotes === undefined) {
    remotes = rolesOf(node.roles, type).flatMap((role) => node.nodes[role]!.map((name) => remoteOf(role, name)));
    node.remotes.set(type, remotes);
  }
  return remotes;
}

/** Lets a protocol use the name of a member of `Node` for a field of its own. */
function defineField(instance: object, name: string, value: unknown): void {
  Object.defineProperty(instance, name, { value, writable: true, enumerable: true, configurable: true });
}

/** Whether the class of a role assigns a name, by role and name. The key is the role's description. */
const assignedNames = new Map<object, Record<string, boolean>>();

/** Whether the compiler has marked a class or one of its bases with a fact. */
export function hasFact(type: unknown, fact: ClassFact): boolean {
  return type !== Node && (String(type).includes(classFactMark(fact)) || hasFact(Object.getPrototypeOf(type), fact));
}

/** A field without a declaration must read as undefined until its first assignment, and so it must in a rule. */
function isFieldName(instance: object, name: ShadowableMember): boolean {
  const role = current.node?.role;
  if (role === undefined) return true;
  if (!assignedNames.has(role)) assignedNames.set(role, {});
  return (assignedNames.get(role)![name] ??= hasFact(instance.constructor, `assigns ${name}`));
}

const createTimer = Object.freeze((name: unknown, onTimeout: unknown): Timer => new Timer(name, onTimeout));
const waitUntil = Object.freeze((holds: unknown): Promise<void> => markRequest(until(holds), 'this.until'));

export class Node {
  get name(): string {
    return currentNode().name;
  }

  get disk(): typeof disk {
    return disk;
  }

  get caller(): string | undefined {
    return currentNode().caller;
  }

  set caller(value: unknown) {
    defineField(this, 'caller', value);
  }

  get timer(): unknown {
    return isFieldName(this, 'timer') ? undefined : createTimer;
  }

  set timer(value: unknown) {
    defineField(this, 'timer', value);
  }

  get until(): unknown {
    return isFieldName(this, 'until') ? undefined : waitUntil;
  }

  set until(value: unknown) {
    defineField(this, 'until', value);
  }

  recover(): void {}

  run(): void {}

  all(type: unknown): Remote[] {
    return remotesOf(type).slice();
  }

  one(type: unknown, name?: unknown): Remote {
    return findNode(remotesOf(type), type, name);
  }

  sleep(ms: unknown): Promise<void> {
    return markRequest(startTimer('sleep', ms), 'this.sleep');
  }

  within<T>(ms: number, result: Promise<T>): Promise<T> {
    return within(ms, result);
  }

  clock(which: unknown = 'wall'): Promise<number> {
    if (which !== 'wall' && which !== 'monotonic')
      throw new RangeError(`there is no clock "${formatValue(which)}"; use "wall" or "monotonic"`);
    return request((position, wait) => ['query', position, wait, 'clock', which]);
  }

  /** Draws from SplitMix32. The kernel's generator supplies the seed of each incarnation. */
  random(below: unknown): number {
    if (typeof below !== 'number' || !(below >= 0 && below < Infinity))
      throw limitError(`this.random(n) needs an upper bound, not ${formatValue(below)}`);
    const node = currentNode();
    let bits = (node.randomState = (node.randomState + 0x9e3779b9) | 0);
    bits = Math.imul(bits ^ (bits >>> 16), 0x21f0aaad);
    bits = Math.imul(bits ^ (bits >>> 15), 0x735a2d97);
    return Math.floor((((bits ^ (bits >>> 15)) >>> 0) / 2 ** 32) * below);
  }

  become(role: unknown): void {
    const node = currentNode();
    emit(node, () => ['become', callSite(node).position, String(role).slice(0, 100)]);
  }
}

export class Client extends Node {}

export function first<T>(count: number, results: readonly Promise<T>[]): Promise<T[]> {
  if (!(count <= results.length))
    throw new RangeError(`first(${count}, …) has only ${results.length} results to wait for`);
  return new Promise<T[]>((resolve, reject) => {
    const values: T[] = [];
    let failures = 0;
    if (count <= 0) resolve([]);
    for (const result of results)
      Promise.resolve(result).then(
        (value) => values.push(value) >= count && resolve([...values]),
        (error: unknown) => (results.length - ++failures < count || !isOutcome(error)) && reject(error),
      );
  });
}
