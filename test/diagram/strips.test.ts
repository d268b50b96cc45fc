/** The strips, blocks and cards in the lanes of a story, on bundled scenarios and on small traces. */
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { sceneOf } from '../../src/diagram/content/scene-of';
import { clockErrorAt } from '../../src/diagram/content/heads/clock-error';
import { drawWindow } from '../../src/diagram/draw/window';
import { formatDuration } from '../../src/base/wording/duration';
import { fitStory } from '../../src/diagram/fit';
import type { Layer } from '../../src/diagram/frame/layer';
import type { Axis } from '../../src/diagram/layout/axis';
import { rowYs } from '../../src/diagram/placement/row-space';
import { fitStrips, placeStrips } from '../../src/diagram/strips/place';
import { positionToY } from '../../src/diagram/placement/row-positions';
import type { Scene } from '../../src/diagram/scene/scene';
import { withStrips } from '../../src/diagram/strips/layout';
import { layOutPage } from '../../src/formats/svg/page';
import { MODELS } from '../../src/models/registry';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import { traceOf } from '../../src/trace/trace';
import type { Trace, TraceHeader } from '../../src/trace/trace';
import { bundledFiles, idOf } from '../bundled';
import { traceOfSteps } from '../trace/traces';
import type { Step } from '../trace/traces';
import { drawStory, storyWindow } from './defects/drawing';
import { recordWindow } from '../webview/diagram/recording';
import type { Recording } from '../webview/diagram/recording';

const VIEWPORT = { timeDirection: 'down', size: { acrossPx: 1400, alongPx: 660 } } as const;

function bundled(id: string): Trace {
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!;
  return runScenario(parseScenario(text, MODELS, files).scenario!).trace;
}

function recorded(steps: readonly Step[], header: Partial<TraceHeader> = {}): Trace {
  const bare = traceOfSteps(steps);
  return traceOf({ ...bare.header, ...header }, bare);
}

/** Returns the texts of a node's captions and cards, and the classes of its segments, from top to bottom. */
function laneOf(trace: Trace, name: string, lanes = storyWindow(trace, [], VIEWPORT).lanes) {
  const strip = lanes.strips!.lanes.find(({ node }) => trace.header.nodes[node]!.id === name);
  const { captions = [], cards = [], segments = [] } = strip ?? {};
  const textOf = ({ typeset: { pieces } }: (typeof captions | typeof cards)[number]): string =>
    pieces.flatMap((piece) => ('text' in piece ? [piece.text] : [])).join(' ');
  return {
    captions: captions.map(textOf),
    cards: cards.map(textOf),
    boxes: captions.flatMap(({ typeset }) =>
      typeset.pieces.flatMap((piece) => ('d' in piece ? [piece.className] : [])),
    ),
    segments: segments.toSorted((a, b) => a.from - b.from).map(({ className }) => className),
  };
}

/** Like `laneOf`, in a changed scene. The story also has the `noted` events. */
function laneWith(trace: Trace, name: string, change: Partial<Scene>, noted: readonly number[] = []) {
  const window = storyWindow(trace, noted, VIEWPORT);
  return laneOf(trace, name, withStrips({ ...window, scene: { ...window.scene, ...change } }));
}

/** The perspective of a node at the end of a trace. */
function seenBy(name: string, { length }: Trace): Partial<Scene> {
  return { seenBy: { kind: 'node-view', name, event: length - 1, knows: () => true, last: () => length - 1 } };
}

test.each([
  ['commit-local', /flushes/, 0],
  ['shop-down', /receiver down/, 0],
  ['fencing-unreachable', /partitioned/, 1],
  ['chain-update', /^(?:head|tail)$/, 0],
  ['chat-vector-clocks', /concurrent/, 3],
])('no label of %s repeats a box, a block or a wall', (id, pattern, count) => {
  const { texts } = drawStory(bundled(id), [], VIEWPORT);
  expect(texts.filter(({ text, classes }) => classes[0] !== 'ring-label' && pattern.test(text))).toHaveLength(count);
});

