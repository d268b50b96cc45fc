// @module-tag slow
/** An ending in the exported player, on a phone that shows only a part of its diagram. */
import { expect, test } from 'vitest';
import { goToFragment } from './fragment';
import { exportedPlayer } from './lessons/exported';

const player = exportedPlayer(['ch8/raft-election', 'ch8/clock-interval-wait']);

test('an ending shows its ring together with a label that is far below it', async () => {
  const page = await player.open('raft-election');
  await page.setViewportSize({ width: 390, height: 844 });
  await goToFragment(page, 'raft-election/end');
  const isInView = (selector: string) =>
    page.locator(`.p-stage ${selector}`).evaluate((shape) => {
      const [box, stage] = [shape.getBoundingClientRect(), shape.closest('.p-stage')!.getBoundingClientRect()];
      return box.top >= stage.top && box.bottom <= stage.bottom;
    });
  await expect.poll(() => Promise.all(['.decisive', '.ring-plate'].map(isInView))).toEqual([true, true]);
});

test('the ruler of intervals stays in view, and the ring is above it', async () => {
  const page = await player.open('clock-interval-wait');
  await page.setViewportSize({ width: 390, height: 800 });
  await goToFragment(page, 'clock-interval-wait/end');
  const isInOrder = () =>
    page.locator('.p-stage').evaluate((stage) => {
      const [ring, foot] = ['.decisive', '.p-foot'].map((part) => stage.querySelector(part)?.getBoundingClientRect());
      const { bottom, width } = stage.getBoundingClientRect();
      return foot && ring && foot.width <= width && ring.bottom <= foot.top && foot.bottom <= bottom + 1;
    });
  await expect.poll(isInOrder).toBe(true);
});
