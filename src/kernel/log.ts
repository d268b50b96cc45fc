/**
 * The event log of a run, stored in columns.
 *
 * A million events as objects would take several hundred megabytes and stall the garbage collector. In columns, the
 * fixed part of an event takes 27 bytes, and cloning is one copy per column. Only `detail`, which differs by kind, is
 * an object.
 */
import { grown } from '../base/structures/collections';
import { KIND } from './event';
import type { PlainObject } from '../base/plain';
import type { EventDetail, EventDetails } from './event';

/** Read-only view of columns; row `i` of each array belongs to event `i`, for `i < length`. */
export interface Columns {
  readonly length: number;
  /** Virtual time in microseconds. */
  readonly t: Float64Array;
  /** Index into the header's nodes. */
  readonly node: Uint16Array;
  /** Index into EVENT_KINDS. */
  readonly kind: Uint8Array;
  /** Index of the event that made this one happen, or -1. */
  readonly cause: Int32Array;
  /**
   * The other half of a pair, or -1: send ↔ first deliver or lose, timer-set ↔ timer or timer-cancel,
   * invoke ↔ return, crash ↔ restart, pause ↔ resume, partition ↔ heal. A further copy's deliver points
   * to its send; the send points to the first deliver.
   */
  readonly partner: Int32Array;
  /** Index into `labels`: the short name to draw (message type, timer name, reason, operation…). */
  readonly label: Uint16Array;
  readonly labels: readonly string[];
}

/** Columns together with the further fields of each event. */
export interface EventLog extends Columns {
  detail(i: number): EventDetail;
}

/** Maximum number of distinct labels, so that the column stays two bytes wide. Further labels are drawn as `…`. */
export const MAX_LABELS = 65_535;

const CHUNK_BITS = 8;
const CHUNK_MASK = (1 << CHUNK_BITS) - 1;
const SEND = KIND.send;
const DELIVER = KIND.deliver;
const TIMER_SET = KIND['timer-set'];

/**
 * An append-only log that can be cloned.
 *
 * Most events are messages, and allocating an object per event dominates the cost of a run. So a simulated send stores
 * only its body, and a delivery stores nothing: `detail` rebuilds these compact events from the columns.
 */
export class GrowingLog implements EventLog {
  length = 0;
  t: Float64Array;
  node: Uint16Array;
  kind: Uint8Array;
  cause: Int32Array;
  partner: Int32Array;
  label: Uint16Array;
  labels: string[] = [''];
  /** The number of the message or timer, where `appendSend` or `appendTimerSet` wrote the event. */
  num: Int32Array;
  /** For a compact event, the index of the other node plus 1. Otherwise 0, and the complete detail is stored. */
  #peer: Uint16Array;
  readonly #names: readonly string[];
  /**
   * Details in small chunks: one long array would be copied as it grows, and would be an old-generation object that
   * points to young ones.
   */
  #details: (EventDetail | PlainObject)[][] = [];
  #labelIndex = new Map<string, number>([['', 0]]);

  /** `names` are the node names by index, which compact events need. */
  constructor(capacity = 1024, names: readonly string[] = []) {
    // One buffer holds all columns, widest first, because eight allocations would dominate a short run.
    const buffer = new ArrayBuffer(27 * capacity);
    this.t = new Float64Array(buffer, 0, capacity);
    this.cause = new Int32Array(buffer, 8 * capacity, capacity);
    this.partner = new Int32Array(buffer, 12 * capacity, capacity);
    this.num = new Int32Array(buffer, 16 * capacity, capacity);
    this.node = new Uint16Array(buffer, 20 * capacity, capacity);
    this.label = new Uint16Array(buffer, 22 * capacity, capacity);
    this.#peer = new Uint16Array(buffer, 24 * capacity, capacity);
    this.kind = new Uint8Array(buffer, 26 * capacity, capacity);
    this.#names = names;
  }

  /** Returns the fields of event `i`. For a compact event, each call creates a new object. */
  detail(i: number): EventDetail {
    if (!(i >= 0 && i < this.length)) throw new RangeError(`no event ${i} in a log of ${this.length}`);
    const stored = this.#details[i >> CHUNK_BITS]![i & CHUNK_MASK];
    const peer = this.#peer[i]!;
    if (peer === 0) return stored as EventDetail;
    const name = this.#names[peer - 1]!;
    const type = this.labels[this.label[i]!]!;
    if (this.kind[i] === SEND) return { msg: this.num[i]!, to: name, type, body: stored as PlainObject };
    return { msg: this.num[this.cause[i]!]!, from: name, type };
  }

  /** Adds an event and returns its index. `partner` links both halves unless the other half is linked already. */
  append(
    t: number,
    node: number,
    kind: number,
    cause: number,
    partner: number,
    label: string,
    detail: EventDetail,
  ): number {
    return this.#add(t, node, kind, cause, partner, this.labelOf(label), detail);
  }

  /** Adds a `send` from `node` to the node with index `to`; `label` is that of its type. */
  appendSend(
    t: number,
    node: number,
    cause: number,
    msg: number,
    to: number,
    label: number,
    type: string,
    body: PlainObject,
  ): number {
    const whole = label === MAX_LABELS;
    const i = this.#add(t, node, SEND, cause, -1, label, whole ? { msg, to: this.#names[to]!, type, body } : body);
    this.num[i] = msg;
    if (!whole) this.#peer[i] = to + 1;
    return i;
  }

