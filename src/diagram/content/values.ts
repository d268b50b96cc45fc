/** Collects the changes of the figures that a diagram shows in its lanes, and colours each value by its first writer. */
import { firstWhere } from '../../base/structures/binary-search';
import { addTo } from '../../base/structures/collections';
import { isOldVersion } from '../../trace/figures/data';
import type { Box } from '../../trace/figures/data';
import { figuresIn } from '../../trace/figures/declared';
import { MAX_SHORT_LIST } from '../../trace/figures/reader';
import type { ListContext } from '../../trace/figures/reader';
import { listOf } from '../../trace/figures/values';
import { KIND } from '../../trace/trace';
import type { EventDetails, Figure } from '../../trace/trace';
import { isInitial, laneHues } from './colours/value-colours';
import { listContextAt, smallFigureAt } from './lane-changes';
import type { SmallFigure } from './lane-changes';
import type { Scene } from '../scene/scene';
import { isNodeView } from '../scene/viewpoint';
import { eventsAt, eventsAtMark } from '../structure/positions';
import type { StripRange } from './range';
import type { HuedBox } from './items';
import type { Position } from '../structure/positions';

export interface ValueChange {
  readonly event: number;
  readonly at: Position;
  readonly figure: Figure;
  readonly part: number;
  /** The key of a cell, or ''. */
  readonly key: string;
  readonly boxes: readonly HuedBox[];
  /** Decodes the list that contains the boxes, if any. Only a text needs it. */
  readonly list: () => ListContext | undefined;
}

/** Max number of changes that are examined at one position, and that are shown there. */
const MAX_CHANGES = 24;
const MAX_SHOWN = 5;

interface Found extends SmallFigure {
  readonly event: number;
  readonly at: Position;
  /** The index of the change in the track of its node. */
  readonly index: number;
}

/** Returns the changes of each node that has any, in order. */
export function valueChangesOf(
  scene: Scene,
  range: StripRange,
  nodes: readonly number[],
): ReadonlyMap<number, readonly ValueChange[]> {
  const figures = figuresIn(scene.info.header);
  const byNode = new Map<number, ValueChange[]>();
  const found = nodes.flatMap((node) => changesOn(scene, range, node)).sort((a, b) => a.event - b.event);
  if (found.length === 0) return byNode;
  const hueOf = laneHues(scene, range.isWhole);
  // The entries of a short story name their term only if there are several.
  const entries = found.flatMap(({ figure, boxes }) => (figures[figure]!.is === 'boxes' ? boxes : []));
  const hasOneTerm = range.isWhole && new Set(entries.flatMap(({ note }) => note ?? [])).size === 1;
  for (const change of found) {
    const { event, at, part, key } = change;
    const figure = figures[change.figure]!;
    const isRelabelled = scene.info.header.show?.relabelledFigures?.includes(figure.title) === true;
    const hasNotes = figure.is !== 'boxes' || !(hasOneTerm || isRelabelled);
    const boxes = change.boxes.map((box) => ({
      ...box,
      note: hasNotes ? box.note : undefined,
      hue: hueOf(change, box),
    }));
    const node = scene.columns.node[event]!;
    const list = (): ListContext | undefined => listOfChange(scene, change, hasNotes);
    addTo(byNode, node, { event, at, figure, part, key, boxes, list });
  }
  return byNode;
}

function listOfChange({ columns, tracks }: Scene, { event, index }: Found, hasNotes: boolean): ListContext | undefined {
  const list = listContextAt(tracks.of('figures', columns.node[event]!), index);
  if (list === undefined || hasNotes) return list;
  return { ...list, whole: list.whole?.map((box) => ({ ...box, note: undefined })) };
}

/** Returns the figures that a lane may show, or none if its first changes show nothing. */
export function laneFiguresOf(scene: Scene, node: number): readonly Figure[] {
  const changes = scene.tracks.of('figures', node);
  const first = Array.from({ length: Math.min(changes.length, MAX_CHANGES) }, (_, k) => k);
  const hasBoxes = (small: SmallFigure): boolean => small.boxes.length > 0 && isInLane(scene, small);
  if (!first.some((k) => hasBoxes(smallFigureAt(changes, k)))) return [];
  const role = scene.columns.nodes[node]!.role ?? '';
  return figuresIn(scene.info.header).filter(
    (figure) =>
      figure.is !== 'spread' &&
      figure.is !== 'ranges' &&
      figure.lane !== false &&
      listOf(figure.role ?? role).includes(role),
  );
}

function isInLane({ info, seenBy }: Scene, small: SmallFigure): boolean {
  const figure = figuresIn(info.header)[small.figure];
  if (figure === undefined || figure.is === 'ranges' || small.isOnArrow) return false;
  // A node cannot know which of its messages are still in flight.
  return !(figure.is === 'boxes' && figure.link === true && isNodeView(seenBy));
}

/**
 * Returns the last change of each part at each mark of a node. A strip keeps showing a cell's value, so cells also
 * change where the story has no mark.
 */
