/** “Go to Step or Time…”: an input box that previews the target event while typing. Loaded on first use. */
import { InputBoxValidationSeverity, window } from 'vscode';
import { destinationOf } from './find';
import type { View } from './views';

export async function promptGoTo(view: View): Promise<void> {
  const { feed } = view;
  if (feed.run === undefined) return;
  const isStory = view.step?.story !== undefined;
  const typed = await window.showInputBox({
    title: 'Go to Step or Time',
    prompt: 'Enter a step (4), a time (1.5s), the n-th event of a kind (lose:2), or a number from the event list (#14)',
    placeHolder: '4',
    validateInput(text) {
      const { run } = feed;
      if (run === undefined || text.trim() === '') return undefined;
      const { to, sentence } = destinationOf(run, text, isStory);
      return {
        message: sentence,
        severity: to.ok ? InputBoxValidationSeverity.Info : InputBoxValidationSeverity.Error,
      };
    },
  });
  const { run } = feed;
  if (typed === undefined || run === undefined) return;
  const { to } = destinationOf(run, typed, isStory);
  if (to.ok) view.send({ type: 'goTo', event: to.event });
}
