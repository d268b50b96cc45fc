/**
 * The cards of clock readings. In a short story, an uncertainty interval says whether it overlaps the one that it must
 * follow, so that commit wait shows as the end of an overlap.
 */
import { formatTime } from '../../../base/wording/time';
import { isProcessEvent } from '../../../trace/causality';
import { boundsOf, violatesBounds } from '../../../trace/clocks/bounds';
import type { ReadingBounds } from '../../../trace/clocks/bounds';
import { computedTexts } from '../../../trace/clocks/labels';
import { KIND } from '../../../trace/trace';
import type { EventDetails } from '../../../trace/trace';
import { hasClockErrors, hasClockOffset } from '../heads/clock-error';
import { isHidden } from '../../structure/rows';
import { isTimed } from '../../scene/scene';
import type { Scene } from '../../scene/scene';
import { isNodeView } from '../../scene/viewpoint';
import type { StripRange } from '../range';
import { timerStartOf } from '../timers';
import type { Item } from '../items';
import { roundBetween } from './row-times';
import type { ClockMode, Readings } from '../../../trace/clocks/labels';
import { shortText, truncatedLine } from '../../../base/wording/text';

/** The content of a card. */
export interface CardContent {
  readonly event: number;
  readonly className: string;
  readonly items: readonly Item[];
  /** Set for a physical clock: the reading without the word “clock”. */
  readonly time?: string | undefined;
  /** Set for an uncertainty interval of a short story. */
  readonly isInterval?: boolean;
  /** The events whose labels say no more than the card. */
  readonly replaced: readonly number[];
}

/** A short story with more wall clock readings shows only those that belong to it. */
const MAX_EXTRA_READINGS = 8;
/** Max number of events of one row that are searched for readings. */
const MAX_ROW_EVENTS = 200;

/** `roundBetween` errs by a quarter of this at most. */
const MAX_ROUNDED_GAP_US = 2_000;

interface Reading {
  readonly event: number;
  readonly detail: EventDetails['clock'];
  readonly bounds: ReadingBounds | undefined;
}

/** `fits` selects the form of a logical clock, whose shortest form is the fallback. */
export function readingCards(
  scene: Scene,
  range: StripRange,
  { kind, readings }: ClockDisplay,
  fits: (text: string) => boolean = () => true,
): readonly CardContent[] {
  if (kind === 'none') return [];
  if (kind === 'recorded') return recordedCardsIn(scene, range);
  const { node, nodes, kind: kinds } = scene.columns;
  return range.rows.flatMap(({ events }) => {
    // The events of one mark have the same reading (story-clocks.ts).
    const lasts = new Map(events.filter((i) => isProcessEvent(kinds[i]!)).map((i) => [node[i]!, i]));
    return [...lasts].flatMap(([lane, event]) => {
      const texts = computedTexts(kind, readings, event, lane, nodes.length, formatTime);
      const text = texts.find(fits) ?? texts.at(-1);
      return text === undefined
        ? []
        : [{ event, className: 'chip', items: [{ text, className: 'chip' }], replaced: [] }];
    });
  });
}

/** Returns the visible readings. A story also has its lease checks and, if a clock is wrong, the wall clock readings at its marks. */
function recordedReadings(scene: Scene, { axis, isWhole, rows }: StripRange): readonly Reading[] {
  const { kind, node } = scene.columns;
  const needsAll = axis.moments !== undefined && hasClockErrors(scene);
  const [own, extra]: [Reading[], Reading[]] = [[], []];
  rows.forEach(({ from, instantTo, events }) => {
    const seen = new Set<string>();
    for (let event = from; event < Math.min(instantTo, from + MAX_ROW_EVENTS); event++) {
      if (kind[event] !== KIND.clock || scene.details.description(event) === '') continue;
      const isExtra = isHidden(axis.rows, event);
      const isCheck = isWhole && isLeaseCheck(scene, event) && events.includes(scene.columns.cause[event]!);
      if (isExtra && !isCheck && (!needsAll || events.every((other) => node[other] !== node[event]))) continue;
      scene.details.want(event, event + 1);
      const detail = scene.details.get(event) as EventDetails['clock'] | undefined;
      if (detail === undefined || (isExtra && !isCheck && detail.clock !== 'wall')) continue;
      const key = `${node[event]} ${detail.clock} ${JSON.stringify(detail.reading)}`;
      if (seen.has(key)) continue;
      seen.add(key);
      (isExtra && !isCheck ? extra : own).push({ event, detail, bounds: boundsOf(detail) });
    }
  });
  return isWhole && extra.length > MAX_EXTRA_READINGS ? own : [...own, ...extra].sort((a, b) => a.event - b.event);
}

/** Whether a node that may hold a lease reads its clock to start an operation. */
function isLeaseCheck({ columns: { cause, kind, node, nodes }, info }: Scene, reading: number): boolean {
  const { role = '' } = nodes[node[reading]!]!;
  return kind[cause[reading]!] === KIND.invoke && Object.hasOwn(info.header.show?.leases ?? {}, role);
}

/** In a lane's head, “clock” is the wall clock. A lease check uses that word only while both clocks agree. */
function clockName(scene: Scene, { event, detail }: Reading): string {
  if (detail.clock === 'wall') return 'clock';
  if (!isLeaseCheck(scene, event)) return String(detail.clock);
  const differs = hasClockOffset(scene, scene.columns.node[event]!) || followsRestart(scene, event);
  return differs ? String(detail.clock) : 'clock';
}

