/** The quick pick items of the starters, in “New Scenario…” and “Open Scenario…”. */
import type { QuickPickItem } from 'vscode';
import type { SearchEntry } from '../../../notes/search/search-index';
import { starterEntries } from '../../../notes/search/starters';
import { OWN_SERVICES } from '../../../scenario/starters';
import type { Starter } from '../../../scenario/starters';

type StarterChoice = QuickPickItem & { readonly starter: Starter };

export const STARTER_ENTRIES: readonly SearchEntry<StarterChoice>[] = starterEntries(choiceOf);

function choiceOf(starter: Starter): StarterChoice {
  const label = `${OWN_SERVICES}: ${starter.id}`;
  return { label, description: 'starter in TypeScript', detail: starter.summary, alwaysShow: true, starter };
}
