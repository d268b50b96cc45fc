/** A forest of spans in columns. */

export interface Tree {
  /** The parent of each span, or -1. The links have no cycles. */
  readonly parent: Int32Array;
  /** All spans in order of their recorded start. It does not depend on the order of the file, and siblings have it. */
  readonly sequence: Int32Array;
  /** All spans, each after its parent. */
  readonly order: Int32Array;
  /** The children of span `i` are `children[firstChild[i]]` to `children[firstChild[i + 1] - 1]`. */
  readonly firstChild: Int32Array;
  readonly children: Int32Array;
}

/** Without a `sequence`, siblings are in the order of the file. */
export function treeOf(parent: Int32Array, sequence: Int32Array = parent.map((_, span) => span)): Tree {
  const { length } = parent;
  const firstChild = new Int32Array(length + 1);
  for (let i = 0; i < length; i++) if (parent[i]! >= 0) firstChild[parent[i]! + 1]!++;
  for (let i = 0; i < length; i++) firstChild[i + 1]! += firstChild[i]!;
  const next = firstChild.slice();
  const children = new Int32Array(length);
  const order = new Int32Array(length);
  let count = 0;
  for (let n = 0; n < length; n++) {
    const i = sequence[n]!;
    if (parent[i]! >= 0) children[next[parent[i]!]!++] = i;
    else order[count++] = i;
  }
  for (let n = 0; n < count; n++)
    for (let at = firstChild[order[n]!]!; at < firstChild[order[n]! + 1]!; at++) order[count++] = children[at]!;
  return { parent, sequence, order, firstChild, children };
}

/** Returns the nearest ancestor of each span that passes a test, or -1. */
export function nearestAncestors({ order, parent }: Tree, isWanted: (span: number) => boolean): Int32Array {
  const nearest = new Int32Array(order.length);
  for (const span of order) {
    const up = parent[span]!;
    nearest[span] = up < 0 || isWanted(up) ? up : nearest[up]!;
  }
  return nearest;
}

export function childrenOf({ firstChild, children }: Tree, span: number): Int32Array {
  return children.subarray(firstChild[span], firstChild[span + 1]);
}
