// Writes dist/lessons: the pictures for paper and the experiments of each bundled lesson, which an export would otherwise
// compute (src/player/results). Only a package has them, so a development build never waits for them.
//
// The key of each result covers its data. A result is therefore reused until the code of its kind changes, and an edit
// of a scenario repeats only the work for that scenario.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, say } from '../shell.mjs';
import { filesIn, hashOf, isCurrent, readInput, readJson, writeTables } from './table-files.mjs';
import { bundleSource } from './table-source.mjs';

const STAGE = 'lessons';
const TABLE = '.cache/tables/lessons.json';
const FOLDER = join(root, 'dist', 'lessons');
const GALLERY = 'dist/gallery.json';

const COMPILER = "export { computeLessonResults, prebuiltLessons } from './src/player/prebuilt-lessons';";
/** Every computation that is passed to a cache of a kind must be in this module or in its imports. */
const CODE_OF_KIND = {
  pictures: "export * from './src/player/html/printed-run';",
  experiments: "export * from './src/player/run/scenario-experiments';",
};

/** Each build calls this first, because its code may compute other results. */
export function removeLessonResults() {
  rmSync(FOLDER, { recursive: true, force: true });
}

/** Needs dist/gallery.json. */
export async function writeLessonResults() {
  const data = ['scripts/build/lessons.mjs', GALLERY, ...filesIn('media/scenarios')];
  if (!isCurrent(STAGE, data)) writeTables(STAGE, data, await compile(data));
  mkdirSync(FOLDER, { recursive: true });
  for (const [id, results] of Object.entries(readJson(TABLE).lessons))
    writeFileSync(join(FOLDER, `${id}.json`), JSON.stringify(results));
}

async function compile(data) {
  const [{ sources, load }, codes] = await Promise.all([bundleSource(COMPILER), hashesOfCode()]);
  // This reads the inputs now, so an edit during the long computation invalidates the stamp.
  hashOf([...data, ...sources]);
  const { prebuiltLessons, computeLessonResults } = await load();
  const gallery = readJson(GALLERY);
  const previous = readJson(TABLE);
  const unchanged = Object.keys(codes).filter((kind) => previous?.codes[kind] === codes[kind]);
  const changed = Object.keys(codes).filter((kind) => !unchanged.includes(kind));
  if (changed.length > 0) say(`Computing the ${changed.join(' and the ')} of the lessons …`);
  const read = (path) => readInput(path)?.toString();
  const lessons = {};
  for (const { id, path } of prebuiltLessons(gallery)) {
    const known = Object.fromEntries(unchanged.map((kind) => [kind, previous.lessons[id]?.[kind]]));
    lessons[id] = await computeLessonResults(path, gallery, read, known);
    checkStorable(lessons[id], id);
  }
  return { sources, tables: { [TABLE]: { codes, lessons } } };
}

async function hashesOfCode() {
  const hashOfKind = async ([kind, entry]) => [kind, hashOf([], (await bundleSource(entry)).code)];
  return Object.fromEntries(await Promise.all(Object.entries(CODE_OF_KIND).map(hashOfKind)));
}

/** Throws for a value that JSON would change, such as Infinity or a Map. `location` is its path, for the message. */
function checkStorable(value, location) {
  if (value === null || ['undefined', 'string', 'boolean'].includes(typeof value) || Number.isFinite(value)) return;
  const isPlain = Array.isArray(value)
    ? !value.includes(undefined)
    : [Object.prototype, null].includes(Object.getPrototypeOf(value));
  if (!isPlain) throw new Error(`JSON cannot store the result ${location}.`);
  for (const [key, each] of Object.entries(value)) checkStorable(each, `${location}.${key}`);
}
