/** Readers for Azure Application Insights query results: tables of requests and dependencies, in JSON or CSV. */
import { reportMissingEnd, rowsOfCsv } from '../io/csv';
import type { Format } from '../format';
import { parseJson } from '../io/json-values';
import { asJsonObject, firstOf, isJsonObject, listOf, numberOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import { textInput } from '../io/reader';
import { withDecoding } from '../io/with-decoding';
import { lacksOwnProcess } from '../responses/parents';
import { readRecords } from '../responses/reader';
import { EMPTY_RESULT } from '../responses/server-errors';
import { createSpansReader } from '../spans/read';
import { TOO_MANY_SPANS, hasTooManyRows } from '../spans/span-limit';
import type { Span } from '../../spans/span';
import { dateOrderOf } from './date-order';
import type { DateOrder } from './date-order';
import { linkRecords, linkTo, withLinks } from './links';
import { dateOf, flatAttributes, itemsUnder, spanWith, spansOfItems, vendorFormat } from './spans';
import type { VendorContext, VendorFormat } from './spans';

/** Dependency types, as the Application Insights SDKs and the OpenTelemetry exporters write them. */
const QUEUE_TYPE = /queue|service ?bus|event ?(?:hub|grid)|kafka|rabbitmq|jms|amqp/i;
const DATABASE_TYPE = /sql|postgres|mongo|redis|oracle|cassandra|^db$/i;

const HTTP_REQUEST_NAME = /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)\b/;

const UNKNOWN_DATE_ORDER =
  'No date is shown, because the dates of this file can start with the day or with the month. Export the result as JSON to see them.';

const VENDOR: VendorFormat = {
  id: 'app-insights',
  title: 'Application Insights trace',
  name: 'Application Insights',
  itemsIn: (values) =>
    itemsUnder(values, ['tables']).flatMap((item): readonly unknown[] => (isJsonObject(item) ? rowsOf(item) : [item])),
  isRecord,
  isTypical: (row) => startOf(row) !== undefined,
  ignored(row) {
    const table = stringOf(firstOf(row, ['itemtype', 'type'])) ?? '';
    return /^(?:App)?(?:trace|exception|(?:custom)?(?:event|metric))s?$/i.test(table)
      ? `of the type “${table}”`
      : undefined;
  },
  converter(context, rows) {
    const order = dateOrderOf(rows.map((row) => ({ trace: stringOf(row['operationid'])!, value: startOf(row) })));
    if (!order.isProven) context.omitDates(UNKNOWN_DATE_ORDER);
    return (row) => [spanOf(row, context, order)];
  },
};

export const appInsights = vendorFormat(VENDOR);

export const appInsightsCsv: Format = {
  id: 'app-insights-csv',
  title: 'Application Insights trace (CSV)',
  extensions: ['csv'],
  hasSpans: true,
  read: (options) =>
    withDecoding(
      createSpansReader('app-insights', options, textInput(), (file, context) => {
        if (hasTooManyRows(file.text)) {
          context.error(TOO_MANY_SPANS);
          return [];
        }
        reportMissingEnd(file, context);
        return readRecords({ name: VENDOR.name, inheritsProcess: lacksOwnProcess }, context, (records) =>
          spansOfItems(VENDOR, rowsInCsv(file.text), records),
        );
      }),
    ),
  detect: ({ text }) => (/operation[_ ]?id/i.test(text.slice(0, 4000)) && rowsInCsv(text).some(isRecord) ? 0.9 : 0),
  refuse: ({ text }) => (isOnlyHeader(text) ? EMPTY_RESULT : undefined),
};

