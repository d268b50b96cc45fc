/** Words what a fault has hit, for its inlay hint. */
import { grouped } from '../../base/wording/count';
import { formatMoment } from '../../base/wording/time';
import type { FaultSpec } from '../../kernel/api/spec';
import { KIND, labelOf } from '../../trace/trace';
import type { EventDetails, Trace } from '../../trace/trace';
import { endsOfHits } from './entry-events';
import type { EntryEvents } from './entry-events';

/** What a fault has hit, or why it had no effect. */
type FaultResult = { readonly hit: string } | { readonly whyNone: string };

/** `all` are the faults of the run. */
export function faultResultOf(
  fault: FaultSpec,
  all: readonly FaultSpec[],
  { starts, sends, isSkipped }: EntryEvents,
  trace: Trace,
): FaultResult {
  if (starts.length + sends.length === 0) return { whyNone: isSkipped ? 'the node is down' : whyNeverDue(fault) };
  const messages = messagesText(sends, trace);
  const started = starts.length > 1 ? `${starts.length} times` : firstTimeText(starts, trace);
  switch (fault.kind) {
    case 'lose':
    case 'delay':
    case 'duplicate':
      return { hit: ruleResultText(fault.kind, sends, trace) };
    case 'crash':
      return { hit: `crashes ${started}; loses ${messages}` };
    case 'pause':
      return { hit: `pauses ${started}${sends.length === 0 ? '' : `; delays ${messages}`}` };
    case 'partition':
      // A partition also postpones retransmissions, which leaves no event.
      if (sends.length === 0 && !all.some((each) => 'resend' in each)) return { whyNone: 'it loses no message' };
      return { hit: `starts ${started}; loses ${messages}` };
    case 'slow':
      return { hit: `starts ${started}; slows ${messages}` };
    case 'clock':
      return { hit: `changes the clock ${started}` };
    case 'lie':
      return { hit: `starts ${started}` };
    case 'disk':
      return powerCutResult(starts[0]!, trace);
  }
}

function whyNeverDue(fault: FaultSpec): string {
  if ('event' in fault) return 'its event does not occur';
  return 'atUs' in fault ? 'it does not start in this run' : 'it matches no message';
}

function ruleResultText(kind: 'lose' | 'delay' | 'duplicate', sends: readonly number[], trace: Trace): string {
  const wanted = kind === 'lose' ? KIND.lose : KIND.deliver;
  const ends = endsOfHits(kind, sends, trace).filter((end) => trace.kind[end] === wanted);
  const messages = messagesText(sends, trace);
  if (ends.length > 0 && sends.length > 1) return `${kind}s ${messages}`;
  if (ends.length > 0) return `${kind}s ${messages} ${firstTimeText(ends, trace, kind === 'delay' ? 'until' : 'at')}`;
  if (kind === 'lose') return `matches ${messages}; no loss in this run`;
  return `matches ${messages}; ${kind === 'delay' ? 'no arrival' : 'no second arrival'}`;
}

/** A `disk` fault acts in the later crashes of its node. */
function powerCutResult(start: number, trace: Trace): FaultResult {
  const { kind, node, length } = trace;
  const [crashes, losses] = [[] as number[], [] as number[]];
  for (let event = start; event < length; event++) {
    if (node[event] !== node[start]) continue;
    if (kind[event] === KIND.crash) crashes.push(event);
    if (kind[event] === KIND.disk && (trace.detail(event) as EventDetails['disk']).op === 'lose') losses.push(event);
  }
  if (crashes.length === 0) return { whyNone: 'no crash follows' };
  if (losses.length === 0) return { hit: `cuts the power ${firstTimeText(crashes, trace)}` };
  return { hit: `hits unsynced writes ${firstTimeText(losses, trace)}` };
}

/** Example: `3× Yes, Ack`. The types explain a count that is higher than that of the arrows, which omit repetitions. */
function messagesText(sends: readonly number[], trace: Trace): string {
  if (sends.length === 0) return 'no message';
  const counts = new Map<string, number>();
  for (const type of sends.map((send) => labelOf(trace, send))) counts.set(type, (counts.get(type) ?? 0) + 1);
  const byCount = [...counts].sort(([, one], [, other]) => other - one);
  return byCount.map(([type, count]) => (count === 1 ? type : `${grouped(count)}× ${type}`)).join(', ');
}

function firstTimeText(events: readonly number[], { t }: Trace, preposition = 'at'): string {
  return `${preposition} ${formatMoment(t[events[0] ?? 0]!)}`;
}
