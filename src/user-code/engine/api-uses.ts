/** Finds the APIs that code can use. A missed use would hide failures, so only provably unreachable code is skipped. */
import type { AnyNode, Program } from 'acorn';
import { NODE_APIS } from '../../kernel/api/user-code';
import type { NodeApi } from '../../kernel/api/user-code';
import { childrenOf } from './mutations';

/** Returns the APIs that a module or a class uses, also through the functions of its module. */
export function apisUsedBy(root: AnyNode, program: Program): NodeApi[] {
  const members = new Set<string | undefined>();
  const references = new Set<string | undefined>();
  /** The functions that can run only if reachable code names them. */
  const unreached = new Map(moduleFunctions(program));

  function visit(node: AnyNode): void {
    if (node.type === 'MethodDefinition' && node.key.type === 'PrivateIdentifier')
      unreached.set(node, referenceName(node.key)!);
    if (unreached.has(node)) return;
    members.add(possibleMemberName(node));
    references.add(referenceName(node));
    childrenOf(node).forEach(visit);
  }

  visit(root);
  for (;;) {
    const reached = [...unreached].filter(([, name]) => references.has(name));
    if (reached.length === 0) return NODE_APIS.filter((api) => members.has(api));
    for (const [declaration] of reached) {
      unreached.delete(declaration);
      childrenOf(declaration).forEach(visit);
    }
  }
}

/** Returns each top-level function with its name. An export is a reference, because the module is CommonJS. */
function moduleFunctions({ body }: Program): [declaration: AnyNode, name: string][] {
  const declarations = body.flatMap((each): AnyNode[] =>
    each.type === 'VariableDeclaration' ? each.declarations : [each],
  );
  return declarations.flatMap((node): [AnyNode, string][] => {
    if (node.type === 'FunctionDeclaration') return [[node, node.id!.name]];
    if (node.type !== 'VariableDeclarator' || node.id.type !== 'Identifier') return [];
    return node.init?.type.endsWith('FunctionExpression') === true ? [[node, node.id.name]] : [];
  });
}

function referenceName(node: AnyNode): string | undefined {
  if (node.type === 'PrivateIdentifier') return `#${node.name}`;
  return node.type === 'Identifier' ? node.name : undefined;
}

/** Returns `disk` for `node.disk`, for `{ disk }`, and for the string `'disk'`, which can be a computed key. */
function possibleMemberName(node: AnyNode): string | undefined {
  switch (node.type) {
    case 'MemberExpression':
      return referenceName(node.property);
    case 'Property':
      return referenceName(node.key);
    case 'Literal':
      return String(node.value);
    case 'TemplateElement':
      return node.value.raw;
    default:
      return undefined;
  }
}
