/** Converts a row to a span, apart from its end. */
import { NO_LINKS, NO_NOTES } from '../../spans/span';
import type { Attributes, Link, MutableSpan, Origin, Process, Span, SpanNote } from '../../spans/span';
import { STATUS_ERROR, STATUS_OK, attributesOf, kindOf, processOf, statusCodeOf } from '../otlp/json';
import { isJsonObject, listOf, lowerCaseOf, numberOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import { idOf } from '../spans/ids';
import { processOfTags, statusOfTags } from '../vendors/jaeger';
import { flatAttributes, spanWith, withDottedKeys } from '../vendors/spans';
import { isEmpty, rowOf } from './columns';
import type { Cell, Row } from './columns';
import { decoded } from './encoded';
import type { RowTimes } from './times';

const STATUS_WORDS: ReadonlyMap<string | undefined, number> = new Map([
  ...['success', 'succeeded', 'completed'].map((word) => [word, STATUS_OK] as const),
  ...['failed', 'failure'].map((word) => [word, STATUS_ERROR] as const),
]);
const NO_CELLS: readonly Cell[] = [];

/** `onInvalid` receives each cell with attributes, events or links that cannot be decoded. */
export function createRowConverter(
  origin: Origin,
  { timeOf }: RowTimes,
  onInvalid: (cell: Cell) => void,
): (row: Row) => MutableSpan {
  const processes = new Map<string, Process>();
  return (row) => {
    const httpStatus = httpStatusOf(row.status?.value);
    const attributes = flatAttributes(...otherValues(row), ...valuesOf(row.attributes), {
      ...(httpStatus !== undefined && { 'http.response.status_code': httpStatus }),
    });
    const { failed, isOk, message, unknownStatus } = statusOf(row, httpStatus, attributes);
    const trace = rowId(row.trace?.value, 16) ?? '';
    const { parent, follows, links } = relationsOf(row, trace);
    const events = recordsOf(row.events, row.eventColumns);
    const span: MutableSpan = spanWith({
      trace,
      id: rowId(row.id?.value, 8) ?? '',
      parent,
      kind: kindOf((stringOf(row.kind?.value) ?? stringOf(attributes['span.kind']))?.replace(/^SpanKind\./, '')),
      name: stringOf(row.name?.value) ?? '',
      start: timeOf(row.start),
      origin,
      process: processFor(row, attributes),
      attributes,
      links: links.length === 0 ? NO_LINKS : links,
      notes: events.length === 0 ? NO_NOTES : events.map(noteOf),
      failed,
      isOk,
      message,
    });
    span.scope = stringOf(row.scope?.value);
    if (follows) span.follows = true;
    if (unknownStatus !== undefined) span.unknownStatus = unknownStatus;
    return span;
  };

  /** Rows repeat their resource, but the spans of a process must share one object. */
  function processFor(row: Row, attributes: Attributes): Process {
    const sources = valuesOf(row.resource);
    const resource = sources.length === 1 ? sources[0]! : Object.assign({}, ...sources);
    const service = stringOf(
      row.service?.value ?? resource['service.name'] ?? attributes['service.name'] ?? row.pod?.value,
    );
    const isOfJaeger = row.resource?.some(({ column }) => column.key.startsWith('process.tag')) === true;
    const create = (fields: Attributes): Process =>
      isOfJaeger ? processOfTags(service ?? '', fields) : processOf(fields);
    const { instance, machine } = create(resource);
    const key = `${service}\n${instance}\n${machine}\n${stringOf(resource['process.pid'])}`;
    let process = processes.get(key);
    if (process === undefined)
      processes.set(key, (process = create(flatAttributes(resource, { 'service.name': service }))));
    return process;
  }

  function noteOf(event: Row): SpanNote {
    const fields = flatAttributes(...otherValues(event), ...valuesOf(event.attributes));
    const text = stringOf(event.name?.value ?? event.message?.value ?? fields['event'] ?? fields['message']) ?? 'event';
    return { at: timeOf(event.start), text, fields };
  }

  /** Jaeger has the parent only among its references. SigNoz repeats it among its links. */
  function relationsOf(row: Row, trace: string): Pick<Span, 'parent' | 'follows' | 'links'> {
    const references = recordsOf(row.references).map(referenceOf);
    const local = references.filter((each) => each.trace === trace || each.trace === '');
    const named = rowId(row.parent?.value, 8);
    const implied = named === undefined ? (local.find(({ type }) => type !== 'follows_from') ?? local[0]) : undefined;
    const parent = named ?? implied?.id;
    const links = [...references, ...recordsOf(row.links, row.linkColumns).map(referenceOf)]
      .filter((each) => each !== implied && each.id !== '' && !(each.id === parent && each.type === 'child_of'))
      .map((each) => ({ trace: each.trace, id: each.id }));
    return { parent: parent || undefined, follows: implied?.type === 'follows_from', links };
  }

  /** Returns the values of a group, which can be an object, a list of pairs, the text of either, or single columns. */
  function valuesOf(cells: readonly Cell[] = NO_CELLS): JsonObject[] {
    return cells.map((cell) => {
      const { column, value } = cell;
      if (column.member !== undefined) return value === null ? {} : { [column.member]: value };
      const content = contentOf(cell);
      if (isJsonObject(content)) return withDottedKeys(content);
      if (Array.isArray(content) && content.every(isJsonObject)) return attributesOf(content);
      return isEmpty(content) ? {} : { [column.key]: content };
    });
  }

  /** Returns the events or the links of a row. Instead of a list of objects, a row can have a list for each of their keys. */
  function recordsOf(list: Cell | undefined, columns: readonly Cell[] = NO_CELLS): Row[] {
    if (columns.length > 0) {
      const lists = columns.map((cell) => listOf(contentOf(cell)));
      return lists[0]!.map((_, n) =>
        rowOf(Object.fromEntries(columns.map(({ column }, k) => [column.member!, lists[k]![n]]))),
      );
    }
    const content = list && contentOf(list);
    return listOf(content).flatMap((value) => {
      const record = decoded(value);
      if (isJsonObject(record)) return rowOf(record);
      if (typeof record === 'string') return rowOf({ name: record });
      onInvalid(list!);
      return [];
    });
  }

  function contentOf(cell: Cell): unknown {
    const content = decoded(cell.value);
    if (content === undefined && cell.value !== undefined) onInvalid(cell);
    return content;
  }
}

/** Only an id with padding is base64, because a database can have ids of any length. */
function rowId(value: unknown, bytes: number): string | undefined {
  const text = stringOf(value);
  if (text === undefined || text.length === bytes * 2 || text.endsWith('=')) return idOf(text, bytes);
  const id = text.toLowerCase().replace(/^[0\\]x|\0+$/g, '');
  return /^0*$/.test(id) ? undefined : id;
}

function referenceOf({ trace, id, others }: Row): Link & { readonly type: string | undefined } {
  const type = lowerCaseOf(others?.find(({ column }) => column.key === 'refType')?.value);
  return { trace: rowId(trace?.value, 16) ?? '', id: rowId(id?.value, 8) ?? '', type };
}

function statusOf(
  row: Row,
  httpStatus: number | undefined,
  attributes: Attributes,
): Pick<Span, 'failed' | 'isOk' | 'message' | 'unknownStatus'> {
  const recordedCode = httpStatus === undefined ? (stringOf(row.status?.value) ?? row.status?.value) : undefined;
  const code = STATUS_WORDS.get(lowerCaseOf(recordedCode)) ?? statusCodeOf(recordedCode);
  const error = errorOf(row.error?.value) ?? (deniesSuccess(row) ? '' : undefined);
  const tagged = row.status === undefined ? statusOfTags(attributes) : undefined;
  return {
    failed: code === STATUS_ERROR || error !== undefined || (httpStatus ?? 0) >= 500 || tagged?.failed === true,
    isOk: code === STATUS_OK,
    message: stringOf(row.statusMessage?.value) ?? stringOf(error) ?? tagged?.message,
    unknownStatus: code < 0 ? JSON.stringify(recordedCode) : undefined,
  };
}

/** Only a column counts, and only without a status, because an attribute of that name can be a business result. */
function deniesSuccess(row: Row): boolean {
  return (
    row.status === undefined &&
    otherValues(row).some(({ success }) => success === false || lowerCaseOf(success) === 'false')
  );
}

/** The status codes of OpenTelemetry have one digit. */
function httpStatusOf(status: unknown): number | undefined {
  const code = numberOf(status);
  return code !== undefined && code >= 100 && code < 600 ? code : undefined;
}

/** Returns the text of an error, '' for a flag that is set, and undefined if there is no error. */
function errorOf(value: unknown): string | undefined {
  const text = typeof value === 'boolean' ? String(value) : stringOf(value);
  if (text === undefined || /^(?:false|0)$/i.test(text)) return undefined;
  return /^(?:true|1)$/i.test(text) ? '' : text;
}

/** A column without a meaning is an attribute. */
function otherValues({ others = [], level, message, pod }: Row): JsonObject[] {
  const cells = [...others, level, message, pod].filter((cell) => !isEmpty(cell?.value)) as Cell[];
  return cells.length === 0 ? [] : [Object.fromEntries(cells.map(({ column, value }) => [column.key, value]))];
}
