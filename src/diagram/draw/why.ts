/** The answer to *Why* in the overlay: a square around the event of each sentence, and the causal paths between them. */
import { yOf } from '../layout/axis';
import { KIND } from '../../trace/trace';
import type { Why } from '../scene';
import { lineOf, messagePath } from '../message-path';
import { pointOf } from '../mark-positions';
import type { OverlayFrame } from '../frame';
import { drawAvoidingLabels } from '../avoid-labels';
import type { Layer } from '../layer';
import { round } from '../round';

const FIRST_KEY = 1000;

export function drawWhy(layer: Layer, frame: OverlayFrame, why: Why | undefined): void {
  if (why === undefined) return;
  let key = FIRST_KEY;
  const drawn = new Set<number>();
  /** Positions of the squares. In a story, several events may share a mark. */
  const squares = new Set<string>();
  const isInWindow = (from: number, to: number): boolean =>
    to < frame.scene.columns.length && yOf(frame.axis, to) >= frame.top && yOf(frame.axis, from) <= frame.bottom;
  for (const { to, steps } of why.chains) {
    for (let k = 1; k < steps.length; k++) {
      const [from, { event, link }] = [steps[k - 1]!.event, steps[k]!];
      if (!drawn.has(event) && isInWindow(from, event)) drawLink(layer, frame, key++, from, event, link === 'heard');
      drawn.add(event);
    }
    if (!isInWindow(to, to)) continue;
    const { x, y } = pointOf(frame, to);
    if (!squares.has(`${x} ${y}`))
      layer.path(key++, `why step${to === why.event ? ' last' : ''}`, 'M-9 -9H9V9H-9z', x, y - frame.base);
    squares.add(`${x} ${y}`);
  }
}

function drawLink(layer: Layer, frame: OverlayFrame, key: number, from: number, to: number, guess: boolean): void {
  const { columns } = frame.scene;
  const kind = columns.kind[to]!;
  if ((kind === KIND.deliver || kind === KIND.lose) && columns.kind[from] === KIND.send) {
    const { d, x, y } = messagePath(lineOf(frame, from, to), frame.top - 60, frame.bottom + 60);
    drawAvoidingLabels(layer, frame, key, 'why link', d, x, y - frame.base);
    return;
  }
  const [a, b] = [pointOf(frame, from), pointOf(frame, to)];
  const startY = Math.max(a.y, frame.top - 400);
  const height = round(Math.min(b.y, frame.bottom + 400) - startY);
  drawAvoidingLabels(
    layer,
    frame,
    key,
    `why link${guess ? ' guess' : ''}`,
    `M0 0L${round(b.x - a.x)} ${height}`,
    a.x,
    startY - frame.base,
  );
}
