/** Collects the recorded frames of a span or a finding. F12, a finding's link, a report and a problem all start here. */
import type { RecordedFrames, RecordedLocation } from '../source-location';
import { codeLocationIn, firstTextIn, locationsIn, stackIn } from '../stacks/recorded-locations';
import type { Explained, SpanDetail, SpanLog } from './explained';
import { SPAN_FLAG } from './explanation';
import type { Finding } from './explanation';

type Spans = Pick<Explained, 'explanation' | 'detail'>;

const MESSAGE_FIELDS = ['exception.message', 'error.message', 'error.object', 'error', 'message'];
/** A shorter message may be part of another one by chance. */
const MIN_CONTAINED_CHARS = 8;
const MAX_ANCESTORS = 30;

/** Returns the distinct stack traces in the logs and the attributes of a span. */
export function stacksOf({ attributes, logs }: SpanDetail): string[] {
  return [...new Set([...logs.map(({ fields }) => fields), attributes].flatMap((fields) => stackIn(fields) ?? []))];
}

/** Returns the frames of the error that a finding quotes, or else those of its first span. */
export function findingFrames(explained: Spans, finding: Finding): RecordedFrames {
  const [first, next] = finding.spans as readonly [number, number?];
  const { parent, service } = explained.explanation.spans;
  const own = spanFrames(explained, first, selectedError(finding));
  // A batch and the handler of one of its messages can fail with the same error. The handler has thrown it.
  const isOneError = finding.kind === 'failure' && finding.callers === undefined && finding.spanErrors === undefined;
  const isInner = isOneError && next !== undefined && parent[next] === first && service[next] === service[first];
  return isInner ? { ...own, frames: [...spanFrames(explained, next).frames, ...own.frames] } : own;
}

/** Returns the text by which a finding selects one of the errors that its span has recorded. */
export function selectedError(finding: Finding | undefined): string | undefined {
  return finding?.kind === 'recorded' ? (finding.message ?? finding.type) : undefined;
}

/**
 * Returns the frames of a span's error, then those of the spans of its service that the error reached, and then the
 * line that started the span. `message` selects one of several errors that the span has recorded.
 */
export function spanFrames(explained: Spans, span: number, message?: string): RecordedFrames {
  const { service, texts } = explained.explanation.spans;
  const detail = explained.detail(span);
  const error = message ?? detail.error ?? recordedMessageOf(explained, span);
  const record = recordOf(detail, error) ?? (message === undefined ? lastWithStack(detail) : undefined);
  const start = codeLocationIn(detail.attributes);
  const frames = [
    ...errorFramesOf(detail, record),
    ...(error === undefined
      ? []
      : propagatedFrames(explained, span, error, message === undefined ? detail : undefined)),
    ...(start === undefined ? [] : [start]),
  ];
  return { frames, service: texts[service[span]!], services: [...new Set(service)].map((text) => texts[text]!) };
}

/** A driver's span often has no stack, or one without the application's frames. `failed` is the span if it has failed. */
function propagatedFrames(
  { explanation: { spans }, detail }: Spans,
  span: number,
  error: string,
  failed: SpanDetail | undefined,
): RecordedLocation[] {
  const frames: RecordedLocation[] = [];
  let reached = failed?.failedParent;
  let at = spans.parent[span]!;
  for (let n = 0; n < MAX_ANCESTORS && spans.service[at] === spans.service[span]; n++, at = spans.parent[at]!) {
    const outer = detail(at);
    const same = recordOf(outer, error);
    if (at === reached) {
      frames.push(...errorFramesOf(outer, same ?? recordOf(outer, outer.error) ?? lastWithStack(outer)));
      reached = outer.failedParent;
    } else frames.push(...locationsIn(same?.fields));
  }
  return frames;
}

/** Some tracers record the stack trace as an attribute of the span. */
function errorFramesOf({ attributes }: SpanDetail, record: SpanLog | undefined): RecordedLocation[] {
  const stack = stackIn(attributes);
  return [...locationsIn(record?.fields), ...(stack === undefined ? [] : locationsIn({ stack }))];
}

function recordedMessageOf({ explanation: { spans, findings } }: Spans, span: number): string | undefined {
  if ((spans.flags[span]! & SPAN_FLAG.recordedError) === 0) return undefined;
  return selectedError(findings.find((each) => each.kind === 'recorded' && each.spans.includes(span)));
}

/** Returns the exception event or log record of an error. One with a stack trace wins, and then the longest match. */
function recordOf({ logs }: SpanDetail, error: string | undefined): SpanLog | undefined {
  if (error === undefined) return undefined;
  const scored = logs.flatMap((log) => {
    const hasStack = stackIn(log.fields) !== undefined;
    const isException = 'exception.message' in log.fields;
    if (!hasStack && !isException && codeLocationIn(log.fields) === undefined) return [];
    const length = Math.max(
      commonLength(log.text, error),
      commonLength(firstTextIn(log.fields, MESSAGE_FIELDS), error),
    );
    return length === 0 ? [] : [{ log, hasStack, length }];
  });
  return scored.sort((a, b) => Number(a.hasStack) - Number(b.hasStack) || a.length - b.length).at(-1)?.log;
}

/** Returns the length of the text that the other contains, or 0. */
function commonLength(text: string | undefined, other: string): number {
  if (text === undefined) return 0;
  const [inner, outer] = text.length < other.length ? [text, other] : [other, text];
  const isContained = inner.length >= MIN_CONTAINED_CHARS ? outer.includes(inner) : outer.endsWith(`: ${inner}`);
  return isContained || inner === outer ? inner.length : 0;
}

function lastWithStack({ logs }: SpanDetail): SpanLog | undefined {
  return logs.findLast(({ fields }) => stackIn(fields) !== undefined);
}
