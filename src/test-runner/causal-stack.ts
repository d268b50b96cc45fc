/** Formats the causes of an event as stack frames, latest first, each with its source location in the scenario. */
import { KIND } from '../kernel/event';
import type { EventSource } from '../kernel/user-code';
import { causingFault } from '../scenario/edit/fault-source';
import { operationOf } from '../scenario/edit/fault-of-event';
import type { Scenario, Span } from '../scenario/scenario';
import { formatMoment } from '../base/wording/time';
import { eventCaption } from '../trace/labels/caption';
import { detailAs } from '../trace/labels/transcript';
import type { Trace } from '../trace/trace';
import { whyChains } from '../trace/causality/why';

export interface CausalFrame {
  readonly event: number;
  /** `bob receives Put from alice · 30 ms` */
  readonly text: string;
  /** Span of the fault or workload item that caused the event. */
  readonly at?: Span;
  /** The line of a user-written protocol that caused the event. */
  readonly source?: Pick<EventSource, 'file' | 'line'>;
}

const MAX_FRAMES = 20;
/** Event kinds that can affect a node between two of its steps. */
const NODE_FAULT_KINDS: ReadonlySet<number> = new Set([
  KIND.pause,
  KIND.resume,
  KIND.crash,
  KIND.restart,
  KIND['clock-set'],
]);

/** Returns the causal stack of an event. For a violation, it includes the causes of all its evidence. */
export function causalStackOf(
  trace: Trace,
  event: number,
  { world, faultSpans, workloadSpans }: Scenario,
  sources: readonly EventSource[] = [],
): readonly CausalFrame[] {
  const evidence = trace.kind[event] === KIND.violation ? detailAs(trace, event, 'violation').events : [];
  const origins = new Map<number, Span | undefined>();
  for (const { steps } of whyChains(trace, event, evidence)) {
    let origin: Span | undefined;
    let previous = -1;
    for (const { event: step } of steps) {
      // A pause or crash is not in the causal chain, because no process observes it, but is often the real cause.
      for (let i = previous + 1; previous >= 0 && trace.node[previous] === trace.node[step] && i < step; i++) {
        if (trace.node[i] !== trace.node[step] || !NODE_FAULT_KINDS.has(trace.kind[i]!)) continue;
        const nodeFault = causingFault(trace, i, world.faults);
        origins.set(i, nodeFault === undefined ? undefined : faultSpans[nodeFault]);
      }
      previous = step;
      const operation = operationOf(trace, step);
      if (operation !== undefined) origin = workloadSpans[operation];
      const fault = causingFault(trace, step, world.faults);
      origins.set(step, fault === undefined ? origin : faultSpans[fault]);
    }
  }
  return [...origins.keys()]
    .sort((a, b) => b - a)
    .slice(0, MAX_FRAMES)
    .map((step) => {
      const span = origins.get(step);
      const source = sources.find((each) => each.event === step);
      return {
        event: step,
        text: `${eventCaption(trace, step)} · ${formatMoment(trace.t[step]!)}`,
        ...(span === undefined ? {} : { at: span }),
        ...(source === undefined ? {} : { source: { file: source.file, line: source.line } }),
      };
    });
}
