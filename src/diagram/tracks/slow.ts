/** Draws a slow node's lane as a wave. The value is the slowdown factor. No node in the run can observe it directly. */
import type { EmitChange } from '../../trace/state/track-changes';
import { slowFactorOf } from '../../trace/legacy-facts';
import { formatTime } from '../../base/time';
import { KIND } from '../../trace/trace';
import type { EventDetail, EventDetails, Trace } from '../../trace/trace';
import { laneHalfPx } from '../layout/lanes';
import { trackSegments } from '../layout/pieces';
import { round } from '../round';
import { isTimed } from '../scene';
import type { Track } from './track';

const WAVE_PX = 10;
const AMPLITUDE_PX = 5;

export const slow: Track = {
  id: 'slow',
  hidden: true,
  // Only simulated runs record slowdowns; an imported log may consist entirely of notes.
  isFor: ({ model }) => model !== undefined,
  kinds: ['note'],
  legend: {
    description: 'The node is slow. Work and messages take longer.',
    shapes: [{ className: 'slow', d: wave(22), x: 0, y: -11 }],
  },
  read,
  draw({ frame: { axis, bottom, lanes, top }, lane, changes, laneX, path }) {
    const waves = trackSegments(axis, changes, top, bottom).map(({ y1, y2 }) =>
      wave(y2 - y1).replace('M0 0', `M0 ${round(y1 - top)}`),
    );
    const halfPx = laneHalfPx(lanes, lane, changes.event(0));
    path('slow', waves.join(''), laneX - (halfPx === 0 ? 0 : halfPx + AMPLITUDE_PX), 'bands');
  },
  describe(scene, changes, k, { event }) {
    if (changes.value(k) === -Infinity) return changes.event(k) === event ? 'no longer slow' : '';
    const times = changes.text(k);
    if (event >= 0) return `${times} times as slow`;
    return `slow, everything takes ${times} times as long${isTimed(scene) ? ` since ${formatTime(scene.columns.t[changes.event(k)]!)}` : ''}`;
  },
};

/** Returns a wave that runs `heightPx` down from (0, 0). */
function wave(heightPx: number): string {
  let d = 'M0 0';
  for (let y = 0, side = 1; y + WAVE_PX <= heightPx; y += WAVE_PX, side = -side)
    d += `q${AMPLITUDE_PX * side} ${WAVE_PX / 2} 0 ${WAVE_PX}`;
  return d;
}

function read(trace: Trace, emit: EmitChange): (i: number, detail: () => EventDetail) => void {
  return (i, detail) => {
    if (trace.kind[i] !== KIND.note) return;
    const { text, facts } = detail() as EventDetails['note'];
    const factor = trace.header.facts === true ? facts?.slow : slowFactorOf(text);
    if (factor === undefined) return;
    if (factor > 1) emit(i, factor, String(factor));
    else emit(i, -Infinity);
  };
}