describe('a strip', () => {
  test('of cells that show only their keys has a box for each key, and keeps its tint', () => {
    const { captions, boxes, segments } = laneOf(bundled('answer-before-question'), 'west');
    expect(captions).toEqual(['answer', 'question']);
    expect(boxes).toHaveLength(2);
    expect(segments).toEqual(['strip safe neutral']);
  });

  test('of a queue lasts from its first entry until it is empty', () => {
    const { lanes, axis } = storyWindow(bundled('shard-hash-hot-key'), [], VIEWPORT);
    const timeAt = (row: number): number => axis.columns.t[axis.moments!.all[row]!.events[0]!]!;
    const segments = lanes.strips!.lanes.flatMap((strip) => strip.segments);
    expect(segments.map(({ from, to }) => [timeAt(from), timeAt(to)])).toEqual([[10_000, 90_000]]);
  });

  test('takes the colour of the request that a digest names', () => {
    const trace = bundled('pbft-two-liars');
    const boxes = ['replica-1', 'replica-2'].flatMap((name) => laneOf(trace, name).boxes);
    expect(boxes).toEqual(['figure-box safe client-0', 'figure-box safe client-1']);
  });

  test('takes the colour of its own transaction in a batch', () => {
    expect(laneOf(bundled('order-planned'), 'rome').segments.slice(1)).toEqual([
      'strip safe client-0',
      'strip safe client-1',
    ]);
  });

  test('does not show the messages in flight in the perspective of a node', () => {
    const trace = bundled('queue-for-one');
    const { id } = trace.header.nodes.find(({ role }) => role === 'switch')!;
    expect([laneOf(trace, id).boxes.length > 0, laneWith(trace, id, seenBy(id, trace)).boxes]).toEqual([true, []]);
  });

  test('shows speculative values as hollow boxes', () => {
    const { boxes } = laneOf(bundled('serial-answer-kept-back'), 'partition-1');
    expect(boxes.filter((name) => name.includes('client'))).toEqual(Array(4).fill('figure-box pending client-0'));
  });

  test('takes the colour of the client that writes an earlier value again', () => {
    const { captions, segments } = laneOf(bundled('leap-second-repeated'), 'shop');
    expect(captions.slice(1, 4)).toEqual(['23:59:59.600', '23:59:59.300', '23:59:59.600']);
    expect(segments.slice(1, 4)).toEqual(['client-0', 'client-1', 'client-1'].map((hue) => `strip safe ${hue}`));
  });

  test('looks the same on a leader and on a follower', () => {
    const trace = bundled('declared-dead');
    const [leader, follower] = ['node-2', 'node-3'].map((name) => laneOf(trace, name));
    expect([leader!.segments.includes('strip-block role'), leader!.boxes]).toEqual([true, []]);
    expect(leader!.segments.at(-1)).toBe(follower!.segments.at(-1));
  });

  test('names the term of an entry if the story has several', () => {
    expect(laneOf(bundled('raft-figure-8-three'), 's3').captions).toContain('put 2, term 2');
    expect(laneOf(bundled('kafka-isr-shrinks-and-grows'), 'broker-2').captions).toContain('tea');
  });

  test('shows the ISR, and the entries that a primary has deleted', () => {
    expect(laneOf(bundled('kafka-clean-election'), 'controller').captions).toEqual([
      'ISR: broker-1, broker-2',
      'ISR: broker-1',
      'ISR: none',
    ]);
    expect(laneOf(bundled('follower-too-far-behind'), 'primary').captions.at(-1)).toBe('tea bread deleted');
  });

  test('shows the value that a restart loses', () => {
    expect(laneOf(bundled('register-forgets'), 'replica-2').captions).toContain('“1” is lost');
  });
});

describe('a text', () => {
  const none: Layer = { begin() {}, path() {}, glyph() {}, text() {}, end() {} };
  const layers = {
    bands: none,
    lanes: none,
    bars: none,
    regions: none,
    lines: none,
    marks: none,
    chips: none,
    labels: none,
  };
  const surfaces = { layers, grid: none, times: none, ghosts: none, changes: none };

  test.each(['commit-all-yes', 'commit-in-doubt', 'paxos-duel', 'list-journal', 'commit-wait'])(
    'of %s is drawn, and a value stands directly below its row or its card',
    (id) => {
      const window = storyWindow(bundled(id), [], VIEWPORT);
      const axis = fitStory(window);
      const { frame } = drawWindow(surfaces, { ...window, axis });
      const placed = placeStrips(frame);
      expect(placed).toHaveLength(
        window.lanes.strips!.lanes.flatMap(({ captions, cards }) => [...captions, ...cards]).length,
      );
      const yOf = positionToY(frame);
      const offsets = placed.flatMap(({ content, node, top }) => {
        if ('at' in content || content.isOfPeriod) return [];
        const above = placed.filter((other) => other.node === node && other.top < top);
        return [top - Math.max(yOf(content.from), ...above.map((other) => other.top + other.content.alongPx))];
      });
      expect(offsets.length).toBeGreaterThan(2);
      expect(Math.max(...offsets)).toBeLessThanOrEqual(10.01);
    },
  );

  test('of one line does not make its row higher, even if arrows cross it', () => {
    const window = storyWindow(bundled('quorum-overlaps'), [], VIEWPORT);
    const { frame } = drawWindow(surfaces, window);
    const distances = (axis: Axis): number[] => rowYs(axis).map((y, row, ys) => Math.round(y - (ys[row - 1] ?? y)));
    expect(distances(fitStrips(window.axis, frame))).toEqual(distances(window.axis));
  });
});

