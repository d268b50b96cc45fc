/** Describes an event of a fully loaded trace, for transcripts and exports: `sends Charge to shop {amount: 10}`. */
import type { PlainObject } from '../../base/plain';
import type { EventDetails, EventKind } from '../../kernel/event';
import { KIND } from '../../kernel/event';
import { phraseTextOf } from './phrases';
import { kindOf, nodeOf } from '../trace';
import type { Trace } from '../trace';
import { sentenceOf } from './sentence';
import type { EventSummary } from './sentence';
import { oneLine } from '../../base/text';
import { displayedDetail } from './violation';

/**
 * Describes an event without its time and node, using the protocol's phrase if it has one. `maxChars` limits each
 * value.
 */
export function describe(trace: Trace, i: number, maxChars = 120): string {
  const plain = oneLine(
    `${sentenceOf(summaryOf(trace, i), displayedDetail(trace, i, true), maxChars, messageBody(trace, i))}${loggedText(trace, i)}`,
  );
  const phrase = phraseTextOf(trace, i, true);
  if (phrase === undefined || phrase === '') return plain;
  return isMessageKind(trace.kind[i]!) ? `${plain}: ${phrase}` : `${phrase} (${plain})`;
}

/** Describes an event with its node: `shop sends Reply to alice`, `node-1: leads until 22 s (becomes leader)`. */
export function describeWithNode(trace: Trace, i: number, maxChars = 120): string {
  const phrase = isMessageKind(trace.kind[i]!) ? undefined : phraseTextOf(trace, i, true);
  return `${nodeOf(trace, i)}${phrase === undefined || phrase === '' ? '' : ':'} ${describe(trace, i, maxChars)}`;
}

/** Returns true for send, deliver and lose. In their descriptions, the endpoints precede the protocol's phrase. */
function isMessageKind(kind: number): boolean {
  return kind === KIND.send || kind === KIND.deliver || kind === KIND.lose;
}

/** Returns the detail of an event that is known to have this kind. */
export function detailAs<K extends EventKind>(trace: Trace, i: number, _kind: K): EventDetails[K] {
  return trace.detail(i) as EventDetails[K];
}

/** Returns the body of a delivered message from its send, or undefined if the trace lacks the send. */
export function bodyOf(trace: Trace, deliver: number): PlainObject | undefined {
  const send = trace.partner[deliver]!;
  return send >= 0 && trace.kind[send] === KIND.send ? detailAs(trace, send, 'send').body : undefined;
}

function summaryOf(trace: Trace, i: number): EventSummary {
  const partner = trace.partner[i]!;
  return {
    t: trace.t[i]!,
    node: nodeOf(trace, i),
    kind: kindOf(trace, i),
    label: trace.labels[trace.label[i]!] ?? '',
    other: partner >= 0 ? nodeOf(trace, partner) : undefined,
  };
}

function messageBody(trace: Trace, i: number): PlainObject | undefined {
  if (trace.kind[i] === KIND.send) return detailAs(trace, i, 'send').body;
  return trace.kind[i] === KIND.deliver ? bodyOf(trace, i) : undefined;
}

/** Returns the logged text of a delivery, after a dash. */
function loggedText(trace: Trace, i: number): string {
  const event = trace.kind[i] === KIND.deliver ? detailAs(trace, i, 'deliver').log?.['event'] : undefined;
  return typeof event === 'string' && event !== '' ? ` – ${event}` : '';
}
