// @module-tag slow
/** The legend, and exporting pictures from the view under its content security policy. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

let stage: Stage;
beforeAll(async () => {
  stage = await sharedStage();
});
afterAll(() => stage?.close());

const signsOf = ({ page }: View): Promise<(string | undefined)[]> =>
  page.locator('.legend li:visible').evaluateAll((items) => items.map((item) => item.dataset['sign']));

test('shows the signs of this view in the legend, and restores the focus on close', async () => {
  const view = await stage.open({ scene: 'everything', theme: 'high-contrast', width: 400 });
  const { page } = view;
  await page.locator('.view').focus();
  await page.keyboard.press('?');
  const dialog = page.getByRole('dialog', { name: 'Legend' });
  await dialog.waitFor();
  const listed = await signsOf(view);
  expect(listed.slice(-3)).toEqual(['operation', 'timer', 'note']);
  await page.getByText('All symbols and keys').click();
  expect(await page.locator('.legend details li:visible').count()).toBe(14);
  // All glyphs differ in more than colour. Some are letters.
  const appearances = await page.locator('.legend li').evaluateAll((items) =>
    items.map((item) =>
      [...item.querySelectorAll('path')]
        .map(
          (path) =>
            `${path.getAttribute('d')} ${path.classList.contains('pending')} ${getComputedStyle(path).strokeDasharray}`,
        )
        .concat([...item.querySelectorAll('text')].map(({ textContent }) => textContent))
        .join(' '),
    ),
  );
  expect(new Set(appearances).size).toBe(new Set(await signsOf(view)).size);
  await view.screenshot('legend-high-contrast-400');
  expect(await view.axe()).toEqual([]);
  await page.keyboard.press('Escape');
  await expect.poll(() => dialog.isVisible()).toBe(false);
  expect(await page.evaluate(() => document.activeElement?.className)).toContain('view');
  await page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'legend' }));
  await dialog.waitFor();
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('the legend of a story fits a laptop without scrolling', async () => {
  const view = await stage.open({ scene: 'reply-lost', query: '&story', width: 924, height: 595 });
  await view.show('Key events');
  await view.page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'legend' }));
  await expect.poll(() => signsOf(view)).toEqual(['message', 'lost message', 'waiting', 'result', 'highlight']);
  expect(await view.page.locator('.legend kbd:visible').count()).toBe(6);
  expect(await view.page.locator('.legend').textContent()).not.toMatch(/card|sentence/);
  await view.screenshot('legend');
  const content = view.page.locator('.legend .content');
  expect(await content.evaluate((each) => each.scrollHeight - each.clientHeight)).toBe(0);
  await view.close();
});

test('the legend of a first visit has no sign of a later step', async () => {
  const view = await stage.open({ scene: 'reply-lost', first: true, query: '&predict&story' });
  await view.page.locator('.future-lane').waitFor({ state: 'attached' });
  await view.page.locator('.view').press('Home');
  await view.nextFrames();
  await view.page.keyboard.press('?');
  await expect.poll(() => signsOf(view)).toEqual(['message', 'waiting', 'in flight', 'highlight']);
  await view.close();
});

test('rasterizes an SVG in the page, and rejects one that is too large', async () => {
  const view = await stage.open({ scene: 'reply-lost', theme: 'dark' });
  const { page } = view;
  const sent = <T extends string>(type: T): Promise<unknown> =>
    page
      .waitForFunction((name) => window.fakeHost.received.find((message) => message.type === name), type)
      .then((handle) => handle.jsonValue());
  await page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'exportPicture' }));
  const request = (await sent('picture')) as {
    readonly scene: { readonly dark: boolean; readonly parts: { readonly [part: string]: { readonly total: number } } };
  };
  expect(request.scene.dark).toBe(true);
  expect(Object.keys(request.scene.parts)).toEqual(['whole', 'window']);
  const svg =
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 30 20" width="30" height="20"><style>rect { fill: #ff0000; }</style><rect width="30" height="20"/></svg>';
  await page.evaluate((text) => {
    window.fakeHost.send({ type: 'rasterise', ask: { id: 1, svg: text } });
    window.fakeHost.send({ type: 'rasterise', ask: { id: 2, svg: text.replace('height="20">', 'height="90000">') } });
  }, svg);
  await page.waitForFunction(() => window.fakeHost.received.filter(({ type }) => type === 'raster').length === 2);
  const { size, red, problem } = await page.evaluate(async () => {
    const found = window.fakeHost.received.flatMap((message) => (message.type === 'raster' ? [message.answer] : []));
    const rendered = found.find(({ id }) => id === 1)!;
    const refused = found.find(({ id }) => id === 2)!;
    if (!('png' in rendered) || !('problem' in refused))
      return { size: '', red: [], problem: 'problem' in rendered ? rendered.problem : '' };
    const bitmap = await createImageBitmap(new Blob([rendered.png], { type: 'image/png' }));
    const canvas = document.createElement('canvas');
    const context = canvas.getContext('2d')!;
    context.drawImage(bitmap, 0, 0);
    return {
      size: `${bitmap.width} ${bitmap.height}`,
      red: [...context.getImageData(5, 5, 1, 1).data],
      problem: refused.problem,
    };
  });
  expect(size).toBe('60 40');
  expect(red).toEqual([255, 0, 0, 255]);
  expect(problem).toContain('too large for PNG');
  // If the clipboard does not accept an image, the view copies the SVG text.
  await page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'copyPicture' }));
  await page.waitForFunction(() =>
    window.fakeHost.received.some(({ type }) => type === 'copyText' || type === 'copied'),
  );
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('includes the chosen clocks and all visible events in an export request', async () => {
  const view = await stage.open({ scene: 'many:5000:4' });
  const { page } = view;
  await page.locator('.diagram .view').focus();
  await page.keyboard.press('k');
  await page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'exportPicture' }));
  const request = await page.waitForFunction(() => {
    const scene = window.fakeHost.received.flatMap((message) => (message.type === 'picture' ? [message.scene] : []))[0];
    const whole = scene?.parts.whole;
    if (whole?.all === undefined) return undefined;
    const bits = whole.all.bits.reduce((sum, byte) => sum + byte.toString(2).replaceAll('0', '').length, 0);
    return { clocks: scene!.clocks, from: whole.all.from, bits, total: whole.total, events: whole.events.length };
  });
  expect(await request.jsonValue()).toEqual({ clocks: 'lamport', from: 0, bits: 5_000, total: 5_000, events: 2_000 });
  expect(await view.errors()).toEqual([]);
  await view.close();
});
