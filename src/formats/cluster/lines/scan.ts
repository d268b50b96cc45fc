/** Reads the time of each line and applies the rules to it. */
import { memoize } from '../../../base/structures/memoize';
import { decodeUtf8, encodeUtf8 } from '../../../base/files/utf8';
import { textOf } from '../../io/stored';
import type { StoredFile } from '../../io/stored';
import { cleanLine } from '../../io/line-prefix';
import type { ReadContext } from '../../io/reader';
import { QUICK_BYTES } from '../../io/sniff';
import { DAY_US } from '../../io/timestamps';
import { createTimeReader, numericTime, provisionalGapUs } from '../../logs/line-time';
import type { LineTime, ReadTime } from '../../logs/line-time';
import type { Groups } from '../rules/expression';
import { literalFilter } from '../rules/literal-filter';
import { INDEX_VARIABLE } from '../rules/patterns';
import type { ActiveRule, System } from '../rules/select';
import { MAX_REORDERING_US } from '../tolerances';
import { NO_ORIGIN, createUnwrap } from '../rules/wrappers';
import type { Origin, Output, Unwrap } from '../rules/wrappers';

export interface Hit {
  readonly rule: ActiveRule;
  readonly groups: Groups;
}

/** A line of a log. Its text is read from the file on demand, because most lines are never shown. */
export class Line {
  readonly #source: { readonly file: StoredFile; readonly unwrap: Unwrap };
  /** 1-based line number in the file. */
  readonly number: number;
  /** Microseconds by the node's clock. A line without a time gets that of the line before it. */
  t: number;
  /** See `LineTime`. */
  partialDate: string | undefined;
  /** The unit of the last digit of the time, or 0 if the line has no time. */
  resolution: number;
  readonly timeEnd: number;
  hits: readonly Hit[] | undefined;

  constructor(source: OpenStream, number: number, time: LineTime | undefined, timeEnd: number, hits: Line['hits']) {
    this.#source = source;
    this.number = number;
    this.t = time?.us ?? NaN;
    this.partialDate = time?.partialDate;
    this.resolution = time?.resolution ?? 0;
    this.timeEnd = timeEnd;
    this.hits = hits;
  }

  get file(): StoredFile {
    return this.#source.file;
  }

  get text(): string {
    return this.#source.unwrap(this.file.line(this.number)).text;
  }
}

/** The lines of one origin in one file, in the order of the file. */
export interface Stream {
  readonly file: StoredFile;
  readonly origin: Origin;
  readonly lines: Line[];
  /** The first time, which has the zone and the kind of the times. */
  firstTime: LineTime | undefined;
}

interface OpenStream extends Stream {
  readonly unwrap: Unwrap;
  readonly readTime: ReadTime;
  lastTime: LineTime | undefined;
  /** The times of syslog or the journal. They are used if the program logs none itself. */
  readonly hostTimes: (string | undefined)[];
}

