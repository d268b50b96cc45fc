/** The general names of statements. Calls that differ only in their values are one operation, and share a row. */
import { factsOf } from './facts/read-facts';
import { commandWithoutValues, isKeyValueCommand, startsWithKeyValueVerb } from './key-value-commands';
import type { Span } from './span';
import { generalSql, normalizeQuery } from './sql/normalize';
import { memoizeByQuery } from './sql/query-cache';
import { sqlSummaryOf } from './sql/summary';
import { exceedsSqlLimit } from './sql/query';

const DOCUMENT_SYSTEM = /mongo|dynamo|elastic|opensearch/i;
/** A string of a document, with the colon that makes it a key. */
const DOCUMENT_STRING = /("(?:[^"\\]|\\[^])*(?:"|\\?$)|'(?:[^'\\]|\\[^])*(?:'|\\?$))(\s*(?::|=>))?/g;
/** The value of these keys is the name of a collection. */
const COLLECTION_KEY = /^\{\s*["']?(?:find|insert|update|delete|aggregate|count|distinct|findAndModify)["']?\s*:\s*$/;
const MAX_COLLECTION_OFFSET = 30;
/** The rest of a longer document is not read, because an expression needs stack space for each character. */
const MAX_DOCUMENT_CHARS = 100_000;
/** A span name that is a whole statement, as opposed to a summary such as `SELECT orders`. */
const STATEMENT_NAME = /'|^[{[]|^(?:select|insert|update|delete|with|call|exec)\b[^]*[=<>(]/i;

/** Some tracers record a statement only as the name of its span. Any other name is its own general name. */
export function generalName(name: string, span: Span): string {
  const { query, system } = factsOf(span).db ?? {};
  if (query !== undefined) return generalQuery(query, system);
  if (system === undefined) return name;
  // A span without its statement may be named only after its database.
  const summary = sqlSummaryOf(factsOf(span));
  if (summary !== undefined && !name.includes(summary.table)) return summary.label;
  const isStatement = isKeyValueCommand(name, system) ? startsWithKeyValueVerb(name) : STATEMENT_NAME.test(name);
  return isStatement ? generalQuery(name, system) : name;
}

export function generalQuery(query: string, system = ''): string {
  return generalNameOf(query, system);
}

const generalNameOf = memoizeByQuery((query, system): string => {
  if (isDocument(query, system)) return normalizeQuery(generalDocument(query.slice(0, MAX_DOCUMENT_CHARS)));
  return isKeyValueCommand(query, system) ? commandWithoutValues(query) : generalSql(query, system);
});

/** Returns whether a limit leaves a part of a recorded query unread. */
export function exceedsQueryLimit(query: string, system: string): boolean {
  if (isDocument(query, system)) return query.length > MAX_DOCUMENT_CHARS;
  return !isKeyValueCommand(query, system) && exceedsSqlLimit(query, system);
}

function isDocument(query: string, system: string): boolean {
  return /^\s*[{[]/.test(query) || DOCUMENT_SYSTEM.test(system);
}

function generalDocument(document: string): string {
  return document.replace(DOCUMENT_STRING, (match: string, _: string, colon: string | undefined, at: number) => {
    const isCollection = at <= MAX_COLLECTION_OFFSET && COLLECTION_KEY.test(document.slice(0, at));
    return colon !== undefined || isCollection ? match.replaceAll("'", '"') : '"?"';
  });
}
