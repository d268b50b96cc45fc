/**
 * Removes the lines that a backup has copied from the log of another node. Identical lines with the same time and
 * process id have one writer: the node whose process continues. In a copy, the next matched line is a start.
 */
import { addTo } from '../../../base/structures/collections';
import type { ReadContext } from '../../io/reader';
import { indexAfter } from '../run';
import type { Line } from './scan';
import type { System } from '../rules/select';
import { changesRole, isStart } from './shared-logs';

/** The lists of lines of one node. */
type Lists = readonly Line[][];

/** A line among the matched lines of a node, which are in time order. */
interface Position {
  readonly log: readonly Line[];
  readonly index: number;
}

/** A process id after the time, in text, CSV or JSON. Without one, two nodes can write identical lines. */
const PROCESS_ID = /\[\d+[\]-]|,\d+,|\bpid"?[:=]\d|^ (?:[A-Z]+ )?\d+ /;

export function withoutCopiedLines(
  nodes: readonly Lists[],
  { manager, splitBrain }: System,
  { ignore }: ReadContext,
): Lists[] {
  // The members of a consensus group get no copy of a directory, and those of a test can share one process.
  if (!splitBrain) return [...nodes];
  // A manager keeps logging while it restores the backup.
  const isCompared = ({ hits, resolution }: Line): boolean =>
    hits !== undefined && resolution > 0 && hits.some(({ rule }) => rule.hasEffect && rule.file !== manager?.file);
  const logs = nodes.map((lists) => lists.flatMap((lines) => lines.filter(isCompared)).sort((a, b) => a.t - b.t));
  const copied = copiedLinesOf(logs);
  if (copied.size === 0) return [...nodes];
  const ownLinesOf = (lines: Line[]): Line[] => {
    // An unmatched line has the writer of the matched line before it, or else of the first one.
    let matched = lines.find(isCompared);
    const own = lines.filter((line) => {
      if (line.hits?.some(({ rule }) => rule.hasEffect)) matched = line;
      return matched === undefined || !copied.has(matched);
    });
    if (own.length < lines.length) ignore('line', 'copied from the log of another node', lines.length - own.length);
    return own;
  };
  return nodes.map((lists) => lists.map(ownLinesOf));
}

function copiedLinesOf(logs: readonly (readonly Line[])[]): Set<Line> {
  /** The lines at which a copy can end, by their time. */
  const ends = new Map<number, Position[]>();
  for (const log of logs)
    for (let index = 0; index < log.length - 1; index++)
      if (isStart(log[index + 1]!)) addTo(ends, log[index]!.t, { log, index });
  const copied = new Set<Line>();
  for (const log of logs)
    for (const [index, { t }] of log.entries())
      for (const end of ends.get(t) ?? [])
        if (isCopyOf(end, { log, index })) for (const line of copyUntil(end, log)) copied.add(line);
  return copied;
}

function isCopyOf(copy: Position, source: Position): boolean {
  const [line, next] = [copy.log[copy.index]!, source.log[source.index + 1]];
  // The source is running when the copy starts. So if both nodes start next, the source is the later one.
  const continues = next === undefined || !isStart(next) || next.t > copy.log[copy.index + 1]!.t;
  if (copy.log === source.log || !continues) return false;
  return line.text === source.log[source.index]!.text && PROCESS_ID.test(line.text.slice(line.timeEnd));
}

function copyUntil({ log, index }: Position, source: readonly Line[]): Line[] {
  // The log of the source can begin later than the copy, in the middle of a process.
  const precedesSource = (n: number): boolean =>
    log[n]!.t < source[0]!.t && (isStart(log[n]!) || !isStart(log[n + 1]!));
  let first = index;
  while (first > 0 && (occursIn(source, log[first - 1]!) || precedesSource(first - 1))) first--;
  const lines = log.slice(first, index + 1);
  // Containers that start together have the same process ids, so the lines of a start alone prove no copy.
  return lines.some((line) => changesRole(line) && !isStart(line)) ? lines : [];
}

function occursIn(log: readonly Line[], { t, text }: Line): boolean {
  for (let n = indexAfter(log, t, (line) => line.t) - 1; log[n]?.t === t; n--) if (log[n]!.text === text) return true;
  return false;
}
