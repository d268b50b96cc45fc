// @module-tag slow
/** The timeline of a span trace: the first screen, selection, zoom, stepping and the saved view. */
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { Locator } from 'playwright-core';
import { fixture } from '../../formats/drawn';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const open = (name: string, width = 1300, height = 800): Promise<View> =>
  stage.open({
    spans: gunzipSync(fixture(`recorded/${name}.gz`)).toString(),
    query: '&story&track-work',
    first: true,
    width,
    height,
  });
const label = (text: string | RegExp): Locator => view.page.locator('.picture text:visible', { hasText: text });
const press = async (...keys: string[]): Promise<void> => {
  for (const key of keys) await view.page.keyboard.press(key);
};
/** Returns the number of shapes of a class, which share one path. */
const shapes = (selector: string): Promise<number> =>
  view.page.evaluate(
    (css) =>
      [...document.querySelectorAll(css)].reduce((sum, path) => sum + path.getAttribute('d')!.split('M').length - 1, 0),
    `.picture path${selector}`,
  );
const scroll = (): Promise<{ readonly left: number; readonly zoom: number }> =>
  view.page.locator('.view').evaluate((box) => ({ left: box.scrollLeft, zoom: box.scrollWidth / box.clientWidth }));
const heads = (): Promise<string[]> => view.page.locator('.head .name').allInnerTexts();
const isTimeline = async (): Promise<boolean> => (await view.page.locator('.diagram.timeline').count()) === 1;
const status = (): Promise<string> => view.page.locator('.unseen[aria-live]').innerText();

/** Returns the names of the highlighted rows that are in the window. */
const highlightedRows = (): Promise<string[]> =>
  view.page.evaluate(() => {
    const band = document.querySelector<SVGPathElement>('.picture .span-band');
    const names = [...document.querySelectorAll<SVGTextElement>('.picture .span-operation')];
    return names
      .filter((name) => name.style.display !== 'none' && band?.isPointInFill(name.getStartPositionOfChar(0)) === true)
      .map(({ textContent }) => textContent);
  });

async function click(text: string | RegExp, clickCount = 1): Promise<void> {
  // Labels move when the size of the diagram settles.
  await view.page.evaluate(() => window.whenIdle());
  const { x, y, width, height } = (await label(text).first().boundingBox())!;
  await view.page.mouse.click(x + width / 2, y + height / 2, { clickCount });
}

test('opens fitted with the first finding selected, and a click selects a span or a row', async () => {
  view = await open('hotrod.jaeger.json');
  await label('GET /dispatch').waitFor();
  expect(await scroll()).toEqual({ left: 0, zoom: 1 });
  expect(await heads()).toEqual(['frontend', 'customer', 'mysql', 'driver', 'redis', 'route']);
  expect(await shapes('.span-selected')).toBe(2);
  expect(await view.page.locator('.timeline-footer').innerText()).toMatch(/critical path[^]*Not shown: 11 inner spans/);
  // The trace opens at the first of two failures, so the second N wraps around.
  await press('n', 'n');
  await expect.poll(status).toContain('Span: redis GetDriver · 32 ms · failed');
  await click('GET /customer');
  await expect.poll(status).toContain('Span: customer GET /customer · 291 ms');
  await expect.poll(highlightedRows).toEqual(['GET /customer']);
  expect(await view.page.locator('.tip').isHidden()).toBe(false);
  await click('12 × GetDriver');
  await expect.poll(highlightedRows).toEqual(['12 × GetDriver']);
  // A focus narrows the lanes and the findings, the keys stay inside it, and the breadcrumb widens it again.
  await view.page
    .locator('.explanation-view .span')
    .getByRole('button', { name: /^driver .*FindNearest/ })
    .click();
  await view.page.getByRole('button', { name: 'Show only this span', exact: true }).click();
  await expect.poll(heads).toEqual(['driver', 'redis']);
  expect(await view.page.locator('.finding').count()).toBe(2);
  expect(await view.axe()).toEqual([]);
  await view.page.locator('.view').focus();
  await press('End', 'Home');
  expect(await heads()).toEqual(['driver', 'redis']);
  await view.page.getByRole('button', { name: 'Whole trace: frontend GET /dispatch' }).click();
  await expect.poll(heads).toHaveLength(6);
  for (const theme of ['dark', 'light'] as const) {
    await view.setTheme(theme);
    expect(await view.axe()).toEqual([]);
  }
  expect(await view.errors()).toEqual([]);
});