describe('a block', () => {
  const steps: Step[] = [
    { t: 0, node: 'a', kind: 'note', text: 'starts' },
    { t: 1_000, node: 'a', kind: 'state', cause: 0, set: {}, role: 'follower' },
    { t: 2_000, node: 'a', kind: 'state', cause: 0, set: {}, role: 'leader' },
    { t: 1_000_000, node: 'a', kind: 'pause' },
    { t: 71_000_000, node: 'a', kind: 'resume' },
    { t: 72_000_000, node: 'a', kind: 'crash' },
    { t: 72_500_000, node: 'a', kind: 'restart' },
  ];

  test('has a name and a duration, and a pause interrupts a role', () => {
    expect(laneOf(recorded(steps), 'a').captions).toEqual(['leader', 'paused 1 min 10 s', 'leader', 'crashed 500 ms']);
  });

  test('has no duration if another period interrupts it', () => {
    const [whole, interrupted] = [[], steps.slice(3, 5)].map((pause) => {
      const trace = recorded(
        [
          steps[0]!,
          { t: 2_000, node: 'a', kind: 'state', cause: 0, set: { lock: 'x' } },
          ...pause,
          { t: 80_002_000, node: 'a', kind: 'state', cause: 0, set: { lock: null } },
        ],
        {
          nodes: [{ id: 'a', role: 'server' }],
          show: { tracks: { span: { server: [{ while: 'lock', word: 'waits for', look: 'waits' }] } } },
        },
      );
      return laneWith(trace, 'a', {}, [1, trace.length - 1]).captions.join();
    });
    expect(whole).toContain(formatDuration(80_000_000));
    expect(interrupted).not.toContain(formatDuration(80_000_000));
  });

  test('shows a lower bound if the run ends first', () => {
    const trace = recorded([...steps.slice(0, 4), { t: 3_000_000, node: 'b', kind: 'note', text: 'ends' }]);
    expect(laneOf(trace, 'a').captions).toEqual(['leader', 'paused ≥ 2 s']);
  });

  describe('of a wait that outlasts the story', () => {
    const trace = recorded(
      [
        steps[0]!,
        { t: 1_000_000, node: 'a', kind: 'state', cause: 0, set: { lock: 'x' } },
        { t: 3_000_000, node: 'a', kind: 'note', text: 'the last event of the story' },
        { t: 4_000_000, node: 'a', kind: 'state', cause: 0, set: { lock: null } },
        { t: 9_000_000, node: 'a', kind: 'note', text: 'ends' },
      ],
      {
        nodes: [{ id: 'a', role: 'server' }],
        show: { tracks: { span: { server: [{ while: 'lock', word: 'waits for', look: 'waits' }] } } },
      },
    );
    const { window } = runToEnd(layOutPage(trace, { story: true, events: [0, 1, 2] }));

    test('has its true duration in an export', () => {
      expect(laneOf(trace, 'a', window.lanes).captions).toEqual(['waits for x 3 s']);
    });

    test('has a bound that ends with the loaded part of its track', () => {
      const lanes = withStrips({ ...window, scene: runToEnd(sceneOf(trace, 3)) });
      expect(laneOf(trace, 'a', lanes).captions).toEqual(['waits for x ≥ 2 s']);
    });
  });

  test('shows an upper bound if the time of a crash is an estimate', () => {
    const estimated = steps.map((step) => (step.kind === 'crash' ? { ...step, untimed: true as const } : step));
    expect(laneOf(recorded(estimated), 'a').captions.at(-1)).toBe('crashed ≤ 1.5 s');
  });

  test('rounds a lower bound down', () => {
    const trace = recorded([...steps.slice(0, 4), { t: 3_995_000, node: 'b', kind: 'note', text: 'ends' }]);
    expect(laneOf(trace, 'a').captions.at(-1)).toBe('paused ≥ 2.99 s');
  });

  test('rounds an upper bound up', () => {
    const estimated = { ...steps[5]!, untimed: true as const };
    const trace = recorded([...steps.slice(0, 5), estimated, { t: 72_501_000, node: 'a', kind: 'restart' }]);
    expect(laneOf(trace, 'a').captions.at(-1)).toBe('crashed ≤ 1.51 s');
  });

  test('has no duration in a trace without times', () => {
    expect(laneOf(recorded(steps, { timed: false }), 'a').captions).toEqual(['leader', 'paused', 'leader', 'crashed']);
  });

  test('does not reveal a fault in the perspective of a node', () => {
    const trace = recorded(steps);
    expect(laneWith(trace, 'a', seenBy('a', trace)).captions).toEqual(['leader']);
  });

  test('has no duration in a comparison', () => {
    const trace = recorded(steps);
    const { captions } = laneWith(trace, 'a', { info: { header: trace.header, comparison: { first: 0 } } });
    expect(captions).toEqual(laneOf(recorded(steps, { timed: false }), 'a').captions);
  });

  test('shows the uncertainty interval of a read', () => {
    expect(laneOf(bundled('uncertainty-in-vain'), 'berlin').captions).toContain('uncertain: 105 ms to 155 ms');
  });

  test.each([
    [999, '999 µs'],
    [10_949_000, '10.9 s'],
    [70_000_000, '1 min 10 s'],
    [150_000_000, '2 min 30 s'],
    [10_800_000_000, '3 h'],
  ])('of %i µs lasts %s', (us, text) => {
    expect(formatDuration(us)).toBe(text);
  });
});

