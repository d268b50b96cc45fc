// @module-tag slow
/**
 * Evaluates every module of src and webview, including those that only a browser, a worker or VS Code loads.
 * `npm run check` always runs this file. Packages and platform APIs are stubs, so it tests only top-level code.
 */
import { createContext, runInContext } from 'node:vm';
import { build } from 'esbuild';
import type { Plugin } from 'esbuild';
import { expect, test } from 'vitest';
import { root } from '../scripts/shell.mjs';
import { filesIn } from '../scripts/test/import-graph.mjs';

const FILES = ['src', 'webview'].flatMap((folder) => filesIn(folder));
/** These modules start a program when they load, so their imports are stubs too. */
const PROGRAMS = FILES.filter((path) => path.endsWith('/main.ts'));
const LIBRARIES = FILES.filter((path) => /\.(?:ts|css)$/.test(path) && !PROGRAMS.includes(path));

const PLATFORM_GLOBALS =
  `require process __dirname Buffer InternalError window document customElements HTMLElement MutationObserver addEventListener
  takePageStart`.split(/\s+/);

/** Supports every property access, call and `new`. */
const stub: object = new Proxy(function () {}, {
  get: (_, key) => (key === Symbol.toPrimitive ? () => '' : key === Symbol.iterator ? () => [].values() : stub),
  set: () => true,
  apply: () => stub,
  construct: () => stub,
  getPrototypeOf: () => stubPrototype,
});
/** esbuild copies an imported package to an object with the same prototype, which must supply every export. */
const stubPrototype: object = new Proxy({}, { get: () => stub });

const stubImports: Plugin = {
  name: 'stub-imports',
  setup: (bundler) => bundler.onResolve({ filter: /^\./ }, ({ kind }) => ({ external: kind !== 'require-call' })),
};

/** Evaluates the files in a new context, and returns one line for each warning and each distinct error. */
async function loadProblems(paths: readonly string[], imports: 'real' | 'stubs'): Promise<string[]> {
  const loaders = paths.map((path) => `['${path}', () => require('./${path}')]`);
  const { outputFiles, warnings } = await build({
    stdin: { contents: `globalThis.loaders = [${loaders.join()}];`, resolveDir: root },
    bundle: true,
    write: false,
    outdir: 'unused',
    format: 'cjs',
    target: 'node20',
    // A new context cannot run `import()`.
    supported: { 'dynamic-import': false },
    packages: 'external',
    external: ['*.ttf'],
    ignoreAnnotations: true,
    logLevel: 'silent',
    plugins: imports === 'stubs' ? [stubImports] : [],
  });
  const stubs = Object.fromEntries(PLATFORM_GLOBALS.map((name) => [name, stub]));
  const context = createContext({ ...stubs, AbortController, TextDecoder, TextEncoder, URL });
  const bundle = outputFiles.find(({ path }) => path.endsWith('.js'))!.text;
  runInContext(bundle, context, 'bundle.js');
  const problems = warnings.map(({ location, text }) => `${location?.file}: ${text}`);
  for (const [path, load] of context['loaders'] as [string, () => void][]) {
    try {
      load();
    } catch (error) {
      problems.push(`${sourceOf(error, bundle) ?? path}: ${String(error)}`);
    }
  }
  return [...new Set(problems)];
}

/** Returns the file that threw. esbuild writes the path of each file in a comment above its code. */
function sourceOf(error: unknown, bundle: string): string | undefined {
  const line = Number(/bundle\.js:(\d+)/.exec((error as Error).stack ?? '')?.[1] ?? 0);
  const comment = bundle.split('\n', line).findLast((text) => /^\/\/ (?:src|webview)\//.test(text));
  return comment?.slice('// '.length);
}

test('every module and style sheet loads', async () => {
  expect(LIBRARIES).not.toEqual([]);
  expect(await loadProblems(LIBRARIES, 'real'), 'Add a missing platform API to PLATFORM_GLOBALS').toEqual([]);
});

test('every entry point runs to its end', async () => {
  expect(PROGRAMS).not.toEqual([]);
  expect(await loadProblems(PROGRAMS, 'stubs'), 'Add a missing platform API to PLATFORM_GLOBALS').toEqual([]);
});
