/** Selects the patterns for a log: the user's, and the bundled one that its content indicates. */
import { addTo } from '../../base/collections';
import { runToEnd } from '../../base/job';
import { headerOf } from '../files/joined';
import { fieldLogLikelihood } from '../logs/field-log';
import { firstItems, logLines } from '../logs/log-lines';
import type { LogFile, LogLine } from '../logs/log-lines';
import { textLogLikelihood } from '../logs/text-log';
import BUNDLED_PATTERNS from './bundled.json';
import { literalFilter, validExpression } from './expression';
import type { Expression } from './expression';
import type { LogPatterns, Rule } from './patterns';

export interface ActiveRule extends Rule {
  readonly file: string;
  readonly isBundled: boolean;
  readonly expression: Expression;
  readonly eachExpression: Expression | undefined;
  /** Number of lines that the rule has matched. */
  lines: number;
}

/** The selected patterns as one, with the defaults applied. */
export interface System {
  readonly leaderRole: string;
  readonly termName: string;
  readonly splitBrain: boolean;
  readonly staleLeader: string | undefined;
  readonly routine: readonly string[];
  readonly time: Expression | undefined;
  /** The user's rules come first. */
  readonly rules: readonly ActiveRule[];
}

const BUNDLED: readonly LogPatterns[] = BUNDLED_PATTERNS;
const SAMPLE_LINES = 500;
/** Only this much of a file is searched for the first line of a bundled pattern. */
const SEARCH_CHARS = 4 * 1024 * 1024;
/** Max number of lines of a file that pass the literal filter and are tried. */
const MAX_TRIES = 2000;

/** Returns the patterns that apply, the user's first. */
export function* selectPatterns(
  files: readonly LogFile[],
  userPatterns: readonly LogPatterns[] = [],
): Generator<void, LogPatterns[]> {
  const bundled = yield* detectBundled(files);
  // A user's file without a match is kept beside others, so that its counts are shown.
  for (const patterns of bundled === undefined ? userPatterns : []) {
    for (const { text } of files) if (yield* occursIn(text, detectorsOf(patterns))) return [...userPatterns];
  }
  return bundled === undefined ? [] : [...userPatterns, bundled];
}

export function hasPatterns(files: readonly LogFile[], userPatterns?: readonly LogPatterns[]): boolean {
  return runToEnd(selectPatterns(files, userPatterns)).length > 0;
}

export function systemOf(selected: readonly LogPatterns[]): System {
  const setting = <K extends keyof LogPatterns>(key: K): LogPatterns[K] | undefined =>
    selected.find((patterns) => patterns[key] !== undefined)?.[key];
  const time = setting('time');
  return {
    leaderRole: setting('leaderRole')?.toLowerCase() ?? 'leader',
    termName: setting('termName') ?? 'term',
    splitBrain: setting('splitBrain') ?? false,
    staleLeader: setting('staleLeader'),
    routine: selected.flatMap(({ routine = [] }) => routine),
    time: time === undefined ? undefined : validExpression(time),
    rules: selected.flatMap((patterns) =>
      patterns.rules.map((rule) => ({
        ...rule,
        file: patterns.file,
        isBundled: BUNDLED.includes(patterns),
        expression: validExpression(rule.match),
        eachExpression: rule.each === undefined ? undefined : validExpression(rule.each),
        lines: 0,
      })),
    ),
  };
}

/** Returns the pattern that the most sources have. A database beside applications that log messages does not count. */
function* detectBundled(files: readonly LogFile[]): Generator<void, LogPatterns | undefined> {
  const sample = files.flatMap((file) => firstItems(logLines([file]), SAMPLE_LINES));
  const nameOf = ({ source }: Pick<LogLine, 'source'>): string | undefined => source?.name;
  let best: { readonly patterns: LogPatterns; readonly sources: ReadonlySet<string | undefined> } | undefined;
  for (const patterns of BUNDLED) {
    const detectors = detectorsOf(patterns);
    const sources = new Set<string | undefined>();
    for (const line of sample)
      if (!sources.has(nameOf(line)) && detectors[0]!.first(line.text) !== undefined) sources.add(nameOf(line));
    for (const file of sources.size === 0 ? files : [])
      if (yield* occursIn(file.text.slice(0, SEARCH_CHARS), detectors)) sources.add(nameOf(file));
    if (sources.size > (best?.sources.size ?? 0)) best = { patterns, sources };
    yield;
  }
  if (best === undefined) return undefined;
  const others = sample.filter((line) => !best.sources.has(nameOf(line)));
  const isMajority = best.sources.size > new Set(others.map(nameOf)).size;
  return isMajority || !logsMessages(others) ? best.patterns : undefined;
}

function logsMessages(lines: readonly LogLine[]): boolean {
  const bySource = new Map<string, string[]>();
  for (const { source, text } of lines) addTo(bySource, source?.name ?? '', text);
  const joined = [...bySource].map(([name, texts]) => `${headerOf(name || 'log')}${texts.join('\n')}\n`).join('');
  return textLogLikelihood(lines) > 0 || fieldLogLikelihood(joined) > 0;
}

function detectorsOf({ detect, rules }: LogPatterns): Expression[] {
  return (detect === undefined ? rules.map(({ match }) => match) : [detect]).map(validExpression);
}

function* occursIn(text: string, expressions: readonly Expression[]): Generator<void, boolean> {
  const filter = literalFilter(expressions, 'g');
  for (let tries = 0, found = filter.exec(text); found !== null && tries < MAX_TRIES; found = filter.exec(text)) {
    const feed = text.indexOf('\n', found.index);
    const start = found.index === 0 ? 0 : text.lastIndexOf('\n', found.index - 1) + 1;
    const line = text.slice(start, feed < 0 ? text.length : feed);
    for (const { text: output } of logLines([{ text: line, offset: 0, source: undefined }])) {
      for (const expression of expressions) {
        // An expression that is too slow counts as a match, so that the reader reports it.
        if (expression.first(output) !== undefined || expression.abandoned > 0) return true;
        yield;
      }
    }
    if (feed < 0) break;
    filter.lastIndex = feed + 1;
    tries++;
  }
  return false;
}
