/** A prediction as a view receives it. `src/notes/predictions` has the predictions themselves. */

export interface PredictionText {
  /** Replaces the scenario's title until the question is answered. It must not contain the result. */
  readonly title: string;
  /** Replaces the scenario's `about` in the same way. */
  readonly setup: string;
  readonly ask: string;
  /** Three different outcomes, of which exactly one is right. Only `reason`, shown after the answer, says why. */
  readonly choices: readonly { readonly text: string; readonly right?: true; readonly reason: string }[];
}

/** A prediction whose rules are resolved to the events of a run. */
export interface PosedPrediction extends PredictionText {
  readonly lastShown: number;
  readonly deciding: number;
}
