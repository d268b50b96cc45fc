/**
 * Lane state over time, as short lists of changes. Each change sets some numbers and texts from an event until the next
 * change. Every track of the diagram has its own list, and all lists have the same shape, so that host and view can
 * transfer them without interpreting them. With them, a diagram of a million events finds the state at the top of any
 * window without scanning earlier events.
 */
import { firstWhere } from '../../base/structures/binary-search';
import { KIND } from '../../kernel/event';
import type { EventDetail, EventKind } from '../../kernel/event';
import type { Trace, TraceHeader } from '../trace';

/**
 * Emits a change on the lane of `event`. A source always emits the same number of values and texts. A first value of
 * -Infinity clears the state.
 */
export type EmitChange = (
  event: number,
  values: number | readonly number[],
  texts?: string | readonly string[],
) => void;
/** Finds the changes of one track. */
export interface ChangeSource {
  readonly id: string;
  /** Returns whether nodes of this role can have changes. */
  isFor(header: TraceHeader, role: string): boolean;
  /** The event kinds that can cause a change. Default: all kinds. */
  readonly kinds?: readonly EventKind[];
  /**
   * Returns a handler, which is called for the first event of each such node and for its events of the given kinds.
   * Details are read lazily, and once for all sources.
   */
  read(trace: Trace, emit: EmitChange): (event: number, detail: () => EventDetail) => void;
}

/** The changes of one source in a range of events. Texts are indexes into the table that the chunks build up. */
interface ChangeColumns {
  readonly event: Int32Array;
  /** The values of all changes, with a fixed number per change. */
  readonly value: Float64Array;
  readonly text: Int32Array;
}
/** The changes in the events [from, to). Each belongs to the lane of its event. */
export interface ChangesChunk {
  readonly from: number;
  readonly to: number;
  readonly of: { readonly [id: string]: ChangeColumns };
  /** Texts added to the table since the last chunk. Index 0 is ''. */
  readonly texts: readonly string[];
}

/** The changes of one source on one lane. */
export interface Changes {
  readonly length: number;
  event(k: number): number;
  value(k: number, index?: number): number;
  text(k: number, index?: number): string;
  /** Returns the last change at or before an event, or -1. */
  at(event: number): number;
}

export interface ChangeReader {
  /** Number of events read so far. */
  readonly length: number;
  /** Returns the changes in the next events, up to `maxEvents` of them and before `to`. */
  read(to: number, maxEvents?: number): ChangesChunk;
}

type EventHandler = ReturnType<ChangeSource['read']>;
const ONE_TEXT = [''];

export function createChangeReader(trace: Trace, sources: readonly ChangeSource[]): ChangeReader {
  const textIndexes = new Map([['', 0]]);
  let texts: string[] = [''];
  let pending: { [id: string]: [number[], number[], number[]] } = {};
  const handlers = sources.map(({ id, isFor, kinds, read }) => {
    const handle = read(trace, (event, emitted, text = ONE_TEXT) => {
      const [events, values, textColumn] = (pending[id] ??= [[], [], []]);
      events.push(event);
      if (typeof emitted === 'number') values.push(emitted);
      else values.push(...emitted);
      if (typeof text === 'string') textColumn.push(internText(text));
      else for (const item of text) textColumn.push(internText(item));
    });
    return { isFor, codes: kinds && new Set<number>(kinds.map((kind) => KIND[kind])), handle };
  });
  /** The handlers by node and kind. Most entries are empty. */
  const handlersByNode: ((readonly EventHandler[] | undefined)[] | undefined)[] = [];
  let currentEvent = -1;
  let cachedDetail: EventDetail | undefined;
  const detail = (): EventDetail => (cachedDetail ??= trace.detail(currentEvent));

  const reader = {
    length: 0,
    read(to: number, maxEvents = Infinity) {
      const from = reader.length;
      const stop = Math.min(trace.length, to, from + maxEvents);
      for (; reader.length < stop; reader.length++) dispatch(reader.length);
      const of = Object.fromEntries(
        Object.entries(pending).map(([id, [event, value, text]]) => [
          id,
          { event: Int32Array.from(event), value: Float64Array.from(value), text: Int32Array.from(text) },
        ]),
      );
      const chunk = { from, to: reader.length, of, texts };
      pending = {};
      texts = [];
      return chunk;
    },
  };
  return reader;

  function dispatch(event: number): void {
    const byKind = handlersByNode[trace.node[event]!];
    const matching = byKind === undefined ? initNode(trace.node[event]!) : byKind[trace.kind[event]!];
    if (matching === undefined) return;
    currentEvent = event;
    cachedDetail = undefined;
    for (const handler of matching) handler(event, detail);
  }

  function initNode(node: number): readonly EventHandler[] {
    const nodeHandlers = handlers.filter(({ isFor }) => isFor(trace.header, trace.header.nodes[node]!.role ?? ''));
    handlersByNode[node] = Object.values(KIND).map((code) => {
      const matching = nodeHandlers.filter(({ codes }) => codes === undefined || codes.has(code));
      return matching.length === 0 ? undefined : matching.map((entry) => entry.handle);
    });
    return nodeHandlers.map((entry) => entry.handle);
  }

  function internText(text: string): number {
    let index = textIndexes.get(text);
    if (index === undefined) {
      textIndexes.set(text, (index = textIndexes.size));
      texts.push(text);
    }
    return index;
  }
}

