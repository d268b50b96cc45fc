/**
 * Finds the expressions that can change an object. The guest serializes the fields of a node only after one of them has
 * run, so the analysis must not miss any: code that it cannot follow turns the optimization off.
 */
import type { AnyNode, CallExpression } from 'acorn';

/** The methods of arrays, maps and sets that change their receiver. */
export const MUTATORS = new Set('add clear delete fill pop push reverse set shift sort splice unshift'.split(' '));
/** Names through which an object, or its serialization, can change without a visible assignment or call. */
const INDIRECT = new Set([
  ...'apply bind call copyWithin defineProperties defineProperty setPrototypeOf __defineGetter__ toJSON'.split(' '),
  ...'DataView Function Proxy Reflect eval'.split(' '),
]);

export interface Mutations {
  /** A call in an optional chain is represented by the whole chain, because a wrapper would break the chain. */
  readonly expressions: ReadonlySet<AnyNode>;
  readonly hasIndirect: boolean;
  /** Like `hasIndirect`, but without `f.call(void 0)`, which the compiler generates for an imported function. */
  readonly hasOwnIndirect: boolean;
}

export function mutationsIn(program: AnyNode): Mutations {
  const expressions = new Set<AnyNode>();
  const calledNames = new Set<AnyNode>();
  const indirect: AnyNode[] = [];
  const generated = new Set<AnyNode>();

  function visit(node: AnyNode, chain: AnyNode | undefined): void {
    if (isMutation(node)) expressions.add(chain ?? node);
    if (node.type === 'CallExpression' && node.callee.type === 'MemberExpression') {
      calledNames.add(node.callee.property);
      const [receiver] = node.arguments;
      if (receiver?.type === 'UnaryExpression' && receiver.operator === 'void') generated.add(node.callee.property);
    }
    if (isIndirect(node, calledNames)) indirect.push(node);
    const link = node.type === 'CallExpression' ? node.callee : node.type === 'MemberExpression' ? node.object : null;
    for (const child of childrenOf(node))
      visit(child, node.type === 'ChainExpression' ? node : child === link ? chain : undefined);
  }

  visit(program, undefined);
  return {
    expressions,
    hasIndirect: indirect.length > 0,
    hasOwnIndirect: indirect.some((node) => !generated.has(node)),
  };
}

export function childrenOf(node: AnyNode): AnyNode[] {
  return (Object.values(node).flat() as AnyNode[]).filter((child) => typeof child?.type === 'string');
}

function isMutation(node: AnyNode): boolean {
  if (node.type === 'AssignmentExpression') return node.left.type !== 'Identifier';
  if (node.type === 'UpdateExpression') return node.argument.type !== 'Identifier';
  if (node.type === 'UnaryExpression') return node.operator === 'delete';
  return node.type === 'CallExpression' && callsMutator(node);
}

function callsMutator({ callee }: CallExpression): boolean {
  return callee.type === 'MemberExpression' && (callee.computed || isMutatorName(callee.property));
}

function isMutatorName(node: AnyNode): boolean {
  return node.type === 'Identifier' && (MUTATORS.has(node.name) || node.name === 'assign');
}

function isIndirect(node: AnyNode, calledNames: ReadonlySet<AnyNode>): boolean {
  switch (node.type) {
    case 'Identifier':
      return INDIRECT.has(node.name);
    case 'MemberExpression':
      return !node.computed && isMutatorName(node.property) && !calledNames.has(node.property);
    case 'ObjectPattern':
      return node.properties.some((each) => each.type === 'Property' && isMutatorName(each.key));
    case 'Property':
      return node.kind === 'get';
    case 'ForInStatement':
    case 'ForOfStatement':
      return node.left.type !== 'VariableDeclaration' && node.left.type !== 'Identifier';
    default:
      return false;
  }
}
