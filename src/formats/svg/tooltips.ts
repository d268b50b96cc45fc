/** Tooltips of an SVG export: a description of each event, and of the state that holds on a lane over time. */
import { PART, eventOfKey, partOfKey } from '../../diagram/frame/keys';
import { breaksBetween, yOf } from '../../diagram/layout/axis';
import { laneX } from '../../diagram/layout/lanes';
import { forEachVisibleChange } from '../../diagram/layout/pieces';
import { fateNames } from '../../diagram/content/fate';
import { nodesIn } from '../../diagram/content/text-frame';
import type { Frame, Layers } from '../../diagram/frame/frame';
import type { Scene } from '../../diagram/scene/scene';
import { TRACKS } from '../../diagram/content/tracks/all';
import { describeTracksAt } from '../../diagram/tracks/labels';
import { foldLabel } from '../../diagram/content/labels/fold-labels';
import { splitJsonPointer } from '../../trace/state/field-changes';
import { ORIGINS } from '../../trace/compare/merged';
import { shownEventCaption } from '../../trace/story/shown-caption';
import { formatMoment } from '../../base/wording/time';
import { KIND } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { originLabel } from './comparison';
import type { SvgOptions } from './options';
import type { ShapeTooltip } from './string-layer';
import { px, xmlText } from './xml';

/** Half the width of the hover area around a lane. */
const HOVER_HALF_WIDTH_PX = 15;
/** Offset from the lane to the first strip of a pinned field. */
const PINS_PX = 17;
const PIN_PX = 8;
/** Changes closer together than this share one tooltip. */
const MIN_PX = 2;
const MAX_BREAKS = 2000;

/** Returns the tooltip function of each layer. A shape's key encodes its event and part (src/diagram/frame/keys.ts). */
export function tooltipsOf(
  trace: Trace,
  scene: Scene,
  crowded: boolean,
  options: SvgOptions,
): { readonly [L in keyof Layers]?: ShapeTooltip } {
  const { notes = [], folds = [], compared } = options;
  const timed = trace.header.timed !== false;
  const cache: string[] = [];
  const eventText = (event: number): string =>
    (cache[event] ??= xmlText(`${timed ? `${formatMoment(trace.t[event]!)} ` : ''}${shownEventCaption(trace, event)}`));
  /** Describes an event together with its partner, in order. */
  const pairText = (from: number, to: number): string =>
    from < 0 || from >= to ? eventText(to) : to < 0 ? eventText(from) : `${eventText(from)} — ${eventText(to)}`;
  const byEventPart =
    (tooltip: (event: number, part: number) => string): ShapeTooltip =>
    (key) => {
      if (key < 0) return '';
      const event = eventOfKey(key);
      return event < trace.length ? tooltip(event, partOfKey(key)) : '';
    };
  return {
    lines: byEventPart((event, part) =>
      part === PART.message
        ? [pairText(trace.partner[event]!, event), xmlText(fateNames(scene, event))]
            .filter((text) => text !== '')
            .join(', ')
        : '',
    ),
    marks: byEventPart((event, part) => {
      switch (part) {
        // The mark of a lost message is on its line.
        case PART.message:
          return pairText(trace.partner[event]!, event);
        // The mark of a send is the start of its line, whose tooltip has more detail.
        case PART.mark:
          return trace.kind[event] === KIND.send ? '' : eventText(event);
        case PART.badge:
          return xmlText(
            notes
              .filter((note) => note.event === event)
              .map(({ text }) => text)
              .join(' · '),
          );
        case PART.effect:
          return `${eventText(event)}: took effect here, as number ${scene.placings?.placeOf(event)?.number ?? 0}`;
        default:
          return '';
      }
    }),
    bars: crowded
      ? undefined
      : byEventPart((event, part) => {
          if (part === PART.operation)
            return trace.partner[event]! > event ? pairText(event, trace.partner[event]!) : eventText(event);
          if (part === PART.timer) return eventText(event);
          return part === PART.fold
            ? xmlText(folds.filter((fold) => fold.event === event).map((fold) => foldLabel(scene, fold))[0] ?? '')
            : '';
        }),
    bands: byEventPart((event, part) => {
      if (part === PART.operation || part === PART.wall) return eventText(event);
      return part === PART.origin && compared !== undefined
        ? xmlText(originLabel(compared, ORIGINS[compared.origins[event]!]!))
        : '';
    }),
  } as { readonly [L in keyof Layers]?: ShapeTooltip };
}

/**
 * Draws invisible hover areas with the same tooltips as in the view: for lane state, pinned fields and collapsed idle
 * time.
 */
export function* drawHoverAreas(frame: Frame): Generator<string> {
  const { axis, base, bottom, lanes, scene, top, rightward } = frame;
  const area = (text: string, x1: number, x2: number, y1: number, y2: number): string => {
    const [from, to] = [y1 - base, y2 - base];
    return `<path d="${rightward ? `M${px(from)} ${px(x1)}H${px(to)}V${px(x2)}H${px(from)}z` : `M${px(x1)} ${px(from)}H${px(x2)}V${px(to)}H${px(x1)}z`}"><title>${xmlText(text)}</title></path>`;
  };
  let areas = '';
  for (const lane of nodesIn(frame)) {
    const x = laneX(lanes, lane);
    const starts = new Set<number>();
    for (const { id } of TRACKS) {
      const changes = scene.tracks.of(id, lane);
      if (changes.length > 0)
        forEachVisibleChange(axis, changes, top, bottom, MIN_PX, (_, y1) => void starts.add(Math.max(top, y1)));
    }
    const boundaries = [...starts, bottom].sort((a, b) => a - b);
    for (let k = 0; k + 1 < boundaries.length; k++) {
      const text = describeTracksAt(frame, x, boundaries[k]! + 0.1);
      if (text !== '')
        areas += area(text, x - HOVER_HALF_WIDTH_PX, x + HOVER_HALF_WIDTH_PX, boundaries[k]!, boundaries[k + 1]!);
    }
    scene.pins.fields
      .filter(({ node }) => scene.columns.nodeIndex(node) === lane)
      .forEach((pin, index) => {
        const segments = scene.pins.segments(pin, frame.from, frame.to);
        const left = x + PINS_PX + index * PIN_PX;
        for (const [k, { event, text }] of segments.entries()) {
          const next = segments[k + 1];
          if (text !== '')
            areas += area(
              `${splitJsonPointer(pin.path).slice(-1)[0] ?? ''} ${text}`,
              left,
              left + PIN_PX - 3,
              Math.max(top, yOf(axis, event)),
              next === undefined ? bottom : yOf(axis, next.event),
            );
        }
      });
    if (areas !== '') yield `<g class="page-told">${areas}</g>\n`;
    areas = '';
  }
  for (const { y1, y2, us } of breaksBetween(axis, top, bottom, MAX_BREAKS))
    areas += area(`${formatMoment(us)} without events`, frame.left, frame.right, y1, y2);
  if (areas !== '') yield `<g class="page-told">${areas}</g>\n`;
}
