/** The limits of the analysis that can change a report, each with the sentence by which the report says so. */
import { grouped } from '../../base/wording/count';

/** Each bounds the work for a trace with an extreme shape. */
export const SPAN_LIMITS = {
  sameId: 32,
  clocks: 300,
  instances: 16,
  siblingCalls: 1000,
  openQueries: 100,
  openConnections: 32,
  preparedWrites: 20,
  callers: 100,
  orphanPairs: 1_000_000,
  errorChain: 32,
  endedCalls: 100,
  wrappers: 32,
  quotations: 100,
  keySegments: 16,
} as const;

/** The readers of statements and of stack traces have their own numbers. */
export type SpanLimit = keyof typeof SPAN_LIMITS | 'statement' | 'stack';

const over = (limit: keyof typeof SPAN_LIMITS): string => `more than ${grouped(SPAN_LIMITS[limit])}`;

const LIMIT_TEXTS: { readonly [L in SpanLimit]: string } = {
  sameId: `A span ID is used by ${over('sameId')} spans, so their children may have the wrong parent.`,
  clocks: `The trace has calls between ${over('clocks')} processes, so the clocks of some were not checked.`,
  instances: `A service has ${over('instances')} instances, so their clocks were not corrected.`,
  siblingCalls: `A span has ${over('siblingCalls')} calls, so they were not matched with the server spans beside them.`,
  openQueries: `A span runs ${over('openQueries')} queries concurrently, so a query with two spans may count twice.`,
  openConnections: `A request has ${over('openConnections')} open connections, so a write may be assigned to the wrong transaction.`,
  preparedWrites: `A request prepared ${over('preparedWrites')} writes, so the earliest ones were not checked.`,
  callers: `A call has ${over('callers')} nested requests around it, so the outermost ones were not checked for its writes.`,
  orphanPairs:
    'Too many spans lack their parent, so their writes were not assigned to the failed calls or to messages.',
  errorChain: `An error passed through ${over('errorChain')} spans without a message, so its cause may be wrong.`,
  endedCalls: `A cancelled call ended together with ${over('endedCalls')} calls, so the call that caused the cancellation may be missed.`,
  wrappers: `A cancelled call has ${over('wrappers')} inner spans around it, so the outermost ones may count as failures.`,
  quotations: `The findings include ${over('quotations')} different errors, so a recorded error may repeat one of them.`,
  keySegments: `Keys or paths with ${over('keySegments')} segments were not compared, so repeated calls may be missed.`,
  statement:
    'A statement is too long or too deeply nested to be read completely, so its tables or writes may be missing.',
  stack: 'A stack trace is too long to be read completely, so some of its frames are left out.',
};

/** Returns the sentences in a fixed order. */
export function limitTexts(limits: readonly SpanLimit[]): string[] {
  return limits.toSorted().map((limit) => LIMIT_TEXTS[limit]);
}
