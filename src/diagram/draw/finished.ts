/** The emphasis of a finished story: a gray background, and only the times that explain something. */
import { KIND } from '../../trace/trace';
import { backgroundOf } from '../content/colours/background';
import { ringedEvent } from '../content/result/ring-event';
import type { Frame } from '../frame/frame';
import type { Muting } from '../scene/scene';
import { markedArrows } from './highlighted-events';
import { followsModel } from '../../trace/origin';

/** The events whose time the reader may need: faults, timeouts and the readings of clocks. */
const TIMED: ReadonlySet<number> = new Set([
  KIND.crash,
  KIND.restart,
  KIND.pause,
  KIND.resume,
  KIND.partition,
  KIND.heal,
  KIND.timer,
  KIND.clock,
  KIND['clock-set'],
]);

export function backgroundMuting(frame: Frame, noted: Iterable<number>): Muting | undefined {
  const texts = (frame.lanes.strips?.lanes ?? []).flatMap(({ captions, cards }) => [
    ...captions.filter(({ isOfPeriod }) => !isOfPeriod),
    ...cards,
  ]);
  const stored = texts.map(({ event }) => event).filter((event) => event >= frame.events[0]!);
  const background = backgroundOf(frame, noted, stored);
  if (background === undefined) return undefined;
  const causes = markedArrows(frame, frame.scene.sentence?.highlight?.events ?? []);
  const events = new Set([...background].filter((event) => !causes.includes(event)));
  return events.size > 0 ? { events, keepsLabels: false, darkensOthers: true } : undefined;
}

/** Returns the events whose rows keep their time. A recording keeps all, because they lead to the lines of its file. */
export function eventsWithTimes(frame: Frame, visible: readonly number[]): readonly number[] {
  const { columns, info, sentence } = frame.scene;
  if (!followsModel(info.header) || info.header.show?.toScale === true) return visible;
  const cards = (frame.lanes.strips?.lanes ?? []).flatMap((lane) => lane.cards.map(({ event }) => event));
  const keys = new Set([visible[0], visible.at(-1), ringedEvent(frame), ...cards, ...(sentence?.noted ?? [])]);
  return visible.filter((event) => keys.has(event) || TIMED.has(columns.kind[event]!));
}
