/** The clock ruler, the tallies and the bands of long waits. The raw events of each run are the oracle. */
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { formatMoment } from '../../src/base/wording/time';
import { layOutFoot } from '../../src/diagram/foot/foot';
import type { Foot } from '../../src/diagram/foot/foot';
import type { SvgNode } from '../../src/diagram/sequence/draw/svg-node';
import { pageBaseOf } from '../../src/formats/svg/page';
import { storyOptions } from '../../src/formats/svg/story';
import { layOutPicture } from '../../src/formats/svg/write';
import { MODELS } from '../../src/models/registry';
import { isOnPath } from '../../src/notes/course/paths';
import { poseForVisit } from '../../src/notes/predictions/all';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import { KIND } from '../../src/trace/trace';
import type { EventDetails, Trace } from '../../src/trace/trace';
import { bundledFiles, idOf } from '../bundled';
import { measuredPx } from './defects/font';
import { scenarioStory } from './defects/stories';
import type { Story } from './defects/stories';

const scenarios = bundledFiles('.scenario.yaml');
const lesson = (id: string): Story => scenarioStory(scenarios.find(({ path }) => idOf(path) === id)!);

function storyOf(text: string): Story {
  const { scenario, problems } = parseScenario(`faultline: 1\ntitle: Test\n${text}`, MODELS);
  expect(problems).toEqual([]);
  return { id: 'test', trace: runScenario(scenario!).trace, noted: [] };
}

/** `steps` has the last event of each step. */
function footOf({ noted, trace }: Story, widthPx = 600): { foot: Foot | undefined; steps: number[] } {
  const { scene, unfitted } = runToEnd(pageBaseOf(trace, storyOptions(trace, noted)));
  const { moments } = unfitted;
  return { foot: layOutFoot(scene, moments, widthPx), steps: moments?.all.map(({ to }) => to - 1) ?? [] };
}

const partsOf = (foot: Foot, last: number) => (foot.draw(last)[0]?.content ?? []) as readonly SvgNode[];
const textsOf = (foot: Foot, last: number): string[] =>
  partsOf(foot, last).flatMap(({ content }) => (typeof content === 'string' ? content : []));
const descriptionOf = (foot: Foot, last: number): string => String(foot.draw(last)[0]?.attributes['aria-label'] ?? '');
const endingOf = (story: Story): string => descriptionOf(footOf(story).foot!, Infinity);

function savedPicture({ noted, trace }: Story, view: 'space-time' | 'sequence'): string {
  return [...runToEnd(layOutPicture(trace, { ...storyOptions(trace, noted), view })).draw()].join('');
}

const skewed = (clocks: string): Story =>
  storyOf(`model: last-write-wins
params: { order: wall-clock }
nodes: { client: [alice, bob], replica: [node-1, node-2] }
network: { latency: 2ms }
clocks: ${clocks}
workload:
  - { at: 0ms, client: alice, op: add, args: { amount: 1 } }
  - { at: 10ms, client: bob, op: add, args: { amount: 1 } }
until: 100ms`);

const written = (replicas: number, more = ''): Story =>
  storyOf(`model: quorum-store
params: { n: ${replicas}, w: 2, r: 2 }
nodes: { client: [alice], replica: ${replicas} }
network: { latency: 10ms }
workload: [{ at: 0ms, client: alice, op: put, args: { key: dinner, value: pasta } }]
until: 500ms
${more}`);

describe('the clock ruler', () => {
  test('has two intervals with their overlap and their true times', () => {
    expect(textsOf(footOf(lesson('clock-interval')).foot!, Infinity).join(', ')).toBe(
      'overlap: 5 ms, What the clocks say, berlin, 10 ms, 18 ms, true time 11 ms, tokyo, 7 ms, 15 ms, true time 14 ms',
    );
  });

  test('has one row for the readings before a jump, and one for the jump and the readings after it', () => {
    const texts = textsOf(footOf(lesson('clock-step')).foot!, Infinity);
    expect(texts.filter((text) => text === 'alice')).toHaveLength(2);
    expect(texts).toEqual(expect.arrayContaining(['150 ms ahead', 'jumps back 150 ms', 'correct']));
  });

  test('says that a commit wait compares two intervals of one clock', () => {
    expect(textsOf(footOf(lesson('clock-interval-wait')).foot!, Infinity)).toContain('own intervals do not overlap');
  });

  test('follows a scenario of the user', () => {
    const texts = textsOf(footOf(skewed('{ node-2: { offset: -7ms } }')).foot!, Infinity);
    expect(texts).toEqual(expect.arrayContaining(['reads 5 ms', '7 ms behind', 'true time 12 ms', 'correct']));
  });

  test.each([
    ['correct clocks', () => skewed('{}')],
    ['the largest offset that a scenario can have', () => skewed('{ node-1: { offset: 720h } }')],
    ['logical clocks', () => lesson('chat-lamport-clocks')],
  ])('is not drawn for %s', (_, story) => {
    expect(footOf(story()).foot).toBeUndefined();
  });
});

describe('a tally', () => {
  test('marks the deciding vote, and the votes after it as late', () => {
    expect(endingOf(lesson('raft-election'))).toBe(
      's4: RequestVote term 1, needs 3. s4: counted, s3: counted, s5: deciding, s1: late, s2: late.',
    );
  });

  test('does not call a response at the instant of the quorum late', () => {
    expect(endingOf(written(3))).toContain('replica-3: counted, replica-1: deciding, replica-2: replied.');
  });

  test('marks the member of both quorums', () => {
    expect(endingOf(lesson('quorum-majority')).match(/\S+: in both/g)).toEqual(Array(2).fill('replica-2: in both'));
  });

  test.each(['{ to: replica-1 }', '{ from: replica-1 }'])('says “lost” after the loss of %s', (message) => {
    expect(endingOf(written(3, `faults: [{ lose: ${message} }]`))).toContain('replica-1: lost');
  });

  test.each([
    ['two-phase commit, whose lanes have each vote', () => lesson('commit-in-doubt')],
    ['a node that holds several rounds', () => lesson('raft-crash-before-commit')],
    ['more voters than seats', () => written(10)],
  ])('is not drawn for %s', (_, story) => {
    expect(footOf(story()).foot).toBeUndefined();
  });
});

