/** The one sentence about a run. */

/** A scenario's own sentence or the worst finding of a log, and the event at which the failure occurs or the remedy takes effect. */
export interface Sentence {
  readonly event: number;
  readonly text: string;
  /** A failure or a cost is red, and a remedy is green. Anything else is gray, such as a failover in a log. */
  readonly kind: 'failure' | 'remedy' | 'neutral';
  /** The period that the sentence measures, between two events. It is tinted on the lanes of `nodes`, or else on all. */
  readonly period?: { readonly from: number; readonly to: number; readonly nodes?: readonly string[] };
}

/** The kind of a sentence as scenarios and exported pages store it. */
export interface SentenceFlags {
  readonly isFailure: boolean;
  readonly isNeutral?: true;
}

export function kindOfFlags({ isFailure, isNeutral }: SentenceFlags): Sentence['kind'] {
  return isNeutral ? 'neutral' : isFailure ? 'failure' : 'remedy';
}
