/** File access for `faultline export`. An address is a file path. */
import { webcrypto } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { runToEnd } from '../base/job';
import { decodeFileText } from '../formats/io/normalize';
import { MODELS } from '../models/registry';
import { pinNotes, pinSideNote } from '../notes/own/pins';
import { runName } from '../notes/own/run-name';
import { parseSideFile } from '../notes/own/side-file';
import type { SideNote } from '../notes/own/side-file';
import { areNotesOf, areNotesOfOriginal } from '../notes/own/side-owner';
import type { DocumentHost } from '../player/document';
import { PageError } from '../player/embed-run';
import type { Environment, LoadedRun } from '../player/environment';
import { openDraft } from '../scenario/edit/draft';
import { bundledPath, gallery } from './bundled';
import { fileErrorCause, isFileError } from './file-error';
import { scenarioFileAccess } from './files-around';
import { findInput } from './input';
import { readRun } from './read-run';

const BUNDLED = 'faultline:/';

export function playerEnvironment(): Environment & DocumentHost {
  return {
    gallery: gallery(),
    bundled: bundledPath,
    linked(path, from) {
      if (path.startsWith(BUNDLED)) return bundledPath(`media/${path.slice(BUNDLED.length)}`);
      // A leading slash is the root of the project, as in the editor.
      return path.startsWith('/') ? join('.', path) : join(dirname(from), path);
    },
    nameOf: (path) => basename(resolve(path)),
    list: async (path) =>
      isFolder(path)
        ? readdirSync(path).flatMap((name) => (isFolder(join(path, name)) ? [] : [join(path, name)]))
        : undefined,
    readText: async (path) => decodeFileText(readBytes(path)),
    readBytes: async (path) => readBytes(path),
    loadRun,
    complete: async (job) => runToEnd(job),
    readBuilt: async (name) => readFileSync(join(__dirname, name), 'utf8'),
    sha256: (bytes) => webcrypto.subtle.digest('SHA-256', bytes),
  };
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

function readBytes(path: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch (error) {
    throw isFileError(error) ? new PageError(`cannot read ${basename(path)}: ${fileErrorCause(error)}`) : error;
  }
}

async function loadRun(path: string): Promise<LoadedRun> {
  const bundled = gallery().scenarios.find((each) => bundledPath(each.path) === path);
  // By its id, a bundled scenario may extend the other bundled ones.
  const name = bundled === undefined || existsSync(bundled.id) ? path : bundled.id;
  const diagnostics: string[] = [];
  const run = await readRun(
    { files: [name], has: () => false, value: () => undefined, values: () => [] },
    { out: async () => {}, err: (line) => diagnostics.push(line.trimEnd()) },
  );
  if (run === undefined) {
    const error = diagnostics.find((line) => line.includes(': error: ')) ?? `cannot read ${path}`;
    throw new PageError(error.replace(/^faultline: error: |(?<=: )error: /, ''));
  }
  const { trace, scenario, notes: missing } = run;
  const link = bundled === undefined ? basename(path) : bundled.path.replace('media/', BUNDLED);
  const own = sideNotesOf(bundled === undefined ? path : basename(path), link).map((note) => pinSideNote(note, trace));
  const input = findInput(name);
  if (scenario === undefined || !('path' in input)) return { trace, missing, notes: own };
  const opened = openDraft(decodeFileText(readBytes(input.path)), MODELS, scenarioFileAccess(input));
  if (!opened.ok) throw new PageError(opened.message);
  return { trace, draft: opened.draft, notes: [...pinNotes(scenario, trace).notes, ...own] };
}

/** Returns the notes in the file beside a run, by the rules of the editor. `link` names the run in that file's title. */
function sideNotesOf(path: string, link: string): readonly SideNote[] {
  const [name, stem] = [basename(path), join(dirname(path), runName(basename(path)))];
  const isDefaultOwner = name.endsWith('.scenario.yaml') || !existsSync(`${stem}.scenario.yaml`);
  for (const file of [`${stem}.notes.md`, `${path}.notes.md`].filter((each) => existsSync(each))) {
    const text = decodeFileText(readBytes(file));
    if ((areNotesOf(text, link) ?? isDefaultOwner) || areNotesOfOriginal(text, name)) return parseSideFile(text).notes;
  }
  return [];
}
