/** Words the result of a workload item, for its inlay hint. */
import { grouped } from '../../base/wording/count';
import { formatMoment } from '../../base/wording/time';
import type { WorkloadItem } from '../../kernel/api/spec';
import { proseValue } from '../../trace/labels/wording';
import type { EventDetails, Trace } from '../../trace/trace';
import type { EntryEvents } from './entry-events';

/** VS Code truncates the hints of a line at 43 characters by default, and the time must stay visible. */
const MAX_HINT_CHARS = 43;
/** The reason of a failure follows its time, and the tooltip shows what VS Code truncates. */
const MAX_REASON_CHARS = 200;

/** Returns undefined if the item was never due. */
export function requestResultText(item: WorkloadItem, events: EntryEvents, trace: Trace): string | undefined {
  const { starts, refusals, isSkipped } = events;
  if (item.repeat !== undefined && starts.length > 0) return repeatedText(events, trace);
  if (starts.length > 0) return returnText(trace.partner[starts[0]!]!, trace);
  if (refusals.length > 0) return `not invoked at ${formatMoment(trace.t[refusals[0]!]!)}`;
  return isSkipped ? 'skipped: its condition is false' : undefined;
}

function returnText(returned: number, trace: Trace): string {
  if (returned < 0) return 'has not returned when the run ends';
  const { status, result } = trace.detail(returned) as EventDetails['return'];
  const at = `at ${formatMoment(trace.t[returned]!)}`;
  if (status === 'unknown') return `outcome unknown ${at}`;
  if (status === 'fail')
    return (result ?? null) === null ? `fails ${at}` : `fails ${at}: ${proseValue(result, '', MAX_REASON_CHARS)}`;
  if (result === undefined) return `succeeds ${at}`;
  const withValue = (value: string): string => `returns ${typeof result === 'string' ? `“${value}”` : value} ${at}`;
  return withValue(proseValue(result, '', MAX_HINT_CHARS - withValue('').length));
}

/** Example: `18 ok, 2 failed; last at 1.2 s`. */
function repeatedText({ starts, refusals }: EntryEvents, trace: Trace): string {
  const counts = { ok: 0, failed: 0, unknown: 0, pending: 0, 'not invoked': refusals.length };
  let last = -1;
  for (const invoke of starts) {
    const returned = trace.partner[invoke]!;
    const status = returned < 0 ? 'pending' : (trace.detail(returned) as EventDetails['return']).status;
    counts[status === 'fail' ? 'failed' : status]++;
    last = Math.max(last, returned);
  }
  const parts = Object.entries(counts).flatMap(([status, count]) => (count === 0 ? [] : `${grouped(count)} ${status}`));
  return `${parts.join(', ')}${last < 0 ? '' : `; last at ${formatMoment(trace.t[last]!)}`}`;
}
