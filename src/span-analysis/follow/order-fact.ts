/** A fact about the recorded order of the calls of a few requests. Spans record no rows, so it names no cause. */
import type { Span } from '../../spans/span';

/** The fact that most often explains a complaint comes first. */
const ORDER_FACT_KINDS = [
  'read-then-fill',
  'read-then-write',
  'overtaken',
  'no-consumer',
  'after-commit',
  'other-server',
] as const;

interface FactBase {
  /** The spans that show the fact, in their recorded order. */
  readonly spans: readonly Span[];
  /** The span to mark. */
  readonly at: Span;
  /** The trace ID of the request of `at`. */
  readonly request: string;
  /** True if the order rests on the clocks of two hosts, and a gap is within their possible error. */
  readonly isUncertain: boolean;
}

export interface PairFact extends FactBase {
  /** The trace ID of the other request, and its call that precedes `at`. */
  readonly otherRequest: string;
  readonly otherCall: Span;
  /** The time from that call to `at`. */
  readonly gapUs: number;
  /** The number of equal calls, if any of them may be the one that is about the thing of the other request. */
  readonly loopCount: number | undefined;
}

export type OrderFact =
  | (PairFact & { readonly kind: 'overtaken'; readonly headStartUs: number })
  /** `read` began before `otherWrite` had taken effect. A fill is a write to a cache. */
  | (PairFact & { readonly kind: 'read-then-write' | 'read-then-fill'; readonly read: Span; readonly otherWrite: Span })
  /** `otherCall` is the COMMIT or the ROLLBACK of the transaction with `otherWrite`. */
  | (PairFact & { readonly kind: 'after-commit'; readonly otherWrite: Span })
  | (PairFact & { readonly kind: 'other-server'; readonly isNotFound: boolean })
  /** `count` is the number of messages with this name. */
  | (FactBase & { readonly kind: 'no-consumer'; readonly count: number });

/** Among equals, the latest fact comes first, because it has left the state about which a user complains. */
export function bestFactFirst(a: OrderFact, b: OrderFact): number {
  return (
    Number(a.isUncertain) - Number(b.isUncertain) ||
    ORDER_FACT_KINDS.indexOf(a.kind) - ORDER_FACT_KINDS.indexOf(b.kind) ||
    b.at.start! - a.at.start! ||
    ('gapUs' in a && 'gapUs' in b ? a.gapUs - b.gapUs : 0)
  );
}
