/** While the future is hidden, a step only appends to the sequence diagram. The oracle is the whole story. */
import { expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { sceneOf } from '../../src/diagram/content/scene-of';
import { hiddenFutureAfter } from '../../src/diagram/scene/viewpoint';
import { groupMoments } from '../../src/diagram/structure/moments';
import { prefixOf } from '../../src/diagram/structure/part';
import { sequenceOf } from '../../src/formats/mermaid/write';
import type { Sequence } from '../../src/formats/mermaid/write';
import { KIND } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';
import { MODELS } from '../../src/models/registry';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import { storyEvents } from '../../src/trace/story/story';
import { bundledFiles, idOf } from '../bundled';

const FILES = bundledFiles('.scenario.yaml');
const VIEW = { story: true, viewPx: 600 };

const VOTING = ['quorum-majority', 'raft-election', 'raft-lock-service'];

test.for(VOTING)('an arrival in %s moves no finished row', (id) => {
  const { final, steps } = storyOf(id);
  for (const { lines, signs, to } of steps) {
    const inFlight = signs!.rows!.shown.map((row) => row.is === 'arrow' && row.end === 'envelope');
    const isFinished = (_: unknown, row: number): boolean => inFlight[row] === false;
    expect(lines.filter(isFinished), `before event ${to}`).toEqual(final.lines.filter(isFinished));
  }
});

test.for(['timeout-short', 'adaptive-timeouts', 'commit-in-doubt'])('each step of %s has the same source', (id) => {
  const { final, steps } = storyOf(id);
  expect(new Set(steps.map(({ source }) => source))).toEqual(new Set([final.source]));
});

test.for(VOTING)('a tick in %s appears only below the arrival of its vote', (id) => {
  const { steps, trace } = storyOf(id);
  let tickCount = 0;
  for (const { lines, signs, to } of steps)
    for (const [k, row] of signs!.rows!.shown.entries()) {
      if (row.is !== 'note' || row.votes === undefined) continue;
      const counter = signs!.heads[row.position]!.node;
      const arrivals = lines
        .slice(0, k)
        .flat()
        .filter((event) => event < to && trace.kind[event] === KIND.deliver && trace.node[event] === counter);
      const senders = [counter, ...arrivals.map((event) => trace.node[trace.partner[event]!])];
      const voters = row.votes.ticks
        .filter(({ vote }) => vote !== 'missing')
        .map(({ lane }) => signs!.heads[lane]!.node);
      expect(row.votes.event).toBeLessThan(to);
      expect(senders, `before event ${to}`).toEqual(expect.arrayContaining(voters));
      tickCount += voters.length;
    }
  expect(tickCount).toBeGreaterThan(0);
});

test('a voter without a lane keeps its name in the note', () => {
  expect(storyOf('quorum-majority').final.source).not.toContain('(✓');
  expect(storyOf('quorum-majority', { hiddenLanes: ['replica-1'] }).final.source).toContain('(✓ replica-1, 2)');
});

test('a partition whose sides are not adjacent keeps its note', () => {
  const { signs, source } = storyOf('split-brain', { laneOrder: ['alice', 'bob', 'db-1', 'db-2'] }).final;
  expect(signs!.rows).toMatchObject({ walls: [], bands: [expect.anything()] });
  expect(source).toContain('network partition: alice, db-1 | bob, db-2, monitor');
  expect(source).toContain('(lost: partitioned)');
});

interface Story {
  readonly trace: Trace;
  readonly final: Sequence;
  /** `to` is the first hidden event. */
  readonly steps: readonly (Sequence & { readonly to: number })[];
}

function storyOf(id: string, lanes: { hiddenLanes?: string[]; laneOrder?: string[] } = {}): Story {
  const { text, files } = FILES.find(({ path }) => idOf(path) === id)!;
  const { trace } = runScenario(parseScenario(text, MODELS, files).scenario!);
  const scene = { ...runToEnd(sceneOf(trace)), sentence: undefined };
  const events = Array.from(storyEvents(trace, []));
  const options = { ...VIEW, ...lanes };
  const steps = groupMoments(scene.columns, events, () => false).all.map(({ to }) => {
    const past = { ...runToEnd(sceneOf(prefixOf(trace, to))), sentence: undefined, seenBy: hiddenFutureAfter(to - 1) };
    const shown = events.filter((event) => event < to);
    return { ...sequenceOf(past, { ...options, events: shown, whole: { scene, events } }), to };
  });
  return { trace, steps, final: sequenceOf(scene, { ...options, events }) };
}
