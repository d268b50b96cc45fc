/** Selects the patterns for a log: the user's, and the bundled one that its content indicates. */
import { addTo } from '../../../base/structures/collections';
import { headerOf } from '../../io/joined';
import { textOf } from '../../io/stored';
import type { StoredFile } from '../../io/stored';
import { splitLines } from '../../io/line-prefix';
import { QUICK_BYTES } from '../../io/sniff';
import { fieldLogLikelihood } from '../../logs/field-log';
import { firstItems, logLines, withSources } from '../../logs/log-lines';
import type { LogLine } from '../../logs/log-lines';
import { textLogLikelihood } from '../../logs/text-log';
import BUNDLED_PATTERNS from '../bundled.json';
import { validExpression } from './expression';
import type { Expression } from './expression';
import { literalFilter } from './literal-filter';
import type { LogPatterns, Rule } from './patterns';
import { createUnwrap } from './wrappers';
import type { Unwrap } from './wrappers';

export interface ActiveRule extends Rule {
  readonly file: string;
  readonly isBundled: boolean;
  /** False for a rule that only captures values for other rules. */
  readonly hasEffect: boolean;
  readonly expression: Expression;
  readonly eachExpression: Expression | undefined;
  /** Number of lines that the rule has matched. */
  lines: number;
}

/** A program that logs the role of a server on its host. */
export interface Manager {
  /** Its pattern file. */
  readonly file: string;
  /** Its name, and then the names of the server, in lower case. */
  readonly programs: readonly string[];
}

/** The selected patterns as one, with the defaults applied. */
export interface System {
  readonly title: string | undefined;
  readonly leaderRole: string;
  readonly termName: string;
  readonly firstTerm: number;
  readonly splitBrain: boolean;
  readonly manager: Manager | undefined;
  readonly staleLeader: string | undefined;
  readonly routine: readonly string[];
  readonly time: Expression | undefined;
  readonly process: Expression | undefined;
  /** The user's rules come first. */
  readonly rules: readonly ActiveRule[];
}

const BUNDLED: readonly LogPatterns[] = BUNDLED_PATTERNS;
const SAMPLE_LINES = 500;
/** Only this much of a file is searched for the first line of a bundled pattern. */
const SEARCH_CHARS = 4 * 1024 * 1024;
/** Max number of lines of a file that pass the literal filter and are tried. */
const MAX_TRIES = 2000;

interface Candidate {
  readonly file: StoredFile;
  readonly name: string | undefined;
  readonly unwrap: Unwrap;
  /** The first lines, without their wrappers. */
  readonly sample: readonly LogLine[];
}

/** Returns the patterns that apply, the user's first. */
export function* selectPatterns(
  files: readonly StoredFile[],
  userPatterns: readonly LogPatterns[] = [],
): Generator<void, LogPatterns[]> {
  const heads = withSources(files.map((file) => ({ path: file.path, offset: 0, text: textOf(file, QUICK_BYTES) })));
  const candidates = heads.map((head, n): Candidate => {
    const unwrap = createUnwrap(head.text);
    const sample = firstItems(logLines([head]), SAMPLE_LINES).map((line) => ({
      ...line,
      text: unwrap(line.text).text,
    }));
    return { file: files[n]!, name: head.source?.name, unwrap, sample };
  });
  const bundled = yield* detectBundled(candidates);
  // A user's file without a match is kept beside others, so that its counts are shown.
  for (const patterns of bundled === undefined ? userPatterns : []) {
    const detectors = detectorsOf(patterns);
    for (const candidate of candidates) if (yield* occursIn(candidate, detectors)) return [...userPatterns];
  }
  if (bundled === undefined) return [];
  // Patterns with the same words describe one system, such as PostgreSQL and its manager Patroni.
  const isRelated = (each: LogPatterns): boolean =>
    each !== bundled && each.leaderRole === bundled.leaderRole && each.termName === bundled.termName;
  return [...userPatterns, bundled, ...BUNDLED.filter(isRelated)];
}

export function systemOf(selected: readonly LogPatterns[]): System {
  const setting = <K extends keyof LogPatterns>(key: K): LogPatterns[K] | undefined =>
    selected.find((patterns) => patterns[key] !== undefined)?.[key];
  const [time, process] = [setting('time'), setting('process')].map((each) =>
    each ? validExpression(each) : undefined,
  );
  const manager = selected.find(({ programs }) => programs !== undefined);
  return {
    title: setting('title'),
    leaderRole: setting('leaderRole')?.toLowerCase() ?? 'leader',
    termName: setting('termName') ?? 'term',
    firstTerm: setting('firstTerm') ?? 1,
    splitBrain: setting('splitBrain') ?? false,
    manager: manager && { file: manager.file, programs: manager.programs!.map((name) => name.toLowerCase()) },
    staleLeader: setting('staleLeader'),
    routine: selected.flatMap(({ routine = [] }) => routine),
    time,
    process,
    rules: selected.flatMap((patterns) =>
      patterns.rules.map((rule) => ({
        ...rule,
        file: patterns.file,
        isBundled: BUNDLED.includes(patterns),
        hasEffect: Object.keys(rule).some((key) => key !== 'line' && key !== 'match' && key !== 'leading'),
        expression: validExpression(rule.match),
        eachExpression: rule.each === undefined ? undefined : validExpression(rule.each),
        lines: 0,
      })),
    ),
  };
}

/** Returns the pattern that the most sources have. A database beside applications that log messages does not count. */
function* detectBundled(candidates: readonly Candidate[]): Generator<void, LogPatterns | undefined> {
  const sample = candidates.flatMap((candidate) => candidate.sample);
  const nameOf = ({ source }: Pick<LogLine, 'source'>): string | undefined => source?.name;
  let best: { readonly patterns: LogPatterns; readonly sources: ReadonlySet<string | undefined> } | undefined;
  for (const patterns of BUNDLED) {
    const detectors = detectorsOf(patterns);
    const sources = new Set<string | undefined>();
    for (const line of sample)
      if (!sources.has(nameOf(line)) && detectors[0]!.first(line.text) !== undefined) sources.add(nameOf(line));
    if (sources.size > (best?.sources.size ?? 0)) best = { patterns, sources };
    yield;
  }
  for (const patterns of best === undefined ? BUNDLED : []) {
    const [detectors, sources] = [detectorsOf(patterns), new Set<string | undefined>()];
    for (const each of candidates) if (yield* occursIn(each, detectors, SEARCH_CHARS)) sources.add(each.name);
    if (sources.size > (best?.sources.size ?? 0)) best = { patterns, sources };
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

function* occursIn(
  { file, unwrap }: Candidate,
  expressions: readonly Expression[],
  maxChars = Infinity,
): Generator<void, boolean> {
  const mayMatch = literalFilter(expressions);
  let [chars, tries] = [0, 0];
  for (const block of file.blocks()) {
    for (const line of splitLines(block)) {
      // A user's rule can also match the wrapper of a line.
      const output = unwrap(line).text;
      for (const text of output === line ? [line] : [output, line]) {
        if (!mayMatch(text)) continue;
        for (const expression of expressions) {
          // An expression that is too slow counts as a match, so that the reader reports it.
          if (expression.first(text) !== undefined || expression.abandoned > 0) return true;
          yield;
        }
        if (++tries === MAX_TRIES) return false;
      }
    }
    if ((chars += block.length) >= maxChars) break;
    yield;
  }
  return false;
}
