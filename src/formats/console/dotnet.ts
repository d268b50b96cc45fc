/** Parses a span of .NET's console exporter: `Activity.Name: value` lines, and sections with indented entries. */
import type { Plain } from '../../trace/trace';
import { kindOf } from '../otlp/json';
import { idOf } from '../spans/ids';
import type { Link, Origin, SpanNote } from '../../spans/span';
import { dateOf } from '../vendors/spans';
import { INCOMPLETE_SPAN, indentOf } from './record';
import type { OpenRecord, Sink } from './record';

type Fields = { [name: string]: Plain };
type Section = 'tags' | 'events' | 'links' | 'resource' | 'other';

const SECTIONS = new Map<string, Section>([
  ['Activity.Tags:', 'tags'],
  ['Activity.TagObjects:', 'tags'],
  ['Activity.Events:', 'events'],
  ['Activity.Links:', 'links'],
  ['Activity.Baggage:', 'other'],
  ['Instrumentation scope (ActivitySource):', 'other'],
  ['Resource associated with Activity:', 'resource'],
]);
/** The status lines have no `Activity.` in some versions, and a space before the colon in others. */
const PROPERTY = /^(?:Activity\.(\w+) ?|(StatusCode) ?|(StatusDescription|Error) ):\s*(.*)$/;
/** The first line of the next span, log record or metric. */
const NEXT_RECORD = /^(?:Activity\.(?:TraceId|Id):|LogRecord\.|Metric Name:|Resource associated with (?!Activity)\w+:)/;
const ENTRY = /^([^\s:]+(?::[^\s:]+)*):(?: (.*))?$/;
const EVENT = /^(.*) \[([^[\]]*)\]$/;
const LINK = /^([\da-f]{32}) ([\da-f]{16})$/;
/** Old versions print ids in the form of the `traceparent` header. */
const TRACEPARENT = /^00-([\da-f]{32})-([\da-f]{16})-/;
const DURATION = /^(?:(\d+)\.)?(\d\d):(\d\d):(\d\d(?:\.\d+)?)$/;
/** Values that often have several lines. Their further lines are printed as they are. */
const MULTILINE_KEY = /^(?:exception\.stacktrace|db\.statement|db\.query\.text)$/;
/** The first line of a record of .NET's console logger. Its further lines are indented by six spaces. */
const LOGGER_LINE = /^(?:trce|dbug|info|warn|fail|crit): /;
const SECOND = 1e9;

