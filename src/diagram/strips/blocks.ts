/**
 * Finds the blocks of a lane: the periods in which its node is down or paused, waits, has a role, holds a lease or
 * runs a timer that fires. Blocks never overlap: a more important period interrupts a less important one.
 */
import { KIND } from '../../trace/trace';
import { clientClass } from '../colours';
import { durationText } from '../duration';
import type { Axis } from '../layout/axis';
import { hasTime, isTimed } from '../scene';
import type { Scene } from '../scene';
import { TRACKS } from '../tracks/all';
import { timerStartOf } from './timers';
import { START, endOf, eventsAt, positionOf, positionOfTime } from './positions';
import type { Item, Period, Position } from './strip';

/** The kinds of periods, from the most to the least important. */
const RANKS: readonly Period['kind'][] = ['down', 'paused', 'waits', 'role', 'lease', 'holds', 'timer'];

/** A period, or the part of it that no other period covers. */
export interface Block {
  readonly event: number;
  readonly from: Position;
  readonly to: Position;
  readonly className: string;
  readonly isHatched: boolean;
  readonly items: readonly Item[];
  /** The track that the block starts a period of, or '' if it is a fault or continues a period. */
  readonly track: string;
  /** The events whose labels say no more than the block. */
  readonly replaced: readonly number[];
}

/** A lane with more changes or faults is sampled at the rows of its story. */
const MAX_CHANGES = 400;
const NAMES_A_DURATION = /timeout|timer|wait|delay|backoff|deadline|lease/i;

export function blocksOf(scene: Scene, axis: Axis, node: number): readonly Block[] {
  const periods = [
    ...faultPeriods(scene, axis, node).map((period) => ({ period, track: '' })),
    ...trackPeriods(scene, axis, node),
    ...timerPeriods(scene, axis, node).map((period) => ({ period, track: 'timer' })),
  ].sort((a, b) => RANKS.indexOf(a.period.kind) - RANKS.indexOf(b.period.kind));
  const blocks: (Block & { readonly endEvent: number })[] = [];
  const end = endOf(axis);
  for (const { period, track } of periods) {
    const from =
      scene.columns.cause[period.from]! < 0 && track !== '' && scene.columns.t[period.from] === 0
        ? START
        : positionOf(axis, period.from);
    const to = Math.min(end, endPosition(axis, period));
    if (to <= from || from > end - 1) continue;
    const others = blocks.filter((block) => block.from < to && block.to > from).sort((a, b) => a.from - b.from);
    if (period.kind === 'timer' && others.length > 0) continue;
    let [event, start] = [period.from, from];
    for (const other of [...others, { from: to, to, endEvent: period.to }]) {
      if (other.from > start) {
        const [isFirst, isLast] = [start === from, other.from >= to];
        blocks.push({
          event,
          endEvent: period.to,
          from: start,
          to: other.from,
          className: `strip-block ${period.style}`,
          isHatched: period.kind === 'paused' || period.kind === 'waits',
          items: itemsOf(scene, axis, period, isFirst && isLast),
          track: isFirst ? track : '',
          replaced: isFirst ? replacedBy(scene, axis, node, period, from) : [],
        });
      }
      if (other.to > start) [event, start] = [Math.max(event, other.endEvent), other.to];
    }
  }
  return blocks.sort((a, b) => a.from - b.from);
}

function endPosition(axis: Axis, { to, untilUs }: Period): Position {
  if (to < 0) return endOf(axis);
  const position = untilUs === undefined ? positionOf(axis, to) : positionOfTime(axis, untilUs);
  return position > endOf(axis) - 1 ? endOf(axis) : position;
}

/** Only a block that is the whole period shows its duration. */
function itemsOf(scene: Scene, { moments }: Axis, period: Period, isWhole: boolean): readonly Item[] {
  const { kind, to, lines, style } = period;
  const items: Item[] = lines.map((text, k) => ({ text, className: `${k === 0 ? 'main' : 'detail'} ${style}` }));
  const text = isWhole && period.hasDuration ? durationOf(scene, period) : '';
  if (text === '') return items;
  // The last step reveals the end of a period that outlasts the story.
  const event = Math.min(to < 0 ? Infinity : to, moments!.all.at(-1)!.to - 1);
  // The duration of a span belongs to its first line.
  const at = kind === 'waits' || kind === 'holds' ? 1 : items.length;
  return items.toSpliced(at, 0, { text, className: `duration ${style}`, event });
}

