import type { Page } from 'playwright-core';

/** Goes to another fragment of a running player. `page.goto` can resolve before the player has handled `hashchange`. */
export function goToFragment(page: Page, fragment: string): Promise<void> {
  return page.evaluate(
    (hash) =>
      new Promise<void>((resolve) => {
        if (location.hash === `#${hash}`) return resolve();
        addEventListener('hashchange', () => resolve(), { once: true });
        location.hash = hash;
      }),
    fragment,
  );
}
