/** Turns a finding into the lead of a picture. Its label, its sentence and its rows take their counts from the finding. */
import { grouped } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { truncatedLine } from '../../base/wording/text';
import type { Explanation, Finding, RetryFinding, SpanError, Write } from '../span-report/explanation';
import { presentationOf } from '../span-report/finding-kinds';
import { runsInOrder } from '../span-report/finding-spans';
import { isInFocus } from '../span-report/focus';
import { shortReason } from '../span-report/short-reason';
import { findingText, verdictWords } from '../span-report/text';
import type { Lead } from './incident';

type Mark = Pick<Lead, 'marked' | 'label'> & Partial<Lead>;

const MAX_WRITE_CHARS = 32;
const MAX_ERROR_CHARS = 140;
const NO_ERROR: SpanError = { type: undefined, message: undefined };

export function findingLead(explanation: Explanation, index: number): Lead {
  const finding = explanation.findings[index]!;
  const lead: Lead = {
    spans: finding.spans,
    sentence: findingText(briefFinding(finding)),
    tone: presentationOf(finding).icon === 'info' ? 'neutral' : 'problem',
    ...(repeatedWriteMark(explanation, finding) ?? markOf(finding)),
  };
  if (isInFocus(explanation, lead.marked.span)) return lead;
  return { ...lead, marked: { ...lead.marked, span: finding.spans.find((span) => isInFocus(explanation, span))! } };
}

function repeatedWriteMark(
  { spans }: Explanation,
  { operations: [operation] = [], spans: runs }: Finding,
): Mark | undefined {
  if (operation === undefined) return undefined;
  const numbered = runsInOrder(spans, operation);
  return {
    marked: { span: numbered.at(-1)!, at: 'start' },
    label: `${truncatedLine(operation.label ?? operation.name, MAX_WRITE_CHARS)}: ${verdictWords(operation)}`,
    spans: [...numbered, ...runs],
    numbered,
    executions: operation.executions.toSorted((a, b) => spans.start[a]! - spans.start[b]!),
  };
}

function markOf(finding: Finding): Mark {
  const { spans, us } = finding;
  const [first, last] = [spans[0]!, spans.at(-1)!];
  const times = spans.length === 2 ? 'twice' : `${grouped(spans.length)} times`;
  const withWrite = (write: Write | undefined): number[] => [...spans, ...(write?.spans ?? [])];
  switch (finding.kind) {
    case 'failure': {
      const once = finding.timedOut ? 'no response in time' : finding.callers ? 'fails' : 'the failure begins here';
      const label = finding.cancellation ? 'cancelled' : spans.length > 1 && !finding.callers ? `fails ${times}` : once;
      return { marked: { span: first, at: 'end' }, label, quotesError: true };
    }
    case 'recorded': {
      const label = finding.isHandledCancellation ? 'cancellation recorded here' : 'error recorded here';
      return { marked: { span: first, at: 'end' }, label, quotesError: true };
    }
    case 'late': {
      const label = finding.isDisconnected ? 'finished, but the reply was lost' : 'finished after the caller gave up';
      return { marked: { span: last, at: 'end' }, label, spans: withWrite(finding.write) };
    }
    case 'duplicate':
      return {
        marked: { span: last, at: 'start' },
        label: `ran ${times}`,
        spans: withWrite(finding.write),
        executions: spans,
      };
    case 'write':
      return {
        marked: { span: last, at: 'start' },
        label: `${finding.doubt ? 'may be written' : 'written'}, but the request failed`,
        spans: [...spans, ...(finding.request ? [finding.request.span] : [])],
      };
    case 'retry':
      return {
        marked: { span: last, at: 'end' },
        label: retryLabel(finding),
        spans: withWrite(finding.single?.write),
        executions: spans,
      };
    case 'repeated':
      return {
        marked: { span: first, at: 'start' },
        label: `${grouped(spans.length)} equal calls: ${formatDuration(us)}`,
      };
    case 'pool':
      return {
        marked: { span: first, at: 'end' },
        label: `waits ${formatDuration(us)} for ${spans.length > 1 ? 'connections' : 'a connection'}`,
      };
  }
}

function retryLabel({ spans: { length }, ok, delivery, isProven, isRerun }: RetryFinding): string {
  if (delivery !== undefined) return `delivered ${length === 2 ? 'twice' : `${grouped(length)} times`}`;
  const noun = isProven ? 'attempt' : isRerun === true ? 'run' : 'call';
  if (ok) return `${noun} ${grouped(length)} succeeds`;
  return length === 2 ? `neither ${noun} succeeds` : `none of ${grouped(length)} ${noun}s succeeds`;
}

/** A bar has one write and a short error. It omits the ID of a message, and the results that the rows of attempts show. */
function briefFinding(whole: Finding): Finding {
  const finding = { ...whole, operations: whole.operations?.slice(0, 1) };
  switch (finding.kind) {
    case 'failure': {
      const { outerError } = finding;
      const shortened = outerError && { ...outerError, error: briefError(outerError.error) };
      return { ...briefError(finding), outerError: shortened };
    }
    case 'recorded':
      return briefError(finding);
    case 'duplicate':
      return { ...finding, messageId: undefined };
    case 'retry':
      return {
        ...finding,
        callee: finding.attempts[0]!.peer === undefined ? finding.callee : undefined,
        attempts: [{ peer: undefined, result: 'succeeded', error: NO_ERROR }],
        delivery: finding.delivery && { ...finding.delivery, messageId: undefined },
      };
    case 'late':
    case 'write':
    case 'repeated':
    case 'pool':
      return finding;
  }
}

function briefError<E extends SpanError>(error: E): E {
  const { message, type, detail } = error;
  const brief = (text: string | undefined): string | undefined => text && shortReason(text, MAX_ERROR_CHARS);
  return {
    ...error,
    type: brief(type),
    message: brief(message),
    detail: message === undefined ? brief(detail) : undefined,
  };
}
