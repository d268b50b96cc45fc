/** Ranks the calls that relate several requests. The diagram draws as many of these groups as fit. */
import { addTo } from '../../../base/structures/collections';
import { accessesOf } from '../../../span-analysis/overlaps/access';
import type { Access } from '../../../span-analysis/overlaps/access';
import { isStoreCall, storeOf } from '../../../span-analysis/overlaps/store';
import { isConnectionWait } from '../../../spans/queues';
import { durationOf } from '../../../spans/span';
import { hasFailed } from '../../../spans/span-error';
import type { QueueMessage } from '../../../trace/queues/queue-message';
import type { JoinedRequests } from './joined-requests';

/** One call's use of a table or a key, or its BEGIN, COMMIT or ROLLBACK. */
interface Use {
  readonly span: number;
  readonly request: number;
  readonly kind: Access['kind'];
  /** Without its server, so that a read from a replica relates to the write to the leader. */
  readonly target: string | undefined;
}

export interface Subject {
  /** The spans of the statement that the picture marks. */
  readonly spans: readonly number[];
  /** Locks are held until a transaction ends, and a pool is held by any statement. */
  readonly resource: 'rows' | 'locks' | 'pool';
}

/** A pool that has a free connection answers sooner. */
export const MIN_POOL_WAIT_NS = 20_000_000;

export function keyCallsOf(
  joined: JoinedRequests,
  messages: readonly QueueMessage[],
  subject: Subject | undefined,
): number[][] {
  const { spans, requestOfSpan } = joined;
  const uses = usesOf(joined);
  const targets = usesByTarget(uses);
  const where = (isWanted: (own: readonly Use[]) => boolean): number[][] => targets.filter(isWanted).map(spansOf);
  const owned = [...spans.keys()].filter((span) => requestOfSpan[span]! > 0);
  const failures = owned.filter((span) => isStoreCall(spans[span]!) && hasFailed(spans[span]!)).map((span) => [span]);
  const waits = owned.filter((span) => isConnectionWait(spans[span]!) && durationOf(spans[span]!) >= MIN_POOL_WAIT_NS);
  const groups = (): number[][] => {
    // Shared writes alone would fill the picture with the rows of an outbox, so they follow the messages.
    if (subject === undefined)
      return [
        ...where(isReadAfterWrite),
        ...failures,
        waits,
        ...messages.map(messageSpans),
        ...where(isShared),
        ...where(() => true),
      ];
    const own = where((each) => each.some(({ span }) => subject.spans.includes(span)));
    const edges = (kind: Use['kind']): number[] => spansOf(uses.filter((use) => use.kind === kind));
    if (subject.resource === 'pool')
      return [waits, slowestCalls(joined, uses), edges('end'), ...failures, ...where(() => true)];
    if (subject.resource === 'rows') return [...own, ...failures];
    return [...own, ...where(isLockedByBoth), edges('end'), ...failures, edges('begin'), waits];
  };
  return groups().filter(({ length }) => length > 0);

  function messageSpans({ publishes, deliveries }: QueueMessage): number[] {
    const isOwn = publishes.some(({ span }) => requestOfSpan[span]! > 0);
    return isOwn ? [...publishes, ...deliveries].map(({ span }) => span) : [];
  }
}

function usesOf({ spans, requestOfSpan }: JoinedRequests): Use[] {
  return spans.flatMap((call, span) => {
    const request = requestOfSpan[span]!;
    if (request === 0 || !isStoreCall(call) || isConnectionWait(call)) return [];
    const store = storeOf(call);
    const { all } = accessesOf(call, store);
    // A call whose statement is not recorded still shows when its request used the store.
    if (all.length === 0) return { span, request, kind: 'read', target: `${store.isKeyValue} ${request}` };
    return all.map((access): Use => {
      const target = 'target' in access ? `${store.isKeyValue} ${access.target.id}` : undefined;
      return { span, request, kind: access.kind, target };
    });
  });
}

function usesByTarget(uses: readonly Use[]): Use[][] {
  const byTarget = new Map<string, Use[]>();
  for (const use of uses) if (use.target !== undefined) addTo(byTarget, use.target, use);
  return [...byTarget.values()];
}

function spansOf(uses: readonly Use[]): number[] {
  return [...new Set(uses.map(({ span }) => span))];
}

function isShared(uses: readonly Use[]): boolean {
  return uses.some(({ request }) => request !== uses[0]!.request);
}

function isLockedByBoth(uses: readonly Use[]): boolean {
  return isShared(uses.filter(({ kind }) => kind !== 'read'));
}

/** Whether one request reads what another one writes. */
function isReadAfterWrite(uses: readonly Use[]): boolean {
  const writers = new Set(uses.flatMap(({ kind, request }) => (kind === 'write' ? request : [])));
  return uses.some(({ kind, request }) => kind !== 'write' && writers.size > Number(writers.has(request)));
}

/** Returns the longest statement of each request. */
function slowestCalls({ spans }: JoinedRequests, uses: readonly Use[]): number[] {
  const slowest = new Map<number, number>();
  for (const { request, span } of uses)
    if (durationOf(spans[span]!) >= durationOf(spans[slowest.get(request) ?? span]!)) slowest.set(request, span);
  return [...slowest.values()];
}
