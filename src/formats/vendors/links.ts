/** Shared code for the span links of the vendors' formats. */
import { parseJson } from '../io/json-values';
import { asJsonObject, isJsonObject, listOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import { noteKindWithoutLinks } from '../../old-forms/span-position/group';
import type { Link, Span } from '../../spans/span';
import { flatAttributes } from './spans';

/** Returns the records of a list of links. A tag or a column has that list as a JSON text. */
export function linkRecords(value: unknown): JsonObject[] {
  if (typeof value !== 'string') return (isJsonObject(value) ? [value] : listOf(value)).filter(isJsonObject);
  try {
    return listOf(parseJson(value)).filter(isJsonObject);
  } catch {
    // An agent truncates a long tag. The span still shows its text.
    return [];
  }
}

/** Returns no link if an ID is missing or zero. */
export function linkTo(traceId: unknown, spanId: unknown, attributes?: unknown): Link[] {
  const [trace = '', id = ''] = [stringOf(traceId), stringOf(spanId)];
  if (/^0*$/.test(trace) || /^0*$/.test(id)) return [];
  return [{ trace, id, ...(attributes !== undefined && { attributes: flatAttributes(asJsonObject(attributes)) }) }];
}

/** `consumes` says that a server span with links handles messages, in a format that has no kind for a consumer. */
export function withLinks(span: Span, links: readonly Link[], consumes = false): Span {
  if (links.length === 0) return span;
  const distinct = [...new Map(links.map((link) => [JSON.stringify(link), link])).values()];
  const linked = { ...span, links: distinct, kind: consumes && span.kind === 'server' ? 'consumer' : span.kind };
  noteKindWithoutLinks(linked, span.kind);
  return linked;
}
