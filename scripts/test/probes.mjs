// A probe wraps a function in a bundle, and logs whether a call in the browser returned or threw.
// Probes exist only while FAULTLINE_PROBES names a folder, which has the functions and the log.
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheDir, root } from '../shell.mjs';

const PREFIX = 'probe\t';
const activeFolder = process.env.FAULTLINE_PROBES;

/** Stores the functions to probe. Returns the environment for the build and the tests, and a reader of the log. */
export function createProbes(functions) {
  const folder = join(cacheDir, 'probes');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'functions.json'), JSON.stringify(functions));
  writeFileSync(join(folder, 'calls.log'), '');
  const readCalls = () =>
    readFileSync(join(folder, 'calls.log'), 'utf8')
      .split('\n')
      .map((line) => line.split('\t'))
      .map(([, id, error]) => ({ id, error }));
  return { env: { FAULTLINE_PROBES: folder }, readCalls };
}

/** @returns {import('esbuild').Plugin[]} */
export function probePlugins() {
  if (!activeFolder) return [];
  const functions = JSON.parse(readFileSync(join(activeFolder, 'functions.json'), 'utf8'));
  const load = ({ path }) => {
    const own = functions.filter((each) => join(root, each.path) === path);
    return own.length === 0 ? undefined : { contents: withProbes(readFileSync(path, 'utf8'), own), loader: 'ts' };
  };
  return [{ name: 'probes', setup: (build) => build.onLoad({ filter: /\.ts$/ }, load) }];
}

/** @param {import('playwright-core').Browser} browser */
export function recordProbes(browser) {
  if (!activeFolder) return;
  const record = (message) => {
    if (message.text().startsWith(PREFIX)) appendFileSync(join(activeFolder, 'calls.log'), `${message.text()}\n`);
  };
  browser.on('context', (context) => context.on('console', record));
}

function withProbes(source, functions) {
  const insertions = functions.flatMap(({ id, start, end, isBlock }) => {
    const label = JSON.stringify(PREFIX + id);
    const onThrow = `$threw = true; console.debug(${label} + '\\t' + $error); throw $error;`;
    const onFirstReturn = `if (!$threw && !globalThis[${label}]) console.debug(globalThis[${label}] = ${label});`;
    return [
      { offset: start, text: `{ let $threw; try { ${isBlock ? '' : 'return '}` },
      { offset: end, text: `} catch ($error) { ${onThrow} } finally { ${onFirstReturn} } }` },
    ];
  });
  // Inserting from the end keeps the earlier offsets valid.
  return insertions
    .toSorted((a, b) => b.offset - a.offset)
    .reduce((code, { offset, text }) => code.slice(0, offset) + text + code.slice(offset), source);
}
