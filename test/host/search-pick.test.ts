/** Enter in a search pick whose choices are still loading. */
import { expect, test, vi } from 'vitest';
import { showSearchPick } from '../../src/host/search-pick';

const pick = vi.hoisted(() => ({
  value: '',
  activeItems: [],
  pressEnter() {},
  hide() {},
  onDidAccept: (listener: () => void) => (pick.pressEnter = listener),
  onDidHide: (listener: () => void) => (pick.hide = listener),
  onDidChangeValue() {},
  show() {},
  dispose() {},
}));

vi.mock('vscode', () => ({ QuickPickItemKind: {}, window: { createQuickPick: () => pick } }));

test.each([
  { atEnter: 'lease', atLoad: 'lease', accepted: 'lease 1' },
  { atEnter: 'lease', atLoad: 'quorum', accepted: undefined },
  { atEnter: '', atLoad: '', accepted: undefined },
])('an early Enter accepts only the first result of its own query: %j', async ({ atEnter, atLoad, accepted }) => {
  const search = (query: string) => [{ label: `${query} 1` }, { label: `${query} 2` }];
  const choices = Promise.resolve({ all: search('any'), search });
  const chosen = showSearchPick('Search', choices, ({ label }) => label);
  pick.value = atEnter;
  pick.pressEnter();
  pick.value = atLoad;
  await choices;
  pick.hide();
  expect(await chosen).toBe(accepted);
});

test('Enter accepts the first result if the window has no active item yet', async () => {
  const choices = Promise.resolve({ all: [], search: (label: string) => [{ label }] });
  const chosen = showSearchPick('Search', choices, ({ label }) => label);
  pick.value = 'lease';
  await choices;
  pick.pressEnter();
  pick.hide();
  expect(await chosen).toBe('lease');
});
