/** Finds the tables that one SQL statement reads, writes or locks, through its subqueries, common tables and aliases. */
import { SET_OPERATORS, assignedQualifiers, clauseAt, isQuery, lockTestOf, referenceAt, referencesAt } from './clauses';
import type { Reference } from './clauses';
import type { Dialect } from './dialects';
import { splitTerms, wordSet } from './terms';
import type { Term } from './terms';

export interface UsedTable {
  readonly use: 'read' | 'write' | 'lock';
  readonly schema: string | undefined;
  readonly name: string;
  /** The verb of the statement or subquery that uses the table, in upper case. */
  readonly verb: string;
}

interface TableUses {
  /** The table that a write changes, or the first one of a FROM clause. Undefined if that is unclear. */
  readonly main: UsedTable | undefined;
  /** A table can occur several times. */
  readonly all: readonly UsedTable[];
}

export interface StatementUses extends TableUses {
  /** The statement without its WITH clause. */
  readonly body: readonly Term[];
  readonly commonTables: readonly StatementUses[];
}

interface Scope {
  readonly dialect: Dialect;
  readonly isTruncated: boolean;
  readonly commonTables: CommonTable | undefined;
  /** Each subquery is read once, although both its clause and the search for subqueries reach it. */
  readonly known: Map<readonly Term[], StatementUses>;
}

/** The common tables in scope are a list, from the last defined one to the first. */
interface CommonTable {
  readonly id: string | undefined;
  readonly main: UsedTable | undefined;
  readonly earlier: CommonTable | undefined;
}

type Reader = (terms: readonly Term[], scope: Scope) => TableUses;

const NONE: TableUses = { main: undefined, all: [] };
/** The words between a verb and its table. */
const MODIFIERS = wordSet(
  'into table tables if exists all ignore low_priority high_priority delayed quick or replace abort fail rollback top percent',
);
const QUERY_READERS: ReadonlyMap<string, Reader> = new Map([
  ['select', queryUses],
  ['(', queryUses],
]);
const READERS: ReadonlyMap<string, Reader> = new Map([
  ...QUERY_READERS,
  ['insert', insertUses],
  ['replace', insertUses],
  ['upsert', insertUses],
  ['merge', mergeUses],
  ['update', updateUses],
  ['delete', deleteUses],
  ['truncate', (terms) => listedUses(terms, 'write')],
  ['lock', (terms) => listedUses(terms, 'lock')],
  ['drop', (terms) => (terms[1]?.word === 'table' ? listedUses(terms, 'lock') : NONE)],
  ['alter', (terms) => (terms[1]?.word === 'table' ? listedUses(terms.slice(0, targetAt(terms) + 2), 'lock') : NONE)],
]);

export function tableUsesOf(terms: readonly Term[], dialect: Dialect, isTruncated: boolean): StatementUses {
  return statementUses(terms, { dialect, isTruncated, commonTables: undefined, known: new Map() });
}

function statementUses(terms: readonly Term[], outer: Scope, readers = READERS): StatementUses {
  const known = outer.known.get(terms);
  if (known !== undefined) return known;
  const { body, commonTables, scope } = withClauseOf(terms, outer);
  const own = readers.get(body[0]?.word ?? '')?.(body, scope) ?? NONE;
  const all = [...new Set([own.all, subqueryTables(body, scope), ...commonTables.map((each) => each.all)].flat())];
  const uses = { main: own.main, all, body, commonTables };
  outer.known.set(terms, uses);
  return uses;
}

