/** Groups the streams of a run into one log per node, in time order. */
import { addTo } from '../../../base/structures/collections';
import { formatDuration } from '../../../base/wording/duration';
import { nodeNamesOf, podOf, segmentsOf } from '../../io/joined';
import type { ReadContext } from '../../io/reader';
import { AMBIGUOUS_ZONES, offsetOf } from '../../logs/line-time';
import { completeDates } from './calendar';
import { withoutCopiedLines } from './copied-lines';
import { managedNodesOf, splitLateLines } from './managed-servers';
import type { NamedStream } from './managed-servers';
import { WRITER_GROUP } from '../rules/patterns';
import type { Line, Stream } from './scan';
import type { System } from '../rules/select';
import { changesRole, splitByNode, stepsBack, writerOf } from './shared-logs';
import { MAX_REORDERING_US } from '../tolerances';
import { NO_ORIGIN } from '../rules/wrappers';

export interface NodeLog {
  readonly name: string;
  readonly lines: readonly Line[];
  /** True if the times name their zone. */
  readonly hasZone: boolean;
}

export interface NodeLogs {
  readonly logs: readonly NodeLog[];
  /** Says why the writer or the time of some lines is unknown. No finding would then be reliable. */
  readonly disorder: string | undefined;
  /** How far the zone of the logs is ahead of UTC. Undefined if their times are not times of day. */
  readonly zoneUs: number | undefined;
}

const ADVICE = 'Give each node its own file, oldest line first.';

export function nodeLogsOf(all: readonly Stream[], system: System, context: ReadContext): NodeLogs {
  completeDates(all, context);
  putOldestFirst(all);
  const streams = withoutForeignLines(named(all, context), context);
  const managed = managedNodesOf(streams, system.manager);
  const byName = new Map<string, NamedStream[]>();
  for (const stream of streams) addTo(byName, managed.names.get(stream) ?? stream.name, stream);
  const isOnlyLog = byName.size === 1;
  const found: { readonly name: string; readonly lists: Line[][]; readonly hasZone: boolean }[] = [];
  const hasRoles = ({ lines }: Stream): boolean => lines.some(changesRole);
  const anonymous = streams.find(
    (stream) =>
      stream.origin === NO_ORIGIN &&
      streams.some((other) => other !== stream && other.file === stream.file && hasRoles(other)) &&
      hasRoles(stream),
  );
  let reason =
    (anonymous && unnamedText(anonymous.name)) ?? mixedTimesText(streams.filter(hasRoles)) ?? managed.problem;
  const groups = [...byName].flatMap(([name, group]) =>
    group.some((each) => managed.names.has(each)) ? [[name, group] as const] : byProgram(name, group),
  );
  for (const [name, group] of groups) {
    const hasZone = group.some(({ firstTime }) => firstTime?.zone !== undefined);
    const parts = group.map(({ lines }) => lines);
    const nodes = splitByNode(name, parts, isOnlyLog, system, context);
    if (nodes === undefined) reason ??= unnamedText(name, parts.flat());
    for (const [node, lists] of nodes ?? [[name, parts] as const]) {
      // One step in one of several logs is a clock that was set back.
      const steps = lists.flatMap(stepsBack).length;
      if (steps > (isOnlyLog ? 0 : 1)) reason ??= `The lines of ${node} are not in time order. ${ADVICE}`;
      reason ??= earlyRoleText(node, lists);
      found.push({ name: node, lists: lists.flatMap((lines) => splitLateLines(lines, system.manager)), hasZone });
    }
  }
  const ownLists = withoutCopiedLines(
    found.map(({ lists }) => lists),
    system,
    context,
  );
  const note = reason === undefined ? context.note : undefined;
  const logs = found.map(({ name, hasZone }, n) => ({ name, lines: merged(name, ownLists[n]!, note), hasZone }));
  const zones = new Set(streams.flatMap(({ firstTime }) => firstTime?.zone ?? []));
  for (const [name, assumed] of AMBIGUOUS_ZONES)
    if (zones.has(name) && zones.size > 1)
      context.note(`Several time zones are called ${name}. It is read as ${assumed}.`);
  const [offset = 0, ...otherOffsets] = new Set([...zones].map(offsetOf));
  if (otherOffsets.length > 0) context.note('The logs have different offsets from UTC, so all times are shown in UTC.');
  const isTimeOfDay = streams.some(({ firstTime }) => firstTime?.isTimeOfDay);
  return {
    logs,
    disorder: reason,
    zoneUs: !isTimeOfDay ? undefined : otherOffsets.length > 0 ? 0 : offset,
  };
}

/** If other rules of the user name the writer, the message points to the one that does not. */
function unnamedText(name: string, lines: readonly Line[] = []): string {
  const unnamed = lines.some(writerOf) ? lines.find((line) => changesRole(line) && !writerOf(line)) : undefined;
  const rule = unnamed?.hits![0]!.rule;
  const advice =
    rule === undefined || rule.isBundled
      ? ADVICE
      : `Add the group (?<${WRITER_GROUP}>…) to the pattern at ${rule.file}:${rule.line}, or give each node its own file.`;
  return `Some lines of ${name} do not show which node wrote them. ${advice}`;
}

function mixedTimesText(streams: readonly NamedStream[]): string | undefined {
  const [clock, counter] = [true, false].map((kind) =>
    streams.find(({ firstTime }) => firstTime?.isTimeOfDay === kind),
  );
  return (
    clock &&
    counter &&
    `The log of ${clock.name} has times of day, but that of ${counter.name} counts from a start. Give all logs the same kind of time.`
  );
}

