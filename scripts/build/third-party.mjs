// Writes dist/third-party-notices.txt with the licence texts of the bundled packages and sample logs, as those licences
// require.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../shell.mjs';

/** @param {import('esbuild').Metafile[]} metafiles the metafiles of all shipped bundles */
export function writeThirdPartyNotices(metafiles) {
  const folders = new Set();
  for (const { outputs } of metafiles) {
    for (const { inputs } of Object.values(outputs)) {
      for (const [path, { bytesInOutput }] of Object.entries(inputs)) {
        const folder = /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path.replaceAll('\\', '/'))?.[0];
        if (folder && bytesInOutput > 0) folders.add(folder);
      }
    }
  }
  const notices = [...folders].map((folder) => notice(join(root, folder))).sort((a, b) => (a.title < b.title ? -1 : 1));
  const text = notices.map(({ title, licence }) => `${title}\n${'-'.repeat(title.length)}\n${licence}\n`).join('\n');
  writeFileSync(
    join(root, 'dist', 'third-party-notices.txt'),
    `Faultline contains code of these packages.\n\n${text}\n${logNotices()}`,
  );
}

/** Returns the concatenated READMEs of the folders in media/traces. */
function logNotices() {
  const traces = join(root, 'media', 'traces');
  return readdirSync(traces)
    .sort()
    .map((origin) => readFileSync(join(traces, origin, 'README.md'), 'utf8'))
    .join('\n');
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
  if (licence !== undefined) return licence;
  // The packages of FAST are published without their repository's licence file, which is Microsoft's MIT licence.
  if (name.startsWith('@microsoft/fast-'))
    return readFileSync(join(root, 'LICENSE'), 'utf8').replace(/^Copyright.*/m, 'Copyright (c) Microsoft Corporation.');
  throw new Error(`${name} has no licence text. Add it in scripts/build/third-party.mjs.`);
}
