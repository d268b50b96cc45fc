/** Removes what an export adds to each line of a program: the prefix of grep, stern or syslog, or a JSON envelope. */
import { decodeUtf8 } from '../../../base/files/utf8';
import { cleanLine, hasComposePrefixes, isLevel, splitContainerPrefix, splitLines } from '../../io/line-prefix';
import { firstItems } from '../../logs/log-lines';

/** What the wrappers of a line say about its writer. */
export interface Origin {
  /** The file name that grep prints. */
  readonly path?: string | undefined;
  readonly namespace?: string | undefined;
  /** The pod, or the container of Docker Compose. */
  readonly pod?: string | undefined;
  /** The host in syslog or the journal. */
  readonly host?: string | undefined;
  /** The program in syslog or the journal, or the container in a pod. */
  readonly program?: string | undefined;
}

export interface Output {
  /** Lines with equal origins share one object. */
  readonly origin: Origin;
  /** The line as the program printed it. */
  readonly text: string;
  /** The time of the container runtime or, with a `host`, of syslog or the journal. */
  readonly time: string | undefined;
}

export type Unwrap = (line: string) => Output;

const SAMPLE_LINES = 200;
export const NO_ORIGIN: Origin = {};
/**
 * The file name that grep prints. It has the extension of a log, or a folder and no extension. A context line has `-`
 * instead of `:`.
 */
