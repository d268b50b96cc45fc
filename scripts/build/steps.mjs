// Defines the bundles in dist/. Separate from build.mjs because it imports esbuild, which is not yet installed when
// build.mjs starts in a fresh clone.
import { mkdirSync } from 'node:fs';
import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import * as esbuild from 'esbuild';
import { engineBundle } from './engine.mjs';
import { writeGallery } from './gallery.mjs';
import { removeLessonResults, writeLessonResults } from './lessons.mjs';
import { writeScenarioSchema } from './schema.mjs';
import { withSharedCore } from './split-bundle.mjs';
import { alias, root } from '../shell.mjs';
import { probePlugins } from '../test/probes.mjs';
import { playerNotices, writeThirdPartyNotices } from './third-party.mjs';

/** The entry points that `only` selects, if there are several. The notices in the player cover its worker too. */
const REQUIRED_ENTRIES = { cli: ['cli', 'engine', 'player'], player: ['player', 'player-worker'] };

/**
 * Builds every bundle, or just the one named by `only`. Returns false if a build failed. With `watch`, it returns after
 * the first build and keeps watching.
 */
export async function buildAll({ watch = false, production = false, tests = false, only } = {}) {
  mkdirSync(join(root, 'dist'), { recursive: true });
  removeLessonResults();
  const metafiles = [];
  let ok = true;
  for (const options of bundles({ production, tests })) {
    if (only !== undefined && !(REQUIRED_ENTRIES[only] ?? [only]).some((name) => name in options.entryPoints)) continue;
    if (watch) {
      const context = await esbuild.context(options);
      await context.watch();
    } else {
      const metafile = await build(options);
      if (!metafile) ok = false;
      else if (!options.outdir.endsWith('/test')) metafiles.push(metafile);
    }
  }
  if (ok) await writeGallery();
  if (ok && only === undefined) await writeScenarioSchema();
  // A whole package is the VSIX, or the npm package of the CLI.
  if (ok && production && (only === undefined || only === 'cli')) {
    writeThirdPartyNotices(metafiles);
    await writeLessonResults();
  }
  return ok;
}

/** Returns the bundle's metafile, or undefined if the build failed. */
async function build(options) {
  try {
    return (await esbuild.build(options)).metafile;
  } catch (error) {
    // esbuild has already printed compile errors. Any other error is a bug in the build script.
    if (!Array.isArray(error?.errors)) throw error;
    return undefined;
  }
}

function bundles({ production, tests }) {
  const common = {
    absWorkingDir: root,
    alias,
    bundle: true,
    outdir: 'dist',
    target: 'es2022',
    charset: 'utf8',
    metafile: true,
    // The licences of the bundled packages are in third-party-notices.txt.
    legalComments: 'none',
    logLevel: 'warning',
    minify: production,
    // The package ships neither sources nor source maps. Development builds inline the maps.
    sourcemap: production ? false : 'inline',
    define: {
      'process.env.NODE_ENV': JSON.stringify(production ? 'production' : 'development'),
      // Papa Parse would register with the AMD loader of its host, instead of exporting itself.
      'define.amd': 'false',
    },
  };
  const nodeOptions = { ...common, platform: 'node', format: 'cjs', target: 'node20' };
  const workerOptions = { ...common, platform: 'browser', format: 'cjs', mainFields: ['browser', 'module', 'main'] };
  const pageOptions = {
    ...common,
    platform: 'browser',
    format: 'iife',
    loader: { '.ttf': 'file' },
    assetNames: '[name]',
    plugins: probePlugins(),
  };
  const extension = {
    ...nodeOptions,
    entryPoints: { extension: 'src/host/extension.ts' },
    external: ['vscode'],
    mainFields: ['module', 'main'],
  };
  const cli = {
    ...nodeOptions,
    entryPoints: { cli: 'src/cli/main.ts' },
    mainFields: ['module', 'main'],
    banner: { js: '#!/usr/bin/env node' },
    plugins: [executable('dist/cli.js')],
  };
  const worker = { 'player-worker': 'webview/player/worker.ts' };
  const codeWorker = { 'code-worker': 'src/host/code/worker.ts' };
  const web = { 'extension-web': 'src/host/extension-web.ts' };
  const entryPoints = { ...extension.entryPoints, ...cli.entryPoints, ...web, ...worker, ...codeWorker };
  // The shared core also runs in browsers, where the Node build of fflate cannot load.
  const coreAlias = { ...alias, fflate: 'fflate/browser' };
  const notices = playerNotices();
  const list = [
    ...(production
      ? [withSharedCore({ ...extension, entryPoints, alias: coreAlias, plugins: [notices] })]
      : [
          extension,
          cli,
          { ...workerOptions, entryPoints: web, external: ['vscode'] },
          { ...pageOptions, entryPoints: codeWorker, sourcemap: false },
        ]),
    engineBundle(common),
    { ...nodeOptions, entryPoints: { receiver: 'src/receiver/thread.ts' }, mainFields: ['module', 'main'] },
    { ...pageOptions, entryPoints: { webview: 'webview/main.ts' } },
    { ...pageOptions, entryPoints: { preview: 'webview/preview/main.ts' } },
    // Exported files embed the player, so it is minified in every build.
    {
      ...pageOptions,
      entryPoints: { player: 'webview/player/main.ts', ...(production ? {} : worker) },
      minify: true,
      sourcemap: false,
      plugins: [...pageOptions.plugins, notices],
    },
    { ...pageOptions, entryPoints: { mermaid: 'webview/ui/mermaid/mermaid-bundle.ts' } },
  ];
  if (tests) {
    // Both extension hosts run this bundle, so it may use only the APIs that they share.
    list.push({
      ...workerOptions,
      entryPoints: { index: 'test/vscode/suite/index.ts' },
      outdir: 'dist/test',
      external: ['vscode'],
      loader: { '.txt': 'text' },
    });
  }
  return list;
}

function executable(path) {
  return {
    name: 'executable',
    setup(build) {
      build.onEnd(async (result) => {
        if (result.errors.length === 0) await chmod(join(root, path), 0o755);
      });
    },
  };
}
