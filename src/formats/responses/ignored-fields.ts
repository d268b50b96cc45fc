/** Notices that the records of a file have a status, attributes or a process under a key that their reader ignores. */
import { countText } from '../../base/wording/count';
import type { Span } from '../../spans/span';
import { asJsonObject } from '../plain';
import type { JsonObject } from '../plain';

export interface IgnoredFields {
  /** Counts a record, and returns the span that the reader has made of it. */
  count<Converted extends Span>(record: JsonObject, span: Converted): Converted;
  /** Reports the fields that most records have, or else the failures that were ignored. */
  report(hole: (text: string) => void): void;
}

const DETAIL_KEYS = ['status', 'statusCode', 'status_code', 'attributes', 'tags'];
/** These keys often repeat the name of the service, so they count only for a span that has none. */
const PROCESS_KEYS = ['resource', 'process', 'processID', 'localEndpoint', 'service', 'serviceName', 'service_name'];
/** Beyond the first records, one in `STRIDE` is counted for all. A prime avoids the period of equal traces. */
const [COUNTED_RECORDS, STRIDE] = [1000, 61];

/** `name` is that of the format. `knownKeys` are those that its reader reads, or omits by design. */
export function createIgnoredFields(name: string, knownKeys: readonly string[] = []): IgnoredFields {
  const counts = new Map(
    [...DETAIL_KEYS, ...PROCESS_KEYS].flatMap((key) => (knownKeys.includes(key) ? [] : [[key, 0]])),
  );
  let [records, failures] = [0, 0];
  return {
    count(record, span) {
      if (!span.failed && statesFailure(record)) failures++;
      const isSampled = ++records > COUNTED_RECORDS;
      if (isSampled && (records - COUNTED_RECORDS) % STRIDE !== 0) return span;
      for (const [key, count] of counts)
        if (hasContent(record[key]) && (span.process.service === '' || DETAIL_KEYS.includes(key)))
          counts.set(key, count + (isSampled ? STRIDE : 1));
      return span;
    },
    report(hole) {
      const keys = [...counts].flatMap(([key, count]) => (count * 2 > records ? `“${key}”` : []));
      const fields = `${keys.length === 1 ? 'field' : 'fields'} ${keys.join(', ')}`;
      if (keys.length > 0)
        hole(
          `Most records have the ${fields}, which the reader for ${name} ignores, so failures or details may be missing.`,
        );
      else if (failures > 0)
        hole(
          `The reader for ${name} ignores the failure in the “error” or “status” of ${countText(failures, 'record')}.`,
        );
    },
  };
}

/** A failure is rare, so one record counts. The code 2 is the error status of OpenTelemetry. */
function statesFailure({ error, status }: JsonObject): boolean {
  return (typeof error === 'string' && /\p{L}/u.test(error) && error !== 'false') || asJsonObject(status)['code'] === 2;
}

function hasContent(value: unknown): boolean {
  if (value === undefined || value === null || value === '') return false;
  return typeof value !== 'object' || Object.keys(value).length > 0;
}
