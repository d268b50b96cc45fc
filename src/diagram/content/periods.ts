/**
 * Finds the blocks of a lane: the periods in which its node is down, paused or slow, waits, has a role, holds a lease or
 * waits for a timer that fires. Blocks never overlap: a more important period interrupts a less important one.
 */
import { KIND } from '../../trace/trace';
import type { EventDetails } from '../../trace/trace';
import { isNodeView } from '../scene/viewpoint';
import { originGlyphOf } from './origin-glyphs';
import { statusAt } from '../scene/node-status';
import { formatBound, formatDuration } from '../../base/wording/duration';
import { markText } from '../../trace/labels/mark-text';
import type { RowAxis } from '../structure/row-axis';
import { hasTime, isTimed } from '../scene/scene';
import type { Scene } from '../scene/scene';
import { TRACKS } from './tracks/all';
import type { Period } from './tracks/track';
import { timerStartOf } from './timers';
import { eventsAtMark } from '../structure/positions';
import type { StripRange } from './range';
import type { Item } from './items';
import type { Position } from '../structure/positions';
import { shownSentence } from './result/sentence';
import { isClusterLog } from '../../trace/cluster/report';

/** The kinds of periods, from the most to the least important. */
const RANKS: readonly Period['kind'][] = [
  'down',
  'paused',
  'waits',
  'slow',
  'conflict',
  'role',
  'lease',
  'holds',
  'timer',
];

/** A period, or the part of it that no other period covers. */
export interface Block {
  readonly event: number;
  readonly from: Position;
  readonly to: Position;
  readonly kind: Period['kind'];
  readonly items: readonly Item[];
  /** The track that the block starts a period of, or '' if it is a fault or continues a period. */
  readonly track: string;
  /** The events whose labels say no more than the block. */
  readonly replaced: readonly number[];
  /** The duration that the block states, if any. */
  readonly duration: Duration | undefined;
}

interface PlacedPeriod extends Pick<Block, 'from' | 'to' | 'track'> {
  readonly period: Period;
}

/** A period that no other period interrupts, for a drawing in which they may overlap. */
export interface WholePeriod extends PlacedPeriod, Pick<Block, 'replaced' | 'duration'> {
  readonly node: number;
  readonly durationText: string;
}

/** The length of a period, or a bound of it. */
interface Duration {
  readonly bound: '' | '≤' | '≥';
  readonly fromUs: number;
  readonly toUs: number;
}

/** The names of the timers that a node waits for. Any other timer has only a label where it fires. */
const WAITS = /timeout|timer|wait|delay|backoff|deadline|lease/i;

/** A phrase that says no more than the end of a timer's block. */
const ONLY_EXPIRY = /^(?:the )?(?:request )?time[sd] out$/;

/** Returns the periods of a lane that lie in the range, the most important first. */
function periodsOf(scene: Scene, range: StripRange, node: number): readonly PlacedPeriod[] {
  const tracked = trackPeriods(scene, range, node);
  const periods = [
    ...faultPeriods(scene, range, node).map((period) => ({ period, track: '' })),
    ...tracked,
    ...tracked.flatMap(({ period, track }) => conflictIn(scene, period).map((part) => ({ period: part, track }))),
    ...timerPeriods(scene, range, node).map((period) => ({ period, track: 'timer' })),
  ].sort((a, b) => RANKS.indexOf(a.period.kind) - RANKS.indexOf(b.period.kind));
  return periods.flatMap(({ period, track }) => {
    const from =
      scene.columns.cause[period.from]! < 0 && track !== '' && scene.columns.t[period.from] === 0
        ? range.start
        : range.positionOf(period.from);
    const to = endPosition(range, period);
    // An initial role that the setup replaces at time 0 has no duration, although the lane starts above the first row.
    const isReplaced =
      from === range.start && scene.columns.kind[period.to] === KIND.state && scene.columns.t[period.to] === 0;
    return to <= from || from > range.last || isReplaced ? [] : [{ period, track, from, to }];
  });
}

export function wholePeriodsOf(scene: Scene, range: StripRange, node: number): readonly WholePeriod[] {
  return periodsOf(scene, range, node).flatMap((placed) => {
    if (placed.period.kind === 'conflict') return [];
    const duration = statedDuration(scene, range, placed.period);
    const replaced = replacedBy(scene, range, placed.period, placed.from);
    return [
      { ...placed, node, replaced, duration, durationText: duration === undefined ? '' : durationText(duration) },
    ];
  });
}

