/**
 * Splits the prefixes off log lines. A line can have two: the container prefix, which a tool such as Docker Compose or
 * kubectl adds to every line of a program's output, and the logger prefix, which the program's logging library adds to
 * the first line of a record.
 */
import { SHORT_DATE } from './short-years';

export interface OutputLine {
  /** 1-based line number in the file. */
  readonly number: number;
  /** The container or pod that printed the line. Lines of different sources can be interleaved. */
  readonly source: string | undefined;
  /** The container within the pod, for a line from kubectl. */
  readonly container?: string | undefined;
  /** The time that the container runtime added. */
  readonly time: string | undefined;
  /** The line as the program printed it, with its indentation. */
  readonly text: string;
}

export interface LoggerPrefix {
  readonly time: string | undefined;
  /** The names in the prefix, in order: of a logger, a thread or a host. Source locations are omitted. */
  readonly tags: readonly string[];
  /** The text after the prefix. It is the whole line if there is no prefix. */
  readonly rest: string;
}

const ANSI_ESCAPE = /\u001b\[[\d;?]*[A-Za-z]/g;
/** Spaces that word processors and web pages insert, such as the no-break space. */
const OTHER_SPACE = /[\u00a0\u2000-\u200a\u202f\u3000]/g;
const ZERO_WIDTH = /[\u200b\u2060\ufeff]/g;
/** Engines skip this test for a Latin-1 string, so it has only the characters beyond that range. */
const WIDE_SPACE = /[\u2000-\u200b\u202f\u2060\u3000\ufeff]/;

/** Docker Compose and Swarm: `web-1  | `, `shop_web_1  | `, `web.1.x7@host    | `. */
const COMPOSE = /^([A-Za-z][\w.@-]*) +\|(?: |$)/;
/** `kubectl logs --prefix`: `[pod/web-0/app] `. */
const KUBECTL = /^\[pod\/([^\]/\s]+)\/([^\]\s]+)\](?: |$)/;
/** The time from `--timestamps`, which has nanoseconds, or the prefix of a CRI log file. */
const RUNTIME_TIME = new RegExp(
  String.raw`^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{9}|(?:\.\d+)?(?=\S* std(?:out|err) [FP]))` +
    String.raw`(?:Z|[+-]\d\d:\d\d))(?: std(?:out|err) [FP])?(?: |$)`,
);
const LEVELS = 'TRACE|DEBUG|INFO|NOTICE|WARN(?:ING)?|ERROR|SEVERE|CRITICAL|FATAL|FINE(?:R|ST)?|TRC|DBG|INF|WRN|ERR';
const ONLY_LEVEL = new RegExp(`^(?:${LEVELS})$`, 'i');
const SAMPLE_LINES = 200;

/** Removes terminal escape sequences and zero-width characters, and replaces no-break spaces. */
export function cleanLine(line: string): string {
  return line.includes('\u001b') || line.includes('\u00a0') || WIDE_SPACE.test(line)
    ? line.replace(ANSI_ESCAPE, '').replace(OTHER_SPACE, ' ').replace(ZERO_WIDTH, '')
    : line;
}

/** Yields the lines of a text without building an array of them. */
export function* splitLines(text: string): Generator<string> {
  for (let start = 0; start < text.length;) {
    const feed = text.indexOf('\n', start);
    const end = feed < 0 ? text.length : feed;
    yield text.slice(start, end);
    start = end + 1;
  }
}

/** Yields every line of a text, cleaned and without its container prefix. */
export function* outputLines(text: string): Generator<OutputLine> {
  const hasCompose = hasComposePrefixes(text);
  let number = 0;
  for (const line of splitLines(text)) {
    const { source, container, time, text: output } = splitContainerPrefix(cleanLine(line), hasCompose);
    yield { number: ++number, source, container, time, text: output };
  }
}

export function splitContainerPrefix(line: string, hasCompose: boolean): Omit<OutputLine, 'number'> {
  const container = (hasCompose ? COMPOSE.exec(line) : null) ?? (line[0] === '[' ? KUBECTL.exec(line) : null);
  const output = container === null ? line : line.slice(container[0].length);
  const time = output[10] === 'T' ? RUNTIME_TIME.exec(output) : null;
  return {
    source: container?.[1],
    container: container?.[2],
    time: time?.[1],
    text: time === null ? output : output.slice(time[0].length),
  };
}

export function isLevel(word: string): boolean {
  return ONLY_LEVEL.test(word);
}

/**
 * Returns true if `name | ` is a container prefix in this text. A single such line can be a table row, and Compose
 * prints lines of its own between those of the containers, so a third of the lines must have the prefix.
 */
