/**
 * Converts a parsed line to a trace row. Validates time, number, cause, node and fields, and repairs and reports what
 * is missing.
 */
import { EVENT_KINDS, KIND } from '../../trace/trace';
import type { EventDetail, EventKind, Trace } from '../../trace/trace';
import type { TraceBuilder } from '../../trace/builder';
import { nearest } from '../../base/wording/suggest';
import type { ProblemList } from '../problems';
import { repairFields, nodeId } from './fields';
import type { Ids } from './ids';
import type { Indices } from './indices';
import type { ObjectLine } from './objects';
import { quoted } from './report';
import type { LineReporter } from './report';
import type { TimeConverter } from './times';

type Raw = { [field: string]: unknown };

/** Unambiguous synonyms of event kinds. */
const KIND_ALIASES: ReadonlyMap<string, EventKind> = new Map([
  ['recv', 'deliver'],
  ['receive', 'deliver'],
  ['received', 'deliver'],
  ['delivered', 'deliver'],
  ['sent', 'send'],
  ['drop', 'lose'],
  ['dropped', 'lose'],
  ['lost', 'lose'],
  ['log', 'note'],
  ['event', 'note'],
]);
/** Ambiguous synonyms, which are only offered as suggestions. */
const KIND_SUGGESTIONS: ReadonlyMap<string, EventKind> = new Map([
  ['start', 'restart'],
  ['stop', 'crash'],
  ['kill', 'crash'],
  ['request', 'invoke'],
  ['response', 'return'],
  ['commit', 'decide'],
]);
/** Codes of the problems that depend on event order. They are reported again after the events are sorted. */
export const ORDER_DEPENDENT_CODES: ReadonlySet<string> = new Set([
  'cause',
  'time',
  'unlisted-node',
  'unknown-message',
  'unknown-timer',
  'unknown-operation',
  'missing-field',
  'wrong-type',
  'unknown-value',
  'too-many-nodes',
]);

export interface Intake {
  /**
   * Adds the event of a line to the trace and repairs `raw` in place. Returns false if the event is skipped. With
   * `checked`, the fields are known to be valid, and those needed only for details may be absent.
   */
  add(raw: Raw, line: ObjectLine, checked: boolean): boolean;
  /** The recorded time of each event if the file is not in time order, otherwise undefined. */
  readonly recordedTimes: readonly number[] | undefined;
}

