/** The answer to *Why* in the overlay: a square around the event of each sentence, and the delivered messages between them. */
import { yOf } from '../layout/axis';
import { KIND } from '../../trace/trace';
import type { Why } from '../scene';
import { lineOf, messagePath } from '../message-path';
import { pointOf } from '../mark-positions';
import type { OverlayFrame } from '../frame';
import { drawAvoidingLabels } from '../avoid-labels';
import type { Layer } from '../layer';

const FIRST_KEY = 1000;

export function drawWhy(layer: Layer, frame: OverlayFrame, why: Why | undefined): void {
  if (why === undefined) return;
  let key = FIRST_KEY;
  const { kind } = frame.scene.columns;
  const drawn = new Set<number>();
  /** Positions of the squares. In a story, several events may share a mark. */
  const squares = new Set<string>();
  const isInWindow = (from: number, to: number): boolean =>
    to < frame.scene.columns.length && yOf(frame.axis, to) >= frame.top && yOf(frame.axis, from) <= frame.bottom;
  for (const { to, steps } of why.chains) {
    for (let k = 1; k < steps.length; k++) {
      const [send, end] = [steps[k - 1]!.event, steps[k]!.event];
      if (kind[send] !== KIND.send || kind[end] !== KIND.deliver || drawn.has(end) || !isInWindow(send, end)) continue;
      drawn.add(end);
      const { d, x, y } = messagePath(lineOf(frame, send, end), frame.top - 60, frame.bottom + 60);
      drawAvoidingLabels(layer, frame, key++, 'why link', d, x, y - frame.base);
    }
    if (!isInWindow(to, to)) continue;
    const { x, y } = pointOf(frame, to);
    if (!squares.has(`${x} ${y}`))
      layer.path(key++, `why step${to === why.event ? ' last' : ''}`, 'M-9 -9H9V9H-9z', x, y - frame.base);
    squares.add(`${x} ${y}`);
  }
}
