/** Splits a log that has the lines of several nodes: files that were concatenated, or processes that share one file. */
import { addTo } from '../../../base/structures/collections';
import type { ReadContext } from '../../io/reader';
import { splitLoggerPrefix } from '../../io/line-prefix';
import { namesIn } from '../../logs/writers';
import { PROCESS_GROUP, WRITER_GROUP } from '../rules/patterns';
import type { Line } from './scan';
import type { System } from '../rules/select';
import { fill } from '../rules/template';
import { JOIN_US, MAX_REORDERING_US, SAME_STEP_US } from '../tolerances';

/** The lists of lines of each node. */
type Nodes = Map<string, Line[][]>;
/** Returns the id of the process that wrote a line, if the pattern file can find it. */
type IdOf = (line: Line) => string | undefined;

/** Up to this many lines without an effect can be late without being a step back, as Patroni's “Lock owner” can. */
const MAX_STRAY_LINES = 2;
const MAX_LINES_WITHOUT_ID = 100;
const MAX_SEARCHED_CHARS = 200;
/** The id of a member of etcd, which says less than the name of its file. */
const OPAQUE_ID = /^[\da-f]+$/;

/**
 * Returns the nodes that wrote the streams of the log `name`, or undefined if there are several and they cannot be told
 * apart. In one of several logs, writers that follow each other are one node with a new id.
 */
export function splitByNode(
  name: string,
  streams: Line[][],
  isOnlyLog: boolean,
  { process }: System,
  context: ReadContext,
): Nodes | undefined {
  const writers = new Set(streams.flatMap(writersOf));
  const isShared = isOnlyLog || streams.some((lines) => isInterleaved(lines) || stepsBack(lines).length > 0);
  if (writers.size > 1 && isShared) return byWriter(streams, writers, context);
  const [lines = [], ...others] = streams;
  const [writer] = writers;
  if (writers.size === 1) {
    // The lines of a single log name the other nodes, so its own name should be of the same kind.
    const node = isOnlyLog && !OPAQUE_ID.test(writer!) ? writer! : name;
    return new Map([[node, streams.flatMap((each) => inTimeOrder(cutAt(each, stepsBack(each))))]]);
  }
  const idOf: IdOf = (line) => process?.first(line.text)?.[PROCESS_GROUP];
  const parts =
    others.length > 0 ? undefined : (byProcess(lines, idOf) ?? (isOnlyLog ? byStart(lines, idOf) : undefined));
  if (isOnlyLog && (parts ?? streams).some((part) => mixesProcesses(part, idOf))) return undefined;
  if (parts === undefined) return new Map([[name, streams]]);
  const names = parts.map(ownNameOf);
  const isUnique = (own: string | undefined): boolean =>
    own !== undefined && names.indexOf(own) === names.lastIndexOf(own);
  const nodes: Nodes = new Map(
    parts.map((part, n) => [
      isUnique(names[n]) ? names[n]!.replace(/^:/, 'port ') : `${name}#${part[0]!.number}`,
      [part],
    ]),
  );
  context.note(`The log ${name} is read as the logs of ${nodes.size} nodes.`);
  return nodes;
}

/** Returns the indexes of the lines at which the time steps back by more than threads explain. */
export function stepsBack(lines: readonly Line[]): number[] {
  const steps: number[] = [];
  let latest = -Infinity;
  /** The indexes of the late lines since the last line that was in order. */
  let late: number[] = [];
  for (let n = 0; n < lines.length; n++) {
    const line = lines[n]!;
    const { t, resolution, hits } = line;
    if (resolution === 0) continue;
    if (t >= latest - SAME_STEP_US - resolution) {
      latest = Math.max(latest, t);
      if (late.length > 0) late = [];
      continue;
    }
    const hasEffect = hits?.some(({ rule }) => rule.hasEffect) === true;
    const isStray = late.push(n) <= MAX_STRAY_LINES && !hasEffect;
    // The start of a process is not logged late, so a much smaller step back counts there.
    if (isStart(line) || (t < latest - MAX_REORDERING_US && !isStray)) {
      steps.push(late[0]!);
      latest = t;
      late = [];
    }
  }
  return steps;
}

export function writerOf({ hits }: Line): string | undefined {
  return hits?.find(({ groups }) => groups[WRITER_GROUP])?.groups[WRITER_GROUP];
}

/** Returns the writers in order, each once for consecutive lines. */
function writersOf(lines: readonly Line[]): string[] {
  const writers: string[] = [];
  for (const line of lines) {
    const writer = writerOf(line);
    if (writer !== undefined && writer !== writers.at(-1)) writers.push(writer);
  }
  return writers;
}

