/** A quick pick: a search, or the list that confirms an insertion. */
import type { FakeWindow } from './window';
import { EventEmitter } from './values';

/** In a search, the user has typed the window's query, and accepts the result at its `pickedRow`. */
export function createQuickPick(window: FakeWindow): object {
  const [accepted, triggered, hidden] = [new EventEmitter<void>(), new EventEmitter<void>(), new EventEmitter<void>()];
  const itemTriggered = new EventEmitter<{ item: object }>();
  const activeItems: unknown[] = [];
  let rows: { label: string }[] = [];
  const pick = {
    value: window.query,
    title: '',
    placeholder: '',
    canSelectMany: false,
    /** Only the list sets the buttons. */
    buttons: undefined,
    activeItems,
    selectedItems: [] as object[],
    set items(items: readonly { label: string }[]) {
      // Only a separator has a kind.
      rows = items.filter((item) => !('kind' in item));
      activeItems[0] = rows[window.pickedRow];
      if (pick.buttons === undefined) accepted.fire();
    },
    onDidAccept: accepted.event,
    onDidTriggerButton: triggered.event,
    onDidTriggerItemButton: itemTriggered.event,
    onDidHide: hidden.event,
    onDidChangeValue() {},
    show: () => pick.buttons !== undefined && void window.clock.call(answerList),
    hide() {},
    dispose() {},
  };
  return pick;

  function answerList(): void {
    window.listPlaceholder = pick.placeholder;
    window.lists.push({ title: pick.title, rows: rows.map(({ label }) => label) });
    for (const item of window.declineItems(rows)) itemTriggered.fire({ item });
    pick.selectedItems = pick.canSelectMany ? window.pickItems(rows) : rows.slice(0, 1);
    ({ accept: accepted, change: triggered, cancel: hidden })[window.listActions.shift() ?? 'accept'].fire();
  }
}