export function blocksOf(scene: Scene, range: StripRange, node: number): readonly Block[] {
  const blocks: (Block & { readonly endEvent: number })[] = [];
  for (const { period, track, from, to } of periodsOf(scene, range, node)) {
    const others = blocks.filter((block) => block.from < to && block.to > from).sort((a, b) => a.from - b.from);
    if (period.kind === 'timer' && others.length > 0) continue;
    let [event, start] = [period.from, from];
    for (const other of [...others, { from: to, to, endEvent: period.to }]) {
      if (other.from > start) {
        const [isFirst, isLast] = [start === from, other.from >= to];
        // Only a block that is the whole period shows its duration.
        const duration = isFirst && isLast ? statedDuration(scene, range, period) : undefined;
        blocks.push({
          event,
          endEvent: period.to,
          from: start,
          to: other.from,
          kind: period.kind,
          items: itemsOf(range, period, duration),
          duration,
          track: isFirst ? track : '',
          replaced: isFirst ? replacedBy(scene, range, period, from) : [],
        });
      }
      if (other.to > start) [event, start] = [Math.max(event, other.endEvent), other.to];
    }
  }
  return blocks.sort((a, b) => a.from - b.from);
}

/** Whether a lane has a block anywhere, as far as its tracks are loaded. */
export function hasBlocks({ columns, tracks }: Scene, node: number): boolean {
  return (
    columns.statusOf(node).length > 0 ||
    TRACKS.some(({ id, periodAt }) => periodAt !== undefined && tracks.of(id, node).length > 0)
  );
}

/** Whether a fault or a track gives the lane of an event a block directly after that event. */
export function hasBlockAt(scene: Scene, axis: RowAxis, event: number): boolean {
  const node = scene.columns.node[event]!;
  if (showsFaults(scene) && statusAt(scene.columns, node, event) !== 'up') return true;
  return TRACKS.some(({ id, periodAt, hidden }) => {
    if (periodAt === undefined || (hidden === true && !showsFaults(scene))) return false;
    const changes = scene.tracks.of(id, node);
    const k = changes.at(event);
    const period = k < 0 ? undefined : periodAt(scene, axis, changes, k);
    return period !== undefined && (period.to < 0 || event < period.to);
  });
}

function endPosition(range: StripRange, { to, untilUs }: Period): Position {
  if (to < 0) return range.end;
  const position = untilUs === undefined ? range.positionOf(to) : range.positionOfTime(untilUs);
  return position > range.last ? range.end : position;
}

function itemsOf(range: StripRange, { kind, to, lines }: Period, duration: Duration | undefined): readonly Item[] {
  const items: Item[] = lines.map((text, k) => ({
    text,
    className: k > 0 ? 'detail' : kind === 'down' ? 'main lost' : 'main',
  }));
  if (duration === undefined) return items;
  const text = durationText(duration);
  // The last step reveals the end of a period that outlasts the story.
  const event = range.isWhole ? Math.min(to < 0 ? Infinity : to, range.lastEvent) : to;
  return [...items, { text, className: 'duration', event }];
}

function durationText({ bound, fromUs, toUs }: Duration): string {
  return bound === '' ? formatDuration(toUs - fromUs) : formatBound(bound, toUs - fromUs);
}

function statedDuration(scene: Scene, range: StripRange, period: Period): Duration | undefined {
  const { kind, to, untilUs, hasDuration } = period;
  // The tracks after a story may not be loaded, and a lease may still be renewed there.
  if (range.isWhole && untilUs !== undefined && range.positionOfTime(untilUs) > range.last) return undefined;
  // The tracks after a window may not be loaded, and a period of a comparison may start and end in different runs.
  const isEndKnown = range.isWhole || (to >= 0 && (kind !== 'lease' || to <= range.lastEvent));
  const duration =
    hasDuration && isEndKnown && scene.info.comparison === undefined ? durationOf(scene, period) : undefined;
  return duration !== undefined && duration.toUs > duration.fromUs ? duration : undefined;
}

/** Returns undefined if the trace proves neither the length nor a bound. */
function durationOf(scene: Scene, { kind, from, to, untilUs }: Period): Duration | undefined {
  const { t, length, node, eventsOf } = scene.columns;
  if (!isTimed(scene) || (to >= 0 && !hasTime(scene, to))) return undefined;
  if (!hasTime(scene, from)) {
    // A crash that nothing recorded lies after the node's last event.
    const events = eventsOf(node[from]!);
    const last = events.at(events.before(from) - 1);
    const isBounded = kind === 'down' && to >= 0 && last >= 0 && hasTime(scene, last);
    return isBounded ? { bound: '≤', fromUs: t[last]!, toUs: t[to]! } : undefined;
  }
  if (to >= 0) return { bound: '', fromUs: t[from]!, toUs: untilUs ?? t[to]! };
  if (kind !== 'waits' && kind !== 'paused') return undefined;
  // A wait may end in a part of its track that is not loaded.
  const knownLength = kind === 'waits' ? Math.min(scene.tracks.length, length) : length;
  return { bound: '≥', fromUs: t[from]!, toUs: t[knownLength - 1]! };
}

