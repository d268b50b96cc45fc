/**
 * Shared wording for parse errors (expected and actual values), so that the same mistake always gets the same message.
 */
import type { Model } from '../../kernel/api/model';
import type { Report } from './report';
import { NAME_KIND_LABELS } from '../schema/scope';
import type { Scope } from '../schema/scope';
import type { Span } from '../scenario';
import type { ShapeData } from '../schema/shape';
import { abbreviate } from './yaml-tree';
import type { Tree } from './yaml-tree';

export interface ParseContext {
  readonly scope: Scope;
  readonly report: Report;
}

/** The value that is being parsed, as error messages refer to it. */
export interface Subject {
  /** Its name in messages: a quoted key, or a phrase such as "a fault". */
  readonly name: string;
  /** The span to report if the value is missing. */
  readonly head: Span;
  /** The enclosing map, for shapes that depend on sibling fields. */
  readonly parent?: Tree;
}

/** Reports a value of the wrong type, and returns undefined. */
export function wrongType(
  expected: string,
  tree: Tree,
  subject: Subject,
  context: ParseContext,
  suggestion?: string,
): undefined {
  const span = tree.span.start === tree.span.end && isNullScalar(tree) ? subject.head : tree.span;
  const fix = span === tree.span ? suggestion : undefined;
  context.report.error('wrong-type', span, `${subject.name} must be ${expected}, not ${describeActual(tree)}`, fix);
  return undefined;
}

/** Maximum number of valid names listed in a message. The limit is lower if there is a suggestion. */
const MAX_LISTED = 60;
const MAX_LISTED_WITH_SUGGESTION = 12;

/** Returns the suffix of an unknown-name message, which lists the valid names. */
export function validNamesSuffix(names: readonly string[], suggestion: string | undefined): string {
  if (names.length === 0) return '; it has none';
  return names.length <= (suggestion === undefined ? MAX_LISTED : MAX_LISTED_WITH_SUGGESTION)
    ? `; valid: ${names.join(', ')}`
    : '';
}

/** The suffix of a message about a protocol that does not exist. */
export const STORY_SUFFIX =
  '; if no protocol fits, select “Write a sequence diagram” in “New Scenario…”, or run `faultline new NAME --from story`';

/** Returns the suffix of a message about a role, a node or an operation that a bundled model lacks. */
export function ownServicesSuffix({ sources }: Model): string {
  return sources === undefined
    ? '; to model your own services, use “New Scenario…” or `faultline new NAME --from webhook`; to only draw their messages, use `--from story`'
    : '';
}

/** Describes the values that a shape accepts. */
export function describeExpected(shape: ShapeData): string {
  switch (shape.type) {
    case 'text':
      return shape.form ?? 'a text';
    case 'integer':
      return 'a whole number';
    case 'number':
      return 'a number';
    case 'duration':
      return `a duration such as 10ms${shape.word === undefined ? '' : `, or ${shape.word}`}`;
    case 'drift':
      return 'a drift such as 200ppm';
    case 'boolean':
      return 'true or false';
    case 'choice':
      return joinWithOr(shape.choices.map(String));
    case 'name':
      return `the name of a ${NAME_KIND_LABELS[shape.of]}`;
    case 'list':
      return 'a list';
    case 'dictionary':
      return `a map with the names of ${NAME_KIND_LABELS[shape.keys]}s as keys`;
    case 'either':
      return describeExpected(shape.scalar);
    case 'record':
      return `a map (${Object.keys(shape.fields).slice(0, 10).join(', ')})`;
    case 'plain':
    case 'params':
    case 'args':
    case 'lieArgs':
    case 'fields':
      return 'a map';
  }
}

/** Describes the value that was found. */
export function describeActual(tree: Tree): string {
  if (tree.kind === 'map') return 'a map';
  if (tree.kind === 'list') return 'a list';
  if (tree.value === null) return 'nothing';
  return typeof tree.value === 'string' ? `"${abbreviate(tree.value)}"` : abbreviate(String(tree.value));
}

export function isNullScalar(tree: Tree): boolean {
  return tree.kind === 'scalar' && tree.value === null;
}

/** Joins alternatives: `a, b or c`. */
export function joinWithOr(words: readonly string[]): string {
  if (words.length < 2) return words.join('');
  return `${words.slice(0, -1).join(', ')} or ${words[words.length - 1]}`;
}