test('steps with a cursor, goes to the failure with N, and shows everything with Y', async () => {
  view = await open('checkout-exception.otlp.jsonl');
  await label('KeyError').waitFor();
  expect(await shapes('.span-cursor')).toBe(0);
  await press('Home');
  await expect.poll(view.step).toBe(0);
  await expect.poll(() => shapes('.span-cursor')).toBe(1);
  await press('n');
  await expect.poll(status).toContain('convert currency · 9.7 ms · failed');
  await press('y');
  await label('request handler - /checkout').waitFor();
  expect(await shapes('.span-log')).toBe(6);
  await press('y');
  await view.page.locator('.timeline-footer .omitted').waitFor();
  expect(await view.errors()).toEqual([]);
});

test('omits the hint on zooming if only a few letters would fit', async () => {
  view = await open('hotrod-slow.jaeger.json');
  const hint = view.page.getByText('Zoom in to see each span.');
  await view.page.setViewportSize({ width: 925, height: 620 });
  await hint.waitFor({ state: 'attached' });
  // The legend may wrap, so the button alone decides how much width is spare.
  await view.page.locator('.timeline-footer .fill-key').evaluateAll((keys) => {
    for (const key of keys) key.style.display = 'none';
  });
  await view.page.locator('.timeline-footer .omitted').evaluate((button) => (button.style.width = 'calc(100% - 60px)'));
  await expect.poll(() => hint.isVisible()).toBe(false);
  await view.page.locator('.timeline-footer .omitted').evaluate((button) => (button.style.display = 'none'));
  await expect.poll(() => hint.isVisible()).toBe(true);
});

test('zooms, follows the step, restores the view after a reload, and fits again', async () => {
  view = await open('hotrod.jaeger.json');
  await click('FindDriverIDs', 2);
  await expect.poll(async () => (await scroll()).zoom).toBeGreaterThan(4);
  const zoomed = await scroll();
  await view.page.reload();
  await label('FindDriverIDs').waitFor();
  await expect.poll(scroll).toEqual(zoomed);
  await expect.poll(highlightedRows).toEqual(['FindDriverIDs']);
  await press('End');
  await expect.poll(async () => (await scroll()).left).toBeGreaterThan(zoomed.left + 500);
  await view.page.getByRole('button', { name: 'Fit', exact: true }).click();
  await expect.poll(scroll).toEqual({ left: 0, zoom: 1 });
  await press('+');
  await expect.poll(async () => (await scroll()).zoom).toBeGreaterThan(1.3);
  await press('0');
  await expect.poll(scroll).toEqual({ left: 0, zoom: 1 });
  expect(await view.errors()).toEqual([]);
});

test('gives way to the event diagram for causality and for other axes, and keeps the focus', async () => {
  view = await open('checkout-timeout.otlp.jsonl');
  await view.show('Key events');
  await view.page.locator('.view').focus();
  for (const key of ['w', 'x', 's', 'r']) {
    await press(key);
    await expect.poll(isTimeline, { message: key }).toBe(false);
    await view.page.locator('.picture .mark').first().waitFor();
    await press(key);
    await expect.poll(isTimeline, { message: key }).toBe(true);
  }
  expect(await view.page.evaluate(() => document.activeElement?.ariaLabel)).toBe('Timeline of the spans');
  await press('t', 't');
  await expect.poll(isTimeline).toBe(false);
  await view.page.getByRole('button', { name: 'Fit', exact: true }).click();
  await label('ends 178 ms after the caller gave up').waitFor();
  await view.page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'exportPicture' }));
  await expect
    .poll(() => view.page.evaluate(() => window.fakeHost.received.find(({ type }) => type === 'picture')))
    .toMatchObject({ scene: { spacing: 'scale', timeDirection: 'right', story: true } });
  expect(await view.errors()).toEqual([]);
});

