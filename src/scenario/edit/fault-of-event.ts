/**
 * Maps an event to its source in the scenario: the fault that caused a crash, pause, partition and so on, or the workload
 * item of an invocation.
 */
import type { FaultSpec } from '../../kernel/api/spec';
import { KIND, kindOf, nodeOf } from '../../trace/trace';
import type { EventDetails, Trace } from '../../trace/trace';
import { findTrigger } from '../../trace/match';
import { timedIn } from '../run/timed-fault';

/**
 * Returns the index of the fault that an event starts or ends: a crash, restart, pause, resume, partition, heal,
 * clock-set, or a note that records a fault. Undefined for other events. If several faults match, the last one wins.
 */
export function faultOf(trace: Trace, event: number, faults: readonly FaultSpec[]): number | undefined {
  const startEvent = faultStartEvent(trace, event);
  if (startEvent < 0) return undefined;
  const kind = kindOf(trace, startEvent);
  const t = trace.t[startEvent]!;
  const node = nodeOf(trace, startEvent);
  const facts = kind === 'note' ? (trace.detail(startEvent) as EventDetails['note']).facts : undefined;
  const cut = kind === 'partition' ? JSON.stringify(trace.detail(startEvent)) : '';
  const index = faults.findLastIndex((each) => {
    const fault = timedIn(trace, each);
    if (!('atUs' in fault) || fault.atUs !== t) return false;
    if (fault.kind === 'partition') return kind === 'partition' && JSON.stringify(fault.cut) === cut;
    if (fault.node !== node) return false;
    if (fault.kind === 'clock') return kind === 'clock-set';
    if (fault.kind === 'slow') return facts?.slow !== undefined;
    if (fault.kind === 'disk') return facts?.powerCut === true;
    if (fault.kind === 'lie') return facts?.lie === fault.behaviour;
    return fault.kind === kind;
  });
  if (index >= 0) return index;
  if (kind !== 'crash') return undefined;
  const triggered = faults.findLastIndex(
    (fault) =>
      fault.kind === 'crash' && 'on' in fault && fault.node === node && isTriggeredBy(trace, startEvent, fault),
  );
  return triggered < 0 ? undefined : triggered;
}

/**
 * Whether a crash was caused by this event trigger. A `before` trigger suppresses its event, so only the crash is
 * traced.
 */
function isTriggeredBy(
  trace: Trace,
  crash: number,
  { node, on, event }: Extract<FaultSpec, { readonly kind: 'crash'; readonly on: string }>,
): boolean {
  const triggerEvent = findTrigger(trace, { ...event, node: event.node ?? node });
  return on === 'before'
    ? triggerEvent < 0 || triggerEvent > crash
    : triggerEvent >= 0 && triggerEvent === trace.cause[crash];
}

/** Returns the index of the workload item that caused an `invoke` or `return` event. Undefined for other events. */
export function operationOf({ kind, origin, partner }: Trace, event: number): number | undefined {
  const invoke = kind[event] === KIND.return ? partner[event]! : event;
  if (kind[invoke] !== KIND.invoke || origin.kind !== 'simulation') return undefined;
  for (let use = origin.appliedEntries?.(); use !== undefined; use = use.previous)
    if (use.list === 'workload' && use.event === invoke) return use.index;
  return undefined;
}

/** Returns the start event of the fault that this event starts or ends, or -1. */
function faultStartEvent(trace: Trace, event: number): number {
  if (!(event >= 0 && event < trace.length)) return -1;
  switch (kindOf(trace, event)) {
    case 'crash':
    case 'pause':
    case 'partition':
    case 'clock-set':
      return event;
    case 'restart':
    case 'resume':
    case 'heal':
      return trace.partner[event]!;
    case 'note':
      return trace.cause[event]! < 0 ? event : trace.kind[trace.cause[event]!] === KIND.note ? trace.cause[event]! : -1;
    default:
      return -1;
  }
}
