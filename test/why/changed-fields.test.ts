// @module-tag slow
/** For a user's code, Why names the fields that each step changes. */
import { expect, test } from 'vitest';
import { runScenario } from '../../src/scenario/run/run';
import { storyEvents } from '../../src/trace/story/story';
import { KIND } from '../../src/trace/trace';
import { chainOf } from '../../src/why/chain';
import { changedFieldsText } from '../../src/why/changed-fields';
import { flowOf } from '../explore/own-flows';
import { eventsOf, IMPORTS, runProtocol } from '../user-code/protocols';

function whyOf(flow: string, fault: string, isFinal: boolean): string {
  const { trace } = runScenario(flowOf(flow, false, `faults: [${fault}]\n`));
  const story = new Set(storyEvents(trace));
  const options = {
    isShown: (event: number) => story.has(event),
    causes: [],
    operations: [],
    unneeded: [],
    onlyKnown: false,
    isFinal,
  };
  const { sentences } = chainOf(trace, trace.kind.indexOf(KIND.violation), options);
  return sentences.map(({ text }) => text).join('\n');
}

test('both releases of a slot are named', () => {
  const why = whyOf('slots', 'pause: { node: worker-1, at: 50ms, for: 40s }', false);
  expect(why).toMatch(/“prune” from supervisor: free 0 → 1; claims removes job-1\n[^]*finish\(job-1\).*: free 0 → 1\n/);
});

test('a missing result is explained by the last changes of the node that the invariant reads', () => {
  const why = whyOf('fanin', 'crash: { node: worker-1, at: 40.1s, restart: 41s }', true);
  expect(why).toMatch(/finish\(c\).*: left 1 → 0; done adds c\n[^]*finish\(c\).*: left 0 → -1$/);
});

test.each([
  ["['x']", "['x', 'x']", ': value adds x'],
  ["['x', 'y']", "['z']", ': value removes x, y and adds z'],
  ["[{ id: 1, status: 'new' }]", "[{ id: 1, status: 'paid' }]", ': value[0][status] new → paid'],
  ['new Map()', "new Map([['key', 2]])", ': value[key] = 2'],
  ['null', "''", ': value nothing → “”'],
  ['1', '1', ''],
])('a change from %s to %s reads “%s”, without hidden fields', (before, after, text) => {
  const outcome = runProtocol(`${IMPORTS}
    export class Store extends Node {
      static hidden = ['writes'];
      writes = 0;
      value = ${before};
      async run() { await this.sleep(1); this.writes++; this.value = ${after}; }
    }`);
  expect(changedFieldsText(outcome.trace, [eventsOf(outcome, 'state').at(-1)!.event])).toBe(text);
});
