/**
 * Finds the code that can change local state. A loop that repeats without such a change has no limit, so the search need
 * not follow it. A false positive only costs time. mutations.ts finds the changes of objects.
 */
import type { AnyNode } from 'acorn';
import { childrenOf } from './mutations';
import type { Mutations } from './mutations';

const ITERATOR_LOOPS = new Set(['ForInStatement', 'ForOfStatement']);
export const LOOPS = new Set(['WhileStatement', 'DoWhileStatement', 'ForStatement', ...ITERATOR_LOOPS]);

export const SET_CHANGED = '$$activity.hasChanged=true';
const SET_ITERATED = '$$activity.hasIterated=true';

/** Whether an expression assigns a variable, or advances an iterator. */
export function changesLocalState(node: AnyNode): boolean {
  if (node.type === 'AssignmentExpression') return node.left.type === 'Identifier';
  if (node.type === 'UpdateExpression') return node.argument.type === 'Identifier';
  if (node.type === 'ChainExpression') return contains(node, callsNext);
  // A wrapper inside an optional chain would break the chain.
  if (callsNext(node)) return !contains(node, (each) => 'optional' in each && each.optional);
  return node.type === 'YieldExpression';
}

export function startsWithChange(node: AnyNode): boolean {
  return (
    changesLocalState(node) || childrenOf(node).some((child) => child.start === node.start && startsWithChange(child))
  );
}

/** Returns the hooks at the start of a loop's body. */
export function iterationHooks(loop: AnyNode, { hasOwnIndirect }: Mutations): string {
  if (!contains(loop, awaits)) return '$$loop();';
  const mayCount = hasOwnIndirect || ITERATOR_LOOPS.has(loop.type);
  return `$$loop();${mayCount ? SET_CHANGED : SET_ITERATED};`;
}

/** Returns the children of a node that start an awaiting loop. Each start is a change, because its caller can count. */
export function loopStarts(parent: AnyNode): AnyNode[] {
  // A label must stay directly before its loop.
  return parent.type === 'LabeledStatement' ? [] : childrenOf(parent).filter(isAwaitingLoop);
}

function isAwaitingLoop(node: AnyNode): boolean {
  if (node.type === 'LabeledStatement') return isAwaitingLoop(node.body);
  return LOOPS.has(node.type) && !ITERATOR_LOOPS.has(node.type) && contains(node, awaits);
}

function awaits(node: AnyNode): boolean {
  return node.type === 'AwaitExpression';
}

function callsNext(node: AnyNode): boolean {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return false;
  const { property } = node.callee;
  return property.type === 'Identifier' && property.name === 'next';
}

function contains(node: AnyNode, matches: (node: AnyNode) => boolean): boolean {
  return matches(node) || childrenOf(node).some((child) => contains(child, matches));
}
