/** Decides what a repeated INSERT or UPDATE does. The text is normalized, balanced, unquoted and in lower case. */
import { isAtomic } from './atomic-rule';
import type { FieldChange } from './atomic-rule';
import { outlineOf, splitAt } from './sql-outline';
import type { Repetition, Statement } from './statement';

const SKIPS_EXISTING_ROW = /^insert (?:or )?(?:ignore|replace)\b|\bdo nothing\b|\bnot exists\b/;
/** The outline of an insert that ends with its values, so that no conflict clause follows. */
const ENDS_WITH_VALUES = /\b(?:values? ?(?:\(_*\)|\?)(?: ?, ?\(_*\))*|default values)$/;
/** The same for an insert whose values are in another clause. Two expressions take linear time, unlike one. */
const [VALUE_CLAUSE, LAST_VALUE] = [/\b(?:select|set) ./, /[?)]$/];
const ASSIGNMENT = /^(?:\w+\.)*([^ =+-]+|\([^)]*\)) ?([-+]?)= ?(.+)$/;
/** The row that an upsert proposes, which is a given value. */
const PROPOSED_VALUE = /\b(?:excluded|new)\.\w+|\bvalues ?\(\w+\)/g;
const KEEPS_OR_REPLACES = /^(?:coalesce|greatest|least) ?\([^-+*|]*\)$/;
const COMPARED_COLUMN = /([\p{L}_][\p{L}\d_]*) ?(?:[=<>]|!=|(?<= )(?:is|in|not in)\b)/gu;

interface Assignment extends FieldChange {
  readonly repetition: Repetition;
}

export function insertOf(text: string, table: string | undefined): Statement {
  const [insert] = splitAt(text, /\breturning\b/g);
  const [, clauses] = splitAt(insert, /\bdo update set\b|\bon duplicate key update\b/g);
  const update = clauses?.replace(PROPOSED_VALUE, '?');
  const statement = { kind: 'write', repetition: insertRepetition(insert, update), insertsInto: table } as const;
  // The conflict target selects the row, so any condition of an upsert is a guard.
  return update !== undefined && isAtomicSet(update, 0) ? { ...statement, isAtomic: true } : statement;
}

function insertRepetition(insert: string, update: string | undefined): Repetition {
  if (SKIPS_EXISTING_ROW.test(insert)) return 'conditional';
  if (update !== undefined) return setRepetition(update);
  const outline = outlineOf(insert)!;
  // A query may return no rows the second time.
  if (/\b(?:from|where)\b/.test(outline)) return 'may-add';
  const endsWithValues = ENDS_WITH_VALUES.test(outline) || (VALUE_CLAUSE.test(outline) && LAST_VALUE.test(outline));
  return endsWithValues ? 'adds' : 'unreadable';
}

export function updateOf(text: string, table: string | undefined): Statement {
  const [, clauses] = splitAt(text, /\b(?:set|returning)\b/g);
  if (clauses === undefined) return { kind: 'write', repetition: 'unreadable' };
  const { assignments, condition } = partsOf(clauses);
  return {
    kind: 'write',
    repetition: setRepetition(clauses),
    assigns: assignments.map(({ column }) => `${table}.${column}`),
    tests: wordsOf(condition).map((word) => `${table}.${word}`),
    ...(isAtomicSet(clauses, 1) && { isAtomic: true }),
  };
}

function isAtomicSet(clauses: string, keyCount: number): boolean {
  const { assignments, condition } = partsOf(clauses);
  const compared = new Set(Array.from(condition.matchAll(COMPARED_COLUMN), ([, column]) => column!));
  return isAtomic(assignments, compared, keyCount);
}

/** `clauses` is the text after SET. */
function partsOf(clauses: string): { readonly assignments: Assignment[]; readonly condition: string } {
  const [head, condition = ''] = splitAt(clauses, /\b(?:where|if) /g);
  const [list] = splitAt(head, / (?:from|output) (?!=)/g);
  return { assignments: splitAt(list, /,/g).map(assignmentOf), condition };
}

function setRepetition(clauses: string): Repetition {
  const { assignments, condition } = partsOf(clauses);
  const has = (wanted: Repetition): boolean => assignments.some(({ repetition }) => repetition === wanted);
  if (has('unreadable')) return 'unreadable';
  const tested = new Set(wordsOf(condition));
  if (assignments.some(({ column }) => tested.has(column))) return 'conditional';
  if (!has('adds')) return has('may-add') ? 'may-add' : 'conditional';
  // A last word without an operator may be the start of a condition that was truncated.
  if (/(?:[?)]|\bwhere|\band|\bor) [a-z_][\w.]*$/.test(clauses)) return 'unreadable';
  const dependsOnOtherRows = tested.has('select') || / from /.test(outlineOf(clauses)!);
  return dependsOnOtherRows ? 'may-add' : 'adds';
}

function assignmentOf(text: string): Assignment {
  const [, column = '', operator, value] = ASSIGNMENT.exec(text) ?? [];
  if (value === undefined || outlineOf(value) === undefined) return { column, repetition: 'unreadable' };
  if (operator !== '' || isIncrement(column, value)) return { column, readsItself: true, repetition: 'adds' };
  const columns = new Set(wordsOf(column));
  const readsItself = value !== column && wordsOf(value).some((word) => columns.has(word));
  const mayAdd = readsItself && !KEEPS_OR_REPLACES.test(value);
  // `coalesce(?, n)` stores the given value.
  const isComputed = mayAdd || (readsItself && !value.startsWith('coalesce'));
  return { column, readsItself: isComputed, repetition: mayAdd ? 'may-add' : 'conditional' };
}

/** Matches `n + ?`, `(t.n - ?)`, `? + n` and `coalesce(n, ?) + ?` for the column `n`. */
function isIncrement(column: string, value: string): boolean {
  if (/\b(?:case|select|if)\b/.test(value)) return false;
  const sum = /^\(_*\)$/.test(outlineOf(value)!) ? value.slice(1, -1) : value;
  const isColumn = (term: string): boolean =>
    term.replace(/^(?:coalesce|ifnull|isnull) ?\(([^,]+), ?\?\)$/, '$1').replace(/^(?:\w+\.)+/, '') === column;
  return !isColumn(sum) && splitAt(sum, /\+/g).some((term) => isColumn(splitAt(term, /-(?!>)/g)[0]));
}

function wordsOf(text: string): string[] {
  return text.match(/[\p{L}\d_]+/gu) ?? [];
}