describe.each(['space-time', 'sequence'] as const)('a saved %s diagram', (view) => {
  test.each([
    ['clock-interval', 'overlap: 5 ms'],
    ['primary-steps-down', 'vote on “node-1 dead”'],
    ['lease-expires', '9.6 s later'],
  ])('of %s says “%s”', (id, text) => {
    expect(savedPicture(lesson(id), view)).toContain(text);
  });
});

describe('at every step of every lesson', { tags: 'slow' }, () => {
  const ids = scenarios.map(({ path }) => idOf(path)).filter(isOnPath);

  test('a foot keeps its place, has no overlapping texts, and reveals nothing', () => {
    const checked = ids.flatMap((id) => [350, 600, 1000].flatMap((widthPx) => checkLesson(lesson(id), widthPx)));
    expect(checked.flatMap(({ defects }) => defects)).toEqual([]);
    expect(new Set(checked.map(({ id }) => id)).size).toBeGreaterThan(10);
  });

  function checkLesson(story: Story, widthPx: number): { id: string; defects: string[] }[] {
    const { id, trace } = story;
    const { foot, steps } = footOf(story, widthPx);
    if (foot === undefined) return [];
    const { choices, lastShown } = poseForVisit(id, trace)!;
    const answer = choices.find(({ right }) => right)!.text.replace(/^(?:More than|For) |\.$/g, '');
    const defects = [...steps, lastShown].flatMap((last) =>
      [...collisions(foot, last), ...moves(foot, last), ...unprovenClaims(trace, descriptionOf(foot, last), last)].map(
        (defect) => `${id}, ${widthPx} px, event ${last}: ${defect}`,
      ),
    );
    if (textsOf(foot, lastShown).some((text) => ` ${text} `.includes(` ${answer} `)))
      defects.push(`${id} answers “${answer}”`);
    return [{ id, defects }];
  }
});

function collisions(foot: Foot, last: number): string[] {
  const boxes = partsOf(foot, last).flatMap(({ attributes, className, content }) => {
    if (typeof content !== 'string') return [];
    const widthPx = measuredPx(content, className.includes('strong'));
    const left = Number(attributes['x']) - widthPx * { start: 0, middle: 0.5, end: 1 }[attributes['text-anchor']!]!;
    return { content, left, right: left + widthPx, y: Number(attributes['y']) };
  });
  return boxes.flatMap((a, k) => [
    ...(a.left < 0 || a.right > foot.widthPx || a.y < 9 || a.y + 3 > foot.heightPx ? [`${a.content} is outside`] : []),
    ...boxes
      .slice(0, k)
      .filter((b) => Math.abs(a.y - b.y) < 11 && a.left < b.right && b.left < a.right)
      .map((b) => `${a.content} covers ${b.content}`),
  ]);
}

/** The plate, each interval and each jump stand where they stand at the end. Seats stand on one line. */
function moves(foot: Foot, last: number): string[] {
  const placesAt = (event: number): string[] =>
    partsOf(foot, event).flatMap(({ attributes, className }) => {
      if (/foot-(?:plate|bar|jump)/.test(className)) return JSON.stringify(attributes);
      return className.includes('foot-seat') ? `seat ${attributes['y']} ${attributes['width']}` : [];
    });
  const final = placesAt(Infinity);
  return placesAt(last).flatMap((place) => (final.includes(place) ? [] : `${place} moves`));
}

/** Returns the statements of a description that the events up to `last` do not support. */
function unprovenClaims(trace: Trace, description: string, last: number): string[] {
  const past = <K extends keyof typeof KIND & keyof EventDetails>(kind: K) =>
    Array.from({ length: last + 1 }, (_, event) => event)
      .filter((event) => trace.kind[event] === KIND[kind])
      .map((event) => ({
        event,
        node: trace.header.nodes[trace.node[event]!]!.id,
        ...(trace.detail(event) as EventDetails[K]),
      }));
  const readings = [...description.matchAll(/At (.+?), the clock of (\S+) (reads|jumps)/g)].filter(
    ([, time, name, verb]) =>
      !past(verb === 'reads' ? 'clock' : 'clock-set').some(
        ({ event, node }) => node === name && formatMoment(trace.t[event]!) === time,
      ),
  );
  const seats = [...description.matchAll(/(\S+): .+?, needs \d+\. (.+?)\.(?: |$)/g)].flatMap(([, collector, list]) =>
    list!.split(', ').filter((seat) => {
      const [name, status] = seat.split(': ') as [string, string];
      const counts = past('quorum').filter(({ node }) => node === collector);
      const withVote = counts.filter(({ facts }) => facts?.votes.includes(name));
      if (status === 'counted') return withVote.length === 0;
      if (status === 'deciding' || status === 'in both') return !withVote.some(({ reached }) => reached);
      if (status === 'no reply yet') return counts.length === 0;
      if (status !== 'lost') return !past('deliver').some(({ from, node }) => from === name && node === collector);
      const senderOf = (event: number): string => trace.header.nodes[trace.node[trace.partner[event]!]!]!.id;
      return !past('lose').some(
        ({ event, to }) => [to, senderOf(event)].sort().join() === [name, collector].sort().join(),
      );
    }),
  );
  return [...readings.map(([claim]) => claim), ...seats];
}
