// @module-tag slow
/** Checks the envelopes and the result's label of each step against the trace and the drawn outlines. */
import { describe, expect, test } from 'vitest';
import { RING_PX } from '../../src/diagram/frame/glyphs';
import { eventOfKey } from '../../src/diagram/frame/keys';
import type { Layer } from '../../src/diagram/frame/layer';
import { drawDimmedFlights } from '../../src/diagram/past/dimmed-flights';
import { isOnPath } from '../../src/notes/course/paths';
import { sentenceOf, withSentence } from '../../src/trace/lesson';
import { find } from '../../src/trace/match';
import { KIND, nodeOf } from '../../src/trace/trace';
import type { EventDetails } from '../../src/trace/trace';
import { bundledFiles, idOf } from '../bundled';
import { IS_FULL } from '../sampling';
import { drawSteps, drawStory } from './defects/drawing';
import type { Drawing, DrawnShape } from './defects/drawing';
import { distance, intersect, touches } from './defects/geometry';
import { EXPORT, HALF_WINDOW } from './defects/layouts';
import { scenarioStory } from './defects/stories';
import type { Story } from './defects/stories';

const files = new Map(bundledFiles('.scenario.yaml').map((file) => [idOf(file.path), file]));
const storyOf = (id: string): Story => scenarioStory(files.get(id)!);
const stepsOf = (story: Story): Drawing[] => drawSteps(story, HALF_WINDOW, story.trace.length - 1).slice(0, -1);
const shapesOf = ({ shapes }: Drawing, name: string): DrawnShape[] =>
  shapes.filter(({ classes }) => classes[0] === name);
const resultIn = ({ texts }: Drawing): string =>
  texts.flatMap(({ classes, text }) => (classes[0] === 'ring-label' ? text : [])).join(' ');

test.each(IS_FULL ? [...files.keys()].filter(isOnPath) : ['raft-election', 'quorum-majority'])(
  'in %s, each message in flight is a stub or has a separate envelope, and has no arrowhead',
  (id) => {
    for (const step of stepsOf(storyOf(id))) {
      const last = step.frame.lastShown!;
      const pending = (name: string): number[] =>
        shapesOf(step, name).flatMap(({ classes, event }) => (event > last && !classes.includes('stub') ? event : []));
      expect(pending('envelope')).toEqual(pending('message'));
      expect(pending('arrow')).toEqual([]);
      // Two messages on one short line can share an envelope.
      const distinct = new Map(shapesOf(step, 'envelope').map((shape) => [shape.at.join(), shape]));
      const colliding = [...distinct.values()].filter(({ edges }, k, all) =>
        all.slice(0, k).some((other) => other.edges.some((edge) => touches(edges.slice(0, 4), edge))),
      );
      expect(colliding.map(({ event }) => `#${event} after #${last}`)).toEqual([]);
    }
  },
);

test('an envelope names its receiver', () => {
  const story = storyOf('raft-election');
  const { trace } = story;
  const names = stepsOf(story).flatMap(({ texts }) => texts.filter(({ classes }) => classes.includes('receiver')));
  const receivers = names.map(({ event }) => (trace.detail(trace.partner[event]!) as EventDetails['send']).to);
  expect(receivers).toContain('s1');
  expect(names.map(({ text }) => text)).toEqual(receivers.map((name) => `to ${name}`));
});

test('a dimmed future has the same envelopes as a hidden one', () => {
  const story = storyOf('quorum-majority');
  const { frame } = drawStory(story.trace, story.noted, HALF_WINDOW);
  for (const step of stepsOf(story)) {
    const ends = new Set<number>();
    const layer: Layer = { begin() {}, end() {}, path() {}, text() {}, glyph: (key) => void ends.add(eventOfKey(key)) };
    drawDimmedFlights({ lines: layer, marks: layer }, frame, step.frame.lastShown!);
    expect(ends).toEqual(new Set(shapesOf(step, 'envelope').map(({ event }) => event)));
  }
});

describe('the label of the result', () => {
  test('appears at the step of its event', () => {
    const story = storyOf('raft-election');
    const { event, result } = sentenceOf(story.trace)!;
    const steps = stepsOf(story);
    expect(steps.map(resultIn)).toContain(result);
    expect(steps.map(resultIn)).toEqual(steps.map(({ frame }) => (frame.lastShown! < event ? '' : result)));
  });

  test.each([
    ['reply-lost', KIND.violation, 'an order is charged more than once', 'violates “charged at most once”'],
    ['leader-fails', KIND.crash, '', 'db-1 crashes'],
  ])('has a default in %s, which depends on whether the model names its failures', (id, kind, text, fallback) => {
    const { trace } = storyOf(id);
    const unworded = withSentence(trace, { event: trace.kind.indexOf(kind), text: 'It fails.', kind: 'failure' });
    expect(resultIn(drawStory(unworded, [], HALF_WINDOW))).toBe(text);
    const { failures: _failures, ...show } = trace.header.show!;
    expect(resultIn(drawStory({ ...unworded, header: { ...trace.header, show } }, [], HALF_WINDOW))).toBe(fallback);
  });

  test.each([
    ['reply-lost', false],
    ['photos-fresh-names', true],
  ])('is hollow only at a cause of the result: %s', (id, isHollow) => {
    const plates = shapesOf(drawStory(storyOf(id).trace, [], HALF_WINDOW), 'ring-plate');
    expect(plates.map(({ classes }) => classes.includes('hollow'))).toEqual([isHollow]);
  });

  test('has space beside a note in a narrow split vote', () => {
    const { trace } = storyOf('raft-split-vote');
    const narrow = { ...HALF_WINDOW, size: { acrossPx: 450, alongPx: 470 } };
    expect(resultIn(drawStory(trace, [sentenceOf(trace)!.event], narrow))).toBe('s3 wins term 2');
  });
});

