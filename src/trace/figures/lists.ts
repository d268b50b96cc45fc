/** Reads a `boxes` figure whose entries are lists in the state. The cost does not depend on the length of a list. */
import { deepEqual } from '../../base/plain';
import { statesOf } from '../state/state-index';
import { KIND, labelOf } from '../trace';
import type { BoxesFigure, BoxesRow, Plain, Trace } from '../trace';
import type { Box, BoxesData, BoxesRowData } from './data';
import { createListEntries } from './list-entries';
import type { ListEntries, Lists } from './list-entries';
import {
  MAX_WHOLE_LIST,
  bodyOf,
  hasRole,
  headOf,
  headingOf,
  nodesOf,
  plain,
  setsAny,
  stateValues,
  visibleNodes,
} from './reader';
import type { Emit, FigureReader, ListContext, Viewer } from './reader';
import { member, valueAt } from './values';

/** Numbers of changed entries in the small form, and of entries in the large form. */
const LANE_ENTRIES = 2;
const LARGE_ENTRIES = 12;
/** Number of lost entries that are shown. */
const LOST_ENTRIES = 2;

interface ChangedEntry {
  readonly box: Box;
  readonly position: number;
}

export function createListsReader(trace: Trace, figure: BoxesFigure, emit: Emit): FigureReader {
  const rows: readonly BoxesRow[] = figure.rows ?? [figure];
  const isShown = hasRole(trace, figure.role);
  const mayChange = setsAny(trace, [
    ...rows.flatMap(({ list, safe, pending, lost }) => [list, safe, pending, lost]),
    ...(figure.marks ?? []).map(({ field }) => field),
  ]);
  const source = createListEntries(figure);
  const { listsOf, entriesAt, boxOf, boxesOf, withColour } = source;
  /** By node and row: the last lists, their time, and the lists before that instant. */
  const latest = new Map<number, { readonly lists: Lists; readonly t: number; readonly earlier: Lists | undefined }>();
  /** The reports of deleted entries, and the number of entries that each covers. */
  const deletions: { readonly event: number; readonly count: number }[] = [];

  return {
    kinds: (figure.carried ?? figure.deleted) === undefined ? [KIND.state] : [KIND.state, KIND.send],
    read(event) {
      if (trace.kind[event] === KIND.send)
        return labelOf(trace, event) === figure.deleted?.sends ? readDeleted(event) : readCarried(event);
      if (!isShown(trace.node[event]!) || !mayChange(event)) return;
      const values = stateValues(trace, trace.node[event]!, event);
      rows.forEach((row, part) => readRow(event, part, listsOf(row, values)));
    },
    at,
  };

  function readRow(event: number, part: number, lists: Lists): void {
    const slot = trace.node[event]! * rows.length + part;
    const previous = latest.get(slot);
    const before = previous?.lists;
    const t = trace.t[event]!;
    // A handler may change a list in several steps, as when it clears it and reloads it from disk.
    const earlier = previous?.t === t ? (previous.earlier ?? before) : before;
    latest.set(slot, { lists, t, earlier });
    const removed = earlier === undefined ? [] : removedFrom(earlier, lists);
    const isNew =
      (removed.length > 0 && (lists.list !== before?.list || lists.lost !== before.lost)) ||
      (before === undefined ? lists.length > 0 : hasNewEntry(before, lists));
    if (!isNew && (before === undefined || hasSamePositions(before, lists))) return;
    const { name } = rows[part]!;
    const entries = withDisplaced(changedEntries(source, earlier, lists), earlier, lists);
    const changed = [...entries.map(({ box }) => box), ...removed];
    const boxes = changed.length > 0 || earlier === undefined ? changed : otherChange(earlier, lists);
    const named = name === undefined || boxes.length === 0 ? boxes : [plain(name), ...boxes];
    const list = changed.length === 0 ? undefined : contextOf(event, earlier, lists, entries);
    emit({ event, part, boxes: named, isNew, list });
  }

  /** The entries that a node has reported as deleted are no longer part of its list. */
  function contextOf(
    event: number,
    before: Lists | undefined,
    now: Lists,
    changed: readonly ChangedEntry[],
  ): ListContext {
    const start = Math.min(deletedCount(trace.node[event]!, event), changed[0]?.position ?? now.length);
    const positions = changed.map(({ position }) => position - start);
    const length = now.length - start;
    return {
      length,
      first: positions[0] ?? -1,
      last: positions.at(-1) ?? -1,
      isAddition: changed.length > 0 && now.length - (before?.length ?? 0) >= changed.length && keepsLooks(before, now),
      whole: length <= MAX_WHOLE_LIST ? boxesOf(now, start, now.length) : undefined,
    };
  }

  /** Names the mark that has moved, or the length of a queue. Only an empty queue has no box. */
  function otherChange(before: Lists, now: Lists): readonly Box[] {
    const moved = now.marks.find(({ at }, k) => at !== before.marks[k]!.at);
    if (moved !== undefined) return [plain(`${moved.word} ${moved.at}`)];
    if (figure.queue !== true || now.length === 0) return [];
    const hasOnlyPendingEntries = figure.safe === false;
    return [plain(hasOnlyPendingEntries ? `${now.length} queued` : `length ${now.length}`)];
  }

  /** Adds the entry that follows an insertion into a queue. Without it, the lane would show the order of arrival. */
  function withDisplaced(
    changed: readonly ChangedEntry[],
    before: Lists | undefined,
    now: Lists,
  ): readonly ChangedEntry[] {
    const isInsertion = figure.queue === true && changed.length === 1 && now.length === (before?.length ?? 0) + 1;
    if (!isInsertion) return changed;
    const position = changed[0]!.position + 1;
    return [...changed, ...boxesOf(now, position, position + 1).map((box) => ({ box, position }))];
  }

  /** Returns the entries that were added to `lost`, with their status, or those that a log truncated or overwrote. */
  function removedFrom(before: Lists, now: Lists): readonly Box[] {
    const added = Math.min(LOST_ENTRIES, now.lost.length - before.lost.length);
    if (added > 0)
      return [...now.lost.slice(-added).map((entry) => boxOf(entry, 'lost')), plain(headOf(figure).words.lost)];
    if (figure.queue === true || before.list === now.list) return [];
    const isKept = (entry: Plain): boolean => now.list.slice(-LARGE_ENTRIES).some((each) => deepEqual(each, entry));
    const removed: Box[] = [];
    for (let k = before.list.length - 1; k >= 0 && k >= before.list.length - LOST_ENTRIES; k--) {
      const entry = before.list[k]!;
      if (deepEqual(entry, now.list[k])) break;
      // In a sorted list, an insertion only shifts the later entries.
      if (!isKept(entry)) removed.unshift(boxOf(entry, 'lost'));
    }
    return removed;
  }

  function readDeleted(send: number): void {
    const lists = listsOf(rows[0]!, stateValues(trace, trace.node[send]!, send));
    const [from, count] = [deletedCount(trace.node[send]!, send), lists.length - figure.deleted!.keep];
    if (count <= from) return;
    deletions.push({ event: send, count });
    const boxes = boxesOf(lists, Math.max(from, count - LOST_ENTRIES), count).map((box): Box => ({
      ...box,
      look: 'lost',
    }));
    emit({ event: send, part: 0, boxes: [...boxes, plain('deleted')], isNew: false });
  }

  function deletedCount(node: number, step: number): number {
    return deletions.findLast(({ event }) => event <= step && trace.node[event] === node)?.count ?? 0;
  }

  function readCarried(send: number): void {
    const carried = figure.carried?.find(({ sends }) => sends === labelOf(trace, send));
    if (carried === undefined) return;
    const entries = entriesAt(carried.list, (name) => member(bodyOf(trace, send), name));
    if (entries.length === 0) return;
    const boxes = entries.slice(-2).map((entry) => ({ ...boxOf(entry, 'pending'), note: undefined }));
    emit({
      event: send,
      part: 0,
      boxes: entries.length > 2 ? [plain('…'), ...boxes] : boxes,
      isNew: false,
      place: 'arrow',
    });
  }

  function at(step: number, viewer: Viewer): BoxesData | undefined {
    const { nodes, omitted } = visibleNodes(nodesOf(trace, figure.role), viewer);
    const all = nodes.flatMap((node) => {
      const values = stateValues(trace, node, step);
      const hasData = ({ list, pending }: BoxesRow): boolean => valueAt(list ?? pending, values) !== undefined;
      return rows.filter(hasData).map((row) => ({ node, row, lists: listsOf(row, values) }));
    });
    if (all.length === 0) return undefined;
    const from = Math.max(0, ...all.map(({ lists }) => lists.length - LARGE_ENTRIES));
    const head = headOf(figure);
    const data = all.flatMap(({ node, row, lists }): BoxesRowData[] => {
      const heading = headingOf(trace, node, step, viewer);
      const peers = viewer.isObserver && typeof row.safe === 'string' ? all.filter((each) => each.row === row) : [];
      const mustBeComplete = statesOf(trace).roleAt(node, step) === figure.completeOn && heading.down !== true;
      const deleted = deletedCount(node, step);
      const main: BoxesRowData = {
        ...heading,
        ...(row.name === undefined ? {} : { detail: row.name }),
        length: lists.length,
        ...(figure.queue === true
          ? { boxes: boxesOf(lists, 0, LARGE_ENTRIES) }
          : {
              from,
              boxes: comparedBoxes(source, lists, from, peers, mustBeComplete).map((box, k): Box =>
                from + k < deleted ? { ...box, look: 'lost', note: 'deleted' } : box,
              ),
              safe: typeof row.safe === 'string' ? lists.safe : undefined,
              marks: lists.marks,
            }),
      };
      const lost = lists.lost.slice(-LARGE_ENTRIES).map((entry) => boxOf(entry, 'lost'));
      return lost.length === 0
        ? [main]
        : [main, { name: '', detail: head.words.lost, boxes: lost, length: lists.lost.length }];
    });
    const coloured = data.map((row) => ({ ...row, boxes: row.boxes.map(withColour) }));
    return { is: 'boxes', ...head, omitted, first: figure.first ?? 1, rows: coloured };
  }
}

