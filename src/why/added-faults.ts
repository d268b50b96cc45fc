/** Locates the faults that a what-if adds, and names them in the words of the diagram. */
import type { FaultSpec } from '../kernel/api/spec';
import { faultText } from '../scenario/fault-text';
import { faultEvents } from '../scenario/run/fault-events';
import { captionSourceOf, eventCaption, messageCaption } from '../trace/labels/caption';
import { route } from '../trace/labels/caption-messages';
import { phraseTextOf } from '../trace/labels/phrases';
import { filled } from '../trace/labels/template';
import { listText, nodeText } from '../trace/labels/wording';
import { labelOf, nodeOf } from '../trace/trace';
import type { EventDetails, Trace } from '../trace/trace';

export interface Cause {
  /** A clause: `s5 crashes`. */
  readonly text: string;
  /** The first event of each fault, in order. */
  readonly events: readonly number[];
}

const MAX_NAMED_FAULTS = 2;
const MAX_MARKED_FAULTS = 3;
/** A longer label does not read as the subject of a sentence. */
const MAX_LABEL_CHARS = 24;

/** `all` are the faults of the run. */
export function causeOf(faults: readonly FaultSpec[], all: readonly FaultSpec[], trace: Trace): Cause | undefined {
  if (faults.length === 0) return undefined;
  const located = faults.map((fault) => ({ fault, event: faultEvents(fault, all, trace).at(0) }));
  located.sort((a, b) => (a.event ?? -1) - (b.event ?? -1));
  const events = located.flatMap(({ event }) => event ?? []).slice(-MAX_MARKED_FAULTS);
  const down = faults.flatMap((fault) => (fault.kind === 'crash' && !restarts(fault) ? fault.node : []));
  if (down.length > 1 && down.length === faults.length)
    return { text: `${listText(down.sort().map(nodeText))} crash`, events };
  const clauses = new Set(located.map(({ fault, event }) => clauseOf(fault, event, trace)));
  const isNamed = faults.length <= MAX_NAMED_FAULTS && clauses.size === faults.length;
  return { text: isNamed ? listText([...clauses]) : `the run has ${faults.length} more faults`, events };
}

function restarts(fault: Extract<FaultSpec, { kind: 'crash' }>): boolean {
  return ('atUs' in fault ? fault.restartUs : fault.restartAfterUs) !== undefined;
}

function clauseOf(fault: FaultSpec, event: number | undefined, trace: Trace): string {
  if (fault.kind === 'crash' && restarts(fault)) return `${nodeText(fault.node)} crashes and restarts`;
  if (fault.kind === 'crash' && event !== undefined) return eventCaption(trace, event);
  const isOneMessage = 'nth' in fault && event !== undefined && trace.partner[event]! >= 0;
  return faultText(fault, { withoutStart: true, message: isOneMessage ? messageText(trace, event) : undefined });
}

function messageText(trace: Trace, event: number): string {
  const send = trace.partner[event]!;
  const label = phraseTextOf(trace, send);
  const hasInnerQuote = label?.includes('“', 1);
  if (!label || hasInnerQuote || label.length > MAX_LABEL_CHARS) return messageCaption(captionSourceOf(trace), send);
  // A value alone would read as lost data.
  const noun = trace.header.show?.nouns?.[labelOf(trace, send)] ?? 'message';
  const quoted = label.startsWith('“') ? label : `“${label}”`;
  const namesItsKind = noun.split(' ').some((word) => label.toLowerCase().startsWith(word.toLowerCase()));
  const name = namesItsKind ? quoted : `the ${noun} ${quoted}`;
  if (trace.header.nodes.length === 2) return name;
  return filled(route(name, nodeOf(trace, send), [receiverOf(trace, send)]));
}

function receiverOf(trace: Trace, send: number): string {
  return (trace.detail(send) as EventDetails['send']).to;
}
