/** Narrows an explanation to the subtree of one span. */
import type { SharedExplanation } from '../shared-trace';
import { SPAN_FLAG, SPAN_ROLE } from './explanation';
import type { Explanation, Named } from './explanation';
import { operationName } from './operation';
import type { NameColumns } from './operation';
import { timingOf } from './timing';
import { treeOf } from './tree';

/** Returns the explanation of a span and its descendants. The root has the explanation of the whole trace. */
export function focusOn(explanation: SharedExplanation, span: number): Generator<void, SharedExplanation>;
export function focusOn(explanation: Explanation, span: number): Generator<void, Explanation>;
export function* focusOn(explanation: Explanation, span: number): Generator<void, Explanation> {
  const whole = explanation.focus?.whole ?? explanation;
  if (span === whole.root) return whole;
  const { spans, spanOfEvent, summary, findings } = whole;
  const tree = treeOf(spans.parent, spans.sequence);
  const inside = new Uint8Array(spans.length);
  const services = new Set<number>();
  let count = 0;
  for (const each of tree.order) {
    if (each !== span && inside[spans.parent[each]!] !== 1) continue;
    inside[each] = 1;
    services.add(spans.service[each]!);
    count++;
  }
  const { us, path, time, concurrent, largeSpans, after } = yield* timingOf(spans, tree, span, false);
  const failed = (spans.flags[span]! & SPAN_FLAG.failed) !== 0;
  // A finding keeps all its spans, so that its sentence stays true.
  const own = findings.filter((finding) => finding.spans.some((each) => inside[each] === 1));
  const late = own.some(({ kind }) => kind === 'late');
  const offsetMs = (spans.start[span]! - spans.start[whole.root]!) / 1000;
  const startMs = summary.startMs === undefined ? undefined : summary.startMs + offsetMs;
  return {
    summary: { trace: summary.trace, ...namesOf(spans, span), startMs, us, spans: count, failed, late },
    root: span,
    status: undefined,
    services: services.size,
    missingSpans: 0,
    spans,
    spanOfEvent,
    ...(whole.keys && { keys: whole.keys }),
    errors: whole.errors,
    errorOfSpan: whole.errorOfSpan,
    messages: whole.messages,
    duplicateLanes: whole.duplicateLanes,
    path,
    time,
    concurrent,
    largeSpans,
    after,
    findings: own,
    ...(whole.omitsTexts === true && own.length > 0 && { omitsTexts: true }),
    ...(whole.statement !== undefined && own[0] === findings[0] && { statement: whole.statement }),
    focus: { whole, inside },
  };
}

export function isInFocus({ focus }: Explanation, span: number): boolean {
  return focus === undefined || focus.inside[span] === 1;
}

export function isEventInFocus(explanation: Explanation, event: number): boolean {
  return isInFocus(explanation, explanation.spanOfEvent[event] ?? -1);
}

/** Returns the lanes that the focused span and its descendants use. Undefined without a focus. */
export function focusLanesOf({ focus, spans: { length, lane, peerLane } }: Explanation): Set<number> | undefined {
  if (focus === undefined) return undefined;
  const lanes = new Set<number>();
  for (let span = 0; span < length; span++) if (focus.inside[span] === 1) lanes.add(lane[span]!).add(peerLane[span]!);
  lanes.delete(-1);
  return lanes;
}

/** Returns the root and the server and consumer spans above the focused span, outermost first. */
export function callersOf({ spans: { parent, role }, root, focus }: Explanation): number[] {
  if (focus === undefined) return [];
  const callers: number[] = [];
  for (let at = parent[root]!; at >= 0; at = parent[at]!)
    if (parent[at]! < 0 || role[at] === SPAN_ROLE.server || role[at] === SPAN_ROLE.consumer) callers.push(at);
  return callers.reverse();
}

export function namesOf(spans: NameColumns, span: number): Named & { readonly service: string } {
  return { service: spans.texts[spans.service[span]!]!, ...operationName(spans, span) };
}