/** Reads `WITH a AS (…), b (n) AS MATERIALIZED (…)`. Only a recursive common table is in its own scope. */
function withClauseOf(
  terms: readonly Term[],
  outer: Scope,
): Pick<StatementUses, 'body' | 'commonTables'> & { scope: Scope } {
  const commonTables: StatementUses[] = [];
  let [scope, at] = [outer, 0];
  const isRecursive = terms[1]?.word === 'recursive';
  while (terms[at]?.word === (at === 0 ? 'with' : ',')) {
    at += at === 0 && isRecursive ? 2 : 1;
    const id = terms[at]?.path?.[0]?.toLowerCase();
    const define = (main?: UsedTable): Scope => ({ ...scope, commonTables: { id, main, earlier: scope.commonTables } });
    at = clauseAt(terms, 'as', at);
    if (at >= 0) at = clauseAt(terms, '(', at);
    if (at < 0) return { body: [], commonTables, scope };
    const definition = terms[at - 1]!.inner!;
    // SQL Server and Oracle have no keyword for a recursion, which always has a UNION.
    const mayRecur = isRecursive || definition.some(({ word }) => word === 'union');
    const uses = statementUses(definition, mayRecur ? define() : scope);
    commonTables.push(uses);
    scope = define(uses.main);
  }
  return { body: terms.slice(at), commonTables, scope };
}

function subqueryTables(terms: readonly Term[], scope: Scope): UsedTable[] {
  return terms.flatMap(({ inner }) => {
    if (inner === undefined) return [];
    return isQuery(inner) ? statementUses(inner, scope).all : subqueryTables(inner, scope);
  });
}

/** The branches of a UNION have a main table if they agree. A branch without any table has no say. */
function queryUses(terms: readonly Term[], scope: Scope): TableUses {
  const branches = splitTerms(terms, (word) => SET_OPERATORS.has(word)).map((branch) => selectUses(branch, scope));
  const [first, ...others] = branches.filter(({ all }) => all.length > 0).map(({ main }) => main);
  const isClear = others.every((other) => other?.name === first?.name);
  return { main: isClear ? first : undefined, all: branches.flatMap(({ all }) => all) };
}

function selectUses(terms: readonly Term[], scope: Scope): TableUses {
  const [first] = terms.filter(({ word }) => word !== 'all' && word !== 'distinct');
  const references: Reference[] =
    first?.inner === undefined ? referencesAt(terms, clauseAt(terms, 'from')) : [{ query: first.inner, id: undefined }];
  if (references.length === 0) return soleTableOf(subqueryTables(terms, scope));
  const isLocked = lockTestOf(terms, references);
  const sources = references.map((each) => usesOf(each, isLocked(each) ? 'lock' : 'read', 'SELECT', scope));
  return { main: sources.find(({ all }) => all.length > 0)?.main, all: sources.flatMap(({ all }) => all) };
}

/** Example: `SELECT EXISTS (SELECT 1 FROM orders)`. */
function soleTableOf(all: readonly UsedTable[]): TableUses {
  return { main: all.every(({ name }) => name === all[0]!.name) ? all[0] : undefined, all };
}

/** The use of a derived or common table is a use of its main table. A lock does not reach into a common table. */
function usesOf({ path, query }: Reference, use: UsedTable['use'], verb: string, scope?: Scope): TableUses {
  const common = path?.length === 1 ? commonTableOf(path[0]!, scope) : undefined;
  if (path !== undefined && common === undefined)
    return only({ use, schema: path.at(-2) || undefined, name: path.at(-1)!, verb });
  const derived = query === undefined || scope === undefined ? undefined : statementUses(query, scope);
  const { main } = common ?? derived ?? NONE;
  const isUsedAsIs = use === 'read' || (use === 'lock' && common !== undefined);
  const uses = main === undefined ? NONE : only(isUsedAsIs ? main : { ...main, use, verb });
  return { main: uses.main, all: [...uses.all, ...(derived?.all ?? [])] };
}

function only(table: UsedTable): TableUses {
  return { main: table, all: [table] };
}

function commonTableOf(name: string, scope: Scope | undefined): CommonTable | undefined {
  const id = name.toLowerCase();
  let each = scope?.commonTables;
  while (each !== undefined && each.id !== id) each = each.earlier;
  return each;
}

/** Returns the index of the first term after the verb and its modifiers. The group is that of `TOP (10)`. */
function targetAt(terms: readonly Term[]): number {
  let at = 1;
  while (MODIFIERS.has(terms[at]?.word ?? '') || (terms[at - 1]?.word === 'top' && at < terms.length)) at++;
  return at;
}

