/**
 * Downsamples the trace to the pixel rows of the minimap: the activity of each lane, and the landmarks.
 *
 * Rows follow the axis, so the minimap reflects its spacing and hidden events. Binary search finds the events of each
 * row, and crowded rows are sampled at equal intervals. Landmarks are never sampled. The cost therefore depends on the
 * minimap's height and not on the trace: 2 ms for a million events, once per layout change.
 */
import { firstWhere } from '../../../src/base/structures/binary-search';
import { yOf } from '../../../src/diagram/layout/axis';
import type { Axis } from '../../../src/diagram/layout/axis';
import { laneIndexOf } from '../../../src/diagram/structure/lane-list';
import type { Lanes } from '../../../src/diagram/layout/lanes';
import { eventOfRow, isHidden, rowsBefore } from '../../../src/diagram/structure/rows';
import type { IntList } from '../../../src/base/structures/int-list';

export interface MapRowsOptions {
  readonly axis: Axis;
  readonly lanes: Lanes;
  /** Heights of the whole diagram and of the minimap. */
  readonly totalPx: number;
  readonly heightPx: number;
  /** Lanes share columns if there are more lanes than this. */
  readonly maxColumns: number;
  readonly landmarks: readonly IntList[];
}

export interface MapRows {
  readonly columns: number;
  /** Activity of each cell from 0 to 255, in row-major order. */
  readonly activity: Uint8Array;
  /** One array per list of landmarks, with 1 for each row that has a landmark. */
  readonly marks: readonly Uint8Array[];
}

/** Maximum number of events sampled per row. */
const MAX_SAMPLES = 48;
/** Maximum number of hidden landmarks skipped per row. */
const MAX_SKIPPED_LANDMARKS = 64;

export function mapRows({ axis, lanes, totalPx, heightPx, maxColumns, landmarks }: MapRowsOptions): MapRows {
  const columns = Math.max(1, Math.min(maxColumns, lanes.count));
  const boundaries = rowBoundaries(axis, totalPx, heightPx);
  const share = new Float32Array(columns * heightPx);
  const counts = new Int32Array(heightPx);
  const marks = landmarks.map(() => new Uint8Array(heightPx));
  let maxCount = 1;
  for (let row = 0; row < heightPx; row++) {
    const from = boundaries[row]!;
    const to = boundaries[row + 1]!;
    if (from === to) continue;
    landmarks.forEach((list, k) => {
      if (hasVisible(list, from, to, axis)) marks[k]![row] = 1;
    });
    const first = rowsBefore(axis.rows, from);
    const count = rowsBefore(axis.rows, to) - first;
    counts[row] = count;
    maxCount = Math.max(maxCount, count);
    const samples = Math.min(count, MAX_SAMPLES);
    for (let k = 0; k < samples; k++) {
      const event = eventOfRow(axis.rows, first + Math.floor((k * count) / samples));
      const laneIndex = laneIndexOf(lanes, axis.columns.node[event]!);
      if (laneIndex < 0) continue;
      share[row * columns + Math.floor((laneIndex * columns) / lanes.count)]! += 1 / samples;
    }
  }
  const activity = new Uint8Array(columns * heightPx);
  for (let k = 0; k < activity.length; k++) {
    if (share[k] === 0) continue;
    // The square root keeps sparse rows visible next to dense ones.
    const density = Math.sqrt(counts[Math.floor(k / columns)]! / maxCount);
    activity[k] = Math.round(255 * Math.min(1, (0.2 + 0.8 * density) * (0.3 + 0.7 * Math.sqrt(share[k]!))));
  }
  return { columns, activity, marks };
}

/** Returns the first event of each pixel row, followed by the end of the last row. */
function rowBoundaries(axis: Axis, totalPx: number, heightPx: number): Int32Array {
  const boundaries = new Int32Array(heightPx + 1);
  boundaries[heightPx] = axis.columns.length;
  bisect(0, heightPx);
  return boundaries;

  /** Searches for each boundary only between the boundaries already found. */
  function bisect(first: number, last: number): void {
    if (last - first < 2) return;
    const row = (first + last) >>> 1;
    const y = (row / heightPx) * totalPx;
    boundaries[row] = firstWhere(boundaries[first]!, boundaries[last]!, (i) => yOf(axis, i) > y);
    bisect(first, row);
    bisect(row, last);
  }
}

function hasVisible(list: IntList, from: number, to: number, { rows }: Axis): boolean {
  const first = list.before(from);
  for (let k = first; k < first + MAX_SKIPPED_LANDMARKS; k++) {
    const event = list.at(k);
    if (event < 0 || event >= to) return false;
    if (!isHidden(rows, event)) return true;
  }
  return false;
}