export function openActivity(first: string, firstLine: number, sink: Sink): OpenRecord {
  const base = indentOf(first);
  const properties = new Map<string, string>();
  const tags: Fields = {};
  const resource: Fields = {};
  const events: { readonly text: string; readonly time: string; readonly fields: Fields }[] = [];
  const links: Link[] = [];
  let section: Section = 'other';
  let multiline: { readonly fields: Fields; readonly key: string } | undefined;
  let isInLogRecord = false;
  const addProperty = (text: string): boolean => {
    const match = PROPERTY.exec(text);
    if (match !== null) properties.set(match[1] ?? match[2] ?? 'StatusDescription', match[4]!);
    return match !== null;
  };
  addProperty(first.trim());
  // The resource follows all data of the span.
  return { add, isUnfinished: (endsInLine) => endsInLine && section !== 'resource', close };

  function add(line: string): ReturnType<OpenRecord['add']> {
    const text = line.trim();
    const indent = indentOf(line) - base;
    if (NEXT_RECORD.test(text)) return 'next';
    if (text === '' && section === 'resource') return 'last';
    isInLogRecord = LOGGER_LINE.test(text) || (isInLogRecord && indent === 6);
    if (isInLogRecord) return 'foreign';
    const header = SECTIONS.get(text);
    if (header !== undefined || addProperty(text)) {
      section = header ?? section;
      multiline = undefined;
      return 'taken';
    }
    if (addEntry(text, indent)) return 'taken';
    if (multiline === undefined) return 'foreign';
    multiline.fields[multiline.key] += `\n${line.slice(Math.min(base, indentOf(line)))}`;
    return 'taken';
  }

  function addEntry(text: string, indent: number): boolean {
    if (indent === 4 && (section === 'events' || section === 'links')) {
      const [, name, detail] = (section === 'events' ? EVENT : LINK).exec(text) ?? [];
      if (name === undefined || detail === undefined) return false;
      if (section === 'events') events.push({ text: name, time: detail, fields: {} });
      else links.push({ trace: name, id: detail });
      multiline = undefined;
      return true;
    }
    if (section === 'other' || section === 'links') return indent === 4 || indent === 8;
    const fields =
      indent === 4
        ? section === 'tags'
          ? tags
          : section === 'resource'
            ? resource
            : undefined
        : indent === 8 && section === 'events'
          ? events.at(-1)?.fields
          : undefined;
    const [, key, value = ''] = fields === undefined ? [] : (ENTRY.exec(text) ?? []);
    if (fields === undefined || key === undefined || key === '__proto__') return false;
    fields[key] = /^(?:0|-?[1-9]\d{0,14})$/.test(value) ? Number(value) : value;
    multiline = MULTILINE_KEY.test(key) ? { fields, key } : undefined;
    return true;
  }

  function close(): void {
    const [, oldTrace, oldId] = TRACEPARENT.exec(properties.get('Id') ?? '') ?? [];
    const id = idOf(properties.get('SpanId') ?? oldId, 8);
    // The time separator is that of the current culture.
    const start = dateOf(sink.origin, properties.get('StartTime')?.replace(/T(\d\d)\.(\d\d)\./, 'T$1:$2:'));
    const duration = durationOf(properties.get('Duration') ?? '');
    if (id === undefined || start === undefined || duration === undefined) return sink.skip(firstLine, INCOMPLETE_SPAN);
    const end = start + duration;
    const status = properties.get('StatusCode') ?? tags['otel.status_code'];
    const message = properties.get('StatusDescription') ?? tags['otel.status_description'];
    sink.span({
      trace: idOf(properties.get('TraceId') ?? oldTrace, 16) ?? '',
      id,
      parent: idOf(properties.get('ParentSpanId') ?? TRACEPARENT.exec(properties.get('ParentId') ?? '')?.[2], 8),
      kind: kindOf(properties.get('Kind')),
      name: properties.get('DisplayName') ?? '',
      start,
      end,
      process: sink.process(resource),
      attributes: tags,
      links,
      notes: events.map(({ text, time, fields }): SpanNote => ({
        at: eventTime(time, start, end, sink.origin),
        text,
        fields,
      })),
      failed: typeof status === 'string' && status.toLowerCase() === 'error',
      isOk: typeof status === 'string' && status.toLowerCase() === 'ok',
      message: typeof message === 'string' ? message : undefined,
    });
  }
}

function durationOf(text: string): number | undefined {
  const match = DURATION.exec(text);
  if (match === null) return undefined;
  const [days, hours, minutes, seconds] = match.slice(1).map((part = '0') => Number(part));
  return Math.round((((days! * 24 + hours!) * 60 + minutes!) * 60 + seconds!) * SECOND);
}

/**
 * Returns the time of an event, which is printed in whole seconds and with the date format of the current culture. The
 * date is therefore taken from the span.
 */
function eventTime(text: string, start: number, end: number, origin: Origin): number | undefined {
  const timeOfDay = /\d\d?:\d\d:\d\d.*/.exec(text)?.[0];
  const parsed = dateOf(origin, `2000-01-01 ${timeOfDay}`);
  if (parsed === undefined) return undefined;
  const day = 86_400 * SECOND;
  const time = parsed + Math.round((start - parsed) / day) * day;
  return Math.min(end, Math.max(start, time));
}