const SLICE_STEPS = 300_000;
/** A rule is disabled after this many lines on which its expression reached the matcher's limit. */
const MAX_ABANDONED = 20;
/** The time of a line ends within this many columns of that of the previous line. */
const MAX_COLUMN_SHIFT = 8;
/** Blank lines, Markdown code fences, and the separator between the groups of grep. */
const NO_CONTENT = /^(?:\s*$|```|--$)/;

export function* scanLines(
  files: readonly StoredFile[],
  system: System,
  context: ReadContext,
): Generator<void, Stream[]> {
  const mayMatch = literalFilter(system.rules.map(({ expression }) => expression));
  const userRules = system.rules.filter(({ isBundled }) => !isBundled);
  const streams: OpenStream[] = [];
  const readOuterTime = createTimeReader();
  let work = 0;

  function* match(line: string, rules: readonly ActiveRule[]): Generator<void, Hit[] | undefined> {
    // The groups are slices of this copy. Slices of the line would keep its whole block in memory.
    const text = decodeUtf8(encodeUtf8(line));
    const hits: Hit[] = [];
    for (const rule of rules) {
      // A user's rule overrides the bundled rules for its lines.
      if (rule.isBundled && hits[0]?.rule.isBundled === false) break;
      work += applyRule(rule, text, hits);
      if (work < SLICE_STEPS) continue;
      work = 0;
      yield;
    }
    return hits.length === 0 ? undefined : hits.slice();
  }

  for (const file of files) {
    const unwrap = createUnwrap(textOf(file, QUICK_BYTES));
    const streamOf = memoize((origin: Origin) => {
      const times = { readTime: createTimeReader(), firstTime: undefined, lastTime: undefined, hostTimes: [] };
      return streams[streams.push({ file, origin, unwrap, lines: [], ...times }) - 1]!;
    });
    const addLine = ({ origin, text, time: outerTime }: Output, raw: string, number: number, hits?: Hit[]): void => {
      const stream = streamOf(origin);
      const ownTime = timeOf(text, raw, stream, system, hits !== undefined);
      if (origin.host !== undefined) stream.hostTimes.push(outerTime);
      // The runtime's time is on every line of a container, and has a date and a zone.
      const time = outerTime === undefined || origin.host !== undefined ? ownTime : readOuterTime(outerTime);
      stream.firstTime ??= time;
      stream.lines.push(new Line(stream, number, time, ownTime?.end ?? 0, hits));
    };
    let offset = 0;
    for (const block of file.blocks()) {
      const lines = block.split('\n');
      for (let n = 0; n < lines.length; n++) {
        const raw = lines[n]!;
        const output = unwrap(raw);
        const { text } = output;
        if (NO_CONTENT.test(text)) continue;
        let hits = mayMatch(text) ? yield* match(text, system.rules) : undefined;
        // A user's rule can also match the wrapper of a line.
        if (hits === undefined && userRules.length > 0 && text.length < raw.length && mayMatch(raw))
          hits = yield* match(cleanLine(raw), userRules);
        addLine(output, raw, offset + n + 1, hits);
      }
      offset += lines.length - 1;
      yield;
    }
    if (streams.at(-1)?.file !== file && file.path !== undefined) streamOf(NO_ORIGIN);
  }
  for (const stream of streams) useHostTimes(stream);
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

function timeOf(
  text: string,
  raw: string,
  stream: OpenStream,
  system: System,
  isMatched: boolean,
): LineTime | undefined {
  const { readTime, lastTime: last } = stream;
  if (system.time !== undefined) {
    const groups =
      system.time.abandoned < MAX_ABANDONED
        ? (system.time.first(text) ?? (raw === text ? undefined : system.time.first(raw)))
        : undefined;
    const time = groups?.['time'] === undefined ? undefined : readField(groups['time'], readTime);
    return time && { ...time, end: 0 };
  }
  const time = readTime(text);
  if (time === undefined) return undefined;
  return last !== undefined && !isMatched && isQuoted(time, last) ? undefined : (stream.lastTime = time);
}

/** A distant time in another column is part of the text, as in the output of a tool or in an SQL statement. */
function isQuoted(time: LineTime, last: LineTime): boolean {
  if (Math.abs(time.end - last.end) <= MAX_COLUMN_SHIFT) return false;
  const gap = provisionalGapUs(last, time);
  return gap < -MAX_REORDERING_US || gap > DAY_US;
}

function readField(time: string, readTime: ReadTime): LineTime | undefined {
  return /^\d+(?:\.\d+)?$/.test(time) ? numericTime(time) : readTime(time);
}

function useHostTimes(stream: OpenStream): void {
  const { lines, hostTimes } = stream;
  if (hostTimes.length === 0) return;
  // The output of a tool has no times, and can outnumber the lines of the program.
  const matched = lines.filter(({ hits }) => hits !== undefined);
  const sample = matched.length > 0 ? matched : lines;
  if (sample.filter(({ resolution }) => resolution > 0).length * 2 > sample.length) return;
  const readTime = createTimeReader();
  const times = hostTimes.map((time = '') => readField(time, readTime));
  stream.firstTime = times[0];
  lines.forEach((line, n) => {
    line.t = times[n]?.us ?? NaN;
    line.partialDate = times[n]?.partialDate;
    line.resolution = times[n]?.resolution ?? 0;
  });
}
