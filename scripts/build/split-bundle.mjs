// Builds the Node extension as two files: extension.js contains the activation code, and core.js loads on the first
// dynamic import. Node scans every file it loads in full, and most windows that activate the extension never open a
// diagram. The command line, cli.js, loads the same core.js, and so does extension-web.js, so that the package
// contains the models only once.
// The workers of the player and of user code are linked from the same chunks at run time (src/player/html/link-worker.ts).
//
// esbuild splits only ES modules, one file per `import()`. VS Code needs CommonJS and prefers few files, so the chunks
// are converted and concatenated.
import { chmod, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { transform } from 'esbuild';

const [ENTRY_FILE, CLI_FILE, LAZY_FILE] = ['extension.js', 'cli.js', 'core.js'];
const WORKER_FILES = ['player-worker.js', 'code-worker.js'];
const WEB_FILE = 'extension-web.js';

/**
 * Node.js 22 and later keep the compiled core.js in the temporary folder, under a hash of its text. The call does not
 * throw if that folder cannot be written. The extension does not call it, because it shares its process.
 */
const ENABLE_COMPILE_CACHE = "require('node:module').enableCompileCache?.();";

/** Returns the module loader of an entry file. It replaces `require` in every chunk. */
const loaderOf = (entry) => `
const loaded = {};
function load(name) {
  if (!name.startsWith('./')) return require(name);
  if (!(name in chunks)) {
    ${entry === CLI_FILE ? ENABLE_COMPILE_CACHE : ''}
    Object.assign(chunks, require('./${LAZY_FILE}'));
  }
  return (loaded[name] ??= chunks[name]({}, load));
}
module.exports = load('./${entry}');
`;

/** The web extension host cannot require a second script, so the activation reads and evaluates core.js. */
const WEB_LOADER = `
const loaded = {};
const load = (name) => (name.startsWith('./') ? (loaded[name] ??= chunks[name]({}, load)) : require(name));
exports.activate = async (context) => {
  const { Uri, workspace } = require('vscode');
  const bytes = await workspace.fs.readFile(Uri.joinPath(context.extensionUri, 'dist', '${LAZY_FILE}'));
  const core = {};
  new Function('module', new TextDecoder().decode(bytes))(core);
  Object.assign(chunks, core.exports);
  return load('./${WEB_FILE}').activate(context);
};
`;

/** A worker has all its chunks. */
const workerLoaderOf = (entry) => `
const loaded = {};
const load = (name) => (loaded[name] ??= chunks[name]({}, load));
load('./${entry}');
`;

/** Adapts the esbuild options of both extensions, the command line and the workers to emit their files and core.js. */
export function withSharedCore(options) {
  const pack = {
    name: 'split-bundle',
    setup: (build) => build.onEnd((result) => (result.errors.length === 0 ? writeFiles(result, options) : undefined)),
  };
  return {
    ...options,
    format: 'esm',
    splitting: true,
    chunkNames: '[hash]',
    write: false,
    plugins: [pack, ...(options.plugins ?? [])],
  };
}

async function writeFiles({ outputFiles, metafile }, options) {
  const folder = join(options.absWorkingDir, options.outdir);
  const chunksFrom = (entry, kinds) => {
    const names = new Set([entry]);
    for (const name of names)
      for (const { kind, external, path } of metafile.outputs[`${options.outdir}/${name}`].imports)
        if (kinds.includes(kind) && !external) names.add(relative(options.outdir, path));
    return names;
  };
  const eager = chunksFrom(ENTRY_FILE, ['import-statement']);
  const ofCli = chunksFrom(CLI_FILE, ['import-statement', 'dynamic-import']);
  const ofWeb = chunksFrom(WEB_FILE, ['import-statement', 'dynamic-import']);
  const ofOthers = new Set(
    [ENTRY_FILE, WEB_FILE, ...WORKER_FILES].flatMap((entry) => [
      ...chunksFrom(entry, ['import-statement', 'dynamic-import']),
    ]),
  );
  const isShared = (name) => ofOthers.has(name) && ![WEB_FILE, ...WORKER_FILES].includes(name) && !eager.has(name);
  const methods = new Map();
  for (const { path, text } of outputFiles)
    methods.set(relative(folder, path), await asMethod(relative(folder, path), text, options));
  const chunkTable = (includes, textOf = (method) => method) =>
    `{\n${[...methods].flatMap(([name, method]) => (includes(name) ? [textOf(method)] : [])).join(',\n')}\n}`;
  const entryText = (entry, includes) => `'use strict';\nconst chunks = ${chunkTable(includes)};${loaderOf(entry)}`;
  await writeFile(
    join(folder, ENTRY_FILE),
    entryText(ENTRY_FILE, (name) => eager.has(name)),
  );
  // The command line has a copy of the chunks that select a command, so that it starts without core.js.
  const ofCliStart = chunksFrom(CLI_FILE, ['import-statement']);
  const cli = entryText(CLI_FILE, (name) => ofCliStart.has(name) || (ofCli.has(name) && !isShared(name)));
  await writeFile(join(folder, CLI_FILE), `#!/usr/bin/env node\n${cli}`);
  await chmod(join(folder, CLI_FILE), 0o755);
  const web = chunkTable((name) => name === WEB_FILE || (eager.has(name) && ofWeb.has(name)));
  await writeFile(join(folder, WEB_FILE), `'use strict';\nconst chunks = ${web};${WEB_LOADER}`);
  const core = `'use strict';\nmodule.exports = ${chunkTable(isShared)};\n`;
  await writeFile(join(folder, LAZY_FILE), core);
  for (const file of WORKER_FILES) {
    const ofWorker = chunksFrom(file, ['import-statement']);
    const worker = chunkTable(
      (name) => ofWorker.has(name),
      (method) => (core.includes(method) ? `/*core ${core.indexOf(method)} ${method.length}*/` : method),
    );
    await writeFile(join(folder, file), `'use strict';\nconst chunks = ${worker};${workerLoaderOf(file)}`);
  }
}

/**
 * Wraps a chunk as an object method. The method returns a copy of the exports, because esbuild emits getters that a
 * simulation would call on every event. This is safe because no module reassigns its exports.
 */
async function asMethod(name, text, { target, charset, minify }) {
  const { code } = await transform(text, {
    format: 'cjs',
    supported: { 'dynamic-import': false },
    target,
    charset,
    minify,
  });
  return `'./${name}'(module, require) {${code}return { __esModule: true, ...module.exports }; }`;
}
