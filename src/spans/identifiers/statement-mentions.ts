/** Finds the identifiers in the key of a command, and in the condition of an SQL statement. */
import type { DatabaseFacts } from '../facts/span-facts';
import { commandsIn, isKeyValueCommand, keyIn } from '../key-value-commands';
import { dialectOf } from '../sql/dialects';
import { readSql } from '../sql/query';
import { memoizeByQuery } from '../sql/query-cache';
import { scanSql } from '../sql/scanner';
import { BARE_KIND, kindOfField, kindOfName } from './kinds';
import { addMention } from './mention';
import type { Mention } from './mention';

const KEY_SEPARATOR = /[:/|{}"']+|(?<=^\p{L}+)[-_.](?=\d+$)/u;
const MAY_COMPARE_LITERAL = /(?:=|\bin\s*\()\s*['"\d]/i;
/** A text is `'N`, with its number among the texts. The groups are the qualifier, the column and the literals. */
const COMPARISON = /(?:\b(\w+)\.)?\b([a-z_]\w*)\s*(?:=\s*('?\d+)(?![\w.]|\s*[-+*/])|\sin\s*\(([\d\s,']+)\))/gi;
/** The group is a column that is compared with a bound parameter. */
const PARAMETER_COMPARISON = /\b([a-z_]\w*)\s*=\s*[$?:@%]/gi;
const INSERTED_COLUMNS = /\binsert\s+into\s+[\w.]+\s*\(([\w\s,]+)\)/i;
/** The kind of a whole key. */
const KEY_KIND = 'key';
/** A statement with more values is about none of them. */
const MAX_LISTED_VALUES = 20;

export function statementMentions({ query, system = '' }: DatabaseFacts): readonly Mention[] {
  return query === undefined ? [] : mentionsOfQuery(query, system);
}

/** Returns the kinds of the columns by which a statement selects its rows without a recorded value, or that it inserts. */
export function rowColumnKinds({ query, system = '' }: DatabaseFacts): readonly string[] {
  return query === undefined ? [] : columnKindsOfQuery(query, system);
}

/**
 * Returns the identifiers of a key such as `user:34:profile`. The kind of a value is the part before it. If no part is
 * certain to be a value, the whole key is the identifier.
 */
export function keyMentions(key: string): Mention[] {
  const mentions: Mention[] = [];
  const parts = key.split(KEY_SEPARATOR).filter(Boolean);
  const isWord = (part: string): boolean => !/\d/.test(part);
  const hasOnlyWords = parts.every(isWord);
  for (let n = 1; n < parts.length; n++) {
    const [before, part] = [parts.slice(0, n).findLast((each) => !/^v\d+$/.test(each)), parts[n]!];
    if (before === undefined || !isWord(before) || /^v\d+$/.test(part)) continue;
    // Only the second word of `cart:alice` can be a value. In `cache:user:alice` and `user:alice:cart`, any word can.
    if (!isWord(part)) addMention(mentions, kindOfName(before).kind, part, 'key');
    else if (hasOnlyWords) addMention(mentions, kindOfName(before).kind, part, parts.length === 2 ? 'field' : 'guess');
  }
  if (hasOnlyWords && !/[?*[<…]/.test(key) && mentions.every(({ place }) => place === 'guess'))
    addMention(mentions, KEY_KIND, key, 'field');
  return mentions;
}

const mentionsOfQuery = memoizeByQuery((query, system): readonly Mention[] => {
  if (isKeyValueCommand(query, system)) return commandsIn(query).flatMap((each) => keyMentions(keyIn(each) ?? ''));
  return MAY_COMPARE_LITERAL.test(query) ? conditionMentions(query, system) : [];
});

const columnKindsOfQuery = memoizeByQuery((query, system): readonly string[] => {
  const { code, conditions } = codeOf(query, system);
  const compared = Array.from(conditions.matchAll(PARAMETER_COMPARISON), ([, column]) => column!);
  const columns = [...compared, ...(INSERTED_COLUMNS.exec(code)?.[1]!.split(',') ?? [])];
  return [...new Set(columns.flatMap((column) => kindOfField(column.trim())?.kind ?? []))];
});

/** Returns a statement without its comments and quotes, and its conditions. Each text is replaced by its number. */
function codeOf(query: string, system: string): { code: string; conditions: string; texts: string[] } {
  const texts: string[] = [];
  let code = '';
  for (const { kind, source } of scanSql(query, dialectOf(system))) {
    if (kind === 'text') code += `'${texts.push(source.slice(1, -1)) - 1}`;
    else code += kind === 'code' ? source : kind === 'name' ? source.slice(1, -1).replace(/\W/g, '_') : ' ';
  }
  // The assignments of a later statement, or of an upsert, are no conditions.
  const conditions = code.match(/\bwhere\b(?:(?!\bset\b)[^;])*/gi) ?? [];
  return { code, conditions: conditions.join(';'), texts };
}

function conditionMentions(query: string, system: string): Mention[] {
  const { code, conditions, texts } = codeOf(query, system);
  const mentions: Mention[] = [];
  for (const [, qualifier, column, single, list] of conditions.matchAll(COMPARISON)) {
    const named = kindOfField(column!);
    const kind = named?.kind === BARE_KIND ? kindOfTable(query, system, qualifier, code) : named?.kind;
    const literals = (single ?? list!).split(',').map((literal) => literal.trim());
    if (kind === undefined || literals.length > MAX_LISTED_VALUES) continue;
    for (const literal of literals) {
      const value = literal.startsWith("'") ? (texts[Number(literal.slice(1))] ?? '') : literal;
      addMention(mentions, kind, value, named!.isId ? 'condition' : 'field');
    }
  }
  return mentions;
}

/** Returns undefined if it is unclear to which table a column belongs. */
function kindOfTable(query: string, system: string, qualifier: string | undefined, code: string): string | undefined {
  const names = [...new Set(readSql(query, system).tables.map(({ name }) => name.toLowerCase()))];
  const alias = qualifier?.toLowerCase();
  const aliased = alias && new RegExp(String.raw`\b(\w+)\s+(?:as\s+)?${alias}\b(?!\.)`, 'i').exec(code)?.[1];
  const name = names.length === 1 ? names[0] : names.find((each) => each === alias || each === aliased?.toLowerCase());
  return name === undefined ? undefined : kindOfName(name).kind;
}
