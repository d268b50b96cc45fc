// @module-tag slow
/** An incident opens as a sequence diagram with one marked result, in the editor of a laptop with the side bar open. */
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
  const spans = gunzipSync(fixture(`${name}.otlp.jsonl.gz`)).toString();
  view = await stage.open({ spans, first: true, width: 924, height: 596, theme: 'light' });
  await view.page.locator('fl-sequence-view .seq-highlight').first().waitFor();
}
const textOf = (selector: string) => () => view.page.locator(selector).innerText();
const [bar, caption] = [textOf('.sentence-bar'), textOf('.step-text .words')];
const picture = async (): Promise<string> => (await view.page.locator('fl-sequence-view svg.sequence').textContent())!;

test.each(['recorded/checkout-timeout', 'recorded/pg-double', 'brokers/rabbitmq', 'brokers/bullmq'])(
  '%s opens with its result and its chapter note in view',
  async (name) => {
    await open(name);
    await view.page.locator('.chapter-note fl-chapter-page').waitFor();
    await view.nextFrames();
    await view.screenshot(`incident-${name.split('/')[1]}`);
    const boxOf = async (selector: string) => (await view.page.locator(selector).first().boundingBox())!;
    const [scroller, ring] = [await boxOf('fl-sequence-view .scroller'), await boxOf('fl-sequence-view .seq-ring')];
    expect(scroller.height).toBeGreaterThan(400);
    expect(ring.y + ring.height).toBeLessThan(scroller.y + scroller.height);
    expect(ring.x + ring.width).toBeLessThan(scroller.x + scroller.width);
    expect((await boxOf('.chapter-note')).y).toBeLessThan(500);
    expect([...(await view.errors()), ...(await view.axe())]).toEqual([]);
  },
);

test('Next tells the incident from its start, and another finding has another picture', async () => {
  await open('recorded/pg-double');
  await expect.poll(bar).toContain('INSERT charges was written twice.');
  await view.page.getByRole('button', { name: 'From the start' }).click();
  for (const start of ['shop receives', 'payments sends', 'The call “POST /charge”', 'shop calls payments again']) {
    await expect.poll(caption).toContain(start);
    await view.page.locator('.next-step', { hasText: 'Next' }).click();
  }
  await expect.poll(caption).toMatch(/^payments sends “INSERT charges” for the second time/);
  await view.page.getByRole('button', { name: /^shop called payments/ }).click();
  await expect.poll(bar).toMatch(/^A call from shop to payments .*shop called payments/);
  await expect.poll(picture).toContain('call 2 succeeds');
  await view.screenshot('incident-second-finding');
});

test('one click opens a fold, All events has all calls, and the switch shows the timeline', async () => {
  await open('brokers/rabbitmq');
  const folds = view.page.locator('fl-sequence-view [data-fold]:not([data-fold=all])');
  const id = await folds.first().getAttribute('data-fold');
  const closed = await picture();
  await folds.first().click();
  await expect.poll(() => view.page.locator(`[data-fold="${id}"]`).count()).toBe(0);
  await view.screenshot('incident-opened');
  await view.page.getByRole('button', { name: 'Fold (F)' }).click();
  await expect.poll(picture).toBe(closed);
  await view.page.getByRole('button', { name: /^View:/ }).click();
  await view.page.getByRole('button', { name: 'All events', exact: true }).click();
  await expect.poll(() => view.page.locator('[data-fold]').count()).toBe(0);
  await view.screenshot('incident-everything');
  await view.show('Key events');
  await view.page.locator('.span-band').first().waitFor();
  await view.screenshot('incident-timeline');
});
