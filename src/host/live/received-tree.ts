/** The nodes of the tree “Received Traces”: the newest traces, then the others in groups. Independent of VS Code. */
import { firstWhere } from '../../base/structures/binary-search';
import type { ReceivedTrace } from '../../receiver/receiving';
import type { LiveFeed } from './live-feed';

export interface TraceNode {
  readonly trace: ReceivedTrace;
  /** The position of the trace's group, or 0 at the top level. */
  readonly group: number;
}

/** The traces at the positions `from` to `to`, exclusive. They are loaded when the group is expanded. */
export interface GroupNode {
  readonly from: number;
  readonly to: number;
  readonly failed: number;
}

export type ReceivedNode = TraceNode | GroupNode;

const TOP_LEVEL = 100;
const GROUP_SIZE = 500;

export async function childrenOf(feed: Pick<LiveFeed, 'list'>, parent?: ReceivedNode): Promise<ReceivedNode[]> {
  if (parent !== undefined && 'trace' in parent) return [];
  const group = parent?.from ?? 0;
  const { traces, total, failedAt } = await feed.list({
    from: group,
    count: parent ? GROUP_SIZE : TOP_LEVEL,
    newestFirst: true,
    withoutHidden: true,
  });
  const nodes: ReceivedNode[] = traces.map((trace) => ({ trace, group }));
  const failedBefore = (position: number): number => firstWhere(0, failedAt.length, (n) => failedAt[n]! >= position);
  for (let from = TOP_LEVEL; parent === undefined && from < total; from += GROUP_SIZE) {
    const to = Math.min(total, from + GROUP_SIZE);
    nodes.push({ from, to, failed: failedBefore(to) - failedBefore(from) });
  }
  return nodes;
}
