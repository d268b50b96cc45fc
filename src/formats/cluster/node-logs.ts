/** Groups the streams of a run into one log per node, in time order. */
import { addTo } from '../../base/collections';
import { formatDuration } from '../../trace/explanation/duration';
import { segmentsOf } from '../files/joined';
import type { ReadContext } from '../io/reader';
import { AMBIGUOUS_ZONES } from '../logs/line-time';
import { namesIn } from '../logs/writers';
import { WRITER_GROUP } from './patterns';
import type { Line, Stream } from './scan';

export interface NodeLog {
  readonly name: string;
  readonly lines: readonly Line[];
  /** True if the times name their zone. */
  readonly hasZone: boolean;
}

/** Threads log slightly out of order. A larger step back in time is reported. */
const MAX_REORDERING_US = 5_000_000;

export function nodeLogsOf(all: readonly Stream[], context: ReadContext): NodeLog[] {
  const streams = withoutForeignLines(all, context);
  const hosts = new Map<object, Set<string>>();
  for (const { file, host } of streams)
    if (host !== undefined) hosts.set(file, (hosts.get(file) ?? new Set()).add(host));
  const fileName = segmentsOf(context.options.fileName ?? '').at(-1) || 'log';
  const byName = new Map<string, Stream[]>();
  for (const stream of streams) {
    const { source, host, file } = stream;
    const hasManyHosts = (hosts.get(file)?.size ?? 0) > 1;
    addTo(byName, (hasManyHosts ? host : undefined) ?? source ?? host ?? fileName, stream);
  }
  const logs = [...byName]
    .flatMap(([name, group]) => byProgram(name, group))
    .flatMap(([name, group]) => byWriter(merged(name, group, context), byName.size === 1, context));
  for (const [zone, assumed] of AMBIGUOUS_ZONES) {
    const zones = new Set(streams.flatMap((stream) => stream.zone ?? []));
    if (zones.has(zone) && zones.size > 1)
      context.note(`Several time zones are called ${zone}. It is read as ${assumed}.`);
  }
  return logs;
}

function hasHits({ lines }: Stream): boolean {
  return lines.some(({ hits }) => hits !== undefined);
}

/** Omits the other programs in a syslog file, because their lines do not prove that the node is running. */
function withoutForeignLines(streams: readonly Stream[], { ignore }: ReadContext): Stream[] {
  const matched = streams.filter(hasHits);
  const programs = new Set(matched.filter(({ host }) => host !== undefined).map(({ program }) => program));
  const withPrefixes = new Set(
    streams
      .filter(({ host, source, file }) => host !== undefined || source !== file.source?.name)
      .map(({ file }) => file),
  );
  return streams.filter((stream) => {
    const { host, source, file, program, lines } = stream;
    const hasNoPrefix = host === undefined && source === file.source?.name && withPrefixes.has(file);
    const isForeign = hasNoPrefix
      ? !matched.includes(stream)
      : host !== undefined && programs.size > 0 && !programs.has(program);
    if (isForeign) ignore('line', 'of other programs', lines.length);
    return !isForeign;
  });
}

/** Separates the programs of one host or pod, such as a server and its sentinel, if each of them logs a role. */
function byProgram(name: string, streams: readonly Stream[]): (readonly [string, readonly Stream[]])[] {
  const logsRole = ({ lines }: Stream): boolean =>
    lines.some(({ hits }) => hits?.some(({ rule }) => (rule.role ?? rule.was) !== undefined));
  // Kubernetes numbers the files of a container by its restarts.
  const programOf = ({ program }: Stream): string => (/^(?:\d+|std(?:out|err))$/.test(program) ? '' : program);
  if (new Set(streams.filter(logsRole).map(programOf)).size < 2) return [[name, streams]];
  const programs = new Map<string, Stream[]>();
  for (const stream of streams) addTo(programs, `${name}/${stream.program}`, stream);
  return [...programs];
}

function merged(name: string, streams: readonly Stream[], { note }: ReadContext): NodeLog {
  const firstTime = ({ lines }: Stream): number | undefined => lines.find(({ resolution }) => resolution > 0)?.t;
  const start = Math.min(...streams.map((stream) => firstTime(stream) ?? Infinity));
  let maxStepBack = 0;
  for (const stream of streams) {
    let latest = firstTime(stream) ?? (start === Infinity ? NaN : start);
    for (const line of stream.lines) {
      if (line.t < latest) maxStepBack = Math.max(maxStepBack, latest - line.t);
      line.t = latest = line.t > latest ? line.t : latest;
    }
  }
  if (maxStepBack > MAX_REORDERING_US)
    note(
      `The time in the log of ${name} steps back by ${formatDuration(maxStepBack)}. These lines keep the earlier time.`,
    );
  const lines = streams.length === 1 ? streams[0]!.lines : streams.flatMap((stream) => stream.lines);
  if (streams.length > 1 && start < Infinity) lines.sort((a, b) => a.t - b.t);
  return { name, lines, hasZone: streams.some(({ zone }) => zone !== undefined) };
}

export function writerOf({ hits }: Line): string | undefined {
  return hits?.find(({ groups }) => groups[WRITER_GROUP])?.groups[WRITER_GROUP];
}

/**
 * Splits a log that several nodes write to. Writers that follow each other are one node with a new id, unless the log
 * is the only one.
 */
function byWriter(log: NodeLog, isOnlyLog: boolean, { ignore }: ReadContext): NodeLog[] {
  const writers = new Map<string, Line[]>();
  let turns = 0;
  let current: string | undefined;
  for (const line of log.lines) {
    const writer = writerOf(line);
    if (writer === undefined || writer === current) continue;
    writers.set((current = writer), []);
    turns++;
  }
  const isInterleaved = turns > writers.size;
  if (!isInterleaved && !(isOnlyLog && writers.size > 1)) return [log];
  current = isInterleaved ? undefined : writers.keys().next().value;
  for (const line of log.lines) {
    const named =
      writerOf(line) ??
      (isInterleaved ? namesIn(line.text.slice(line.timeEnd, 200)).find((name) => writers.has(name)) : current);
    if (!isInterleaved) current = named;
    if (named === undefined) ignore('line', 'without the name of a node');
    else writers.get(named)!.push(line);
  }
  return [...writers].map(([name, lines]) => ({ ...log, name, lines }));
}
