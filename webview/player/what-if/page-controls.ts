/** The controls of one page: their positions, their tracks, and the steps that they add on top of the other changes. */
import { controlKey, removedControlText, removedControlTexts, withOriginalMark } from '../../../src/base/control';
import type { Control, ControlTrack, ControlValue } from '../../../src/base/control';
import type { Run } from '../../../src/player/deck';
import { REST_MS } from '../../ui/lesson/value-control';
import type { ControlView } from '../../ui/lesson/value-control';
import { simulateTrack } from '../embedded';
import type { ActionQueue } from './action-queue';
import { controlBaseOf, controlStep } from './steps';
import type { ControlBase, Refusal, WhatIf } from './steps';

interface Options {
  readonly original: Run;
  /** A long run updates on release. */
  readonly hasPreviews: boolean;
  /** Orders a release among the other changes. */
  readonly actions: ActionQueue;
  steps(): readonly WhatIf[];
  /** `dragged` is the position of a held control, which is no step yet. */
  show(steps: readonly WhatIf[], dragged?: WhatIf): void;
  refuse(refusal: Refusal): void;
  onChange(): void;
}

export interface PageControls {
  readonly isDragging: boolean;
  /** Also starts to load the missing tracks. */
  views(): ControlView[];
  /** The reason for each control that the what-if lacks. */
  removed(): string[];
  /** Drops the moves that have no step yet. */
  cancel(): void;
}

/** A move has a value instead of a position, because a pending change can alter the values of its control. */
interface Move {
  readonly control: Control;
  readonly value: ControlValue;
}

export function createPageControls(options: Options): PageControls {
  const { original, hasPreviews, actions, steps, show, refuse, onChange } = options;
  const written = original.whatIf!.controls!;
  const tracks = new WeakMap<Run, Map<string, ControlTrack | undefined>>();
  const base = (): ControlBase => controlBaseOf(original, steps());
  let held: Move | undefined;
  /** The moves that wait in the queue, oldest first. */
  let released: readonly Move[] = [];
  let isLoadingTrack = false;
  let previewing: Promise<void> | undefined;
  /** The request of a drag that follows the running one. The positions between them are skipped. */
  let queued: 'preview' | 'outcome' | undefined;
  let restTimer: ReturnType<typeof setTimeout> | undefined;

  return {
    get isDragging() {
      return held !== undefined;
    },
    views() {
      const positions = shownPositions();
      return base().controls.map((control, index) => ({
        control: withOriginalMark(control, written),
        id: `control-${index}`,
        position: positions[index]!,
        track: control.isSwitch ? undefined : trackOf(index, positions),
        onDrag: (position) => drag({ control, value: control.values[position]! }),
        onSet: (position) => release({ control, value: control.values[position]! }),
      }));
    },
    removed: () => removedControlTexts(written, base().controls),
    cancel() {
      endDrag();
      released = [];
    },
  };

  function shownPositions(): number[] {
    return positionsAfter(held === undefined ? released : [...released, held]);
  }

  function positionsAfter(moves: readonly Move[]): number[] {
    return base().controls.map((control, index) => {
      const move = moves.findLast((each) => isMoveOf(control, each) && control.values.includes(each.value));
      return move ? control.values.indexOf(move.value) : (steps().at(-1)?.positions?.[index] ?? control.own);
    });
  }

  function isMoveOf(control: Control, move: Move): boolean {
    const isCurrent = base().controls.includes(move.control);
    return isCurrent ? control === move.control : controlKey(control) === controlKey(move.control);
  }

  function drag(move: Move): void {
    held = move;
    clearTimeout(restTimer);
    if (hasPreviews) {
      preview('preview');
      restTimer = setTimeout(() => preview('outcome'), REST_MS);
    }
    onChange();
  }

  function endDrag(): void {
    clearTimeout(restTimer);
    held = queued = undefined;
  }

  function preview(kind: 'preview' | 'outcome'): void {
    queued = kind;
    previewing ??= runPreviews();
  }

  async function runPreviews(): Promise<void> {
    while (queued !== undefined) {
      const [from, isPreview] = [base(), queued === 'preview'];
      queued = undefined;
      const step = await controlStep(from, shownPositions(), isPreview);
      // A preview names its own position, so it may lag behind the pointer.
      if (held === undefined || from.run !== base().run) continue;
      if ('refusal' in step) refuse(step);
      else show(steps(), step);
    }
    previewing = undefined;
  }

  function release(move: Move): void {
    endDrag();
    released = [...released, move];
    actions.add(async (isCurrent) => {
      // The worker of a preview is free sooner than a new worker starts.
      if (held === undefined) await previewing;
      const next = isCurrent() ? await stepsAfter(move) : [];
      if (!isCurrent()) return;
      released = released.slice(1);
      show('refusal' in next ? steps() : next);
      if ('refusal' in next) refuse(next);
      if (held !== undefined) drag(held);
    });
    onChange();
  }

  async function stepsAfter(move: Move): Promise<readonly WhatIf[] | Refusal> {
    const [from, before, positions] = [base(), steps(), positionsAfter([move])];
    if (!from.controls.some((control) => isMoveOf(control, move))) return { refusal: removedControlText(move.control) };
    if (positions.join() === positionsAfter([]).join()) return before;
    // A what-if that changes nothing would hide the scenario's own texts.
    const isOriginal = from.step === undefined && from.controls.every(({ own }, k) => own === positions[k]);
    if (isOriginal) return before[0]?.replaced ?? [];
    const step = await controlStep(from, positions);
    return 'refusal' in step ? step : [...before, step];
  }

  function trackOf(control: number, positions: readonly number[]): ControlTrack | undefined {
    const { run, controls, request } = base();
    const loaded = tracks.get(run) ?? new Map<string, ControlTrack | undefined>();
    tracks.set(run, loaded);
    const key = positions.with(control, -1).join();
    if (loaded.has(key) || held !== undefined || isLoadingTrack) return loaded.get(key);
    isLoadingTrack = true;
    void simulateTrack({ ...request, controls, positions, control }).then((response) => {
      loaded.set(key, 'refusal' in response ? undefined : response);
      isLoadingTrack = false;
      onChange();
    });
    return undefined;
  }
}
