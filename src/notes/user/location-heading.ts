/**
 * Formats and parses the location of a note as a readable heading:
 *
 *     The whole run
 *     Lane shop
 *     At the first lose of Reply from shop to alice
 *     From the first send of Charge up to the 2nd timer on alice
 *
 *     event = "the" ordinal kind { "of" type | "from" node | "to" node | "on" node | "with" field value }
 *
 * A value that is not a single plain word is written as JSON in backticks. `at` and `until` are rules, so a heading
 * keeps its meaning after a rerun.
 */
import { ORDINAL_WORDS, ordinal } from '../../base/wording/count';
import { FIND_BY } from '../../trace/kinds';
import { EVENT_KINDS } from '../../trace/trace';
import type { EventKind, Plain } from '../../trace/trace';
import type { EventRule } from '../../trace/match';
import { nearest } from '../../base/wording/suggest';
import type { EventRole, SpanId } from '../../trace/span-report/event-keys';

/** The stored form of an `EventKey`. */
export interface SpanEventId extends SpanId {
  readonly role: EventRole;
  readonly variant?: number | undefined;
}

/** The target of a note: the whole run (no fields), a lane, an event, or the events from `at` to `until`. */
export interface NoteLocation {
  readonly at?: EventRule;
  readonly until?: EventRule;
  readonly lane?: string;
  /** In a span trace, these take precedence over the rules. */
  readonly atSpan?: SpanEventId | undefined;
  readonly untilSpan?: SpanEventId | undefined;
}

export type NoteLocationResult =
  | { readonly ok: true; readonly place: NoteLocation }
  | { readonly ok: false; readonly message: string };

const CLAUSES = { of: 'type', from: 'from', to: 'to', on: 'node' } as const;
/** The fields that use the generic `with` clause, and their value types. */
const WITH_FIELDS: { readonly [field: string]: 'text' | 'number' | 'boolean' | 'plain' } = Object.fromEntries(
  Object.entries({ ...FIND_BY, branches: 'string' }).flatMap(([field, type]) =>
    Object.values<string>(CLAUSES).includes(field)
      ? []
      : [
          [
            field,
            type === 'number' || type === 'boolean' ? type : type === 'any' || type === 'object' ? 'plain' : 'text',
          ],
        ],
  ),
);
/** The string-valued fields, in the order in which they appear in a heading. */
export const TEXT_RULE_FIELDS = [
  ...Object.values(CLAUSES),
  ...Object.keys(WITH_FIELDS).filter((field) => WITH_FIELDS[field] === 'text'),
] as readonly (keyof EventRule)[];
const WORD = /^[\p{L}\p{N}_][\p{L}\p{N}_.:+/-]*$/u;
const LINE_PREFIX = 'line-';
const MAX_CHARS = 2_000;

/** Formats a location as the heading of a note. */
export function formatLocationHeading({ at, until, lane }: NoteLocation): string {
  if (lane !== undefined) return `Lane ${valueText(lane)}`;
  if (at === undefined) return 'The whole run';
  return until === undefined
    ? `At ${formatEventRule(at)}`
    : `From ${formatEventRule(at)} up to ${formatEventRule(until)}`;
}

/** Formats a rule: `the first lose of Reply from shop to alice`. */
export function formatEventRule(named: EventRule): string {
  const rule = withStoredLine(named);
  const clauses = Object.entries(CLAUSES).flatMap(([word, field]) =>
    rule[field] === undefined ? [] : [`${word} ${valueText(rule[field])}`],
  );
  const others = Object.keys(WITH_FIELDS).flatMap((field) => {
    const value = rule[field as keyof EventRule];
    return value === undefined ? [] : [`with ${field} ${valueText(value)}`];
  });
  return ['the', ordinal(rule.nth ?? rule.sent ?? 1), rule.kind, ...clauses, ...others].join(' ');
}

