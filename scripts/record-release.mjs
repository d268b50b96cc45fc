// Adds the id and the expectations of each bundled scenario to the list that later releases must satisfy.
// Usage: node scripts/record-release.mjs [FOLDER], where FOLDER has the scenarios of a release.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse, stringify } from 'yaml';
import { root, say } from './shell.mjs';

const LIST = join(root, 'test/fixtures/released-expectations.txt');
const EXTENSION = '.scenario.yaml';

const folder = process.argv[2] ?? join(root, 'media/scenarios');
const scenarios = new Map(
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith(EXTENSION))
    .map((path) => [basename(path, EXTENSION), parse(readFileSync(join(folder, path), 'utf8'))]),
);

/** @param {string} id @returns {unknown[]} */
function expectationsOf(id) {
  const { expect, extend, also } = scenarios.get(id);
  const inherited = extend === undefined ? [] : expectationsOf(basename(extend, EXTENSION));
  return [...(expect ?? inherited), ...(also?.expect ?? [])];
}

/** @param {string} id @returns {string} */
function lineOf(id) {
  const list = stringify(expectationsOf(id), { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 });
  return `${id} ${list.trim()}`;
}

const recorded = readFileSync(LIST, 'utf8').match(/.+/g) ?? [];
const lines = new Set([...recorded, ...[...scenarios.keys()].map(lineOf)]);
writeFileSync(LIST, `${[...lines].sort().join('\n')}\n`);
say(`Added ${lines.size - recorded.length} lines for ${scenarios.size} scenarios.`);
