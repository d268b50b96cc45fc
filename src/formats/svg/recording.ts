/** Records the calls of the renderer, so that a picture can be replayed without its future. No label moves then. */
import { rejectionOf } from '../../diagram/content/rejections';
import { drawWindow } from '../../diagram/draw/window';
import type { DrawWindowOptions } from '../../diagram/draw/window';
import type { Frame, Layers } from '../../diagram/frame/frame';
import { PART, eventOfKey, partOfKey } from '../../diagram/frame/keys';
import type { Layer } from '../../diagram/frame/layer';
import type { Scene } from '../../diagram/scene/scene';
import { KIND } from '../../trace/trace';
import type { Columns } from '../../trace/trace';
import { createStringLayer } from './string-layer';
import { LAYERS } from './write';

/** The part of a run that a picture shows. */
interface Past {
  hasHappened(event: number): boolean;
  /** The y from which the caller covers `under` with a veil. */
  readonly veilY: number;
  /** Under a question: the first event of the row that it interrupts, or else the first hidden event. */
  readonly undecidedFrom?: number;
  /** Under a question: the y of the row that it interrupts. */
  readonly undecidedY?: number | undefined;
}

/** The SVG below and above the veil. */
export interface VeiledPicture {
  readonly under: string;
  readonly over: string;
}

export interface Recording {
  readonly frame: Frame;
  readonly labelCount: number;
  /** Returns the baselines of the last lines of an event's labels. */
  labelEnds(event: number): readonly number[];
  /** Without `past`, returns the whole picture. */
  replay(past?: Past): VeiledPicture;
}

interface Call {
  /** A plate takes the key of its label. */
  key: number;
  readonly className: string;
  readonly y: number;
  replay(layer: Layer, className: string): void;
}

type LayerName = keyof Layers | 'times';

const NAMES: readonly LayerName[] = [...LAYERS, 'times'];
const VEILED: ReadonlySet<LayerName> = new Set(['bands', 'lanes', 'bars', 'regions', 'lines']);
/** The classes that reveal the fate of a message in flight. */
const FATES = / lost\b/g;
const STRIP_TOLERANCE_PX = 4;
/** Shapes among the lines that begin above the row of their event. */
const REACHES_BACK = /quorum|strip|card/;
/** The distance from a baseline to the top of its text. */
const ASCENT_PX = 8;

export function recordWindow(window: DrawWindowOptions, hasTimes: boolean): Recording {
  const calls = new Map<LayerName, Call[]>(NAMES.map((name) => [name, []]));
  const layer = (name: LayerName): Layer =>
    recorder((call) => {
      const plate = calls.get('chips')!.at(-1);
      if (name === 'labels' && plate?.className.startsWith('plate') === true && plate.key < 0) plate.key = call.key;
      calls.get(name)!.push(call);
    });
  const layers = Object.fromEntries(LAYERS.map((name) => [name, layer(name)])) as Record<keyof Layers, Layer>;
  const unused = recorder(() => {});
  const times = hasTimes ? layer('times') : unused;
  const { frame } = drawWindow({ layers, times, grid: unused, ghosts: unused, changes: unused }, window);

  const extents = new Map<number, readonly [top: number, bottom: number]>();
  const labelsOf = new Map<number, Set<number>>();
  for (const { key, y } of calls.get('labels')!) {
    if (key < 0) continue;
    const [label, event] = [labelKeyOf(key), eventOfKey(key)];
    const [top, bottom] = extents.get(label) ?? [y, y];
    extents.set(label, [Math.min(top, y), Math.max(bottom, y)]);
    labelsOf.set(event, (labelsOf.get(event) ?? new Set<number>()).add(label));
  }

  /** Returns the class with which a call is replayed, or undefined if it belongs to the future. */
  function classIn({ hasHappened, veilY }: Past, name: LayerName, { key, className, y }: Call): string | undefined {
    const event = name === 'times' || key < 0 ? -1 : eventOfKey(key);
    const isPast = event < 0 || hasHappened(event);
    const isInFlight = !isPast && isSent(window.scene.columns, event, hasHappened);
    const shown = isPast ? className : className.replace(FATES, '');
    if (name === 'lines') return isPast || (isInFlight && !REACHES_BACK.test(className)) ? shown : undefined;
    if (VEILED.has(name)) return isPast || name !== 'bands' ? shown : undefined;
    const isLabel = name === 'labels' || className.startsWith('plate');
    const [top, bottom] = (isLabel ? extents.get(labelKeyOf(key)) : undefined) ?? [y, y];
    if (event >= 0 && partOfKey(key) === PART.type)
      return (isPast || isInFlight) && (bottom <= veilY + 4 || (isPast && top <= veilY)) ? shown : undefined;
    return isPast && top - (isLabel ? ASCENT_PX : 0) <= veilY ? shown : undefined;
  }

  return {
    frame,
    labelCount: extents.size,
    labelEnds: (event) => [...(labelsOf.get(event) ?? [])].map((label) => extents.get(label)![1]),
    replay(past) {
      const picture = { under: '', over: '' };
      for (const [name, recorded] of calls) {
        const target = createStringLayer(false);
        for (const call of recorded) {
          const className =
            past === undefined ? call.className : withoutOutcome(window.scene, past, call, classIn(past, name, call));
          if (className !== undefined) call.replay(target, className);
        }
        picture[VEILED.has(name) ? 'under' : 'over'] += [...target.svg()].join('');
      }
      return picture;
    },
  };
}

