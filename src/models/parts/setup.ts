/** Counts the nodes of a scenario, for the conditions of design choices. */
import type { Setup } from '../../kernel/api/model';

export function nodeCount({ nodes }: Setup, role: string): number {
  return nodes.filter((node) => node.role === role).length;
}

/** Returns the number of nodes that deviate from the protocol at any time. */
export function byzantineCount({ faults }: Setup): number {
  return new Set(faults.filter(({ kind }) => kind === 'lie').map(({ node }) => node)).size;
}
