/** Blocks, slopes, broadcasts and the evidence in the sequence diagrams of single lessons. */
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { shownSentence } from '../../../src/diagram/content/result/sentence';
import { sceneOf } from '../../../src/diagram/content/scene-of';
import { sequenceDiagramOf } from '../../../src/diagram/content/sequence/diagram';
import { sequenceBefore } from '../../../src/diagram/content/sequence/event-diagram';
import { frameOf } from '../../../src/diagram/content/sequence/frame';
import { drawSequence } from '../../../src/diagram/sequence/draw/picture';
import type { SvgNode } from '../../../src/diagram/sequence/draw/svg-node';
import { sequenceHighlight } from '../../../src/diagram/sequence/highlight';
import { sequenceHit } from '../../../src/diagram/sequence/hit';
import { layOutSequence } from '../../../src/diagram/sequence/layout/plan';
import type { SequenceLayout } from '../../../src/diagram/sequence/layout/plan';
import { operationAt, rowY } from '../../../src/diagram/sequence/operation-drag';
import { rowName } from '../../../src/diagram/sequence/row-name';
import { causeHighlight } from '../../../src/trace/highlight';
import { KIND, nodeOf } from '../../../src/trace/trace';
import { eventsOf } from '../../scenario/edit/lesson-drafts';
import { traceOfSteps } from '../../trace/traces';
import type { Step } from '../../trace/traces';
import { openBundled, tryWhatIf } from '../../why/what-if-trials';
import { VIEWPORT, layoutOf, numberOf, rectOf, select, storyNamed, storyPart, textOf } from './pictures';

const lessonLayout = (id: string): SequenceLayout => layoutOf(storyNamed(id).trace, storyPart(storyNamed(id)));
const drawn = (id: string, ...classes: string[]): SvgNode[] => select(drawSequence(lessonLayout(id)), ...classes);
const namesOf = ({ diagram }: SequenceLayout): string[] => diagram.rows.map((_, k) => rowName(diagram, k));
const ringedNames = (layout: SequenceLayout): string[] =>
  namesOf(layout).filter((_, k) => layout.diagram.rows[k]!.isRinged);