describe('the block of a timer', () => {
  const timer = { node: 'a', timer: 1, name: 'timeout' } as const;
  /** Returns a trace in which a timer of 100 ms fires after these steps. */
  const waiting = (between: readonly Step[] = [], id = 1): Trace =>
    recorded([
      { t: 1_000, node: 'a', kind: 'note', text: 'waits' },
      { ...timer, t: 1_000, kind: 'timer-set', cause: 0, due: 101_000 },
      ...between,
      { ...timer, timer: id, t: 101_000, kind: 'timer' },
    ]);
  const textOf = (trace: Trace, change = {}): string =>
    laneWith(trace, 'a', change, [trace.length - 1]).captions.join();

  test('is omitted in the perspective of a node, and if another block overlaps it', () => {
    const trace = waiting();
    const paused = waiting([
      { t: 40_000, node: 'a', kind: 'pause' },
      { t: 50_000, node: 'a', kind: 'resume' },
    ]);
    const texts = [textOf(trace), textOf(trace, seenBy('a', trace)), textOf(paused)];
    expect(texts.map((text) => text.includes('timeout'))).toEqual([true, false, false]);
  });

  test('continues if the timer is set again for the same time', () => {
    const setAgain: Step[] = [
      { t: 40_000, node: 'a', kind: 'note', text: 'still waits' },
      { ...timer, t: 40_000, kind: 'timer-cancel', cause: 2 },
      { ...timer, timer: 2, t: 40_000, kind: 'timer-set', cause: 2, due: 101_000 },
    ];
    expect(textOf(waiting(setAgain, 2))).toContain(formatDuration(100_000));
  });
});

describe('a clock', () => {
  test('has its readings on its lane, and its error in the head', () => {
    const trace = bundled('last-write-loses');
    const { scene } = storyWindow(trace, [], VIEWPORT);
    const headOf = (name: string): string => clockErrorAt(scene, scene.columns.nodeIndex(name), 0).text;
    expect(['node-1', 'node-2', 'alice'].map(headOf)).toEqual(['clock 20 ms ahead', 'clock correct', '']);
    expect(laneOf(trace, 'node-2').cards).toEqual(['clock 12 ms', 'discards “2”: 12 < 22 ms']);
  });

  test('is correct again after it is stepped back', () => {
    const trace = bundled('clock-step');
    const { scene } = storyWindow(trace, [], VIEWPORT);
    const texts = [0, trace.length - 1].map(
      (event) => clockErrorAt(scene, scene.columns.nodeIndex('alice'), event).text,
    );
    expect(texts).toEqual(['clock 150 ms ahead', 'clock now correct']);
  });

  test('has intervals that overlap without commit wait, and no longer overlap after it', () => {
    expect(laneOf(bundled('no-commit-wait'), 'tokyo').cards).toEqual(['7–15 ms overlap']);
    expect(laneOf(bundled('commit-wait'), 'berlin').cards).toEqual(['10–18 ms', '18–26 ms no overlap']);
  });
});

