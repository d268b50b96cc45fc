/** Resolves the nodes of a scenario: those that it names or counts, and the model's defaults for the other roles. */
import { countText } from '../../base/wording/count';
import { MAX_NODES } from '../../kernel/api/spec';
import type { Model, RoleSpec } from '../../kernel/api/model';
import { ownServicesSuffix } from './messages';
import type { Report } from './report';
import { entryAt } from './yaml-tree';
import type { Tree } from './yaml-tree';

/** The value of `nodes:`: for each role, a list of names or a count. */
export type NodesValue = { readonly [role: string]: number | readonly string[] };

/**
 * Returns a map from node name to role, in the order of the model's roles, or undefined if part of `nodes:` is invalid.
 * Nodes of an unknown role get the role `''`, so that references to them cause no further errors. `value` is the valid
 * part of `tree`, the node under `nodes:`.
 */
export function resolveNodes(
  value: NodesValue,
  tree: Tree | undefined,
  model: Model,
  report: Report,
): ReadonlyMap<string, string> | undefined {
  const nodes = new Map<string, string>();
  let readable = true;
  const fail = (node: Tree | undefined, code: string, message: string, suggestion?: string): void => {
    if (node !== undefined) report.error(code, node.span, message, suggestion);
  };
  for (const [role, spec] of Object.entries(model.roles)) {
    const roleTree = entryAt(tree, role)?.value;
    const given = Object.hasOwn(value, role) ? value[role]! : undefined;
    // The invalid part has already been reported. Counting without it would cause misleading errors.
    if (
      roleTree !== undefined &&
      (given === undefined ||
        (typeof given === 'object' && roleTree.kind === 'list' && roleTree.items.length !== given.length))
    ) {
      readable = false;
      continue;
    }
    const count = typeof given === 'number' ? given : (given ?? spec.names).length;
    if (count < spec.min || count > spec.max) {
      // A second name for a single node is usually another service.
      const route = typeof given === 'object' && count > 1 && spec.max === 1 ? ownServicesSuffix(model) : '';
      fail(
        roleTree,
        'out-of-range',
        `the model ${model.id} has ${rangeText(spec)} of the role ${role}, not ${count}${route}`,
        typeof given === 'number' ? String(count < spec.min ? spec.min : spec.max) : undefined,
      );
      if (count > MAX_NODES) continue;
    }
    const names = typeof given === 'number' ? namesFor(role, spec, given) : (given ?? spec.names);
    names.forEach((name, i) => {
      const item = roleTree?.kind === 'list' ? roleTree.items[i] : roleTree;
      if (nodes.has(name)) fail(item ?? tree, 'overlap', `two nodes have the name "${name}"`);
      else if (name in Object.prototype)
        fail(item, 'wrong-form', `"${name}" has a special meaning and cannot be the name of a node`);
      else nodes.set(name, role);
    });
  }
  if (nodes.size > MAX_NODES)
    fail(tree, 'too-many', `there are ${nodes.size} nodes; at most ${MAX_NODES} can be simulated`);
  for (const [role, given] of Object.entries(value)) {
    if (Object.hasOwn(model.roles, role) || typeof given === 'number') continue;
    for (const name of given) if (!nodes.has(name)) nodes.set(name, '');
  }
  return readable ? nodes : undefined;
}

/**
 * Generates `count` node names, starting with the model's defaults. Further names continue the numbering of the last
 * default (n1, n2, n3 → n4), or else are the role with a number (client2).
 */
export function namesFor(role: string, spec: Pick<RoleSpec, 'names'>, count: number): readonly string[] {
  const names = spec.names.slice(0, count);
  const last = /^(.*?)(\d{1,9})$/.exec(spec.names.at(-1) ?? '');
  for (let n = names.length + 1; names.length < count; n++) {
    const name = last === null ? `${role}${n}` : `${last[1]}${Number(last[2]) + n - spec.names.length}`;
    if (!names.includes(name)) names.push(name);
  }
  return names;
}

function rangeText({ min, max }: RoleSpec): string {
  if (min === max) return `exactly ${countText(min, 'node')}`;
  return `${min} to ${max} nodes`;
}
