// @module-tag slow
/** The status line of a user-written protocol: its texts, its buttons, and the event that it selects. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ProtocolStatus } from '../../../src/rpc/protocol-status';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

let stage: Stage;
beforeAll(async () => {
  stage = await sharedStage();
});
afterAll(() => stage?.close());

const FAILED = { state: 'failed', text: 'Not yet: a power cut after line 6 leaves “<b>sum 700</b>”' } as const;
const HINTS = ['Which step is atomic?', 'Use `rename`.', 'A name needs a sync too.'];

const show = ({ page }: View, status: ProtocolStatus): Promise<void> =>
  page.evaluate((sent) => window.fakeHost.send({ type: 'protocolStatus', status: sent }), status);

async function actionOf({ page }: View, name: string): Promise<unknown> {
  await page.locator('.protocol-status').getByRole('button', { name }).click();
  return page.evaluate(() =>
    window.fakeHost.received.flatMap((each) => (each.type === 'protocolAction' ? [each.action] : [])).at(-1),
  );
}

test('shows the verdict as text, selects the violation once, and offers the hints one by one', async () => {
  const view = await stage.open({ width: 420, height: 800 });
  const line = view.page.locator('.protocol-status');
  expect(await line.isHidden()).toBe(true);
  const status = { verdict: FAILED, failingRun: 'shown', focus: { run: 1, event: 14 } } as const;
  await show(view, { ...status, puzzle: { hints: [], hintCount: 3 } });
  await expect.poll(() => line.innerText()).toContain(FAILED.text);
  await expect.poll(() => view.step()).toBe(14);
  expect(await actionOf(view, 'Scenario’s Run')).toBe('showOwnRun');
  expect(await actionOf(view, 'Save the failing run as a scenario')).toBe('saveFailingRun');
  expect(await actionOf(view, 'Hint')).toBe('nextHint');

  await view.page.evaluate(() => window.fakeHost.send({ type: 'goTo', event: 2 }));
  await show(view, { ...status, puzzle: { hints: HINTS.slice(0, 2), hintCount: 3 } });
  await expect.poll(() => line.locator('li').allInnerTexts()).toEqual(['Which step is atomic?', 'Use rename.']);
  expect(await view.step()).toBe(2);
  await expect.poll(() => view.page.evaluate(() => document.activeElement?.textContent)).toBe('Hint 3 of 3');
  expect(await line.innerText()).not.toContain('Solution');
  expect(await actionOf(view, 'Hint 3 of 3')).toBe('nextHint');

  await show(view, { ...status, puzzle: { hints: HINTS, hintCount: 3 } });
  expect(await actionOf(view, 'Show Solution')).toBe('showSolution');
  expect(await actionOf(view, 'Copy and Change')).toBe('copySolution');
  expect(await line.evaluate((element) => element.scrollWidth <= element.clientWidth)).toBe(true);
  expect([await view.axe(), await view.errors()]).toEqual([[], []]);
  await view.close();
});

test('names the line of an error in the code, and the reason why code may not run', async () => {
  const view = await stage.open({ theme: 'light', width: 420 });
  const line = view.page.locator('.protocol-status');
  await show(view, { error: { file: 'list.ts', line: 6, message: 'TypeError: not a function', phase: 'run' } });
  await expect
    .poll(() => line.innerText())
    .toMatch(/^list\.ts, line 6\s*: TypeError: not a function\. The run ends here\./);
  expect(await actionOf(view, 'list.ts, line 6')).toBe('showError');
  expect(await view.axe()).toEqual([]);

  await show(view, { blocked: { reason: 'restricted-mode', message: './list.ts is code' } });
  await expect.poll(() => line.innerText()).toContain('./list.ts is code. This window is in Restricted Mode.');
  expect(await line.locator('.text').evaluate((text) => text.scrollWidth <= text.clientWidth)).toBe(true);
  expect(await actionOf(view, 'Manage Workspace Trust')).toBe('unblock');
  await view.close();
});

test('shows a long warning completely, folds the scope of the search, and offers its edit', async () => {
  const view = await stage.open({ width: 420, height: 800 });
  const details = 'Not tried: crashes of checkout.';
  const text = 'Warning: a timer is still pending at the end of the run. '.repeat(7);
  await show(view, { verdict: { state: 'warning', text, details, offer: 'Remove the Limit' } });
  const banner = view.page.locator('.verdict.warning');
  expect(await banner.locator('.text').evaluate((each) => each.scrollHeight <= each.clientHeight)).toBe(true);
  expect(await banner.innerText()).not.toContain(details);
  await banner.getByRole('button', { name: 'Search scope', expanded: false }).click();
  await expect.poll(() => banner.locator('.scope').innerText()).toBe(details);
  expect(await actionOf(view, 'Remove the Limit')).toBe('widenSearch');
  expect(await view.axe()).toEqual([]);
  await view.close();
});

test.each([340, 480, 900])('holds still at %i px while the count grows, and offers to continue', async (width) => {
  const view = await stage.open({ width, height: 800 });
  const line = view.page.locator('.protocol-status');
  const layoutWith = async (count: string): Promise<unknown> => {
    await show(view, { verdict: { state: 'checking', text: 'Pass 1 of 2…', count }, canSaveTest: true });
    await line.getByText(count).waitFor();
    const stop = line.getByRole('button', { name: 'Stop the search' });
    await stop.waitFor();
    return [await line.boundingBox(), await stop.boundingBox()];
  };
  const first = await layoutWith('9 schedules (limit: 3 min)');
  expect(await layoutWith('1,234,567 schedules (limit: 3 min)')).toEqual(first);
  expect(await actionOf(view, 'Save as Test')).toBe('saveFailingRun');
  await show(view, { verdict: { state: 'paused', text: 'Paused.' } });
  expect(await actionOf(view, 'Continue')).toBe('continue');
  await view.close();
});

test.each([340, 462, 900])(
  'names the invariants that hold beside a failure, and holds still at %i px',
  async (width) => {
    const view = await stage.open({ width, height: 600 });
    const line = view.page.locator('.protocol-status');
    const layoutWith = async (holding: string[], name: string): Promise<unknown> => {
      await show(view, {
        verdict: { ...FAILED, holding, details: 'Tried: crashes.' },
        failingRun: 'shown',
        canSaveTest: true,
      });
      const [toggle, save] = [line.getByRole('button', { name }), line.getByRole('button', { name: 'Save as Test' })];
      await Promise.all([toggle.waitFor(), save.waitFor()]);
      await expect.poll(() => toggle.evaluate((each) => each.scrollWidth <= each.clientWidth)).toBe(true);
      return [await line.boundingBox(), await save.boundingBox()];
    };
    const first = await layoutWith([], 'Search scope');
    expect(await layoutWith(['all-paid'], 'all-paid holds')).toEqual(first);
    expect(await layoutWith(['every-order-is-shipped', 'no-negative-balance'], 'balance hold')).toEqual(first);
    await view.screenshot(`holding-${width}`);
    await view.close();
  },
);
