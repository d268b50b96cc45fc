/** Mounts single panels in Chromium under the webview's content security policy, without the shell or a host. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import type { Page } from 'playwright-core';
import { probePlugins } from '../../../scripts/test/probes.mjs';
import { sharedBrowser } from '../../browser';
import { axeViolations } from '../axe';
import type { AxeRules } from '../axe';
import { THEMES } from './themes';
import type { ThemeName } from './themes';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const ORIGIN = 'http://panels.test';
const NONCE = 'bm9uY2U';
const CSP = `default-src 'none'; script-src 'nonce-${NONCE}'; style-src 'unsafe-inline'`;

export interface Panels {
  readonly page: Page;
  /** Errors, warnings and policy violations since the last `mount`. */
  readonly errors: string[];
  setTheme(theme: ThemeName): Promise<void>;
  /** Replaces the mounted panel. `props` must be plain data. */
  mount(tag: string, props: Record<string, unknown>): Promise<void>;
  /** Mounts the event list with a generated trace of `count` events. */
  mountEvents(count: number, current: number): Promise<void>;
  change(props: Record<string, unknown>): Promise<void>;
  /** Returns all visible text, including that in shadow roots, with whitespace collapsed. */
  text(): Promise<string>;
  dispatched(): Promise<{ name: string; detail: unknown }[]>;
  setSize(width: number, height: number): Promise<void>;
  /** Returns the accessibility violations that axe finds. */
  axe(rules?: AxeRules): Promise<string[]>;
  /** Saves a screenshot if the environment variable SCREENSHOTS names a folder. */
  screenshot(name: string): Promise<void>;
  close(): Promise<void>;
}

let panelScript: Promise<string> | undefined;
/** Bundled on demand, because it is large and few tests need it. */
let mermaidScript: Promise<string> | undefined;

/** Opens a page without a panel. */
export async function openPanels(): Promise<Panels> {
  const [script, browser] = await Promise.all([
    (panelScript ??= bundle('test/pages/panels/page-entry.ts')),
    sharedBrowser(),
  ]);
  const page = await browser.newPage({
    viewport: { width: 420, height: 700 },
    deviceScaleFactor: 1,
    reducedMotion: 'reduce',
  });
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') errors.push(message.text());
  });
  await page.route('**/*', async (route) => {
    const path = new URL(route.request().url()).pathname;
    if (path === '/')
      return route.fulfill({ contentType: 'text/html', body: PAGE, headers: { 'content-security-policy': CSP } });
    if (path === '/panels.js') return route.fulfill({ contentType: 'text/javascript', body: script });
    if (path === '/mermaid.js') {
      mermaidScript ??= bundle('webview/ui/mermaid/mermaid-bundle.ts');
      return route.fulfill({ contentType: 'text/javascript', body: await mermaidScript });
    }
    if (path === '/favicon.ico') return route.fulfill({ status: 204 });
    errors.push(`asked for ${route.request().url()}`);
    return route.abort();
  });
  await page.goto(`${ORIGIN}/`);
  const panels: Panels = {
    page,
    errors,
    async setTheme(theme) {
      const { classes, variables } = THEMES[theme];
      await page.evaluate(
        ([names, values]) => {
          document.body.className = names;
          document.documentElement.removeAttribute('style');
          for (const [name, value] of Object.entries(values))
            document.documentElement.style.setProperty(`--vscode-${name}`, value);
        },
        [classes, variables] as const,
      );
    },
    mount(tag, props) {
      errors.length = 0;
      return page.evaluate(([name, values]) => window.mount(name, values), [tag, props] as const);
    },
    mountEvents: (count, current) =>
      page.evaluate(([all, at]) => window.mountEvents(all, at), [count, current] as const),
    change: (props) => page.evaluate((values) => window.change(values), props),
    text: () => page.evaluate(() => window.shownText()),
    dispatched: () => page.evaluate(() => window.dispatched),
    setSize: (width, height) => page.setViewportSize({ width, height }),
    axe: (rules) => axeViolations(page, rules, 'main'),
    async screenshot(name) {
      const folder = process.env['SCREENSHOTS'];
      if (!folder) return;
      mkdirSync(folder, { recursive: true });
      await page.screenshot({ path: join(folder, `${name}.png`) });
    },
    close: () => page.close(),
  };
  await panels.setTheme('dark');
  return panels;
}

const PAGE = `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Panels</title><style>
  html, body, main { height: 100%; margin: 0; }
  body { background: var(--vscode-editor-background); color: var(--vscode-foreground); font: 13px sans-serif; }
  main { overflow: auto; }
</style></head><body><div hidden data-mermaid-src="/mermaid.js" data-nonce="${NONCE}"></div><main></main><script nonce="${NONCE}" src="/panels.js"></script></body></html>`;

async function bundle(entry: string): Promise<string> {
  const result = await build({
    absWorkingDir: root,
    entryPoints: [entry],
    bundle: true,
    write: false,
    format: 'iife',
    target: 'es2022',
    minify: true,
    plugins: probePlugins(),
    define: { 'process.env.NODE_ENV': '"production"' },
    logLevel: 'error',
  });
  return result.outputFiles[0]!.text;
}