describe('a block', () => {
  test('overlaps that of a parallel read', () => {
    const [first, second] = drawn('machines-shared-nothing', 'seq-block').map(rectOf);
    const edges = [first!.top, second!.top, first!.bottom, second!.bottom];
    expect(edges).toEqual([...new Set(edges)].sort((a, b) => a - b));
  });

  test('replaces the notes at its edges, and a screen reader gets both edges', () => {
    expect(namesOf(lessonLayout('lease-expires-fenced')).filter((name) => /pause|resume|^locks:/.test(name))).toEqual([
      'locks: lease of node-1 for 10 s',
      'node-1: paused for 15 s',
      'locks: lease expires',
      'locks: lease of node-2',
      'node-1: end of “paused”',
    ]);
  });

  test('of a crash has no lifeline below it, at the ending and before it', () => {
    const crash = storyNamed('replication-asynchronous').trace.kind.indexOf(KIND.crash);
    const tall = layOutSequence(lessonLayout('replication-asynchronous').diagram, { ...VIEWPORT, heightPx: 900 });
    const bottoms = [tall, pastLayout('replication-asynchronous', crash)].map((layout) => {
      const picture = drawSequence(layout);
      const { bottom } = rectOf(select(picture, 'seq-block', 'down')[0]!);
      expect(numberOf(select(picture, 'seq-lifeline')[1]!, 'y2')).toBe(bottom);
      return bottom;
    });
    expect(bottoms[0]).toBe(900);
    expect(bottoms[1]).toBeLessThan(VIEWPORT.heightPx);
  });

  test('is a bar between narrow lanes', () => {
    const { diagram } = lessonLayout('lease-expires-fenced');
    const widthsAt = (widthPx: number): number[] =>
      select(drawSequence(layOutSequence(diagram, { widthPx })), 'seq-block').map((block) => numberOf(block, 'width'));
    expect(Math.min(...widthsAt(800))).toBeGreaterThan(50);
    expect(Math.max(...widthsAt(360))).toBeLessThan(20);
  });

  test('repeats its label beside the bar of an open operation', () => {
    const picture = drawSequence(lessonLayout('quorum-write-back'));
    const write = rectOf(select(picture, 'seq-operation')[0]!);
    const baselines = select(picture, 'seq-outage-label').map(({ attributes }) =>
      Number(/translate\((\S+)/.exec(String(attributes['transform']))![1]),
    );
    // The text is rotated, so it lies to the left of its baseline.
    expect(Math.min(...baselines)).toBeLessThan(write.left);
  });

  test('reveals neither its duration nor that a timer will fire', () => {
    const pause = storyNamed('lease-expires-fenced').trace.kind.indexOf(KIND.pause);
    const paused = pastLayout('lease-expires-fenced', pause);
    expect(namesOf(paused).at(-1)).toBe('node-1: paused');
    expect(paused.diagram.blocks.map(({ end }) => end)).toEqual([undefined, undefined, undefined]);
    const { trace } = storyNamed('reply-lost');
    const timer = eventsOf(trace, KIND.timer).find((event) => nodeOf(trace, event) === 'alice')!;
    expect([timer - 1, timer].map((last) => pastLayout('reply-lost', last).diagram.blocks.length)).toEqual([0, 1]);
  });
});

describe('a slope', () => {
  test('crosses that of a concurrent update, and can be selected', () => {
    const layout = lessonLayout('two-centres-siblings');
    const slopes = select(drawSequence(layout), 'seq-slope');
    expect(Math.max(...slopes.map((line) => numberOf(line, 'y1')))).toBeLessThan(
      Math.min(...slopes.map((line) => numberOf(line, 'y2'))),
    );
    expect(slopes.map((line) => nameAt(layout, line))).toEqual([
      expect.stringMatching(/^east to west: Update cart: milk/),
      expect.stringMatching(/^west to east: Update cart: eggs/),
    ]);
  });

  test('of a request is a handle of its operation, at its dot too', () => {
    const [{ trace }, layout] = [storyNamed('log-first-claim-wins'), lessonLayout('log-first-claim-wins')];
    const { x1, y1, x2, y2 } = layout.boxes.find(({ slope }) => slope !== undefined)!.slope!;
    const invoke = eventsOf(trace, KIND.invoke).find((event) => nodeOf(trace, event) === 'alice');
    for (const hit of [sequenceHit(layout, x1, y1), sequenceHit(layout, (x1 + x2) / 2, (y1 + y2) / 2)])
      expect([operationAt(trace, layout, hit), rowY(layout, hit.row)]).toEqual([invoke, y1]);
  });

  test('is horizontal when it is sent, and travels down its line when it arrives', () => {
    const { rows } = lessonLayout('two-centres-siblings').diagram;
    const [arrival, send] = rows.find((row) => row.is === 'arrow' && row.departure !== undefined)!.events;
    const sent = pastLayout('two-centres-siblings', send!);
    expect(select(drawSequence(sent), 'seq-slope')).toEqual([]);
    const [before, layout] = [arrival! - 1, arrival!].map((last) => pastLayout('two-centres-siblings', last));
    const tips = [0, 0.5, 1].map((progress) => {
      const motion = { before: before!.diagram.rows, frame: { from: arrival! - 1, to: arrival!, progress } };
      return numberOf(select(drawSequence(layout!, { motion }), 'seq-slope')[0]!, 'y2');
    });
    expect(tips).toEqual([...new Set(tips)].sort((a, b) => a - b));
  });

  test('starts at the same point as the other delayed message of its broadcast', () => {
    const starts = drawn('own-write-vanishes', 'seq-slope').map((line) => numberOf(line, 'y1'));
    expect(starts).toEqual([starts[0], starts[0]]);
  });

  test('or a note starts during a pause for each request that waits for its end', () => {
    const names = namesOf(lessonLayout('retry-storm'));
    const duringPause = names.slice(0, names.indexOf('server: end of “paused”'));
    expect(duringPause.filter((name) => name.includes('sends'))).toEqual([
      'alice: sends attempt 1 to server',
      'bob: sends attempt 1 to server',
      'alice: sends attempt 2 to server',
    ]);
  });

  test('that the verdict highlights may pass behind the result and the label of one arrow', () => {
    expect(drawn('lamport-name-claims', 'seq-slope')).toHaveLength(1);
  });

  test('stays if the note that replaces it would make the story scroll', () => {
    const story = storyNamed('pbft-normal-case');
    const diagram = sequenceDiagramOf(runToEnd(sceneOf(story.trace)), storyPart(story));
    const layouts = Array.from({ length: 30 }, (_, k) =>
      layOutSequence(diagram, { widthPx: 900, heightPx: 450 + 5 * k }),
    );
    const lowest = layouts.find(({ scrolls }) => !scrolls)!;
    expect(select(drawSequence(lowest), 'seq-slope')).toHaveLength(2);
  });

  test('that would cross a text is horizontal and has a note at its send, at every step', () => {
    const layout = lessonLayout('pbft-normal-case');
    const note = 'sends Prepare #1 to replica-1';
    const send = layout.diagram.rows.find(({ paragraphs }) => paragraphs[0] === note)!.events[0]!;
    const arrival = storyNamed('pbft-normal-case').trace.partner[send]!;
    for (const last of [send, arrival - 1, arrival]) {
      const picture = drawSequence(pastLayout('pbft-normal-case', last));
      expect(select(picture, 'seq-slope')).toEqual([]);
      expect(select(picture, 'seq-note').map(textOf)).toContain(note);
    }
  });

  test.each(['eventually-consistent', 'quorum-majority'])('is not used for the merely slow messages of %s', (id) => {
    expect(drawn(id, 'seq-slope')).toEqual([]);
  });

  test.each([
    [2, 2],
    [8, 0],
    [300, 0],
  ])('is used for a burst of %i overtaken messages %i times', (count, slopeCount) => {
    const ids = Array.from({ length: count }, (_, k) => k + 1);
    const steps: Step[] = [
      ...ids.map((msg): Step => ({ t: msg, node: 'p', kind: 'send', msg, body: {}, to: 'q', type: `m${msg}` })),
      { t: 1000, node: 'p', kind: 'note', text: 'continues' },
      { t: 1001, node: 'q', kind: 'note', text: 'has no message' },
      ...ids.map((msg): Step => ({ t: 2000 + msg, node: 'q', kind: 'deliver', msg, from: 'p', type: `m${msg}` })),
    ];
    const picture = drawSequence(layoutOf(traceOfSteps(steps, ['p', 'q'])));
    expect([select(picture, 'seq-line').length, select(picture, 'seq-slope').length]).toEqual([count, slopeCount]);
  });
});

test('a response below a later request says that it has waited for the disk', () => {
  expect(namesOf(lessonLayout('paxos-duel-backoff')).join()).toContain(
    'Promise 3: no value (waited 30 ms for the disk)',
  );
});

test('each operation is a bar, and all but the stale read have a point', () => {
  expect(drawn('read-fits-no-order', 'seq-operation')).toHaveLength(6);
  expect(drawn('read-fits-no-order', 'seq-text', 'seq-point').map(textOf).join()).toBe('1,2,3,4,5');
});

test('a broadcast has one label and one row of effects, and each of its messages can be selected', () => {
  const layout = lessonLayout('commit-all-yes');
  const picture = drawSequence(layout);
  expect(select(picture, 'seq-label').filter((label) => textOf(label) === 'Prepare')).toHaveLength(1);
  const lines = select(picture, 'seq-line').slice(1, 4);
  expect(lines.map((line) => nameAt(layout, line))).toEqual([
    'tm to a: Prepare',
    'tm to b: Prepare',
    'tm to c: Prepare',
  ]);
  const ys = select(picture, 'seq-entry-text').flatMap((entry) =>
    textOf(entry) === 'committed' ? numberOf(entry, 'y') : [],
  );
  expect(ys).toEqual([ys[0], ys[0], ys[0]]);
});

test('a write and its flush share a box, unless a crash lies between them, and the log is named once', () => {
  const looks = drawn('replication-semi-synchronous', 'seq-entry').map(
    ({ className }) => /pending|safe/.exec(className)![0],
  );
  expect(looks).toEqual(['safe', 'safe', 'pending', 'safe']);
  expect(drawn('replication-semi-synchronous', 'seq-caption').map(textOf)).toEqual(['Write-ahead log:', '(in memory)']);
});

describe('the evidence', () => {
  test.each([
    ['isolation-dirty-read', /^db to bob: price: 101$/],
    ['isolation-read-skew', /^db to alice: savings: 80$/],
    ['shard-hash-hot-key', /^shard-1: Request queue/],
  ])('of %s has the ring', (id, name) => {
    expect(ringedNames(lessonLayout(id))).toEqual([expect.stringMatching(name)]);
  });

  test.each([
    ['failover-manual-slowdown', 'db-1: resumed'],
    ['order-coordinator-pauses', expect.stringContaining('resumed')],
  ])('of %s is the end of its pause', async (id, name) => {
    const { trace } = (await openBundled(id)).run;
    expect(ringedNames(layoutOf(trace, storyPart({ trace, noted: [] })))).toEqual([name]);
  });

  test('of a lost edit is where the server discards it', async () => {
    const pause = { do: 'pause', node: 'server', atUs: 20_050_000, forUs: 21_000_000 } as const;
    const { trace } = (await tryWhatIf(await openBundled('offline-edit-lost'), pause))!.run;
    expect(eventsOf(trace, KIND.violation)).toHaveLength(1);
    expect(ringedNames(layoutOf(trace, storyPart({ trace, noted: [] }))).join()).toContain(
      'discards “by train to Rome, then Naples”',
    );
  });

  test('of parallel reads is the work of both disks', () => {
    const story = storyNamed('machines-shared-nothing');
    const [scene, part, layout] = [runToEnd(sceneOf(story.trace)), storyPart(story), lessonLayout(story.id)];
    const { rows } = sequenceHighlight(
      frameOf(scene, part.events, part),
      layout.diagram.rows,
      causeHighlight(shownSentence(scene)!),
    );
    expect(rows.map((row) => namesOf(layout)[row])).toEqual([
      'machine-2: disk serves anna',
      'machine-1: disk serves ben',
    ]);
  });
});

/** Returns the name of the arrow that a click on the middle of a line selects. */
function nameAt(layout: SequenceLayout, line: SvgNode): string | undefined {
  const middle = (axis: string): number => (numberOf(line, `${axis}1`) + numberOf(line, `${axis}2`)) / 2;
  const { part, row } = sequenceHit(layout, middle('x'), middle('y'));
  return part === 'arrow' ? namesOf(layout)[row] : undefined;
}

function pastLayout(id: string, last: number): SequenceLayout {
  const story = storyNamed(id);
  const part = storyPart(story);
  const options = { ...part, hiddenFrom: last + 1, wholeEvents: part.events };
  return layOutSequence(runToEnd(sequenceBefore(story.trace, runToEnd(sceneOf(story.trace)), options)), VIEWPORT);
}
