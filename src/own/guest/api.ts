/** The implementation of `Node`, `Client` and `first`. media/api/faultline.d.ts documents them. */
import { ENDLESS } from '../wire';
import { disk } from './disk';
import { isOutcome, Timeout } from './errors';
import { markRequest } from './hooks';
import { located } from './position';
import { findNode, remoteOf, rolesOf } from './remotes';
import { callSite, currentNode, emit, request } from './runtime';
import { formatValue } from './values';
import type { Remote } from './values';

const MAX_ZERO_DELAYS = 1_000;

function startTimer(name: 'sleep' | 'timeout', ms: unknown): Promise<void> {
  if (typeof ms !== 'number' || !(ms >= 0 && ms < Infinity))
    throw new RangeError(`a duration must be 0 or more milliseconds, not ${formatValue(ms)}`);
  const us = Math.round(ms * 1000);
  const node = currentNode();
  node.zeroDelays = us === 0 ? node.zeroDelays + 1 : 0;
  if (node.zeroDelays > MAX_ZERO_DELAYS) throw new RangeError(`${ENDLESS}: no time passes in a wait of 0 ms`);
  return request((position, wait) => ['timer', position, wait, name, us]);
}

function remotesOf(type: unknown): readonly Remote[] {
  const node = currentNode();
  let remotes = node.remotes.get(type);
  if (remotes === undefined) {
    remotes = rolesOf(node.roles, type).flatMap((role) => node.nodes[role]!.map((name) => remoteOf(role, name)));
    node.remotes.set(type, remotes);
  }
  return remotes;
}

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

  /** Lets a protocol use this name for a field of its own. */
  set caller(value: unknown) {
    Object.defineProperty(this, 'caller', { value, writable: true, enumerable: true, configurable: true });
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
    const node = currentNode();
    const timer = startTimer('timeout', ms);
    const id = node.lastWait;
    const { position } = node.waits.get(id)!;
    const cancel = (): void => void (node.waits.delete(id) && emit(node, () => ['cancel', position, id]));
    const timeout = (): never => {
      throw located(new Timeout(`no result within ${ms} ms`), position);
    };
    return Promise.race([Promise.resolve(result).finally(cancel), timer.then(timeout)]);
  }

  clock(which: unknown = 'wall'): Promise<number> {
    if (which !== 'wall' && which !== 'monotonic')
      throw new RangeError(`there is no clock "${formatValue(which)}"; use "wall" or "monotonic"`);
    return request((position, wait) => ['query', position, wait, 'clock', which]);
  }

  /** Draws from SplitMix32. The kernel's generator supplies the seed of each incarnation. */
  random(below: unknown): number {
    if (typeof below !== 'number' || !(below >= 0 && below < Infinity))
      throw new RangeError(`this.random(n) needs an upper bound, not ${formatValue(below)}`);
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
