/** The OpenTelemetry trace formats: JSON, as one document or one per line, and protobuf. */
import type { Format, FileHead } from '../format';
import { asJsonObject } from '../plain';
import type { JsonObject } from '../plain';
import { bytesInput } from '../io/reader';
import type { ReadContext } from '../io/reader';
import { withDecompression } from '../io/with-decoding';
import { resolveParents } from '../responses/parents';
import { partialNote } from '../responses/partial';
import { createResponseReader } from '../responses/reader';
import type { Records } from '../responses/reader';
import { quoted } from '../responses/server-errors';
import { createSpansReader } from '../spans/read';
import { createOrigin } from '../../spans/span';
import type { Origin, Span } from '../../spans/span';
import { RESOURCE_LOGS_KEYS, isResourceSpans, otlpReviver, otlpLogs, otlpSpans, resourcesOf } from './json';
import { writeOtlp } from './write';
import {
  endsInFirstResource,
  endsInsideFrame,
  isDecodeError,
  looksLikeProtobuf,
  splitFramedMessages,
  partialTraceMessage,
  spansInProtobuf,
} from './protobuf';

export const otlp: Format = {
  id: 'otlp',
  title: 'OpenTelemetry trace',
  extensions: ['json', 'jsonl'],
  hasSpans: true,
  read(options) {
    const origin = createOrigin();
    let documents: readonly unknown[] = [];
    return createResponseReader(
      {
        id: 'otlp',
        name: 'OTLP',
        spansOf: (values, records) => spansInJson((documents = documentsIn(values, records)), origin, records),
        revive: otlpReviver(origin),
        logsOf: () => documents.flatMap((value) => [...otlpLogs(value, origin)]),
      },
      options,
    );
  },
  write: writeOtlp,
  detect: ({ values }) => (values.some((value) => resourcesOf(value) !== undefined) ? 1 : 0),
  isDocument: (object) => (resourcesOf(object) ?? [object]).some(isResourceSpans),
  refuse: otherSignals,
};

export const otlpProtobuf: Format = {
  id: 'otlp-protobuf',
  title: 'OpenTelemetry trace in protobuf',
  extensions: ['pb', 'bin'],
  hasSpans: true,
  read: (options) =>
    withDecompression(
      createSpansReader('otlp', options, bytesInput(), (bytes, context) =>
        resolveParents(spansInBytes(bytes, context)),
      ),
    ),
  detect: ({ bytes }) => (looksLikeProtobuf(bytes) ? 1 : 0),
  refuse: ({ bytes }) =>
    endsInFirstResource(bytes)
      ? 'the file starts like OTLP in protobuf, but is truncated before its first span'
      : undefined,
};

function documentsIn(values: readonly unknown[], { unwrap }: Records): readonly unknown[] {
  const isDocument = (object: JsonObject): boolean =>
    hasSpans(object) || hasMetrics(object) || resourcesOf(object, RESOURCE_LOGS_KEYS) !== undefined;
  // JSON lines may have been collected into one array.
  return values.flat().flatMap((value) => unwrap(value, isDocument));
}

function hasSpans(value: unknown): boolean {
  return resourcesOf(value) !== undefined || isResourceSpans(value);
}

function hasMetrics(value: unknown): boolean {
  const { resourceMetrics, resource_metrics: snakeCaseMetrics } = asJsonObject(value);
  return (resourceMetrics ?? snakeCaseMetrics) !== undefined;
}

function* spansInJson(documents: readonly unknown[], origin: Origin, records: Records): Generator<Span> {
  for (const [index, value] of documents.entries()) {
    if (hasSpans(value)) yield* otlpSpans(value, origin, records.isComplete, records.skipSpan);
    else if (hasMetrics(value)) records.ignore('record', 'with metrics');
    else if (resourcesOf(value, RESOURCE_LOGS_KEYS) === undefined) records.skipRecord(value, index);
  }
}

function* spansInBytes(bytes: Uint8Array, { hole, recordedHole }: ReadContext): Generator<Span> {
  const origin = createOrigin();
  let count = 0;
  try {
    for (const message of splitFramedMessages(bytes)) {
      for (const span of spansInProtobuf(message, origin)) {
        count++;
        yield span;
      }
      const partial = partialTraceMessage(message);
      if (partial === '') hole(partialNote('PARTIAL'));
      else if (partial !== undefined) recordedHole(partialNote(quoted(partial)));
    }
    if (endsInsideFrame(bytes)) hole(`The file is truncated after span ${count}.`);
  } catch (error) {
    if (!isDecodeError(error)) throw error;
    hole(`The file is truncated or damaged after span ${count}.`);
  }
}

/** Explains a file with metrics or logs, which has the same structure as a trace file. */
function otherSignals({ values }: FileHead): string | undefined {
  const first = asJsonObject(values[0]);
  const signal =
    first['resourceMetrics'] !== undefined ? 'metrics' : first['resourceLogs'] !== undefined ? 'logs' : undefined;
  return signal && `these are ${signal} (OpenTelemetry), not traces; a diagram needs spans`;
}