function isInterleaved(lines: readonly Line[]): boolean {
  const writers = writersOf(lines);
  return writers.length > new Set(writers).size;
}

function byWriter(
  streams: readonly Line[][],
  writers: ReadonlySet<string>,
  { ignore }: ReadContext,
): Nodes | undefined {
  const nodes: Nodes = new Map();
  const unnamed: Line[] = [];
  for (const lines of streams) {
    const pieces: Nodes = new Map();
    for (const piece of cutAt(lines, stepsBack(lines))) {
      const byName = new Map<string | undefined, Line[]>();
      if (isInterleaved(piece) || piece.every(({ resolution }) => resolution === 0)) {
        for (const line of piece) addTo(byName, writerOf(line) ?? mentionedWriter(line, writers), line);
      } else for (const part of cutAt(piece, changesOfWriter(piece))) byName.set(writersOf(part)[0], part);
      for (const [name, part] of byName)
        if (name === undefined) for (const line of part) unnamed.push(line);
        else addTo(pieces, name, part);
    }
    for (const [name, parts] of pieces) for (const part of inTimeOrder(parts)) addTo(nodes, name, part);
  }
  if (unnamed.some(changesRole)) return undefined;
  ignore('line', 'without the name of a node', unnamed.length);
  return nodes;
}

/** Guesses the writer of a line without the group `node`. A wrong guess would give a role to the wrong node. */
function mentionedWriter(line: Line, writers: ReadonlySet<string>): string | undefined {
  const text = line.text.slice(line.timeEnd, MAX_SEARCHED_CHARS);
  if (!changesRole(line)) return namesIn(text).find((name) => writers.has(name));
  // A line such as “won with the vote of n2” mentions other nodes, so only its prefix and its first word count.
  const { tags, rest } = splitLoggerPrefix(text.replace(/^[\s\]|:,-]+/, ''));
  return [...tags, namesIn(rest)[0] ?? ''].find((name) => writers.has(name));
}

/** True if a rule takes a role, a start or a stall from the line. Without its writer, the findings would be wrong. */
export function changesRole({ hits }: Line): boolean {
  return (
    hits?.some(({ rule }) => (rule.restart ?? rule.stop ?? rule.role ?? rule.was ?? rule.stall) !== undefined) === true
  );
}

/** Returns the indexes at which the file of the next writer begins. */
function changesOfWriter(lines: readonly Line[]): number[] {
  const cuts: number[] = [];
  let last: { readonly writer: string; readonly index: number } | undefined;
  lines.forEach((line, index) => {
    const writer = writerOf(line);
    if (writer === undefined) return;
    if (last !== undefined && writer !== last.writer) {
      const between = lines.slice(last.index, index + 1);
      cuts.push(last.index + boundaryIn(between));
    }
    last = { writer, index };
  });
  return cuts;
}

/** Returns the index after the largest step back, or else after the longest silence before the last start. */
function boundaryIn(lines: readonly Line[]): number {
  const start = lines.findLastIndex(isStart);
  let [back, silence] = [
    { index: 0, us: 0 },
    { index: 1, us: -1 },
  ];
  let previous = lines[0]!.t;
  for (const [index, { t, resolution }] of lines.entries()) {
    if (index === 0 || resolution === 0) continue;
    if (previous - t > back.us) back = { index, us: previous - t };
    if (t - previous > silence.us && (start <= 0 || index <= start)) silence = { index, us: t - previous };
    previous = t;
  }
  return back.index || silence.index;
}

/** Returns pieces that follow each other in time, like rotated files, as separate lists. Others stay out of order. */
function inTimeOrder(pieces: Line[][]): Line[][] {
  const sorted = pieces.map(spanOf).sort((a, b) => a.from - b.from);
  return sorted.every(({ from }, n) => n === 0 || !(from < sorted[n - 1]!.to)) ? pieces : [pieces.flat()];
}

/** True if the process id changes without a start, so that the lines may be those of two nodes. */
function mixesProcesses(lines: readonly Line[], idOf: IdOf): boolean {
  let current: string | undefined;
  return lines.some((line) => {
    if (line.hits === undefined) return false;
    const isFirstLine = line.hits.some(({ rule }) => (rule.restart ?? rule.self) !== undefined);
    const previous = isFirstLine ? undefined : current;
    current = isStart(line) ? undefined : (idOf(line) ?? current);
    return previous !== undefined && previous !== current;
  });
}

