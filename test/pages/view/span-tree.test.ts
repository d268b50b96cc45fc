// @module-tag slow
/** The span tree: the default view, the keyboard, and *Show only this span* in the other views. */
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { fixture } from '../../formats/drawn';
import { otlpOf } from '../../span-analysis/otlp-file';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const open = (spans: string): Promise<View> =>
  stage.open({ spans, query: '&story&track-work', first: true, width: 1000, height: 620 });
const press = async (...keys: string[]): Promise<void> => {
  for (const key of keys) await view.page.keyboard.press(key);
};
const rowCount = (): Promise<number> => view.page.getByRole('treeitem').count();
const current = async (): Promise<string> =>
  (await view.page.getByRole('treeitem', { selected: true }).textContent())!.replace(/\s+/g, ' ').trim();

test('works with the keyboard alone, and Enter and I turn a subtree into a sequence diagram', async () => {
  view = await open(gunzipSync(fixture('recorded/hotrod.jaeger.json.gz')).toString());
  expect(await rowCount()).toBe(0);
  await view.page.getByRole('button', { name: 'View: Key events' }).press('Enter');
  await view.page.getByRole('button', { name: 'Tree' }).press('Enter');
  await expect.poll(current).toMatch(/^12 × redis/);
  await view.page.getByRole('tree').focus();
  await press('ArrowDown');
  await expect.poll(current).toBe('10 × HTTP GET: /route +20 N+1 223 ms');
  await press('ArrowUp');
  await expect.poll(current).toBe('12 × redis GetDriver 2 failed N+1 181 ms redis timeout');
  await press('ArrowRight', 'ArrowRight');
  await expect.poll(rowCount).toBe(20);
  await expect.poll(current).toMatch(/^GetDriver/);
  await view.page.evaluate(() => window.whenIdle());
  await view.page.reload();
  await expect.poll(rowCount).toBe(20);
  for (const theme of ['light', 'dark'] as const) {
    await view.setTheme(theme);
    expect(await view.axe()).toEqual([]);
  }
  await press('ArrowLeft', 'ArrowLeft', 'ArrowLeft');
  await expect.poll(rowCount).toBe(8);
  await expect.poll(current).toMatch(/^driver .*FindNearest/);
  // A step inside a folded row selects that row.
  await press('n');
  await expect.poll(current).toMatch(/^12 × redis/);
  await press('ArrowLeft', 'Enter');
  await expect.poll(rowCount).toBe(3);
  await press('i');
  const actors = view.page.locator('fl-sequence-view .seq-name');
  const actorNames = async () => [...new Set(await actors.allTextContents())].sort();
  await expect.poll(actorNames, { timeout: 20_000 }).toEqual(['driver', 'frontend', 'redis']);
  await press('End', 'Home');
  expect(await view.page.getByRole('navigation', { name: 'Callers' }).count()).toBe(1);
  await view.page.locator('.view-choice').click();
  await view.page.getByRole('button', { name: 'Event list' }).click();
  await view.page.getByText(/^\d+ of \d+ events are hidden/).waitFor();
  await press('i', 'i', 'Backspace');
  await expect.poll(rowCount).toBe(8);
  await expect.poll(current).toMatch(/^driver .*FindNearest/);
  expect(await view.errors()).toEqual([]);
});

test('opens a deep trace as a tree at its failure, with the ancestors in view and names as text', async () => {
  const depth = 300;
  view = await open(
    otlpOf(depth, (n) => ({
      parent: n - 1,
      service: `s${n % 12}`,
      name: n === depth - 1 ? '<img src=x>' : `level ${n}`,
      startUs: n,
      endUs: n === 0 ? 1e6 : 2 * depth - n,
      failed: n === depth - 1,
    })),
  );
  await expect.poll(current).toMatch(/^s11 <img src=x> ✕ failed/);
  expect(await rowCount()).toBeLessThan(40);
  expect(await view.page.locator('.span-tree img').count()).toBe(0);
  expect(await view.page.locator('.tree-sticky .span-row').count()).toBe(3);
  const name = view.page.locator('.span-row.current .name-start');
  expect(await name.evaluate((each) => each.scrollWidth <= each.clientWidth)).toBe(true);
  const [row, tree] = [(await name.boundingBox())!, (await view.page.getByRole('tree').boundingBox())!];
  expect(row.y + row.height).toBeLessThanOrEqual(tree.y + tree.height);
  expect(await view.axe()).toEqual([]);
  // The keys work before anything has the focus.
  await press('ArrowLeft');
  await expect.poll(current).toMatch(/level 298/);
  expect(await view.errors()).toEqual([]);
});

