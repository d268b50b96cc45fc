/** “Choose the Book’s Edition…”: stores the reader's edition in the user settings. */
import { ConfigurationTarget, window, workspace } from 'vscode';
import { EDITIONS, EDITION_KEY, EDITION_LABELS } from '../base/edition';
import { chapterName } from '../notes/course/chapters';
import { bookEdition } from './settings';

export async function chooseEdition(): Promise<void> {
  const choices = EDITIONS.map((edition) => {
    const [title, topic] = chapterName('ch5', edition);
    const description = edition === bookEdition() ? 'current' : '';
    return { edition, label: EDITION_LABELS[edition], description, detail: `${title} is “${topic}”.` };
  });
  const placeHolder = 'Select your edition of “Designing Data-Intensive Applications”';
  const chosen = await window.showQuickPick(choices, { placeHolder });
  if (chosen) await workspace.getConfiguration().update(EDITION_KEY, chosen.edition, ConfigurationTarget.Global);
}
