/** Writes buffered spans and log records as OTLP JSON lines, the format of the Collector's file exporter. */
import { KINDS, STATUS_ERROR, STATUS_OK } from '../formats/otlp/json';
import { FILE_HOLES_ATTRIBUTE, HOLES_ATTRIBUTE } from '../formats/spans/truncated-trace';
import type { Attributes, Log, Origin, Process, Span } from '../spans/span';
import type { Plain } from '../trace/trace';
import { rejectedText } from './dropped';
import type { ExportedTraces } from './receiving';
import type { BufferedTrace } from './trace-buffer';

/** Maximum number of records on one line. Each line is a valid export request. */
const RECORDS_PER_LINE = 500;

/** `holes` say what the file as a whole lacks. Its first span states them. */
export function exportTraces(
  traces: readonly BufferedTrace[],
  origin: Origin,
  holes: readonly string[],
): ExportedTraces {
  const spans = withHoles(traces.flatMap(spansWithHoles), FILE_HOLES_ATTRIBUTE, holes);
  const logs = traces.flatMap((trace) => trace.logs);
  const timeOf = (ns: number | undefined): string | undefined =>
    ns === undefined || !Number.isFinite(ns) ? undefined : String(origin.ns + BigInt(Math.round(ns)));

  const spanOf = (span: Span): object => ({
    traceId: span.trace,
    spanId: span.id,
    parentSpanId: span.parent,
    name: span.name,
    kind: KINDS.lastIndexOf(span.kind),
    startTimeUnixNano: timeOf(span.start),
    endTimeUnixNano: timeOf(span.end),
    attributes: keyValuesOf(span.attributes),
    events: span.notes.map(({ at, text, fields }) => ({
      timeUnixNano: timeOf(at),
      name: text,
      attributes: keyValuesOf(fields),
    })),
    links: span.links.map(({ trace, id, attributes }) => ({
      traceId: trace,
      spanId: id,
      attributes: attributes && keyValuesOf(attributes),
    })),
    status: { code: statusCodeOf(span), message: span.message },
  });
  const logOf = ({ at, text, fields, trace, span }: Log): object => {
    const { severity, ...others } = fields;
    const hasLevel = typeof severity === 'string';
    return {
      timeUnixNano: timeOf(at),
      severityText: hasLevel ? severity : undefined,
      body: { stringValue: text },
      attributes: keyValuesOf(hasLevel ? others : fields),
      traceId: trace,
      spanId: span,
    };
  };

  const utf8 = new TextEncoder();
  const lines: Uint8Array[] = [];
  const write = (request: object): void => void lines.push(utf8.encode(`${JSON.stringify(request)}\n`));
  for (const groups of byResource(spans))
    write({
      resourceSpans: groups.map(({ resource, records }) => ({
        resource,
        scopeSpans: byScope(records).map(([name, own]) => ({ scope: name && { name }, spans: own.map(spanOf) })),
      })),
    });
  for (const groups of byResource(logs))
    write({
      resourceLogs: groups.map(({ resource, records }) => ({
        resource,
        scopeLogs: [{ logRecords: records.map(logOf) }],
      })),
    });

  const bytes = new Uint8Array(lines.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const line of lines) {
    bytes.set(line, offset);
    offset += line.length;
  }
  const withSpans = traces.filter((trace) => trace.spans.length > 0);
  return { bytes, traces: withSpans.length, spans: spans.length, logs: logs.length, holes };
}

/** The first span of a trace states that the buffer has rejected some of its records. */
function spansWithHoles({ spans, rejected }: BufferedTrace): readonly Span[] {
  return withHoles(spans, HOLES_ATTRIBUTE, rejected === 0 ? [] : [rejectedText(rejected)]);
}

function withHoles(spans: readonly Span[], attribute: string, holes: readonly string[]): readonly Span[] {
  const [first] = spans;
  if (first === undefined || holes.length === 0) return spans;
  return spans.with(0, { ...first, attributes: { ...first.attributes, [attribute]: holes.join(' ') } });
}

/** Returns each run of spans with one scope, so that the spans keep their order. */
function byScope(spans: readonly Span[]): (readonly [string | undefined, Span[]])[] {
  const runs: (readonly [string | undefined, Span[]])[] = [];
  for (const span of spans) {
    const [scope, run] = [span.scope || undefined, runs.at(-1)];
    if (run !== undefined && run[0] === scope) run[1].push(span);
    else runs.push([scope, [span]]);
  }
  return runs;
}

interface ResourceGroup<T> {
  readonly resource: object;
  readonly records: T[];
}

/** Yields the records of each line, grouped by resource. Every request has its own copy of a resource. */
function* byResource<T extends { readonly process: Process }>(
  records: readonly T[],
): Generator<readonly ResourceGroup<T>[]> {
  for (let from = 0; from < records.length; from += RECORDS_PER_LINE) {
    const keys = new Map<Process, string>();
    const groups = new Map<string, ResourceGroup<T>>();
    for (const record of records.slice(from, from + RECORDS_PER_LINE)) {
      const { process } = record;
      const key = keys.get(process) ?? JSON.stringify(process.attributes);
      keys.set(process, key);
      if (groups.get(key)?.records.push(record) === undefined)
        groups.set(key, { resource: { attributes: keyValuesOf(process.attributes) }, records: [record] });
    }
    yield [...groups.values()];
  }
}

function keyValuesOf(attributes: Attributes): readonly object[] {
  return Object.entries(attributes).map(([key, value]) => ({ key, value: anyValueOf(value) }));
}

function anyValueOf(value: Plain | undefined): object {
  if (value === null || value === undefined) return {};
  if (typeof value === 'string') return { stringValue: value };
  if (typeof value === 'boolean') return { boolValue: value };
  if (typeof value === 'number')
    return Number.isSafeInteger(value)
      ? { intValue: String(value) }
      : { doubleValue: Number.isFinite(value) ? value : String(value) };
  return Array.isArray(value)
    ? { arrayValue: { values: value.map(anyValueOf) } }
    : { kvlistValue: { values: keyValuesOf(value as Attributes) } };
}

function statusCodeOf({ failed, isOk }: Span): number | undefined {
  if (failed) return STATUS_ERROR;
  return isOk === true ? STATUS_OK : undefined;
}
