/**
 * Builds a trace from a recording, event by event. Nodes are added when first named, and partner events are matched by
 * their ids, however incomplete the recording is.
 *
 * Partners and labels are the same as the kernel would write, so downstream code treats recorded and simulated traces
 * alike.
 */
import type { Cut, EventDetail, EventDetails } from '../kernel/event';
import { EVENT_KINDS, KIND } from '../kernel/event';
import { GrowingLog } from '../kernel/log';
import { KINDS } from './kinds';
import { nodeName } from './names';
import { originKind } from './origin';
import type { Trace, TraceHeader, TraceNode } from './trace';

/** The `node` column is two bytes wide. */
export const MAX_TRACE_NODES = 65_535;

export interface TraceBuilder {
  /** The trace, which grows with each `add`. Its header gains nodes too. */
  readonly trace: Trace;
  /** Updates header fields, such as the title, that become known later. Nodes are not affected. */
  describe(header: Partial<Omit<TraceHeader, 'faultline' | 'nodes' | 'unit'>>): void;
  /**
   * Makes event details lazy. From now on they come from `detailOf`, and `add` needs only the fields for partners and
   * labels.
   */
  setDetailSource(detailOf: (i: number) => EventDetail): void;
  /** Returns the index of a node, adding it if it is new. Returns -1 if `MAX_TRACE_NODES` is reached. */
  node(id: string, role?: string, label?: string): number;
  /** Returns the index of a node, or -1. */
  nodeIndex(id: string): number;
  /** Returns the latest send with this message id, or -1. */
  sendOf(msg: number): number;
  /** Returns the latest invocation on a node with this operation id, or -1. */
  invokeOf(op: number, node: number): number;
  /**
   * Appends an event and returns its index. `t` must not decrease. The partner is found by message, timer or operation
   * id, by node, or by partition. A deliver, lose, timer, timer-cancel, restart, resume or heal without a cause (-1)
   * gets its partner as its cause. A send may pass its partner as `arrival`, because by recorded clocks a message can
   * arrive before it is sent.
   */
  add(t: number, node: number, kind: number, cause: number, detail: EventDetail, arrival?: number): number;
  /** Replaces the label of an event, and of all events that are added with the same one. Their details stay. */
  relabel(event: number, label: string): void;
}

/**
 * Creates a builder. With `detailOf`, details are stored elsewhere and `add` does not retain them. `raw` becomes
 * `trace.raw`.
 */
export function createTraceBuilder(
  header: Omit<TraceHeader, 'nodes' | 'faultline' | 'unit'> & { readonly nodes?: readonly TraceNode[] },
  detailOf?: (i: number) => EventDetail,
  raw?: Trace['raw'],
): TraceBuilder {
  const log = new GrowingLog();
  const nodes: TraceNode[] = [];
  const indexOf = new Map<string, number>();
  const pairs = createPairs(log);
  let detailSource = detailOf;
  let current: TraceHeader = { ...header, faultline: 1, unit: 'us', nodes };
  for (const { id, role, label } of header.nodes ?? []) node(id, role, label);

  const trace: Trace = {
    get header() {
      return current;
    },
    get length() {
      return log.length;
    },
    get t() {
      return log.t;
    },
    get node() {
      return log.node;
    },
    get kind() {
      return log.kind;
    },
    get cause() {
      return log.cause;
    },
    get partner() {
      return log.partner;
    },
    get label() {
      return log.label;
    },
    get labels() {
      return log.labels;
    },
    detail: (i) => (detailSource === undefined ? log.detail(i) : detailSource(i)),
    origin: { kind: originKind(current) },
    raw,
    holes: [],
  };

  return {
    trace,
    describe(fields) {
      current = { ...current, ...fields, nodes };
      const kind = originKind(current);
      if (kind !== trace.origin.kind) Object.assign(trace, { origin: { kind } });
    },
    setDetailSource: (source) => void (detailSource = source),
    relabel: (event, label) => void (log.labels[log.label[event]!] = label),
    node,
    nodeIndex: (id) => indexOf.get(id) ?? indexOf.get(nodeName(id)) ?? -1,
    sendOf: pairs.sendOf,
    invokeOf: pairs.invokeOf,
    add(t, eventNode, kind, cause, detail, arrival) {
      const partner = arrival ?? pairs.partnerOf(eventNode, kind, cause, detail);
      const effectiveCause = cause < 0 && CLOSING_KINDS.has(kind) ? partner : cause;
      const stored = detailSource === undefined ? detail : EXTERNAL_DETAIL;
      const i = log.append(t, eventNode, kind, effectiveCause, partner, labelFor(kind, detail), stored);
      pairs.track(i, eventNode, kind, detail);
      return i;
    },
  };

  function node(rawName: string, role?: string, label?: string): number {
    const id = nodeName(rawName);
    const existing = indexOf.get(id);
    if (existing !== undefined) return existing;
    if (nodes.length >= MAX_TRACE_NODES) return -1;
    indexOf.set(id, nodes.length);
    nodes.push({ id, ...(role !== undefined && { role }), ...(label !== undefined && { label }) });
    return nodes.length - 1;
  }
}

/** Placeholder in the log for a detail that is stored elsewhere. */
const EXTERNAL_DETAIL: EventDetail = Object.freeze({});

