/** The common span model. Each format converts to these types, and a single mapper turns them into a trace. */
import { isDate } from '../base/wording/clock-time';
import type { Plain, PlainObject } from '../trace/trace';

export interface Span {
  /** The trace id, normalized to lower case. */
  readonly trace: string;
  readonly id: string;
  readonly parent?: string | undefined;
  /** True if the parent does not wait for this span. */
  readonly follows?: boolean | undefined;
  readonly kind: SpanKind;
  readonly name: string;
  /** Nanoseconds after the origin; absent if not recorded. */
  readonly start?: number | undefined;
  readonly end?: number | undefined;
  /** The origin of `start` and `end`. All spans of a file share it. */
  readonly origin?: Pick<Origin, 'ns'> | undefined;
  /** All spans of a process share the same object. */
  readonly process: Process;
  /** The name of the instrumentation that recorded the span, if the format has a field for it. */
  readonly scope?: string | undefined;
  /** Name of the remote service, if the format has a field for it. */
  readonly peer?: string | undefined;
  /** Integers beyond 2^53 are stored as strings. */
  readonly attributes: Attributes;
  readonly links: readonly Link[];
  readonly notes: readonly SpanNote[];
  /** The errors that the file has as separate records. They are part of the report, but are no events. */
  readonly errorRecords?: readonly SpanNote[] | undefined;
  readonly failed: boolean;
  /** True if the status field is OpenTelemetry's OK, as opposed to unset. `factsOf` also reads the tags. */
  readonly isOk?: boolean | undefined;
  /** A status code that the reader does not know, as the file has it. The span counts as having no status. */
  readonly unknownStatus?: string | undefined;
  /** The warnings that Jaeger has added, if the format has a field for them. */
  readonly warnings?: unknown;
  /** True if the tracer recorded that it could not tell success from failure. */
  readonly outcomeUnknown?: boolean | undefined;
  /** True if the trace shows that the caller cancelled this HTTP call. Linking the spans sets it. */
  readonly isCancelled?: boolean | undefined;
  /** True for a server span that its parent call has only triggered. Linking the spans sets it, and `follows`. */
  readonly isTriggered?: boolean | undefined;
  /** The error message. */
  readonly message?: string | undefined;
}
export type SpanKind = 'client' | 'server' | 'producer' | 'consumer' | 'internal';
export type Attributes = { readonly [name: string]: Plain };
export interface Link {
  readonly trace: string;
  readonly id: string;
  /** They describe one message of a batch. Absent if there are none. */
  readonly attributes?: Attributes | undefined;
}
export interface SpanNote {
  readonly at: number | undefined;
  readonly text: string;
  readonly fields: PlainObject;
}

/** A log record of a process, with the span that was active if it is known. */
export interface Log extends SpanNote {
  readonly process: Process;
  readonly trace?: string | undefined;
  readonly span?: string | undefined;
}

export interface Process {
  readonly service: string;
  /** The instance id, pod name or host name. */
  readonly instance?: string | undefined;
  /** The machine whose clock recorded the times. */
  readonly machine?: string | undefined;
  readonly attributes: Attributes;
}

/** Index of spans by trace id and span id. The client and server span of a call may share an id. */
export interface SpanIds {
  /** Returns the index of the first span with these ids, or -1. */
  first(trace: string, id: string): number;
  /** Returns the index of the next span with the same ids, or -1. The list ends after `SPAN_LIMITS.sameId` spans. */
  next(index: number): number;
  /** Returns whether no earlier span has the ids of this one. */
  isFirst(index: number): boolean;
  /** True if that limit ends a list early. */
  readonly isTruncated: boolean;
}

/** Compares processes by their identifiers, because each export batch has its own `Process` object. */
export function isSameProcess(a: Process, b: Process): boolean {
  if (a === b) return true;
  const isSameInstance = a.service === b.service && a.instance === b.instance && a.machine === b.machine;
  return isSameInstance && a.attributes['process.pid'] === b.attributes['process.pid'];
}

