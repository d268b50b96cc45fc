/** The calls of a span trace as a sequence diagram draws them, with their loops. */
import type { Explanation } from '../../../../trace/span-report/explanation';

export interface Call {
  /** The span that has the duration and the outcome of the call. */
  readonly span: number;
  /** The send events of the request and of the response, which is -1 if there is none. */
  readonly request: number;
  response: number;
}

export interface Loop {
  /** The first span of each round. */
  readonly spans: readonly number[];
  /** Set if each round is one call. */
  readonly calls?: readonly Call[];
  readonly label: string;
}

export interface SpanCalls {
  readonly explanation: Explanation;
  /** The events without those of the calls that a loop repeats. */
  readonly events: readonly number[];
  /** Returns the call of an event of a message. */
  callOf(event: number): Call | undefined;
  /** Returns the loop that an event is drawn in. */
  loopOf(event: number): Loop | undefined;
}
