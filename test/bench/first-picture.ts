/**
 * Times a click in a VS Code window until a webview shows its first picture. The clock stops inside the window, so the
 * polling of the test process is not part of the time.
 */
import type { Locator } from 'playwright-core';

/** The pause before each click, in which the window finishes the work of the previous one. */
const SETTLE_MS = 700;

export interface PictureTime {
  readonly ms: number;
  /** The frames after the previous webview has disappeared, and before the picture. */
  readonly blankFrames: number;
}

/** Clicks the target or presses `key`, and returns the time until another view shows a picture or the empty editor's word. */
export async function timeToPicture(target: Locator, key?: string): Promise<PictureTime> {
  const page = target.page();
  await (key === undefined ? target.hover() : target.click());
  await page.waitForTimeout(SETTLE_MS);
  const watcher = await page.evaluateHandle(watchFirstPicture);
  const clickedAt = Date.now();
  if (key === undefined) {
    await page.mouse.down();
    await page.mouse.up();
  } else await page.keyboard.press(key);
  const shownAt = await watcher.evaluate((watching) => watching.shownAt);
  return { ms: shownAt - clickedAt, blankFrames: await watcher.evaluate((watching) => watching.blankFrames()) };
}

/** Runs in the window, whose origin the webviews of the VS Code server share. Times are milliseconds since the epoch. */
function watchFirstPicture(): { readonly shownAt: Promise<number>; blankFrames(): number } {
  const deadline = Date.now() + 120_000;
  const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);
  // VS Code nests two frames for a webview. The inner one has this id once it is visible.
  const webviews = (): Document[] =>
    [...document.querySelectorAll<HTMLIFrameElement>('iframe.webview')]
      .filter((outer) => outer.checkVisibility({ visibilityProperty: true }))
      .flatMap(
        (outer) => outer.contentDocument?.querySelector<HTMLIFrameElement>('#active-frame')?.contentDocument ?? [],
      );
  // A course tab replaces the root within its page.
  const roots = (): Element[] => webviews().flatMap((each) => each.querySelector('#app') ?? each.body ?? []);
  const before = roots();
  let blankFrames = 0;
  return { shownAt: waitForPicture(), blankFrames: () => blankFrames };

  async function waitForPicture(): Promise<number> {
    while (Date.now() < deadline) {
      await nextFrame();
      const view = roots().find((each) => !before.includes(each));
      if (!view?.querySelector('#empty-editor, .diagram path:is(.mark, .strip-block), .panels.main svg')) {
        if (!roots().some((each) => before.includes(each))) blankFrames++;
        continue;
      }
      const shownAt = Date.now();
      if (view.querySelector('#empty-editor') === null) await checkStep(view.ownerDocument);
      return shownAt;
    }
    throw new Error('No picture was shown within two minutes');
  }

  async function checkStep(view: Document): Promise<void> {
    const position = (): string | undefined => view.querySelector<HTMLElement>('.where .index')?.dataset['event'];
    const first = position();
    view.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true, cancelable: true }));
    await nextFrame();
    await nextFrame();
    const hasQuestion = view.querySelector('.prediction') !== null;
    if (position() === first && !hasQuestion) throw new Error('The first picture ignores the right arrow key');
  }
}
