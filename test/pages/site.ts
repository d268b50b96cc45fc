/**
 * Serves the built view with a fake host. It uses a real HTTP server because the browser does not cache routed
 * responses.
 */
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { contentSecurityPolicy, pageHtml } from '../../src/host/view/page';
import { AXE_SOURCE } from './axe';
import { themeOf } from './themes';
import type { ThemeName } from './themes';

const root = fileURLToPath(new URL('../..', import.meta.url));
export const NONCE = 'bm9uY2U';
const BUILT = ['webview.js', 'webview.css', 'mermaid.js', 'codicon.ttf'];
/** The font files of the test themes, by URL path. */
const FONTS = { '/arimo-400.ttf': '400Regular/Arimo_400Regular.ttf', '/arimo-700.ttf': '700Bold/Arimo_700Bold.ttf' };
const TYPES: { readonly [ending: string]: string } = {
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css',
  '.ttf': 'font/ttf',
};

/** Initial state of a view. */
interface ViewSetup {
  readonly theme: ThemeName;
  /** The stored view state. */
  readonly state: object | undefined;
  /** Properties to set on `window` for the fake host. */
  readonly globals: object;
  /** The URI of the view's file. */
  readonly file?: string;
}

export interface Site {
  readonly emptyPage: string;
  /** Returns the URL of a new view. The view starts with empty storage, which then survives reloads. */
  addView(start: ViewSetup): string;
  /** Whether the view is allowed to request this URL. */
  has(address: string): boolean;
}

export async function openSite(): Promise<Site> {
  if (!existsSync(join(root, 'dist/webview.js')))
    throw new Error('dist/webview.js is not there: run "npm run build" first.');
  const files = new Map<string, Uint8Array | string>([
    ...BUILT.map((name) => [`/${name}`, readFileSync(join(root, 'dist', name))] as const),
    ...Object.entries(FONTS).map(
      ([path, font]) => [path, readFileSync(join(root, 'node_modules/@expo-google-fonts/arimo', font))] as const,
    ),
    ['/fake-host.js', await bundleFakeHost()],
    ['/axe.js', AXE_SOURCE],
    ['/empty', ''],
    ['/favicon.ico', ''],
  ]);
  const views = new Map<string, ViewSetup>();
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url!, origin);
    const [start, file] = [views.get(pathname), files.get(pathname)];
    if (start !== undefined)
      response
        .writeHead(200, {
          'content-type': 'text/html',
          'content-security-policy': contentSecurityPolicy(origin, NONCE),
        })
        .end(viewHtml(origin, start));
    else if (file !== undefined)
      response
        .writeHead(200, { 'content-type': TYPES[extname(pathname)] ?? 'text/html', 'cache-control': 'max-age=3600' })
        .end(file);
    else response.writeHead(404).end();
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    emptyPage: `${origin}/empty`,
    addView(start) {
      const path = `/view-${views.size}`;
      views.set(path, start);
      return origin + path;
    },
    has(address) {
      const url = new URL(address);
      return url.origin === origin && (files.has(url.pathname) || views.has(url.pathname));
    },
  };
}

function viewHtml(origin: string, { theme, state, globals, file }: ViewSetup): string {
  const literal = (value: unknown): string => JSON.stringify(value).replaceAll('<', '\\u003c');
  const stored = state === undefined ? '' : `sessionStorage.state = ${literal(JSON.stringify(state))};`;
  const prelude = `Object.assign(window, ${literal(globals)}); if (sessionStorage.view !== location.pathname) { sessionStorage.clear(); localStorage.clear(); sessionStorage.view = location.pathname; ${stored} }`;
  const { classes, variables } = themeOf(theme);
  const style = Object.entries(variables)
    .map(([name, value]) => `--vscode-${name}:${value.replace(/"/g, '&quot;')}`)
    .join(';');
  return pageHtml(
    { cspSource: origin },
    { script: '/webview.js', style: '/webview.css', mermaid: '/mermaid.js' },
    NONCE,
    undefined,
    file === undefined ? undefined : { folder: '', file },
  )
    .replace(
      '<title>',
      () => `<script nonce="${NONCE}">${prelude}</script><script nonce="${NONCE}" src="/fake-host.js"></script><title>`,
    )
    .replace('<body>', () => `<body class="${classes}" data-vscode-theme-kind="${classes.split(' ')[0]}">`)
    .replace('<html', () => `<html style="${style}"`);
}

async function bundleFakeHost(): Promise<string> {
  const result = await build({
    absWorkingDir: root,
    entryPoints: ['test/pages/fake-host.ts'],
    bundle: true,
    write: false,
    format: 'iife',
    target: 'es2022',
    logLevel: 'error',
  });
  return result.outputFiles[0]!.text;
}