/** Returns the class of a call, or undefined if the call belongs to a past event but reveals a later result. */
function withoutOutcome(scene: Scene, past: Past, call: Call, className: string | undefined): string | undefined {
  const { hasHappened, undecidedFrom, undecidedY = Infinity } = past;
  // A strip belongs to no event, and its colour would reveal a write.
  if (call.className.startsWith('strip ') && call.y >= undecidedY - STRIP_TOLERANCE_PX) return undefined;
  if (undecidedFrom !== undefined && revealsAnswer(scene, call, undecidedFrom)) return undefined;
  if (scene.placings === undefined || hasHappened(scene.sentence?.event ?? Infinity)) return className;
  // The marks of a wrong result belong to the start of its operation, but only the run's sentence proves them.
  const isMark = partOfKey(call.key) === PART.effectVerdict || className === 'operation-cycle';
  return isMark ? undefined : className?.replace(' unplaced', '');
}

/** The ring states the outcome, and the card at a delivery states that the node rejects the message. */
function revealsAnswer(scene: Scene, { key, className }: Call, undecidedFrom: number): boolean {
  const event = eventOfKey(key);
  const isOfStrip = event >= undecidedFrom && partOfKey(key) === PART.strip;
  return className.startsWith('decisive') || (isOfStrip && rejectionOf(scene, event) !== undefined);
}

/** Whether an event is the delivery or the loss of a message that has been sent. */
function isSent({ kind, partner }: Columns, event: number, hasHappened: Past['hasHappened']): boolean {
  return (
    (kind[event] === KIND.deliver || kind[event] === KIND.lose) && partner[event]! >= 0 && hasHappened(partner[event]!)
  );
}

function recorder(record: (call: Call) => void): Layer {
  return {
    begin() {},
    path: (key, className, d, x, y) =>
      record({ key, className, y: (y ?? 0) + startY(d), replay: (to, as) => to.path(key, as, d, x, y) }),
    glyph(key, className, d, x, y) {
      if (x !== 0 || y !== 0) return record({ key, className, y, replay: (to, as) => to.glyph(key, as, d, x, y) });
      // Plates have absolute coordinates, and belong to no event.
      for (const part of d.split(/(?=M)/))
        record({ key: -1, className, y: startY(part), replay: (to, as) => to.glyph(key, as, part, 0, 0) });
    },
    text: (key, className, text, x, y, anchor, slant) =>
      record({ key, className, y, replay: (to, as) => to.text(key, as, text, x, y, anchor, slant) }),
    end() {},
  };
}

/** The lines of one label differ by thousandths in their keys, and appear together. */
function labelKeyOf(key: number): number {
  return Math.floor(key * 100 + 0.01) / 100;
}

function startY(path: string): number {
  return Number(/^M-?[\d.]+ (-?[\d.]+)/.exec(path)?.[1] ?? 0);
}
