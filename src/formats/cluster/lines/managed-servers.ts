/**
 * Joins the log of a manager with that of its server. A manager such as Patroni logs the role of its server, so two
 * separate logs would look like two leaders.
 */
import { addTo } from '../../../base/structures/collections';
import { nodeNamesOf } from '../../io/joined';
import type { Line, Stream } from './scan';
import type { Manager } from '../rules/select';
import { changesRole, isStart, spanOf, writerOf } from './shared-logs';
import { SAME_EVENT_US } from '../tolerances';

export interface NamedStream extends Stream {
  readonly name: string;
  /** The program in syslog or the journal, or the container in a pod. */
  readonly program: string | undefined;
  /** What the name is taken from: the segments of the path, or else the host or the pod. */
  readonly location: readonly string[];
}

export interface ManagedNodes {
  /** The node of each stream of a manager or its server. */
  readonly names: ReadonlyMap<NamedStream, string>;
  /** Says which logs cannot be paired. */
  readonly problem: string | undefined;
}

/** The streams of one manager, and those that are paired with them. */
interface Host {
  /** The result of `hostPathOf`. */
  readonly path: string;
  readonly managers: readonly NamedStream[];
  readonly servers: NamedStream[];
}

export function managedNodesOf(streams: readonly NamedStream[], manager: Manager | undefined): ManagedNodes {
  if (manager === undefined) return { names: new Map(), problem: undefined };
  // The first lines of a start can reach the manager's log before the server opens its own.
  const logsServerRole = ({ lines }: Stream): boolean =>
    lines.some((line) => changesRole(line) && !isStart(line) && !isManagerLine(line, manager));
  const byPath = new Map<string, NamedStream[]>();
  const others: NamedStream[] = [];
  for (const stream of streams)
    if (stream.lines.some((line) => isManagerLine(line, manager))) addTo(byPath, hostPathOf(stream, manager), stream);
    else others.push(stream);
  const hosts = [...byPath].map(([path, managers]): Host => ({ path, managers, servers: [] }));
  const unpaired: NamedStream[] = [];
  for (const stream of others) (hostOf(stream, hosts, manager)?.servers ?? unpaired).push(stream);

  const lacksServer = ({ managers, servers }: Host): boolean => ![...managers, ...servers].some(logsServerRole);
  const incomplete = hosts.filter(lacksServer);
  const ambiguous = [
    ...unpaired.filter(logsServerRole).filter((each) => incomplete.some((host) => !isOtherHost(each, host, manager))),
    ...hosts.flatMap(({ servers }) => concurrent(servers.filter(logsServerRole))),
  ];
  const names = new Map<NamedStream, string>();
  // Without a pair, each log is a node and keeps its name.
  if (hosts.some(({ servers }) => servers.length > 0))
    for (const [n, name] of namesOf(hosts).entries())
      for (const stream of [...hosts[n]!.managers, ...hosts[n]!.servers]) names.set(stream, name);
  return { names, problem: ambiguous[0] && unpairedText(ambiguous[0], manager) };
}

/**
 * In a file of both programs, a manager can write a line after a later line of its server. Returns such lines as a
 * second list, so that they keep their times, as they do in a separate file.
 */
export function splitLateLines(lines: Line[], manager: Manager | undefined): Line[][] {
  if (manager === undefined) return [lines];
  const [inOrder, late]: [Line[], Line[]] = [[], []];
  let latest = -Infinity;
  for (const line of lines) {
    const isLate = line.t < latest && latest - line.t < SAME_EVENT_US && isManagerLine(line, manager);
    (isLate ? late : inOrder).push(line);
    if (line.t > latest) latest = line.t;
  }
  return late.length === 0 ? [lines] : [inOrder, late];
}

/** A rule without an effect can also match the lines of the server, unless it names the writer. */
function isManagerLine(line: Line, { file }: Manager): boolean {
  return line.hits?.some(({ rule }) => rule.file === file && (rule.hasEffect || writerOf(line))) === true;
}

/** Returns the location without the names of the programs: `db1` for `db1/log/patroni` and for `postgresql-db1`. */
function hostPathOf({ location }: NamedStream, { programs }: Manager): string {
  const isProgram = (word: string): boolean => /^logs?$/.test(word) || programs.includes(word.toLowerCase());
  const withoutProgram = (segment: string): string =>
    segment.replace(/([a-z]+)[-_.]?/gi, (all, word: string) => (isProgram(word) ? '' : all)).replace(/[-_.]$/, '');
  return location.map(withoutProgram).filter(Boolean).join('/');
}

/** Returns the host that the first unambiguous criterion selects. */
function hostOf(stream: NamedStream, hosts: readonly Host[], manager: Manager): Host | undefined {
  const path = hostPathOf(stream, manager);
  // A file such as `postgresql-15-main` names no host, so its folder does.
  const isNamedByFolder = manager.programs.includes(stream.location.at(-1)!.replace(/-\d.*/, '').toLowerCase());
  const criteria: ((host: Host) => boolean)[] = [
    (host) => host.path === path,
    (host) => isNamedByFolder && (host.path === '' || path.startsWith(`${host.path}/`)),
    // The name of the server can have a version: `db1-postgresql-15-main`.
    (host) => path.startsWith(host.path) && /^[-_.]\d+-[a-z]+$/.test(path.slice(host.path.length)),
    (host) => host.managers[0]!.name === stream.name,
  ];
  return criteria.map((applies) => hosts.filter(applies)).find(({ length }) => length === 1)?.[0];
}

/** True if the logs are named after their hosts, as `db1` and `db2` are, so that two names are two nodes. */
function isOtherHost(stream: NamedStream, host: Host, manager: Manager): boolean {
  const withoutNumbers = (path: string): string => path.replace(/\d+/g, '');
  const isAlike = withoutNumbers(hostPathOf(stream, manager)) === withoutNumbers(host.path);
  return isAlike && host.path.endsWith(loggedNameOf(host) ?? '');
}

/** Returns the logs that overlap in time. Rotated logs do not, and a manager has only one server. */
function concurrent(servers: readonly NamedStream[]): NamedStream[] {
  const spans = servers.map(({ lines, location }) => ({ ...spanOf(lines), log: location.join('/') }));
  return servers.filter((_, n) => {
    const { from, to, log } = spans[n]!;
    return spans.some((other) => other.log !== log && other.from < to && from < other.to);
  });
}

function namesOf(hosts: readonly Host[]): string[] {
  return nodeNamesOf(hosts.map(({ path }) => path)).map((name, n) =>
    // Of `patroni1.log`, only a number remains.
    /^\d*$/.test(name) ? (loggedNameOf(hosts[n]!) ?? hosts[n]!.managers[0]!.name) : name,
  );
}

function loggedNameOf({ managers }: Host): string | undefined {
  const line = managers.flatMap(({ lines }) => lines.find(writerOf) ?? [])[0];
  return line && writerOf(line);
}

function unpairedText({ location }: NamedStream, { programs: [manager, server] }: Manager): string {
  return (
    `The name of the log ${location.join('/')} does not show which log of ${manager} is from the same node. ` +
    `Put the logs of each node in one folder, as in n1/${manager}.log and n1/${server}.log.`
  );
}
