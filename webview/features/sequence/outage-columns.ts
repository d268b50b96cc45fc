/** Marks the lane of a node that is down, paused or waiting. A background of Mermaid would cover the other lanes too. */
import type { SequenceResponse } from '../../../src/rpc/picture';
import type { LineBox } from './line-boxes';
import { laneBottom, laneX } from './mermaid-svg';
import type { Picture } from './sequence-picture';
import { element } from './svg-elements';

export type Outage = SequenceResponse['outages'][number];

const LABELS = { down: 'down', paused: 'paused', waits: 'waiting' } as const;
const WIDTH_PX = 16;
/** The space that a label needs along its column. */
const LABEL_PX = 52;
/** A long column repeats its label at about this distance, so that one is always on screen. */
const LABEL_INTERVAL_PX = 220;

export function drawOutages({ boxes: lines, lanes, underlay }: Picture, outages: readonly Outage[]): void {
  for (const column of underlay.querySelectorAll('.outage')) column.remove();
  for (const { lane, look, from, to } of outages) {
    const lifeline = lanes[lane];
    const [first, last] = [lines[from], lines[to - 1]];
    if (lifeline === undefined || first === undefined || last === undefined) continue;
    const x = laneX(lifeline);
    const top = (first.top + first.bottom) / 2;
    const bottom =
      to === lines.length ? Math.min(laneBottom(lifeline), last.bottom + WIDTH_PX) : (last.top + last.bottom) / 2;
    const column = element('g', { class: `outage ${look}` });
    column.append(element('rect', { x: x - WIDTH_PX / 2, y: top, width: WIDTH_PX, height: bottom - top }));
    for (const y of labelPositions(x, top, bottom, lines.slice(Math.max(0, from - 1), to + 2))) {
      const label = element('text', { transform: `translate(${x} ${y}) rotate(-90)` });
      label.textContent = LABELS[look];
      column.append(label);
    }
    // A leader that is paused keeps its role, so the column is above its bar.
    underlay.prepend(column);
  }
}

/** Returns the centres of the labels, in the stretches of the column that no line crosses. */
function labelPositions(x: number, top: number, bottom: number, lines: readonly LineBox[]): number[] {
  const crossing = lines
    .flatMap(({ parts }) => parts)
    .filter((part) => part.left <= x + WIDTH_PX / 2 && part.right >= x - WIDTH_PX / 2 && part.top < bottom)
    .sort((a, b) => a.top - b.top);
  const positions: number[] = [];
  let y = top;
  for (const line of [...crossing, { top: bottom, bottom }]) {
    for (; y + LABEL_PX <= line.top; y += LABEL_INTERVAL_PX) positions.push(y + LABEL_PX / 2);
    y = Math.max(y, line.bottom);
  }
  return positions;
}