const GREP = new RegExp(
  String.raw`^(?:([^\s:"[{]+?\.(?:log|txt|out|err|jsonl?)` +
    String.raw`(?:\.\d{4}-[\dT-]+(?=[:.])|\.\d{8}-\d{6}|[.-]\d{8}|\.\d{1,3})?(?:\.gz|\.zst)?)[:-]` +
    String.raw`|([^\s:"[{]*/[A-Za-z][\w-]*(?:\.\d+)?):)`,
);
const LINE_NUMBER = /^(\d+)[:-]/;
const POD_NAME = String.raw`([a-z][a-z\d.-]*)`;
/** stern prints `pod container `, after the namespace if it follows several. */
const STERN = [
  new RegExp(`^()${POD_NAME} ${POD_NAME}(?: |$)`),
  new RegExp(`^${POD_NAME} ${POD_NAME} ${POD_NAME}(?: |$)`),
];
/** The start of a log record: JSON, logfmt or a prefix that has a time of day. */
const RECORD = /^(?:\{|\w+=|(?![a-z]).{0,40}\d:\d\d:\d\d)/;
const SYSLOG = /^([A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d\S*|\d{4}-\d\d-\d\dT\S+) ([\w.-]+) ([\w./@-]+)\[\d+\]: ?/;
/** Docker's own log files wrap each line in JSON. */
const DOCKER_JSON = /^\{"log":"(?:[^"\\]|\\.)*","stream":"\w+",.*"time":"[^"]+"\}$/;
const JOURNAL_TIME = '__REALTIME_TIMESTAMP';

/** Returns the function that unwraps the lines of a file, given the start of the file. */
export function createUnwrap(head: string): Unwrap {
  const sample = firstItems(splitLines(head), SAMPLE_LINES)
    .map(cleanLine)
    .filter((line) => line.trim() !== '' && line !== '--');
  const grep = grepPrefixOf(sample);
  const inner = sample.map((line) => grep?.(line)?.rest ?? line);
  const hasCompose = hasComposePrefixes(inner.join('\n'));
  const stern = STERN.find((prefix) => hasSternPrefixes(inner, prefix));
  const isJournal = inner.some((line) => line.includes(`"${JOURNAL_TIME}"`));
  const origins = new Map<string, Origin>();
  const shared = (origin: Origin): Origin => {
    const key = `${origin.path} ${origin.namespace} ${origin.pod} ${origin.host} ${origin.program}`;
    return origins.get(key) ?? origins.set(key, origin).get(key)!;
  };

  return (raw) => {
    const line = cleanLine(raw);
    const file = grep?.(line);
    const prefix = stern?.exec(file?.rest ?? line);
    const output = splitContainerPrefix((file?.rest ?? line).slice(prefix?.[0].length), hasCompose);
    const { host, program, time, text } = (isJournal ? journalEntry(output.text) : undefined) ?? envelope(output.text);
    const pod = prefix?.[2] ?? output.source;
    const origin =
      (file ?? pod ?? host) === undefined
        ? NO_ORIGIN
        : shared({
            path: file?.path,
            namespace: prefix?.[1] || undefined,
            pod,
            host,
            program: program ?? prefix?.[3] ?? output.container,
          });
    return { origin, text, time: time ?? output.time };
  };
}

type GrepPrefix = (line: string) => { readonly path: string; readonly rest: string } | undefined;

function grepPrefixOf(sample: readonly string[]): GrepPrefix | undefined {
  const split: GrepPrefix = (line) => {
    const match = GREP.exec(line);
    return match === null ? undefined : { path: match[1] ?? match[2]!, rest: line.slice(match[0].length) };
  };
  const lines = sample.flatMap((line) => split(line) ?? []);
  if (lines.length * 2 <= sample.length) return undefined;
  // Unlike a process id or an hour, the line number of `grep -n` increases with each line of a file.
  const numbers = lines.map(({ rest }) => Number(LINE_NUMBER.exec(rest)?.[1]));
  const isNumbered = lines.every(({ path }, n) => numbers[n]! > (path === lines[n - 1]?.path ? numbers[n - 1]! : 0));
  if (!isNumbered || new Set(lines.map(({ path }) => path)).size === lines.length) return split;
  return (line) => {
    const found = split(line);
    return found && { path: found.path, rest: found.rest.replace(LINE_NUMBER, '') };
  };
}

/** Two words can also begin a sentence, so most lines must continue with a log record. */
function hasSternPrefixes(sample: readonly string[], prefix: RegExp): boolean {
  const records = sample.filter((line) => {
    const match = prefix.exec(line);
    return match !== null && !match.slice(2).some(isLevel) && RECORD.test(line.slice(match[0].length));
  });
  return records.length * 3 > sample.length;
}

interface Envelope {
  readonly host?: string;
  readonly program?: string;
  readonly time?: string;
  readonly text: string;
}

function envelope(line: string): Envelope {
  if (DOCKER_JSON.test(line)) {
    const { log, time } = parsedObject(line);
    if (typeof log === 'string') return { text: cleanLine(log.trimEnd()), time: String(time) };
  }
  const syslog = SYSLOG.exec(line);
  if (syslog === null) return { text: line };
  return { time: syslog[1]!, host: syslog[2]!, program: syslog[3]!, text: line.slice(syslog[0].length) };
}

/** Reads a line of `journalctl -o json`. A message with control characters is a list of bytes. */
function journalEntry(line: string): Envelope | undefined {
  const entry = parsedObject(line);
  const message = entry['MESSAGE'];
  const text = Array.isArray(message) ? decodeUtf8(Uint8Array.from(message as number[])) : message;
  if (typeof text !== 'string') return undefined;
  const unit = entry['CONTAINER_NAME'] ?? entry['_SYSTEMD_UNIT'] ?? entry['SYSLOG_IDENTIFIER'] ?? entry['_COMM'];
  return {
    host: typeof entry['_HOSTNAME'] === 'string' ? entry['_HOSTNAME'] : 'localhost',
    program: typeof unit === 'string' ? unit.replace(/\.service$/, '') : '',
    time: String(entry[JOURNAL_TIME]),
    text: cleanLine(text.replaceAll('\n', ' ').trimEnd()),
  };
}

function parsedObject(line: string): { readonly [key: string]: unknown } {
  try {
    return line[0] === '{' ? (JSON.parse(line) as { readonly [key: string]: unknown }) : {};
  } catch {
    return {};
  }
}
