// Runs the benchmarks in test/bench and prints one table. Each file exports `bench()`, which resolves to figures: {
// name, value, unit, note? }. They run sequentially, each in its own process, so that none warms up another.
//   npm run bench [-- name …]      only the files whose name contains one of the arguments
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { marker } from './bench-one.mjs';
import { ensureDependencies } from './ensure-dependencies.mjs';
import { fail, root, say } from './shell.mjs';

const filters = process.argv.slice(2);

ensureDependencies();
const folder = join(root, 'test', 'bench');
const files = existsSync(folder)
  ? readdirSync(folder)
      .filter((name) => name.endsWith('.bench.ts'))
      .sort()
  : [];
const selected = files.filter((name) => filters.length === 0 || filters.some((filter) => name.includes(filter)));
if (selected.length === 0) fail('No such benchmark.');

const { packageVsix, vsixIsCurrent } = await import('./package.mjs');
if (!vsixIsCurrent() || !existsSync(join(root, 'dist', 'test'))) {
  if (!(await packageVsix({ tests: true }))) fail('The build failed; see above.');
}
const esbuild = await import('esbuild');
const figures = [];
let failed = false;
for (const file of selected) {
  say(`${file} …`);
  const results = runInOwnProcess(await bundle(join(folder, file)));
  if (results) figures.push(...results);
  else failed = true;
}
say(`\nNode ${process.versions.node}, ${cpus().length} × ${cpus()[0]?.model ?? 'unknown processor'}`);
printTable(figures);
if (failed) process.exitCode = 1;

// Keeps scripts/ out of the bundle, because those modules locate the project root from their own URL.
function externalScripts() {
  return {
    name: 'external-scripts',
    setup(build) {
      build.onResolve({ filter: /\/scripts\/[\w/-]+\.mjs$/ }, ({ path, resolveDir }) => ({
        path: pathToFileURL(join(resolveDir, path)).href,
        external: true,
      }));
    },
  };
}

async function bundle(source) {
  // Same depth below the root as the sources, so that paths relative to import.meta.url still resolve.
  const outdir = join(root, 'dist', 'bench');
  mkdirSync(outdir, { recursive: true });
  const result = await esbuild.build({
    absWorkingDir: root,
    entryPoints: [source],
    outdir,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    packages: 'external',
    metafile: true,
    logLevel: 'warning',
    plugins: [externalScripts()],
  });
  return join(root, Object.keys(result.metafile.outputs)[0]);
}

function runInOwnProcess(module) {
  const result = spawnSync(process.execPath, ['--expose-gc', join(root, 'scripts', 'bench-one.mjs'), module], {
    cwd: root,
    encoding: 'utf8',
    maxBuffer: 64 * 1024 * 1024,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const lines = result.stdout.split('\n').filter((line) => line.trim() !== '');
  const figuresLine = lines.find((line) => line.startsWith(marker));
  lines.filter((line) => line !== figuresLine).forEach(say);
  return result.status === 0 && figuresLine ? JSON.parse(figuresLine.slice(marker.length)) : undefined;
}

function printTable(rows) {
  const cells = [
    ['figure', 'value', 'unit', 'note'],
    ...rows.map(({ name, value, unit, note = '' }) => [name, formatValue(value), unit, note]),
  ];
  const widths = cells[0].map((_, column) => Math.max(...cells.map((row) => row[column].length)));
  for (const row of cells) {
    say(
      row
        .map((cell, column) => (column === 1 ? cell.padStart(widths[column]) : cell.padEnd(widths[column])))
        .join('  ')
        .trimEnd(),
    );
  }
}

function formatValue(value) {
  return Number.isInteger(value) ? value.toLocaleString('en') : String(Number(value.toPrecision(4)));
}
