/** Decides from a few spans whether the trouble in a batch concerns a request, without a pass over the whole batch. */
import { OWNER, batchShareOf } from '../../spans/batches/batch-share';
import { batchSizeOf } from '../../spans/batches/batch-spans';
import type { Records } from '../../spans/batches/own-records';
import { isErrorNote } from '../../spans/error-notes';
import type { Span } from '../../spans/span';
import { hasErrorRecord } from '../failures/recorded-errors';
import { hasSucceededAlone } from '../graph/span-graph';

/**
 * Returns the spans of a trace that did not succeed or have recorded an error, with all that decides their owner: the
 * batches, the ancestors and the logs. Undefined if there is no trouble.
 */
export function troubleOf({ spans, logs }: Records): Records | undefined {
  const errorLogs = new Set(logs.filter(isErrorNote));
  const logged = new Set(Array.from(errorLogs, ({ span }) => span));
  const isTroubled = (span: Span): boolean =>
    !hasSucceededAlone(span) || hasErrorRecord([span], []) || logged.has(span.id);
  if (errorLogs.size === 0 && !spans.some(isTroubled)) return undefined;
  const parents = new Map(spans.map(({ id, parent }) => [id, parent]));
  const kept = new Set(spans.filter((span) => isTroubled(span) || batchSizeOf(span) > 1).map(({ id }) => id));
  for (const id of kept) kept.add(parents.get(id) ?? id);
  return {
    spans: spans.filter(({ id }) => kept.has(id)),
    logs: logs.filter((log) => errorLogs.has(log) || kept.has(log.span ?? '')),
  };
}

/** Returns a text that is equal for the requests that the trouble concerns alike. Undefined if it names this request. */
export function troublePattern(own: Records, trouble: Records): string | undefined {
  const share = batchShareOf([...own.spans, ...trouble.spans], [...own.logs, ...trouble.logs], own.spans[0]!.trace);
  if (share === undefined || share.failedForRequest.size + share.namedInError.size > 0) return undefined;
  const owners = share.owner.subarray(own.spans.length);
  if (owners.includes(OWNER.named) || owners.includes(OWNER.request)) return undefined;
  const logs = new Set(share.logs);
  return `${owners.join('')} ${trouble.logs.map((log) => Number(logs.has(log))).join('')}`;
}
