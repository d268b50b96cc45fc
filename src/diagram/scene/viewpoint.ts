/** Limits a scene to its past, or to the view of one node. A scene without a viewpoint shows the whole run. */

export interface Viewpoint {
  /**
   * - `hidden-future`: a first visit. The past of every node is known, up to the current step.
   * - `node-view`: only the events that one node can know of are shown.
   */
  readonly kind: 'hidden-future' | 'node-view';
  /** The subject of a message about an unknown event: the node, or “You”. */
  readonly name: string;
  /** The latest known event, or -1. In the view of a node, it is that node's own. */
  readonly event: number;
  knows(event: number): boolean;
  /** Returns the last known event of a node, or -1. */
  last(node: number): number;
}

export function isFutureHidden(viewpoint: Viewpoint | undefined): viewpoint is Viewpoint & { kind: 'hidden-future' } {
  return viewpoint?.kind === 'hidden-future';
}

export function isNodeView(viewpoint: Viewpoint | undefined): viewpoint is Viewpoint & { kind: 'node-view' } {
  return viewpoint?.kind === 'node-view';
}

export function hiddenFutureAfter(last: number): Viewpoint {
  return { kind: 'hidden-future', name: 'You', event: last, knows: (event) => event <= last, last: () => last };
}
