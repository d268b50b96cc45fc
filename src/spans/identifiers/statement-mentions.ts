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
/** A statement with more values is about none of them. */
const MAX_LISTED_VALUES = 20;

export function statementMentions({ query, system = '' }: DatabaseFacts): readonly Mention[] {
  return query === undefined ? [] : mentionsOfQuery(query, system);
}

/** Returns the identifiers of a key such as `user:34:profile`. The kind of a value is the part before it. */
export function keyMentions(key: string): Mention[] {
  const mentions: Mention[] = [];
  const parts = key.split(KEY_SEPARATOR).filter(Boolean);
  const isWord = (part: string): boolean => !/\d/.test(part);
  const hasOnlyWords = parts.every(isWord);
  for (let n = 1; n < parts.length; n++) {
    const [before, part] = [parts.slice(0, n).findLast((each) => !/^v\d+$/.test(each)), parts[n]!];
    if (before === undefined || !isWord(before) || /^v\d+$/.test(part)) continue;
    // The last word of `cart:alice` is a value, but that of `bull:mail:wait` is none.
    if (!isWord(part)) addMention(mentions, kindOfName(before).kind, part, 'key');
    else if (hasOnlyWords && n === parts.length - 1) addMention(mentions, kindOfName(before).kind, part, 'field');
  }
  return mentions;
}

const mentionsOfQuery = memoizeByQuery((query, system): readonly Mention[] => {
  if (isKeyValueCommand(query, system)) return commandsIn(query).flatMap((each) => keyMentions(keyIn(each) ?? ''));
  return MAY_COMPARE_LITERAL.test(query) ? conditionMentions(query, system) : [];
});

function conditionMentions(query: string, system: string): Mention[] {
  const texts: string[] = [];
  let code = '';
  for (const { kind, source } of scanSql(query, dialectOf(system))) {
    if (kind === 'text') code += `'${texts.push(source.slice(1, -1)) - 1}`;
    else code += kind === 'code' ? source : kind === 'name' ? source.slice(1, -1).replace(/\W/g, '_') : ' ';
  }
  // The assignments of a later statement, or of an upsert, are no conditions.
  const conditions = code.match(/\bwhere\b(?:(?!\bset\b)[^;])*/gi) ?? [];
  const mentions: Mention[] = [];
  for (const [, qualifier, column, single, list] of conditions.join(';').matchAll(COMPARISON)) {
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
