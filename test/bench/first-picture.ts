/**
 * Times a click in a VS Code window until a webview shows its first picture. The clock stops inside the webview, so the
 * polling of the test process is not part of the time.
 */
import type { Locator, Page } from 'playwright-core';

interface FirstPicture {
  /** Milliseconds since the epoch. */
  readonly shownAt: number;
  readonly responds: boolean;
}

/** Clicks the target, and resolves to the milliseconds until the next first picture. */
export type ClickTimer = (target: Locator) => Promise<number>;

const TIMEOUT_MS = 120_000;
/** The pause before each click, in which the window finishes the work of the previous one. */
const SETTLE_MS = 700;

export async function createClickTimer(page: Page): Promise<ClickTimer> {
  let onPicture: ((picture: FirstPicture) => void) | undefined;
  await page.exposeFunction('reportFirstPicture', (picture: FirstPicture) => onPicture?.(picture));
  await page.addInitScript(watchFirstPicture);
  return async (target) => {
    await target.hover();
    await page.waitForTimeout(SETTLE_MS);
    const reported = new Promise<FirstPicture>((resolve, reject) => {
      onPicture = resolve;
      setTimeout(() => reject(new Error('No picture was shown within two minutes')), TIMEOUT_MS).unref();
    });
    const clickedAt = Date.now();
    await page.mouse.down();
    await page.mouse.up();
    const { shownAt, responds } = await reported;
    if (!responds) throw new Error('The first picture does not respond to the right arrow key');
    return shownAt - clickedAt;
  };
}

/** Runs in each frame. The picture is the word of the empty editor, or a diagram with a mark. */
function watchFirstPicture(): void {
  // VS Code nests two frames for a webview, and writes the page into the inner one.
  if (window.parent === window.top) return;
  const { reportFirstPicture } = window as unknown as { reportFirstPicture(picture: FirstPicture): void };
  const position = (): string | undefined => document.querySelector<HTMLElement>('.where .index')?.dataset['event'];
  const check = (): void => {
    const isShown = window.frameElement?.id === 'active-frame';
    const picture = isShown ? document.querySelector('#empty-editor, .diagram path.mark') : null;
    if (picture === null) return void requestAnimationFrame(check);
    const shownAt = Date.now();
    if (picture.id === 'empty-editor') return reportFirstPicture({ shownAt, responds: true });
    const before = position();
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true, cancelable: true }));
    requestAnimationFrame(() =>
      requestAnimationFrame(() => {
        // An open question blocks the step, and a toast says so.
        const isRefused = document.querySelector('.toast:not([hidden])') !== null;
        reportFirstPicture({ shownAt, responds: isRefused || position() !== before });
      }),
    );
  };
  requestAnimationFrame(check);
}
