/** The rows of the search that follow an identifier. */
import { expect, test, vi } from 'vitest';
import { findTrace } from '../../src/host/recording/find-trace';
import type { LookUp } from '../../src/trace/identifier';

const pick = vi.hoisted(() => ({
  value: 'order 116',
  items: [] as { label: string; detail?: string }[],
  selectedItems: [] as object[],
  accept() {},
  onDidAccept: (listener: () => void) => void (pick.accept = listener),
  onDidChangeValue() {},
  onDidTriggerButton() {},
  onDidTriggerItemButton() {},
  onDidHide() {},
  show() {},
  hide: vi.fn(),
}));
vi.mock('vscode', () => ({
  window: { createQuickPick: () => pick },
  ThemeIcon: class {},
  QuickInputButtons: {},
  QuickPickItemKind: {},
}));

const TRACE = { trace: 'a1', service: 'web', name: 'GET /', us: 1000, spans: 1, failed: false, late: false };

async function search(lookUp: LookUp): Promise<{ choice: ReturnType<typeof findTrace> }> {
  pick.items = [];
  pick.hide.mockClear();
  const page = { traces: [TRACE], total: 1, failedAt: [], problems: [] };
  const choice = findTrace(
    async () => page,
    async () => lookUp,
    'trace',
    vi.fn(),
  );
  await vi.waitFor(() => expect(pick.items).toHaveLength(2));
  return { choice };
}

test('the first row follows the identifier, whose value stays text', async () => {
  const { choice } = await search({ found: [{ kind: 'order', value: '$(bug)', requestCount: 4 }] });
  expect(pick.items[0]!.label).toBe('$(git-merge) Follow order \\$(bug) · 4 requests');
  pick.selectedItems = [pick.items[0]!];
  pick.accept();
  expect((await choice)?.identifier).toEqual({ kind: 'order', value: '$(bug)' });
});

test('the advice follows the traces, and accepting it keeps the search open', async () => {
  await search({ found: [], advice: 'Record order.id.' });
  expect(pick.items[1]!.detail).toBe('Record order.id.');
  pick.selectedItems = [pick.items[1]!];
  pick.accept();
  expect(pick.hide).not.toHaveBeenCalled();
});
