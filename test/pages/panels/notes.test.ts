/** The notes panel, which shows pinned notes and the chapter page. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readPage } from '../../../src/notes/pages';
import { openPanels } from './harness';
import type { Panels } from './harness';
import { NOTES, PAGE } from './samples';

let panels: Panels;
beforeAll(async () => {
  panels = await openPanels();
  await panels.setSize(360, 500);
});
afterAll(() => panels?.close());

/** Distance of a heading from the top of the scrolling page, in pixels. */
const distance = (anchor: string): Promise<number> =>
  panels.page.evaluate((name) => {
    const root = document.querySelector('fl-notes-panel')!.shadowRoot!;
    return (
      root.querySelector(`[data-anchor="${name}"]`)!.getBoundingClientRect().top -
      root.querySelector('.page')!.getBoundingClientRect().top
    );
  }, anchor);

test('shows the note of the current event and scrolls the page to its heading', async () => {
  await panels.mount('fl-notes-panel', { notes: NOTES, current: 9, page: PAGE, anchor: 'lost-reply' });
  expect(await panels.page.getByRole('note').innerText()).toContain('The shop did the work. Only its answer died.');
  expect(Math.abs(await distance('lost-reply'))).toBeLessThan(30);
  expect(await panels.page.locator('.here').innerText()).toBe('The reply is lost');
  await panels.change({ anchor: 'six-fates' });
  expect(Math.abs(await distance('six-fates'))).toBeLessThan(30);
  await panels.change({ current: 10 });
  expect(await panels.page.getByRole('note').count()).toBe(0);
});

test('shows the start of the section in a small pane, even below a note', async () => {
  await panels.setSize(300, 204);
  const page = readPage(
    'ch8/a',
    '# Page\n\n## Lost reply\n\nScenario: [Lost reply: the retry charges twice](a.scenario.yaml).\n\nThe request arrives.\n',
  );
  for (const current of [3, 9]) {
    await panels.mount('fl-notes-panel', { notes: NOTES, current, page, anchor: 'lost-reply' });
    const text = (await panels.page.getByText('The request arrives.').boundingBox())!;
    expect(text.y + text.height).toBeLessThanOrEqual(204);
  }
  await panels.setSize(360, 500);
});

test('scrolls to a note that is added to the event', async () => {
  await panels.setSize(300, 204);
  const notes = [9, 9].map((event) => ({
    event,
    text: 'Words that take some lines, so that there is no room for another note below them in a small pane.',
  }));
  await panels.mount('fl-notes-panel', { notes, current: 9, page: PAGE, anchor: 'lost-reply' });
  await panels.change({ notes: [...notes, { event: 9, text: 'Mine.' }] });
  const added = (await panels.page.getByText('Mine.').boundingBox())!;
  const top = (await panels.page.locator('.top').boundingBox())!;
  expect(added.y).toBeGreaterThanOrEqual(top.y);
  expect(added.y + added.height).toBeLessThanOrEqual(top.y + top.height);
  await panels.setSize(360, 500);
});

test('shows either the list of notes or the chosen page in a small pane', async () => {
  await panels.setSize(360, 210);
  await panels.mount('fl-notes-panel', { notes: NOTES, current: 3, page: PAGE, anchor: 'six-fates' });
  const list = panels.page.getByRole('button', { name: /All notes here/ });
  await list.click();
  expect(await panels.page.locator('.page').isVisible()).toBe(false);
  await panels.page.locator('.all li button').first().click();
  expect(await panels.page.locator('.page').isVisible()).toBe(true);
  expect(await list.getAttribute('aria-expanded')).toBe('false');
  await panels.setSize(360, 500);
});

test('scrolls the page but not the panel’s ancestors', async () => {
  await panels.mount('fl-notes-panel', { notes: NOTES, current: 9, page: PAGE, anchor: 'lost-reply' });
  expect(
    await panels.page.evaluate(() => [document.querySelector('main')!.scrollTop, document.documentElement.scrollTop]),
  ).toEqual([0, 0]);
});

test('keeps the scroll position when stepping between events without notes', async () => {
  await panels.mount('fl-notes-panel', { notes: NOTES, current: 3, page: PAGE, anchor: 'lost-reply' });
  const scroll = (to?: number): Promise<number> =>
    panels.page.evaluate((top) => {
      const page = document.querySelector('fl-notes-panel')!.shadowRoot!.querySelector('.page')!;
      if (top !== undefined) page.scrollTop = top;
      return page.scrollTop;
    }, to);
  await scroll(77);
  await panels.change({ current: 4 });
  expect(await scroll()).toBe(77);
});

