/** Generates sessions with a failure that a sample of faults tends to miss. */
import { Random } from '../../src/explore/random';
import type { Scenario } from '../../src/scenario/scenario';
import { IMPORTS, scenarioOf } from '../user-code/protocols';

/** The failure needs a narrow range of delays, a fault and a rare random value, a fault in an idle poll, or two faults. */
export function generatedSession(seed: number): Scenario {
  const random = new Random(seed);
  const ttl = 100 + random.below(700);
  const variants = [
    { use: `age < ${ttl} ? 'valid' : age < ${ttl + 3} ? 'bad' : 'expired'`, only: 'delay' },
    { use: `age > ${ttl} && this.random(12) === ${random.below(12)} ? 'bad' : 'valid'`, only: 'delay' },
    { use: "'valid'", only: random.pick(['lose', 'delay']), polls: true },
    { use: `++this.uses > 1 && age > ${ttl} && this.opens > 1 ? 'bad' : 'valid'`, only: 'duplicate', faults: 2 },
  ];
  const { use, only, polls = false, faults = 1 } = variants[seed % variants.length]!;
  const code = `${IMPORTS}
    export class User extends Node {
      async run() {
        const server = this.one(Server);
        await server.open();
        await server.use();
        while (${polls}) {
          await this.sleep(${ttl});
          try { await this.within(50, server.ping()); } catch { await server.reset(); }
        }
      }
    }
    export class Server extends Node {
      since = 0;
      opens = 0;
      uses = 0;
      status = 'new';
      async open() { this.opens++; this.since = await this.clock(); }
      async use() { const age = (await this.clock()) - this.since; this.status = ${use}; }
      ping() {}
      reset() { this.status = 'bad'; }
    }
    export const always = { valid: (world) => world.one(Server).status !== 'bad' };`;
  return scenarioOf(code, `until: 2s\nexplore: { faults: ${faults}, only: [${only}] }`);
}
