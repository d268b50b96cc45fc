/** Reads an SQL query: its statements, its tables and its short label. */
import { isQuery } from './clauses';
import { dialectOf } from './dialects';
import type { Dialect } from './dialects';
import { MAX_CODE_CHARS, shortenedCode } from './long-code';
import { codeOf } from './normalize';
import { memoizeByQuery } from './query-cache';
import { MAX_SQL_CHARS, scanSql } from './scanner';
import { tableUsesOf } from './tables';
import type { StatementUses, UsedTable } from './tables';
import { MAX_DEPTH, codeOfTerms, splitTerms, termsOf, wordSet } from './terms';
import type { Term } from './terms';

export interface SqlStatement {
  /** The statement without its WITH clause, quotes and comments, and with `?` for each value or parameter. */
  readonly code: string;
  /** The statements that its WITH clause defines. */
  readonly commonTables: readonly SqlStatement[];
  /** Each table once for each kind of use, also those of subqueries and common tables. The main table is the first. */
  readonly tables: readonly UsedTable[];
  /** The verb with the main table, such as `SELECT orders`. Undefined if that table is unclear. */
  readonly label: string | undefined;
}

export interface SqlQuery extends Pick<SqlStatement, 'tables' | 'label'> {
  readonly statements: readonly SqlStatement[];
  /** True if the text ends inside a statement, or could not be read to its end. */
  readonly isTruncated: boolean;
  /** True if its code is too long or too deeply nested to be read whole. */
  readonly exceedsLimit: boolean;
  /** True if it has `?` in place of each table, because a sanitizer has taken quoted names for values. */
  readonly hidesTables: boolean;
}

const BEFORE_TABLE = wordSet('from into update');
/** The end of a truncated text: an ellipsis, an operator, or a keyword that needs an operand. */
const OPEN_END = /(?:[.…,=<>+$-]|\b(?:and|or|not|where|set|from|into|select|conflict|do))$/i;
const LABELLED_VERB = /^(?:SELECT|INSERT|REPLACE|UPSERT|MERGE|UPDATE|DELETE)$/;
/** A write that ends at its table is truncated, possibly inside that name. */
const ENDS_AT_TARGET = /^(?:(?:insert|replace|upsert|merge)(?: into)?|update) [^ (]+$/i;

/** `query` is a recorded query or its general name. `system` is the value of `db.system.name`, or empty. */
export const readSql = memoizeByQuery((query, system): SqlQuery =>
  readCode(codeOf(scanSql(query, dialectOf(system))), system),
);

/** Many queries differ only in their values, and so have the same code. */
const readCode = memoizeByQuery((code, system) => queryOfCode(code, dialectOf(system)));

/** Returns whether a limit leaves a part of a recorded query unread. A text that its tracer truncated exceeds none. */
export function exceedsSqlLimit(query: string, system: string): boolean {
  if (query.length > MAX_SQL_CHARS) return true;
  const mayExceed = query.length > MAX_CODE_CHARS || query.split(/[([]/, MAX_DEPTH + 2).length > MAX_DEPTH + 1;
  return mayExceed && readSql(query, system).exceedsLimit;
}

function queryOfCode(whole: string, dialect: Dialect): SqlQuery {
  const isTooLong = whole.length > MAX_CODE_CHARS;
  const code = isTooLong ? shortenedCode(whole, dialect) : whole;
  const { terms, isBalanced, isTooDeep = false } = termsOf(scanSql(code, dialect));
  const isTruncated = !isBalanced || OPEN_END.test(code);
  const parts = splitTerms(terms, (word) => word === ';').filter(({ length }) => length > 0);
  const statements = parts.map((part) => statementOf(tableUsesOf(part, dialect, isTruncated && part === parts.at(-1))));
  const tables = distinct(statements.flatMap((statement) => statement.tables));
  const hidesTables = tables.length === 0 && hasValueAsTable(terms, true);
  const label = statements.length === 1 ? statements[0]!.label : undefined;
  return { statements, isTruncated, exceedsLimit: isTooLong || isTooDeep, hidesTables, tables, label };
}

/** The FROM of a function, as in `extract(year FROM ?)`, precedes a value. */
function hasValueAsTable(terms: readonly Term[], isStatement: boolean): boolean {
  return terms.some(({ word, inner }, n) =>
    inner === undefined
      ? isStatement && BEFORE_TABLE.has(word) && terms[n + 1]?.word === '?'
      : hasValueAsTable(inner, isQuery(inner)),
  );
}

function statementOf({ body, commonTables, main, all }: StatementUses): SqlStatement {
  const named = main?.use === 'write' ? main : mainOfRead(main, distinct(all));
  const code = codeOfTerms(body);
  const hasLabel = named !== undefined && LABELLED_VERB.test(named.verb) && !ENDS_AT_TARGET.test(code);
  return {
    code,
    commonTables: commonTables.map(statementOf),
    tables: distinct(named === undefined ? all : [named, ...all]),
    label: hasLabel ? `${named.verb} ${named.name}` : undefined,
  };
}

/** A SELECT whose common table writes is named after that write. */
function mainOfRead(main: UsedTable | undefined, all: readonly UsedTable[]): UsedTable | undefined {
  const written = all.filter(({ use }) => use === 'write');
  return written.length === 0 ? main : written.length === 1 ? written[0] : undefined;
}

function distinct(tables: readonly UsedTable[]): UsedTable[] {
  const seen = new Set<string>();
  return tables.filter(({ use, schema, name }) => seen.size < seen.add(`${use} ${schema} ${name}`.toLowerCase()).size);
}
