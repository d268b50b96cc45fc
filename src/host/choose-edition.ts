/** “Choose the Book’s Edition…”: stores the reader's edition in the user settings. */
import { ConfigurationTarget, window, workspace } from 'vscode';
import { EDITIONS, EDITION_KEY, EDITION_LABELS } from '../base/edition';
import { chapterName } from '../notes/course/chapters';
import { bookEdition } from './settings';

export async function chooseEdition(): Promise<void> {
  const choices = EDITIONS.map((edition) => {
    const [title, topic] = chapterName('ch5', edition);
    const description = edition === bookEdition() ? 'selected' : '';
    return { edition, label: EDITION_LABELS[edition], description, detail: `${title} is “${topic}”.` };
  });
  const placeHolder = 'Select your edition of “Designing Data-Intensive Applications”';
  // The first lesson takes the focus when it has loaded, which would close the list.
  const chosen = await window.showQuickPick(choices, { placeHolder, ignoreFocusOut: true });
  if (chosen) await workspace.getConfiguration().update(EDITION_KEY, chosen.edition, ConfigurationTarget.Global);
}