/** Parses a heading. Its first word is case-insensitive. */
export function parseLocationHeading(heading: string): NoteLocationResult {
  if (heading.length > MAX_CHARS) return failure('the heading is too long');
  const words = heading.match(/`[^`]*`|\S+/g) ?? [];
  const first = (words[0] ?? '').toLowerCase();
  if (/^the whole(?: run)?$/i.test(words.join(' '))) return { ok: true, place: {} };
  if (first === 'lane' && words.length === 2) {
    const lane = parseValue(words[1]!, 'text');
    return lane === undefined
      ? failure(`${words[1]} is not the name of a node`)
      : { ok: true, place: { lane: lane as string } };
  }
  if (first === 'at') {
    const rule = parseRule(words.slice(1));
    return 'message' in rule ? failure(rule.message) : { ok: true, place: { at: rule } };
  }
  if (first === 'from') {
    const up = words.findIndex((word, k) => word === 'up' && words[k + 1] === 'to');
    if (up < 0) return failure('a stretch is written “From the first … up to the second …”');
    const [at, until] = [parseRule(words.slice(1, up)), parseRule(words.slice(up + 2))];
    if ('message' in at) return failure(at.message);
    return 'message' in until ? failure(until.message) : { ok: true, place: { at, until } };
  }
  return failure(
    'a heading says where its note belongs: “The whole run”, “Lane shop”, “At the first lose of Reply”, “From the first send up to the first lose”',
  );
}

function parseRule(words: readonly string[]): EventRule | { readonly message: string } {
  const [article, ordinalWord = '', kindName = '', ...clauses] = words;
  const nth = parseOrdinal(ordinalWord);
  if (article?.toLowerCase() !== 'the' || nth === undefined)
    return { message: 'an event is written “the first lose of Reply from shop to alice”' };
  const kind = EVENT_KINDS.find((each): each is EventKind => each === kindName);
  if (kind === undefined) {
    const suggestion = nearest(kindName, EVENT_KINDS);
    return {
      message: `“${kindName.slice(0, 40)}” is no kind of event${suggestion === undefined ? '' : `; did you mean ${suggestion}?`}`,
    };
  }
  const fields: { [field: string]: Plain } = {};
  for (let i = 0; i < clauses.length;) {
    const word = clauses[i]!;
    const field =
      word === 'with'
        ? clauses[i + 1]
        : Object.hasOwn(CLAUSES, word)
          ? CLAUSES[word as keyof typeof CLAUSES]
          : undefined;
    const text = clauses[i + (word === 'with' ? 2 : 1)];
    if (field === undefined || text === undefined || (word === 'with' && !Object.hasOwn(WITH_FIELDS, field)))
      return {
        message: `“${clauses
          .slice(i, i + 2)
          .join(' ')
          .slice(0, 40)}” says nothing of an event`,
      };
    const value = parseValue(text, WITH_FIELDS[field] ?? 'text');
    if (value === undefined) return { message: `${text.slice(0, 40)} is not a ${field}` };
    if (Object.hasOwn(fields, field)) return { message: `the ${field} appears twice` };
    fields[field] = value;
    i += word === 'with' ? 3 : 2;
  }
  return withParsedLine({ kind, ...fields, ...(nth === 1 ? {} : { nth }) });
}

/** A heading and a link store the identity of a line as a value of `branches`. */
export function withStoredLine({ line, ...rule }: EventRule): EventRule {
  return line === undefined ? rule : { ...rule, branches: LINE_PREFIX + line };
}

export function withParsedLine(stored: EventRule): EventRule {
  const { branches, ...rule } = stored;
  return branches?.startsWith(LINE_PREFIX) === true ? { ...rule, line: branches.slice(LINE_PREFIX.length) } : stored;
}

export function parseOrdinal(word: string): number | undefined {
  const index = ORDINAL_WORDS.indexOf(word.toLowerCase());
  if (index >= 0) return index + 1;
  const digits = /^([1-9]\d{0,8})(?:st|nd|rd|th)$/.exec(word)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

function valueText(value: Plain): string {
  if (typeof value === 'number' || typeof value === 'boolean' || value === null) return String(value);
  if (typeof value === 'string' && WORD.test(value) && !/^(?:true|false|null|[\d.+-]+)$/.test(value)) return value;
  // Escape the characters that would break a heading: backticks, control characters and line separators.
  return `\`${JSON.stringify(value).replace(/[`\u007f-\u009f\u2028\u2029]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)}\``;
}

function parseValue(word: string, type: 'text' | 'number' | 'boolean' | 'plain'): Plain | undefined {
  let value: Plain = word;
  if (word.startsWith('`')) {
    try {
      value = JSON.parse(word.slice(1, -1)) as Plain;
    } catch {
      return undefined;
    }
  } else if (type !== 'text' && /^(?:true|false|null|-?\d+(?:\.\d+)?)$/.test(word)) value = JSON.parse(word) as Plain;
  return type === 'plain' || (type === 'text' ? typeof value === 'string' && value !== '' : typeof value === type)
    ? value
    : undefined;
}

function failure(message: string): NoteLocationResult {
  return { ok: false, message };
}
