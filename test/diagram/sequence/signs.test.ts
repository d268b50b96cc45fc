/** The signs, the hit test and the motion of a sequence diagram, without a browser. */
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { sceneOf } from '../../../src/diagram/content/scene-of';
import { sequenceBefore } from '../../../src/diagram/content/sequence/event-diagram';
import { drawSequence } from '../../../src/diagram/sequence/draw/picture';
import type { SvgNode } from '../../../src/diagram/sequence/draw/svg-node';
import { sequenceHit } from '../../../src/diagram/sequence/hit';
import { layOutSequence } from '../../../src/diagram/sequence/layout/plan';
import type { SequenceLayout } from '../../../src/diagram/sequence/layout/plan';
import { svgTextOf } from '../../../src/formats/svg/node-text';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { KIND } from '../../../src/trace/trace';
import { traceOfSteps } from '../../trace/traces';
import type { Step } from '../../trace/traces';
import { VIEWPORT, layoutOf, numberOf, select, storyNamed, storyPart, textOf } from './pictures';

const MINORITY = `faultline: 1
model: raft
seed: 19
nodes: { server: 5, client: 0 }
faults: [{ crash: { node: s1, at: 0ms } }, { crash: { node: s2, at: 0ms } }, { crash: { node: s3, at: 0ms } }]
until: 340ms`;

const lessonLayout = (id: string): SequenceLayout => layoutOf(storyNamed(id).trace, storyPart(storyNamed(id)));
const endingOf = (id: string): SvgNode[] => drawSequence(lessonLayout(id), { isEnding: true });
const listsIn = (picture: readonly SvgNode[]): string[] =>
  select(picture, 'seq-note').map(({ content }) => select(content, 'seq-entry-text').map(textOf).join(' | '));

describe('votes', () => {
  test('have a band that ends at the granted ones', () => {
    const picture = endingOf('quorum-majority');
    const [alice, , second, , bob] = select(picture, 'seq-lifeline').map((line) => numberOf(line, 'x1'));
    const bands = select(picture, 'seq-quorum').map(({ attributes }) => attributes);
    expect(bands).toMatchObject([
      { x1: alice, x2: second },
      { x1: second, x2: bob },
    ]);
  });

  test('of a minority have no band, and a shared lane has its count', () => {
    const { trace } = runScenario(parseScenario(MINORITY, MODELS).scenario!);
    const picture = drawSequence(layoutOf(trace, storyPart({ trace, noted: [] })));
    expect(select(picture, 'seq-share').map(textOf)).toContain('0 of 3');
    expect(select(picture, 'seq-quorum')).toEqual([]);
  });
});

describe('a list', () => {
  test('keeps its order and its length', () => {
    expect(listsIn(endingOf('chat-lamport-clocks'))).toContain('lunch? 1 | yes! 3 | pizza 5 | sushi 5');
    expect(listsIn(endingOf('timeout-short'))).toContain('e-mail 1 | e-mail 1');
  });

  test('explains its first hollow entry', () => {
    const captions = select(endingOf('commit-remote-write'), 'seq-caption').map(textOf);
    expect(captions.filter((text) => text === '(in memory)')).toHaveLength(1);
  });

  test('has each entry in the colour of its client, and hollow until it is committed', () => {
    const picture = drawSequence(lessonLayout('raft-lock-service'));
    for (const colour of ['client-0', 'client-1']) {
      const client = select(picture, 'seq-name', colour).map(textOf);
      expect([...new Set(select(picture, 'seq-entry-text', colour).map(textOf))]).toEqual(client);
      const changes = select(picture, 'seq-entry', 'seq-changed', colour);
      expect([changes[0]!.className, changes.at(-1)!.className].join()).toMatch(/pending.*,.*safe/);
    }
  });
});

test('only an ending has a gray background', () => {
  const gray = select(endingOf('quorum-majority'), 'seq-label', 'muted').map(textOf);
  expect(gray.filter((text) => text.includes('ignored'))).toHaveLength(2);
  expect(gray).toHaveLength(4);
  expect(select(drawSequence(lessonLayout('quorum-majority')), 'muted')).toEqual([]);
});

test('a screen reader gets the rows in their order, with sender and receiver', () => {
  const rows = select(endingOf('quorum-majority'), 'seq-rows')[0]!.content as SvgNode[];
  expect(rows.slice(1, 4).map(({ attributes }) => attributes['aria-label'])).toEqual([
    'alice to replica-1: Put “pasta”',
    'replica-1: dinner = pasta',
    'replica-1 to alice: Stored, 1 of 3',
  ]);
});

test('a lost message leaves the lifeline of its receiver free', () => {
  const layout = lessonLayout('reply-lost');
  const lost = select(drawSequence(layout), 'seq-line', 'faulty')[0]!;
  const hit = sequenceHit(layout, layout.lanes.xOf(0), numberOf(lost, 'y1') + 1);
  expect(hit).toMatchObject({ part: 'lifeline', lane: 0 });
  expect(sequenceHit(layout, numberOf(lost, 'x1') - 30, numberOf(lost, 'y1')).part).toBe('arrow');
});

test('a large run says what its picture omits, and its labels stay text', () => {
  const steps = Array.from({ length: 2_100 }, (_, t): Step => ({ t, node: 'p', kind: 'note', text: '"/><img>' }));
  const layout = layoutOf(traceOfSteps(steps, ['p']));
  expect(layout.diagram.omission).toContain('events 0 to 1,999 of 2,100');
  const svg = svgTextOf(drawSequence(layout));
  expect([svg.includes('<img'), svg.includes('&lt;img')]).toEqual([false, true]);
});

describe('a motion', () => {
  test('lets a lost reply travel to its cross, and ends in the still picture', () => {
    const { frames, still } = moveTo('reply-lost', KIND.lose);
    const replies = frames.flatMap((frame) => select(frame, 'seq-line', 'response'));
    const tips = replies.map((line) => numberOf(line, 'x2'));
    expect(tips.length).toBeGreaterThan(5);
    expect(tips).toEqual([...new Set(tips)].sort((a, b) => b - a));
    expect(frames.slice(0, -1).flatMap((frame) => select(frame, 'faulty'))).toEqual([]);
    expect(frames.at(-1)).toEqual(still);
  });

  test('ticks no vote before it has arrived', () => {
    const counts = moveTo('quorum-majority', KIND.return).frames.map((frame) => ({
      ticks: select(frame, 'seq-tick', 'granted').length,
      votes: select(frame, 'seq-message').filter(
        ({ content }) => select(content, 'response').length + select(content, 'seq-arrowhead').length === 2,
      ).length,
    }));
    expect(counts.filter(({ ticks, votes }) => ticks > votes)).toEqual([]);
    expect([counts[0]!.ticks, counts.at(-1)!.ticks]).toEqual([0, 2]);
  });
});

/** Plays a first visit from its start to the first event of a kind. */
function moveTo(id: string, kind: number): { frames: SvgNode[][]; still: SvgNode[] } {
  const story = storyNamed(id);
  const { trace } = story;
  const part = storyPart(story);
  const to = trace.kind.indexOf(kind);
  const past = sequenceBefore(trace, runToEnd(sceneOf(trace)), {
    ...part,
    hiddenFrom: to + 1,
    wholeEvents: part.events,
  });
  const layout = layOutSequence(runToEnd(past), VIEWPORT);
  const frames = Array.from({ length: 21 }, (_, k) =>
    drawSequence(layout, { motion: { before: [], frame: { from: -1, to, progress: k / 20 } } }),
  );
  return { frames, still: drawSequence(layout) };
}
