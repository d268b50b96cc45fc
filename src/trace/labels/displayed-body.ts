/** Prepares a message body for display. The stored body is part of the trace hash, so it cannot change. */
import { isRecord } from '../../base/plain';
import type { Plain } from '../../base/plain';

/** The field of a destructured parameter, which has no name in the user's code. */
const UNNAMED_ARGUMENT = /^arg\d+$/;

/** Lists the members of an unnamed argument in its place, unless that would repeat a name. */
export function displayedBody(body: Plain | undefined): Plain | undefined {
  if (!isRecord(body) || !Object.keys(body).some((field) => UNNAMED_ARGUMENT.test(field))) return body;
  const entries = Object.entries(body).flatMap(([field, value]) =>
    UNNAMED_ARGUMENT.test(field) && isRecord(value) ? Object.entries(value) : [[field, value] as const],
  );
  const inlined = Object.fromEntries(entries) as Record<string, Plain>;
  return Object.keys(inlined).length === entries.length ? inlined : body;
}
