/** A crash `after` an event interrupts a handler. Neither a model nor its invariants may assume that it completes. */
import { expect, test } from 'vitest';
import { KIND } from '../../../src/kernel/event';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { withChoices } from '../../../src/scenario/vary/choice';
import { bundledFiles, idOf } from '../../bundled';
import { sampleOf, scaled } from '../../sampling';

const KINDS = [
  'send',
  'deliver',
  'state',
  'disk',
  'decide',
  'invoke',
  'return',
  'vote',
  'quorum',
  'timer-set',
] as const;
const MAX_NTH = scaled(40, 4);
const MAX_EVENTS = 1_500;

const scenarios = bundledFiles('.scenario.yaml');
const regressions = scenarios.filter(({ path }) => ['order-by-arrival', 'voice-over-udp'].includes(idOf(path)));

test('no bundled scenario throws if a node crashes inside a handler', { tags: 'slow' }, () => {
  const errors = new Map<string, string>();
  let runs = 0;
  for (const { path, text, files } of new Set([...regressions, ...sampleOf(scenarios, 10)])) {
    const scenario = parseScenario(text, MODELS, files).scenario!;
    const { trace } = runScenario(scenario);
    if (trace.length > MAX_EVENTS) continue;
    for (const [lane, { id: node }] of trace.header.nodes.entries())
      for (const kind of KINDS) {
        const count = trace.kind.filter((each, i) => each === KIND[kind] && trace.node[i] === lane).length;
        for (let nth = 1; nth <= Math.min(count, MAX_NTH); nth++, runs++) {
          const crash = { kind: 'crash', node, on: 'after', event: { kind, nth }, restartAfterUs: 20_000 } as const;
          try {
            runScenario({ ...scenario, world: withChoices(scenario.world, [crash]) });
          } catch (error) {
            errors.set(String(error).replace(/ at \d+us/, ''), `${idOf(path)}: ${node} after ${kind} ${nth}`);
          }
        }
      }
  }
  expect([...errors]).toEqual([]);
  expect(runs).toBeGreaterThan(scaled(5_000));
});
