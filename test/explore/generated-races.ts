/** Generates flows whose rollback races with a hotfix, and other spellings of the same behavior. */
import { Random } from '../../src/explore/random';
import type { Scenario } from '../../src/scenario/scenario';
import { IMPORTS, scenarioOf } from '../user-code/protocols';

const TRY = 'if (await this.#attempt()) return;';
/** Loops that return after a successful attempt, and end after `n` failures. The class has the field `#count`. */
export const LOOP_SPELLINGS: { readonly [name: string]: (n: number) => string } = {
  counter: (n) => `for (let i = 0; i < ${n}; i++) ${TRY}`,
  list: (n) => `const errors = []; while (errors.length < ${n}) { ${TRY} errors.push('timeout'); }`,
  text: (n) => `let log = ''; next: do { ${TRY} log = log.concat('x'); continue next; } while (log.length < ${n})`,
  'for-of': (n) => `for (const _ of 'x'.repeat(${n})) ${TRY}`,
  iterator: (n) => `const left = [...'x'.repeat(${n})].values(); while (!left?.next().done) ${TRY}`,
  'private field': (n) => `for (this.#count = 0; this.#count < ${n}; this.#count++) ${TRY}`,
  'bound method': (n) => `const log = [], add = log.push.bind(log); while (add(0) <= ${n}) ${TRY}`,
  recursion: (n) => `
    const retry = async (left) => { while (left) return (await this.#attempt()) || retry(left.slice(1)); };
    if (await retry('x'.repeat(${n}))) return;`,
};

/** Members of a class that change no behavior. */
export const UNUSED_MEMBERS = [
  '// this.random(2), this.clock(), this.disk, this.timer = 0, n++, throw error',
  '#unused(n) { return n + 1; }',
  "async #unused() { await this.disk.sync('log'); throw new Error(this.random(await this.clock())); }",
];

export interface RaceFlow {
  readonly isFixed: boolean;
  /** Each number selects a spelling and the start times. */
  variant(number: number): Scenario;
}

export function generatedRace(seed: number): RaceFlow {
  const random = new Random(seed);
  const isFixed = seed % 3 === 2;
  const kind = ['lose', 'crash', 'pause', 'delay', 'partition'][seed % 5]!;
  const attempts = kind === 'lose' || kind === 'delay' ? 1 : 1 + random.below(3);
  const timeoutMs = 60 + random.below(100);
  const drainMs = 50 + random.below(200);
  const preparationMs = random.pick([0, 1 + random.below(600)]);
  const preparation = preparationMs === 0 ? '' : `await this.sleep(${preparationMs});`;
  const recovers = kind === 'crash' && random.chance(0.5);
  const latencyMs = 2 + random.below(12);
  // A search correctly warns instead of passing if the rollback can be due in the second half of the run.
  const maxStartMs = isFixed ? 1_900 - preparationMs - attempts * timeoutMs - drainMs : Infinity;
  const codeOf = (loop: string, unused: string): string => `${IMPORTS}
    export class Pipeline extends Client {
      #count = 0;
      ${unused}
      async deploy() {
        await this.one(Config).raise(2);
        ${loop}
        await this.#rollBack();
      }
      ${recovers ? "static durable = ['hasStarted']; hasStarted = false; async run() { if (this.hasStarted) await this.#rollBack(); this.hasStarted = true; }" : ''}
      #attempt() { return this.within(${timeoutMs}, this.one(App).isHealthy()).catch(() => false); }
      async #rollBack() {
        await this.sleep(${drainMs});
        if ((await this.one(Config).get()) === 2) await this.one(Config).revert(2);
      }
    }
    export class Operator extends Client {
      async hotfix() { ${preparation} await this.one(Config).raise(3); }
    }
    export class App extends Node { isHealthy() { return true; } }
    export class Config extends Node {
      live = 1;
      highest = 1;
      get() { return this.live; }
      raise(version) { if (version > this.highest) this.live = this.highest = version; }
      revert(from) { if (${!isFixed} || this.live === from) this.live = 1; }
    }
    export const always = { safe: (world) => world.one(Config).highest < 3 || world.one(Config).live === 3 };`;
  return {
    isFixed,
    variant(number) {
      const choice = new Random(seed, 1 + number);
      const loop = choice.pick(Object.values(LOOP_SPELLINGS))(attempts);
      const keys = [
        'workload:',
        `  - { at: ${Math.min(maxStartMs, choice.pick([0, choice.below(1_500)]))}ms, client: pipeline, op: deploy }`,
        `  - { at: ${choice.below(2_000)}ms, client: operator, op: hotfix }`,
        `network: { latency: ${latencyMs}ms }`,
        'until: 4s',
        `explore: { faults: 1, only: [${kind}], nodes: [${recovers ? 'pipeline' : 'app'}], startTimes: any }`,
      ];
      return scenarioOf(codeOf(loop, choice.pick(UNUSED_MEMBERS)), keys.join('\n'));
    },
  };
}
