/** Reads the filter and the changes of a MongoDB update. Its values are masked, so the text is not valid JSON. */
import { isAtomic } from './atomic-rule';
import type { FieldChange } from './atomic-rule';

/** A key with the keys of its value. An element of an array has the name ''. */
interface Field {
  readonly name: string;
  readonly fields: Field[];
}

const TOKEN = /"([^"]*)"( ?:)?|[{}[\]]/g;
/** MongoDB accepts no deeper document. */
const MAX_DEPTH = 200;
/** The names in the commands of the server, and in the spans of Mongoose. */
const FILTER = /^(?:q|query|filter|conditions?)$/;
const UPDATE = /^(?:u|updates?)$/;
const ATOMIC_OPERATOR = /^\$(?:inc|mul|min|max|bit|push|addtoset|pop|pull|pullall)$/;
/** In a pipeline, `$set` computes its value with such an expression. */
const EXPRESSION = /^\$(?:add|subtract|multiply|divide|min|max|concatarrays|setunion)$/;
/** These store no value that the request has read from the document. */
const INDEPENDENT_OPERATOR = /^\$(?:setoninsert|currentdate)$/;

/** Returns whether a command has updates, and none of them can overwrite a concurrent one. */
export function isAtomicDocumentUpdate(text: string): boolean {
  const command = fieldsOf(text.toLowerCase());
  const listed = command.find(({ name }) => name === 'updates')?.fields.filter(({ name }) => name === '') ?? [];
  const statements = listed.filter(({ fields }) => fields.some(({ name }) => name === 'u'));
  return (statements.length > 0 ? statements.map(({ fields }) => fields) : [command]).every(isAtomicStatement);
}

function isAtomicStatement(statement: readonly Field[]): boolean {
  const valueAt = (key: RegExp): Field[] => statement.flatMap(({ name, fields }) => (key.test(name) ? fields : []));
  const update = valueAt(UPDATE).flatMap((stage) => (stage.name === '' ? stage.fields : stage));
  const changes = update.flatMap(changesOf);
  if (update.length > 0 && update.every(({ name }) => INDEPENDENT_OPERATOR.test(name))) return true;
  return isAtomic(changes, new Set(valueAt(FILTER).flatMap(comparedBy)), 1);
}

function changesOf({ name, fields }: Field): FieldChange[] {
  // The update replaces the document.
  if (!name.startsWith('$')) return [{ column: name }];
  if (INDEPENDENT_OPERATOR.test(name)) return [];
  return fields.map((field) => ({
    column: field.name,
    readsItself: ATOMIC_OPERATOR.test(name) || field.fields.some((inner) => EXPRESSION.test(inner.name)),
  }));
}

function comparedBy({ name, fields }: Field): string[] {
  return name === '' || name.startsWith('$') ? fields.flatMap(comparedBy) : [name];
}

/** Returns the keys of the outermost object. A truncated text has those before its end. */
function fieldsOf(text: string): Field[] {
  const root: Field = { name: '', fields: [] };
  const open = [root];
  let key: Field | undefined;
  for (const [token, name, colon] of text.matchAll(TOKEN)) {
    const outer = open.at(-1);
    if (outer === undefined || open.length > MAX_DEPTH) return [];
    if (token === '{' || token === '[') {
      if (key === undefined) outer.fields.push((key = { name: '', fields: [] }));
      open.push(key);
    } else if (name === undefined) open.pop();
    key = colon === undefined ? undefined : { name: name!, fields: [] };
    if (key !== undefined) outer.fields.push(key);
  }
  return root.fields[0]?.fields ?? [];
}