  /** Adds the delivery of event `send` to `node`. `#add` is inlined, because half of all events come through here. */
  appendDeliver(t: number, node: number, send: number): number {
    const label = this.label[send]!;
    const from = this.node[send]!;
    if (label === MAX_LABELS) {
      const detail = { msg: this.num[send]!, from: this.#names[from]!, type: this.typeOf(send) };
      return this.#add(t, node, DELIVER, send, send, label, detail);
    }
    const i = this.length;
    if (i === this.t.length) this.#grow();
    this.t[i] = t;
    this.node[i] = node;
    this.kind[i] = DELIVER;
    this.cause[i] = send;
    this.partner[i] = send;
    this.label[i] = label;
    this.#peer[i] = from + 1;
    if (this.partner[send] === -1) this.partner[send] = i;
    // The detail slot stays empty, which saves a write barrier.
    if ((i & CHUNK_MASK) === 0) this.#details.push(new Array<EventDetail>(CHUNK_MASK + 1));
    this.length = i + 1;
    return i;
  }

  /** Adds a `timer-set`, with the timer's id in `num`. */
  appendTimerSet(t: number, node: number, cause: number, timer: number, name: string, due: number): number {
    const i = this.#add(t, node, TIMER_SET, cause, -1, this.labelOf(name), { timer, name, due });
    this.num[i] = timer;
    return i;
  }

  /** Type of the message that event `send` sent. */
  typeOf(send: number): string {
    if (this.#peer[send] !== 0) return this.labels[this.label[send]!]!;
    return (this.detail(send) as EventDetails['send']).type;
  }

  /** Index of the node that the message of event `send` goes to. */
  receiverOf(send: number): number {
    const peer = this.#peer[send]!;
    return peer === 0 ? this.#names.indexOf((this.detail(send) as EventDetails['send']).to) : peer - 1;
  }

  /** Body of the message that event `send` sent. */
  bodyOf(send: number): PlainObject {
    const stored = this.#details[send >> CHUNK_BITS]![send & CHUNK_MASK]!;
    return this.#peer[send] === 0 ? (stored as EventDetails['send']).body : (stored as PlainObject);
  }

  /** Interns a label and returns its index, or that of `…` once the table is full. */
  labelOf(label: string): number {
    const known = this.#labelIndex.get(label);
    if (known !== undefined) return known;
    const index = this.labels.length;
    if (index >= MAX_LABELS) {
      this.labels[MAX_LABELS] = '…';
      return MAX_LABELS;
    }
    this.labels.push(label);
    this.#labelIndex.set(label, index);
    return index;
  }

  /** Replaces the detail of an event of the current step, which no consumer has read yet. */
  amend(i: number, detail: EventDetail): void {
    this.#details[i >> CHUNK_BITS]![i & CHUNK_MASK] = detail;
    this.#peer[i] = 0;
  }

  /** An independent copy; details are immutable once their step is over and are shared. */
  clone(capacity = 0): GrowingLog {
    const copy = new GrowingLog(Math.max(capacity, this.length), this.#names);
    copy.length = this.length;
    copy.t.set(this.t.subarray(0, this.length));
    copy.node.set(this.node.subarray(0, this.length));
    copy.kind.set(this.kind.subarray(0, this.length));
    copy.cause.set(this.cause.subarray(0, this.length));
    copy.partner.set(this.partner.subarray(0, this.length));
    copy.label.set(this.label.subarray(0, this.length));
    copy.labels = this.labels.slice();
    copy.num.set(this.num.subarray(0, this.length));
    copy.#peer.set(this.#peer.subarray(0, this.length));
    copy.#details = this.#details.slice();
    // Full chunks are immutable and are shared.
    const open = copy.#details.length - 1;
    if (open >= 0) copy.#details[open] = copy.#details[open]!.slice();
    copy.#labelIndex = new Map(this.#labelIndex);
    return copy;
  }

  #add(
    t: number,
    node: number,
    kind: number,
    cause: number,
    partner: number,
    label: number,
    detail: EventDetail | PlainObject,
  ): number {
    const i = this.length;
    if (i === this.t.length) this.#grow();
    this.t[i] = t;
    this.node[i] = node;
    this.kind[i] = kind;
    this.cause[i] = cause;
    this.partner[i] = partner;
    this.label[i] = label;
    if (partner >= 0 && this.partner[partner] === -1) this.partner[partner] = i;
    this.#keep(i, detail);
    return i;
  }

  #keep(i: number, detail: EventDetail | PlainObject): void {
    if ((i & CHUNK_MASK) === 0) this.#details.push(new Array<EventDetail>(CHUNK_MASK + 1));
    this.#details[i >> CHUNK_BITS]![i & CHUNK_MASK] = detail;
    this.length = i + 1;
  }

  #grow(): void {
    // The capacity grows fourfold: untouched pages are free, but copying is not.
    const capacity = Math.max(1024, this.t.length * 4);
    this.t = grown(this.t, capacity);
    this.node = grown(this.node, capacity);
    this.kind = grown(this.kind, capacity);
    this.cause = grown(this.cause, capacity);
    this.partner = grown(this.partner, capacity);
    this.label = grown(this.label, capacity);
    this.num = grown(this.num, capacity);
    this.#peer = grown(this.#peer, capacity);
  }
}
