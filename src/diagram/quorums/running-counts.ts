/** Labels each vote of a short story with the count so far. Only the last count of a round has a row of ticks. */
import { runningCountsOf } from '../content/labels/quorum-text';
import type { Frame } from '../frame/frame';
import { FRACTION, PART, keyOf } from '../frame/keys';
import { yOf } from '../layout/axis';
import { laneX } from '../layout/lanes';
import { IMPORTANCE } from '../structure/importance';

export function requestRunningCounts(frame: Frame): void {
  for (const { event, text } of runningCountsOf(frame)) requestCount(frame, event, text);
}

function requestCount(frame: Frame, event: number, text: string): void {
  const node = frame.scene.columns.node[event]!;
  frame.labelRequests.push({
    label: { key: keyOf(event, PART.quorum) + FRACTION.runningCount, className: 'label running-count', text, event },
    priority: IMPORTANCE.quorum,
    candidates: [],
    subject: { text, x: laneX(frame.lanes, node), y: yOf(frame.axis, event) - frame.base, node },
  });
}
