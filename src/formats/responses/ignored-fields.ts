/** Notices that the records of a file have a status, attributes or a process under a key that their reader ignores. */
import type { Span } from '../../spans/span';
import type { JsonObject } from '../plain';

export interface IgnoredFields {
  /** Counts a record, and returns the span that the reader has made of it. */
  count<Converted extends Span>(record: JsonObject, span: Converted): Converted;
  /** Reports the fields that most records have. */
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
  let records = 0;
  return {
    count(record, span) {
      const isSampled = ++records > COUNTED_RECORDS;
      if (isSampled && (records - COUNTED_RECORDS) % STRIDE !== 0) return span;
      for (const [key, count] of counts)
        if (hasContent(record[key]) && (span.process.service === '' || DETAIL_KEYS.includes(key)))
          counts.set(key, count + (isSampled ? STRIDE : 1));
      return span;
    },
    report(hole) {
      const keys = [...counts].flatMap(([key, count]) => (count * 2 > records ? `“${key}”` : []));
      if (keys.length === 0) return;
      const fields = `${keys.length === 1 ? 'field' : 'fields'} ${keys.join(', ')}`;
      hole(
        `Most records have the ${fields}, which the reader for ${name} ignores, so failures or details may be missing.`,
      );
    },
  };
}

function hasContent(value: unknown): boolean {
  if (value === undefined || value === null || value === '') return false;
  return typeof value !== 'object' || Object.keys(value).length > 0;
}
