import { QuickPickItemKind, window } from 'vscode';
import type { QuickPick, QuickPickItem } from 'vscode';

/**
 * Creates a quick pick that shows search results in the given order. Its items must set `alwaysShow`, or VS Code
 * filters them by their labels.
 */
export function createSearchPick<T extends QuickPickItem>(placeholder: string): QuickPick<T> {
  // VS Code sorts matching labels first. `sortByLabel` turns that off; it is not in the stable typings.
  return Object.assign(window.createQuickPick<T>(), { placeholder, sortByLabel: false });
}

export interface SearchChoices<T> {
  /** The items for an empty query. */
  readonly all: readonly T[];
  search(query: string): readonly T[];
  /** Resolves when `search` has further results, which the first list need not wait for. */
  readonly extended?: Promise<void> | undefined;
}

/**
 * Shows a search pick while its choices load. Enter during that time accepts the first result of the query. An item
 * without a value, such as a message, cannot be accepted.
 */
export function showSearchPick<T extends QuickPickItem, V>(
  placeholder: string,
  choices: Promise<SearchChoices<T>>,
  valueOf: (item: T) => V | undefined,
): Promise<V | undefined> {
  const pick = createSearchPick<T>(placeholder);
  return new Promise((resolve, reject) => {
    let isHidden = false;
    /** The query at which the user pressed Enter before the choices had loaded. */
    let earlyQuery: string | undefined;
    let listed: readonly T[] = [];
    const accept = (item: T | undefined): void => {
      const value = item && valueOf(item);
      if (value === undefined) return;
      resolve(value);
      pick.hide();
    };
    const firstResult = (): T | undefined => (pick.value.trim() === '' ? undefined : listed[0]);
    pick.onDidAccept(() => {
      if (pick.busy) earlyQuery = pick.value;
      // Until the window has received the results, its active item is missing or belongs to an earlier query.
      else accept(pick.activeItems.find((item) => listed.includes(item)) ?? firstResult());
    });
    pick.onDidHide(() => {
      isHidden = true;
      resolve(undefined);
      pick.dispose();
    });
    pick.busy = true;
    pick.show();
    choices.then(({ all, search, extended }) => {
      if (isHidden) return;
      const list = (): void => {
        listed = pick.value.trim() === '' ? all : search(pick.value);
        pick.items = listed;
      };
      pick.onDidChangeValue(list);
      pick.busy = false;
      list();
      if (earlyQuery === pick.value) accept(firstResult());
      extended?.then(() => (isHidden || pick.value.trim() === '' ? undefined : list()), reject);
    }, reject);
  });
}

export function separator(label: string): QuickPickItem {
  return { label, kind: QuickPickItemKind.Separator };
}
