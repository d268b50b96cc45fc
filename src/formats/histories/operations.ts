/** Converts the lines of a Jepsen history to client operations: an invocation followed by ok, fail or unknown. */
import type { Plain } from '../../trace/trace';
import { countText } from '../../base/wording/count';
import { KIND } from '../../trace/trace';
import type { EventDetail, OperationStatus } from '../../kernel/event';
import { numberOf, plainOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import type { ReadContext } from '../io/reader';

const TYPES: ReadonlySet<unknown> = new Set(['invoke', 'ok', 'fail', 'info']);
const SLICE = 2000;

interface Invocation {
  readonly row: number;
  readonly op: number;
  readonly f: string;
  readonly value: Plain;
  readonly key: Plain | undefined;
}

export function isOperation(line: JsonObject): boolean {
  return (
    TYPES.has(line['type']) && (line['f'] !== undefined || line['value'] !== undefined || line['process'] !== undefined)
  );
}

/** Adds the operations to the trace. With `isNilExact`, a read of nil means that the register was never written. */
export function* addOperations(
  lines: readonly JsonObject[],
  { builder, hole, note }: ReadContext,
  { isNilExact = false }: { readonly isNilExact?: boolean } = {},
): Generator<void, void> {
  const isTimed = lines.some((line) => (numberOf(line['time']) ?? 0) > 0);
  builder.describe({ timed: isTimed });
  const keyed = isKeyed(lines);
  const open = new Map<string, Invocation>();
  let first: number | undefined;
  let now = -1;
  let op = 0;
  let missingInvocations = 0;
  let nilReads = 0;
  for (const [n, line] of lines.entries()) {
    if (n % SLICE === SLICE - 1) yield;
    const ns = numberOf(line['time']);
    if (isTimed && ns !== undefined) first ??= ns;
    // Line order is the real order, and is more precise than the timestamps.
    now = Math.max(now + 1, isTimed && ns !== undefined ? Math.round((ns - first!) / 1000) : 0);
    const process = stringOf(line['process']) ?? '0';
    const f = stringOf(line['f']) ?? 'txn';
    const [key, value] = keyOf(line, keyed);
    // Jepsen numbers its clients; other tools name them. The nemesis and similar actors never invoke an operation.
    const isNumbered = /^\d+$/.test(process);
    if (!isNumbered && (process === 'nemesis' || (line['type'] === 'info' && !open.has(process)))) {
      builder.add(now, builder.node(process), KIND.note, -1, { text: noteText(f, value) });
      continue;
    }
    const node = builder.node(isNumbered ? `process ${process}` : process);
    const call = { f, ...(key === undefined ? {} : { key }) };
    if (line['type'] === 'invoke') {
      op++;
      const detail = { op, ...call, ...(hasArgument(f, value) ? { value } : {}) };
      open.set(process, { row: builder.add(now, node, KIND.invoke, -1, detail), op, f, value, key });
      continue;
    }
    let invocation = open.get(process);
    open.delete(process);
    if (invocation === undefined) {
      // Some histories contain only completions.
      op++;
      if (line['type'] !== 'ok') continue;
      missingInvocations++;
      invocation = { row: builder.add(now, node, KIND.invoke, -1, { op, ...call }), op, f, value, key };
    }
    // Knossos, Jepsen's checker, treats a read of nil as consistent with any value.
    const isNilRead = line['type'] === 'ok' && invocation.f === 'read' && value === null;
    if (isNilRead) nilReads++;
    const status = isNilRead && !isNilExact ? 'unknown' : statusOf(line);
    builder.add(now, node, KIND.return, invocation.row, returnDetail(invocation, status, value));
  }
  if (nilReads > 0) note(nilReadsText(nilReads, isNilExact));
  if (missingInvocations > 0) hole(`The invocation of ${countText(missingInvocations, 'operation')} is missing.`);
}

function noteText(f: string, value: Plain): string {
  if (value === null) return f;
  return `${f}: ${typeof value === 'string' ? value : JSON.stringify(value)}`;
}

/** A completion of the type `info` leaves the outcome unknown. */
function statusOf({ type }: JsonObject): OperationStatus {
  return type === 'ok' || type === 'fail' ? type : 'unknown';
}

/** `returned` is the value of the completion, which is a result only for a successful read. */
function returnDetail({ op, f, key, value }: Invocation, status: OperationStatus, returned: Plain): EventDetail {
  const isRead = /^(?:read|get|dequeue|txn|r)$/.test(f);
  const result = status === 'ok' && isRead ? returned : undefined;
  return {
    op,
    f,
    ...(key === undefined ? {} : { key }),
    ...(hasArgument(f, value) ? { value } : {}),
    ...(result === undefined ? {} : { result }),
    status,
  } as EventDetail;
}

function nilReadsText(count: number, isNilExact: boolean): string {
  if (isNilExact)
    return `${countText(count, 'read')} returned nil; as in Porcupine, that means the register had no value yet.`;
  return count === 1
    ? '1 read returned nil; as in Knossos, it fits any value.'
    : `${count} reads returned nil; as in Knossos, they fit any value.`;
}

/** Returns whether the value is an argument of the operation. Reads have no argument. */
function hasArgument(f: string, value: Plain): boolean {
  return value !== null && !/^(?:read|get|dequeue)$/.test(f);
}

/** Returns whether values are `[key value]` pairs: reads are invoked with `[key nil]`, a cas with `[key [old new]]`. */
function isKeyed(lines: readonly JsonObject[]): boolean {
  const valuesOf = (name: string): readonly unknown[] =>
    lines.filter(({ type, f }) => type === 'invoke' && f === name).map(({ value }) => value);
  const reads = valuesOf('read');
  if (reads.length > 0 && reads.every((value) => isPair(value) && value[1] === null)) return true;
  const swaps = valuesOf('cas');
  return (
    swaps.length > 0 &&
    swaps.every((value) => isPair(value) && !Array.isArray(value[0]) && value[0] !== null && isPair(value[1])) &&
    valuesOf('write').every(isPair)
  );
}

function isPair(value: unknown): value is readonly [unknown, unknown] {
  return Array.isArray(value) && value.length === 2;
}

function keyOf(line: JsonObject, keyed: boolean): readonly [Plain | undefined, Plain] {
  const value = plainOf(line['value']);
  if (line['key'] !== undefined) return [plainOf(line['key']), value];
  return keyed && Array.isArray(value) && value.length === 2
    ? [(value as Plain[])[0], (value as Plain[])[1]!]
    : [undefined, value];
}
