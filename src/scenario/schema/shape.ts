/**
 * Shapes: the data with which the scenario schema is declared. The parser (parse/read-shape.ts) and the JSON Schema
 * (json-schema.ts) are both derived from them. A general schema library could locate errors, but could not validate or
 * suggest names that depend on the model and its nodes.
 *
 * Each shape carries the TypeScript type of its parsed value, so field accesses are type-checked.
 */
import type { Plain, PlainObject } from '../../base/plain';
import type { ParamSpecs, OtherName } from '../../kernel/api/model';
import type { KeyKind, NameKind, Scope } from './scope';
import type { Tree } from '../parse/yaml-tree';

export type ShapeData =
  /** `ofNames`: a protocol may use the words of the text as map keys. */
  | {
      readonly type: 'text';
      readonly maxChars: number;
      readonly pattern?: string;
      readonly form?: string;
      readonly ofNames?: true;
    }
  | NumberData
  | UnitData
  | { readonly type: 'boolean' }
  | {
      readonly type: 'choice';
      readonly what: string;
      readonly choices: readonly (string | number)[];
      readonly otherNames?: readonly OtherName[] | undefined;
      /** True if any label is valid too. */
      readonly isOpen?: true | undefined;
    }
  /** With `orRegion`, a region name is accepted and represents its nodes. */
  | { readonly type: 'name'; readonly of: NameKind; readonly orRegion?: true }
  | { readonly type: 'list'; readonly of: ShapeData; readonly min: number; readonly max: number; readonly each: string }
  | { readonly type: 'dictionary'; readonly keys: KeyKind; readonly of: ShapeData }
  /** A map is parsed with `map`, a list with `list`, and anything else with `scalar`. */
  | { readonly type: 'either'; readonly scalar: ShapeData; readonly map?: ShapeData; readonly list?: ShapeData }
  /** Arbitrary JSON data. With `mapOnly`, it must be a map. */
  | { readonly type: 'plain'; readonly mapOnly: boolean }
  /** The model's parameters. */
  | { readonly type: 'params' }
  /** The arguments of the operation that the sibling field `op` names. */
  | { readonly type: 'args' }
  /** The arguments of the lie that the sibling field `behaviour` names. */
  | { readonly type: 'lieArgs' }
  /** The state fields of the node that the sibling field `node` names. */
  | { readonly type: 'fields' }
  | RecordData;

/** A number without a unit. */
export interface NumberData {
  readonly type: 'integer' | 'number';
  readonly min: number;
  readonly max: number;
}
/** A number with a unit. Bounds are in microseconds or parts per million. `word` is an accepted keyword, e.g. `all`. */
export interface UnitData {
  readonly type: 'duration' | 'drift';
  readonly min: number;
  readonly max: number;
  readonly word?: string;
}

export interface RecordData {
  readonly type: 'record';
  /** The record's name in messages, including the article: "a crash". */
  readonly what: string;
  readonly fields: { readonly [key: string]: FieldData };
  /** Exactly one of these keys must be present. */
  readonly exactlyOne?: readonly string[];
  readonly atLeastOne?: readonly string[];
  /** Pairs of keys that exclude each other, each with optional advice for its error. */
  readonly exclusive?: readonly (readonly [string, string, string?])[];
  /** Keys that stored files can have, and that have no effect. */
  readonly ignored?: readonly string[];
  /** Keys that only a similar record accepts, each with the reason for its error. */
  readonly misplaced?: ReadonlyMap<string, string>;
  /** Cross-field validation. Fields that failed to parse are absent from `value`. */
  readonly check?: (value: never, context: CheckContext) => void;
}
export interface FieldData {
  readonly shape: ShapeData;
  readonly required: boolean;
  readonly summary: string;
  /** The field affects only the picture. Its errors are warnings, and the scenario runs without it. */
  readonly isDisplay?: true;
}

export interface CheckContext {
  readonly scope: Scope;
  /** Reports an error at the value of a field, or at the record if the field is absent. */
  error(field: string, code: string, message: string, suggestion?: string): void;
  warn(field: string, code: string, message: string, suggestion?: string): void;
  errorAt(tree: Tree, code: string, message: string, suggestion?: string): void;
  warnAt(tree: Tree, code: string, message: string): void;
  tree(field: string): Tree | undefined;
}

declare const result: unique symbol;
/** A shape whose parsed value has type `T`. */
export type Shape<T> = ShapeData & { readonly [result]?: () => T };
export type ValueOf<S> = S extends { readonly [result]?: () => infer T } ? T : never;
export type Field<T, R extends boolean> = FieldData & { readonly shape: Shape<T>; readonly required: R };
type Fields = { readonly [key: string]: FieldData };
type ResultOf<F extends FieldData> = ValueOf<F['shape']>;
export type RecordOf<F extends Fields> = {
  readonly [K in keyof F as F[K]['required'] extends true ? K : never]: ResultOf<F[K]>;
} & { readonly [K in keyof F as F[K]['required'] extends true ? never : K]?: ResultOf<F[K]> };

