/** File access for `faultline export`. An address is a file path. */
import { webcrypto } from 'node:crypto';
import { existsSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { runToEnd } from '../../base/job';
import { NOT_UTF8, decodeFile } from '../../formats/io/normalize';
import { MODELS } from '../../models/registry';
import { pinNotes } from '../../notes/user/pins';
import { runName } from '../../notes/user/run-name';
import type { DocumentHost } from '../../player/html/document';
import { PageError } from '../../workspace/page-error';
import type { Environment, LoadedRun } from '../../workspace/environment';
import { publishedEnvironment } from '../../workspace/publish/published-environment';
import { bundledNameOf } from '../../workspace/runs/original-name';
import { pinReaderNotes } from '../../workspace/runs/reader-notes';
import { openDraft } from '../../scenario/edit/draft';
import type { Draft } from '../../scenario/edit/draft';
import { whatIfText } from '../../scenario/edit/what-if';
import { runScenario } from '../../scenario/run/run';
import type { Args } from '../args';
import { bundledPath, gallery, isBundledSample } from '../inputs/bundled';
import { fileErrorCause } from '../../base/files/error-cause';
import { isFileError } from '../files/file-error';
import type { Io } from '../output/io';
import { quotedByOptions } from '../output/quoting';
import type { WorkspaceNotes } from '../files/notes-files';
import { joinPath } from '../files/paths';
import { readBytesSync, readUtf8Sync, recordInput } from '../files/read-files';
import { readRun } from '../inputs/read-run';
import { SCENARIO_OPTIONS, draftWithOverrides } from '../inputs/read-scenarios';

const BUNDLED = 'faultline:/';

/** The root of the project is the working directory or, for a file that is not found there, the folder of the input. */
export function playerEnvironment(args: Args, notes: WorkspaceNotes): Environment & DocumentHost {
  const roots = ['.', isFolder(args.files[0]!) ? args.files[0]! : dirname(args.files[0]!)];
  const full: Environment & DocumentHost = {
    gallery: gallery(),
    quoted: quotedByOptions(args),
    bundled: bundledPath,
    linked(path, from) {
      if (path.startsWith(BUNDLED)) return bundledPath(`media/${path.slice(BUNDLED.length)}`);
      // A leading slash is the root of the project, as in the editor.
      if (!path.startsWith('/')) return joinPath(dirname(from), path);
      return joinPath(roots.find((root) => existsSync(join(root, path))) ?? '.', path);
    },
    isOutside: (path, document) =>
      [dirname(document), bundledPath('media')].every(
        (folder) => !realpathSync.native(path).startsWith(join(realpathSync.native(folder), sep)),
      ),
    nameOf: (path) => basename(resolve(path)),
    list: async (path) => (isFolder(path) ? notes.contentOf(path) : undefined),
    exists: async (path) => existsSync(path),
    async readText(path) {
      const { text, isLossy } = decodeFile(readBytes(path));
      if (isLossy) throw new PageError(`${basename(path)} ${NOT_UTF8}`);
      return text;
    },
    async readBytes(path, maxBytes) {
      // An image that is too large to embed is still an input.
      recordInput(path);
      return existsSync(path) && statSync(path).size > maxBytes ? undefined : readBytes(path);
    },
    loadRun: (path, mode) => loadRun(path, args, mode === undefined ? notes : undefined),
    notesOf: notes.notesOf,
    workspace: async () => (SCENARIO_OPTIONS.some(({ name }) => args.has(name)) ? undefined : notes.workspace()),
    // The option declares all Markdown files to be study notes.
    studyPathOf: args.has('illustrate') ? async (path) => studyPath(path) : undefined,
    complete: async (job) => runToEnd(job),
    readBuilt: async (name) => readUtf8Sync(join(__dirname, name)),
    sha256: (bytes) => webcrypto.subtle.digest('SHA-256', new Uint8Array(bytes)),
    gzip: promisify(gzip),
  };
  return publishedEnvironment(full, notes.publication, notes.keyOf);
}

/** Returns the path with the name of the working directory, which may name the chapter. */
function studyPath(path: string): string {
  return relative('..', path).replaceAll(sep, '/');
}

export function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

function readBytes(path: string): Uint8Array {
  try {
    return readBytesSync(path);
  } catch (error) {
    throw isFileError(error) ? new PageError(`cannot read ${basename(path)}: ${fileErrorCause(error)}`) : error;
  }
}

async function loadRun(path: string, args: Args, notes: WorkspaceNotes | undefined): Promise<LoadedRun> {
  const bundled = gallery().scenarios.find((each) => bundledPath(each.path) === path);
  // By its id, a bundled scenario may extend the other bundled ones.
  const name = bundled === undefined || existsSync(bundled.id) ? path : bundled.id;
  const diagnostics: string[] = [];
  const io: Io = { out: async () => {}, err: (line) => diagnostics.push(line.trimEnd()) };
  const run = await readRun({ ...args, files: [name] }, io);
  const draft = run?.source && draftWithOverrides(run.source, io);
  if (run === undefined || (run.source !== undefined && draft === undefined)) {
    const error = diagnostics.find((line) => line.includes(': error: ')) ?? `cannot read ${path}`;
    const message = error.replace(/^faultline: error: |(?<=: )error: /, '');
    throw new PageError(message, withoutFolders(message, path));
  }
  const { trace, source, notes: missing, problems } = run;
  if (draft !== undefined && source!.overrides.length > 0)
    return whatIfRun(draft, bundledNameOf(gallery(), basename(path)) ?? runName(basename(path)));
  const inline = draft === undefined ? [] : pinNotes(draft.scenario, trace).notes;
  const all = [...inline, ...pinReaderNotes((await notes?.notesOf(path)) ?? [], trace, inline)];
  if (draft !== undefined) return { trace, draft, notes: all };
  // Without `--trace` or `--follow`, the user has named the whole file.
  const includesDiagram = args.has('trace') || args.has('follow') ? undefined : (): boolean => true;
  return { trace, missing, problems, notes: all, includesDiagram, isSample: isBundledSample(path) };
}

/** An export must not reveal the folders of its author. */
function withoutFolders(message: string, path: string): string {
  return message.replaceAll(path, () => basename(path)).replace(/^.*[\\/](?=[^\\/]+:\d+:\d+: )/, '');
}

/** Returns a changed run without the title and the notes, which describe the original. */
function whatIfRun(changed: Draft, name: string): LoadedRun {
  const opened = openDraft(whatIfText(changed, name), MODELS, changed.files);
  if (!opened.ok) throw new PageError(opened.message);
  return { trace: runScenario(opened.draft.scenario).trace, draft: opened.draft, notes: [], isWhatIf: true };
}
