/** Indexes the findings by span, for the steps of a span trace. */
import type { Cancellation, Explanation, FailureFinding, Finding, LateFinding } from '../span-report/explanation';
import type { RecordedFinding, RepeatedOperation } from '../span-report/explanation';
import { lastKeptRun, numberedAttempts, runsInOrder } from '../span-report/finding-spans';

interface Ordinal {
  /** 1-based. */
  readonly number: number;
  readonly count: number;
}

export interface SpanFacts {
  cancellation?: Cancellation | undefined;
  outerError?: FailureFinding['outerError'];
  timedOut?: boolean;
  /** The first error that the span only recorded. */
  recorded?: RecordedFinding;
  /** Without `isProven`, the calls may be different requests to one URL. */
  attempt?: Ordinal & { readonly isProven: boolean };
  /** Set for the root: the failure that propagated to it. */
  origin?: FailureFinding;
  /** Only the run with the verdict has the operation. */
  run?: Ordinal & { readonly operation?: RepeatedOperation };
  /** Set for a server span whose work outlasted its call. */
  late?: LateFinding['ends'][number] & { readonly hasOtherSuccess: boolean };
}

const indexed = new WeakMap<Explanation, ReadonlyMap<number, SpanFacts>>();

export function spanFactsOf(explanation: Explanation): ReadonlyMap<number, Readonly<SpanFacts>> {
  if (!indexed.has(explanation)) indexed.set(explanation, indexFindings(explanation));
  return indexed.get(explanation)!;
}

function indexFindings({ findings, spans, root, focus }: Explanation): ReadonlyMap<number, SpanFacts> {
  const facts = new Map<number, SpanFacts>();
  for (const finding of findings) {
    addErrors(finding);
    addRepeats(finding);
    if (finding.kind === 'late')
      finding.ends.forEach((end, k) => (of(finding.spans[k]!).late = { ...end, hasOtherSuccess: finding.twice }));
  }
  return facts;

  function of(span: number): SpanFacts {
    if (!facts.has(span)) facts.set(span, {});
    return facts.get(span)!;
  }

  function addErrors(finding: Finding): void {
    if (finding.kind === 'recorded') for (const span of finding.spans) of(span).recorded ??= finding;
    if (finding.kind !== 'failure') return;
    const { timedOut, cancellation } = finding;
    for (const span of finding.spans) Object.assign(of(span), { timedOut }, cancellation && { cancellation });
    for (const { server, ...end } of cancellation?.finished ?? [])
      of(server).late ??= { ...end, hasOtherSuccess: false };
    if (finding.propagatedTo !== undefined) of(focus?.whole.root ?? root).origin = finding;
    // A finding with several spans does not say which of them the reported error belongs to.
    if (finding.spans.length === 1) of(finding.spans[0]!).outerError = finding.outerError;
  }

  function addRepeats(finding: Finding): void {
    if (finding.kind === 'retry') {
      const { isProven } = finding;
      for (const { span, number, count } of numberedAttempts(finding)) of(span).attempt = { number, count, isProven };
    }
    for (const operation of finding.operations ?? []) {
      const runs = runsInOrder(spans, operation);
      runs.forEach((span, k) => (of(span).run = { number: k + 1, count: runs.length }));
      const last = of(lastKeptRun(spans, operation));
      last.run = { ...last.run!, operation };
    }
  }
}