describe('a lesson', () => {
  // The diagram in a window of 1280 × 720 with the side bar.
  const laptop = { ...HALF_WINDOW, size: { acrossPx: 631, alongPx: 470 } };
  const endingOf = ({ trace }: Story): Drawing => drawStory(trace, [], laptop);
  const textOf = ({ texts }: Drawing, start: string) => texts.find(({ text }) => text.startsWith(start))!;
  const topOf = ({ edges }: Pick<DrawnShape, 'edges'>): number => Math.min(...edges.flat().map(([, y]) => y));

  test.each([
    ['highlighted', 'raft-election', 'heartbeat', { kind: 'deliver', type: 'AppendEntries' }],
    ['first', 'quorum-majority', 'Put', { kind: 'deliver', type: 'Put' }],
  ] as const)('labels a broadcast at its %s arrow', (_, id, label, rule) => {
    const story = storyOf(id);
    const step = drawStory(story.trace, story.noted, { ...laptop, isUnfinished: true });
    const [line] = shapesOf(step, 'message').find(({ event }) => event === find(story.trace, rule))!.edges;
    expect(Math.min(...textOf(step, label).edges.map(([corner]) => distance(line!, corner)))).toBeLessThan(20);
  });

  test.each(['transfer-crash', 'raft-lock-service'])('keeps the result of %s off the strips of other nodes', (id) => {
    const ending = endingOf(storyOf(id));
    const [plate] = shapesOf(ending, 'ring-plate');
    const strips = shapesOf(ending, 'strip');
    expect(strips.length).toBeGreaterThan(1);
    expect(strips.filter(({ edges }) => plate!.edges.some((edge) => touches(edges, edge)))).toEqual([]);
  });

  // The last strip is the new node or the inserted row.
  test.each(['rebalance-partitions', 'isolation-phantom'])(
    'keeps the result of %s off the strips that it does not describe',
    (id) => {
      const ending = endingOf(storyOf(id));
      const [plate] = shapesOf(ending, 'ring-plate');
      const strips = shapesOf(ending, 'strip');
      const lastX = Math.max(...strips.map(({ at: [x] }) => x));
      const others = strips.filter(({ at: [x] }) => x < lastX);
      expect(others.length).toBeGreaterThan(0);
      expect(others.filter(({ edges }) => plate!.edges.some((edge) => touches(edges, edge)))).toHaveLength(0);
    },
  );

  test('has gray stubs only at the step of its deciding vote', () => {
    const story = storyOf('raft-election');
    const steps = stepsOf(story);
    const hasGray = steps.map((step) => shapesOf(step, 'message').some(({ classes }) => classes.includes('stub')));
    const resultStep = steps.findIndex((step) => resultIn(step) !== '');
    expect(hasGray).toEqual(steps.map((_, k) => k === resultStep));
  });

  test('draws the committed entries of a lane in the order of its log', () => {
    const story = storyOf('raft-lock-service');
    const committed = endingOf(story).texts.filter(
      ({ classes, event }) => classes.includes('safe') && nodeOf(story.trace, event) === 's2',
    );
    expect(committed.map(({ text }) => text)).toEqual(['app-7', 'app-9']);
  });

  test('words or removes the counts before a quorum', () => {
    const firstCounts = (id: string): string[] =>
      endingOf(storyOf(id)).texts.flatMap(({ text }) => (text.startsWith('1 of') ? text : []));
    expect(firstCounts('raft-election')).toEqual(['1 of 5 votes']);
    expect(firstCounts('raft-lock-service')).toEqual([]);
  });

  test('gives five lanes enough width for the labels of their clients', () => {
    const owners = endingOf(storyOf('raft-lock-service')).texts.filter(({ text }) => text.startsWith('owner'));
    expect(owners.map(({ text }) => text)).toEqual(['owner: app-7', 'owner: app-7']);
  });

  test('names a pause above the expiry that happens during it', () => {
    const step = stepsOf(storyOf('lease-expires-fenced')).find((each) => shapesOf(each, 'lease-end').length > 0)!;
    expect(topOf(textOf(step, 'paused'))).toBeLessThan(topOf(shapesOf(step, 'lease-end')[0]!));
  });

  test('keeps the text of a final crash in its place at the ending', () => {
    const story = storyOf('raft-lock-service');
    const ending = drawStory(story.trace, story.noted, HALF_WINDOW);
    expect(textOf(ending, 'crashed').edges).toEqual(textOf(stepsOf(story).at(-1)!, 'crashed').edges);
  });

  test('keeps the ring off the text of a final crash', () => {
    const ending = endingOf(storyOf('commit-in-doubt'));
    const crashed = [...ending.frame.laneTexts].find(
      ({ content }) => content.event === textOf(ending, 'crashed').event,
    )!;
    expect(crashed.top).toBeGreaterThan(shapesOf(ending, 'decisive')[0]!.at[1] + RING_PX);
  });

  test.each([HALF_WINDOW, EXPORT])('has the equal texts of simultaneous blocks on one line in $name', (layout) => {
    const { trace, noted } = storyOf('commit-in-doubt');
    const tops = drawStory(trace, noted, layout)
      .texts.filter(({ text }) => text === 'in doubt')
      .map(topOf);
    expect(tops).toEqual([tops[0], tops[0], tops[0]]);
  });

  test('keeps its result off the blocks of other nodes', () => {
    const ending = endingOf(storyOf('lease-expires-fenced'));
    const [plate] = shapesOf(ending, 'ring-plate');
    const blockEdges = shapesOf(ending, 'strip-block').flatMap(({ edges }) => edges);
    expect(blockEdges.filter((edge) => plate!.edges.some((own) => intersect(own, edge)))).toEqual([]);
  });
});