/** Kinds that end what their partner started, and so default to it as their cause. A return has its own cause. */
const CLOSING_KINDS: ReadonlySet<number> = new Set(
  EVENT_KINDS.flatMap((kind) => (KINDS[kind].ends === undefined || kind === 'return' ? [] : [KIND[kind]])),
);
const LABEL_FIELDS: readonly (string | undefined)[] = EVENT_KINDS.map((kind) => KINDS[kind].name);

/** Returns the short label of an event, the same as the kernel would choose. */
function labelFor(kind: number, detail: EventDetail): string {
  const field = LABEL_FIELDS[kind];
  if (field !== undefined) return (detail as { readonly [name: string]: string })[field]!;
  if (kind === KIND.state) {
    const { role, set } = detail as EventDetails['state'];
    return role ?? truncateLabel(Object.keys(set).join(', '));
  }
  if (kind !== KIND.disk) return '';
  const { op, file } = detail as EventDetails['disk'];
  return `${op} ${file}`;
}

/** Limits the label of a state event that sets very many fields. */
function truncateLabel(label: string): string {
  return label.length > 400 ? label.slice(0, 399) + '…' : label;
}

/** Tracks open messages, timers, operations and faults, so that their closing events find their partners. */
function createPairs(log: GrowingLog) {
  const messages = createIds();
  const timers = createIds((i) => log.node[i]!);
  const operations = createIds((i) => log.node[i]!);
  const works = createIds((i) => log.node[i]!);
  const crashed = new Map<number, number>();
  const paused = new Map<number, number>();
  const partitions = new Map<string, number[]>();

  return {
    sendOf: (msg: number): number => messages.get(msg),
    invokeOf: (op: number, node: number): number => operations.get(op, node),
    partnerOf(node: number, kind: number, cause: number, detail: EventDetail): number {
      switch (kind) {
        case KIND.deliver:
        case KIND.lose:
          return messages.get((detail as EventDetails['deliver']).msg);
        case KIND.timer:
        case KIND['timer-cancel']:
          return timers.get((detail as EventDetails['timer']).timer, node);
        case KIND.return:
          return operations.get((detail as EventDetails['return']).op, node);
        case KIND.end:
          return works.get((detail as EventDetails['end']).work, node);
        case KIND.restart:
          return crashed.get(node) ?? -1;
        case KIND.resume:
          return paused.get(node) ?? -1;
        case KIND.heal: {
          if (cause >= 0 && log.kind[cause] === KIND.partition) return cause;
          return partitions.get(JSON.stringify(detail))?.pop() ?? -1;
        }
        default:
          return -1;
      }
    },
    track(i: number, node: number, kind: number, detail: EventDetail): void {
      switch (kind) {
        case KIND.send:
          return messages.set((detail as EventDetails['send']).msg, i);
        case KIND['timer-set']:
          return timers.set((detail as EventDetails['timer-set']).timer, i, node);
        case KIND.invoke:
          return operations.set((detail as EventDetails['invoke']).op, i, node);
        case KIND.begin:
          return works.set((detail as EventDetails['begin']).work, i, node);
        case KIND.crash:
          crashed.set(node, i);
          return;
        case KIND.restart:
          crashed.delete(node);
          return;
        case KIND.pause:
          paused.set(node, i);
          return;
        case KIND.resume:
          paused.delete(node);
          return;
        case KIND.partition: {
          const key = JSON.stringify(detail as Cut);
          const open = partitions.get(key);
          if (open === undefined) partitions.set(key, [i]);
          else open.push(i);
          return;
        }
        default:
          return;
      }
    },
  };
}

/**
 * Maps each id to the latest event with that id. Ids that count up from near 0, as nearly all do, are stored in a dense
 * array. With `nodeAt`, which returns an event's node, each node may have its own id space. Negative ids are
 * placeholders for missing ones and are never found.
 */
function createIds(nodeAt?: (i: number) => number) {
  let dense = new Int32Array(1024).fill(-1);
  const sparse = new Map<number | string, number>();
  let count = 0;

  function get(id: number, node?: number): number {
    if (!(id >= 0)) return -1;
    const first = id < dense.length && Number.isInteger(id) ? dense[id]! : (sparse.get(id) ?? -1);
    if (first < 0 || nodeAt === undefined || nodeAt(first) === node) return first;
    return sparse.get(`${node} ${id}`) ?? -1;
  }

  function set(id: number, index: number, node?: number): void {
    if (!(id >= 0)) return;
    count++;
    if (nodeAt !== undefined) {
      const first = id < dense.length && Number.isInteger(id) ? dense[id]! : (sparse.get(id) ?? -1);
      if (first >= 0 && nodeAt(first) !== node) {
        sparse.set(`${node} ${id}`, index);
        return;
      }
    }
    if (id >= dense.length && id < 4 * count + 1024) grow();
    if (id < dense.length && Number.isInteger(id)) dense[id] = index;
    else sparse.set(id, index);
  }

  function grow(): void {
    const larger = new Int32Array(Math.max(2 * dense.length, 8 * count)).fill(-1);
    larger.set(dense);
    for (const [id, index] of sparse) {
      if (typeof id !== 'number' || id >= larger.length || !Number.isInteger(id)) continue;
      larger[id] = index;
      sparse.delete(id);
    }
    dense = larger;
  }

  return { get, set };
}
