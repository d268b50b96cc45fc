// @module-tag slow
/** A step of a span trace has a caption and a highlight, and leaves the findings on screen. */
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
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

async function open(name: string): Promise<void> {
  const spans = gunzipSync(fixture(`${name}.json.gz`)).toString();
  view = await stage.open({ spans, first: true, width: 924, height: 596, theme: 'light' });
}
const textOf = (selector: string) => () => view.page.locator(selector).innerText();
const [caption, counter] = [textOf('.step-text .words'), textOf('.where .index')];
const selectedTab = textOf('[role=tab][aria-selected=true]');
/** Shapes of one class share a path. */
const countOf = (selector: string) => () =>
  view.page
    .locator(selector)
    .evaluateAll((paths) => paths.flatMap((path) => path.getAttribute('d')?.match(/M/g) ?? []).length);
const markedSteps = async (count: number): Promise<number[]> => {
  const path = await view.page.locator('.overview .faults').getAttribute('d');
  return [...path!.matchAll(/M(\d+)/g)].map(([, x]) => 1 + Math.round((Number(x) / 239) * (count - 1)));
};

test('a call is one step, with its request and its response highlighted', async () => {
  await open('explained/claims/message-above');
  await view.press('Home');
  await expect.poll(caption).toBe('library receives the request “POST /loans”.');
  await expect.poll(countOf('.span-arrow.current')).toBe(0);
  const tabs = await view.page.getByRole('tablist').boundingBox();
  await view.press('ArrowRight');
  await view.press('ArrowRight');
  await expect.poll(counter).toBe('Step 3 of 5');
  await expect.poll(caption).toMatch(/^library calls rating: “POST \/check”.*member card has expired/);
  await expect.poll(countOf('.span-arrow.current')).toBe(2);
  await expect.poll(countOf('.span-band')).toBe(1);
  await expect.poll(selectedTab).toBe('Findings');
  await expect.poll(() => view.page.getByRole('tablist').boundingBox()).toEqual(tabs);
  await view.screenshot('span-step');
  await view.press('End');
  await expect.poll(textOf('.where .time')).toBe('40 ms');
  expect(await view.errors()).toEqual([]);
});

test('a repetition on the timeline is one step until it is unfolded', async () => {
  await open('recorded/hotrod.jaeger');
  await expect.poll(counter).toBe('Step 7 of 10');
  await view.press('ArrowLeft');
  await view.press('ArrowRight');
  await expect.poll(caption).toMatch(/^driver calls redis 12 times: “GetDriver”/);
  await view.screenshot('span-repetition');
  await view.page.getByRole('button', { name: 'Unfold (F)' }).click();
  await expect.poll(counter).toBe('Step 7 of 21');
  await expect.poll(caption).toMatch(/^driver calls redis: “GetDriver”/);
  await view.press('ArrowRight');
  await view.press('f');
  await expect.poll(counter).toBe('Step 7 of 10');
  await view.show('Sequence diagram');
  await view.page.locator('fl-sequence-view .seq-highlight').first().waitFor();
  // The sequence diagram has its own, fewer steps.
  await expect.poll(counter).toMatch(/ of [2-6]$/);
  await view.screenshot('span-sequence');
});

test('each visible row of the tree is one step, and only a click opens its attributes', async () => {
  await open('explained/claims/fifty-queries');
  await view.show('Tree');
  await view.page.getByRole('tree').focus();
  await view.press('Home');
  await expect.poll(counter).toBe('Step 1 of 3');
  await view.press('End');
  await expect.poll(caption).toContain('50 calls “SELECT author”');
  await view.screenshot('span-tree-step');
  await view.press('ArrowRight');
  await expect.poll(counter).toBe('Step 3 of 53');
  await view.page.getByRole('button', { name: 'Step back' }).click();
  await expect.poll(textOf('[role=treeitem][aria-selected=true]')).toContain('SELECT');
  await expect.poll(selectedTab).toBe('Findings');
  await view.page.getByRole('treeitem').first().click();
  await expect.poll(counter).toBe('Step 1 of 53');
  await expect.poll(selectedTab).toBe('Span');
});

test('the slider marks the steps that the key for the next fault visits', async () => {
  await open('recorded/hotrod.jaeger');
  await expect.poll(counter).toBe('Step 7 of 10');
  await expect.poll(() => markedSteps(10)).toEqual([7]);
  for (const key of ['ArrowLeft', 'ArrowRight', 'f', 'Home']) await view.press(key);
  await expect.poll(counter).toBe('Step 1 of 21');
  await expect.poll(() => markedSteps(21)).toHaveLength(2);
  for (const step of await markedSteps(21)) {
    await view.press('n');
    await expect.poll(counter).toBe(`Step ${step} of 21`);
  }
  await view.screenshot('span-slider');
});

