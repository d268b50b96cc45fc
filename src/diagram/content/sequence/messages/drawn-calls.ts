/** The calls of a span trace as a sequence diagram draws them. */
import type { Explanation } from '../../../../trace/span-report/explanation';

export interface Call {
  /** The span that has the duration and the outcome of the call. */
  readonly span: number;
  /** The send events of the request and of the response, which is -1 if there is none. */
  readonly request: number;
  response: number;
}

export interface SpanCalls {
  readonly explanation: Explanation;
  /** Returns the call of an event of a message. */
  callOf(event: number): Call | undefined;
}
