/** Steps through a span trace by operations. A step selects its spans, so the selection determines the current step. */
import { spanAtEvent } from '../../../src/trace/span-report/event-span';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import type { SpanStep } from '../../../src/trace/span-report/selection';
import { isWithin, treeRowsOf } from '../../../src/trace/span-report/tree-rows';
import type { TreeRows } from '../../../src/trace/span-report/tree-rows';
import { rowOfSelection } from '../../../src/trace/span-report/tree-targets';
import { spanCaption } from '../../../src/trace/story/span-captions';
import { spanFactsOf } from '../../../src/trace/story/span-facts';
import { messagesOfStep } from '../../../src/trace/story/span-messages';
import { operationAt } from '../../../src/trace/story/span-operation';
import { eventOfStep, stepSelection, timeOfStep, timelineSteps } from '../../../src/trace/story/span-steps';
import type { SpanSteps } from '../../../src/trace/story/span-steps';
import { KIND } from '../../../src/trace/trace';
import type { CurrentStep } from '../steps/current-step';
import type { RecordingSteps } from '../steps/recording-steps';
import type { Run } from '../store';
import type { StoreState } from '../store-state';
import { allowsSpanViews, showsTimeline, showsTree } from '../view/time-axis';
import type { VisibilityController } from '../visibility/hidden';
import { incidentStepping } from './incident-stepping';
import { shownIncident, wantsIncident } from './shown-incident';
import type { ShownIncident } from './shown-incident';
import { selectSpans } from './span-selection';

interface SpanStepping {
  /** Undefined if the view shows individual events. */
  readonly steps: RecordingSteps | undefined;
  setTreeSteps(steps: SpanSteps): void;
}

/** The steps of a timeline are built within one frame, so a larger one steps by events. The tree has no limit. */
const MAX_TIMELINE_SPANS = 20_000;

