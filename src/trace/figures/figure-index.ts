/**
 * Reads all figures of a trace in one pass. The story, the lanes and the large forms share the result. After that
 * pass, the cost of a step depends only on the size of the figures.
 */
import { EVENT_KINDS, KIND } from '../trace';
import type { Figure, Trace } from '../trace';
import { createBarsReader } from './bars';
import { createCellsReader } from './cells';
import type { FigureData } from './data';
import { figuresIn } from './declared';
import { createFilesReader } from './files';
import { createLinkReader } from './link';
import { createListsReader } from './lists';
import { createRangesReader } from './ranges';
import { countUpTo } from './reader';
import type { Emit, FigureReader, LaneChange, Viewer } from './reader';

export interface FigureIndex {
  /** Indexes up to `maxEvents` new events before `to`. Returns true once all events before `to` are indexed. */
  update(to: number, maxEvents?: number): boolean;
  /** Returns the changes of the small forms at an event, each with the index of its figure in `figuresIn`. */
  changesAt(event: number): readonly FigureChange[];
  /** Returns the large forms after an event, by figure: undefined for a `spread` and for a figure without content. */
  at(step: number, viewer?: Viewer): readonly (FigureData | undefined)[];
  /** Like `at`, but also undefined for a figure that is empty throughout the trace. */
  shownAt(step: number, viewer?: Viewer): readonly (FigureData | undefined)[];
}

interface FigureChange extends LaneChange {
  readonly figure: number;
  /** True for a new value of a cell. Its strip shows it even if the story omits the event. */
  readonly isNewCell: boolean;
}

/** In a longer trace, an empty figure is shown, because a step must not wait for all later events. */
const MAX_SCANNED_EVENTS = 5_000;
const NONE: readonly FigureChange[] = [];
// Safe to cache, because events are immutable. An entry is collected with its trace.
const indexes = new WeakMap<Trace, FigureIndex>();

/** Returns the shared index of a trace. */
export function figuresOf(trace: Trace): FigureIndex {
  let index = indexes.get(trace);
  if (index === undefined) indexes.set(trace, (index = createFigureIndex(trace)));
  return index;
}

/** Whether an event gives a figure a new value that belongs to the story. */
export function isFigureChange(trace: Trace, event: number): boolean {
  const kind = trace.kind[event];
  if ((kind !== KIND.state && kind !== KIND.disk) || trace.header.show?.figures === undefined) return false;
  return figuresOf(trace)
    .changesAt(event)
    .some(({ isNew }) => isNew);
}

function createFigureIndex(trace: Trace): FigureIndex {
  const changes: FigureChange[] = [];
  /** The figures that have had a box. */
  const used = new Set<number>();
  const readers = figuresIn(trace.header).map((figure, index) =>
    readerOf(trace, figure, ({ event, part, key, boxes, isNew, place, list }) => {
      if (boxes.some(({ look }) => look !== 'plain')) used.add(index);
      if (figure.is === 'spread' || figure.lane === false) return;
      changes.push({
        event,
        part,
        key,
        boxes,
        place,
        list,
        figure: index,
        isNew: isNew && figure.story !== false,
        isNewCell: isNew && figure.is === 'cells',
      });
    }),
  );
  const readersByKind = EVENT_KINDS.map((_, kind) =>
    readers.filter((reader): reader is FigureReader => reader?.kinds.includes(kind) === true),
  );
  let length = 0;
  /** The number of changes up to the event of the last `changesAt`. */
  let end = 0;

  return {
    update,
    changesAt(event) {
      if (readersByKind[trace.kind[event]!]!.length === 0) return NONE;
      update(event + 1);
      // Most callers go through the events in order, so the position of the previous call is a good start.
      if (end > 0 && changes[end - 1]!.event > event) end = countUpTo(changes, event);
      while (end < changes.length && changes[end]!.event <= event) end++;
      let start = end;
      while (start > 0 && changes[start - 1]!.event === event) start--;
      return start === end ? NONE : changes.slice(start, end);
    },
    at,
    shownAt: (step, viewer) =>
      at(step, viewer).map((data, figure) =>
        data !== undefined && isEmpty(data) && staysEmpty(figure) ? undefined : data,
      ),
  };

  function at(step: number, viewer: Viewer = { isObserver: true }): readonly (FigureData | undefined)[] {
    update(step + 1);
    return readers.map((reader) => reader?.at(step, viewer));
  }

  function staysEmpty(figure: number): boolean {
    if (used.has(figure) || trace.length > MAX_SCANNED_EVENTS) return false;
    update(trace.length);
    return !used.has(figure) && isEmpty(readers[figure]!.at(trace.length - 1, { isObserver: true }));
  }

  function update(to: number, maxEvents = Infinity): boolean {
    const target = Math.min(to, trace.length);
    for (const stop = Math.min(target, length + maxEvents); length < stop; length++)
      for (const reader of readersByKind[trace.kind[length]!]!) reader.read(length);
    return length >= target;
  }
}

function isEmpty(data: FigureData | undefined): boolean {
  if (data?.is === 'boxes') return data.rows.every(({ length }) => length === 0);
  if (data?.is !== 'cells') return data === undefined;
  const boxes = data.columns.flatMap(({ cells }) => cells.flat());
  // A plain box is a null value. A table draws it as an empty cell, but a history draws its text.
  return data.history === undefined ? boxes.every(({ look }) => look === 'plain') : boxes.length === 0;
}

function readerOf(trace: Trace, figure: Figure, emit: Emit): FigureReader | undefined {
  switch (figure.is) {
    case 'boxes':
      if (figure.files === true) return createFilesReader(trace, figure, emit);
      return figure.link === true ? createLinkReader(trace, figure, emit) : createListsReader(trace, figure, emit);
    case 'cells':
      return createCellsReader(trace, figure, emit);
    case 'ranges':
      return createRangesReader(trace, figure, emit);
    case 'bars':
      return createBarsReader(trace, figure, emit);
    case 'spread':
      return undefined;
  }
}
