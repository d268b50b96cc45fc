/** Classifies SQL by the shape of its top level. A statement of any other shape is unknown. */
import { readSql } from '../../spans/sql/query';
import type { SqlStatement } from '../../spans/sql/query';
import { memoizeByQuery } from '../../spans/sql/query-cache';
import { insertOf, updateOf } from './sql-writes';
import { HARMLESS, UNKNOWN } from './statement';
import type { Statement } from './statement';

const WRITE = /^(?:insert|update|delete|merge|upsert|replace|truncate)\b/i;
/** A keyword that starts a further statement. `FOR UPDATE`, `DO UPDATE` and `THEN INSERT` are clauses. */
const FURTHER_STATEMENT =
  /[ )](?:(?<!\b(?:for|do|key|then|or) )(?:insert|update|delete)|merge(?! join)|truncate|exec(?:ute)?|rollback)(?: (?![=(])|$)/i;

/** The statements that write no rows. The first match applies. */
const CONTROL: readonly (readonly [Statement['kind'], RegExp])[] = [
  ['begin', /^(?:begin(?:$| (?:tran|work|isolation|read|deferred|immediate|exclusive))|start transaction\b)/i],
  ['commit', /^(?:commit\b|end(?: transaction| work)?$)/i],
  ['savepoint', /^save(?:point| transaction) (\S+)$/i],
  ['rollback-to', /^rollback (?:work |transaction )?to (?:savepoint )?(\S+)$/i],
  ['rollback', /^(?:rollback|abort)\b/i],
  ['harmless', /^(?:set|reset|show|use|discard|deallocate|release|lock|pragma|describe)\b/i],
];

const CALL = /(?<![\w.])([\w.]+) ?\(/g;
/** The keywords, types and built-in functions that may precede a parenthesis in a read. */
const READ_ONLY_CALLS: ReadonlySet<string> = new Set(
  `select from join lateral on using where and or not in exists any all some as by having over filter group with when
  then else case union except intersect distinct values top limit offset between like array row cast convert index
  varchar char numeric decimal timestamp count count_big sum min max avg coalesce nullif ifnull isnull if greatest least
  abs round floor ceil lower upper length trim concat substring substr replace now date date_trunc extract to_char
  row_number rank array_agg string_agg group_concat json_agg jsonb_agg json_build_object jsonb_build_object
  json_build_array json_extract row_to_json to_json to_jsonb unnest generate_series random gen_random_uuid version
  current_schema current_database current_setting set_config last_insert_id scope_identity row_count nextval currval
  sleep pg_sleep pg_advisory_lock pg_advisory_unlock pg_advisory_xact_lock pg_try_advisory_lock
  pg_try_advisory_xact_lock hashtext`.split(/\s+/),
);

/** Returns the statements of a query in order. */
export const sqlStatementsOf = memoizeByQuery((query, system): readonly Statement[] => {
  const read = readSql(query, system);
  if (read.isTruncated) return [unreadable(query)];
  const statements = read.statements.flatMap(withCommonTables).map(statementOf);
  // An unknown part may be procedural code that decides whether the other parts run.
  return statements.length === 0 || statements.includes(UNKNOWN) ? [UNKNOWN] : statements;
});

/** Returns what the start of an incomplete query shows. */
export function unreadable(query: string): Statement {
  return WRITE.test(query) ? { kind: 'write', repetition: 'unreadable' } : UNKNOWN;
}

function withCommonTables(statement: SqlStatement): SqlStatement[] {
  return [...statement.commonTables.flatMap(withCommonTables), statement];
}

function statementOf({ code: text, tables }: SqlStatement): Statement {
  // SQL Server needs no semicolons, so the first keyword of a batch does not describe the rest.
  if (FURTHER_STATEMENT.test(text)) return UNKNOWN;
  if (/^[( ]*(?:select\b|values\b|set \?)/i.test(text)) return isRead(text) ? HARMLESS : UNKNOWN;
  if (WRITE.test(text))
    return writeOf(text.toLowerCase(), tables.find(({ use }) => use === 'write')?.name.toLowerCase());
  for (const [kind, pattern] of CONTROL) {
    const match = pattern.exec(text);
    if (match !== null) return { kind, savepoint: match[1] };
  }
  return UNKNOWN;
}

/** `SELECT charge(?)`, `SET @id = charge(?)` and `SELECT … INTO` may write. */
function isRead(select: string): boolean {
  const calls = Array.from(select.toLowerCase().matchAll(CALL), ([, name]) => name!.replace('pg_catalog.', ''));
  return !/\binto\b/i.test(select) && calls.every((name) => READ_ONLY_CALLS.has(name));
}

function writeOf(text: string, table: string | undefined): Statement {
  if (text.startsWith('insert')) return insertOf(text, table);
  if (text.startsWith('update')) return updateOf(text, table);
  // A MERGE is an upsert, unless it has arithmetic or never matches. EF Core inserts several rows with `ON 1=0`.
  const mayAdd = text.startsWith('merge') && /[-+]| on \? ?= ?\?/.test(text);
  return { kind: 'write', repetition: mayAdd ? 'may-add' : 'conditional', deletesFrom: table };
}
