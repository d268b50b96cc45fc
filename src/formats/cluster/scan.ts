/** Reads the time of each line and applies the rules to it. */
import { segmentsOf } from '../files/joined';
import type { ReadContext } from '../io/reader';
import { createTimeReader, numericTime } from '../logs/line-time';
import type { LineTime } from '../logs/line-time';
import { logLines } from '../logs/log-lines';
import type { LogFile } from '../logs/log-lines';
import { literalFilter } from './expression';
import type { Groups } from './expression';
import { INDEX_VARIABLE } from './patterns';
import type { ActiveRule, System } from './select';

export interface Hit {
  readonly rule: ActiveRule;
  readonly groups: Groups;
}

export interface Line {
  readonly file: LogFile;
  /** 1-based line number in the file. */
  readonly number: number;
  readonly text: string;
  /** Microseconds by the node's clock. A line without a time has that of the line before it. */
  t: number;
  /** The unit of the last digit of the time, or 0 if the line has no time. */
  resolution: number;
  readonly timeEnd: number;
  readonly hits: readonly Hit[] | undefined;
}

/** The lines that one program wrote to one file, in order. */
export interface Stream {
  /** The name of the file, container or pod. Undefined for a single file. */
  readonly source: string | undefined;
  /** The host of syslog lines. */
  readonly host: string | undefined;
  /** The program of syslog lines, the container in a pod, or the file in a node's folder. */
  readonly program: string;
  readonly file: LogFile;
  readonly lines: Line[];
  /** The zone of the times. Undefined for local times. */
  zone: string | undefined;
}

const SYSLOG = /^([A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d\S*|\d{4}-\d\d-\d\dT\S+) ([\w.-]+) ([\w./@-]+)\[\d+\]: ?/;
/** Docker's own log files wrap each line in JSON. */
const DOCKER_JSON = /^\{"log":("(?:[^"\\]|\\.)*"),"stream":"\w+",.*"time":"([^"]+)"\}$/;
const SLICE_LINES = 2000;
const SLICE_STEPS = 300_000;
/** A rule is disabled after this many lines on which its expression reached the matcher's limit. */
const MAX_ABANDONED = 20;

interface OpenStream extends Stream {
  readonly readTime: ReturnType<typeof createTimeReader>;
  /** The times of the syslog prefixes. They are used if the program logs none itself. */
  readonly syslogTimes: (LineTime | undefined)[];
}

export function* scanLines(files: readonly LogFile[], system: System, context: ReadContext): Generator<void, Stream[]> {
  const filter = literalFilter(system.rules.map(({ expression }) => expression));
  const streams: OpenStream[] = [];
  const readOuterTime = createTimeReader();
  let work = 0;
  for (const file of files) {
    const open = new Map<string, OpenStream>();
    const stem = segmentsOf(file.path ?? '').at(-1)!;
    const streamOf = (name: string | undefined, host: string | undefined, tag: string | undefined): OpenStream => {
      const key = host === undefined ? (name ?? '') : `${name} ${host} ${tag}`;
      let stream = open.get(key);
      if (stream === undefined) {
        const [source, container] = name?.split('/') ?? [];
        const program = tag ?? container ?? stem;
        stream = {
          source,
          host,
          program,
          file,
          lines: [],
          zone: undefined,
          readTime: createTimeReader(),
          syslogTimes: [],
        };
        streams.push(stream);
        open.set(key, stream);
      }
      return stream;
    };
    for (const output of logLines([file])) {
      const syslog = SYSLOG.exec(output.text);
      const { text, time: runtimeTime = output.time } = unwrapped(output.text.slice(syslog?.[0].length));
      const stream = streamOf(output.source?.name, syslog?.[2], syslog?.[3]);
      const ownTime = timeOf(text, stream, system);
      // The runtime's time is on every line of a container, and has a date and a zone.
      const time = runtimeTime === undefined ? ownTime : readOuterTime(runtimeTime);
      if (syslog !== null) stream.syslogTimes.push(readOuterTime(syslog[1]!));
      stream.zone ??= time?.zone;
      const hits: Hit[] = [];
      for (const rule of system.rules.length > 0 && filter.test(text) ? system.rules : []) {
        // A user's rule overrides the bundled rules for its lines.
        if (rule.isBundled && hits[0]?.rule.isBundled === false) break;
        work += applyRule(rule, text, hits);
        if (work < SLICE_STEPS) continue;
        work = 0;
        yield;
      }
      stream.lines.push({
        file,
        number: output.number - file.offset,
        text,
        t: time?.us ?? NaN,
        resolution: time?.resolution ?? 0,
        timeEnd: ownTime?.end ?? 0,
        hits: hits.length === 0 ? undefined : hits.slice(),
      });
      if ((work += SLICE_STEPS / SLICE_LINES) < SLICE_STEPS) continue;
      work = 0;
      yield;
    }
    if (open.size === 0 && file.source !== undefined) streamOf(file.source.name, undefined, undefined);
  }
  for (const stream of streams) useSyslogTimes(stream);
  for (const { file, line, expression } of system.rules)
    if (expression.abandoned > 0)
      context.hole(
        `The expression at ${file}:${line} is too slow for some lines, so they are not matched. Simplify it.`,
      );
  return streams;
}

/** Adds the hits of a rule, and returns the number of matcher steps. */
function applyRule(rule: ActiveRule, text: string, hits: Hit[]): number {
  const { expression, eachExpression: each } = rule;
  if (expression.abandoned + (each?.abandoned ?? 0) >= MAX_ABANDONED) return 0;
  const stepsBefore = expression.steps + (each?.steps ?? 0);
  const groups = expression.first(text);
  if (groups !== undefined) {
    rule.lines++;
    if (each === undefined) hits.push({ rule, groups });
    for (const [n, item] of each?.all(text).entries() ?? [])
      hits.push({ rule, groups: { ...groups, ...item, [INDEX_VARIABLE]: String(n) } });
  }
  return expression.steps + (each?.steps ?? 0) - stepsBefore;
}

function unwrapped(line: string): { readonly text: string; readonly time?: string } {
  const match = line.startsWith('{"log":') ? DOCKER_JSON.exec(line) : null;
  if (match === null) return { text: line };
  try {
    return { text: (JSON.parse(match[1]!) as string).trimEnd(), time: match[2]! };
  } catch {
    return { text: line };
  }
}

function timeOf(text: string, { readTime }: OpenStream, { time: expression }: System): LineTime | undefined {
  if (expression === undefined) return readTime(text);
  const time = expression.abandoned < MAX_ABANDONED ? expression.first(text)?.['time'] : undefined;
  if (time === undefined) return undefined;
  const parsed = /^\d+(?:\.\d+)?$/.test(time) ? numericTime(time) : readTime(time);
  return parsed && { ...parsed, end: 0 };
}

function useSyslogTimes(stream: OpenStream): void {
  const { lines, syslogTimes } = stream;
  if (syslogTimes.length === 0 || lines.filter(({ resolution }) => resolution > 0).length * 2 > lines.length) return;
  stream.zone = syslogTimes[0]?.zone;
  lines.forEach((line, n) => {
    line.t = syslogTimes[n]?.us ?? NaN;
    line.resolution = syslogTimes[n]?.resolution ?? 0;
  });
}
