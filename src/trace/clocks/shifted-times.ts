/** The sentence by which each output of spans says that it uses corrected times. */
import { formatDuration } from '../../base/wording/duration';
import { hasSpanNames } from '../origin';
import type { TraceHeader } from '../trace';

/** The part of an `Explanation` that describes its clocks. */
interface ShiftFacts {
  readonly clockShifts?: readonly { readonly lane: number; readonly aheadUs: number }[];
  readonly spans: { readonly laneNames: readonly string[] };
  readonly focus?: { readonly whole: ShiftFacts };
}

interface ShiftedLane {
  readonly name: string;
  /** How far the clock of the lane is ahead. */
  readonly aheadUs: number;
}

/** The JavaScript SDK records start times in whole milliseconds, so a smaller shift shows no clock skew. */
export const MIN_SHIFT_US = 1_000;
const MAX_NAMED_LANES = 3;

/** For a report, or a picture of its spans. Undefined if the times are the recorded ones. */
export function shiftedTimesText(explanation: ShiftFacts): string | undefined {
  const { clockShifts = [], spans } = explanation.focus?.whole ?? explanation;
  return sentenceFor(clockShifts.map(({ lane, aheadUs }) => ({ name: spans.laneNames[lane] || 'a node', aheadUs })));
}

/** For a picture of events. The clocks of a simulation are a part of its setup, and shift nothing. */
export function shiftedEventsText(header: TraceHeader): string | undefined {
  const { nodes, clocks } = header;
  if (clocks === undefined || !hasSpanNames(header)) return undefined;
  const lanes = nodes.map(({ id, label = id }) => ({ name: label, aheadUs: clocks[id]?.offset ?? 0 }));
  return sentenceFor(lanes.filter(({ aheadUs }) => Math.abs(aheadUs) >= MIN_SHIFT_US));
}

function sentenceFor(lanes: readonly ShiftedLane[]): string | undefined {
  if (lanes.length === 0) return undefined;
  const shifts = lanes
    .toSorted((a, b) => Math.abs(b.aheadUs) - Math.abs(a.aheadUs))
    .slice(0, MAX_NAMED_LANES)
    .map(({ name, aheadUs }) => `${name} ${formatDuration(Math.abs(aheadUs))} ${aheadUs > 0 ? 'earlier' : 'later'}`);
  if (lanes.length > shifts.length) shifts.push(`and ${lanes.length - shifts.length} more`);
  return `Times are shifted to correct clock skew: ${shifts.join(', ')}.`;
}
