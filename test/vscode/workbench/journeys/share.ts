/** Runs each entry of *Share…* on one diagram, accepts what it proposes, and waits for its result. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { root } from '../../../bundled';
import { request } from '../../../receiver/requests';
import { acceptInsertion, acceptSaveDialog, quickPickItem, statusBarItem, toast } from '../controls';
import type { Workbench } from '../workbench';

interface SharedDiagram {
  /** Opens the diagram in the active editor. */
  open(workbench: Workbench): Promise<void>;
  /** A selector that matches once the diagram has its run. */
  readonly drawn: string;
  readonly entries: readonly Entry[];
  /** A recorded text, which each entry must list. */
  readonly quotation?: string;
}

type Entry = keyof typeof RESULTS;

const RECORDING = 'faultline.recording';
const PICTURES = ['Export Picture…', 'Copy Picture', 'Copy as Mermaid'] as const;
const PLAYER = ['Present', 'Export as Web Page…'] as const;
/** The list of quotations takes the focus, which the clipboard needs. A unit test has the other entries with a list. */
const COPIES = ['Copy Picture', 'Copy as Markdown'] as const;
const OF_RECORDING: readonly Entry[] = [
  ...PICTURES,
  'Copy Link to This Step',
  'Copy as Markdown',
  'Export Annotated Runs…',
  'Insert into Document',
  ...PLAYER,
];

export const SHARED_DIAGRAMS: Readonly<Record<string, SharedDiagram>> = {
  'a scenario': {
    open: async (workbench) => workbench.openFile(await workbench.copyScenario('ch8/reply-lost', 'shared')),
    drawn: '.diagram path.mark',
    entries: [...PICTURES, 'Copy Link to This Step', 'Insert into Study Notes', 'Export Annotated Runs…', ...PLAYER],
  },
  'a trace file': {
    open: (workbench) => openRecording(workbench, 'shared/request.json', JSON.stringify(request(1))),
    drawn: '.explanation-view',
    entries: OF_RECORDING,
  },
  'a trace with an error': {
    open: (workbench) =>
      openRecording(workbench, 'shared/failed.json', JSON.stringify(request(1, { outcome: 'failed' }))),
    drawn: '.explanation-view',
    entries: OF_RECORDING,
    quotation: 'out of stock',
  },
  'a live trace': {
    async open(workbench) {
      onTestFinished(() => workbench.execute('faultline.stopReceiving'));
      await workbench.execute('faultline.receiveTraces');
      const port = /(\d+):/.exec(await statusBarItem(workbench.page, /\d+: \d+ spans/).innerText())![1];
      const headers = { 'content-type': 'application/json' };
      await fetch(`http://127.0.0.1:${port}/v1/traces`, { method: 'POST', headers, body: JSON.stringify(request(1)) });
    },
    drawn: 'body:has(.banner.executions) .explanation-view',
    entries: [...PICTURES, 'Copy as Markdown', 'Insert into Document', ...PLAYER],
  },
  logs: {
    async open(workbench) {
      for (const name of ['etcd1.log', 'etcd2.log', 'etcd3.log'])
        await workbench.writeFile(
          `etcd/${name}`,
          readFileSync(join(root, 'test/fixtures/clusters/etcd-crash', name), 'utf8'),
        );
      await workbench.openFile('etcd', RECORDING);
    },
    drawn: '.diagram path.mark',
    entries: [...PICTURES, 'Insert into Document', ...PLAYER],
  },
  'a story': {
    open: (workbench) =>
      openRecording(workbench, 'shared/story.mmd', 'sequenceDiagram\n  alice->>shop: Pay\n  shop--xalice: Paid\n'),
    drawn: 'text=alice sends',
    entries: OF_RECORDING,
  },
};

const RESULTS = {
  async 'Export Picture…'(workbench: Workbench) {
    await quickPickItem(workbench.page, 'SVG').click();
    await expectExport(workbench, /\.svg$/, '<svg');
  },
  'Copy Picture': ({ page }: Workbench) => statusBarItem(page, 'Copied the picture').waitFor(),
  'Copy as Mermaid': (workbench: Workbench) => expectClipboard(workbench, /sequenceDiagram/),
  'Copy Link to This Step': (workbench: Workbench) => expectClipboard(workbench, /#\w+=/),
  'Copy as Markdown': (workbench: Workbench) => expectClipboard(workbench, /^### |\]\(/),
  async 'Export Annotated Runs…'(workbench: Workbench) {
    await quickPickItem(workbench.page, 'This Run').click();
    await quickPickItem(workbench.page, 'Markdown with a Folder').click();
    await expectExport(workbench, /\.md$/, '# ');
  },
  'Insert into Study Notes': expectInsertion,
  'Insert into Document': expectInsertion,
  Present: async (workbench: Workbench) => void (await workbench.webview('#player button')),
  'Export as Web Page…': (workbench: Workbench) => expectExport(workbench, /\.html$/, 'id="player"'),
};

export async function shareEach(
  workbench: Workbench,
  { open, drawn, entries, quotation }: SharedDiagram,
): Promise<void> {
  const { page } = workbench;
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(workbench);
  const tab = page.locator('.tab').first();
  for (const entry of quotation === undefined ? entries : COPIES) {
    await tab.click();
    await workbench.webview(drawn);
    await page.evaluate(() => navigator.clipboard.writeText(''));
    const finished = workbench.execute('faultline.share');
    // A reused row keeps the hidden text of an earlier list, so only the labels are matched.
    const labels = page.locator('.quick-input-list .label-name:visible');
    await expect.poll(() => labels.allInnerTexts()).toEqual(entries);
    await labels.filter({ hasText: entry }).click();
    if (quotation !== undefined) await selectQuotation(workbench, quotation);
    await RESULTS[entry](workbench);
    await finished;
    expect(await page.locator('.notifications-toasts .codicon-error').count(), entry).toBe(0);
    await workbench.execute('notifications.clearAll');
  }
}

async function selectQuotation({ page }: Workbench, text: string): Promise<void> {
  await quickPickItem(page, text).click();
  await page.locator('.quick-input-count', { hasText: '1 Selected' }).waitFor();
  await page.keyboard.press('Enter');
}

async function openRecording(workbench: Workbench, path: string, text: string): Promise<void> {
  await workbench.writeFile(path, text);
  await workbench.openFile(path, RECORDING);
}

async function expectClipboard({ page }: Workbench, pattern: RegExp): Promise<void> {
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(pattern);
}

async function expectExport({ page }: Workbench, name: RegExp, content: string): Promise<void> {
  const path = await acceptSaveDialog(page, name);
  await toast(page, /^Exported /).waitFor();
  expect(readFileSync(path, 'utf8')).toContain(content);
}

async function expectInsertion(workbench: Workbench): Promise<void> {
  await acceptInsertion(workbench.page, 'Insert into');
  await workbench.page.locator('.view-line', { hasText: '![' }).first().waitFor();
  await workbench.execute('workbench.action.files.save');
  await workbench.execute('workbench.action.closeActiveEditor');
}
