/**
 * Skips the faults of a saved test that name a message or a node which the code no longer has. The test still has its
 * search in `foundBy`. In any other scenario, an unknown name is an error.
 */
import { oneLine } from '../../base/wording/text';
import type { Span } from '../scenario';
import { faults as faultsShape } from '../schema/faults';
import type { Scope } from '../schema/scope';
import { readShape } from './read-shape';
import { SILENT } from './report';
import type { Report } from './report';
import { valueAt } from './yaml-tree';
import type { ListTree, MapTree, Tree } from './yaml-tree';

interface ReadError {
  readonly code: string;
  readonly span: Span;
  readonly suggestion: string | undefined;
}

/** By the code of an error: the kind of name that a refactoring can remove. */
const REMOVABLE_NAMES = new Map([
  ['unknown-message', 'message'],
  ['unknown-node', 'node'],
  ['unknown-operation', 'operation'],
]);
/** A scenario with such an expectation shows a failure, and so needs its faults. */
const EXPECTS_FAILURE = /^(?:violated$|not[A-Z])/;

/** Returns the tree without the obsolete faults, and the reason for each of them. */
export function withoutObsoleteFaults(
  root: Tree,
  scope: Scope,
  report: Report,
): { readonly root: Tree; readonly reasons: readonly string[] } {
  const faults = valueAt(root, 'faults');
  if (root.kind !== 'map' || faults?.kind !== 'list' || !isSavedTest(root, scope.model)) return { root, reasons: [] };
  const items: Tree[] = [];
  const reasons: string[] = [];
  for (const item of faults.items) {
    const errors = errorsOf({ ...faults, items: [item] }, scope);
    if (errors.length === 0 || errors.some(({ code }) => !REMOVABLE_NAMES.has(code))) {
      items.push(item);
      continue;
    }
    const { code, span, suggestion } = errors[0]!;
    const reason = `the code has no ${REMOVABLE_NAMES.get(code)} "${nameAt(item, span)}"`;
    report.warn(
      'obsolete-fault',
      span,
      `this fault is skipped, because ${reason}; the test runs the search in "foundBy"`,
      suggestion,
    );
    reasons.push(reason);
  }
  return { root: withValue(root, 'faults', { ...faults, items }), reasons };
}

/** A saved test without some idle clients lists all roles in `nodes`, including those that the code has since lost. */
export function withoutObsoleteRoles(root: Tree, model: Scope['model'], report: Report): Tree {
  const nodes = valueAt(root, 'nodes');
  if (root.kind !== 'map' || nodes?.kind !== 'map' || !isSavedTest(root, model)) return root;
  const obsolete = nodes.entries.filter(({ key }) => !Object.hasOwn(model!.roles, key));
  for (const { key, keySpan } of obsolete)
    report.warn('obsolete-role', keySpan, `these nodes are skipped, because the code has no role "${key}"`);
  return withValue(root, 'nodes', { ...nodes, entries: nodes.entries.filter((each) => !obsolete.includes(each)) });
}

function withValue(root: MapTree, key: string, value: Tree): MapTree {
  return { ...root, entries: root.entries.map((entry) => (entry.key === key ? { ...entry, value } : entry)) };
}

function isSavedTest(root: Tree, model: Scope['model']): boolean {
  if (model?.sources === undefined || valueAt(root, 'foundBy')?.kind !== 'map') return false;
  const expect = valueAt(root, 'expect');
  const expectations = expect?.kind === 'list' ? expect.items : [];
  return !expectations.some((each) => each.kind === 'map' && each.entries.some(({ key }) => EXPECTS_FAILURE.test(key)));
}

function errorsOf(faults: ListTree, scope: Scope): ReadError[] {
  const errors: ReadError[] = [];
  const report: Report = {
    ...SILENT,
    error: (code, span, _, suggestion) => void errors.push({ code, span, suggestion }),
  };
  readShape(faultsShape, faults, '', faults.span, { scope, report });
  return errors;
}

function nameAt(tree: Tree, span: Span): string {
  if (tree.kind === 'scalar') return tree.span.start === span.start ? oneLine(String(tree.value)) : '';
  const children = tree.kind === 'list' ? tree.items : tree.entries.map(({ value }) => value);
  return children.map((child) => nameAt(child, span)).join('');
}