test('scrolls to and focuses a link target on the page, and sends other links to the host', async () => {
  await panels.mount('fl-notes-panel', { page: PAGE, anchor: '' });
  await panels.page.getByRole('link', { name: 'the lost reply' }).click();
  expect(Math.abs(await distance('lost-reply'))).toBeLessThan(30);
  expect(
    await panels.page.evaluate(() => document.querySelector('fl-notes-panel')!.shadowRoot!.activeElement?.textContent),
  ).toContain('The reply is lost');
  const names = ['clocks', 'the paper'];
  for (const name of names) await panels.page.getByRole('link', { name, exact: true }).click();
  await panels.page
    .getByRole('navigation', { name: 'Scenarios on this page' })
    .getByRole('link', { name: 'the same with a key' })
    .click();
  expect(await panels.dispatched()).toEqual([
    { name: 'open-link', detail: { href: 'clocks.md#drift', base: 'ch8/unreliable-networks' } },
    { name: 'open-link', detail: { href: 'https://example.org/paper', base: 'ch8/unreliable-networks' } },
    {
      name: 'open-link',
      detail: { href: '../../scenarios/ch8/reply-lost-key.scenario.yaml', base: 'ch8/unreliable-networks' },
    },
  ]);
  expect(new URL(panels.page.url()).pathname).toBe('/');
});

test('marks and counts the notes of the reader, but does not count related sections', async () => {
  const notes = [...NOTES, { event: 9, text: 'Mine.', side: true as const }];
  const about = [{ see: 'ch8/pauses#the-lease', title: 'The lease', of: 'Pauses' }];
  await panels.mount('fl-notes-panel', { notes, about, current: 9, fixed: true });
  expect((await panels.page.getByRole('note').allInnerTexts()).map((text) => text.includes('Your note'))).toEqual([
    false,
    true,
  ]);
  expect(await panels.page.getByRole('button', { name: 'All notes here (5, 1 added)' }).count()).toBe(1);
});

test('links from the list of all notes to their events and pages', async () => {
  await panels.mount('fl-notes-panel', { notes: NOTES, current: 9, fixed: true });
  const toggle = panels.page.getByRole('button', { name: 'All notes here (4)' });
  expect(await toggle.getAttribute('aria-expanded')).toBe('false');
  await toggle.press('Enter');
  expect(await panels.page.locator('.all li').allInnerTexts()).toHaveLength(4);
  expect(await panels.page.locator('[aria-current=true]').innerText()).toContain('Only its answer died');
  await panels.page.getByRole('button', { name: /^unreliable networks: six fates/ }).click();
  expect(await panels.dispatched()).toEqual([
    { name: 'go', detail: { index: 31 } },
    { name: 'show-page', detail: { see: 'ch8/unreliable-networks#six-fates' } },
  ]);
});

test('explains an empty, loading or missing page', async () => {
  await panels.mount('fl-notes-panel', { notes: NOTES, current: 3 });
  expect(await panels.text()).toContain('No chapter note belongs to this event.');
  await panels.change({ loading: true });
  expect(await panels.text()).toContain('Opening the page');
  await panels.change({ problem: 'There is no page “ch8/x” in the notes.' });
  expect(await panels.page.getByRole('alert').innerText()).toContain('There is no page');
});

test('shows a hostile page as text', async () => {
  const page = readPage(
    'ch8/hostile',
    [
      '# <img src=x onerror=alert(1)> <script>alert(1)</script>',
      '[a](javascript:alert(1)) [b](command:x) [c](data:text/html,x) [d](https://example.org/ok) <b onclick=alert(1)>e</b>',
      '![picture](https://example.org/track.png)',
      '| <script>x</script> |\n|--|\n| [y](vbscript:z) |',
      '```html\n<script>alert(1)</script>\n```',
    ].join('\n\n'),
  );
  await panels.mount('fl-notes-panel', { page, anchor: '' });
  const found = await panels.page.evaluate(() => {
    const root = document.querySelector('fl-notes-panel')!.shadowRoot!;
    return {
      dangerous: root.querySelectorAll('img, script, iframe, object, b, style[data-x]').length,
      handlers: [...root.querySelectorAll('*')].filter((element) =>
        [...element.attributes].some(({ name }) => name.startsWith('on')),
      ).length,
      links: [...root.querySelectorAll('a')].map((link) => link.getAttribute('href')),
    };
  });
  expect(found).toEqual({ dangerous: 0, handlers: 0, links: ['https://example.org/ok'] });
  expect(await panels.text()).toContain('<script>alert(1)</script>');
  expect(panels.errors).toEqual([]);
});

test('draws a Mermaid sequence diagram, and shows invalid or other diagrams as text with a reason', async () => {
  const page = readPage(
    'ch8/x',
    '# Drawn\n\n```mermaid\n---\ntitle: x\n---\n%% Charged\nsequenceDiagram\n  alice->>shop: Charge\n  shop--xalice: Reply\n```\n\n```mermaid\nsequenceDiagram\n  alice->>\n```\n\n```mermaid\ngraph TD; a-->b\n```\n',
  );
  await panels.mount('fl-notes-panel', { page, anchor: '' });
  await expect
    .poll(() =>
      panels.page
        .getByRole('img', { name: /^Sequence diagram: .*alice/ })
        .locator('.messageText')
        .allTextContents(),
    )
    .toEqual(['Charge', 'Reply']);
  await expect.poll(() => panels.text()).toContain('This diagram cannot be drawn: ');
  expect(await panels.text()).toMatch(
    /graph TD; a-->b\s+Only Mermaid sequence diagrams are drawn here\. This one stays text\./,
  );
  expect(panels.errors).toEqual([]);
  expect(await panels.axe()).toEqual([]);
  await panels.screenshot('notes-diagram');
});
