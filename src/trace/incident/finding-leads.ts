/** Turns a finding into the lead of a picture. Its label, its sentence and its rows take their counts from the finding. */
import { grouped } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { truncatedLine } from '../../base/wording/text';
import { timesText } from '../queues/repeat-text';
import type { Explanation, Finding, RetryFinding } from '../span-report/explanation';
import { presentationOf } from '../span-report/finding-kinds';
import { lastKeptRun, runsInOrder } from '../span-report/finding-spans';
import { isInFocus } from '../span-report/focus';
import { verdictWords } from '../span-report/text';
import { barText } from './bar-text';
import { lessonOf } from './finding-lessons';
import type { Lead } from './incident';
import { recordedSpans } from './message-spans';
import { failsEveryDelivery, lateReturnOf } from './related-findings';

type Mark = Pick<Lead, 'marked' | 'label'> & Partial<Lead>;

const MAX_WRITE_CHARS = 32;

export function findingLead(explanation: Explanation, index: number): Lead {
  const finding = explanation.findings[index]!;
  const mark = repeatedWriteMark(explanation, finding) ?? lateReturnMark(explanation, finding) ?? markOf(finding);
  const lead: Lead = {
    sentence: barText(explanation, finding),
    tone: toneOf(finding),
    note: lessonOf(finding),
    ...mark,
    spans: [...(mark.spans ?? []), ...recordedSpans(explanation, finding), ...publishSpans(explanation, finding)],
  };
  if (isInFocus(explanation, lead.marked.span)) return lead;
  return { ...lead, marked: { ...lead.marked, span: finding.spans.find((span) => isInFocus(explanation, span))! } };
}

/** The ring of a successful retry is on the success, so it gets no cross. */
function toneOf(finding: Finding): Lead['tone'] {
  if (presentationOf(finding).icon === 'info') return 'neutral';
  return finding.kind === 'retry' && !finding.operations?.length && succeedsAtLast(finding) ? 'statement' : 'problem';
}

function succeedsAtLast({ ok, attempts, delivery, queued }: RetryFinding): boolean {
  if (!ok || queued === undefined) return ok;
  return delivery?.successes === 1 && attempts[0]!.result === 'failed' && queued.numbers.at(-1) === queued.delivered;
}

/** Returns the publishes of a repeated message, and the failure between them. */
function publishSpans({ messages }: Explanation, { queued }: Finding): number[] {
  const publishes = messages[queued?.message ?? -1]?.publishes ?? [];
  return publishes.flatMap(({ span, number, failureBefore }) =>
    number === 0 ? [] : [span, failureBefore ?? []].flat(),
  );
}

function repeatedWriteMark({ spans }: Explanation, { operations: [operation] = [] }: Finding): Mark | undefined {
  if (operation === undefined) return undefined;
  const numbered = runsInOrder(spans, operation);
  return {
    marked: { span: lastKeptRun(spans, operation), at: 'start' },
    label: `${truncatedLine(operation.label ?? operation.name, MAX_WRITE_CHARS)}: ${verdictWords(operation)}`,
    spans: numbered,
    numbered,
    executions: operation.executions.toSorted((a, b) => spans.start[a]! - spans.start[b]!),
  };
}

function lateReturnMark(explanation: Explanation, finding: Finding): Mark | undefined {
  const late = lateReturnOf(explanation, finding);
  if (late === undefined) return undefined;
  const { consumer, delivery } = late;
  return { marked: { span: delivery, at: 'start' }, label: 'arrives after the failure', spans: [consumer, delivery] };
}

function markOf(finding: Finding): Mark {
  const { spans, us } = finding;
  const [first, last] = [spans[0]!, spans.at(-1)!];
  const times = timesText(spans.length);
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
      return { marked: { span: last, at: 'end' }, label, spans: finding.write?.spans ?? [] };
    }
    case 'duplicate':
      return {
        marked: { span: last, at: 'start' },
        label: `ran ${times}`,
        spans: finding.write?.spans ?? [],
        executions: spans,
      };
    case 'write':
      return {
        marked: { span: last, at: 'start' },
        label: `${finding.doubt ? 'may be written' : 'written'}, but the request failed`,
        spans: finding.request ? [finding.request.span] : [],
      };
    case 'retry':
      return {
        marked: { span: last, at: finding.queued && !failsEveryDelivery(finding) ? 'start' : 'end' },
        label: retryLabel(finding),
        spans: finding.single?.write?.spans ?? [],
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

function retryLabel(finding: RetryFinding): string {
  const { ok, delivery, queued, isProven, isRerun, isSuccessAssumed } = finding;
  const { length } = finding.spans;
  if (queued !== undefined) {
    const isRedelivered = delivery !== undefined && !queued.isOncePerPublish;
    if (!isRedelivered) return `published ${timesText(queued.published)}`;
    if (length > 1 && failsEveryDelivery(finding))
      return length === 2 ? 'neither delivery succeeds' : `none of ${grouped(length)} deliveries succeeds`;
    if (succeedsAtLast(finding) && !queued.mayBeBroadcast && isSuccessAssumed !== true)
      return `delivery ${grouped(queued.delivered)} succeeds`;
    return `${queued.mayBeBroadcast ? 'may be delivered' : 'delivered'} ${timesText(queued.delivered)}`;
  }
  const noun = isProven ? 'attempt' : isRerun === true ? 'run' : 'call';
  if (ok) return `${noun} ${grouped(length)} succeeds`;
  return length === 2 ? `neither ${noun} succeeds` : `none of ${grouped(length)} ${noun}s succeeds`;
}