function writeUses(
  terms: readonly Term[],
  targets: readonly Reference[],
  sources: readonly Reference[],
  scope: Scope,
): TableUses {
  const verb = terms[0]!.word.toUpperCase();
  const targetScope = scope.dialect.writesThroughAliases ? scope : { ...scope, commonTables: undefined };
  const written = targets.map((each) => usesOf(each, 'write', verb, each.query === undefined ? targetScope : scope));
  const read = sources.filter((each) => !targets.includes(each)).map((each) => usesOf(each, 'read', verb, scope));
  return { main: written[0]?.main, all: [...written, ...read].flatMap(({ all }) => all) };
}

/** Returns the source that a target names, as in `DELETE o FROM orders AS o`. */
function sourceNamedBy({ path, id }: Reference, sources: readonly Reference[]): Reference | undefined {
  const name = path?.length === 1 ? path[0]!.toLowerCase() : undefined;
  return name === undefined || name !== id ? undefined : sources.find((source) => source.id === name);
}

function insertUses(terms: readonly Term[], scope: Scope): TableUses {
  const at = targetAt(terms);
  const { main, all } = writeUses(terms, referenceAt(terms, at, true), [], { ...scope, commonTables: undefined });
  const queryAt = terms.findIndex(
    ({ word }, n) => n > at && (word === 'select' || (word === 'with' && terms[n + 1]?.inner === undefined)),
  );
  // The source is no further write, so only parentheses can deepen the recursion.
  return { main, all: queryAt < 0 ? all : [...all, ...statementUses(terms.slice(queryAt), scope, QUERY_READERS).all] };
}

function mergeUses(terms: readonly Term[], scope: Scope): TableUses {
  const using = clauseAt(terms, 'using');
  return writeUses(terms, referenceAt(terms, targetAt(terms), true), using < 0 ? [] : referenceAt(terms, using), scope);
}

function updateUses(terms: readonly Term[], scope: Scope): TableUses {
  const set = clauseAt(terms, 'set');
  const listed = referencesAt(terms, targetAt(terms));
  const sources = referencesAt(terms, clauseAt(terms, 'from'));
  const qualifiers = set < 0 ? [] : assignedQualifiers(terms, set);
  // In MySQL, the assignments say which tables of a join are written.
  const assigned = listed.filter(({ id }) => id !== undefined && qualifiers.includes(id));
  const targets = assigned.length > 0 ? assigned : listed.slice(0, 1);
  const mayLackFrom = scope.isTruncated && sources.length === 0 && clauseAt(terms, 'where') < 0;
  const mayBeAlias = (each: Reference): boolean => sourceNamedBy(each, assigned) !== undefined;
  if (mayLackFrom && scope.dialect.writesThroughAliases && targets.some(mayBeAlias)) return NONE;
  const resolved = targets.map((target) => sourceNamedBy(target, sources) ?? target);
  return writeUses(terms, resolved, [...listed.filter((each) => !targets.includes(each)), ...sources], scope);
}

/** The forms are `DELETE [FROM] t`, `DELETE [FROM] t FROM sources` and `DELETE FROM t USING sources`. */
function deleteUses(terms: readonly Term[], scope: Scope): TableUses {
  const first = targetAt(terms);
  const at = terms[first]?.word === 'from' ? first + 1 : first;
  const end = terms.findIndex(({ word }, n) => n > at && (word === 'from' || word === 'using'));
  const listed = referencesAt(end < 0 ? terms : terms.slice(0, end), at);
  // Cassandra has `USING TIMESTAMP`.
  const hasSources = end >= 0 && terms[end + 1]?.word !== 'timestamp';
  const sources = hasSources ? referencesAt(terms, end + 1) : [];
  if (scope.dialect.deletesColumns && at === first) return writeUses(terms, sources, [], scope);
  if (scope.isTruncated && at === first && end < 0 && clauseAt(terms, 'where') < 0) return NONE;
  const targets = listed.map((target) => sourceNamedBy(target, sources) ?? target);
  return writeUses(terms, targets, sources, scope);
}

function listedUses(terms: readonly Term[], use: UsedTable['use']): TableUses {
  const verb = terms[0]!.word.toUpperCase();
  const all = referencesAt(terms, targetAt(terms)).flatMap((each) => usesOf(each, use, verb).all);
  return { main: all[0], all };
}