/** Returns a duration, a bound, or '' if the trace proves neither. */
function durationOf(scene: Scene, { kind, from, to, untilUs }: Period): string {
  const { t, length, node, eventsOf } = scene.columns;
  const text = (bound: string, us: number): string => (us > 0 ? `${bound}${durationText(us)}` : '');
  if (!isTimed(scene) || (to >= 0 && !hasTime(scene, to))) return '';
  if (!hasTime(scene, from)) {
    // A crash that nothing recorded lies after the node's last event.
    const events = eventsOf(node[from]!);
    const last = events.at(events.before(from) - 1);
    return kind === 'down' && to >= 0 && last >= 0 && hasTime(scene, last) ? text('≤ ', t[to]! - t[last]!) : '';
  }
  if (to >= 0) return text('', (untilUs ?? t[to]!) - t[from]!);
  return kind === 'waits' || kind === 'paused' ? text('≥ ', t[length - 1]! - t[from]!) : '';
}

function replacedBy(scene: Scene, axis: Axis, node: number, period: Period, from: Position): readonly number[] {
  const { kind, to, lines, replaces } = period;
  const { description } = scene.details;
  const isSaid = (event: number): boolean => lines.includes(description(event) ?? '');
  const ends = kind === 'paused' ? [period.from, to] : kind === 'timer' ? [period.from, to] : [];
  return [
    ...(replaces === undefined ? [] : [replaces]),
    ...eventsAt(axis, node, from).filter(isSaid),
    ...ends.filter((event) => event >= 0 && (description(event) === undefined || isSaid(event))),
  ];
}

/** No node can observe that it is paused or that another node is down. */
function faultPeriods({ columns, seenBy }: Scene, axis: Axis, node: number): readonly Period[] {
  if (seenBy !== undefined && seenBy.reader !== true) return [];
  const events = columns.statusOf(node);
  return sampled(axis, events.length, (event) => events.before(event + 1) - 1).flatMap((k): Period[] => {
    const [from, to] = [events.at(k), k + 1 < events.length ? events.at(k + 1) : -1];
    const kind = columns.kind[from] === KIND.crash ? 'down' : columns.kind[from] === KIND.pause ? 'paused' : undefined;
    return kind === undefined ? [] : [{ kind, from, to, lines: [kind], style: kind, hasDuration: true }];
  });
}

function trackPeriods(scene: Scene, axis: Axis, node: number): readonly { period: Period; track: string }[] {
  return TRACKS.flatMap(({ id, periodAt }) => {
    const changes = scene.tracks.of(id, node);
    if (periodAt === undefined) return [];
    const periods = sampled(axis, changes.length, changes.at).flatMap((k) => periodAt(scene, axis, changes, k) ?? []);
    return periods.filter(({ from }, k) => from !== periods[k - 1]?.from).map((period) => ({ period, track: id }));
  });
}

/** Returns the indices of all changes or, if there are too many, of those in effect before and after each row. */
function sampled({ moments }: Axis, length: number, indexAt: (event: number) => number): readonly number[] {
  if (length <= MAX_CHANGES) return Array.from({ length }, (_, k) => k);
  return [...new Set(moments!.all.flatMap(({ from, to }) => [indexAt(from - 1), indexAt(to - 1)]))].filter(
    (k) => k >= 0,
  );
}

/** A block would reveal that its timer is going to fire, so a node's perspective has none. */
function timerPeriods(scene: Scene, { moments }: Axis, node: number): readonly Period[] {
  const { kind, label, labels, partner, node: nodes } = scene.columns;
  if (scene.seenBy !== undefined) return [];
  const isTimer = (event: number): boolean =>
    nodes[event] === node && kind[event] === KIND.timer && partner[event]! >= 0;
  return moments!.all
    .flatMap(({ events }) => events.filter(isTimer))
    .map((to) => {
      const [name, phrase = ''] = [labels[label[to]!] ?? '', scene.details.description(to)];
      const line = /timeout$/.test(phrase) ? phrase : NAMES_A_DURATION.test(name) ? name : `${name} timer`;
      const style = `timing ${clientClass(scene, node) || 'neutral'}`;
      return { kind: 'timer', from: timerStartOf(scene, to), to, lines: [line], style, hasDuration: true };
    });
}