test('shows a deep failure with the end of its name and the rows below it, and explains only a path in view', async () => {
  const [depth, count] = [28, 100];
  view = await open(
    otlpOf(count, (n) => ({
      parent: n < depth + 3 ? n - 1 : depth - 2,
      service: `checkout-service-${n % 12}`,
      name: `POST /api/v2/customers/orders/payments/refund${String.fromCharCode(97 + (n % 26), 97 + n / 26)}`,
      startUs: n,
      endUs: n === 0 ? 1e6 : n < depth + 3 ? 1000 - n : n + 1,
      failed: n >= depth - 1 && n < depth + 3,
    })),
  );
  await expect.poll(current).toMatch(/refundeb ✕ failed/);
  const boxOf = async (selector: string) => (await view.page.locator(selector).boundingBox())!;
  const [row, tree] = [await boxOf('.span-row.current'), await boxOf('.span-tree .view')];
  expect(tree.y + tree.height - row.y).toBeGreaterThanOrEqual(5 * row.height);
  await press('ArrowLeft', 'ArrowLeft');
  await expect.poll(current).toMatch(/refunddb \+1 ✕ failed, 1 failed inside/);
  const end = view.page.locator('.span-row.current .name-end');
  expect(await end.textContent()).toBe('/refunddb');
  expect(await end.evaluate((each) => each.scrollWidth <= each.clientWidth)).toBe(true);
  expect((await boxOf('.span-row.current .name-start')).width).toBeGreaterThan(45);
  const legend = view.page.locator('.span-tree .path-key');
  await press('Home');
  await expect.poll(() => legend.count()).toBe(1);
  await press('End');
  await expect.poll(() => legend.count()).toBe(0);
  expect(await view.errors()).toEqual([]);
});

test('shows the class in each row, folds and unfolds all rows, and reveals the result of a search', async () => {
  const spans = Buffer.from(fixture('explained/first-view/h-qualified-names.otlp.json')).toString();
  view = await stage.open({ spans, first: true, width: 930, height: 620 });
  const { page } = view;
  await view.show('Tree');
  await page.getByRole('button', { name: 'Collapse All' }).click();
  await expect.poll(rowCount).toBe(14);
  await press('*');
  await expect.poll(rowCount).toBeGreaterThan(20);
  const hiddenClasses = await page.locator('.name-start', { hasText: 'Handler' }).evaluateAll((names) =>
    names.map((name) => {
      const classShare = name.textContent.indexOf('.') / name.textContent.length;
      return name.clientWidth < name.scrollWidth * classShare;
    }),
  );
  expect(new Set(hiddenClasses)).toEqual(new Set([false]));
  await page.getByRole('button', { name: 'Collapse All' }).click();
  await press('/');
  // A pause between two keys would search for a prefix, which matches other rows too.
  await page.keyboard.insertText('StageNumber25Handler');
  const hit = page.locator('.span-row.found', { hasText: 'StageNumber25Handler' });
  const [row, tree] = [(await hit.boundingBox())!, (await page.getByRole('tree').boundingBox())!];
  expect(row.y).toBeGreaterThanOrEqual(tree.y);
  expect(row.y + row.height).toBeLessThanOrEqual(tree.y + tree.height);
  expect(await view.errors()).toEqual([]);
});

test.each([
  ['pg-double', true],
  ['pg-unique', false],
])('the failed attempt of %s is red in the tree, the Span tab and the sequence diagram: %s', async (name, isRed) => {
  view = await open(gunzipSync(fixture(`recorded/${name}.otlp.jsonl.gz`)).toString());
  const { page } = view;
  const hasOwnColour = (selector: string): Promise<boolean> =>
    page
      .locator(selector)
      .first()
      .evaluate((each) => getComputedStyle(each).color !== getComputedStyle(each.parentElement!).color);
  await view.show('Tree');
  await page.getByRole('button', { name: 'Collapse All' }).click();
  await view.nextFrames();
  expect(await hasOwnColour('.row-failure')).toBe(isRed);
  expect(await page.locator('.span-tree .span-bar.failed:not(.recovered)').count()).toBe(isRed ? 1 : 0);
  await page.locator('.row-failure').first().click();
  await page.getByRole('button', { name: 'client span' }).click();
  await page.evaluate(() => window.whenIdle());
  expect(await hasOwnColour('.span-error .codicon')).toBe(isRed);
  await press('i');
  await page.locator('fl-sequence-view .seq-ring').waitFor();
  // A timeout has its own colour in the sequence diagram, so the ring shows whether the retry did harm.
  expect((await page.locator('fl-sequence-view .seq-ring.failure').count()) > 0).toBe(isRed);
});

test('a search selects a callee without a client span, and does not mark its caller', async () => {
  const names = ['order', 'route', 'validate'];
  view = await open(
    otlpOf(3, (n) => ({ parent: n - 1, service: `s${n}`, name: names[n]!, startUs: n * 1000, endUs: 9000 - n * 3000 })),
  );
  await view.show('Tree');
  await view.page.getByRole('button', { name: 'Collapse All' }).click();
  await press('Home', '/');
  await view.page.keyboard.type('validate');
  const found = view.page.locator('.span-row.found');
  await expect.poll(() => found.allTextContents()).toEqual([expect.stringContaining('validate')]);
  await press('Enter');
  await expect.poll(current).toMatch(/^s2 validate/);
});