/** A restart resets the monotonic clock. */
function followsRestart({ columns }: Scene, event: number): boolean {
  const statuses = columns.statusOf(columns.node[event]!);
  for (let k = statuses.before(event) - 1; k >= 0; k--) if (columns.kind[statuses.at(k)] === KIND.restart) return true;
  return false;
}

/** Rounds a time to the digits that tell it apart from the other readings of a story. */
function roundedText({ detail }: Reading, all: readonly Reading[]): string {
  const us = detail.reading;
  if (typeof us !== 'number' || us <= 0) return readingText(detail);
  const others = all.map((each) => each.detail.reading).filter((each) => typeof each === 'number');
  const [before, after] = [
    Math.max(...others.filter((each) => each < us)),
    Math.min(...others.filter((each) => each > us)),
  ];
  // A millisecond is never rounded away, because captions and notes name it.
  const rounded = roundBetween(us, Math.max(before, us - MAX_ROUNDED_GAP_US), after);
  return readingText(isPhysical(detail.clock) ? { ...detail, reading: rounded } : detail);
}

export function recordedCardsIn(scene: Scene, range: StripRange): readonly CardContent[] {
  const { isWhole } = range;
  const readings = recordedReadings(scene, range);
  const { t } = scene.columns;
  const intervals = readings.filter(({ bounds }) => bounds !== undefined && bounds.latest > bounds.earliest);
  return readings.map((reading) => {
    const { event, detail, bounds } = reading;
    const isWrong = bounds !== undefined && isTimed(scene) && violatesBounds(bounds, t[event]!);
    const className = isWrong ? 'chip recorded wrong' : 'chip recorded';
    const items: Item[] = [];
    if (intervals.includes(reading)) {
      const earlier = isWhole ? comparedInterval(scene, event, intervals) : undefined;
      items.push(...intervalItems(bounds!, earlier?.bounds));
    } else {
      const name = clockName(scene, reading);
      const text = isWhole
        ? `${name} ${roundedText(reading, readings)}`
        : `${detail.clock === 'wall' ? '' : `${name} `}${readingText(detail)}`;
      items.push(isPhysical(detail.clock) ? timeItem(text) : { text, className: 'main chip' });
    }
    if (isWrong) items.push({ text: 'misses true time', className: 'detail lost' });
    const time = intervals.includes(reading) ? rangeText(bounds!) : timeOf(reading);
    return { event, className, items, time, isInterval: isWhole && intervals.includes(reading), replaced: [event] };
  });

  function timeOf(reading: Reading): string | undefined {
    if (!isPhysical(reading.detail.clock)) return undefined;
    const [name, text] = [
      clockName(scene, reading),
      isWhole ? roundedText(reading, readings) : readingText(reading.detail),
    ];
    return name === 'clock' ? text : `${text} (${name})`;
  }
}

/** A reading has the unit of a duration and of the time axis, so a clock face and a colour distinguish it. */
function timeItem(text: string): Item {
  return { text, className: 'main chip reading', hasDial: true };
}

function isPhysical(clock: EventDetails['clock']['clock']): boolean {
  return clock === 'wall' || clock === 'monotonic';
}

/** A reading after a wait follows the one that started the wait. Any other follows the previous request's. */
export function comparedInterval<T extends { readonly event: number }>(
  scene: Scene,
  event: number,
  intervals: readonly T[],
): T | undefined {
  const { cause, kind, node } = scene.columns;
  const isAfterWait = (reading: number): boolean => kind[cause[reading]!] === KIND.timer;
  const before = isAfterWait(event) ? timerStartOf(scene, cause[event]!) : event;
  const seesOtherNodes = !isAfterWait(event) && !isNodeView(scene.seenBy);
  return intervals.findLast(
    (other) =>
      other.event < before && !isAfterWait(other.event) && (seesOtherNodes || node[other.event] === node[event]),
  );
}

function intervalItems(now: ReadingBounds, earlier: ReadingBounds | undefined): Item[] {
  const overlaps = earlier !== undefined && now.earliest <= earlier.latest && earlier.earliest <= now.latest;
  return [
    timeItem(rangeText(now)),
    ...(earlier === undefined ? [] : [{ text: overlaps ? 'overlap' : 'no overlap', className: 'detail chip' }]),
  ];
}

/** `3–17 ms`, or `990 ms – 1.01 s` if the units differ. */
function rangeText({ earliest, latest }: ReadingBounds): string {
  const [from, to] = [earliest, latest].map((us) => formatTime(Math.abs(us) < 1e6 ? Math.round(us / 10) * 10 : us));
  const unit = / \D+$/.exec(to!)?.[0] ?? '';
  return /^[\d.]+ \D+$/.test(from!) && from!.endsWith(unit)
    ? `${from!.slice(0, -unit.length)}–${to}`
    : `${from} to ${to}`;
}

/** The kind of clock readings to show, and their source. */
export interface ClockDisplay {
  readonly kind: ClockMode;
  readonly readings: Readings;
}

/** Formats a recorded clock reading. */
function readingText({ clock, reading }: EventDetails['clock']): string {
  if (isPhysical(clock) && typeof reading === 'number') return formatTime(reading);
  // The author of a story writes a time as text.
  return isPhysical(clock) && typeof reading === 'string' ? truncatedLine(reading, 40) : shortText(reading, 24);
}