/** Returns whether a process has no service name, or the default of the OpenTelemetry SDKs. */
export function isUnnamed({ service }: Process): boolean {
  return service === '' || service.startsWith('unknown_service');
}

/** Returns the recorded start of a span in milliseconds since 1970. Undefined if its times are only relative. */
export function startMsOf({ start, origin }: Pick<Span, 'start' | 'origin'>): number | undefined {
  if (start === undefined || origin === undefined || !Number.isFinite(start)) return undefined;
  const ms = Number((origin.ns + BigInt(Math.round(start))) / 1000n) / 1000;
  return isDate(ms) ? ms : undefined;
}

/** A span that its reader may still modify. */
export type MutableSpan = { -readonly [K in keyof Span]: Span[K] };

/** Returns whether a reviver has already converted this JSON value to a span. */
export function isConvertedSpan(value: unknown): value is MutableSpan {
  return typeof value === 'object' && value !== null && 'notes' in value && 'failed' in value;
}

export const NO_LINKS: readonly Link[] = [];
export const NO_NOTES: readonly SpanNote[] = [];

/** Makes times relative to the first one seen, so that a double holds 104 days of nanoseconds exactly. */
export interface Origin {
  /** Converts a Unix time given as seconds plus nanoseconds. */
  at(seconds: number, ns: number): number;
  /** Converts a Unix time in the given unit, as a string or number. Returns undefined for 0 and for invalid values. */
  read(value: unknown, unit: 'ns' | 'us' | 'ms'): number | undefined;
  /** The origin in nanoseconds since 1970, or 0 if no time has been seen. */
  readonly ns: bigint;
}

/** For each unit: the number of fractional digits of a second, and the units per second. */
const PER_SECOND = { ns: [9, 1e9], us: [6, 1e6], ms: [3, 1e3] } as const;

/** Returns the number that a range of a text spells, or NaN if it has another character than a digit. */
function digitsAt(text: string, from: number, to: number): number {
  let number = 0;
  for (let at = from; at < to; at++) {
    const digit = text.charCodeAt(at) - 48;
    if (digit < 0 || digit > 9) return NaN;
    number = number * 10 + digit;
  }
  return number;
}

export function createOrigin(): Origin {
  let first: { readonly seconds: number; readonly ns: number } | undefined;
  const at = (seconds: number, ns: number): number => {
    first ??= { seconds, ns };
    return (seconds - first.seconds) * 1e9 + (ns - first.ns);
  };
  return {
    at,
    get ns() {
      return first === undefined ? 0n : BigInt(first.seconds) * 1_000_000_000n + BigInt(Math.round(first.ns));
    },
    read(value, unit) {
      if (typeof value === 'number') {
        if (!(value > 0) || !Number.isFinite(value)) return undefined;
        const scale = PER_SECOND[unit][1];
        const seconds = Math.floor(value / scale);
        return at(seconds, Math.round((value - seconds * scale) * (1e9 / scale)));
      }
      if (typeof value === 'string' && unit === 'ns' && value.length === 19) {
        // OTLP has two such times in each span, so they are read without temporary strings.
        const [seconds, ns] = [digitsAt(value, 0, 10), digitsAt(value, 10, 19)];
        if (seconds + ns > 0) return at(seconds, ns);
      }
      if (typeof value !== 'string' || !/^\d{1,25}(?:\.\d+)?$/.test(value)) return undefined;
      const [integer = '', fraction = ''] = value.split('.');
      const [digits] = PER_SECOND[unit];
      const seconds = Number(integer.slice(0, -digits));
      const ns = Number(`${integer.slice(-digits).padStart(digits, '0')}${fraction}`.padEnd(9, '0').slice(0, 9));
      return seconds === 0 && ns === 0 ? undefined : at(seconds, ns);
    },
  };
}

/** In nanoseconds. A span without an end has none. */
export function durationOf({ start = 0, end = start }: Span): number {
  return end - start;
}
