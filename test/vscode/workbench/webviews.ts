/** Finds webviews. VS Code nests two frames for each, and keeps hidden ones alive. */
import type { Frame, Page } from 'playwright-core';

/** Waits for the visible webview that contains `selector`. Playwright has no locator across nested frames. */
export async function visibleWebview(page: Page, selector: string): Promise<Frame> {
  const deadline = Date.now() + 60_000;
  while (Date.now() < deadline) {
    for (const frame of page.frames()) {
      if (
        (await isVisibleWebview(frame)) &&
        (await frame
          .locator(selector)
          .count()
          .catch(() => 0)) > 0
      )
        return frame;
    }
    await page.waitForTimeout(100);
  }
  throw new Error(`No visible webview shows ${selector} within a minute. ${await describeWindow(page)}`);
}

/** Summarizes the content of a window for an error message. */
async function describeWindow(page: Page): Promise<string> {
  const textsOf = async (frame: Frame, selector: string): Promise<string[]> =>
    (
      await frame
        .locator(selector)
        .allInnerTexts()
        .catch(() => [])
    ).map((text) => text.slice(0, 200));
  const inWindow = (selector: string): Promise<string[]> => textsOf(page.mainFrame(), selector);
  return JSON.stringify({
    tabs: await inWindow('.tab'),
    editors: await inWindow('.editor-instance'),
    messages: await inWindow('.notification-list-item-message, .monaco-dialog-box'),
    webviews: await Promise.all(
      page
        .frames()
        .filter((frame) => frame.parentFrame()?.parentFrame())
        .map((frame) => textsOf(frame, 'body')),
    ),
  });
}

/** True for the inner frame of a webview on screen. A frame that is still loading has the id `pending-frame`. */
export async function isVisibleWebview(frame: Frame): Promise<boolean> {
  const outer = frame.parentFrame();
  if (!outer?.parentFrame()) return false;
  try {
    // A course tab keeps the picture of the previous lesson until the next one is drawn.
    if ((await frame.locator('#app[inert]').count()) > 0) return false;
    const inner = await frame.frameElement();
    return (await inner.getAttribute('id')) === 'active-frame' && (await (await outer.frameElement()).isVisible());
  } catch {
    // The frame was detached meanwhile.
    return false;
  }
}