describe('a rejection', () => {
  test.each([
    ['old term', 1, ['rejects: term 1 < 2']],
    ['old term', 2, []],
    ['duplicate', 1, []],
  ])('for “%s” of a message of term %i needs no declaration', (ignored, term, cards) => {
    const trace = recorded(
      [
        { t: 0, node: 'b', kind: 'state', set: { term: 2 } },
        { t: 1, node: 'a', kind: 'send', msg: 1, to: 'b', type: 'Append', body: { term } },
        { t: 2, node: 'b', kind: 'deliver', cause: 1, msg: 1, from: 'a', type: 'Append', ignored },
      ],
      { show: { bands: { '': { round: { field: 'term', word: 'term' } } } } },
    );
    expect(laneOf(trace, 'b').cards).toEqual(cards);
  });
});

describe('a window', () => {
  const textsOf = ({ find }: Recording): string[] =>
    [...find('strip-text'), ...find('figure-text')].map(({ className, content, y }) => `${y} ${className} ${content}`);

  test.each([false, true])('has the blocks, values and cards of the story (rightward: %s)', (rightward) => {
    const size = rightward ? { widthPx: 6_000, heightPx: 600 } : { widthPx: 1_100, heightPx: 4_000 };
    const { find } = recordWindow(bundled('lease-pause-fenced'), { ...size, rightward });
    expect(find('strip-text').map(({ content }) => content)).toEqual(
      expect.arrayContaining(['paused', '16 s', '10 s', 'b', 'token 2', 'rejects: 1 < 2']),
    );
  });

  test('draws a text at the same place and in the same colour after scrolling', () => {
    const trace = bundled('two-centres-last-write');
    const all = textsOf(recordWindow(trace, { heightPx: 2_000 }));
    const parts = [0, 300, 600, 900, 1_200].flatMap((top) => textsOf(recordWindow(trace, { top, heightPx: 400 })));
    expect(all.filter((text) => /client-1 .*eggs/.test(text))).toHaveLength(2);
    expect(new Set(parts)).toEqual(new Set(all));
  });

  test('colours a value without a client by the whole run', () => {
    const writes = Array.from({ length: 40 }, (_, k): Step => ({
      t: k * 1_000,
      node: 'a',
      kind: 'state',
      set: { x: `v${k}` },
    }));
    const trace = recorded(writes, { show: { figures: [{ is: 'cells', title: 'x', fields: ['x'] }] } });
    const colours = (top: number, heightPx: number): string[] =>
      recordWindow(trace, { top, heightPx })
        .find('strip-text')
        .map(({ className, content }) => `${className} ${content}`);
    const parts = [300, 400, 500].flatMap((top) => colours(top, 200));
    expect(parts.join()).toContain('owner');
    expect(colours(0, 2_000)).toEqual(expect.arrayContaining(parts));
  });
});

test('a queue draws each job once, also if two jobs arrive at the same instant', () => {
  const { captions } = laneOf(bundled('failover-overload'), 'node-2');
  expect(captions.join().match(/e-mail \d|\d queued/g)).toEqual(['e-mail 2', 'e-mail 1', 'e-mail 3', '2 queued']);
});

test('the text of a block precedes the values in that block', () => {
  const trace = bundled('failover-overload');
  const placed = placeStrips(drawStory(trace, [], VIEWPORT).frame);
  const texts = placed.filter(({ node }) => trace.header.nodes[node]!.id === 'node-1').sort((a, b) => a.top - b.top);
  expect(texts[0]!.content).toMatchObject({ isOfPeriod: true });
});

test('a transaction record has its own strip beside the accounts, also in a narrow lane', () => {
  const trace = bundled('transfer-record-only');
  const { lanes } = storyWindow(trace, [], { ...VIEWPORT, size: { acrossPx: 640, alongPx: 520 } });
  expect(laneOf(trace, 'store', lanes).captions).toEqual(
    expect.arrayContaining(['transfer 1', 'pending v1', 'committed v2']),
  );
});

test.each([
  ['isolation-read-skew', []],
  ['isolation-read-skew-prevented', ['70 old: 100', '80 old: 50']],
])('%s draws the old versions %j', (id, expected) => {
  expect(laneOf(bundled(id), 'db').captions.filter((text) => text.includes('old'))).toEqual(expected);
});

test.each([480, 1000])(
  'an ending of %i px draws an entry once on each node if its two boxes would be adjacent',
  (alongPx) => {
    const { texts } = drawStory(bundled('replication-semi-synchronous'), [], {
      ...VIEWPORT,
      size: { acrossPx: 650, alongPx },
    });
    expect(texts.filter(({ text }) => text === '2 cups of tea')).toHaveLength(3);
  },
);
