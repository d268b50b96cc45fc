/** The bar below the diagram with the one sentence about the run. A click on it goes to its step. */
import { shownSentence, lookOfSentence } from '../../../src/diagram/content/result/sentence';
import { isNodeView } from '../../../src/diagram/scene/viewpoint';
import type { ResultBar } from '../../../src/trace/compare/stated-outcome';
import type { IncidentResult } from '../../../src/trace/incident/incident';
import type { Sentence } from '../../../src/trace/sentence';
import { shownVerdict } from '../../store/run/shown-verdict';
import { hasColumn, isAtResult } from '../../store/steps/lesson';
import { isLastStep } from '../../store/steps/step-position';
import { currentHighlight, showsResult } from '../../store/steps/stops';
import type { Run, Store } from '../../store/store';
import { createHeightHold } from '../../ui/hold-height';
import type { Part } from '../../ui/part';
import { withMarkedPhrase } from '../../ui/text/marked-phrase';

const LOOK_NAMES = { failure: 'Failure', remedy: 'Remedy', outcome: 'Outcome' } as const;
const TONES = {
  problem: { look: 'failure', name: 'Finding' },
  statement: { look: 'statement', name: 'Recorded order' },
  neutral: { look: 'outcome', name: 'Finding' },
} as const;

export function createSentenceBar(store: Store): Part & { readonly element: HTMLElement } {
  const element = document.createElement('button');
  element.hidden = true;
  element.title = 'Go to this event';
  element.dir = 'auto';
  const holdHeight = createHeightHold(element);
  let shown: { readonly run: Run; readonly event: number } | undefined;
  element.addEventListener('click', () => {
    const steps = store.recordingSteps;
    if (steps?.incident !== undefined) steps.goTo(steps.count - 1);
    else if (shown !== undefined) store.goTo(shown.event);
  });

  return {
    element,
    render() {
      const { run } = store;
      const isWhatIf = run?.info.isWhatIf === true && run.info.isPaired !== true;
      holdHeight(isWhatIf);
      element.toggleAttribute('data-has-controls', run?.info.hasControls === true && run.info.isPaired !== true);
      element.toggleAttribute('data-is-in-column', isVerdictInColumn(store));
      const result = store.recordingSteps?.incident?.picture.result;
      if (result !== undefined) return showIncident(run!, result);
      const verdict = run && verdictOf(run);
      if (verdict !== undefined) return showVerdict(run!, verdict);
      const sentence = run && shownSentence(run);
      // The verdict of a what-if arrives after its run, and the bar keeps its space until then.
      element.hidden = sentence === undefined && (!isWhatIf || element.hidden === true);
      if (run === undefined || sentence === undefined || !showsResult(store, run)) {
        // A later result reserves its space, so that the rows do not move when it appears.
        element.className = `sentence-space ${sentence === undefined ? '' : lookOfSentence(sentence)}`;
        element.dataset['text'] = sentence?.text ?? '';
        shown = undefined;
        element.ariaLabel = null;
        return element.replaceChildren();
      }
      const { event, text } = sentence;
      // The details of a long trace are evicted from the cache, so a text that was loaded once is kept.
      if (text === '' && shown?.run === run && shown.event === event) return;
      if (text === '') run.details.want(event, event + 1);
      else shown = { run, event };
      const { phrase } = currentHighlight(store, run);
      if (element.textContent !== text || element.querySelector('mark')?.textContent !== phrase)
        element.replaceChildren(...withMarkedPhrase(text, phrase));
      const look = lookOfSentence(sentence);
      element.className = `sentence-bar ${look}`;
      element.ariaLabel = `${LOOK_NAMES[look]}: ${text}`;
    },
  };

  function showIncident(run: Run, { event, sentence, tone }: IncidentResult): void {
    const { look, name } = TONES[tone];
    if (element.textContent !== sentence) element.textContent = sentence;
    shown = { run, event };
    element.hidden = false;
    element.className = `sentence-bar ${look}`;
    element.ariaLabel = `${name}: ${sentence}`;
  }

  function showVerdict(run: Run, verdict: Sentence & ResultBar): void {
    const { event, headline, text } = verdict;
    const look = lookOfSentence(verdict);
    // Only the last step highlights the cause in the diagram.
    const phrase = isLastStep(store) ? verdict.highlight?.phrase : undefined;
    const hasText = element.textContent === text && element.querySelector('b') !== null;
    if (!hasText || element.querySelector('mark')?.textContent !== phrase) {
      const bold = document.createElement('b');
      bold.append(...withMarkedPhrase(headline, phrase));
      element.replaceChildren(bold, text.slice(headline.length));
    }
    shown = { run, event };
    element.hidden = false;
    element.className = `sentence-bar what-if ${look}`;
    element.ariaLabel = `${LOOK_NAMES[look]}: ${text}`;
  }
}

/** The ending of a scenario has its verdict in the column. A what-if and the two sides of a pair have it in their bars. */
function isVerdictInColumn(store: Store): boolean {
  const { run, view } = store;
  const hasOwnBar = run?.info.isWhatIf === true || run?.info.isPaired === true;
  return isAtResult(store) && hasColumn(run) && view.sideOpen && !hasOwnBar;
}

/** Returns the verdict of a what-if. A node's perspective must not reveal it. */
function verdictOf(run: Run): (Sentence & ResultBar) | undefined {
  const { info, previous, seenBy, columns } = run;
  const bar = (previous && shownVerdict(previous.ghost, info.experiment)) ?? info.previewBar;
  if (bar === undefined || info.isWhatIf !== true || isNodeView(seenBy) || columns.length === 0) return undefined;
  return { ...bar, event: shownSentence(run)?.event ?? columns.length - 1 };
}
