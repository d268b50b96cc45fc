/** The normalized and the displayed name of a node. */
import type { TraceNode } from './trace';

/** Trims a name and applies Unicode NFC, so that names that look the same are equal. */
export function nodeName(name: string): string {
  return name.trim().normalize('NFC');
}

export function displayName(node: TraceNode | undefined): string {
  return node?.label ?? node?.id ?? '';
}