/** Concatenates consecutive chunks. Without any, returns an empty chunk at `from`. */
export function concatChanges(from: number, chunks: readonly ChangesChunk[]): ChangesChunk {
  const ids = new Set(chunks.flatMap(({ of }) => Object.keys(of)));
  const of = Object.fromEntries(
    [...ids].map((id) => {
      const parts = chunks.flatMap((chunk) => chunk.of[id] ?? []);
      return [
        id,
        {
          event: concatInto(
            new Int32Array(sizeOf(parts.map(({ event }) => event))),
            parts.map(({ event }) => event),
          ),
          value: concatInto(
            new Float64Array(sizeOf(parts.map(({ value }) => value))),
            parts.map(({ value }) => value),
          ),
          text: concatInto(
            new Int32Array(sizeOf(parts.map(({ text }) => text))),
            parts.map(({ text }) => text),
          ),
        },
      ];
    }),
  );
  return { from, to: chunks[chunks.length - 1]?.to ?? from, of, texts: chunks.flatMap(({ texts }) => texts) };
}

function sizeOf(parts: readonly ArrayLike<number>[]): number {
  return parts.reduce((sum, { length }) => sum + length, 0);
}

function concatInto<T extends Int32Array | Float64Array>(into: T, parts: readonly ArrayLike<number>[]): T {
  let at = 0;
  for (const part of parts) {
    into.set(part, at);
    at += part.length;
  }
  return into;
}

/** The changes, indexed by source and lane. */
export interface ChangeLists {
  /** Number of events covered so far. Nothing is known about later ones. */
  readonly length: number;
  of(id: string, lane: number): Changes;
  /** Adds the next chunk. Returns false for a duplicate chunk or one that would leave a gap. */
  ingest(chunk: ChangesChunk): boolean;
}

interface List extends Changes {
  length: number;
  readonly events: number[];
  readonly values: number[];
  readonly textIndexes: number[];
}

/** `nodeOf` returns the lane of an event. */
export function createChangeLists(nodeOf: (event: number) => number): ChangeLists {
  const texts: string[] = [];
  const lists = new Map<string, List[]>();
  const none = newList();
  const changeLists = {
    length: 0,
    of: (id: string, lane: number) => lists.get(id)?.[lane] ?? none,
    ingest(chunk: ChangesChunk) {
      if (chunk.from !== changeLists.length) return false;
      changeLists.length = chunk.to;
      for (const text of chunk.texts) texts.push(text);
      for (const [id, { event, value, text }] of Object.entries(chunk.of)) {
        let lanes = lists.get(id);
        if (lanes === undefined) lists.set(id, (lanes = []));
        const [valuesPerEvent, textsPerEvent] = [value.length / event.length, text.length / event.length];
        for (let k = 0; k < event.length; k++) {
          const list = (lanes[nodeOf(event[k]!)] ??= newList());
          list.length = list.events.push(event[k]!);
          for (let n = 0; n < valuesPerEvent; n++) list.values.push(value[k * valuesPerEvent + n]!);
          for (let n = 0; n < textsPerEvent; n++) list.textIndexes.push(text[k * textsPerEvent + n]!);
        }
      }
      return true;
    },
  };
  return changeLists;

  function newList(): List {
    const [events, values, textIndexes]: [number[], number[], number[]] = [[], [], []];
    return {
      events,
      values,
      textIndexes,
      length: 0,
      event: (k) => events[k]!,
      value: (k, index = 0) => values[(k * values.length) / events.length + index]!,
      text: (k, index = 0) => texts[textIndexes[(k * textIndexes.length) / events.length + index]!]!,
      at(event) {
        return firstWhere(0, events.length, (i) => events[i]! > event) - 1;
      },
    };
  }
}

/** Returns the value of a change at exactly this event, or undefined. For sources that mark single events. */
export function changeAt(changes: Changes, event: number): number | undefined {
  const k = changes.at(event);
  return k >= 0 && changes.event(k) === event ? changes.value(k) : undefined;
}