function changesOn(scene: Scene, range: StripRange, node: number): readonly Found[] {
  const changes = scene.tracks.of('figures', node);
  if (changes.length === 0) return [];
  const figures = figuresIn(scene.info.header);
  const found: Found[] = [];
  let next = 0;
  if (!range.isWhole) {
    for (const k of range.indicesOf(changes)) {
      const at = range.positionOf(changes.event(k));
      // The change that is in effect at the top of the window must look as it does when it is inside.
      if (next === 0) next = firstWhere(0, k, (each) => range.positionOf(changes.event(each)) >= at);
      collectUpTo(changes.event(k) + 1, at, true);
    }
    return found;
  }
  while (next < changes.length && isInitial(scene, changes.event(next))) next++;
  collect(0, next, range.start, true);
  range.rows.forEach(({ from, instantTo }, row) => {
    collectUpTo(from, row - 0.5, false);
    collectUpTo(instantTo, row, eventsAt(range.axis, node, row).length > 0 || scene.columns.t[from] === 0);
  });
  return found
    .map((change, k) => withCommittedPredecessor(scene, change, found.slice(0, k)))
    .map((change, k) => withoutDrawnEntries(scene, change, found[k - 1]));

  function collectUpTo(event: number, at: Position, hasMark: boolean): void {
    const to = changes.at(event - 1) + 1;
    if (to > next) collect(next, to, at, hasMark);
    next = Math.max(next, to);
  }

  function collect(from: number, to: number, at: Position, hasMark: boolean): void {
    const latest = new Map<string, Found>();
    for (let k = Math.max(from, to - MAX_CHANGES); k < to; k++) {
      const small = smallFigureAt(changes, k);
      if (isInLane(scene, small) && (hasMark || figures[small.figure]!.is === 'cells' || small.boxes.length === 0))
        latest.set(`${small.figure} ${small.part}`, { ...small, event: changes.event(k), at, index: k });
    }
    found.push(...[...latest.values()].slice(0, MAX_SHOWN));
  }
}

/** A change of a queue has all entries of its instant. Omits those that the previous row of that instant has drawn. */
function withoutDrawnEntries({ columns, info }: Scene, change: Found, previous: Found | undefined): Found {
  const figure = figuresIn(info.header)[change.figure]!;
  if (figure.is !== 'boxes' || figure.queue !== true || previous === undefined) return change;
  const isSameQueue = previous.figure === change.figure && previous.part === change.part;
  if (!isSameQueue || columns.t[previous.event] !== columns.t[change.event]) return change;
  const added = change.boxes.slice(previous.boxes.length);
  const isDrawn = (box: Box, k: number): boolean =>
    isCurrent(box) && box.text === change.boxes[k]!.text && box.look === change.boxes[k]!.look;
  return added.length > 0 && previous.boxes.every(isDrawn) ? { ...change, boxes: added } : change;
}

/** Redraws an entry that was committed at a hidden event. Its successor would otherwise seem to be committed first. */
function withCommittedPredecessor(scene: Scene, change: Found, earlier: readonly Found[]): Found {
  if (change.boxes.length !== 1 || change.boxes[0]!.look !== 'safe') return change;
  const list = listOfChange(scene, change, true);
  const predecessor = list !== undefined && list.length <= MAX_SHORT_LIST ? list.whole?.[list.first - 1] : undefined;
  if (predecessor?.look !== 'safe' || predecessor.text === change.boxes[0]!.text) return change;
  const lastDrawn = earlier
    .filter(({ figure, part }) => figure === change.figure && part === change.part)
    .flatMap(({ boxes }) => boxes)
    .findLast(({ text }) => text === predecessor.text);
  return lastDrawn?.look === 'pending' ? { ...change, boxes: [predecessor, ...change.boxes] } : change;
}

/**
 * Returns the events whose labels only repeat the box of an entry: its write, or the changes of its list. The outcome of a
 * vote keeps its label, and so does an event with a phrase for another field.
 */
export function eventsShownByBox(
  { columns: { kind }, details, info }: Scene,
  { axis, isWhole }: StripRange,
  event: number,
): number[] {
  if (kind[event] === KIND.disk)
    return (details.get(event) as EventDetails['disk'] | undefined)?.op === 'write' ? [event] : [];
  const mark = isWhole ? eventsAtMark(axis, event) : [];
  if (mark.some((each) => kind[each] === KIND.quorum)) return [];
  const drawn = figuresIn(info.header).flatMap((figure) => (figure.is === 'boxes' ? [figure.list, figure.safe] : []));
  const isPhrased = (name: string): boolean =>
    info.header.show?.says?.some(({ field, story }) => field === name && story) === true;
  return mark.filter((each) => {
    const fields = Object.keys((details.get(each) as Partial<EventDetails['state']> | undefined)?.set ?? {});
    return (
      fields.some((field) => drawn.includes(field)) &&
      !fields.some((field) => !drawn.includes(field) && isPhrased(field))
    );
  });
}

export function isCurrent(box: Box): boolean {
  return (box.look === 'safe' || box.look === 'pending') && !isOldVersion(box);
}

/** Returns the current, lost and old values of a cell. Its plain texts are shown only if it has no value. */
export function shownBoxes(boxes: readonly HuedBox[]): readonly HuedBox[] {
  const current = boxes.findLast(isCurrent);
  const latest = boxes.filter((box) =>
    box.look === 'plain' ? current === undefined : box.look === 'lost' || box === current,
  );
  return [...latest, ...boxes.filter(isOldVersion)];
}
