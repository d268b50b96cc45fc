/**
 * The causal chain of an event, drawn in the overlay as one highlighted path with a square around each step. Only links
 * that intersect the window are visited.
 */
import { firstWhere } from '../../base/binary-search';
import { yOf } from '../layout/axis';
import { KIND } from '../../trace/trace';
import type { WhyChain } from '../../trace/causality/why';
import type { Why } from '../scene';
import { lineOf, messagePath } from '../message-path';
import { pointOf } from '../mark-positions';
import type { OverlayFrame } from '../frame';
import { drawAvoidingLabels } from '../avoid-labels';
import type { Layer } from '../layer';
import { round } from '../round';

/** Maximum number of links drawn in one window. */
const MAX_LINKS = 300;
const FIRST_KEY = 1000;

export function drawWhy(layer: Layer, frame: OverlayFrame, why: Why | undefined): void {
  if (why === undefined) return;
  let key = FIRST_KEY;
  const drawn = new Set<number>();
  /** Positions of the squares. In a story, several steps may share a mark. */
  const squares = new Set<string>();
  for (const chain of why.chains) {
    for (let k = firstIn(chain, frame); k < chain.steps.length && key < FIRST_KEY + 2 * MAX_LINKS; k++) {
      const { event, link } = chain.steps[k]!;
      if (event >= frame.scene.columns.length) break;
      const before = k > 0 ? chain.steps[k - 1]!.event : -1;
      if (!drawn.has(event)) {
        drawn.add(event);
        const { x, y } = pointOf(frame, event);
        if (!squares.has(`${x} ${y}`) || event === chain.to)
          layer.path(key++, `why step${event === chain.to ? ' last' : ''}`, 'M-9 -9H9V9H-9z', x, y - frame.base);
        squares.add(`${x} ${y}`);
        if (before >= 0) drawLink(layer, frame, key++, before, event, link === 'heard');
      }
      // All later links are below the window.
      if (before >= 0 && yOf(frame.axis, before) > frame.bottom) break;
    }
    if (why.event !== chain.to && why.event < frame.scene.columns.length)
      drawLink(layer, frame, key++, chain.to, why.event, true);
  }
}

/** Returns the index of the first step whose link reaches into the window. */
function firstIn({ steps }: WhyChain, { axis, top }: OverlayFrame): number {
  return firstWhere(0, steps.length, (i) => yOf(axis, steps[i]!.event) >= top);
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
