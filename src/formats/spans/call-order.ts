/** Orders the lanes of a span trace by the first call to each. The nodes and the events keep their indices. */
import type { LinkedSpans } from '../../spans/link-spans';
import { MIN_OVERRUN_US } from '../../trace/span-report/placement';
import type { Message } from './message';

interface FirstCalls {
  readonly firstNs: Float64Array;
  readonly caller: Int32Array;
  /** 1 for each lane that only background work calls. */
  readonly isBackground: Uint8Array;
}

/**
 * Returns the lanes from left to right: that of the root first, and each other lane after its first caller. The lanes of
 * background work follow those of the request.
 */
export function lanesInCallOrder(linked: LinkedSpans, messages: readonly Message[]): number[] {
  const { firstNs, caller, isBackground } = firstCalls(linked, messages);
  const byTime = [...firstNs.keys()].sort(
    (a, b) => isBackground[a]! - isBackground[b]! || firstNs[a]! - firstNs[b]! || a - b,
  );
  const ordered: number[] = [];
  const isListed = new Uint8Array(firstNs.length);
  // A clock offset that the spans do not bound can put a lane before its caller.
  for (const lane of byTime) {
    const callers: number[] = [];
    for (let at = lane; at >= 0 && isListed[at] === 0; at = caller[at]!) {
      isListed[at] = 1;
      callers.push(at);
    }
    for (const each of callers.reverse()) ordered.push(each);
  }
  // Background work does not move a lane of the request.
  const requests = messages.filter(
    ({ from, to, isReply }) => !isReply && from >= 0 && to >= 0 && isBackground[from]! <= isBackground[to]!,
  );
  return withStoresAfterCallers(linked, requests, ordered);
}

/** Moves each inferred lane that calls no other behind its last caller, so that the calls between them do not cross it. */
function withStoresAfterCallers({ lanes }: LinkedSpans, requests: readonly Message[], ordered: number[]): number[] {
  const position = new Int32Array(ordered.length);
  for (const [index, lane] of ordered.entries()) position[lane] = index;
  const lastCaller = new Int32Array(ordered.length).fill(-1);
  const isCaller = new Uint8Array(ordered.length);
  for (const { from, to } of requests) {
    isCaller[from] = 1;
    lastCaller[to] = Math.max(lastCaller[to]!, position[from]!);
  }
  const isStore = (lane: number): boolean => lanes.lanes[lane]!.inferred && isCaller[lane] === 0;
  const rank = (lane: number): number => Math.max(position[lane]!, isStore(lane) ? lastCaller[lane]! + 0.5 : 0);
  return ordered.toSorted((a, b) => rank(a) - rank(b));
}

/** Returns the corrected time and the sender of each lane's first request. A lane without one has its first span. */
function firstCalls(linked: LinkedSpans, messages: readonly Message[]): FirstCalls {
  const { spans, lanes, root, clockOffset } = linked;
  const inBackground = backgroundSpans(linked);
  const firstNs = new Float64Array(lanes.lanes.length).fill(Infinity);
  const caller = new Int32Array(firstNs.length).fill(-1);
  const isBackground = new Uint8Array(firstNs.length);
  for (const { from, to, sender, receiver, isReply, sentAt, arrivedAt } of messages) {
    if (isReply || from < 0 || to < 0 || from === to) continue;
    const ns = sentAt === undefined ? (arrivedAt ?? Infinity) - clockOffset(to) : sentAt - clockOffset(from);
    const rank = inBackground[sender] === 1 || inBackground[receiver] === 1 ? 1 : 0;
    const precedes = rank === isBackground[to] ? ns < firstNs[to]! : rank === 0;
    if (caller[to]! < 0 || precedes) [firstNs[to], caller[to], isBackground[to]] = [ns, from, rank];
  }
  for (let span = 0; span < spans.length; span++) {
    const lane = lanes.of[span]!;
    if (caller[lane]! < 0)
      firstNs[lane] = Math.min(firstNs[lane]!, (spans[span]!.start ?? Infinity) - clockOffset(lane));
  }
  const rootLane = lanes.of[root];
  if (rootLane !== undefined) [firstNs[rootLane], caller[rootLane], isBackground[rootLane]] = [-Infinity, -1, 0];
  return { firstNs, caller, isBackground };
}

/** Returns 1 for each span that ends after the response, and for its descendants. A server span counts as its call does. */
function backgroundSpans({ spans, lanes, root, tree, clockOffset }: LinkedSpans): Uint8Array {
  const inBackground = new Uint8Array(spans.length);
  // A click or a poll has no response.
  if (spans[root]?.kind !== 'server' && spans[root]?.kind !== 'client') return inBackground;
  const endOf = (span: number): number => (spans[span]!.end ?? NaN) - clockOffset(lanes.of[span]!);
  const limitNs = endOf(root) + MIN_OVERRUN_US * 1000;
  for (const span of tree.order) {
    const outlasts = spans[span]!.kind !== 'server' && endOf(span) > limitNs;
    if (outlasts || inBackground[tree.parent[span]!] === 1) inBackground[span] = 1;
  }
  return inBackground;
}
