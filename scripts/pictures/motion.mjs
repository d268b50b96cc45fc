// Records a diagram's motion. A screenshot is slower than a frame, so the script advances the view's animation time.

const FRAME_MS = 100;

/** Clicks `button`, and calls `frame(seconds)` for each frame of the motion that follows. */
export async function recordMotion(view, button, frame) {
  const page = view.page();
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await view.locator('body:not(.vscode-reduce-motion)').waitFor();
  const clock = await view.evaluateHandle(holdAnimationFrames);
  const advance = () => clock.evaluate((held, ms) => held.advance(ms), FRAME_MS);
  await button.dispatchEvent('click');
  await advance();
  for (await advance(); (await view.locator('[data-moving]').count()) > 0; await advance())
    await frame(FRAME_MS / 1000);
  await clock.evaluate((held) => held.release());
  await page.emulateMedia({ reducedMotion: 'reduce' });
}

/** Defers the callbacks of `requestAnimationFrame` until `advance` or `release`; runs in the page. */
function holdAnimationFrames() {
  const { requestAnimationFrame, cancelAnimationFrame } = window;
  const pending = new Map();
  let nowMs = performance.now();
  // Negative ids cannot collide with those of the browser.
  let lastId = 0;
  window.requestAnimationFrame = (callback) => {
    pending.set(--lastId, callback);
    return lastId;
  };
  window.cancelAnimationFrame = (id) => pending.delete(id);
  const advance = (ms) => {
    nowMs += ms;
    const callbacks = [...pending.values()];
    pending.clear();
    for (const callback of callbacks) callback(nowMs);
  };
  const release = () => {
    Object.assign(window, { requestAnimationFrame, cancelAnimationFrame });
    advance(0);
  };
  return { advance, release };
}
