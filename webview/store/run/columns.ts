/**
 * The view's copy of the trace: columns that grow chunk by chunk, and indices for the diagram's queries (the events of
 * a lane, faults, violations, effects).
 *
 * Each chunk is indexed once on arrival, in linear time. A million events cost a fraction of a second, spread over the
 * load.
 */
import { createIntList } from '../../../src/base/structures/int-list';
import type { ColumnsChunk } from '../../../src/rpc/messages';
import { unpackColumns } from '../../../src/rpc/packed-columns';
import { createDeliveryIndex } from '../../../src/trace/delivery';
import type { DeliveryIndex } from '../../../src/trace/delivery';
import { createIndices } from '../../../src/diagram/scene/indices';
import type { Indices } from '../../../src/diagram/scene/indices';
import { createCrossingIndex } from '../../../src/diagram/scene/crossing-index';
import type { CrossingIndex } from '../../../src/diagram/scene/crossing-index';
import type { Columns, TraceHeader } from '../../../src/trace/trace';
import { createOrigins } from './origins';
import type { Origins } from './origins';

export interface ViewColumns extends Columns, Indices {
  readonly nodes: TraceHeader['nodes'];
  /** Names of the lanes that come first unless the user has ordered them. */
  readonly defaultLanes: readonly string[];
  readonly crossings: CrossingIndex;
  /** Overtaken and late messages. */
  readonly fates: DeliveryIndex;
  /** Total size of the arrays, in bytes. */
  readonly bytes: number;
  /** In a comparison, the run that each event belongs to. */
  readonly origins: Origins;
  /** Returns the first event caused by `i`, or -1. `nextEffect` iterates over its siblings. */
  firstEffect(i: number): number;
  nextEffect(i: number): number;
  /** Returns the number of events of a kind. */
  countOf(kind: number): number;
  /** Index of a node by name, or -1. */
  nodeIndex(id: string): number;
  /** Merges ascending events into `faults`. Call only when all events have arrived. */
  addFaults(events: Int32Array): void;
  /** Appends a chunk. Returns false, and ignores the chunk, if it does not start at the current length. */
  ingest(chunk: ColumnsChunk): boolean;
}

/** Creates empty columns. Recorded traces can add more nodes in later chunks. */
export function createColumns(headerNodes: TraceHeader['nodes'], defaultLanes: readonly string[] = []): ViewColumns {
  let capacity = 1024;
  let length = 0;
  let t = new Float64Array(capacity);
  let node = new Uint16Array(capacity);
  let kind = new Uint8Array(capacity);
  let cause = new Int32Array(capacity);
  let partner = new Int32Array(capacity);
  let label = new Uint16Array(capacity);
  // Effects of an event as a linked list: first and last child of each event, next sibling of each.
  let first = new Int32Array(capacity);
  let last = new Int32Array(capacity);
  let next = new Int32Array(capacity);
  const counts = new Uint32Array(256);
  const labels: string[] = [];
  const nodes: { id: string; role?: string }[] = [];
  const nodeByName = new Map<string, number>();
  const indices = createIndices();
  const crossings = createCrossingIndex();
  const fates = createDeliveryIndex();
  const origins = createOrigins();
  let { faults } = indices.indices;
  addNodes(headerNodes);

  const columns: ViewColumns = {
    get length() {
      return length;
    },
    get t() {
      return t;
    },
    get node() {
      return node;
    },
    get kind() {
      return kind;
    },
    get cause() {
      return cause;
    },
    get partner() {
      return partner;
    },
    get label() {
      return label;
    },
    labels,
    nodes,
    ...indices.indices,
    get faults() {
      return faults;
    },
    addFaults(events) {
      const all = new Int32Array(faults.length + events.length).map(
        (_, k) => events[k] ?? faults.at(k - events.length),
      );
      faults = createIntList();
      for (const event of all.sort()) if (event !== faults.at(faults.length - 1)) faults.push(event);
    },
    defaultLanes,
    crossings,
    fates,
    get bytes() {
      const lists = [t, node, kind, cause, partner, label, first, last, next].map(({ byteLength }) => byteLength);
      const parts = [indices.bytes(), crossings.bytes(), fates.bytes(), origins.bytes];
      return [...lists, ...parts].reduce((sum, each) => sum + each, 0);
    },
    origins,
    firstEffect: (i) => (i < length ? first[i]! : -1),
    nextEffect: (i) => (i < length ? next[i]! : -1),
    countOf: (code) => counts[code] ?? 0,
    nodeIndex: (id) => nodeByName.get(id) ?? -1,
    ingest,
  };
  return columns;

  function ingest(chunk: ColumnsChunk): boolean {
    if (chunk.from !== length) return false;
    const { from, count } = chunk;
    const to = from + count;
    if (to > capacity) grow(to);
    addNodes(chunk.nodes);
    for (const text of chunk.labels) labels.push(text);
    unpackColumns(chunk.packed, from, count, { t, node, kind, cause, partner, label });
    length = to;
    for (let i = from; i < to; i++) link(i, to);
    indices.extend(columns, to);
    crossings.update(columns);
    fates.update(columns);
    origins.append(chunk);
    return true;
  }

  function link(i: number, to: number): void {
    counts[kind[i]!]!++;
    const other = partner[i]!;
    // A partner that has not arrived yet links back when it does.
    if (other >= to) partner[i] = -1;
    else if (other >= 0 && other < i && partner[other] === -1) partner[other] = i;
    first[i] = last[i] = next[i] = -1;
    const parent = cause[i]!;
    if (parent < 0 || parent >= i) return;
    if (first[parent] === -1) first[parent] = i;
    else next[last[parent]!] = i;
    last[parent] = i;
  }

  function addNodes(added: TraceHeader['nodes']): void {
    for (const each of added) {
      if (nodeByName.has(each.id)) continue;
      nodeByName.set(each.id, nodes.length);
      nodes.push(each);
    }
  }

  function grow(needed: number): void {
    capacity = Math.max(needed, capacity * 2);
    t = copyInto(t, new Float64Array(capacity));
    node = copyInto(node, new Uint16Array(capacity));
    kind = copyInto(kind, new Uint8Array(capacity));
    cause = copyInto(cause, new Int32Array(capacity));
    partner = copyInto(partner, new Int32Array(capacity));
    label = copyInto(label, new Uint16Array(capacity));
    first = copyInto(first, new Int32Array(capacity));
    last = copyInto(last, new Int32Array(capacity));
    next = copyInto(next, new Int32Array(capacity));
  }
}

function copyInto<A extends { set(from: A): void }>(from: A, into: A): A {
  into.set(from);
  return into;
}