export function createSpanStepping(
  state: StoreState,
  hidden: VisibilityController,
  current: CurrentStep,
): SpanStepping {
  let tree: { readonly of: Explanation; readonly steps: RecordingSteps } | undefined;
  let timeline: { readonly inputs: readonly unknown[]; readonly steps: RecordingSteps } | undefined;
  let sequence: { readonly of: ShownIncident; readonly steps: RecordingSteps } | undefined;
  /** The first span of each unfolded repetition. Unlike its row, the span stays when a received trace grows. */
  let unfolded: { readonly trace: string; readonly spans: readonly number[] } | undefined;

  return {
    get steps() {
      const { run, view } = state;
      if (tree?.of !== run?.explanation) tree = undefined;
      if (run?.explanation === undefined || run.info.comparison !== undefined) return (timeline = undefined);
      const shown = { run, view, filtered: hidden.filtered };
      if (view.tab === 'diagram' && showsTree(shown)) return tree?.steps;
      if (wantsIncident(run, view)) return allowsSpanViews(shown) ? stepsOfSequence(run) : undefined;
      const showsOperations = view.tab === 'diagram' && showsTimeline(shown);
      const showsEverything = run.omitted !== undefined && !hidden.showsStory;
      const isTooLarge = run.explanation.summary.spans > MAX_TIMELINE_SPANS;
      return showsOperations && !showsEverything && !isTooLarge ? stepsOfTimeline(run, run.explanation) : undefined;
    },
    setTreeSteps(steps) {
      tree = { of: steps.rows.explanation, steps: withPosition(state.run!, steps) };
      state.notify('visible');
    },
  };

  function unfoldedSpans({ summary }: Explanation): readonly number[] {
    return unfolded?.trace === summary.trace ? unfolded.spans : [];
  }

  function stepsOfSequence(run: Run): RecordingSteps {
    const of = shownIncident(run, state.view);
    if (sequence?.of !== of) sequence = { of, steps: incidentStepping(state, current, run, of) };
    return sequence.steps;
  }

  function stepsOfTimeline(run: Run, explanation: Explanation): RecordingSteps {
    const { hiddenLanes } = state.view;
    const inputs = [explanation, hiddenLanes, unfolded];
    if (timeline?.inputs.every((input, k) => input === inputs[k]) === true) return timeline.steps;
    const rows = treeRowsOf(explanation);
    const steps = timelineSteps(run.columns, rows, {
      unfolded: new Set(unfoldedSpans(explanation).map((span) => rows.rowOf[span]!)),
      isLaneHidden: (lane) => hiddenLanes.includes(run.columns.nodes[lane]!.id),
    });
    timeline = { inputs, steps: withPosition(run, steps) };
    return timeline.steps;
  }

  function withPosition(run: Run, steps: SpanSteps): RecordingSteps {
    const { rows } = steps;
    return {
      count: steps.count,
      get current() {
        return steps.indexOf(selectedStep(run, rows));
      },
      get caption() {
        const isLog = state.spanSelection === undefined && run.columns.kind[state.step] === KIND.note;
        return isLog ? undefined : spanCaption(run.columns, steps, describedStep());
      },
      get highlighted() {
        const messages = messagesOfStep(run.columns, rows, describedStep());
        return messages.length > 0 ? messages : [state.step];
      },
      get us() {
        const selected = selectedStep(run, rows);
        const shown = steps.at(steps.indexOf(selected));
        const isAtOtherTime = isSplitGroup(selected, shown) || (selectsFailure(rows) && shown.phase === 'end');
        const step = isAtOtherTime ? shown : state.spanSelection?.step;
        return step && Math.round(timeOfStep(rows, step));
      },
      get repetition() {
        return repetitionAround(steps, steps.at(steps.indexOf(selectedStep(run, rows))));
      },
      stepOf: (event) => steps.indexOf(event === state.step ? selectedStep(run, rows) : stepAtEvent(run, rows, event)),
      captionOf: (index) => spanCaption(run.columns, steps, steps.at(index)),
      goTo: (index) => select(rows, steps.at(Math.max(0, Math.min(steps.count - 1, index)))),
    };

    /** A finding or a row of the time table can select a group that is not one step. Its first step is then shown. */
    function isSplitGroup({ row }: SpanStep, shown: SpanStep): boolean {
      if (rows.isGroup[row] !== 1 || shown.row === row) return false;
      return shown.repetition !== undefined || isWithin(rows, shown.row, row);
    }

    /** A selected span that has no step, such as one call of a repetition, is described by itself. */
    function describedStep(): SpanStep {
      const selected = selectedStep(run, rows);
      const step = steps.at(steps.indexOf(selected));
      if (isSplitGroup(selected, step)) return step;
      const isFold = rows.isGroup[step.row] === 1 || step.repetition !== undefined;
      const isPart = isFold
        ? selected.repetition !== undefined
        : operationAt(rows, step.row).rows.includes(selected.row);
      if (isPart && step.phase === 'start' && needsOutcome(rows)) return { row: step.row, phase: 'whole' };
      return isPart ? step : { row: selected.row, phase: 'whole' };
    }
  }

  function selectedStep(run: Run, rows: TreeRows): SpanStep {
    const { spanSelection: selection, step: event } = state;
    if (selection?.step !== undefined) return selection.step;
    const atEvent = stepAtEvent(run, rows, event);
    const row = selection === undefined ? atEvent.row : Math.max(0, rowOfSelection(rows, selection));
    if (selectsFailure(rows)) return { row, phase: 'end' };
    if (row === atEvent.row) return atEvent;
    // Another row may have no late end.
    return { row, phase: atEvent.phase === 'late' ? 'end' : atEvent.phase };
  }

  /** An operation with steps inside it has its reason in the step of its end. */
  function selectsFailure({ explanation }: TreeRows): boolean {
    return explanation.findings[state.spanSelection?.finding ?? -1]?.kind === 'failure';
  }

  /** The start of an operation tells neither a recorded error nor the time of an inner span that shares its step. */
  function needsOutcome({ explanation: { spans, findings } }: TreeRows): boolean {
    const { row, finding = -1, spans: [span = -1] = [] } = state.spanSelection ?? {};
    return findings[finding]?.kind === 'recorded' || (row !== undefined && spans.outer[span] !== span);
  }

  function select(rows: TreeRows, step: SpanStep): void {
    const event = eventOfStep(rows, step);
    // A step must not show a hidden lane again.
    const isOnHiddenLane = hidden.visible.hiddenBy(event) === 'lane';
    selectSpans(state, current, stepSelection(rows, step), isOnHiddenLane ? -1 : event);
  }

  function repetitionAround(steps: SpanSteps, step: SpanStep): RecordingSteps['repetition'] {
    const first = steps.repetitionAround?.(step);
    if (first === undefined) return undefined;
    const { rows } = steps;
    const { explanation } = rows;
    const isFolded = !unfoldedSpans(explanation).includes(rows.span[first]!);
    const toggle = (): void => {
      const others = unfoldedSpans(explanation).filter((span) => span !== rows.span[first]);
      unfolded = { trace: explanation.summary.trace, spans: isFolded ? [...others, rows.span[first]!] : others };
      const toggled = stepsOfTimeline(state.run!, explanation);
      select(rows, { row: first, phase: 'whole' });
      toggled.goTo(toggled.current);
    };
    return { isFolded, toggle };
  }
}

/** An event of the caller of a focused span has no row, and belongs to the first one. */
function stepAtEvent({ columns }: Run, rows: TreeRows, event: number): SpanStep {
  const { spans } = rows.explanation;
  const span = spanAtEvent(columns, rows.explanation, event);
  const isEnd = event >= spans.lastEvent[span]! && event > spans.firstEvent[span]!;
  const row = Math.max(0, rows.rowOf[span] ?? 0);
  if (!isEnd) return { row, phase: 'start' };
  const isLate = spanFactsOf(rows.explanation).get(span)?.late !== undefined && operationAt(rows, row).span === span;
  return { row, phase: isLate ? 'late' : 'end' };
}
