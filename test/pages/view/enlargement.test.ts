// @module-tag slow
/** A large window enlarges a short story. The browser's own geometry of the shapes says where the pointer must hit. */
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { shapesOf } from '../../shapes';
import { showBundled } from '../bundled-run';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

const WINDOWS = [
  { width: 924, height: 595, scale: 1 },
  { width: 1251, height: 777, scale: 1.1 },
  { width: 1350, height: 850, scale: 1.2 },
  { width: 1477, height: 901, scale: 1.3 },
  { width: 2560, height: 1300, scale: 1.4 },
];
/** The height of the lane heads, and the min height of a link in the side area. */
const [HEADS_PX, LINK_PX] = [36, 24];

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

async function open(id: string, width: number, height: number): Promise<void> {
  view = await stage.open({ scene: 'none', first: true, query: '&story&track-work', width, height });
  await showBundled(view, id);
  await view.page.evaluate(() => window.whenIdle());
}

const boxOf = async (selector: string) => (await view.page.locator(selector).first().boundingBox())!;
const diagramScale = async (): Promise<number> => (await boxOf('.diagram .head')).height / HEADS_PX;

/** Returns the position of each matching shape in the window. */
async function pointsOf(selector: string): Promise<{ x: number; y: number }[]> {
  const origin = await boxOf('.diagram .view');
  return (await shapesOf(view.page, selector)).map(({ x, y }) => ({ x: origin.x + x, y: origin.y + y }));
}

describe.each(WINDOWS)('at $width × $height', ({ width, height, scale }) => {
  test('the story and its text have one scale, and the pointer hits its marks', async () => {
    await open('reply-lost', width, height);
    const { page } = view;
    expect(await diagramScale()).toBeCloseTo(scale, 1);
    expect((await boxOf('.fold-title')).height / LINK_PX).toBeCloseTo(scale, 1);
    const scrolled = await page.locator('.diagram .view').evaluate((element) => {
      element.scrollTo(100, 100);
      return [element.scrollLeft, element.scrollTop];
    });
    expect(scrolled).toEqual([0, 0]);

    // The last arrowhead is the delivery of the second reply to alice, and the one before is that of her retry.
    const [retry, reply] = (await pointsOf('.arrow')).slice(-2);
    await page.mouse.move(retry!.x, retry!.y);
    await expect.poll(() => page.locator('.tip').innerText()).toMatch(/^110 ms · the shop receives/);
    const tip = await boxOf('.tip');
    expect(Math.abs(tip.y - retry!.y - 20 * scale)).toBeLessThan(2);
    const start = (await pointsOf('.message')).findLast(({ y }) => y < retry!.y - 10)!;
    const middle = { x: (start.x + retry!.x) / 2, y: (start.y + retry!.y) / 2 };
    await page.mouse.move(middle.x, middle.y);
    await page.locator('.lose-button').waitFor();
    const button = await boxOf('.lose-button');
    expect(Math.abs(button.x + button.width / 2 - middle.x)).toBeLessThan(2);

    await page.mouse.click(retry!.x, retry!.y);
    await expect.poll(() => page.locator('.where .index').innerText()).toContain('Step 6');

    await page.mouse.move(retry!.x, retry!.y);
    await page.mouse.down();
    await page.mouse.move(retry!.x, reply!.y, { steps: 3 });
    await page.mouse.up();
    const sentDrag = () => page.evaluate(() => window.fakeHost.received.find((message) => message.type === 'drag'));
    await expect
      .poll(sentDrag)
      .toMatchObject({ drag: { what: 'arrive', event: 19, atUs: expect.closeTo(140_000, -4) as number } });

    // The head of alice changes places only after it passes the middle of the shop's lane.
    const [alice, shop] = [await boxOf('.head[data-node=alice]'), await boxOf('.head[data-node=shop]')];
    for (const [share, order] of [
      [0.4, 'alice,shop'],
      [0.6, 'shop,alice'],
    ] as const) {
      await page.mouse.move(alice.x + alice.width / 2, alice.y + 10);
      await page.mouse.down();
      await page.mouse.move(shop.x + shop.width * share, alice.y + 10, { steps: 2 });
      await page.mouse.up();
      await view.nextFrames();
      expect((await page.locator('.head:visible .name').allTextContents()).join()).toBe(order);
    }
    expect(await view.errors()).toEqual([]);
  });
});

test('the scale follows the window, and only a short story is enlarged', async () => {
  await open('reply-lost', 600, 400);
  expect(await diagramScale()).toBe(1);
  await view.page.setViewportSize({ width: 1564, height: 955 });
  await expect.poll(diagramScale).toBeCloseTo(1.4, 1);
  await view.show('All events');
  await expect.poll(diagramScale).toBe(1);
  await view.show('Key events');
  await expect.poll(diagramScale).toBeCloseTo(1.4, 1);
  await showBundled(view, 'raft-figure-8');
  await expect.poll(diagramScale).toBe(1);
});
