/** The steps of a what-if, which are held in memory on top of a scenario's text. Independent of VS Code. */
import type { Patch } from '../../../scenario/edit/patch';

export interface WhatIfStep {
  readonly words: string;
  /** False for an added expectation. */
  readonly changesRun: boolean;
  readonly patch: Patch;
  /** The `until` that the consequence of this step needs. It is no part of `patch`, so it conflicts with no edit. */
  readonly untilUs?: number;
  /** Set if a control made this step. Its words include the control steps directly before it. */
  readonly isControl?: true;
  /** Set if `text` has the faults of a later search than the run that this step changes. */
  readonly isSearchFailure?: true;
  /** The whole scenario after this step. */
  readonly text: string;
  /** The text of the document from which `text` is derived. */
  readonly base: string;
}

export function describeSteps(steps: readonly WhatIfStep[]): string {
  const current = steps.filter((step, k) => !(step.isControl && steps[k + 1]?.isControl));
  return current.map(({ words }) => words).join('; ');
}

export function changesRun(steps: readonly WhatIfStep[]): boolean {
  return steps.some((step) => step.changesRun);
}
