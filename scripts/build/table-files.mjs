// Reads the inputs of the generated tables, and writes the tables with a stamp of those inputs. Paths are relative to the
// project's root. This file must not import a package, because a fresh clone has none.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '../shell.mjs';

const CACHE = '.cache/tables';
/** The lock file stands for the bundled packages. */
const TOOLS = [
  'package-lock.json',
  ...['tables', 'table-files', 'table-source', 'chapters', 'remedy-tables'].map((name) => `scripts/build/${name}.mjs`),
];
/** A cache has this many results, so that a reverted edit or a change of branch compiles nothing. */
const MAX_CACHED = 4;

/** The stages share most inputs. Each file is read once, so a stamp describes the contents that were compiled. */
const contents = new Map();

export function readInput(path) {
  if (!contents.has(path)) contents.set(path, readIfPresent(path));
  return contents.get(path);
}

export function filesIn(folder) {
  return readdirSync(join(root, folder), { recursive: true })
    .map((name) => `${folder}/${String(name).replaceAll('\\', '/')}`)
    .filter((path) => /\.(yaml|md)$/.test(path))
    .sort();
}

/** Hashes a text, and the names and contents of files. */
export function hashOf(paths, text = '') {
  const hash = createHash('sha256').update(text);
  for (const path of paths) hash.update(`\0${path}\0`).update(readInput(path) ?? '');
  return hash.digest('hex');
}

export function isCurrent(stage, data) {
  const stamp = readJson(`${CACHE}/${stage}.stamp.json`);
  return stamp !== undefined && stamp.hash === hashOf([...TOOLS, ...data, ...stamp.files]);
}

export function writeTables(stage, data, { tables, sources }) {
  for (const [path, table] of Object.entries(tables)) writeIfChanged(path, `${JSON.stringify(table, null, 1)}\n`);
  // The stamp covers the tables too, so a deleted or overwritten table is written again.
  const files = [...sources, ...Object.keys(tables)];
  const stamp = { hash: hashOf([...TOOLS, ...data, ...files]), files };
  writeIfChanged(`${CACHE}/${stage}.stamp.json`, JSON.stringify(stamp));
}

/** Returns the result of `compute`, which runs only if the cache `name` has none for this key. */
export function cached(name, key, compute) {
  const path = `${CACHE}/${name}.json`;
  const entries = readJson(path) ?? [];
  const fullKey = hashOf(TOOLS, key);
  const entry = entries.find((each) => each.key === fullKey) ?? { key: fullKey, value: compute() };
  writeIfChanged(path, JSON.stringify([entry, ...entries.filter((each) => each !== entry)].slice(0, MAX_CACHED)));
  return entry.value;
}

export function readJson(path) {
  const bytes = readIfPresent(path);
  return bytes === undefined ? undefined : JSON.parse(bytes.toString());
}

function readIfPresent(path) {
  try {
    return readFileSync(join(root, path));
  } catch (error) {
    if (error.code === 'ENOENT') return undefined;
    throw error;
  }
}

/** An unchanged file keeps its time, for the watchers. The rename hides a partial file from a concurrent script. */
function writeIfChanged(path, text) {
  if (readIfPresent(path)?.toString() === text) return;
  const target = join(root, path);
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(`${target}.${process.pid}`, text);
  renameSync(`${target}.${process.pid}`, target);
  contents.delete(path);
}