/** Splits a log whose processes write in turns. A later process with the same name is a restart. */
function byProcess(lines: readonly Line[], idOf: IdOf): Line[][] | undefined {
  const seen = new Set<string>();
  let current: string | undefined;
  const takesTurns = lines.some((line) => {
    const id = line.hits === undefined ? undefined : idOf(line);
    // A container starts again with the same process id.
    if (isStart(line)) seen.delete(/\d+/.exec(line.text)?.[0] ?? '');
    const hasReturned = id !== undefined && id !== current && seen.has(id);
    if (id !== undefined && !isStart(line)) seen.add((current = id));
    return hasReturned;
  });
  if (!takesTurns) return undefined;
  const ids = new Set(lines.map(idOf));
  const processes = new Map<string | undefined, Line[]>();
  for (const line of lines) {
    const id = /^\[?(\d+)/.exec(line.text)?.[1];
    if (id !== undefined && ids.has(id)) current = id;
    addTo(processes, current, line);
  }
  return joinRestarts([...processes.values()]);
}

/**
 * Splits concatenated files without writers. A step back could also be a clock that was set, so each file must begin
 * with a start or have its own process id. Two files can follow each other without a step back. So a start also begins
 * a file if the process has another name, or if the cluster is still starting and the previous process has not stopped.
 */
function byStart(lines: Line[], idOf: IdOf): Line[][] | undefined {
  const files = cutAt(lines, stepsBack(lines));
  const beginsWithStart = (file: readonly Line[]): boolean => isStart(file.find(({ hits }) => hits) ?? file[0]!);
  if (files.length > 1 && !files.every(beginsWithStart) && !areConcurrentProcesses(files, idOf)) return undefined;
  const startUpEnd = files.length === 1 ? -Infinity : Math.max(...files.map((file) => spanOf(file).from)) + JOIN_US;
  const parts = files.flatMap((file) => {
    // Several rules can match the lines of one start, so only one rule counts.
    const startRule = file.find(isStart)?.hits!.find(({ rule }) => rule.restart)!.rule;
    const starts = file.flatMap(({ hits }, n) => (hits?.some(({ rule }) => rule === startRule) ? [n] : []));
    const processes = starts.map((start, n) => file.slice(start, starts[n + 1]));
    const cuts = starts.filter((start, n) => {
      const previous = processes[n - 1]?.filter(({ hits }) => hits?.some(({ rule }) => !rule.restart)) ?? [];
      const [before, after] = [firstNameOf(previous), firstNameOf(processes[n]!)];
      if (before !== undefined && after !== undefined && before !== after) return true;
      const hasStopped = previous.length === 0 || previous.some(({ hits }) => hits!.some(({ rule }) => rule.stop));
      return !hasStopped && file[start]!.t < startUpEnd;
    });
    return cutAt(file, cuts);
  });
  return parts.length > 1 ? parts : undefined;
}

function areConcurrentProcesses(files: readonly Line[][], idOf: IdOf): boolean {
  const ids = new Set(files.map((file) => file.slice(0, MAX_LINES_WITHOUT_ID).map(idOf).find(Boolean)));
  const spans = files.map(spanOf);
  return (
    ids.size === files.length && !ids.has(undefined) && spans.every(({ from }) => spans.every(({ to }) => from <= to))
  );
}

function joinRestarts(processes: readonly Line[][]): Line[][] {
  const nodes: Line[][] = [];
  for (const lines of processes) {
    const name = firstNameOf(lines);
    const n = nodes.findIndex((node) => firstNameOf(node) === name && spanOf(node).to <= spanOf(lines).from);
    if (n < 0 || name === undefined) nodes.push(lines);
    else nodes[n] = nodes[n]!.concat(lines);
  }
  return nodes;
}

export function isStart({ hits }: Line): boolean {
  return hits?.some(({ rule }) => rule.restart) === true;
}

/** Returns the names that a node logs as its own, in order. */
function* namesOf(lines: readonly Line[]): Generator<string> {
  for (const { hits = [] } of lines)
    for (const { rule, groups } of hits) {
      const name = fill(rule.self, (group) => groups[group]);
      if (name !== undefined) yield name;
    }
}

function firstNameOf(lines: readonly Line[]): string | undefined {
  return namesOf(lines).next().value as string | undefined;
}

/** Returns the longest name, such as an address instead of a port. */
function ownNameOf(lines: readonly Line[]): string | undefined {
  return [...namesOf(lines)].sort((a, b) => b.length - a.length)[0];
}

export function spanOf(lines: readonly Line[]): { readonly from: number; readonly to: number } {
  const isTimed = ({ resolution }: Line): boolean => resolution > 0;
  return { from: lines.find(isTimed)?.t ?? NaN, to: lines.findLast(isTimed)?.t ?? NaN };
}

function cutAt(lines: Line[], cuts: readonly number[]): Line[][] {
  return cuts.length === 0 ? [lines] : [0, ...cuts].map((from, n) => lines.slice(from, cuts[n]));
}