function replacedBy(scene: Scene, { axis, start }: StripRange, period: Period, from: Position): readonly number[] {
  const { kind, to, lines, replaces } = period;
  const { description, get } = scene.details;
  const isSaid = (event: number): boolean =>
    lines.includes(description(event) ?? '') || (kind === 'timer' && ONLY_EXPIRY.test(description(event) ?? ''));
  // A restart that another node causes keeps its label.
  const isCaused = kind === 'down' && to >= 0 && (get(to) as EventDetails['restart'] | undefined)?.by !== undefined;
  const ends = ['down', 'paused', 'slow', 'timer'].includes(kind) ? [period.from, isCaused ? -1 : to] : [];
  return [
    ...(replaces === undefined ? [] : [replaces]),
    ...(from === start ? [] : eventsAtMark(axis, period.from).filter(isSaid)),
    ...ends.filter((event) => event >= 0 && (description(event) === undefined || isSaid(event))),
  ];
}

/** Returns the part of a role that the sentence is about, such as the time with two leaders. It repeats the name. */
function conflictIn(scene: Scene, role: Period): Period[] {
  const { from = 0, to = 0, nodes = [] } = shownSentence(scene)?.period ?? {};
  if (role.kind !== 'role' || !nodes.includes(scene.columns.nodes[scene.columns.node[role.from]!]!.id)) return [];
  const part = { from: Math.max(from, role.from), to: role.to < 0 ? to : Math.min(to, role.to) };
  return part.from < part.to ? [{ ...role, ...part, kind: 'conflict' }] : [];
}

/** No node can observe that it is paused or that another node is down. */
function showsFaults({ seenBy }: Scene): boolean {
  return !isNodeView(seenBy);
}

function faultPeriods(scene: Scene, range: StripRange, node: number): readonly Period[] {
  if (!showsFaults(scene)) return [];
  const { columns } = scene;
  const events = columns.statusOf(node);
  const list = {
    length: events.length,
    event: (k: number) => events.at(k),
    at: (i: number) => events.before(i + 1) - 1,
  };
  return range.indicesOf(list).flatMap((k): Period[] => {
    const [from, to] = [events.at(k), k + 1 < events.length ? events.at(k + 1) : -1];
    const kind = columns.kind[from] === KIND.crash ? 'down' : columns.kind[from] === KIND.pause ? 'paused' : undefined;
    if (kind === undefined) return [];
    // In a comparison, a glyph names the run that has the fault.
    const glyph = originGlyphOf(scene, from);
    // A log has the time of a shutdown, but not that of a crash.
    const isShutdown = kind === 'down' && isClusterLog(scene.info.header) && hasTime(scene, from);
    const name = isShutdown
      ? 'shut down'
      : markText(kind === 'down' ? 'crash' : 'pause', '', { ...scene.details.get(from) });
    return [{ kind, from, to, lines: [`${glyph} ${name}`.trim()], hasDuration: true }];
  });
}

function trackPeriods(scene: Scene, range: StripRange, node: number): readonly { period: Period; track: string }[] {
  return TRACKS.flatMap(({ id, periodAt, hidden }) => {
    const changes = scene.tracks.of(id, node);
    if (periodAt === undefined || (hidden === true && !showsFaults(scene))) return [];
    const periods = range.indicesOf(changes).flatMap((k) => periodAt(scene, range.axis, changes, k) ?? []);
    return periods.filter(({ from }, k) => from !== periods[k - 1]?.from).map((period) => ({ period, track: id }));
  });
}

/**
 * A block would reveal that its timer is going to fire, so a node's perspective has none. Outside a short
 * story, timers are brackets, because several may run at once.
 */
function timerPeriods(scene: Scene, { isWhole, rows }: StripRange, node: number): readonly Period[] {
  const { kind, label, labels, partner, node: nodes } = scene.columns;
  if (!isWhole || !showsFaults(scene) || scene.info.comparison !== undefined) return [];
  const nameOf = (event: number): string => labels[label[event]!] ?? '';
  return rows
    .flatMap(({ events }) => events.filter((i) => nodes[i] === node && kind[i] === KIND.timer && partner[i]! >= 0))
    .filter((to) => WAITS.test(nameOf(to)))
    .map((to) => ({ kind: 'timer', from: timerStartOf(scene, to), to, lines: [nameOf(to)], hasDuration: true }));
}
