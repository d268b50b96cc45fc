/** Decides whether an update can overwrite a concurrent one. The rule is the same for SQL and for documents. */

export interface FieldChange {
  /** In lower case. */
  readonly column: string;
  /** True if the new value is computed from the current value of the column. */
  readonly readsItself?: boolean;
}

/** An ORM sets such a column in each update, so it holds no value that the request has read. */
const MODIFICATION_TIME = /^(?:last_?)?(?:updated?|modified|changed)_?(?:at|on|time|date)?$/;
/** The database or a trigger may advance such a column, so a statement can test it without assigning it. */
const VERSION_COLUMN = /^(?:(?:row|lock)?_?)version$|^(?:xmin|_?etag|__v|_?rev|revision)$/;
const KEY_COLUMN = /^_?id$/;

/**
 * `compared` are the columns of the condition. `keyCount` is the least number of them that only select the row. An ORM
 * may assign those too.
 */
export function isAtomic(changes: readonly FieldChange[], compared: ReadonlySet<string>, keyCount: number): boolean {
  const isGuard = (name: string): boolean =>
    VERSION_COLUMN.test(name) || (!KEY_COLUMN.test(name) && changes.some(({ column }) => column === name));
  if (compared.size > keyCount && [...compared].some(isGuard)) return true;
  const values = changes.filter(({ column }) => !MODIFICATION_TIME.test(column));
  // A plain value overwrites a concurrent one, even beside an increment, as in `SET total = ?, edits = edits + 1`.
  return values.length > 0 && values.every(({ readsItself }) => readsItself === true);
}
