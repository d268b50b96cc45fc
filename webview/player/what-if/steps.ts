/** The steps of a what-if in the player, and the runs from which they are made. */
import { movedText } from '../../../src/base/control';
import type { Control } from '../../../src/base/control';
import type { UndoStep } from '../../../src/base/undo-steps';
import type { Run, WhatIfRequest } from '../../../src/player/deck';
import type { CellRun } from '../../../src/player/summary';
import type { LessonExperimentRef } from '../../../src/rpc/lesson';
import { simulate } from '../embedded';

/** One step of a what-if, with the run after it. */
export interface WhatIf extends UndoStep<WhatIf> {
  readonly run: Run;
  /** Describes the changes that are in effect. */
  readonly title: string;
  /** The condition under which its only change is a remedy. */
  readonly condition?: string | undefined;
  /** The positions of the controls, if they have made this step. */
  readonly positions?: readonly number[];
  /** An experiment is always the first step. */
  readonly experiment?: LessonExperimentRef | { readonly of: 'cell'; readonly cell: CellRun };
}

export interface Refusal {
  readonly refusal: string;
}

/** The scenario before the latest moves of the controls. Each position starts from it. */
export interface ControlBase {
  readonly step: WhatIf | undefined;
  readonly run: Run;
  readonly controls: readonly Control[];
  readonly request: Omit<WhatIfRequest, 'gesture'>;
}

/** Whether a control or a button of the task has made the step. */
export function isControlled({ isControl, experiment }: WhatIf): boolean {
  return experiment === undefined ? isControl === true : experiment.of === 'task';
}

export async function experimentStep(
  original: Run,
  { label, gesture }: Pick<CellRun, 'label' | 'gesture'>,
  experiment: NonNullable<WhatIf['experiment']>,
): Promise<WhatIf | Refusal> {
  const response = await simulate({ ...controlBaseOf(original, []).request, gesture });
  if ('refusal' in response) return response;
  const step = { run: response.run, title: `What-if: ${label}`, experiment };
  return gesture.do === 'set-controls' ? { ...step, isControl: true, positions: gesture.positions } : step;
}

export function controlBaseOf(original: Run, steps: readonly WhatIf[]): ControlBase {
  const step = steps.findLast(({ isControl }) => isControl !== true);
  const run = step?.run ?? original;
  const { scenario, controls = [] } = run.whatIf!;
  const { scenario: originalText, writtenKind, links = [], panels } = original.whatIf!;
  const request = { scenario, original: originalText, writtenKind, links, panels: run.panels && panels };
  return { step, run, controls, request };
}

export async function controlStep(
  { step, run, controls, request }: ControlBase,
  positions: readonly number[],
  isPreview = false,
): Promise<WhatIf | Refusal> {
  const text = movedText(controls, positions);
  const moved = { positions, isControl: true } as const;
  // The layout of a what-if stays while a drag passes the scenario's own value.
  if (text === '') return { ...moved, run: { ...run, questions: [] }, title: step?.title ?? 'What-if: no change' };
  const response = await simulate({ ...request, gesture: { do: 'set-controls', controls, positions }, isPreview });
  if ('refusal' in response) return response;
  const { summary } = response.run.whatIf!;
  const title = step === undefined || summary !== undefined ? `What-if: ${summary ?? text}` : `${step.title}; ${text}`;
  return { ...moved, run: response.run, title };
}
