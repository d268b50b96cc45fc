/** Flows of services with one known bug each, which the parameter `fixed` removes, and a generator of further flows. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Random } from '../../src/explore/random';
import type { Scenario } from '../../src/scenario/scenario';
import { root } from '../bundled';
import { IMPORTS, scenarioOf } from '../user-code/protocols';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const EXPLORE = /^explore:.*\n(?: .*\n)*/m;
const HEADER = /^(?:faultline|title|model):.*\n/gm;

export const STARTER_LIMITS = EXPLORE.exec(read('media/starters/webhook.scenario.yaml'))![0];

/** `limits` replaces the flow's `explore`, which is that of a starter of version 0.7.0. */
export function flowOf(name: string, isFixed: boolean, limits?: string): Scenario {
  const keys = read(`test/explore/own-flows/${name}.scenario.yaml`).replace(HEADER, '');
  const limited = keys.replace(EXPLORE, (own) => limits ?? own);
  return scenarioOf(read(`test/explore/own-flows/${name}.ts.txt`), `${limited}params: { fixed: ${isFixed} }`);
}

export function starterOf(id: string, hasRemedies: boolean): Scenario {
  const code = read(`media/starters/${id}.ts`);
  const keys = read(`media/starters/${id}.scenario.yaml`).replace(HEADER, '');
  return scenarioOf(hasRemedies ? code.replaceAll(': false', ': true') : code, keys);
}

/** Returns two workers that use a store under an expiring lock, with random times, safeguards and kinds of fault. */
export function generatedFlow(seed: number): Scenario {
  const random = new Random(seed);
  const ms = (max: number): number => 1 + random.below(max);
  const ttl = 80 + ms(400);
  const [take, isHeld] = random.pick([
    [`this.time = now + ${ttl}`, 'now < this.time'],
    ['this.time = now', `now - this.time < ${ttl}`],
  ]);
  const call = (request: string): string => (random.chance(0.6) ? `this.within(${30 + ms(200)}, ${request})` : request);
  const rule = random.pick([
    'world.all(Worker).filter((each) => each.working).length < 2',
    'world.one(Store).log.every((token, i, log) => i === 0 || log[i - 1] <= token)',
    'world.one(Store).log.every((token, i, log) => log.indexOf(token) === i)',
  ]);
  const code = `${IMPORTS}
    export class Worker extends Client {
      static names = ['alice', 'bob'];
      working = false;
      async work() {
        const token = await ${call('this.one(Lock).acquire()')};
        if (token === 0) return;
        await this.sleep(${ms(40)});
        this.working = true;
        for (let i = 0; i < ${ms(2)}; i++) try { await ${call('this.one(Store).write(token)')}; break; } catch {}
        this.working = false;
      }
    }
    export class Lock extends Node {
      static durable = ['token', 'time'];
      token = 0;
      time = 0;
      async acquire() {
        const now = await this.clock();
        if (this.token > 0 && ${isHeld}) return 0;
        ${take};
        return ++this.token;
      }
    }
    export class Store extends Node {
      static durable = ${random.pick(["['log']", "['log', 'highest']"])};
      log = [];
      highest = 0;
      write(token) {
        if (token ${random.pick(['<', '<=', '==='])} this.highest) return;
        this.highest = token;
        this.log.push(token);
      }
    }
    export const always = { rule: (world) => ${rule} || 'violated' };`;
  const keys = [
    `workload: [{ at: 0ms, client: alice, op: work }, { at: ${ms(600)}ms, client: bob, op: work }]`,
    `network: { latency: ${ms(14)}ms }`,
    'until: 2s',
    `explore: { faults: 1, nodes: all, only: [${random.pick(['delay', 'delay', 'lose, duplicate', 'crash', 'pause'])}] }`,
  ];
  return scenarioOf(code, keys.join('\n'));
}
