/** The name of an operation in a shared copy. A statement is named by its verb, with its tables, its key or its path. */
import type { DatabaseFacts, HttpFacts } from '../spans/facts/span-facts';
import { isKeyValueCommand, keyIn, startsWithKeyValueVerb } from '../spans/key-value-commands';
import { generalSql, normalizeQuery } from '../spans/sql/normalize';
import { readSql } from '../spans/sql/query';
import { documentLabel } from './graph/operation-labels';
import { HTTP_REQUEST, MAX_NAME_CHARS, PLAIN_WORD, shortenName, withoutQuery } from './shortened-names';
import type { IsRoute } from './shortened-names';

export interface NameForms {
  /** What the author can restore. For a statement, that is never more than its verb and its key or path. */
  readonly whole: string;
  readonly short: string;
}

interface NameFacts {
  readonly db?: Partial<DatabaseFacts> | undefined;
  readonly http?: Pick<HttpFacts, 'method'> | undefined;
}

const MIN_TRUNCATED_CHARS = 30;
const MAX_LISTED = 3;
/** The first word of these verbs is another statement, or none. */
const LONG_VERBS = '(?:start|prepare) transaction|(?:commit|rollback) prepared';
/** A plain `ROLLBACK` would say that the whole transaction was undone. */
const PARTIAL_ROLLBACK = /^rollback (?:work |transaction )?to\b/i;
const SQL_VERB = new RegExp(
  `^(?:${LONG_VERBS}|${`select insert update delete merge upsert replace truncate with call exec execute begin commit end
  rollback abort save savepoint release set reset show use discard deallocate prepare declare fetch close lock unlock create
  alter drop grant revoke copy explain analyze vacuum listen notify pragma describe do match`
    .split(/\s+/)
    .join('|')})\\b`,
  'i',
);
/** A span name that is a whole statement, as opposed to a summary such as `SELECT orders`. */
const STATEMENT_NAME = /^[{[]\s*["'{]|^(?:select|insert|update|delete|with|call|exec)\b[^]*(?:[=<>('"$]|\bwhere\b)/i;
const DOCUMENT_COMMAND =
  /^\{\s*["']?(find|insert|update|delete|aggregate|count|distinct|findAndModify)["']?\s*:\s*["']([\w.-]{1,100})["']/;

/** Takes the recorded or the general name of a span. No form is empty, unless the name is. */
export function spanNameForms(name: string, facts: NameFacts, isRoute?: IsRoute): NameForms {
  if (isOwnStatement(name, facts)) return statementNameForms(name, facts);
  if (isStatementName(name, facts))
    return statementNameForms(name, facts.db?.query === undefined ? facts : { db: { system: facts.db.system } });
  const short = shortenName(name, facts.http?.method === undefined ? 'operation' : 'request', isRoute);
  return { whole: name, short: short || (name && 'operation') };
}

/** Returns whether a name is the statement of its span, or most of it. Other spans can share a shorter name. */
export function isOwnStatement(name: string, { db }: NameFacts): boolean {
  const { query, system = '' } = db ?? {};
  if (query === undefined) return false;
  if (name === query || name === normalizeQuery(query)) return true;
  if (name === generalSql(query, system)) return true;
  return name.length >= MIN_TRUNCATED_CHARS && query.startsWith(name.replace(/(?:…|\.\.\.)$/, ''));
}

/** Some tracers record a statement only as the name of its span, or only its start. */
function isStatementName(name: string, { db }: NameFacts): boolean {
  const { query, system } = db ?? {};
  if (query?.startsWith(name) === true && name.includes(' ')) return true;
  if ((query ?? system) !== undefined && isKeyValueCommand(name, system ?? '')) return startsWithKeyValueVerb(name);
  const start = name.slice(0, MAX_NAME_CHARS);
  return STATEMENT_NAME.test(start) || (system !== undefined && SQL_VERB.test(start) && /['"=(]/.test(start));
}

/** `name` may be the general form of the statement. */
export function statementNameForms(name: string, { db }: NameFacts): NameForms {
  const { query = name, system = '', operation } = db ?? {};
  if (isKeyValueCommand(query, system)) return commandForms(name);
  const start = query.trimStart().slice(0, MAX_NAME_CHARS);
  if (HTTP_REQUEST.test(start)) {
    // The body of the request follows its path.
    const line = /^\S+ \S*\/\S*/.exec(name.trimStart().slice(0, MAX_NAME_CHARS))?.[0];
    const short = shortenName(line ?? start, 'request');
    return { whole: line === undefined ? short : withoutQuery(line), short };
  }
  const fallback = operation !== undefined && PLAIN_WORD.test(operation) ? operation : undefined;
  const label = fallback && documentLabel(db);
  if (/^[{[]/.test(start))
    return unshortened(label ?? DOCUMENT_COMMAND.exec(start)?.slice(1).join(' ') ?? fallback ?? 'query');
  const isCommand = system === '' && !SQL_VERB.test(start) && startsWithKeyValueVerb(start);
  return isCommand ? commandForms(name) : unshortened(shortSql(query, system) ?? label ?? fallback ?? 'query');
}

function unshortened(name: string): NameForms {
  return { whole: name, short: name };
}

function shortSql(query: string, system: string): string | undefined {
  const labels = readSql(query, system).statements.flatMap(({ code, label, tables }) => {
    if (label !== undefined) return label;
    if (PARTIAL_ROLLBACK.test(code)) return 'ROLLBACK TO SAVEPOINT';
    const verb = SQL_VERB.exec(code)?.[0].toUpperCase();
    return verb === undefined ? [] : `${verb} ${listed([...new Set(tables.map(({ name }) => name))], ', ')}`.trim();
  });
  return listed([...new Set(labels)], '; ') || undefined;
}

function listed(items: readonly string[], separator: string): string {
  return [...items.slice(0, MAX_LISTED), ...(items.length > MAX_LISTED ? ['…'] : [])].join(separator);
}

function commandForms(command: string): NameForms {
  const start = command.slice(0, MAX_NAME_CHARS);
  const verb = /^\s*([a-z][a-z._]{0,29})(?:\s|$)/i.exec(start)?.[1];
  const key = verb === undefined ? undefined : keyIn(start);
  if (key === undefined) return unshortened(verb ?? 'command');
  const short = `${verb} ${shortenName(key, 'key') || '…'}`;
  // The general form of a command may have no key left to restore.
  return { whole: key === '?' ? short : `${verb} ${key}`, short };
}
