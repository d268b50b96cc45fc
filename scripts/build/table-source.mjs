// Bundles the code that compiles the generated tables. The bundle's text and its files are the keys of their caches.
import * as esbuild from 'esbuild';
import { root } from '../shell.mjs';
import { importText } from './import-source.mjs';

const STUBS = [
  // The compilers import modules that read these tables. An earlier table must not affect the next one.
  { filter: /^\.\/generated\/(remedy-|bundled-|partial-|original-)[a-z]+\.json$/, contents: 'export default {}' },
  // Panels only display a run. They import the story and the figures, whose edits would invalidate every table.
  {
    filter: /^\.\.\/panels\/(chart|frames|runs)$/,
    contents: 'const none = () => undefined; export { none as readChart, none as readFrames, none as readRuns };',
  },
];

const stubs = {
  name: 'stubs',
  setup(build) {
    for (const [index, { filter }] of STUBS.entries())
      build.onResolve({ filter }, () => ({ path: String(index), namespace: 'stub' }));
    build.onLoad({ filter: /./, namespace: 'stub' }, ({ path }) => ({ contents: STUBS[Number(path)].contents }));
  },
};

/**
 * Bundles `contents`, whose imports are relative to the project's root. `code` has no comments, types or unused
 * functions, so their edits keep a cached result. `imports` has the direct imports of each source file.
 */
export function bundleCompiler(contents) {
  return bundleSource(contents, [stubs]);
}

/** As `bundleCompiler`, but with the real tables and panels unless a plugin replaces them. */
export async function bundleSource(contents, plugins = []) {
  const { outputFiles, metafile } = await esbuild.build({
    absWorkingDir: root,
    stdin: { contents, resolveDir: root },
    bundle: true,
    write: false,
    metafile: true,
    format: 'esm',
    platform: 'neutral',
    mainFields: ['module', 'main'],
    minifyWhitespace: true,
    lineLimit: 120,
    legalComments: 'none',
    logLevel: 'warning',
    plugins,
  });
  const sources = Object.keys(metafile.inputs).filter((path) => path.startsWith('src/'));
  const imports = new Map(sources.map((path) => [path, metafile.inputs[path].imports.map((each) => each.path)]));
  const code = outputFiles[0].text;
  return { code, sources, imports, load: () => importText(code) };
}
