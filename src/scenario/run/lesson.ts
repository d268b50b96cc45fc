/** Derives the lesson of a scenario from its run, on first use after the run has finished. */
import { runToEnd } from '../../base/job';
import { MAX_CONTINUED_EVENTS, pendingTimersOf } from '../../kernel/longer-run';
import { worldView } from '../../kernel/world';
import type { World } from '../../kernel/world';
import { eventCaption } from '../../trace/labels/caption';
import type { Sentence, Lesson } from '../../trace/lesson';
import type { OutdatedNarration } from '../../trace/lesson-types';
import type { PanelsData } from '../../trace/panels';
import { labelOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { divideBySetup } from '../bundled-texts';
import { narrationOfOtherSetup, refutedNarration, verdictOfSetup } from '../narration';
import { readChart } from '../panels/chart';
import { readFrames } from '../panels/frames';
import { readRuns } from '../panels/runs';
import type { PanelsSpec, Scenario } from '../scenario';
import { temporaryViolationText } from './fault-end-wording';
import { endFaults } from './faults-ended';
import { findEffectOrder, linearizabilitySentence } from './linearization';
import { sentenceAfter, findRecoveries, violationsOf } from './recovery';
import { missingWorkOf, uncheckedInvariants } from './unchecked';
import {
  bundledRemedySentence,
  laterExpectedViolation,
  meetsExpectations,
  placeVerdict,
  refutesExpectation,
  verdictSentence,
} from './verdict';

/** Panels index the whole run in one piece, so a longer run has none. */
const MAX_PANEL_EVENTS = 50_000;

/** `getTrace` returns the trace that has this lesson, so it is called only after that trace exists. */
export function createLesson(scenario: Scenario, world: World, getTrace: () => Trace): Lesson {
  const { verdict, panels, expect, showsLinearization } = scenario;
  const recoveries = onceOver((trace) => findRecoveries(world.spec, trace));
  const order = onceOver((trace) => showsLinearization && findEffectOrder(world.spec.model, trace));
  const placement = onceOver((trace) => placeVerdict(scenario, world, trace));
  const sentence = onceOver(readSentence);
  return {
    recoveries,
    order,
    sentence,
    panels: onceOver(readPanels),
    hasChecked,
    missingWork: (invariants) => missingWorkOf(world, invariants),
    finalViolation,
    pendingTimers: () => (world.over?.reason === 'until' ? pendingTimersOf(world) : []),
    hiddenVerdictReason,
    failsExpectation,
    outdatedNarration: onceOver(readOutdatedNarration),
  };

  function readOutdatedNarration(trace: Trace): OutdatedNarration | undefined {
    const refuted = refutedNarration(scenario, (expectations) => {
      const placed = placement();
      // A placed verdict has already confirmed the expectations.
      return (placed === undefined || 'reason' in placed) && refutesExpectation(expectations, world, trace);
    });
    return refuted ?? narrationOfOtherSetup(scenario);
  }

  function finalViolation(id: string): string | undefined {
    const invariant = world.spec.model.invariants.find((each) => each.id === id && each.isCumulative);
    return invariant?.check(worldView(world))?.text;
  }

  function failsExpectation(): boolean {
    const placed = placement();
    // A placed verdict has already confirmed the expectations.
    if (world.over === undefined || (placed !== undefined && 'event' in placed)) return false;
    return getTrace().length <= MAX_CONTINUED_EVENTS && !meetsExpectations(expect, world, getTrace());
  }

  function hiddenVerdictReason(): string | undefined {
    const placed = placement();
    return placed && 'reason' in placed ? placed.reason : undefined;
  }

  function ownSentence(trace: Trace): Sentence | undefined {
    const placed = placement();
    if (placed === undefined || 'reason' in placed) return undefined;
    return verdictSentence(verdictOfSetup(scenario)!, scenario.notes, trace, placed.event);
  }

  function hasChecked(invariants: readonly string[]): boolean {
    const unchecked = uncheckedInvariants(world);
    return world.over?.reason !== 'limit' && !invariants.some((id) => unchecked.has(id));
  }

  function readSentence(trace: Trace): Sentence | undefined {
    const written = ownSentence(trace) ?? bundledRemedySentence(world, trace);
    if (written !== undefined) return written;
    const hasLastingViolation = violationsOf(trace).length > recoveries()!.length;
    const notLinearizable = hasLastingViolation ? undefined : linearizabilitySentence(scenario, trace);
    if (notLinearizable !== undefined) return notLinearizable;
    const derived =
      sentenceAfter(recoveries()!, trace) ?? (verdict || panels ? laterExpectedViolation(expect, trace) : undefined);
    if (derived !== undefined && derived.kind !== 'failure') return derived;
    const violation = derived?.event ?? violationsOf(trace)[0] ?? -1;
    return temporaryViolation(world, trace, violation) ?? derived;
  }

  function readPanels(trace: Trace): PanelsData | undefined {
    // A tape of user code replays its runs in order, so the longer runs always precede those of the panels.
    recoveries();
    sentence();
    if (panels === undefined || trace.length > MAX_PANEL_EVENTS) return undefined;
    const data = readPanelsOf(panels, trace);
    return data && { ...data, isMain: panels.isMain };
  }

  function readPanelsOf(spec: PanelsSpec, trace: Trace): PanelsData | undefined {
    if (spec.is === 'frames') return readCurrentFrames(spec, trace);
    return spec.is === 'runs' ? readRuns(spec, world.spec, trace) : readChart(spec, world.spec, trace);
  }

  function readCurrentFrames(spec: Extract<PanelsSpec, { is: 'frames' }>, trace: Trace): PanelsData | undefined {
    const frames = spec.frames.map((frame) => ({
      ...frame,
      text: frame.text && (divideBySetup(frame.text, scenario).current || undefined),
    }));
    const isOutdated = spec.frames.some(({ text }) => text) && !frames.some(({ text }) => text);
    return readFrames({ ...spec, frames }, trace, !isOutdated && meetsExpectations(expect, world, trace));
  }

  function onceOver<T>(derive: (trace: Trace) => T | undefined): () => T | undefined {
    let cached: { readonly value: T | undefined } | undefined;
    return () => (world.over === undefined ? undefined : (cached ??= { value: derive(getTrace()) }).value);
  }
}

/** Returns the sentence of a violation that ends with its crash or partition. `event` is -1 if the run has none. */
function temporaryViolation({ spec, over }: World, trace: Trace, event: number): Sentence | undefined {
  if (event < 0 || trace.length > MAX_CONTINUED_EVENTS || over?.error !== undefined) return undefined;
  const faultEnds = runToEnd(endFaults({ scenario: { world: spec }, trace }));
  const faultEnd = faultEnds.find(({ id }) => id === labelOf(trace, event));
  if (faultEnd?.holdsAgain !== true) return undefined;
  return { event, text: temporaryViolationText(eventCaption(trace, event), faultEnd), kind: 'failure' };
}
