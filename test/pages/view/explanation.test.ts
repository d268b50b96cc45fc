// @module-tag slow
/** The title and the side area of a span trace. */
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { fixture } from '../../formats/drawn';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

let stage: Stage;
beforeAll(async () => {
  stage = await sharedStage();
});
afterAll(() => stage?.close());

const recorded = (name: string): string => gunzipSync(fixture(`recorded/${name}.gz`)).toString();
const open = (spans: string): Promise<View> => stage.open({ spans, first: true, width: 1440, height: 900 });
const lastSent = ({ page }: View): Promise<unknown> =>
  page.evaluate(() => window.fakeHost.received.filter(({ type }) => type !== 'stepped').at(-1));

test('opens at the first finding, and selects spans from the findings, the time table and the links', async () => {
  const view = await open(recorded('checkout-timeout.otlp.jsonl'));
  const { page } = view;
  const span = async (): Promise<string> => {
    await view.tab('Span');
    return page.locator('.explanation-view .span').innerText();
  };
  await expect.poll(span).toMatch(/payments POST \/charge\s+458 ms, from 87 ms[^]*http.route[^]*charged 19.90 EUR/);
  expect(await page.locator('.heading').innerText()).toMatch(/storefront POST \/checkout 547 ms\s+37 spans/);
  await view.tab('Findings');
  expect(await page.locator('.finding.selected').innerText()).toContain('The work may have been done twice');

  await page.getByRole('button', { name: /^storefront called/ }).click();
  // The diagram of a retry marks its last attempt.
  await expect.poll(span).toMatch(/storefront → payments POST \/charge\s+48 ms, from 475 ms/);
  await view.tab('Findings');
  expect(await page.locator('.finding.selected').innerText()).toContain('The operation was aborted due to timeout');
  await page
    .locator('.time')
    .getByRole('button', { name: /authorize card/ })
    .click();
  await expect.poll(span).toMatch(/payments authorize card\s+457 ms/);
  await page.locator('.explanation-view .span').getByRole('button', { name: 'payments POST /charge' }).click();
  await expect.poll(span).toContain('http.route');
  await view.tab('Findings');
  await page.getByRole('button', { name: /^9 others/ }).click();
  await expect.poll(() => page.locator('.time li').count()).toBe(12);

  // Only the leading finding has links.
  await page.locator('.finding .select').first().click();
  const chapterLink = page.getByRole('button', { name: 'Timeouts: unknown outcome', exact: true });
  const clippedPx = await chapterLink.evaluate(
    ({ offsetHeight, parentElement }: HTMLElement) => offsetHeight - parentElement!.clientHeight,
  );
  expect(clippedPx).toBeLessThanOrEqual(0);
  await chapterLink.click();
  expect(await lastSent(view)).toEqual({ type: 'openLink', href: '#unknown-outcome', base: 'ch8/unreliable-networks' });
  await page.getByRole('button', { name: 'Copy as Markdown' }).click();
  expect(await lastSent(view)).toEqual({ type: 'copyExplanation' });
  expect([...(await view.errors()), ...(await view.axe())]).toEqual([]);
  await view.close();
});

test('opens the findings for a comparison that the user has chosen', async () => {
  const view = await stage.open({ spans: recorded('checkout-timeout.otlp.jsonl'), first: true, width: 600 });
  await view.command('showDiagram');
  await view.page.locator('[data-run]').first().waitFor();
  await view.page.evaluate(() => {
    const run = Number(document.querySelector('[data-run]')!.getAttribute('data-run'));
    const other = { trace: 'ab12', service: 'storefront', name: 'POST /checkout', us: 100_000, spans: 1 };
    window.fakeHost.send({
      type: 'timeComparison',
      run,
      comparison: { other, time: [], calls: [], findings: [] },
    } as never);
  });
  await expect.poll(() => view.page.getByRole('heading', { name: 'Comparison' }).isVisible()).toBe(true);
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('shows an exception with its stack as text, and links its frames to the code', async () => {
  const markup = '<img src=x onerror=alert(1)>';
  const view = await open(recorded('checkout-exception.otlp.jsonl').replaceAll('CHF', markup));
  const { page } = view;
  await page.locator('.finding.selected').getByRole('button', { name: 'payments.py:10' }).waitFor();
  await view.tab('Span');
  await expect.poll(() => page.locator('.stack').innerText()).toContain(`KeyError: '${markup}'`);
  expect(await page.locator('.heading').innerText()).toContain('failed');
  expect(await page.locator('img').count()).toBe(0);
  await page
    .locator('.stack')
    .getByRole('link', { name: /payments.py", line 10/ })
    .click();
  const location = { path: '/srv/shop/payments.py', line: 10, function: expect.any(String) };
  expect(await lastSent(view)).toEqual({ type: 'goToSource', location });
  for (const theme of ['light', 'high-contrast'] as const) {
    await view.setTheme(theme);
    expect(await view.axe('colours')).toEqual([]);
  }
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('shows the span in a narrow window when a step selects another one', async () => {
  const view = await stage.open({ spans: recorded('hotrod.jaeger.json'), first: true, width: 600, height: 800 });
  const { page } = view;
  const isInView = async (): Promise<boolean> => (await page.locator('.span-name').boundingBox())!.y < 780;
  await view.tab('Findings');
  await page.locator('.view').focus();
  expect(await page.locator('.span-name').isVisible()).toBe(false);
  await page.keyboard.press('Home');
  await page.keyboard.press('n');
  await expect.poll(() => page.locator('.span-error').innerText()).toContain('redis timeout');
  await expect.poll(isInView).toBe(true);
  await view.close();
});

test('shows the error, the source and the attributes of a clicked span without scrolling', async () => {
  const view = await stage.open({
    spans: recorded('checkout-exception.otlp.jsonl'),
    first: true,
    width: 930,
    height: 620,
  });
  const { page } = view;
  expect(await page.getByRole('tab').allInnerTexts()).toEqual(['Findings', 'Span', 'Notes', 'Details']);
  await view.show('Tree');
  await page.getByRole('treeitem', { name: /payments POST \/charge/ }).click();
  for (const part of ['.span-error bdi', '.span-error .link', '.span > .fields dd']) {
    const { y, height } = (await page.locator(part).first().boundingBox())!;
    expect(y + height, part).toBeLessThan(620);
  }
  await page.getByRole('treeitem', { name: /convert currency/ }).click();
  await expect.poll(() => page.locator('.stack').innerText()).toMatch(/\d library frames/);
  expect(await page.locator('.stack').innerText()).not.toContain('site-packages');
  expect([...(await view.errors()), ...(await view.axe())]).toEqual([]);
  await view.close();
});

test('the check boxes of the overlapping requests follow the theme', async () => {
  const view = await open(gunzipSync(fixture('overlaps/deadlock.otlp.jsonl.gz')).toString());
  onTestFinished(() => view.close());
  await view.page.locator('.overlap-lines .select').first().click();
  const box = view.page.locator('.overlaps input').first();
  for (const [theme, isDark] of [
    ['dark', true],
    ['light', false],
    ['high-contrast', true],
    ['high-contrast-light', false],
  ] as const) {
    await view.setTheme(theme);
    expect(await box.evaluate((input) => getComputedStyle(input).colorScheme === 'dark'), theme).toBe(isDark);
  }
});
