/** The steps of a what-if, which are held in memory on top of a scenario's text. Independent of VS Code. */
import { hasOwnChanges, stepsToRestore } from '../../../base/undo-steps';
import type { ExperimentRef } from '../../../rpc/lesson';
import type { Patch } from '../../../scenario/edit/patch';

export interface WhatIfStep {
  readonly words: string;
  /** The changes that are in effect after this step. It replaces the words of all steps so far. */
  readonly summary?: string | undefined;
  /** False for an added expectation, and for a suspension. */
  readonly changesRun: boolean;
  readonly patch: Patch;
  /** The `until` that the consequence of this step needs. It is no part of `patch`, so it conflicts with no edit. */
  readonly untilUs?: number;
  /** Set if a control made this step. Its words include the control steps directly before it. */
  readonly isControl?: true;
  /** Set if `text` has the faults of a later search than the run that this step changes. */
  readonly isSearchFailure?: true;
  /** Set for an experiment of a lesson, which is always the first step. */
  readonly experiment?: ExperimentRef;
  /** The what-if that this first step has replaced. *Undo* restores it. */
  readonly replaced?: readonly WhatIfStep[];
  /** The whole scenario after this step. */
  readonly text: string;
  /** The text of the document from which `text` is derived. */
  readonly base: string;
}

export function describeSteps(steps: readonly WhatIfStep[]): string {
  const effective = steps.filter((step, k) => !isSuperseded(step, steps[k + 1]));
  const first = effective.findLastIndex(({ summary }) => summary !== undefined);
  const current = effective.slice(Math.max(0, first));
  return current.flatMap(({ words, summary = words }) => summary || []).join('; ');
}

function isSuperseded(step: WhatIfStep, next: WhatIfStep | undefined): boolean {
  if (next === undefined) return false;
  return isSuspension(step) || (step.isControl === true && next.isControl === true);
}

export function changesRun(steps: readonly WhatIfStep[]): boolean {
  return steps.some((step) => step.changesRun);
}

/** Returns steps that show the original run. The reader's own changes are suspended, and the others are dropped. */
export function withOriginalRun(steps: readonly WhatIfStep[]): readonly WhatIfStep[] {
  if (!hasOwnChanges(steps)) return [];
  const replaced = stepsToRestore(steps);
  if (!changesRun(replaced)) return replaced;
  const { base } = replaced[0]!;
  return [{ words: 'suspended. Undo restores your changes', changesRun: false, patch: [], text: base, base, replaced }];
}

export function isSuspension(step: WhatIfStep | undefined): boolean {
  return step?.replaced !== undefined && !step.changesRun;
}