export function hasComposePrefixes(text: string): boolean {
  let lines = 0;
  let prefixed = 0;
  for (const line of splitLines(text)) {
    if (line.trim() === '') continue;
    const name = COMPOSE.exec(cleanLine(line))?.[1];
    if (name !== undefined && !isLevel(name)) prefixed++;
    if (++lines === SAMPLE_LINES) break;
  }
  return prefixed > 0 && prefixed * 3 >= lines;
}

const DATE =
  String.raw`\d{4}[-/]\d\d?[-/]\d\d?|\d\d?[-/.]\d\d?[-/.]\d{4}|${SHORT_DATE}` +
  String.raw`|\d\d?[/ -][A-Z][a-z]{2}[/ -]\d{4}|[A-Z][a-z]{2} {1,2}\d\d?`;
const TIME_OF_DAY = String.raw`\d\d?:\d\d:\d\d(?:[.,]\d+)?(?: ?[AP]M\b)?(?:Z| ?UTC\b| ?[+-]\d\d:?\d\d\b)?`;
/** A date and time, a time of day, or a Unix time. */
const TIME = new RegExp(String.raw`(?:(?:${DATE})[T ,:]{1,2})?${TIME_OF_DAY}|\d{10,19}(?:\.\d+)?(?![\w.])`, 'y');
/** The header of glog and klog, with a thread id: `I0302 10:00:00.000100    7 `. */
const GLOG = /[IWEF](\d{4} \d\d:\d\d:\d\d\.\d+) +\d+ /y;
/** Python's default format: `INFO:name:`. */
const PYTHON = /(?:DEBUG|INFO|WARNING|ERROR|CRITICAL):([\p{L}\d_][\p{L}\d_.-]*(?: \d+)?):/uy;
const LEVEL = new RegExp(String.raw`(?:${LEVELS})(?=[\s:|\])]|$)`, 'y');
/** A level in lower case is also an ordinary word, so it needs a delimiter other than a space. */
const LOWER_CASE_LEVEL = new RegExp(String.raw`(?:${LEVELS})(?=[:\t]| *[|\]])`, 'iy');
/** `raft.go:88`, `node.py:12`, `(Server.java:40)`. */
const SOURCE_LOCATION =
  /\(?[\w./-]+\.(?:go|py|rs|java|kt|scala|[cm]?[jt]s|cc?|cpp|h|rb|exs?|erl|cs):\d+\)?(?=[\s:\]])/y;
/** A name between delimiters, ` - name - ` or `| name |`, or before a dash, as in Logback's `a.b.Server - `. */
const DELIMITED_NAME = /([\p{L}_][\p{L}\d_.$:@/-]*(?: \d+)?) +(?:-|\|)(?= )/uy;
/** The host and program of a syslog line. */
const SYSLOG = /([\w.-]+) ([\w./-]+)\[\d+\]:(?= )/y;
/** A name in brackets. Before an arrow it is the sender of a message. */
const BRACKETED_NAME = /\[ *([\p{L}\d_][^[\]"{}]{0,80}?) *\](?=[\s:[])(?!\s*(?:[-=]+>|<[-=]|[→←]))/uy;
const DELIMITERS = /(?:[\s:|,\])]|-+(?=\s))*/y;
const MAX_TAGS = 16;
const NO_TAGS: readonly string[] = [];

/** Splits off the time, level, logger, thread and source location that precede the text of a log record. */
export function splitLoggerPrefix(line: string): LoggerPrefix {
  let at = 0;
  let time: string | undefined;
  let tags = NO_TAGS;
  let hasLevel = false;
  const take = (pattern: RegExp, from = at): RegExpExecArray | null => {
    pattern.lastIndex = from;
    const match = pattern.exec(line);
    if (match === null) return null;
    DELIMITERS.lastIndex = pattern.lastIndex;
    DELIMITERS.test(line);
    at = DELIMITERS.lastIndex;
    return match;
  };
  while (at < line.length && tags.length < MAX_TAGS) {
    let inner = line[at] === '[' || line[at] === '(' ? at + 1 : at;
    while (line[inner] === ' ') inner++;
    if (time === undefined && (time = take(TIME, inner)?.[0] ?? take(GLOG)?.[1]) !== undefined) continue;
    const python: RegExpExecArray | null = hasLevel ? null : take(PYTHON);
    if (!hasLevel && (python ?? take(LEVEL, inner) ?? take(LOWER_CASE_LEVEL, inner)) !== null) {
      hasLevel = true;
      if (python !== null) tags = [...tags, python[1]!];
      continue;
    }
    if (take(SOURCE_LOCATION, inner) !== null) continue;
    const names = line[at] === '[' ? take(BRACKETED_NAME) : at === 0 ? null : (take(DELIMITED_NAME) ?? take(SYSLOG));
    if (names === null) break;
    tags = [...tags, ...names.slice(1)];
  }
  return { time, tags, rest: line.slice(at) };
}
