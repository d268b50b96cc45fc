/** Enter in a search pick whose choices are still loading, or have not reached the window. */
import { beforeEach, expect, test, vi } from 'vitest';
import { showSearchPick } from '../../src/host/search-pick';

const pick = vi.hoisted(() => ({
  value: '',
  activeItems: [] as object[],
  changeValue() {},
  pressEnter() {},
  hide() {},
  onDidAccept: (listener: () => void) => (pick.pressEnter = listener),
  onDidHide: (listener: () => void) => (pick.hide = listener),
  onDidChangeValue: (listener: () => void) => (pick.changeValue = listener),
  show() {},
  dispose() {},
}));

vi.mock('vscode', () => ({ QuickPickItemKind: {}, window: { createQuickPick: () => pick } }));

beforeEach(() => {
  pick.value = '';
  pick.activeItems = [];
});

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

test.each([
  { query: 'lease', active: 'canary', accepted: 'lease 1' },
  { query: 'lease', active: 'lease 2', accepted: 'lease 2' },
  { query: 'quorum', active: 'canary', accepted: undefined },
])('Enter accepts the active item only if it is a result of the query: %j', async ({ query, active, accepted }) => {
  const all = [{ label: 'canary' }, { label: 'lease 1' }, { label: 'lease 2' }];
  const search = (text: string) => all.filter(({ label }) => label.includes(text));
  const choices = Promise.resolve({ all, search });
  const chosen = showSearchPick('Search', choices, ({ label }) => label);
  await choices;
  pick.value = query;
  pick.changeValue();
  pick.activeItems = search(active);
  pick.pressEnter();
  pick.hide();
  expect(await chosen).toBe(accepted);
});