/** `form` describes `pattern` in error messages. */
export const text = (maxChars: number, pattern?: string, form?: string): Shape<string> => ({
  type: 'text',
  maxChars,
  ...(pattern === undefined ? {} : { pattern }),
  ...(form === undefined ? {} : { form }),
});
export const integer = (min: number, max: number): Shape<number> => ({ type: 'integer', min, max });
export const number = (min: number, max: number): Shape<number> => ({ type: 'number', min, max });
export const probability: Shape<number> = number(0, 1);
/** A duration. The parsed value and the bounds are in microseconds. */
export const duration = (minUs: number, maxUs: number): Shape<number> => ({ type: 'duration', min: minUs, max: maxUs });
/** A duration, or a keyword that is returned unchanged. */
export const durationOr = <W extends string>(word: W, minUs: number, maxUs: number): Shape<number | W> => ({
  type: 'duration',
  min: minUs,
  max: maxUs,
  word,
});
/** A clock drift, parsed to parts per million. */
export const drift = (limitPpm: number): Shape<number> => ({ type: 'drift', min: -limitPpm, max: limitPpm });
export const boolean: Shape<boolean> = { type: 'boolean' };
export const choice = <C extends string | number>(what: string, choices: readonly C[]): Shape<C> => ({
  type: 'choice',
  what,
  choices,
});
export const name = (of: NameKind): Shape<string> => ({ type: 'name', of });
/** The name of a node, or of a region that represents its nodes. */
export const nodeOrRegion: Shape<string> = { type: 'name', of: 'node', orRegion: true };
export const list = <T>(of: Shape<T>, each: string, min: number, max: number): Shape<readonly T[]> => ({
  type: 'list',
  of,
  each,
  min,
  max,
});
export const dictionary = <T>(keys: KeyKind, of: Shape<T>): Shape<{ readonly [key: string]: T }> => ({
  type: 'dictionary',
  keys,
  of,
});
export const either = <A, M = never, L = never>(
  scalar: Shape<A>,
  other: { map?: Shape<M>; list?: Shape<L> },
): Shape<A | M | L> => ({ type: 'either', scalar, ...other });
export const plain: Shape<Plain> = { type: 'plain', mapOnly: false };
export const params: Shape<PlainObject> = { type: 'params' };
export const args: Shape<PlainObject> = { type: 'args' };
export const lieArgs: Shape<PlainObject> = { type: 'lieArgs' };
export const fields: Shape<PlainObject> = { type: 'fields' };
export const plainObject: Shape<PlainObject> = { type: 'plain', mapOnly: true };

export const required = <T>(shape: Shape<T>, summary: string): Field<T, true> => ({ shape, required: true, summary });
export const optional = <T>(shape: Shape<T>, summary: string): Field<T, false> => ({ shape, required: false, summary });

/** An invalid item of a display field's list is undefined. */
type Displayed<T> = T extends readonly (infer Item)[] ? readonly (Item | undefined)[] : T;

export const display = <T>(shape: Shape<T>, summary: string): Field<Displayed<T>, false> => ({
  ...optional(shape as Shape<Displayed<T>>, summary),
  isDisplay: true,
});

/** A map with these keys and no others. */
export function record<F extends Fields>(
  what: string,
  fields: F,
  rules: {
    readonly exactlyOne?: readonly (keyof F & string)[];
    readonly atLeastOne?: readonly (keyof F & string)[];
    readonly exclusive?: readonly (readonly [keyof F & string, keyof F & string, string?])[];
    readonly ignored?: readonly string[];
    readonly misplaced?: ReadonlyMap<string, string>;
    readonly check?: (value: Partial<RecordOf<F>>, context: CheckContext) => void;
  } = {},
): Shape<RecordOf<F>> & RecordData {
  return { type: 'record', what, fields, ...rules } as Shape<RecordOf<F>> & RecordData;
}

/** Arguments that protocols treat as opaque data. All other text arguments name keys, rows or nodes. */
const OPAQUE_ARGUMENTS: ReadonlySet<string> = new Set(['value', 'text', 'says']);

const MAX_AMOUNT = 1_000_000_000;
const valueFromRead = record('a value from a read', {
  readPlus: required(
    integer(-MAX_AMOUNT, MAX_AMOUNT),
    'The client adds this amount to the value of its last read, and writes the sum. It waits for that read.',
  ),
});

/**
 * Returns a record of optional fields for the parameters of a model or the arguments of an operation. With `orMap`,
 * each value may also be a map of the returned shape.
 */
export function specsShape(
  what: string,
  specs: ParamSpecs,
  orMap?: (spec: ParamSpecs[string]) => ShapeData,
): RecordData {
  const fields: { [key: string]: FieldData } = {};
  for (const [key, spec] of Object.entries(specs)) {
    const shape = specShape(spec);
    const isOpaque = OPAQUE_ARGUMENTS.has(key) || (spec.type === 'text' && spec.isOpaque === true);
    const scalar: ShapeData = shape.type === 'text' && !isOpaque ? { ...shape, ofNames: true } : shape;
    const map = orMap?.(spec) ?? (spec.type === 'text' && spec.followsRead === true ? valueFromRead : undefined);
    fields[key] = {
      shape: map === undefined ? scalar : { type: 'either', scalar, map },
      required: false,
      summary: spec.summary,
    };
  }
  return { type: 'record', what, fields };
}

export function specShape(spec: ParamSpecs[string]): ShapeData {
  switch (spec.type) {
    case 'duration':
    case 'integer':
    case 'number':
      return { type: spec.type, min: spec.min, max: spec.max };
    case 'boolean':
      return boolean;
    case 'text':
      return { type: 'text', maxChars: spec.maxChars };
    case 'choice':
      return { type: 'choice', what: 'value', choices: spec.choices, otherNames: spec.otherNames, isOpen: spec.isOpen };
  }
}

/** Whether null is accepted for this shape, as for a section whose items are all commented out. */
export function canBeEmpty(shape: ShapeData): boolean {
  return (
    shape.type === 'list' ||
    shape.type === 'dictionary' ||
    shape.type === 'params' ||
    shape.type === 'args' ||
    shape.type === 'lieArgs' ||
    shape.type === 'fields' ||
    shape.type === 'record'
  );
}
