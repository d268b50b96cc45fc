// Writes dist/third-party-notices.txt with the licence texts of the bundled packages, as those licences require,
// and embeds those of the player in its script.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../shell.mjs';

const PLAYER_SCRIPT = 'dist/player.js';
/** The bundles that an exported page embeds. */
const PLAYER_BUNDLES = [PLAYER_SCRIPT, 'dist/player.css', 'dist/player-worker.js'];

/** @param {import('esbuild').Metafile[]} metafiles the metafiles of all shipped bundles */
export function writeThirdPartyNotices(metafiles) {
  const text = noticesOf(metafiles.flatMap(({ outputs }) => Object.values(outputs)));
  writeFileSync(join(root, 'dist', 'third-party-notices.txt'), `Faultline contains code of these packages.\n\n${text}`);
}

/**
 * Returns an esbuild plugin that starts player.js with a comment: the licences of all the code in an exported page. If
 * the worker has a separate build, that build must run first, with the same plugin object.
 */
export function playerNotices() {
  const embedded = new Map();
  const onEnd = ({ outputs }) => {
    const paths = new Set(PLAYER_BUNDLES.filter((path) => path in outputs));
    for (const path of paths) {
      embedded.set(path, outputs[path]);
      for (const { kind, external, path: chunk } of outputs[path].imports)
        if (kind === 'import-statement' && !external) paths.add(chunk);
    }
    if (!paths.has(PLAYER_SCRIPT)) return;
    const own = readFileSync(join(root, 'LICENSE'), 'utf8');
    const text = `Faultline\n---------\n${own}\n${noticesOf([...embedded.values()])}`;
    if (/\*\/|<\/script|<!--/i.test(text)) throw new Error('A licence text would end the comment in player.js.');
    const script = join(root, PLAYER_SCRIPT);
    // HTML normalizes line endings, so a carriage return would invalidate the script's hash in the page's policy.
    const comment = `/*! The licences of the code in this page.\n\n${text.replace(/\r\n?/g, '\n')}*/\n`;
    writeFileSync(script, comment + readFileSync(script, 'utf8'));
  };
  return {
    name: 'player-notices',
    setup: (build) => build.onEnd(({ metafile }) => metafile && onEnd(metafile)),
  };
}

/** Returns the licences of the packages that have code in these outputs of a metafile. */
function noticesOf(outputs) {
  const folders = new Set();
  for (const { inputs } of outputs) {
    for (const [path, { bytesInOutput }] of Object.entries(inputs)) {
      const folder = /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path.replaceAll('\\', '/'))?.[0];
      if (folder && bytesInOutput > 0) folders.add(folder);
    }
  }
  const notices = [...folders].map((folder) => notice(join(root, folder))).sort((a, b) => (a.title < b.title ? -1 : 1));
  return notices.map(({ title, licence }) => `${title}\n${'-'.repeat(title.length)}\n${licence}\n`).join('\n');
}

function notice(folder) {
  const { name, version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  return { title: `${name} ${version}`, licence: licenceOf(name, folder).trim() };
}

/** Throws if a package has no licence text, because its name alone does not meet the terms. */
function licenceOf(name, folder) {
  const read = (pattern) => {
    const file = readdirSync(folder).find((entry) => pattern.test(entry));
    return file && readFileSync(join(folder, file), 'utf8');
  };
  const inReadme = /^#+ Licen[cs]e\s+([^]*?Permission is hereby granted[^]*?)(?=^#|(?![^]))/im;
  const licence = read(/^licen[cs]e/i) ?? inReadme.exec(read(/^readme/i) ?? '')?.[1];
  // A package lists the licences of the code that it has copied in a separate file.
  if (licence !== undefined) return `${licence}\n${read(/^third_party_notices$/i) ?? ''}`;
  // The packages of FAST are published without their repository's licence file, which is Microsoft's MIT licence.
  if (name.startsWith('@microsoft/fast-'))
    return readFileSync(join(root, 'LICENSE'), 'utf8').replace(/^Copyright.*/m, 'Copyright (c) Microsoft Corporation.');
  throw new Error(`${name} has no licence text. Add it in scripts/build/third-party.mjs.`);
}
