/** Walks a YAML tree together with the schema, to find the expected shape of each key and value. */
import { siblingLookup, dependentShape } from '../schema/dependent';
import { eventFields } from '../schema/rules';
import type { Scope } from '../schema/scope';
import type { FieldData, ShapeData } from '../schema/shape';
import { scenario } from '../schema/scenario';
import type { Entry, ScalarTree, Tree } from '../parse/yaml-tree';
import { scalarAt } from './draft';
import type { AnalyzedText } from './draft';

export type Path = readonly (string | number)[];

export interface KeyLocation {
  readonly is: 'key';
  readonly path: Path;
  readonly entry: Entry;
  /** The shape of the map: a record, or a dictionary keyed by roles or nodes. */
  readonly shape: ShapeData;
  readonly field: FieldData | undefined;
}
export interface ValueLocation {
  readonly is: 'value';
  readonly path: Path;
  readonly tree: ScalarTree;
  readonly shape: ShapeData | undefined;
  /** The enclosing maps and lists, outermost first. */
  readonly ancestors: readonly Tree[];
}
export type TreeLocation = KeyLocation | ValueLocation;

/** Visits every key and scalar value in text order. */
export function walk({ root, scope }: AnalyzedText, visit: (location: TreeLocation) => void): void {
  if (root) visitTree(root, scenario, [], [], scope, visit);
}

function visitTree(
  tree: Tree,
  expected: ShapeData | undefined,
  path: Path,
  ancestors: readonly Tree[],
  scope: Scope,
  visit: (location: TreeLocation) => void,
): void {
  const shape = shapeFor(expected, tree, ancestors.at(-1), scope);
  const childAncestors = [...ancestors, tree];
  if (tree.kind === 'scalar') visit({ is: 'value', path, tree, shape, ancestors });
  else if (tree.kind === 'list')
    tree.items.forEach((item, i) =>
      visitTree(item, shape?.type === 'list' ? shape.of : undefined, [...path, i], childAncestors, scope, visit),
    );
  else {
    for (const entry of tree.entries) {
      const entryPath = [...path, entry.key];
      if (shape !== undefined) visit({ is: 'key', path: entryPath, entry, shape, field: fieldOf(shape, entry.key) });
      // Sections under `also` have the same shape as top-level sections.
      if (path.length === 0 && entry.key === 'also' && ancestors.length === 0 && entry.value.kind === 'map') {
        visitTree(entry.value, shapeAtKey(shape, entry.key), [], [], scope, visit);
        continue;
      }
      visitTree(entry.value, shapeAtKey(shape, entry.key), entryPath, childAncestors, scope, visit);
    }
  }
}

/** Resolves a shape for a tree: selects the alternative for its kind, and expands model-dependent shapes to records. */
export function shapeFor(
  shape: ShapeData | undefined,
  tree: Tree | undefined,
  parent: Tree | undefined,
  scope: Scope,
): ShapeData | undefined {
  switch (shape?.type) {
    case 'either':
      return tree?.kind === 'map' ? shape.map : tree?.kind === 'list' ? shape.list : shape.scalar;
    case 'params':
    case 'args':
    case 'lieArgs':
    case 'fields':
      return dependentShape(shape.type, siblingLookup(parent), scope);
    default:
      return shape;
  }
}

/** Returns the shape of the value at a key. */
export function shapeAtKey(shape: ShapeData | undefined, key: string): ShapeData | undefined {
  if (shape?.type === 'dictionary') return shape.of;
  return shape?.type === 'record' ? fieldOf(shape, key)?.shape : undefined;
}

function fieldOf(shape: ShapeData, key: string): FieldData | undefined {
  return shape.type === 'record' && Object.hasOwn(shape.fields, key) ? shape.fields[key] : undefined;
}

/** Whether a shape is that of an event rule. */
export function isEventRule(shape: ShapeData | undefined): boolean {
  return shape?.type === 'record' && shape.fields['kind'] === eventFields.kind;
}

/** Returns the kind of name that the `name` field of an event rule takes for this event kind. */
export function namesByKind(kind: string | undefined): 'invariant' | 'operation' | 'message' | undefined {
  if (kind === 'violation') return 'invariant';
  if (kind === 'invoke' || kind === 'return') return 'operation';
  return kind === 'send' || kind === 'deliver' || kind === 'lose' ? 'message' : undefined;
}

/** Returns the key or value at an offset. The end is inclusive, so a cursor directly after a word matches. */
export function treeLocationAt(text: AnalyzedText, offset: number): TreeLocation | undefined {
  let found: TreeLocation | undefined;
  walk(text, (location) => {
    const { start, end } = location.is === 'key' ? location.entry.keySpan : location.tree.span;
    if (start <= offset && offset <= end && end > start) found ??= location;
  });
  return found;
}

/** Returns the text of a sibling field of a value. */
export function siblingText(location: ValueLocation, key: string): string | undefined {
  const map = location.ancestors.at(-1);
  return map?.kind === 'map' ? scalarAt(map, key) : undefined;
}