/** Returns the last entries that are new or have become safe. An entry that only moves has not changed. */
function changedEntries({ boxesOf }: ListEntries, before: Lists | undefined, now: Lists): readonly ChangedEntry[] {
  const from = Math.max(0, now.length - LARGE_ENTRIES);
  const old = before === undefined ? [] : boxesOf(before, from, now.length + LARGE_ENTRIES);
  const entries = boxesOf(now, from, now.length).map((box, k) => ({ box, position: from + k }));
  const changed = entries.filter(({ box }) => {
    const at = old.findIndex((each) => each.text === box.text && each.look === box.look && each.note === box.note);
    if (at >= 0) old.splice(at, 1);
    return at < 0;
  });
  return changed.slice(-LANE_ENTRIES);
}

/** Returns a row's boxes, and marks where it contradicts or lacks an entry that is safe on a peer. */
function comparedBoxes(
  { boxOf, boxesOf }: ListEntries,
  lists: Lists,
  from: number,
  peers: readonly { readonly lists: Lists }[],
  mustBeComplete: boolean,
): readonly Box[] {
  const boxes = boxesOf(lists, from, from + LARGE_ENTRIES);
  for (let k = Math.max(from, lists.safe); k < from + LARGE_ENTRIES; k++) {
    const committed = peers.find((peer) => k < Math.min(peer.lists.safe, peer.lists.list.length))?.lists.list[k];
    if (committed === undefined) break;
    if (k < lists.list.length && !deepEqual(lists.list[k], committed)) boxes[k - from] = boxOf(lists.list[k]!, 'lost');
    else if (k >= lists.length && mustBeComplete)
      boxes[k - from] = { text: `${boxOf(committed, 'lost').text} is missing`, look: 'lost' };
  }
  return boxes;
}

function hasNewEntry(before: Lists, now: Lists): boolean {
  return now.length > before.length || (now.length === before.length && !deepEqual(lastOf(before), lastOf(now)));
}

/** Whether no entry of `before` has become safe. */
function keepsLooks(before: Lists | undefined, now: Lists): boolean {
  if (before === undefined) return true;
  const safeCount = ({ safe, list }: Lists): number => Math.min(safe, list.length, before.length);
  return safeCount(before) === safeCount(now);
}

function lastOf({ list, pending }: Lists): Plain | undefined {
  return pending.at(-1) ?? list.at(-1);
}

function hasSamePositions(before: Lists, now: Lists): boolean {
  return (
    before.length === now.length &&
    Math.min(before.safe, before.list.length) === Math.min(now.safe, now.list.length) &&
    now.marks.every(({ at }, k) => at === before.marks[k]!.at)
  );
}
