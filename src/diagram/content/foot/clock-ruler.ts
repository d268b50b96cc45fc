/** What the clock ruler of a story says: the readings and the jumps of its wall clocks, beside the true time. */
import { boundsOf } from '../../../trace/clocks/bounds';
import { KIND } from '../../../trace/trace';
import type { EventDetails } from '../../../trace/trace';
import { displayName } from '../../../trace/names';
import { comparedInterval } from '../clocks/readings';
import type { Story } from './story';

/** A clock shows `clockUs` at the true time `trueUs`. Both ends equal the reading, unless it is an interval. */
export interface ClockReading {
  readonly is: 'reading';
  readonly event: number;
  readonly trueUs: number;
  readonly clockUs: number;
  readonly earliest: number;
  readonly latest: number;
}

/** A clock is set from `fromUs` to `clockUs`. */
export interface ClockJump {
  readonly is: 'jump';
  readonly event: number;
  readonly trueUs: number;
  readonly fromUs: number;
  readonly clockUs: number;
}

export type ClockMark = ClockReading | ClockJump;

interface ClockRow {
  readonly name: string;
  readonly marks: readonly ClockMark[];
}

export interface ClockRuler {
  /** The ends of the axis, which are the same at every step. */
  readonly fromUs: number;
  readonly toUs: number;
  /** In the order of their first marks. */
  readonly rows: readonly ClockRow[];
  /** The earlier interval with which the lanes compare an interval, by the event of the later one. */
  readonly compared: ReadonlyMap<number, ClockReading>;
}

const MAX_ROWS = 4;
const MAX_MARKS = 40;
/** An error below this share of the axis would be invisible. */
const MIN_ERROR_SHARE = 0.05;
/** On an axis that is this many times longer than the story, all true times would be one point. */
const MAX_AXIS_STORIES = 100;

/** Returns undefined if all clocks are correct, or if one axis cannot show their errors. */
export function clockRulerOf(story: Story): ClockRuler | undefined {
  const { scene, moments } = story;
  const marks = marksOf(story);
  if (marks.length === 0 || marks.length > MAX_MARKS) return undefined;
  const times = marks.flatMap(timesOfMark);
  const [fromUs, toUs] = [Math.min(...times), Math.max(...times)];
  const errorUs = Math.max(...marks.map((mark) => Math.max(...timesOfMark(mark)) - Math.min(...timesOfMark(mark))));
  const storyUs = scene.columns.t[moments.at(-1)!.from]! - scene.columns.t[moments[0]!.from]!;
  const isLegible = errorUs > MIN_ERROR_SHARE * (toUs - fromUs) && toUs - fromUs <= MAX_AXIS_STORIES * storyUs;
  const rows = rowsOf(story, marks);
  if (!isLegible || rows.length > MAX_ROWS) return undefined;
  const intervals = marks.filter(isInterval);
  const compared = intervals.flatMap(({ event }) => {
    const earlier = comparedInterval(scene, event, intervals);
    return earlier === undefined ? [] : [[event, earlier] as const];
  });
  return { fromUs, toUs, rows, compared: new Map(compared) };
}

export function isInterval(mark: ClockMark): mark is ClockReading {
  return mark.is === 'reading' && mark.latest > mark.earliest;
}

function timesOfMark(mark: ClockMark): number[] {
  return mark.is === 'jump' ? [mark.fromUs, mark.clockUs] : [mark.trueUs, mark.earliest, mark.latest];
}

/** A hidden reading counts if its node acts in that row, because the row then depends on it. */
function marksOf(story: Story): ClockMark[] {
  const { kind, node } = story.scene.columns;
  const marks = new Map<string, ClockMark>();
  for (const { from, instantTo, events } of story.moments)
    for (let event = from; event < instantTo && marks.size <= MAX_MARKS; event++) {
      if (kind[event] !== KIND.clock && kind[event] !== KIND['clock-set']) continue;
      const mark = events.some((other) => node[other] === node[event]) ? markAt(story, event) : undefined;
      const key = `${node[event]} ${mark?.is} ${mark?.trueUs} ${mark?.clockUs}`;
      if (mark !== undefined && !marks.has(key)) marks.set(key, mark);
    }
  return [...marks.values()];
}

function markAt({ scene: { columns, details } }: Story, event: number): ClockMark | undefined {
  details.want(event, event + 1);
  const [detail, trueUs] = [details.get(event), columns.t[event]!];
  if (detail === undefined) return undefined;
  if (columns.kind[event] === KIND['clock-set']) {
    const { from, to } = detail as EventDetails['clock-set'];
    if (from === undefined || to === undefined || from === to) return undefined;
    return { is: 'jump', event, trueUs, fromUs: from, clockUs: to };
  }
  const reading = detail as EventDetails['clock'];
  const bounds = boundsOf(reading);
  if (bounds === undefined) return undefined;
  const { earliest, latest } = bounds;
  return { is: 'reading', event, trueUs, clockUs: reading.reading as number, earliest, latest };
}

/** A jump starts a row. The readings of a drifting clock all have different errors, so they share one row too. */
function rowsOf({ scene: { columns } }: Story, marks: readonly ClockMark[]): ClockRow[] {
  const rows: { readonly node: number; readonly marks: ClockMark[] }[] = [];
  for (const mark of marks) {
    const node = columns.node[mark.event]!;
    const row = mark.is === 'jump' ? undefined : rows.findLast((other) => other.node === node);
    if (row === undefined) rows.push({ node, marks: [mark] });
    else row.marks.push(mark);
  }
  return rows.map((row) => ({ name: displayName(columns.nodes[row.node]), marks: row.marks }));
}
