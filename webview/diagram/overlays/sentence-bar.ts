/** The bar below the diagram with the one sentence about the run. A click on it goes to its step. */
import { shownSentence, lookOfSentence } from '../../../src/diagram/content/sentence';
import type { Run, Store } from '../../store/store';
import type { Part } from '../../ui/part';

const LOOK_NAMES = { failure: 'Failure', remedy: 'Remedy', outcome: 'Outcome' } as const;

export function createSentenceBar(store: Store): Part & { readonly element: HTMLElement } {
  const element = document.createElement('button');
  element.hidden = true;
  element.title = 'Go to this event';
  element.dir = 'auto';
  let shown: { readonly run: Run; readonly event: number } | undefined;
  element.addEventListener('click', () => shown && store.goTo(shown.event));

  return {
    element,
    render() {
      const { run } = store;
      const sentence = run && shownSentence(run);
      element.hidden = sentence === undefined || isInWhatIfBar(run, sentence.text);
      if (run === undefined || sentence === undefined) {
        shown = undefined;
        element.ariaLabel = null;
        return element.replaceChildren();
      }
      const { event, text } = sentence;
      // The details of a long trace are evicted from the cache, so a text that was loaded once is kept.
      if (text === '' && shown?.run === run && shown.event === event) return;
      if (text === '') run.details.want(event, event + 1);
      else shown = { run, event };
      if (element.textContent !== text) element.textContent = text;
      const look = lookOfSentence(sentence);
      element.className = `sentence-bar ${look}`;
      element.ariaLabel = `${LOOK_NAMES[look]}: ${text}`;
    },
  };
}

function isInWhatIfBar(run: Run | undefined, text: string): boolean {
  return run?.info.isWhatIf === true && run.previous?.ghost.outcome?.text.includes(text) === true;
}
