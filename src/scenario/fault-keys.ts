/** Identifies a fault across the variants of a scenario. A fault with another time or length keeps its key. */

interface FaultTarget {
  readonly kind: string;
  readonly node?: string | undefined;
  readonly type?: string | undefined;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
}

/** Returns one key per fault, such as `crash db-1 2` for the second crash of db-1. */
export function faultKeys(faults: readonly FaultTarget[]): string[] {
  const counts = new Map<string, number>();
  return faults.map(({ kind, node, type, from, to }) => {
    const target = kind === 'partition' ? kind : `${kind} ${node ?? [type, from, to].join()}`;
    counts.set(target, (counts.get(target) ?? 0) + 1);
    return `${target} ${counts.get(target)}`;
  });
}
