// @module-tag slow
/** While the future is hidden, a step only appends to the sequence diagram. The oracle is the whole story. */
import { expect, test } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { sceneOf } from '../../../src/diagram/content/scene-of';
import { groupMoments } from '../../../src/diagram/structure/moments';
import { sequenceDiagramOf } from '../../../src/diagram/content/sequence/diagram';
import { sequenceBefore } from '../../../src/diagram/content/sequence/event-diagram';
import type { Row, SequenceDiagram } from '../../../src/diagram/content/sequence/rows';
import { KIND } from '../../../src/trace/trace';
import type { Trace } from '../../../src/trace/trace';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { storyEvents } from '../../../src/trace/story/story';
import { bundledFiles, idOf } from '../../bundled';

const FILES = bundledFiles('.scenario.yaml');
const eventsOf = (rows: readonly Row[]): Row['events'][] => rows.map(({ events }) => events);
const textOf = ({ rows }: SequenceDiagram): string => rows.flatMap(({ paragraphs }) => paragraphs).join('\n');

const VOTING = ['quorum-majority', 'raft-election', 'raft-lock-service'];

test.for(VOTING)('an arrival in %s moves no finished row', (id) => {
  const { final, steps } = storyOf(id);
  for (const { rows, to } of steps) {
    const inFlight = rows.map((row) => row.is === 'arrow' && row.end === 'envelope');
    const isFinished = (_: unknown, row: number): boolean => inFlight[row] === false;
    expect(eventsOf(rows).filter(isFinished), `before event ${to}`).toEqual(eventsOf(final.rows).filter(isFinished));
  }
});

test.for(['timeout-short', 'adaptive-timeouts', 'commit-in-doubt'])('each step of %s reserves the same rows', (id) => {
  const { final, steps } = storyOf(id);
  for (const { rows, whole } of steps) {
    expect(whole).toEqual(final.rows);
    expect(rows.filter(({ line }) => line >= final.rows.length)).toEqual([]);
  }
});

test.for(VOTING)('a tick in %s appears only below the arrival of its vote', (id) => {
  const { steps, trace } = storyOf(id);
  let tickCount = 0;
  for (const { heads, rows, to } of steps)
    for (const [k, row] of rows.entries()) {
      if (row.is !== 'note' || row.votes === undefined) continue;
      const counter = heads[row.position]!.nodes[0];
      const arrivals = eventsOf(rows)
        .slice(0, k)
        .flat()
        .filter((event) => event < to && trace.kind[event] === KIND.deliver && trace.node[event] === counter);
      const senders = [counter, ...arrivals.map((event) => trace.node[trace.partner[event]!])];
      const voters = row.votes.ticks.filter(({ vote }) => vote !== 'missing').map(({ lane }) => heads[lane]!.nodes[0]);
      expect(row.votes.event).toBeLessThan(to);
      expect(senders, `before event ${to}`).toEqual(expect.arrayContaining(voters));
      tickCount += voters.length;
    }
  expect(tickCount).toBeGreaterThan(0);
});

test('a voter without a lane keeps its name in the note', () => {
  expect(textOf(storyOf('quorum-majority').final)).not.toContain('(✓');
  expect(textOf(storyOf('quorum-majority', { hiddenLanes: ['replica-1'] }).final)).toContain('(✓ replica-1, 2)');
});

test('a partition whose sides are not adjacent keeps its note', () => {
  const diagram = storyOf('split-brain', { laneOrder: ['alice', 'bob', 'db-1', 'db-2'] }).final;
  expect(diagram).toMatchObject({ walls: [], bands: [expect.anything()] });
  expect(textOf(diagram)).toContain('network partition: alice, db-1 | bob, db-2, monitor');
  expect(textOf(diagram)).toContain('(lost: partitioned)');
});

interface Story {
  readonly trace: Trace;
  readonly final: SequenceDiagram;
  /** `to` is the first hidden event. */
  readonly steps: readonly (SequenceDiagram & { readonly to: number })[];
}

function storyOf(id: string, lanes: { hiddenLanes?: string[]; laneOrder?: string[] } = {}): Story {
  const { text, files } = FILES.find(({ path }) => idOf(path) === id)!;
  const { trace } = runScenario(parseScenario(text, MODELS, files).scenario!);
  const scene = { ...runToEnd(sceneOf(trace)), sentence: undefined };
  const events = Array.from(storyEvents(trace, []));
  const options = { story: true, ...lanes };
  const steps = groupMoments(scene.columns, events, () => false).all.map(({ to }) => {
    return {
      ...runToEnd(sequenceBefore(trace, scene, { ...options, events, hiddenFrom: to, wholeEvents: events })),
      to,
    };
  });
  return { trace, steps, final: sequenceDiagramOf(scene, { ...options, events }) };
}
