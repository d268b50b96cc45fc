/** Finds the documents of a span format that a script or a tool has saved under keys of its own. */
import { isJsonObject } from '../plain';
import type { JsonObject } from '../plain';

/** Whether an object is what a reader accepts as a whole file: a record, or a response with records. */
export type IsDocument = (object: JsonObject) => boolean;

const MAX_DEPTH = 12;
/** A log record has the two IDs too, but no end. */
const SPAN_KEYS = [/^trace_?id$/i, /^(?:span_?)?id$/i, /^(?:duration|end)/i];
/** Detection looks at this many items of each list, and at this many objects in all. */
const [SAMPLED_ITEMS, SAMPLED_OBJECTS] = [5, 200];

/**
 * Returns the outermost documents in a value, in the order of the file. The other items of their lists are included, so
 * that the reader reports them.
 */
export function wrappedDocuments(value: unknown, isDocument: IsDocument, depth = 0): readonly unknown[] {
  if (depth > MAX_DEPTH) return [];
  if (isJsonObject(value))
    return isDocument(value)
      ? [value]
      : membersOfWrapper(value).flatMap((member) => wrappedDocuments(member, isDocument, depth + 1));
  if (!Array.isArray(value)) return [];
  const found = value.map((item) => wrappedDocuments(item, isDocument, depth + 1));
  if (found.every(({ length }) => length === 0)) return [];
  return found.flatMap((documents, n) => (documents.length > 0 ? documents : [value[n] as unknown]));
}

/** Returns whether a wrapper has spans outside of its `documents`. Those have another format. */
export function hasOtherSpans(value: unknown, documents: ReadonlySet<unknown>, depth = 0): boolean {
  if (depth > MAX_DEPTH || typeof value !== 'object' || value === null || documents.has(value)) return false;
  const keys = Array.isArray(value) ? [] : Object.keys(value);
  return (
    SPAN_KEYS.every((pattern) => keys.some((key) => pattern.test(key))) ||
    Object.values(value).some((member) => hasOtherSpans(member, documents, depth + 1))
  );
}

/** Returns a sample of the objects that `wrappedDocuments` visits, outermost first. */
export function sampleNestedObjects(values: readonly unknown[]): readonly JsonObject[] {
  const objects: JsonObject[] = [];
  let level = values.slice(0, SAMPLED_ITEMS);
  for (let depth = 0; depth <= MAX_DEPTH; depth++) {
    const next: (readonly unknown[])[] = [];
    for (const value of level) {
      if (Array.isArray(value)) next.push(value.slice(0, SAMPLED_ITEMS));
      if (!isJsonObject(value)) continue;
      if (objects.push(value) === SAMPLED_OBJECTS) return objects;
      next.push(membersOfWrapper(value));
    }
    level = next.flat();
  }
  return objects;
}

/** A span is no wrapper, although its attributes can have the record from which it was converted. */
function membersOfWrapper(object: JsonObject): readonly unknown[] {
  return Object.keys(object).some((key) => /^span_?id$/i.test(key)) ? [] : Object.values(object);
}