test('a timeout and the late end of its server span have separate marks and steps', async () => {
  const spans = [
    { service: 'worker', kind: 'SERVER', duration: 400_000 },
    { service: 'worker', kind: 'CLIENT', duration: 150_000, tags: { error: 'timeout' } },
    { service: 'bank', kind: 'SERVER', duration: 200_000 },
  ].map(({ service, ...span }, k) => ({
    ...span,
    traceId: 'ab'.repeat(16),
    id: String(k + 1).repeat(16),
    parentId: k === 0 ? undefined : String(k).repeat(16),
    name: 'POST /pay',
    timestamp: 1.7e15 + k * 5_000,
    localEndpoint: { serviceName: service },
  }));
  view = await stage.open({ spans: JSON.stringify(spans), first: true, width: 924, height: 596 });
  await view.show('Diagram');
  await expect.poll(() => markedSteps(5)).toEqual([3, 4]);
  for (const key of ['Home', 'n', 'n']) await view.press(key);
  await expect.poll(counter).toBe('Step 4 of 5');
  await expect.poll(caption).toContain('too late');
  await view.screenshot('span-late');
});

test('the time badge covers no label of the axis', async () => {
  await open('recorded/hotrod.jaeger');
  const coveredLabels = (badge: Element): string[] => {
    const box = badge.getBoundingClientRect();
    return [...document.querySelectorAll('.span-tick')].flatMap((label) => {
      const { left, right } = label.getBoundingClientRect();
      return label.checkVisibility({ visibilityProperty: true }) && left < box.right && right > box.left
        ? label.textContent
        : [];
    });
  };
  await expect.poll(counter).toBe('Step 7 of 10');
  for (let step = 1; step <= 10; step++) {
    await view.press(step === 1 ? 'Home' : 'ArrowRight');
    await expect.poll(counter).toBe(`Step ${step} of 10`);
    await expect.poll(() => view.page.locator('.span-time:visible').evaluate(coveredLabels)).toEqual([]);
    await expect.poll(() => view.page.locator('.span-tick:visible').count()).toBeGreaterThan(2);
  }
});

test('the time badge has the time of the toolbar at a single event', async () => {
  await open('recorded/hotrod.jaeger');
  await view.press('Home');
  await view.command('nextFault');
  await view.page.locator('.span-step').waitFor();
  const time = await textOf('.where .time')();
  await expect.poll(() => view.page.locator('.time.current:visible').textContent()).toBe(time);
});

test.each([550, 400])('a narrow editor of %i px keeps rows above the Span tab', async (height) => {
  const spans = gunzipSync(fixture('recorded/hotrod.jaeger.json.gz')).toString();
  view = await stage.open({ spans, first: true, width: 462, height, theme: 'light' });
  await view.page.getByRole('tab', { name: 'Span' }).click();
  const boxOf = async (selector: string) => (await view.page.locator(selector).first().boundingBox())!;
  await expect.poll(async () => (await boxOf('.stage')).height).toBeGreaterThanOrEqual(height > 500 ? 200 : 120);
  const [diagram, band, side] = [await boxOf('.stage'), await boxOf('.span-band'), await boxOf('.side')];
  await view.screenshot(`span-narrow-${height}`);
  expect(band.y).toBeGreaterThan(diagram.y);
  expect(band.y + band.height).toBeLessThan(diagram.y + diagram.height);
  expect(side.height).toBeGreaterThan(100);
  expect(side.y + side.height).toBeLessThanOrEqual(height + 1);
});

const openRecorded = async (name: string, width: number): Promise<void> => {
  const spans = gunzipSync(fixture(`recorded/${name}.otlp.jsonl.gz`)).toString();
  view = await stage.open({ spans, first: true, width, height: 596, theme: 'light' });
};

test.each([462, 624, 924])('at %i px, the finding and most of the picture stay beside the Span tab', async (width) => {
  await openRecorded('checkout-exception', width);
  const heightOf = async (selector: string) => (await view.page.locator(selector).first().boundingBox())!.height;
  await expect.poll(caption).toContain('KeyError');
  const before = await heightOf('.stage');
  await view.screenshot(`span-closed-${width}`);
  await view.page.getByRole('tab', { name: 'Span' }).click();
  await view.page.locator('#side-panel-span .span-error').waitFor();
  await view.screenshot(`span-tab-${width}`);
  expect(await view.page.locator('.finding:visible').allInnerTexts()).toEqual([expect.stringContaining('KeyError')]);
  expect((await heightOf('.stage')) / before).toBeGreaterThan(width < 560 ? 0.6 : 0.85);
  const cutLabels = (tabs: Element[]) => tabs.filter((tab) => tab.scrollWidth > tab.clientWidth).length;
  expect(await view.page.getByRole('tab').evaluateAll(cutLabels)).toBe(0);
  expect(await view.axe()).toEqual([]);
});

test.each([462, 924])('at %i px, no caption is cut before its error', async (width) => {
  await openRecorded('checkout-refused', width);
  const hiddenPx = (): Promise<number> =>
    view.page.locator('.step-text .words').evaluate((words) => {
      const text = words.querySelector('p')!;
      return Math.max(words.scrollHeight - words.clientHeight, text.scrollWidth - text.clientWidth);
    });
  await expect.poll(caption).toContain('ECONNREFUSED');
  await view.screenshot(`span-caption-${width}`);
  expect(await hiddenPx()).toBe(0);
  const count = Number((await counter()).split(' ').at(-1));
  for (let step = 1; step <= count; step++) {
    await view.press(step === 1 ? 'Home' : 'ArrowRight');
    await expect.poll(counter).toBe(`Step ${step} of ${count}`);
    expect(await hiddenPx(), `step ${step}`).toBe(0);
  }
});
