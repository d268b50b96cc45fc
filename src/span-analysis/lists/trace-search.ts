/** Searches a trace by its status, duration, services, span names, attributes, error messages and logs. */
import { truncatedLine } from '../../base/wording/text';
import { ownRecords } from '../../spans/batches/own-records';
import { requestLineOf, servedUrlOf } from '../../spans/request-identity';
import type { Attributes, Log, Span } from '../../spans/span';
import { errorText, logText } from '../../spans/span-error';
import type { TraceSummary } from '../../trace/span-report/explanation';
import { statusTexts } from '../../trace/span-report/text';

export interface SearchableTrace {
  readonly summary: TraceSummary;
  /** Returns the result of `searchTextOf`. */
  searchText(): string;
}

interface TraceFilter {
  accepts(trace: SearchableTrace): boolean;
  /** Returns whether a trace has the words of the filter in their order, as in a pasted log line. */
  hasAsPhrase(trace: SearchableTrace): boolean;
  /** Returns the first text that each word matches, unless the title matches it. */
  matchesIn(trace: SearchableTrace): string[];
}

/** A word or a phrase. */
interface Term {
  readonly text: string;
  readonly pattern: RegExp;
}

const DURATION = /(?<!\S)([<>])(=?)\s*(\d+(?:[.,]\d+)?)\s*(us|µs|ms|s|min)(?!\S)/g;
const BOUND_WITHOUT_UNIT = /(?<!\S)[<>]=?\s*\d+(?:[.,]\d+)?(?!\S)/;
const PHRASE = /(?<!\S)["“«](\S.*?)["”»](?!\S)/g;
const OUTER_QUOTES = /^["“«]+|["”»]+$/g;
/** The attributes with which an SDK describes itself and its runtime. All traces have them, with many small numbers. */
const SDK_ATTRIBUTE =
  /^(?:telemetry|otel\.(?:scope|library)|process|os)\.|^host\.(?!name$)|^(?:client-uuid|jaeger\.version)$/;
/** The line that precedes these attributes in the text of a trace. */
const SDK_SECTION = '\0';
const UNIT_US: Readonly<Record<string, number>> = { us: 1, µs: 1, ms: 1e3, s: 1e6, min: 60e6 };
const MAX_MATCH_CHARS = 80;
const MAX_CHARS_BEFORE_MATCH = 30;

