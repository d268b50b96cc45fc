/** Steps through the sequence diagram of a span trace. Any other row can be selected, and then has its own caption. */
import { groupedCountText } from '../../../src/base/wording/count';
import type { Incident } from '../../../src/trace/incident/incident';
import { captionAtEvent } from '../../../src/trace/incident/steps';
import { isInFocus } from '../../../src/trace/span-report/focus';
import { findingSelection } from '../../../src/trace/span-report/selection';
import type { CurrentStep } from '../steps/current-step';
import type { RecordingSteps } from '../steps/recording-steps';
import type { Run } from '../store';
import type { StoreState } from '../store-state';
import { incidentState } from './shown-incident';
import type { ShownIncident } from './shown-incident';
import { selectSpans } from './span-selection';

export function incidentStepping(
  state: StoreState,
  current: CurrentStep,
  run: Run,
  { incident, lead, finding, opened, withEvent }: ShownIncident,
): RecordingSteps {
  const { steps, result } = incident;
  const explanation = run.explanation!;
  const byEvent = new Map(steps.flatMap(({ events }, index) => events.map((event) => [event, index] as const)));
  const stepOf = (event: number): number =>
    byEvent.get(event) ??
    Math.max(
      0,
      steps.findLastIndex(({ events }) => events[0]! <= event),
    );
  /** A finding that was selected in another view stands at the start of its first span. */
  const position = (): number =>
    state.spanSelection?.finding !== undefined && result !== undefined && result.event >= 0 ? result.event : state.step;
  const picture = (): Incident => withEvent(position());
  return {
    count: Math.max(1, steps.length),
    get current() {
      return stepOf(position());
    },
    get caption() {
      return steps[byEvent.get(position()) ?? -1]?.caption ?? captionAtEvent(run.columns, explanation, position());
    },
    get highlighted() {
      return steps[byEvent.get(position()) ?? -1]?.events ?? [position()];
    },
    get us() {
      return run.columns.t[position()];
    },
    repetition: opened.length === 0 ? undefined : { isFolded: false, toggle: closeFolds },
    incident: {
      get picture() {
        return picture();
      },
      get isAtResult() {
        return position() === result?.event;
      },
      finding,
      opened,
      note: lead?.note,
      openFold,
    },
    stepOf: (event) => stepOf(event === state.step ? position() : event),
    captionOf: (index) => steps[index]?.caption ?? '',
    goTo,
  };

  function goTo(index: number): void {
    const step = steps[Math.max(0, Math.min(steps.length - 1, index))];
    if (step === undefined) return;
    // The caller of a focused span is outside the focus, and selecting it would remove that focus.
    const span = isInFocus(explanation, step.span) ? step.span : explanation.root;
    const isResult = finding !== undefined && step.events[0] === result?.event;
    const selection = isResult ? findingSelection(explanation, finding) : { spans: [span] };
    selectSpans(state, current, { ...selection, isStep: true }, step.events[0]);
  }

  function openFold(id: number): void {
    const calls = picture().folds.find((fold) => fold.id === id)?.calls ?? 0;
    setOpened([...opened, id]);
    state.announce(calls === 0 ? 'Unfolded' : `Unfolded: ${groupedCountText(calls, 'call')}`);
  }

  function closeFolds(): void {
    setOpened([]);
    state.announce('The calls are folded again');
  }

  function setOpened(ids: readonly number[]): void {
    state.view = { ...state.view, incident: incidentState(explanation, finding, ids) };
    state.notify('view');
  }
}
