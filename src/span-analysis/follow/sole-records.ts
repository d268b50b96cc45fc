/** The records that belong to one request alone. A batch names the things of all its requests, so it counts for none. */
import { OWNER, batchShareOf } from '../../spans/batches/batch-share';
import type { Records } from '../../spans/batches/own-records';
import type { ListedTrace } from '../trace-list';

/** An item of a batch counts if it names the request or its message. */
export function soleRecords({ summary, spans, logs = [] }: ListedTrace): Records {
  const share = batchShareOf(spans, logs, summary.trace);
  if (share === undefined) return { spans, logs };
  const sole = spans.filter((_, n) => share.owner[n] === OWNER.request || share.owner[n] === OWNER.named);
  const ids = new Set(sole.map(({ id }) => id));
  const isSole = ({ trace, span }: Records['logs'][number]): boolean =>
    span === undefined ? trace === summary.trace : ids.has(span);
  return { spans: sole, logs: share.logs.filter(isSole) };
}