/** Returns the distinct texts of a trace, one per line, beginning with its title. An attribute is `name=value`. */
export function searchTextOf(summary: TraceSummary, shown: readonly Span[], shownLogs: readonly Log[]): string {
  const { spans, logs } = ownRecords(shown, shownLogs);
  const texts = new Set([[summary.service, summary.name, ...statusTexts(summary)].join(' ')]);
  texts.add(summary.request?.line ?? '');
  const sdkTexts = new Set<string>();
  const addFields = (fields: Attributes): void => {
    for (const [key, value] of Object.entries(fields)) {
      // A stack trace has words such as “failed” and “timeout” in the names of library functions.
      if (key.endsWith('stacktrace')) continue;
      (SDK_ATTRIBUTE.test(key) ? sdkTexts : texts).add(
        `${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
      );
    }
  };
  for (const span of spans) {
    for (const text of [span.process.service, span.name, span.message, errorText(span)]) texts.add(text ?? '');
    // An SDK may record the host, the path and the query string separately.
    if (span.kind === 'server') texts.add(requestLineOf(span) ?? '');
    addFields(span.attributes);
    if (span.kind === 'server') texts.add(servedUrlOf(span) ?? '');
  }
  for (const note of [...spans.flatMap(({ notes, errorRecords = [] }) => [...notes, ...errorRecords]), ...logs]) {
    texts.add(note.text).add(logText(note));
    addFields(note.fields);
  }
  for (const process of new Set(spans.map((span) => span.process))) addFields(process.attributes);
  return [...texts, SDK_SECTION, ...sdkTexts].join('\n');
}

/** A trace must have all words and quoted phrases of a filter, and satisfy each bound, such as `>500ms`. */
export function createTraceFilter(filter: string): TraceFilter {
  const lowerCase = filter.toLowerCase();
  const phrases = Array.from(lowerCase.matchAll(PHRASE), ([, phrase]) => phrase!.trim());
  const unquoted = lowerCase.replace(PHRASE, '');
  const bounds = [...unquoted.matchAll(DURATION)].map(([, relation, orEqual, number, unit]) => {
    const boundUs = Number(number!.replace(',', '.')) * UNIT_US[unit!]!;
    return (us: number): boolean => (us === boundUs ? orEqual === '=' : us > boundUs === (relation === '>'));
  });
  const words = unquoted
    .replace(DURATION, '')
    .split(/\s+/)
    .map((word) => word.replace(OUTER_QUOTES, ''));
  const terms = [...phrases, ...words.filter(Boolean)].map(termOf);
  const whole = terms.length > 1 ? termOf(lowerCase.replace(DURATION, '').trim()) : undefined;
  const hasAsPhrase = (trace: SearchableTrace): boolean => whole !== undefined && positionOf(whole, trace) >= 0;
  return {
    accepts: (trace) =>
      bounds.every((isSatisfied) => isSatisfied(trace.summary.us)) && terms.every((term) => hasTerm(trace, term)),
    hasAsPhrase,
    matchesIn(trace) {
      const positions = (hasAsPhrase(trace) ? [whole!] : terms).map((term) => positionOf(term, trace));
      return [...new Set(positions.flatMap((at) => matchedLine(at, trace.searchText())))];
    },
  };
}

/** Returns a hint if a filter has a bound such as `>50`, which is searched as a word. */
export function filterHint(filter: string): string | undefined {
  const bound = BOUND_WITHOUT_UNIT.exec(filter.toLowerCase().replace(PHRASE, '').replace(DURATION, ''))?.[0];
  return bound && `a duration needs a unit, as in ${bound}ms`;
}

function termOf(text: string): Term {
  return { text, pattern: patternOf(text) };
}

function hasTerm(trace: SearchableTrace, term: Term): boolean {
  const { trace: id, problem } = trace.summary;
  if (positionOf(term, trace) >= 0 || (problem !== undefined && term.pattern.test(problem.kind))) return true;
  return term.text.length >= 4 && id.startsWith(term.text);
}

/** Returns the first match, or -1. Only `name=value` matches an attribute of the SDK. */
function positionOf({ text, pattern }: Term, trace: SearchableTrace): number {
  const searched = trace.searchText();
  const at = searched.search(pattern);
  return at <= 0 || text.includes('=') || at < searched.lastIndexOf(SDK_SECTION) ? at : -1;
}

/**
 * A word may be anywhere in the title. Elsewhere it must begin a word, because short texts occur in many IDs, ports and
 * names. A number must be whole, also as the value of an attribute.
 */
function patternOf(word: string): RegExp {
  const literal = word.replace(/[^\w\s]/g, '\\$&').replace(/\s+/g, '\\s+');
  const start = /^[\da-z]/.test(word) ? '(?<![\\da-z])' : '';
  const end = /(?:^|\s)\d+$|=.*\d$/.test(word) ? '(?![\\da-z])' : '';
  return new RegExp(`^.*${literal}${/[=\s]/.test(word) ? end : ''}|${start}${literal}${end}`, 'i');
}

function matchedLine(at: number, text: string): string[] {
  if (at <= 0) return [];
  const lineStart = text.lastIndexOf('\n', at) + 1;
  const start = Math.max(lineStart, at - MAX_CHARS_BEFORE_MATCH);
  const line = text.slice(start, start + MAX_MATCH_CHARS + 1).split('\n', 1)[0]!;
  return [`${start > lineStart ? '…' : ''}${truncatedLine(line, MAX_MATCH_CHARS)}`];
}