function isOnlyHeader(text: string): boolean {
  const header = text.trim();
  return !/[\n{]/.test(header) && /operation[_ ]?id/i.test(header) && /operation[_ ]?parent|parent ?id/i.test(header);
}

function rowsInCsv(text: string): readonly JsonObject[] {
  const rows = [...rowsOfCsv(text)];
  const headerIndex = rows.findIndex((row) => row.some((name) => normalizeColumn(name) === 'operationid'));
  return headerIndex < 0 ? [] : rowsOf({ columns: rows[headerIndex]!, rows: rows.slice(headerIndex + 1) });
}

/** Converts a table with separate columns and rows, or a single row object, to objects with normalized keys. */
function rowsOf(table: JsonObject): readonly JsonObject[] {
  if (!Array.isArray(table['rows']))
    return [Object.fromEntries(Object.entries(table).map(([name, value]) => [normalizeColumn(name), value]))];
  const names = listOf(table['columns']).map((column) =>
    normalizeColumn(stringOf(isJsonObject(column) ? column['name'] : column) ?? ''),
  );
  return listOf(table['rows']).map((row) => {
    const cells = listOf(row);
    const record: { [name: string]: unknown } = {};
    // Normalized names have no underscore, so none of them is `__proto__`.
    for (let n = 0; n < names.length; n++) record[names[n]!] = cells[n];
    return record;
  });
}

/** Normalizes a column name: `operation_Id` equals `OperationId`, and `TimeGenerated [UTC]` equals `TimeGenerated`. */
function normalizeColumn(column: string): string {
  return column
    .replace(/\s*\[.*\]\s*$/, '')
    .replace(/[_\s]/g, '')
    .toLowerCase();
}

function isRecord(row: JsonObject): boolean {
  return stringOf(row['operationid']) !== undefined && stringOf(row['id']) !== undefined;
}

function startOf(row: JsonObject): unknown {
  return firstOf(row, ['timegenerated', 'timestamp']);
}

function spanOf(row: JsonObject, { origin, process }: VendorContext, order: DateOrder): Span {
  const text = (...names: string[]): string | undefined => stringOf(firstOf(row, names));
  const start = dateOf(origin, order.standardized(startOf(row)));
  const duration = numberOf(firstOf(row, ['durationms', 'duration']));
  // In a workspace, `Type` is the name of the table.
  const type = text('dependencytype', 'type') ?? '';
  // The target may be followed by a database or by the id of the called component: `bank | cid-v1:…`.
  const target = text('target')?.replace(/\s*\|\s*(?:cid-v1:|roleName:).*/, '');
  const isDependency = target !== undefined || /dependenc/i.test(`${text('type')} ${text('itemtype')}`);
  const isCall = isDependency && !/^InProc\b/i.test(type);
  const isDatabase = isCall && DATABASE_TYPE.test(type);
  const code = text('resultcode');
  const data = isCall ? text('data') : undefined;
  const parent = text('parentid', 'operationparentid');
  const trace = text('operationid')!;
  const failed = row['success'] === false || /^false$/i.test(text('success') ?? '');
  const properties = propertiesOf(firstOf(row, ['properties', 'customdimensions']));
  const span = spanWith({
    trace,
    id: text('id')!,
    parent: parent === trace ? undefined : parent,
    kind: isCall ? 'client' : isDependency ? 'internal' : 'server',
    name: text('name') ?? '',
    start,
    end: start === undefined || duration === undefined ? undefined : start + duration * 1e6,
    process: process(text('approlename', 'cloudrolename') ?? '', text('approleinstance', 'cloudroleinstance')),
    peer: isCall ? target : undefined,
    attributes: flatAttributes(properties, {
      'http.response.status_code': httpStatusOf(code, type, isDatabase),
      'rpc.grpc.status_code': /grpc/i.test(type) && (!failed || code !== '0') ? code : undefined,
      'db.system.name': isDatabase ? type.toLowerCase() : undefined,
      'db.response.status_code': isDatabase && failed ? code : undefined,
      'db.query.text': isDatabase ? data : undefined,
      'messaging.system': isCall && QUEUE_TYPE.test(type) ? type : undefined,
      'url.full': data !== undefined && /^https?:/i.test(data) ? data : undefined,
    }),
    failed,
    message: failed ? failureMessage(properties, code) : undefined,
  });
  const links = linkRecords(properties['_MS.links']).flatMap((link) =>
    linkTo(firstOf(link, ['operation_Id', 'operation_id']), link['id']),
  );
  // The handler of a message is a request without a URL.
  return withLinks(span, links, text('url') === undefined && !HTTP_REQUEST_NAME.test(span.name));
}

/** Returns the result code if it is an HTTP status. Databases and RPC systems have their own codes. */
function httpStatusOf(code: string | undefined, type: string, isDatabase: boolean): number | undefined {
  // Browsers record the code 0 for a request that got no response.
  if (code === '0' && /^(?:Ajax|Fetch)/i.test(type)) return 0;
  return !isDatabase && !/rpc/i.test(type) && /^[1-5]\d\d$/.test(code ?? '') ? Number(code) : undefined;
}

/** Without a response, the result code names the failure, such as `Faulted` or `Canceled`. */
function failureMessage(properties: JsonObject, code: string | undefined): string | undefined {
  return stringOf(firstOf(properties, ['Error', 'Exception'])) ?? (/^\D/.test(code ?? '') ? code : undefined);
}

/** Parses the custom properties, which CSV stores as a JSON string. */
function propertiesOf(value: unknown): JsonObject {
  if (typeof value !== 'string') return asJsonObject(value);
  try {
    return asJsonObject(parseJson(value));
  } catch {
    return {};
  }
}
