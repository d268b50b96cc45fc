// @module-tag slow
/** The starter *Write a sequence diagram* in the exported player. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../bundled';
import { exportedPlayer } from './lessons/exported';
import { switchView } from './view-switch';

const player = exportedPlayer(join(root, 'media/starters/story.mmd'));

test('a diagram with signs opens as a space-time diagram, and each step draws in both diagrams', async () => {
  const page = await player.open('story');
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.reload();
  const [slider, stage] = [page.getByRole('slider', { name: 'Step' }), page.locator('.p-stage')];
  await expect.poll(() => page.locator('.view-segment[aria-pressed=true]').textContent()).toContain('Space-time');
  const stepCount = Number(await slider.getAttribute('max'));
  const ringCounts: number[] = [];
  for (const view of ['Space-time', 'Sequence'] as const) {
    await switchView(page, view);
    for (let step = 1; step <= stepCount; step++) {
      await slider.fill(String(step));
      await stage.locator(`[aria-label^="${view} diagram"]`).waitFor();
      if (view === 'Sequence') ringCounts.push(await stage.locator('.seq-ring.failure').count());
    }
    expect(await stage.textContent()).toContain('overwrites');
  }
  // The verdict is the nineteenth line.
  expect(ringCounts.indexOf(1)).toBe(18);
  expect(errors).toEqual([]);
});
