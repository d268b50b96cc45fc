/** Receives traces from running programs, saves them, and shows a breakpoint as a pause. */
import { once } from 'node:events';
import { readFileSync, readdirSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { root } from '../../../../scripts/shell.mjs';
import { startServices } from '../../../receiver/sample';
import { acceptSaveDialog, activeTab, quickPickItem, statusBarItem } from '../controls';
import { LOSS, addNote } from '../diagram';
import type { Workbench } from '../workbench';

const SAMPLES = join(root, 'samples', 'two-services');

export async function receiveLiveTraces(workbench: Workbench): Promise<void> {
  onTestFinished(() => workbench.execute('faultline.stopReceiving'));
  await receiveFromServices(workbench);
  await saveAndAnnotate(workbench);
  await selectAndSaveAll(workbench);
  await workbench.reset();
  await pauseInDebugger(workbench);
}

async function receiveFromServices(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await workbench.command('Faultline: Receive Traces');
  const port = /(\d+):/.exec(await statusBarItem(page, /\d+: 0 spans/).innerText())![1];
  const services = await startServices(`http://127.0.0.1:${port}`);
  onTestFinished(() => services.stop());
  expect(await services.order(1)).toBe('charged 2 times\n');
  await annotateFirstTrace(workbench);
  const view = await showAllTraces(workbench);
  await view.locator(LOSS).first().waitFor({ state: 'attached' });
  await expect
    .poll(() => view.locator('.head').allInnerTexts())
    .toEqual(expect.arrayContaining([expect.stringContaining('web'), expect.stringContaining('shop')]));
  await workbench.screenshot('live');
  await services.order(2);
  await expect.poll(() => view.locator('.banner.executions').innerText()).toContain('2 received');
  await page.locator('.activitybar .action-label[aria-label^="Faultline"]').click();
  await page.locator('.pane-header', { hasText: 'Received Traces' }).waitFor();
  await workbench.screenshot('live-list');
  expect(await page.locator('.sidebar .pane-header').first().textContent()).toContain('Received Traces');
  await statusBarItem(page, /1 problem/).waitFor();
  await followNewest(view, () => services.order(3));
  await showAllTraces(workbench);
  // The diagram opens at its end, so the lost response of the first trace may not be drawn.
  await view.locator('.diagram text', { hasText: 'charged order 2' }).first().waitFor({ state: 'attached' });
}

async function followNewest(view: Frame, sendRequest: () => Promise<unknown>): Promise<void> {
  const follow = view.locator('vscode-button', { hasText: 'Follow Newest' });
  await follow.click();
  await view.getByText('No findings so far').waitFor();
  await sendRequest();
  await view.getByText('of 3 received').waitFor();
  // The first option is “All traces”.
  await expect.poll(() => view.locator('#execution').inputValue()).toBe('2');
  await view.getByText('Following the newest').waitFor();
}

async function annotateFirstTrace(workbench: Workbench): Promise<void> {
  const live = await workbench.webview('.banner.executions');
  await expect.poll(() => live.locator('#execution option:checked').innerText()).toContain('response lost');
  await live.locator('.finding', { hasText: 'done twice' }).first().waitFor();
  await workbench.screenshot('live-first');
  await live.locator('fl-sequence-view .scroller').press('a');
  await acceptSaveDialog(workbench.page, /private\/request\.otlp\.jsonl$/);
  const saved = await workbench.webview('fl-note-editor');
  const text = saved.getByRole('textbox', { name: 'Text of the note, in Markdown' });
  await text.fill('The retry charged again.');
  await workbench.screenshot('live-form');
  await text.press('ControlOrMeta+Enter');
  await text.waitFor({ state: 'hidden' });
  await expect.poll(() => workbench.readFile('private/request.otlp.notes.md')).toContain('The retry charged again.');
  await workbench.execute('workbench.action.closeActiveEditor');
}

async function showAllTraces(workbench: Workbench): Promise<Frame> {
  const view = await workbench.webview('.banner.executions');
  await expect.poll(() => view.locator('#execution option:checked').innerText()).not.toContain('All traces');
  await view.locator('#execution').selectOption({ index: 0 });
  return view;
}

async function saveAndAnnotate(workbench: Workbench): Promise<void> {
  const { page, folder } = workbench;
  await statusBarItem(page, /\d+: \d+ spans/).click();
  await quickPickItem(page, 'Save the Diagram…').click();
  await acceptSaveDialog(page, /private.received\.trace\.jsonl$/);
  await activeTab(page, 'received.trace.jsonl').waitFor();
  // The live view, which lists its traces in a banner, stays visible for a moment after the tab has changed.
  const view = await workbench.webview('body:not(:has(.banner.executions)) .diagram path.mark');
  await addNote(view, 'Here the *shop* had charged already.');
  await expect
    .poll(() => view.getByRole('note').allInnerTexts())
    .toContainEqual(expect.stringContaining('Here the shop had charged already.'));
  await workbench.screenshot('live-saved');
  const saved = (): string[] => readdirSync(join(folder, 'private')).filter((name) => name.startsWith('received.'));
  await expect.poll(() => saved().sort()).toEqual(['received.notes.md', 'received.trace.jsonl']);
}

async function selectAndSaveAll(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  const all = page.locator('.sidebar .monaco-list-row', { hasText: 'All traces' });
  if ((await all.getAttribute('aria-expanded')) !== 'true') await all.click();
  await page.locator('.sidebar .monaco-list-row[aria-level="2"]', { hasText: 'response lost' }).last().click();
  const view = await workbench.webview('.banner.executions');
  await expect.poll(() => view.locator('#execution option:checked').innerText()).toContain('response lost');
  await workbench.command('Faultline: Save Received Traces');
  await acceptSaveDialog(page, /private.received\.otlp\.jsonl$/);
  await activeTab(page, 'received.otlp.jsonl').waitFor();
  // The file has all three orders, although the diagram showed one.
  expect(new Set(workbench.readFile('private/received.otlp.jsonl').match(/"traceId":"\w+"/g)).size).toBe(3);
  await workbench.execute('faultline.clearReceived');
  await statusBarItem(page, /\d+: 0 spans/).waitFor();
}

async function pauseInDebugger(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  const port = await freePort();
  const program = readFileSync(join(SAMPLES, 'shop.cjs'), 'utf8');
  // The shop drops its response when it has charged exactly once, so charge twice.
  await workbench.writeFile('stopping.cjs', program.replace('charged.push(order);', '$& $& debugger;'));
  await workbench.writeFile('stopping.env', 'OTEL_SERVICE_NAME=checkout\n');
  await workbench.execute('debug.startFromConfig', {
    type: 'node',
    request: 'launch',
    name: 'stopping',
    program: join(workbench.folder, 'stopping.cjs'),
    cwd: workbench.folder,
    envFile: join(workbench.folder, 'stopping.env'),
    runtimeArgs: ['--require', join(SAMPLES, 'tracing.cjs')],
    env: { PORT: String(port), OTEL_METRICS_EXPORTER: 'none', OTEL_LOGS_EXPORTER: 'none' },
  });
  onTestFinished(() => workbench.execute('workbench.action.debug.stop'));
  await expect.poll(() => isListening(port)).toBe(true);
  const response = fetch(`http://127.0.0.1:${port}/charge?order=9`).then((result) => result.text());
  const resume = page.locator('.debug-toolbar .action-label[aria-label^="Continue"]');
  await resume.waitFor();
  // The editor opens after the debugger has fetched the call stack.
  await page.locator('.debug-top-stack-frame-line').waitFor();
  await workbench.screenshot('live-stopped');
  await resume.click();
  expect(await response).toContain('charged');
  await workbench.execute('faultline.receiveTraces');
  await showAllTraces(workbench);
  const view = await workbench.webview('.diagram path.strip-block.waits');
  await expect.poll(() => view.locator('.head').allInnerTexts()).toContainEqual(expect.stringContaining('checkout'));
  await workbench.screenshot('live-pause');
}

async function isListening(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}

async function freePort(): Promise<number> {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