test('in a small window: scrolls to the current lane, moves and hides lanes, and marks results and notes', async () => {
  view = await open('hotrod.jaeger.json', 420, 640);
  await label('GET /dispatch').waitFor();
  expect(await view.page.evaluate(() => document.documentElement.scrollWidth)).toBe(420);
  await view.page.locator('.head[data-node=frontend]').focus();
  await press('ControlOrMeta+Shift+ArrowDown');
  await expect.poll(async () => (await heads()).slice(0, 2)).toEqual(['customer', 'frontend']);
  await press('Delete');
  await view.page.getByRole('button', { name: '+1 hidden' }).click();
  await view.page.locator('.view').focus();
  await press('Home', 'n');
  await label('12 × GetDriver').waitFor();
  await view.page.evaluate(
    (event) => window.fakeHost.send({ type: 'annotations', run: 1, notes: [{ event, text: 'Here' }], verdicts: [] }),
    await view.step(),
  );
  await expect.poll(() => shapes('.badge')).toBe(1);
  await press('/');
  await view.page.keyboard.type('FindDriverIDs');
  await expect.poll(() => shapes('.span-found')).toBeGreaterThan(0);
  expect(await view.errors()).toEqual([]);
});

test.each([
  [1100, '.side'],
  [640, '.finding-bar'],
])(
  'at %i px, the first finding, its row and its reason are in view, and the step is below them',
  async (width, area) => {
    view = await open('checkout-refused.otlp.jsonl', width, 480);
    const leading = view.page.locator(`${area} .finding.leading`);
    await expect.poll(() => leading.innerText()).toContain('ECONNREFUSED');
    await expect.poll(highlightedRows).toHaveLength(1);
    const [picture, reason, caption] = await Promise.all(
      [view.page.locator('.view'), label('ECONNREFUSED').first(), view.page.locator('.step-text')].map(
        async (each) => (await each.boundingBox())!,
      ),
    );
    expect(reason!.y + reason!.height).toBeLessThanOrEqual(picture!.y + picture!.height);
    expect(caption!.y).toBeGreaterThanOrEqual(picture!.y + picture!.height);
    // A step leaves the finding on screen, and a click selects it again.
    await press('Home');
    await expect.poll(() => view.page.locator('.finding.selected').count()).toBe(0);
    await leading.locator('.select').click();
    await view.page.locator(`${area} .finding.selected`).waitFor();
    expect(await view.axe()).toEqual([]);
    expect(await view.errors()).toEqual([]);
  },
);

test('the finding above a narrow picture gives way to the list of all findings', async () => {
  view = await open('hotrod.jaeger.json', 640, 700);
  await view.page.getByRole('button', { name: '3 findings' }).click();
  await expect.poll(() => view.page.locator('.side .finding').count()).toBe(3);
  await expect.poll(() => view.page.locator('.finding-bar:visible').count()).toBe(0);
  expect(await view.page.locator('.finding-links').count()).toBe(1);
});

test('the tree has a reason on its own line, and keeps the verb of a statement', async () => {
  view = await open('query-timeout.otlp.jsonl', 924, 600);
  await view.show('Tree');
  const row = view.page.getByRole('treeitem').filter({ hasText: 'Query read timeout' });
  const [bar, reason, next] = await Promise.all(
    [row.locator('.span-bar'), row.locator('.row-reason'), row.locator('+ .span-row')].map(
      async (each) => (await each.boundingBox())!,
    ),
  );
  expect(reason!.y).toBeGreaterThanOrEqual(bar!.y + bar!.height);
  expect(next!.y).toBeGreaterThanOrEqual(reason!.y + reason!.height);
  const name = row.locator('.name-start');
  expect(await name.innerText()).toBe('INSERT orders');
  expect(await name.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBeLessThanOrEqual(1);
});

test('a narrow picture has its slowest operation above it if the findings are minor', async () => {
  view = await open('hotrod-slow.jaeger.json', 640, 700);
  await expect
    .poll(() => view.page.locator('.finding-bar .selected').innerText())
    .toContain('SELECT customer takes 1.42 s');
  await expect.poll(highlightedRows).toEqual(['SELECT customer']);
});
