/**
 * Reports problems with their location in a line. Finding a location rescans the line, so it is done only while
 * problems are still being listed.
 */
import type { EventKind } from '../../trace/trace';
import { nearest } from '../../base/wording/suggest';
import { scanJson } from '../io/json-scan';
import { textOf } from '../io/line-source';
import type { ProblemList } from '../problems';
import { allowedFieldsOf } from './fields';
import type { FieldError } from './fields';
import { locationInObject } from './objects';
import type { ObjectLine } from './objects';

type Severity = 'error' | 'warning';
type Raw = { readonly [field: string]: unknown };

export interface LineReporter {
  /** Reports a problem at 0-based offsets of a line. */
  at(line: ObjectLine | number, severity: Severity, code: string, message: string, start?: number, end?: number): void;
  /** Reports a problem at a member's value or key, or at the whole line if the member is absent. */
  atKey(
    line: ObjectLine,
    key: string,
    severity: Severity,
    code: string,
    message: string,
    suggestion?: string,
    atKey?: boolean,
  ): void;
  /** Reports an event that is skipped because of one field. In the message, `reason` follows the value. */
  skipped(
    line: ObjectLine,
    key: string,
    code: string,
    value: unknown,
    suggestion: string | undefined,
    reason: string,
  ): void;
  /** Reports a repaired or unknown field. */
  field(kind: EventKind, error: FieldError, raw: Raw, line: ObjectLine): void;
}

/** Maximum number of distinct unknown keys to track. A hostile file may have a new one in every line. */
const MAX_UNKNOWN_KEYS = 1000;

export function createLineReporter(problems: ProblemList): LineReporter {
  /** Pairs of kind and key that were already reported, so that a field in every line counts as one problem. */
  const unknownKeys = new Set<string>();
  return { at, atKey: problemAtKey, skipped, field };

  function at(
    line: ObjectLine | number,
    severity: Severity,
    code: string,
    message: string,
    start = 0,
    end = start + 1,
    suggestion?: string,
  ): void {
    const from =
      typeof line === 'number'
        ? { line, column: start + 1 }
        : problems.canList
          ? locationInObject(line, start)
          : { line: line.number, column: 1 };
    problems.add({
      severity,
      code,
      ...from,
      endColumn: from.column + end - start,
      message,
      ...(suggestion === undefined ? {} : { suggestion }),
    });
  }

  function problemAtKey(
    line: ObjectLine,
    key: string,
    severity: Severity,
    code: string,
    message: string,
    suggestion?: string,
    atKey = false,
  ): void {
    if (!problems.canList) {
      at(line, severity, code, message);
      return;
    }
    const text = textOf(line);
    const member = scanJson(text).members.get(key);
    const start = member === undefined ? 0 : atKey ? member.keyStart : member.valueStart;
    const end = member === undefined ? text.length : atKey ? member.keyEnd : member.valueEnd;
    at(line, severity, code, message, start, end, suggestion);
  }

  function skipped(
    line: ObjectLine,
    key: string,
    code: string,
    value: unknown,
    suggestion: string | undefined,
    reason: string,
  ): void {
    const message =
      value === undefined
        ? `the event has no \`${key}\` and is left out`
        : `${quoted(value)} ${reason}${suggestion === undefined ? '; the' : `${hint(suggestion)} The`} event is left out`;
    problemAtKey(line, key, 'error', code, message, suggestion);
  }

  function field(
    kind: EventKind,
    { field: name, code, expected, choices }: FieldError,
    raw: Raw,
    line: ObjectLine,
  ): void {
    if (code === 'missing-field') {
      problemAtKey(line, name, 'warning', code, `this ${kind} has no \`${name}\` (${expected})`);
    } else if (code === 'unknown-key') {
      const key = `${kind} ${name}`;
      if (unknownKeys.has(key) || unknownKeys.size > MAX_UNKNOWN_KEYS) return;
      unknownKeys.add(key);
      const suggestion = nearest(name, allowedFieldsOf(kind));
      problemAtKey(
        line,
        name,
        'warning',
        code,
        `${kind} has no field ${quoted(name)}${hint(suggestion)}`,
        suggestion,
        true,
      );
    } else {
      const value = raw[name];
      const suggestion = choices !== undefined && typeof value === 'string' ? nearest(value, choices) : undefined;
      problemAtKey(line, name, 'warning', code, `\`${name}\` must be ${expected}${hint(suggestion)}`, suggestion);
    }
  }
}

/** Formats a value as JSON, truncated for use in a message. */
export function quoted(value: unknown): string {
  const text = JSON.stringify(value) ?? 'nothing';
  return text.length > 60 ? `${text.slice(0, 59)}…` : text;
}

function hint(suggestion: string | undefined): string {
  return suggestion === undefined ? '' : `; did you mean ${suggestion}?`;
}
