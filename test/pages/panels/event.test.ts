/** The panels for the current event, the expectations and the perspective of one node. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPanels } from './harness';
import type { Panels } from './harness';
import { OTHER_VIEW, SAME_VIEW, VERDICTS, lostReply, syntheticEvent } from './samples';

let panels: Panels;
beforeAll(async () => {
  panels = await openPanels();
});
afterAll(() => panels?.close());

const text = (): Promise<string> => panels.text();

test('shows a lost message with its reason, its body and a link to its cause', async () => {
  await panels.mount('fl-event-panel', lostReply());
  const shown = await text();
  expect(shown).toContain('Message lost');
  expect(shown).toContain('Reply from the shop to alice is lost');
  expect(shown).toContain('The network lost this Reply on its way to alice. shop has no way to know.');
  expect(shown).toContain('#9 of 1,234,567 events');
  expect(shown).toContain('25 ms');
  expect(shown).toContain('balance: 90');
  await panels.page.getByRole('button', { name: 'shop sends Reply to alice' }).click();
  await panels.page.getByRole('button', { name: 'Read the note' }).click();
  expect(await panels.dispatched()).toEqual([
    { name: 'go', detail: { index: 8 } },
    { name: 'show-note', detail: { index: 9 } },
  ]);
});

test('shows the first effects as buttons and counts the rest', async () => {
  await panels.mount('fl-event-panel', {
    ...lostReply(),
    effects: [12, 18, 24].map(syntheticEvent),
    effectCount: 1_500,
  });
  const effects = panels.page.getByRole('region', { name: 'Effects' });
  expect(await effects.getByRole('button').count()).toBe(3);
  expect(await effects.innerText()).toContain('and 1,497 more');
});

test('shows steps instead of times for an untimed trace', async () => {
  await panels.mount('fl-event-panel', { ...lostReply(), timed: false });
  expect(await text()).toContain('no time given');
  expect(await text()).toContain('step 9');
  expect(await text()).not.toContain('25 ms');
});

test('describes an event from the columns before its details arrive', async () => {
  await panels.mount('fl-event-panel', { ...lostReply(), detail: undefined, send: undefined });
  expect(await text()).toContain('Reply from the shop to alice is lost');
});

test('lists met and unmet expectations with links to their events', async () => {
  await panels.mount('fl-verdict-list', { verdicts: VERDICTS });
  expect(
    await panels.page
      .locator('li')
      .evaluateAll((items) => items.map((item) => item.querySelector('.words')!.textContent!.replace(/\s+/g, ' '))),
  ).toEqual([
    'charged-at-most-once is violated: met',
    'ledger-non-negative holds: met',
    'exactly 1 Reply is lost (found 2): not met',
  ]);
  await panels.page.getByRole('button', { name: /step 10,/ }).click();
  expect(await panels.dispatched()).toEqual([{ name: 'go', detail: { index: 9 } }]);
  await panels.mount('fl-verdict-list', { verdicts: [] });
  expect((await text()).trim()).toBe('');
});

test('reports runs that a node cannot distinguish', async () => {
  await panels.mount('fl-perspective-panel', { table: SAME_VIEW });
  expect(await text()).toContain('alice cannot tell these 3 runs apart.');
  expect(await panels.page.locator('tr.differs').count()).toBe(0);
  expect(await panels.page.locator('thead th').count()).toBe(4);
});

test('explains the table when there is only one run', async () => {
  await panels.mount('fl-perspective-panel', { table: { ...SAME_VIEW, columns: SAME_VIEW.columns.slice(0, 1) } });
  expect(await panels.page.locator('.verdict').innerText()).toMatch(/^All that alice sees of this run\./);
});

test('marks the first difference and the end of a shorter column', async () => {
  await panels.mount('fl-perspective-panel', { table: OTHER_VIEW });
  expect(await text()).toContain('alice can tell them apart from row 3 on. The first 2 rows are the same.');
  const first = panels.page.locator('tr.first');
  expect(await first.locator('td').allInnerTexts()).toEqual([
    'sees the timer timeout run out',
    'receives Reply from shop',
  ]);
  expect(await first.locator('th').textContent()).toMatch(/first difference/);
  expect(await panels.page.locator('tbody tr').last().locator('td').allInnerTexts()).toEqual([
    'receives Reply from shop',
    'nothing more',
  ]);
});

test('shows a late first difference with its surrounding rows', async () => {
  const rows = Array.from({ length: 2_000 }, (_, i) => `row ${i}`);
  const other = rows.map((row, i) => (i === 1_500 ? 'other' : row));
  await panels.mount('fl-perspective-panel', {
    table: {
      node: 'n',
      firstDifference: 1_500,
      columns: [
        { title: 'a', rows },
        { title: 'b', rows: other },
      ],
    },
  });
  expect(await panels.page.locator('tr.first').isVisible()).toBe(true);
  expect(await panels.page.locator('tbody tr').count()).toBe(200);
  await panels.page.getByRole('button', { name: 'Show the 1,488 equal rows before' }).click();
  expect(await panels.page.locator('tbody tr').count()).toBe(1_688);
});

test('ignores a run that could not be compared', async () => {
  const columns = [
    ...SAME_VIEW.columns.slice(0, 2),
    { title: 'gone', rows: [], problem: 'This scenario doesn’t exist.' },
  ];
  await panels.mount('fl-perspective-panel', { table: { ...SAME_VIEW, columns } });
  expect(await text()).toContain('alice cannot tell these two runs apart.');
  expect(await text()).toContain('gone Cannot be compared: This scenario doesn’t exist.');
  expect(await panels.page.locator('tr.differs').count()).toBe(0);
});

test('lets the user choose another node', async () => {
  await panels.mount('fl-perspective-panel', { table: SAME_VIEW, nodes: ['alice', 'shop'], node: 'alice' });
  await panels.page.getByLabel('Seen by').selectOption('shop');
  expect(await panels.dispatched()).toEqual([{ name: 'show-perspective', detail: { node: 'shop' } }]);
});
