/**
 * Tells the errors with which a server refuses a request from those that point to a fault of the program. A 4xx status
 * usually means that the client sent a wrong request. But a defect such as a `TypeError`, a timeout, a connection error,
 * a deadlock or the 5xx status of a callee is not the client's mistake.
 */
import { CLIENT_SIDE, CONNECTION_LOST, NOT_SENT, TIMEOUT, errorCodeIn } from '../../spans/error-patterns';
import { anyOf } from '../../spans/patterns';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import type { Explanation, Finding, SpanError } from '../../trace/span-report/explanation';

const DEFECT_TYPE =
  /(?<![a-z])(?:(?:Type|Reference|Attribute|Name|NoMethod)Error|Null(?:Pointer|Reference)Exception)\b/i;
const NULL_POINTER = /nil pointer dereference|Cannot (?:read|set) propert|Call to a member function \S+ on null/;
const OUTAGE = anyOf(
  TIMEOUT,
  NOT_SENT,
  CONNECTION_LOST,
  CLIENT_SIDE,
  /deadlock|40P01|too many (?:connections|clients)/,
);
const SERVER_STATUS = /^(?:5\d\d|UNKNOWN|DEADLINE_EXCEEDED|UNIMPLEMENTED|INTERNAL|UNAVAILABLE|DATA_LOSS)$/;
const MAX_READ_CHARS = 2_000;

/** Returns whether a recorded server answered the request with a 4xx status. */
export function isRefused({ status = '', spans, root }: Explanation): boolean {
  const isServed = spans.role[root] === SPAN_ROLE.server || (spans.flags[root]! & SPAN_FLAG.hasServer) !== 0;
  return isServed && /^4\d\d$/.test(status);
}

/** Returns whether a finding of a refused request is only the reason for the refusal. */
export function isRefusal(finding: Finding, { spans }: Explanation, errorOf: (span: number) => SpanError): boolean {
  if (finding.kind !== 'failure' && finding.kind !== 'recorded') return false;
  if (isFault(finding) || (finding.kind === 'failure' && finding.timedOut)) return false;
  if (finding.kind === 'recorded') return true;
  for (let span = finding.spans[0]!; span >= 0; span = spans.parent[span]!)
    if (SERVER_STATUS.test(errorOf(span).status ?? '')) return false;
  return true;
}

/** A validation message can name a field “timeout” or a password “reset”, so only known codes and phrases count. */
function isFault({ type = '', message = '' }: SpanError): boolean {
  const text = message.slice(0, MAX_READ_CHARS);
  const name = `${type} ${/^[\w.]+(?:Error|Exception)(?=:)/.exec(text)?.[0] ?? ''}`;
  return DEFECT_TYPE.test(name) || NULL_POINTER.test(text) || OUTAGE.test(`${name} ${errorCodeIn(text) ?? ''}`);
}
