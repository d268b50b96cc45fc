/** Parses the forms that state a value: `clock: 10:00:05`, and `stores x = 1 (version 2)`. */

export interface ClockForm {
  readonly is: 'clock';
  /** As the author wrote it. A story has no time axis, so it is never converted. */
  readonly reading: string;
}

export interface StoreForm {
  readonly is: 'store';
  readonly name: string;
  readonly value: string;
  /** The words in parentheses after the value, such as its timestamp. */
  readonly version: string | undefined;
}

interface Match {
  readonly form: ClockForm | StoreForm;
  readonly end: number;
}

/** Bounds the backtracking of the patterns. */
const MAX_CHARS = 300;
const END = String.raw`(?= *(?:$|\n|,(?:\s|$)|[;(]|[.!](?:\s|$))| [-–—]\s)`;

/** A number, a time of day, or a date with a time. */
const NUMBER = String.raw`[-−+]?(?:\d{4}-\d\d-\d\d[T\s])?\d+(?:[:.,]\d+)*`;
const UNIT = String.raw`\s?(?:[nµμum]?s|sec|seconds?|min|h|d|[ap]m|utc|z|[нм]?с|мкс|сек|мин|ч)(?!\p{L})`;
const AMOUNT = String.raw`${NUMBER}(?:${UNIT}(?:\s${NUMBER}${UNIT}){0,3})?`;
/** An uncertain reading is a range, or has a tolerance. */
const CLOCK = new RegExp(String.raw`^clock:\s*(${AMOUNT}(?:(?:\s?[-–±]\s?|\sto\s)${AMOUNT})?)${END}`, 'iu');

const QUOTED = String.raw`["“«][^]+?["”»]`;
const WORD = String.raw`[\p{L}\p{N}_$][^\s=,;(<>!]*`;
/** With more words, the note is a sentence such as `stores the token with ttl = 60`. */
const NAME = String.raw`${QUOTED}|${WORD}(?:\s${WORD}(?=\s=\s))?`;
const BRACKETS = String.raw`\[[^\]]*\]|\{[^}]*\}|(?<=\S)\([^)]*\)`;
const BARE_VALUE = String.raw`(?![\s=>,;])(?:${BRACKETS}|[^\n([{])+?(?!(?<=\S)\()`;
/** A comma belongs to a bare value, as in `milk, eggs`. */
const VALUE = String.raw`${QUOTED}|${BARE_VALUE}(?! *,(?!\n))`;
const STORE = new RegExp(String.raw`^stores\s(${NAME})\s?=\s?(${VALUE})(?:\s\(([^()]+)\))?${END}`, 'iu');
const NEXT_VALUE = new RegExp(String.raw`^(?:clock:|(?:stores\s)?(?:${NAME})\s?=)`, 'iu');
const ENDS_IN_NUMBER = new RegExp(String.raw`=\s?${NUMBER}$`, 'u');
const CLAUSE_START = /^(?:then|but|so|because|which|while|затем|потом|но|а|поэтому)\s/iu;
const AND = /^(?:and|и)\s/iu;

/** `text` has a line feed for each line break. `startsForm` tests for the other forms. */
export function matchValue(text: string, startsForm: (text: string) => boolean): Match | undefined {
  const searched = text.slice(0, MAX_CHARS);
  const match = matchClock(searched) ?? matchStore(searched, startsForm);
  return match?.end === MAX_CHARS ? undefined : match;
}

function matchClock(text: string): Match | undefined {
  const match = CLOCK.exec(text);
  return match === null ? undefined : { form: { is: 'clock', reading: words(match[1]!) }, end: match[0].length };
}

function matchStore(text: string, startsForm: (text: string) => boolean): Match | undefined {
  if (!/^stores\s/i.test(text)) return undefined;
  const next = [...text.matchAll(/,\s/g)].find(({ index }) => {
    const rest = text.slice(index + 2);
    const before = text.slice(0, index);
    return (NEXT_VALUE.test(rest) || startsForm(rest) || startsOwnText(before, rest)) && !isEnclosed(before);
  });
  const [whole, name = '', value = '', version] = STORE.exec(text.slice(0, next?.index).replace(/,$/, '')) ?? [];
  const form: StoreForm = {
    is: 'store',
    name: unquoted(name),
    value: unquoted(value),
    version: version && words(version),
  };
  return whole === undefined || form.name === '' || form.value === '' ? undefined : { form, end: whole.length };
}

/** The author's own text is a further clause, or words after a number. “and” after several items ends a list instead. */
function startsOwnText(before: string, rest: string): boolean {
  if (ENDS_IN_NUMBER.test(before)) return /^\p{L}/u.test(rest);
  return CLAUSE_START.test(rest) || (AND.test(rest) && !/,\s/.test(before));
}

/** Whether a text ends inside brackets or quotation marks. */
function isEnclosed(text: string): boolean {
  const count = (marks: RegExp): number => text.match(marks)?.length ?? 0;
  return count(/[([{“«]/g) > count(/[)\]}”»]/g) || count(/"/g) % 2 === 1;
}

function unquoted(text: string): string {
  return words(text.replace(/^["“«]([^]*)["”»]$/, '$1'));
}

function words(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}
