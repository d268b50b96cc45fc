// @module-tag slow
/** The way from a request's report to the diagram of several requests. The page has the real host. */
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { sharedBrowser } from '../../browser';
import { fixture } from '../../formats/drawn';
import { fileOf } from '../../formats/together-spans';
import { loadExtension } from '../../host/walk/fake/extension';
import { Uri } from '../../host/walk/fake/values';
import { FOLDER, FakeWindow, RECORDING } from '../../host/walk/fake/window';
import { connectView } from '../connected-view';
import { LAPTOP } from '../lessons/editor-fit';
import { openSite } from '../site';

const site = await openSite();
const FILE = Uri.file(`${FOLDER}/bank.otlp.jsonl`);

const DEADLOCK = gunzipSync(fixture('overlaps/deadlock.otlp.jsonl.gz')).toString();

async function open(content: string, ready: string) {
  const window = new FakeWindow(await loadExtension(), { hasFolder: true, hasAutoSave: false });
  onTestFinished(() => window.close());
  window.disk.write(FILE, content);
  await Promise.all([window.execute('vscode.openWith', FILE, RECORDING), window.clock.settle()]);
  const page = await (await sharedBrowser()).newPage({ viewport: LAPTOP, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  const inHost = await connectView(page, site, window, 'light', ready);
  const { panel } = window.tabs.activeTabGroup.activeTab!;
  const follow = (kind: string, value: string) =>
    inHost(() => panel!.send({ type: 'followIdentifier', identifier: { kind, value }, from: '' }));
  return { page, follow };
}

async function openList(content = DEADLOCK) {
  const { page } = await open(content, '.overlap-lines');
  await page.locator('.overlap-lines button').first().click();
  const list = page.getByRole('region', { name: 'At the same time' });
  return { page, list, drawnRequests: page.locator('.together .requests:not(.others) li:visible') };
}

test('a click in the list draws both requests, and names a chapter note', async () => {
  const { page, list, drawnRequests } = await openList();
  await list.locator('li button').first().click();
  await expect.poll(() => drawnRequests.count()).toBe(2);
  await page
    .getByRole('group', { name: 'Chapter note' })
    .getByText(/Two-phase locking/)
    .first()
    .waitFor();
  await page.getByRole('tab', { name: 'Span' }).click();
  await list.getByText(/^request \d$/).waitFor();
  await page.getByRole('button', { name: 'Back to one request' }).click();
  await expect.poll(() => drawnRequests.count()).toBe(0);
});

test('the check boxes add requests, and a button removes one', async () => {
  const { page, list, drawnRequests } = await openList();
  for (const row of [0, 1]) await list.getByRole('checkbox').nth(row).check();
  await list.getByRole('button', { name: 'Draw 3 requests together' }).click();
  await expect.poll(() => drawnRequests.count()).toBe(3);
  await page.getByRole('button', { name: 'Remove request 3' }).click();
  await expect.poll(() => drawnRequests.count()).toBe(2);
});

test('a diagram with many lanes gets the whole width', async () => {
  const { page, follow } = await open(
    gunzipSync(fixture('overlaps/reordered.otlp.jsonl.gz')).toString(),
    '.trace-title',
  );
  await follow('account', '2005');
  const diagram = page.locator('fl-sequence-view');
  await diagram
    .getByText(/started first and wrote last/)
    .first()
    .waitFor();
  const fits = async (): Promise<boolean> => {
    const { x, width } = (await diagram.locator('svg').first().boundingBox())!;
    return x >= 0 && x + width <= (await diagram.boundingBox())!.width + 1;
  };
  await expect.poll(fits).toBe(true);
});

test('an import is one loop, although its events would fill several windows', async () => {
  const updates = Array.from({ length: 600 }, (_, n) => ({
    statement: 'UPDATE stock SET n = 1',
    from: 10 + 2 * n,
    to: 11 + 2 * n,
  }));
  const calls = [{ statement: 'BEGIN', from: 2, to: 3 }, ...updates, { statement: 'COMMIT', from: 1300, to: 1302 }];
  const blocked = {
    statement: 'DELETE FROM stock',
    from: 6,
    to: 1310,
    error: 'canceling statement due to lock timeout',
  };
  const { page, list } = await openList(
    fileOf([
      { route: 'POST /import', calls },
      { route: 'POST /orders', calls: [blocked] },
    ]),
  );
  await list.locator('li button').first().click();
  const diagram = page.locator('fl-sequence-view');
  for (const text of [/600 × UPDATE stock/, /after 1.3 s/, /lock timeout/])
    await diagram.getByText(text).first().waitFor();
  expect(await page.locator('.where .index').innerText()).toMatch(/^Step \d of \d$/);
});

test('the link of an identifier in the Span pane draws its requests', async () => {
  const requests = [
    [116, 10, 400],
    [116, 100, 900],
    [7, 2000, 2010],
    [116, 3000, 3010],
  ].map(([order, from, to]) => ({
    route: 'PUT /orders',
    calls: [{ statement: `UPDATE orders SET note = ? WHERE id = ${order}`, from: from!, to: to! }],
  }));
  const { page, drawnRequests } = await openList(fileOf(requests));
  await page.getByRole('button', { name: 'Follow order 116' }).click();
  await expect.poll(() => drawnRequests.count()).toBe(3);
  await page.getByText('order 116 · 3 requests').first().waitFor();
});
