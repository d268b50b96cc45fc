/** Collects the changes of the figures that a story shows in its lanes, and colours each value by its first writer. */
import { addTo } from '../../base/collections';
import type { Box } from '../../trace/figures/data';
import { figuresIn } from '../../trace/figures/declared';
import { KIND } from '../../trace/trace';
import type { Figure } from '../../trace/trace';
import { operationClass } from '../colours';
import { smallFigureAt } from '../figures/lane-changes';
import type { SmallFigure } from '../figures/lane-changes';
import { hueClass } from '../figures/pen';
import type { Axis } from '../layout/axis';
import type { Scene } from '../scene';
import { START, eventsAt } from './positions';
import type { HuedBox, Position } from './strip';

export interface ValueChange {
  readonly event: number;
  readonly at: Position;
  readonly figure: Figure;
  /** The key of a cell, or ''. */
  readonly key: string;
  readonly boxes: readonly HuedBox[];
}

/** Max number of changes that are examined at one position, and that are shown there. */
const MAX_CHANGES = 24;
const MAX_SHOWN = 5;
/** The colours of the successive values of a single field that no client wrote. Clients have other colours. */
const VALUE_HUES = ['owner-2', 'owner-5', 'owner-0'];

interface Found extends SmallFigure {
  readonly event: number;
  readonly at: Position;
}

/** Returns the changes of each node that has any, in order. */
export function valueChangesOf(
  scene: Scene,
  axis: Axis,
  nodes: readonly number[],
): ReadonlyMap<number, readonly ValueChange[]> {
  const figures = figuresIn(scene.info.header);
  const hues = new Map<string, string>();
  let anonymous = 0;
  const byNode = new Map<number, ValueChange[]>();
  const found = nodes.flatMap((node) => changesOn(scene, axis, node, figures)).sort((a, b) => a.event - b.event);
  for (const change of found) {
    const { event, at, key } = change;
    const boxes = change.boxes.map((box) => ({ ...box, hue: hueOf(change, box) }));
    addTo(byNode, scene.columns.node[event]!, { event, at, figure: figures[change.figure]!, key, boxes });
  }
  return byNode;

  function hueOf({ event, at, figure, key }: Found, { text, note, look, colour }: Box): string {
    if (colour !== undefined) return hueClass({ scene }, colour);
    if (look === 'plain' || figures[figure]!.is === 'bars') return 'neutral';
    // Siblings have several writers.
    if (text.includes(' | ')) return VALUE_HUES[0]!;
    // A pending value has no version yet.
    const value = `${figure} ${key !== '' && text.startsWith(`${key}: `) ? text.slice(key.length + 2) : text} ${key}`;
    let hue = hues.get(`${value} ${note}`) ?? (look === 'safe' ? hues.get(`${value} undefined`) : undefined);
    if (hue !== undefined && (hue !== 'neutral' || figures[figure]!.is === 'cells')) return hue;
    const writer = at === START ? 'neutral' : operationClass(scene, event);
    if (writer !== '' && writer !== 'protocol') hue ??= writer;
    const declared = figures[figure]!;
    const isOnlyValue = declared.is === 'cells' && Object.keys(declared.fields ?? {}).length === 1;
    hue ??= isOnlyValue ? VALUE_HUES[anonymous++ % VALUE_HUES.length]! : 'neutral';
    hues.set(`${value} ${note}`, hue);
    return hue;
  }
}

/**
 * Returns the last change of each part at each mark of a node. A strip keeps showing a cell's value, so cells also
 * change where the story has no mark.
 */
function changesOn(scene: Scene, axis: Axis, node: number, figures: readonly Figure[]): readonly Found[] {
  const { cause, kind, t } = scene.columns;
  const changes = scene.tracks.of('figures', node);
  if (changes.length === 0) return [];
  const found: Found[] = [];
  const isInitial = (event: number): boolean =>
    t[event] === 0 && (cause[event]! < 0 || (kind[cause[event]!] === KIND.state && cause[cause[event]!]! < 0));
  let next = 0;
  while (next < changes.length && isInitial(changes.event(next))) next++;
  collect(0, next, START, true);
  axis.moments!.all.forEach(({ from, to }, row) => {
    collectUpTo(from, row - 0.5, false);
    const events = eventsAt(axis, node, row);
    collectUpTo(to, row, events.length > 0 || t[from] === 0);
  });
  return found;

  function collectUpTo(event: number, at: Position, hasMark: boolean): void {
    const to = changes.at(event - 1) + 1;
    if (to > next) collect(next, to, at, hasMark);
    next = Math.max(next, to);
  }

  function collect(from: number, to: number, at: Position, hasMark: boolean): void {
    const latest = new Map<string, Found>();
    for (let k = Math.max(from, to - MAX_CHANGES); k < to; k++) {
      const small = smallFigureAt(changes, k);
      const figure = figures[small.figure];
      if (figure === undefined || figure.is === 'ranges' || small.isOnArrow) continue;
      // A node cannot know which of its messages are still in flight.
      if (figure.is === 'boxes' && figure.link === true && scene.seenBy !== undefined) continue;
      if (hasMark || figure.is === 'cells' || small.boxes.length === 0)
        latest.set(`${small.figure} ${small.part}`, { ...small, event: changes.event(k), at });
    }
    found.push(...[...latest.values()].slice(0, MAX_SHOWN));
  }
}