/** With `sorted`, events arrive in time order instead of file order. */
export function createIntake(
  builder: TraceBuilder,
  indices: Indices,
  problems: ProblemList,
  report: LineReporter,
  times: TimeConverter,
  ids: Ids,
  sorted: boolean,
  shiftOf: (node: number) => number = () => 0,
): Intake {
  const { trace } = builder;
  /** Whether the header lists nodes. */
  let headerHasNodes: boolean | undefined;
  let hasEventNumbers = false;
  let recordedTimes: number[] | undefined;
  /** Messages that were delivered before their send was read. */
  const unsent = new Map<unknown, number>();
  let lastT = 0;
  return {
    add,
    get recordedTimes() {
      return recordedTimes;
    },
  };

  function add(raw: Raw, line: ObjectLine, checked: boolean): boolean {
    const name = checked ? (raw['kind'] as EventKind) : parseKind(raw['kind']);
    if (name === undefined) {
      const value = raw['kind'];
      const suggestion =
        typeof value === 'string' && problems.canList
          ? (KIND_SUGGESTIONS.get(value.toLowerCase()) ?? nearest(value, EVENT_KINDS))
          : undefined;
      report.skipped(line, 'kind', 'unknown-kind', value, suggestion, 'is no kind of event');
      return false;
    }
    const kind = KIND[name];
    // A sender may log the loss when it gives up. As in all traces, the event belongs on the receiver's lane.
    const loggedBy = nodeId(raw['node']);
    const nodeName =
      kind === KIND.lose && loggedBy !== undefined && raw['reason'] !== 'not-sent'
        ? (nodeId(raw['to']) ?? loggedBy)
        : loggedBy;
    if (nodeName === undefined) {
      report.skipped(line, 'node', 'node', raw['node'], undefined, 'is no name of a node');
      return false;
    }
    const node = nodeAt(nodeName, line);
    if (node < 0) return false;
    const row = trace.length;
    const recorded = nearestTime(timeAt(raw, line) + shiftOf(node));
    if (row > 0 && recorded < lastT) {
      keepTimes(row);
      problems.tally('order');
    }
    const t = row > 0 ? Math.max(lastT, recorded) : recorded;
    registerNumber(raw, line);
    const cause = causeOf(raw, line, row);
    // The id before normalization, for error messages.
    const id = checked ? undefined : (raw['msg'] ?? raw['timer'] ?? raw['op']);
    if (!checked) ids.normalize(name, raw);
    if (!checked)
      repairFields(name, raw, inferredFrom(name, raw, node, builder), (error) => report.field(name, error, raw, line));
    if (!times.isIdentity) times.convertFields(raw);
    builder.add(t, node, kind, cause, raw as unknown as EventDetail);
    if (kind === KIND.send && unsent.size > 0 && unsent.has(raw['msg'])) keepTimes(row);
    checkPartner(name, id, raw, line, row);
    lastT = t;
    recordedTimes?.push(recorded);
    return true;
  }

  function parseKind(value: unknown): EventKind | undefined {
    if (typeof value !== 'string') return undefined;
    if (Object.hasOwn(KIND, value)) return value as EventKind;
    const word = value
      .trim()
      .replace(/([a-z])([A-Z])/g, '$1-$2')
      .replace(/[\s_]+/g, '-')
      .toLowerCase();
    if (Object.hasOwn(KIND, word)) return word as EventKind;
    const alias = KIND_ALIASES.get(word);
    if (alias !== undefined && !sorted) problems.tally('other-word');
    return alias;
  }

  /** Starts keeping the recorded times. Earlier rows were in order, so their trace times are the recorded ones. */
  function keepTimes(rows: number): void {
    if (!sorted) recordedTimes ??= Array.from(trace.t.subarray(0, rows));
  }

  function nodeAt(id: string, line: ObjectLine): number {
    const existing = builder.nodeIndex(id);
    headerHasNodes ??= trace.header.nodes.length > 0;
    if (existing >= 0) return existing;
    const node = builder.node(id);
    if (node < 0) {
      report.at(line.number, 'error', 'too-many-nodes', 'there are too many nodes; this event is left out');
    } else if (headerHasNodes && problems.count('no-header') === 0) {
      // Compute a suggestion only if it will be listed: a trace may have thousands of unlisted clients.
      const suggestion = problems.canList
        ? nearest(
            id,
            trace.header.nodes.slice(0, Math.min(node, 1000)).map((other) => other.id),
          )
        : undefined;
      report.atKey(
        line,
        'node',
        'warning',
        'unlisted-node',
        `node ${quoted(id)} is not in the header; it gets its own lifeline`,
        suggestion,
      );
    }
    return node;
  }

  /** Returns the event's time in trace microseconds. Warnings quote times in the file's unit. */
  function timeAt(raw: Raw, line: ObjectLine): number {
    const given = times.read(raw['t']);
    if (given === undefined) {
      report.atKey(
        line,
        't',
        'warning',
        'time',
        `the event has no time \`t\`; it is drawn at ${times.fromUs(lastT)}, like the one before`,
      );
      return lastT;
    }
    if (trace.length === 0) times.setOrigin(given);
    const t = times.toUs(given);
    if (Number.isSafeInteger(t)) return t;
    report.atKey(
      line,
      't',
      'warning',
      'time',
      times.requiresIntegers
        ? `times are whole microseconds up to 2^53; ${given} is rounded`
        : `${given} is no time that a trace can have`,
    );
    return nearestTime(t);
  }

  function registerNumber(raw: Raw, line: ObjectLine): void {
    const i = unquoteNumber(raw['i']);
    if (typeof i !== 'number' || !Number.isSafeInteger(i) || i < 0) {
      const next = indices.next;
      // If no event has a number, the line order numbers them and there is no warning.
      if (!sorted && (hasEventNumbers || i !== undefined))
        report.atKey(line, 'i', 'warning', 'index', `the event has no number \`i\`; taken as ${next}`);
      indices.add(next);
      return;
    }
    hasEventNumbers = true;
    const next = indices.next;
    if (sorted) {
      indices.add(i);
      return;
    }
    if (i > next) {
      const gap = i - next === 1 ? `event ${next} is` : `events ${next} to ${i - 1} are`;
      report.atKey(line, 'i', 'warning', 'gap', `${gap} missing before this one`);
    }
    if (!indices.add(i))
      report.atKey(
        line,
        'i',
        'warning',
        'index',
        `there is another event ${i} before; causes that name it mean that one`,
      );
    else if (i < next) report.atKey(line, 'i', 'warning', 'index', `event ${i} comes after event ${next - 1}`);
  }

  function causeOf(raw: Raw, line: ObjectLine, row: number): number {
    const cause = unquoteNumber(raw['cause']);
    if (cause === undefined || cause === null) return -1;
    if (typeof cause !== 'number') {
      report.atKey(line, 'cause', 'warning', 'cause', '`cause` must be the number of an earlier event');
      return -1;
    }
    const causeRow = indices.rowOf(cause);
    if (causeRow >= 0 && causeRow < row) return causeRow;
    // Other tools write -1 for "no cause".
    if (cause !== -1)
      report.atKey(line, 'cause', 'warning', 'cause', `event ${cause}, named as cause, is not among the events before`);
    return -1;
  }

  /** Warns if the event lacks its partner: the send, the timer-set or the invocation. */
  function checkPartner(kind: EventKind, id: unknown, raw: Raw, line: ObjectLine, row: number): void {
    if (trace.partner[row]! >= 0) return;
    switch (kind) {
      case 'deliver':
      case 'lose':
        if (raw['msg'] !== -1) unsent.set(raw['msg'], lastT);
        return report.atKey(
          line,
          'msg',
          'warning',
          'unknown-message',
          `message ${String(id ?? raw['msg'])} was never sent in this file`,
        );
      case 'timer':
      case 'timer-cancel':
        return report.atKey(
          line,
          'timer',
          'warning',
          'unknown-timer',
          `timer ${String(id ?? raw['timer'])} was never set in this file`,
        );
      case 'return':
        return report.atKey(
          line,
          'op',
          'warning',
          'unknown-operation',
          `operation ${String(id ?? raw['op'])} was never invoked in this file`,
        );
      default:
        return;
    }
  }
}

