/** Extracts writer, time, endpoints and other data from a structured log line, using common field names. */
import { memoize } from '../../base/structures/memoize';
import { isJsonObject, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import { parseClock } from '../shiviz/clock';
import type { Clock } from '../shiviz/clock';
import type { FieldRecord } from './field-records';
import type { LogSource } from './log-lines';
import { createSharing } from './sharing';

/** The fields that can name the writer of a line. Lines with the same values share one object. */
export interface WriterFields {
  readonly source: LogSource | undefined;
  /** The values of the fields that name a node, in order of priority. */
  readonly names: readonly string[];
  /** The values of the fields that usually name something else, such as a logger. */
  readonly weakNames: readonly string[];
  /** The container, host or process id, which distinguishes processes with the same name. */
  readonly instance: string | undefined;
}

export interface FieldLine {
  /** 1-based number of the line, or of the record in a JSON document. */
  readonly number: number;
  /** The line's text or members, from which the event details are restored. Undefined for a line without fields. */
  readonly record: string | JsonObject | undefined;
  readonly writer: WriterFields;
  readonly text: string | undefined;
  readonly time: string | undefined;
  readonly clock: string | undefined;
  readonly request: string | undefined;
  readonly from: string | undefined;
  readonly to: string | undefined;
  /** The remote node, in either direction. */
  readonly peer: string | undefined;
  /** The direction, if a field gives it: `event=send`, `dir=in`. */
  readonly direction: 'send' | 'deliver' | undefined;
  /** The message type. */
  readonly type: string | undefined;
  readonly id: string | undefined;
  /** True if a field reports a network error or a loss. */
  readonly hasFailed: boolean;
}

/** Field names in order of priority. They are compared in lower case and without punctuation. */
const TIME = ['time', 'timestamp', 'ts', 'asctime', 'date', 'datetime', 'eventtime', 't'];
const NODE = ['service', 'servicename', 'host', 'node', 'nodeid', 'processid', 'process'];
const WEAK_NODE = ['name', 'app', 'hostname', 'pid', 'source', 'logger'];
const INSTANCE = ['instance', 'instanceid', 'pod', 'node', 'nodeid', 'hostname', 'pid'];
const TEXT = ['event', 'msg', 'message', 'text', 'log'];
const REQUEST = ['reqid', 'requestid', 'correlationid', 'traceid'];
const FROM = ['src', 'from', 'sender'];
/** If the line has a destination, `source` means the sender. */
const FROM_OR_SOURCE = [...FROM, 'source'];
const TO = ['dest', 'dst', 'destination', 'to', 'receiver', 'recipient', 'target'];
const PEER = ['peer', 'remote'];
const TYPE = ['msgtype', 'messagetype', 'type', 'rpc', 'method', ...TEXT];
const ID = ['msgid', 'messageid', 'id'];
const DIRECTION = ['direction', 'dir', 'action', 'op', 'kind', 'type', ...TEXT];
const ERROR = ['error', 'err', 'exception'];
const OUTCOME = ['status', 'result', 'outcome', 'fate', 'action', 'event'];
const CLOCK = /clock|^vc$|^vector/i;

const SENDS = /^(?:sen[dt]|sending|tx|out(?:going|bound)?)$/i;
const RECEIVES = /^(?:recv|receiv(?:e|ed|ing)|deliver(?:ed)?|rx|in(?:coming|bound)?)$/i;
const NO_ERROR = /^(?:<?nil>?|null|none|false|0|-)$/i;
/** Errors that the local network stack reports, as opposed to an error in a response. */
const NETWORK_ERROR =
  /time[d_ -]*out|deadline|refused|reset|unreachable|broken pipe|\bEOF\b|closed|no route|no such host/i;
const LOST = /^(?:\w+[_ .-])?(?:lost|drop(?:ped)?|time[d_ ]*out|refused|unreachable|undelivered)$/i;
const FAILED = /^(?:(?:send|recv|receive)[_ .-]?)?(?:fail(?:ed|ure)?|error)$/i;
const SOURCE_LOCATION = /\.(?:go|py|rs|java|kt|scala|[jt]s|cc?|cpp|rb|exs?):\d+$/;

type Values = ReadonlyMap<string, unknown>;

/** Creates a reader for the lines of one log. */
export function createFieldReader(): (record: FieldRecord, members: JsonObject) => FieldLine {
  const normalKey = memoize((name: string) => name.toLowerCase().replace(/[^a-z\d]/g, ''));
  const writers = new Map<string, WriterFields>();
  const shared = createSharing<string | undefined>();
  const share = (value: string | undefined): string | undefined => value && shared(value, value);
  return (record, members) => {
    const { source, position } = record;
    const values = new Map<string, unknown>();
    for (const name in members) if (!values.has(normalKey(name))) values.set(normalKey(name), members[name]);
    const to = first(values, TO);
    const clock = clockOf(members);
    const direction = directionOf(first(values, DIRECTION, isDirection) ?? '');
    const fields = writerFields(values, source, clock, to !== undefined);
    const key = `${source?.name}\n${fields.names.join('\t')}\n${fields.weakNames.join('\t')}\n${fields.instance}`;
    if (!writers.has(key)) writers.set(key, fields);
    return {
      number: typeof position === 'number' ? position : position['record']!,
      record: record.members && (record.text ?? record.members),
      writer: writers.get(key)!,
      from: share(first(values, to === undefined ? FROM : FROM_OR_SOURCE, isName)),
      to: share(to),
      peer: share(first(values, PEER)),
      clock: clock && JSON.stringify(clock instanceof Map ? Object.fromEntries(clock) : clock),
      text: share(first(values, TEXT, isLabel) ?? first(values, TEXT)),
      type: share(first(values, TYPE, isLabel)),
      time: record.time ?? first(values, TIME),
      request: first(values, REQUEST),
      id: first(values, ID),
      direction,
      hasFailed: hasFailed(values, direction),
    };
  };
}

/** Returns the value of the first of these fields that passes the test. */
function first(values: Values, fields: readonly string[], test?: (value: string) => boolean): string | undefined {
  for (const field of fields) {
    const value = valueOf(values, field);
    if (value !== undefined && (test === undefined || test(value))) return value;
  }
  return undefined;
}

/** Returns `web` for `"host": "web"` and for `"host": {"name": "web"}`. */
function valueOf(values: Values, field: string): string | undefined {
  const value = values.get(field);
  if (value === undefined) return undefined;
  return stringOf(isJsonObject(value) ? (value['name'] ?? value['id']) : value);
}

function writerFields(
  values: Values,
  source: LogSource | undefined,
  clock: Clock | undefined,
  hasDestination: boolean,
): WriterFields {
  const namesIn = (fields: readonly string[]): string[] => {
    const names: string[] = [];
    for (const field of fields) {
      const name = field === 'source' && hasDestination ? undefined : valueOf(values, field);
      if (name !== undefined && isName(name)) names.push(name);
    }
    return names;
  };
  const [names, weakNames] = [namesIn(NODE), namesIn(WEAK_NODE)];
  const main = names[0] ?? weakNames[0];
  const instance = source?.isContainer === true ? source.name : first(values, INSTANCE, (value) => value !== main);
  // Prefer the name that occurs in the clock: `service=shop node=n1 vc={n1:4}`.
  const inClock = clock instanceof Map ? [...names, ...weakNames].filter((name) => clock.has(name)) : [];
  return { source, names: inClock.length > 0 ? inClock : names, weakNames, instance };
}

function hasFailed(values: Values, direction: FieldLine['direction']): boolean {
  const error = first(values, ERROR, (value) => !NO_ERROR.test(value));
  // A received message can carry an error of the application.
  if (error !== undefined && (direction !== 'deliver' || NETWORK_ERROR.test(error))) return true;
  return (
    first(values, OUTCOME, (value) => LOST.test(value) || (direction !== 'deliver' && FAILED.test(value))) !== undefined
  );
}

function directionOf(word: string): FieldLine['direction'] {
  return SENDS.test(word) ? 'send' : RECEIVES.test(word) ? 'deliver' : undefined;
}

function isDirection(word: string): boolean {
  return directionOf(word) !== undefined;
}

function isLabel(word: string): boolean {
  return directionOf(word) === undefined;
}

function isName(value: string): boolean {
  return !SOURCE_LOCATION.test(value);
}

/** Finds a vector clock among the members or one level deeper: `"meta": {"vc": …}`. */
function clockOf(line: JsonObject, depth = 0): Clock | undefined {
  for (const name in line) {
    const value = line[name];
    if (CLOCK.test(name) && value !== undefined) {
      const text = typeof value === 'string' ? value.trim() : JSON.stringify(value);
      const clock = /^(?:map)?[[{]/.test(text) ? parseClock(text) : '';
      if (typeof clock !== 'string') return clock;
    }
    const nested = depth === 0 && isJsonObject(value) ? clockOf(value, 1) : undefined;
    if (nested !== undefined) return nested;
  }
  return undefined;
}
