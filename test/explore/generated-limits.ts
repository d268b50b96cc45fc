/** Generates flows with a limit in their code. Each has a witness: a scenario, computed from the limit, that breaks it. */
import type { Scenario } from '../../src/scenario/scenario';
import { IMPORTS, scenarioOf } from '../user-code/protocols';

export interface LimitedFlow {
  /** `limits` replaces the keys of `explore` that widen the search. */
  scenario(isFixed: boolean, limits?: string, until?: string): Scenario;
  witness(isFixed: boolean): Scenario;
}

const WIDE = 'startTimes: any, extendRun: true';

function flowOf(code: string, workload: string, kinds: string, witness: string): LimitedFlow {
  const parse = (isFixed: boolean, keys: string): Scenario =>
    scenarioOf(`${IMPORTS}\nconst FIXED = ${isFixed};\n${code}`, `network: { latency: 5ms }\n${keys}`);
  return {
    scenario: (isFixed, limits = WIDE, until = '2s') =>
      parse(isFixed, `${workload}\nuntil: ${until}\nexplore: { faults: 1, nodes: all, only: [${kinds}], ${limits} }`),
    witness: (isFixed) => parse(isFixed, witness),
  };
}

const POLL = 'if (await this.#poll(500)) return;';
/** Loops that end after `n` polls. */
export const COUNTS = {
  field: (n: number) => `while (this.count++ < ${n}) { ${POLL} }`,
  countdown: (n: number) => `for (this.count = ${n}; this.count > 0; this.count -= 1) { ${POLL} }`,
  'map entry': (n: number) => `while ((this.counts.a = (this.counts.a ?? 0) + 1) <= ${n}) { ${POLL} }`,
  list: (n: number) => `while (this.log.push('poll') <= ${n}) { ${POLL} }`,
  'local variable': (n: number) => `for (let i = 0; i < ${n}; i++) { ${POLL} }`,
  argument: (n: number) =>
    `const retry = async (left) => left > 0 && (await this.#poll(500) || retry(left - 1)); if (await retry(${n})) return;`,
  timer: (n: number) => `
    const wait = (left) => this.timer('poll ' + left, async () => {
      if ((await this.one(Provider).read()) === 'paid') return;
      if (left > 1) wait(left - 1);
      else this.status = FIXED ? await this.one(Provider).cancel() : 'cancelled';
    }).reset(500);
    return wait(${n});`,
  'sum of waits': (n: number) => `for (let ms = 0; ms < ${n * 500}; ms += 500) { ${POLL} }`,
  backoff: (n: number) =>
    `for (let i = 0; i < ${n}; i++) if (await this.#poll(Math.min(100 * 2 ** i, 60_000))) return;`,
  jitter: (n: number) => `for (let i = 0; i < ${n}; i++) if (await this.#poll(500 + this.random(100))) return;`,
};

/** Loops without a limit. */
export const ENDLESS = {
  'a counter': `for (;;) { this.count++; ${POLL} }`,
  'a growing list': `for (;;) { this.log.push('poll ' + this.log.length); ${POLL} }`,
  'generated IDs': `for (;;) { this.counts.id = (1000 + this.count++).toString(36); ${POLL} }`,
  'a timestamp': `this.count = await this.clock(); for (;;) { ${POLL} }`,
  'a timestamp in seconds': `for (;;) { this.count = Math.floor((await this.clock()) / 1_000); ${POLL} }`,
  'a timestamp as text': `for (;;) { this.counts.at = Math.floor(await this.clock()).toString(36); ${POLL} }`,
  'a backoff': 'for (let ms = 100; ; ms *= 10) if (await this.#poll(ms)) return;',
  'a rare random event': `for (;;) { if (this.random(80) === 0) this.count++; ${POLL} }`,
};

const HEARTBEAT = 'export class Monitor extends Node { async run() { for (;;) await this.sleep(1000); } }';

/** An order is cancelled when `loop` ends, although a delayed charge can still arrive. */
export function cancelledOrder(loop: string, maxWaitSeconds: number, hasPoller = false): LimitedFlow {
  const code = `${hasPoller ? HEARTBEAT : ''}
    export class Checkout extends Client {
      async pay() { await this.one(Provider).charge(); }
    }
    export class Orders extends Node {
      status = 'open';
      count = 0;
      counts = {};
      log = [];
      async #poll(ms) {
        await this.sleep(ms);
        return (await this.one(Provider).read()) === 'paid';
      }
      async run() {
        ${loop}
        this.status = FIXED ? await this.one(Provider).cancel() : 'cancelled';
      }
    }
    export class Provider extends Node {
      status = null;
      charge() { this.status ??= 'paid'; }
      cancel() { return (this.status ??= 'cancelled'); }
      read() { return this.status; }
    }
    export const always = {
      safe: (world) => world.one(Orders).status !== 'cancelled' || world.one(Provider).status !== 'paid',
    };`;
  const workload = 'workload: [{ at: 0ms, client: checkout, op: pay }]';
  const fault = `faults: [{ delay: { type: charge, by: ${maxWaitSeconds}s } }]`;
  return flowOf(code, workload, 'delay', `${workload}\n${fault}\nuntil: ${maxWaitSeconds + 1}s`);
}

/** A client that crashes before it stores its new token is logged out, if it returns after the grace period. */
export function gracePeriod(seconds: number, hasPoller: boolean): LimitedFlow {
  const code = `${hasPoller ? HEARTBEAT : ''}
    export class App extends Client {
      static durable = ['token'];
      token = 1;
      async refresh() { this.token = await this.one(Auth).rotate(this.token); }
    }
    export class Auth extends Node {
      static durable = ['current', 'rotatedAt'];
      current = 1;
      rotatedAt = 0;
      async rotate(token) {
        const now = await this.clock();
        if (token === this.current) { this.rotatedAt = now; return ++this.current; }
        return FIXED || now - this.rotatedAt < ${seconds * 1_000} ? this.current : 0;
      }
    }
    export const always = { safe: (world) => world.one(App).token !== 0 };`;
  const workload = (second: number): string =>
    `workload: [{ at: 0ms, client: app, op: refresh }, { at: ${second}s, client: app, op: refresh }]`;
  const fault = 'faults: [{ crash: { node: app, at: 7ms, restart: 20ms } }]';
  return flowOf(code, workload(1), 'crash', `${workload(seconds + 1)}\n${fault}\nuntil: ${seconds + 2}s`);
}

/** A duplicate is charged again once its idempotency key has expired. */
export function expiringKey(seconds: number, hasPoller: boolean): LimitedFlow {
  const code = `${hasPoller ? HEARTBEAT : ''}
    export class Shop extends Client {
      async buy() { await this.one(Bank).charge('key'); }
    }
    export class Bank extends Node {
      #seen = new Map();
      charges = 0;
      async charge(key) {
        const now = await this.clock();
        if (this.#seen.has(key) && (FIXED || now - this.#seen.get(key) < ${seconds * 1_000})) return;
        this.#seen.set(key, now);
        this.charges++;
      }
    }
    export const always = { safe: (world) => world.one(Bank).charges < 2 };`;
  const workload = 'workload: [{ at: 0ms, client: shop, op: buy }]';
  const fault = `faults: [{ duplicate: { type: charge, nth: 1, after: ${seconds + 1}s } }]`;
  return flowOf(code, workload, 'duplicate', `${workload}\n${fault}\nuntil: ${seconds + 2}s`);
}
