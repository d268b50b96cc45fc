/** Registry of all trace formats, used by the command line and the editor. */
import type { Format } from './format';
import { detectAmong } from './detect';
import { createFilesFormat } from './files/files';
import type { LogPatterns } from './cluster/rules/patterns';
import { clusterLog, matchesPatterns } from './cluster/read';
import { chrome } from './events/chrome';
import { otelConsole } from './console/console';
import { otelObjects } from './console/json-objects';
import { har } from './vendors/har';
import { headOf } from './io/sniff';
import { jepsen, jsonHistory } from './histories/jepsen';
import { maelstrom } from './histories/maelstrom';
import type { FileHead } from './format';
import { jaeger } from './vendors/jaeger';
import { writeJson } from './json-write';
import { createJsonlReader, looksLikeJsonl } from './jsonl/read';
import { writeJsonl } from './jsonl/write';
import { writeMermaid } from './mermaid/write';
import { itf } from './model-checkers/itf';
import { p } from './model-checkers/p';
import { raftTrace } from './model-checkers/raft-ndjson';
import { tlc } from './model-checkers/tlc';
import { MERMAID_MARKER, looksLikeMermaid, plantuml, readMermaid } from './sequences/read';
import { otlp, otlpProtobuf } from './otlp/otlp';
import { fieldLog, jsonLog } from './logs/field-log';
import { etcdTranscript } from './logs/etcd-transcript';
import { textLog } from './logs/text-log';
import { withDecoding } from './io/with-decoding';
import { createShivizReader, looksLikeShiviz } from './shiviz/read';
import { writeSvg } from './svg/write';
import { writeText } from './text-write';
import { tshark } from './events/tshark';
import { appInsights, appInsightsCsv } from './vendors/app-insights';
import { datadog } from './vendors/datadog';
import { elastic } from './vendors/elastic';
import { google } from './vendors/google';
import { sentry } from './vendors/sentry';
import { skywalking } from './vendors/skywalking';
import { spanRowsCsv } from './rows/csv-rows';
import { spanRows } from './rows/rows';
import { xray } from './vendors/xray';
import { explainUnknownFormat } from './unknown';
import type { UnknownFormatReason } from './unknown';
import { zipkin } from './vendors/zipkin';

export const FORMATS: readonly Format[] = [
  {
    id: 'jsonl',
    title: 'Faultline trace',
    extensions: ['trace.jsonl', 'jsonl'],
    read: (options) => withDecoding(createJsonlReader(options)),
    write: writeJsonl,
    detect: ({ text }) => looksLikeJsonl(text),
  },
  {
    id: 'shiviz',
    title: 'Log with vector clocks (ShiViz)',
    extensions: ['log', 'txt'],
    read: (options) => withDecoding(createShivizReader(options)),
    detect: ({ text }, best) => looksLikeShiviz(text, best),
    isGuess: true,
  },
  otlp,
  otlpProtobuf,
  otelConsole,
  jaeger,
  zipkin,
  otelObjects,
  har,
  chrome,
  tshark,
  datadog,
  xray,
  elastic,
  appInsights,
  appInsightsCsv,
  sentry,
  google,
  skywalking,
  spanRows,
  spanRowsCsv,
  jepsen,
  jsonHistory,
  maelstrom,
  raftTrace,
  p,
  tlc,
  itf,
  plantuml,
  jsonLog,
  fieldLog,
  etcdTranscript,
  clusterLog,
  textLog,
  createFilesFormat({ detect: detectJoinedFile, explain: explainNoFormat, byId: formatById }),
  { id: 'json', title: 'JSON document', extensions: ['json'], write: writeJson },
  {
    id: 'mermaid',
    title: 'Mermaid sequence diagram',
    extensions: ['mmd'],
    read: readMermaid,
    draw: writeMermaid,
    detect: looksLikeMermaid,
    marker: MERMAID_MARKER,
  },
  { id: 'svg', title: 'Space-time diagram', extensions: ['svg'], draw: writeSvg },
  { id: 'text', title: 'Transcript', extensions: ['txt'], write: writeText },
];

export function formatById(id: string): Format | undefined {
  return FORMATS.find((format) => format.id === id);
}

/** Returns the format implied by a compound extension such as `.trace.jsonl`. A plain `.jsonl` is ambiguous. */
export function formatByFileName(path: string): Format | undefined {
  return FORMATS.find(
    ({ read, extensions }) =>
      read && extensions.some((extension) => extension.includes('.') && path.endsWith(`.${extension}`)),
  );
}

/** Explains why no format was detected. */
export function explainNoFormat(head: FileHead): UnknownFormatReason {
  return explainUnknownFormat(head, FORMATS);
}

/**
 * Returns the most likely format of a file, judged by its head, or undefined if none matches. `patterns` are the user's
 * pattern files.
 */
export function detectFormat(
  file: string | Uint8Array | FileHead,
  patterns?: readonly LogPatterns[],
): Format | undefined {
  const head = typeof file === 'string' || file instanceof Uint8Array ? headOf(file) : file;
  return detectAmong(FORMATS, head, (sample) => (matchesPatterns(sample, patterns) ? clusterLog : undefined));
}

/** Like `detectFormat`, but tries no patterns on the longer head, because their reader tries them on all of each log. */
function detectJoinedFile(head: FileHead, patterns: readonly LogPatterns[]): Format | undefined {
  return detectAmong(FORMATS, head, (sample) =>
    sample === head && matchesPatterns(head, patterns) ? clusterLog : undefined,
  );
}