/** Converts a quoted integer to a number and returns other values unchanged. */
function unquoteNumber(value: unknown): unknown {
  return typeof value === 'string' && /^\d{1,15}$/.test(value) ? Number(value) : value;
}

/** Returns the omitted fields that can be inferred from the event's partner. */
function inferredFrom(kind: EventKind, raw: Raw, node: number, builder: TraceBuilder): Raw | undefined {
  if (kind === 'return' && raw['f'] === undefined) {
    const invoke = typeof raw['op'] === 'number' ? builder.invokeOf(raw['op'], node) : -1;
    return invoke < 0 ? undefined : inferredFor(KIND.return, node, invoke, builder.trace);
  }
  if (kind !== 'deliver' && kind !== 'lose') return undefined;
  if (raw['type'] !== undefined && raw[kind === 'lose' ? 'to' : 'from'] !== undefined) return undefined;
  const send = typeof raw['msg'] === 'number' ? builder.sendOf(raw['msg']) : -1;
  return send < 0 ? undefined : inferredFor(KIND[kind], node, send, builder.trace);
}

/** Returns the type and peer of the message sent by `send`, or for a return the name of the invoked operation. */
export function inferredFor(kind: number, node: number, send: number, trace: Trace): Raw {
  const { nodes } = trace.header;
  const type = trace.labels[trace.label[send]!]!;
  if (kind === KIND.return) return { f: type };
  return kind === KIND.deliver ? { type, from: nodes[trace.node[send]!]!.id } : { type, to: nodes[node]!.id };
}

/** The times of a trace are safe integers. The correction of a clock can exceed that range too. */
function nearestTime(us: number): number {
  return Math.round(Math.min(Number.MAX_SAFE_INTEGER, Math.max(Number.MIN_SAFE_INTEGER, us)));
}
