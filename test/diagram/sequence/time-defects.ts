/** Compares the vertical positions in a drawn sequence diagram with the times in its trace. */
import { runToEnd } from '../../../src/base/job';
import { wholePeriodsOf } from '../../../src/diagram/content/periods';
import { storyRange } from '../../../src/diagram/content/range';
import { sceneOf } from '../../../src/diagram/content/scene-of';
import { frameOf } from '../../../src/diagram/content/sequence/frame';
import type { NoteRow } from '../../../src/diagram/content/sequence/rows';
import { drawSequence } from '../../../src/diagram/sequence/draw/picture';
import { blockBox } from '../../../src/diagram/sequence/layout/block-boxes';
import { centreX, centreY } from '../../../src/diagram/sequence/layout/metrics';
import type { SequenceLayout } from '../../../src/diagram/sequence/layout/plan';
import { KIND } from '../../../src/trace/trace';
import type { Trace } from '../../../src/trace/trace';
import { numberOf, rectOf, select, textOf } from './pictures';

/** Something that is drawn at one y, and happens at one time. */
interface Mark {
  readonly name: string;
  readonly lane: number;
  readonly y: number;
  readonly us: number;
}

export function timeDefects(trace: Trace, events: readonly number[], layout: SequenceLayout): string[] {
  const edges = edgeMarks(trace, events, layout);
  const ends = messageMarks(trace, layout);
  const misplaced = edges.flatMap((edge) =>
    [...edges, ...ends.filter(({ lane }) => lane === edge.lane)]
      .filter((other) => (edge.us < other.us && edge.y >= other.y) || (edge.us > other.us && edge.y <= other.y))
      .map((other) => `${edge.name} is on the wrong side of ${other.name}`),
  );
  return [...misplaced, ...signDefects(layout)];
}

/** The times are those of the periods that the space-time diagram draws. Only a timer or a lease may lack a block. */
function edgeMarks(trace: Trace, events: readonly number[], layout: SequenceLayout): Mark[] {
  const { blocks, heads, rows } = layout.diagram;
  const scene = runToEnd(sceneOf(trace));
  const range = storyRange(frameOf(scene, events, {}).axis);
  return heads.flatMap(({ nodes }, lane) =>
    wholePeriodsOf(scene, range, nodes[0]!).flatMap(({ period: { from, kind, lines, to, untilUs } }) => {
      const block = blocks.find(
        (each) => each.kind === kind && (rows[each.start] as NoteRow).edge!.id.endsWith(` ${from}`),
      );
      if (block === undefined && (kind === 'timer' || kind === 'lease')) return [];
      const { bottom, top } = blockBox(layout, block!);
      const start = { name: `the start of “${lines[0]}”`, lane, y: top, us: trace.t[from]! };
      const end = { name: `the end of “${lines[0]}”`, lane, y: bottom, us: untilUs ?? trace.t[to] ?? Infinity };
      // The periods that start before the story all start at its top, and those that outlast it end at its bottom.
      return [
        ...(from < events[0]! ? [] : [start]),
        to < 0 || to > events.at(-1)! ? { ...end, us: trace.t[events.at(-1)!]! } : end,
      ];
    }),
  );
}

function messageMarks({ kind, partner, t }: Trace, { boxes, diagram, ys }: SequenceLayout): Mark[] {
  return diagram.rows.flatMap((row, k) => {
    const end = row.events[0]!;
    if (row.is !== 'arrow' || kind[end] !== KIND.deliver || row.from === row.to) return [];
    const arrival = { name: `the arrival of “${row.paragraphs[0]}”`, lane: row.to, y: ys[k]!, us: t[end]! };
    // A note has the send of a split message, and a duplicate has none.
    if (!row.events.includes(row.send) || partner[row.send] !== end) return [arrival];
    return [
      arrival,
      {
        name: `the send of “${row.paragraphs[0]}”`,
        lane: row.from,
        y: boxes[k]!.slope?.y1 ?? ys[k]!,
        us: t[row.send]!,
      },
    ];
  });
}

function signDefects(layout: SequenceLayout): string[] {
  const picture = drawSequence(layout);
  const upward = select(picture, 'seq-line').filter((line) => numberOf(line, 'y2') < numberOf(line, 'y1'));
  const bars = select(picture, 'seq-operation').map(rectOf);
  const points = select(picture, 'seq-plate', 'seq-point').map(rectOf);
  const numbers = select(picture, 'seq-text', 'seq-point').map(textOf).map(Number);
  const pointDefects = points.flatMap((point, k) => {
    const isInBar = bars.some(
      (bar) => centreX(bar) === centreX(point) && bar.top <= centreY(point) && centreY(point) <= bar.bottom,
    );
    const ascends = k === 0 || (numbers[k]! > numbers[k - 1]! && point.top > points[k - 1]!.top);
    return isInBar && ascends ? [] : `point ${numbers[k]} is misplaced`;
  });
  return [...upward.map(() => 'an arrow goes up'), ...pointDefects];
}