/** Finds a role that ends before it begins, as after the clock was set back. */
function earlyRoleText(name: string, lists: readonly Line[][]): string | undefined {
  for (const lines of lists) {
    let latest = -Infinity;
    for (const line of lines) {
      if (line.resolution === 0 || !changesRole(line)) continue;
      if (line.t < latest - MAX_REORDERING_US)
        return (
          `The time in the log of ${name} steps back by ${formatDuration(latest - line.t)} before line ${line.number}, ` +
          'so a role would end before it begins. Open the lines before and after the step separately.'
        );
      latest = Math.max(latest, line.t);
    }
  }
  return undefined;
}

/** Reverses the streams whose times mostly fall. A stream whose times are all equal follows the others. */
function putOldestFirst(streams: readonly Stream[]): void {
  const trends = streams.map(({ lines }) => {
    let [trend, previous] = [0, NaN];
    for (const { t, resolution } of lines) {
      if (resolution === 0) continue;
      trend += Math.sign(t - previous) || 0;
      previous = t;
    }
    return trend;
  });
  const overall = trends.reduce((sum, trend) => sum + trend, 0);
  for (const [n, { lines }] of streams.entries()) if ((trends[n] || overall) < 0) lines.reverse();
}

/** Names each stream after its host if its file has several, or else after its pod, its file or its host. */
function named(streams: readonly Stream[], { options }: ReadContext): NamedStream[] {
  const paths = streams.map(({ origin, file }) => origin.path ?? file.path);
  const known = [...new Set(paths.filter((path) => path !== undefined))];
  const fileNames = new Map(nodeNamesOf(known).map((name, n) => [known[n], name]));
  const pods = streams.map(({ origin }, n) => (origin.pod === undefined ? podOf(paths[n] ?? '') : undefined) ?? origin);
  const [hosts, namespaces] = [new Map<unknown, Set<string>>(), new Map<unknown, Set<string>>()];
  const add = (sets: typeof hosts, key: unknown, value: string | undefined): void =>
    void (value === undefined || sets.set(key, (sets.get(key) ?? new Set()).add(value)));
  streams.forEach(({ origin }, n) => add(hosts, paths[n], origin.host));
  for (const { pod, namespace } of pods) add(namespaces, pod, namespace);
  const fallback = segmentsOf(options.fileName ?? '').at(-1) || 'log';
  return streams.map((stream, n) => {
    const [{ host }, { namespace, pod, program }] = [stream.origin, pods[n]!];
    const podName = (namespaces.get(pod)?.size ?? 0) > 1 ? `${namespace}/${pod}` : pod;
    const hasManyHosts = (hosts.get(paths[n])?.size ?? 0) > 1;
    const machine = (hasManyHosts ? host : undefined) ?? podName;
    const name = machine ?? fileNames.get(paths[n]) ?? host ?? fallback;
    const location = machine === undefined && paths[n] !== undefined ? segmentsOf(paths[n]) : [name];
    return { ...stream, name, program, location };
  });
}

/** Omits the other programs of a host or a pod, because their lines do not prove that the node is running. */
function withoutForeignLines(streams: readonly NamedStream[], { ignore }: ReadContext): NamedStream[] {
  const matched = new Set(streams.filter(({ lines }) => lines.some(({ hits }) => hits !== undefined)));
  const programs = new Set([...matched].flatMap(({ program }) => program ?? []));
  const withPrefixes = new Set(streams.filter(({ origin }) => origin !== NO_ORIGIN).map(({ file }) => file));
  return streams.filter((stream) => {
    const { origin, file, program, lines } = stream;
    const isForeign =
      origin === NO_ORIGIN && withPrefixes.has(file)
        ? !matched.has(stream)
        : program !== undefined && programs.size > 0 && !programs.has(program);
    if (isForeign) ignore('line', 'of other programs', lines.length);
    return !isForeign;
  });
}

/** Separates the programs of one host or pod, such as a server and its sentinel, if each of them logs a role. */
function byProgram(name: string, streams: readonly NamedStream[]): (readonly [string, readonly NamedStream[]])[] {
  const logsRole = ({ lines }: Stream): boolean =>
    lines.some(({ hits }) => hits?.some(({ rule }) => (rule.role ?? rule.was) !== undefined));
  // Kubernetes numbers the files of a container by its restarts.
  const programOf = ({ program, origin, file }: NamedStream): string =>
    program ??
    segmentsOf(origin.path ?? file.path ?? '')
      .at(-1)!
      .replace(/^(?:\d+|std(?:out|err))$/, '');
  if (streams.length < 2 || new Set(streams.filter(logsRole).map(programOf)).size < 2) return [[name, streams]];
  const programs = new Map<string, NamedStream[]>();
  for (const stream of streams) addTo(programs, `${name}/${programOf(stream) || 'output'}`, stream);
  return [...programs];
}

/** Merges the lists of a node by time. Each line first gets at least the time of the line before it. */
function merged(name: string, lists: readonly Line[][], note: ReadContext['note'] | undefined): Line[] {
  const firstTime = (lines: readonly Line[]): number | undefined => lines.find(({ resolution }) => resolution > 0)?.t;
  const start = lists.reduce((min, lines) => Math.min(min, firstTime(lines) ?? Infinity), Infinity);
  let maxStepBack = 0;
  for (const lines of lists) {
    let latest = firstTime(lines) ?? (start === Infinity ? NaN : start);
    for (const line of lines) {
      if (line.t < latest) maxStepBack = Math.max(maxStepBack, latest - line.t);
      line.t = latest = line.t > latest ? line.t : latest;
    }
  }
  if (maxStepBack > MAX_REORDERING_US)
    note?.(
      `The time in the log of ${name} steps back by ${formatDuration(maxStepBack)}. These lines keep the earlier time.`,
    );
  if (lists.length === 1) return lists[0]!;
  return start < Infinity ? lists.flat().sort((a, b) => a.t - b.t) : lists.flat();
}
