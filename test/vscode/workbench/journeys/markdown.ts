/** Diagrams in VS Code's Markdown preview, links to events, and the code lenses on headings. */
import type { Frame } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { quickPickItem } from '../controls';
import { LOSS, REPLY_LOST, expectEvent } from '../diagram';
import type { Workbench } from '../workbench';

const MARKDOWN = `# Study club

What we saw in [the lost reply](ch8/reply-lost.scenario.yaml#event=lose:1):

\`\`\`faultline
scenario: ch8/reply-lost.scenario.yaml
from: 8
to: 20
step: lose:1
caption: The retry after the lost reply
\`\`\`

And this one is <script>document.title = 'ran'</script> wrong:

\`\`\`faultline
scenario: ch8/no-such.scenario.yaml
\`\`\`
`;

export async function previewMarkdown(workbench: Workbench): Promise<void> {
  await workbench.writeFile('markdown/club.md', MARKDOWN);
  // VS Code's file watcher misses a folder that is created before it has seen the parent folder.
  await workbench.waitForFileWatcher();
  const scenario = await workbench.copyScenario('ch8/reply-lost', 'markdown/ch8');
  await workbench.waitForFileWatcher();
  await workbench.openFile('markdown/club.md');
  await workbench.execute('markdown.showPreview');
  const view = await workbench.webview('body:has(.faultline-error) .faultline-steps');
  expect(await view.locator('.faultline-error').innerText()).toContain(
    'The file ch8/no-such.scenario.yaml doesn’t exist.',
  );
  await stepThroughBlock(workbench, view);
  await redrawAfterChange(workbench, scenario);
  await followLinkToEvent(workbench);
  await workbench.reset();
  await followTheme(workbench);
  await workbench.reset();
  await presentDocument(workbench);
  await workbench.reset();
  await openScenarioFromHeading(workbench);
}

async function presentDocument(workbench: Workbench): Promise<void> {
  await workbench.writeFile(
    'markdown/talk.md',
    '# Retry\n\n[Run](faultline:/scenarios/ch8/reply-lost.scenario.yaml#event=violation:1)\n',
  );
  await workbench.openFile('markdown/talk.md');
  await workbench.execute('faultline.present');
  const player = await workbench.webview('#player .p-stage');
  const caption = (): Promise<string> => player.getByRole('status', { name: 'Caption' }).innerText();
  await expect.poll(caption).toMatch(/charged twice/);
  await player.getByRole('button', { name: 'Next' }).press('End');
  await player.getByRole('switch', { name: 'Idempotency key' }).click();
  await player.getByRole('button', { name: 'Undo' }).waitFor();
  await workbench.screenshot('present');
  await expect
    .poll(() => player.getByRole('status', { name: 'Outcome' }).innerText())
    .toContain('The shop recognizes the idempotency key');
}

/** Finds the preview again on each call, because VS Code replaces its frame on every refresh. */
const preview = (workbench: Workbench): Promise<Frame> => workbench.webview('.faultline-picture');

async function stepThroughBlock(workbench: Workbench, view: Frame): Promise<void> {
  const description = (): Promise<string> => view.locator('.faultline-words').first().innerText();
  const forward = view.locator('.faultline-steps button[aria-label="Next"]').first();
  await expect.poll(description).toMatch(/^35 ms: \S/);
  await forward.press('Home');
  await expect.poll(description).toMatch(/^30 ms: /);
  await forward.click();
  await expect.poll(description).toMatch(/^35 ms: /);
  await forward.press('End');
  await expect.poll(description).toMatch(/^110 ms: /);
  expect(await view.locator('a', { hasText: 'Open at this step' }).first().getAttribute('data-href')).toBe(
    'ch8/reply-lost.scenario.yaml%23step%3D19.faultline-place',
  );
  await view
    .locator('.faultline-picture')
    .first()
    .hover({ position: { x: 200, y: 140 } });
  await expect.poll(() => view.locator('.faultline-tip').first().innerText()).toMatch(/^\d+ ms: /);
  await workbench.screenshot('markdown-steps');
}

async function redrawAfterChange(workbench: Workbench, scenario: string): Promise<void> {
  const title = async (): Promise<string> => (await preview(workbench)).locator('.faultline-title').first().innerText();
  expect(await title()).not.toBe('Another title');
  await workbench.writeFile(scenario, workbench.readFile(scenario).replace(/^title: .*$/m, 'title: Another title'));
  await expect.poll(title).toBe('Another title');
}

async function followLinkToEvent(workbench: Workbench): Promise<void> {
  await (await preview(workbench)).locator('a', { hasText: 'the lost reply' }).click();
  await expectEvent(await workbench.webview(LOSS), REPLY_LOST.loss);
  // The link opens a helper editor, which must close itself.
  await expect.poll(() => workbench.page.locator('.tab', { hasText: 'faultline-place' }).count()).toBe(0);
  await workbench.screenshot('markdown-link');
}

async function followTheme(workbench: Workbench): Promise<void> {
  const visibleImages = async (): Promise<{ scheme: string; isFullSize: boolean }[]> =>
    (await preview(workbench)).locator('.faultline-block img:visible').evaluateAll((images: HTMLImageElement[]) =>
      images.map((image) => ({
        scheme: getComputedStyle(image).colorScheme,
        isFullSize: image.height === image.naturalHeight,
      })),
    );
  await workbench.openFile('markdown/club.md');
  await workbench.execute('markdown.showPreview');
  onTestFinished(() => workbench.setTheme('dark'));
  for (const theme of ['dark', 'light'] as const) {
    await workbench.setTheme(theme);
    await expect.poll(visibleImages).toEqual([{ scheme: theme, isFullSize: true }]);
    await workbench.screenshot(`markdown-${theme}`);
  }
}

/** Only a heading that names a topic of the book gets a code lens, and its scenario opens next to the document. */
async function openScenarioFromHeading(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await workbench.writeFile('markdown/readme.md', '# DDIA club\n\n## Snacks\n\n## Fencing tokens\n');
  await workbench.openFile('markdown/readme.md');
  // VS Code re-renders code lenses at any time, and loses a click whose press and release hit different elements.
  await page.locator('.codelens-decoration a', { hasText: /Scenarios for this section \(\d+\)/ }).waitFor();
  await workbench.execute('cursorBottom');
  await workbench.execute('cursorUp');
  const finished = workbench.execute('codelens.showLensesInCurrentLine');
  await quickPickItem(page, 'Scenarios for this section').click();
  await quickPickItem(page, 'Fencing token: storage rejects').click();
  await finished;
  await workbench.webview('.diagram path.mark');
  await expect.poll(() => page.locator('.codelens-decoration').count()).toBe(1);
  await workbench.screenshot('markdown-sections');
}
