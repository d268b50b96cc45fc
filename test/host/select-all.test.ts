/** The groups of the list of quotations, and its button *Select All Quotations*. */
import { expect, test, vi } from 'vitest';
import { showNoteList } from '../../src/host/export/choice-list';
import { quotationRows } from '../../src/host/export/quotation-list';
import type { Quotation } from '../../src/sharing/quotations';

const { pick, listeners } = vi.hoisted(() => {
  const known = new Map<string, (argument?: object) => void>();
  const events = ['onDidAccept', 'onDidTriggerButton', 'onDidTriggerItemButton', 'onDidHide'];
  const subscribers = events.map((name) => [name, (listener: () => void) => known.set(name, listener)]);
  return {
    listeners: known,
    pick: { buttons: [] as object[], show() {}, hide() {}, ...Object.fromEntries(subscribers) },
  };
});
vi.mock('vscode', async () => ({
  ...(await import('./walk/fake/values')),
  ThemeIcon: class {},
  QuickPickItemKind: { Separator: -1 },
  window: { createQuickPick: () => pick },
}));

test('the shortened names follow the texts, and Select All does not select them', async () => {
  const kinds: Quotation['kind'][] = ['name', 'error', 'log'];
  const rows = quotationRows(kinds.map((kind) => ({ key: kind, text: kind, kind, placeholder: '…' })));
  expect(rows.map(({ label }) => label)).toEqual(['Recorded texts', 'error', 'log', 'Shortened names', 'name']);
  const result = showNoteList({ title: '', placeholder: '', rows });
  listeners.get('onDidTriggerButton')!(pick.buttons[0]);
  listeners.get('onDidAccept')!();
  expect((await result)!.selected).toEqual(new Set(['error', 'log']));
});
