/** Restricts the file access of a deck to what its publication allows. Hosts pass notes files to `notesIn`. */
import { privateCopies } from '../../notes/remarks/private-copies';
import { isNotesFile } from '../../notes/user/notes-name';
import type { Draft } from '../../scenario/edit/draft';
import { bundledIdOf } from '../../scenario/parse/base-path';
import { MOVED_FILE } from '../../scenario/parse/extend';
import { parseScenario } from '../../scenario/parse/parse';
import { isPageOrDataFile } from '../runs/deck-files';
import { OmittedFileError, PageError } from '../page-error';
import type { Environment, FolderFile, Workspace } from '../environment';
import { withPrivateMarks } from './publication';
import type { Publication } from './publication';

/** Hidden files and earlier exports are not part of a recording. */
const NOT_A_LOG = /(?:^|\/)\.|\.html?$/i;

/** `keyOf` converts an address of the environment to one of the publication. */
export function publishedEnvironment<Full extends Environment>(
  full: Full,
  publication: Publication,
  keyOf: (address: string) => Promise<string>,
): Full {
  const restricted: Pick<Environment, 'list' | 'readText' | 'readBytes' | 'loadRun' | 'workspace' | 'privateRemarks'> =
    {
      async list(folder) {
        const content = await full.list(folder);
        if (content === undefined) return undefined;
        const files: FolderFile[] = [];
        for (const file of content.files) if (await isListed(file)) files.push(file);
        return { ...content, files };
      },
      readText: (address) => read(address, () => full.readText(address)),
      readBytes: (address, maxBytes) => read(address, () => full.readBytes(address, maxBytes)),
      async loadRun(address, mode) {
        const folder = await full.list(address);
        if (folder !== undefined) {
          await checkLogs(folder.files);
          return full.loadRun(address, mode);
        }
        const key = await checkedKey(address);
        const loaded = await full.loadRun(address, mode);
        const { paths, guesses } = dependenciesOf(loaded.draft);
        const dependencies = paths.map((path) => keyOf(full.linked(path, address)));
        const reason = await publication.checkDependencies(key, await Promise.all(dependencies));
        if (reason !== undefined) throw new OmittedFileError(reason);
        const authors = loaded.notes.flatMap(({ author, isInNotesFile }) => (author && !isInNotesFile ? author : []));
        publication.include(key, authors);
        for (const guess of guesses) publication.recordGuess(key, guess);
        return { ...loaded, notes: await withPrivateMarks(publication, key, loaded.notes) };
      },
      async privateRemarks(remarks) {
        const { annotations = [] } = (await full.workspace?.()) ?? {};
        const isAllowed = await Promise.all(annotations.map(({ notesFile }) => publication.allows(notesFile)));
        const privateNotes = annotations.flatMap(({ notes }, k) => (isAllowed[k] ? [] : notes));
        const sharedNotes = annotations.flatMap(({ notes }, k) => (isAllowed[k] ? notes : []));
        return privateCopies(remarks, privateNotes, sharedNotes);
      },
      async workspace() {
        const workspace = await full.workspace?.();
        return workspace && publishedWorkspace(workspace, publication);
      },
    };
  return { ...full, ...restricted };

  async function isListed({ address, path, notesFile }: FolderFile): Promise<boolean> {
    if (!isPageOrDataFile(path) && !isNotesFile(path)) return false;
    if (notesFile !== undefined && (await publication.check(notesFile)) !== undefined) return false;
    return (await publication.check(await keyOf(address))) === undefined;
  }

  async function read<T>(address: string, readFile: () => Promise<T>): Promise<T> {
    const key = await checkedKey(address);
    const content = await readFile();
    if (content !== undefined) publication.include(key);
    return content;
  }

  /** A missing file passes, so that its reader reports the broken link. */
  async function checkedKey(address: string): Promise<string> {
    const key = await keyOf(address);
    if ((await publication.allows(key)) || !(await full.exists(address))) return key;
    throw new OmittedFileError((await publication.check(key))!);
  }

  /** A folder of logs is one run, which would be wrong without one of its files. */
  async function checkLogs(files: readonly FolderFile[]): Promise<void> {
    for (const { address, path, notesFile } of files) {
      if (notesFile !== undefined || isNotesFile(path) || NOT_A_LOG.test(path)) continue;
      const key = await keyOf(address);
      const reason = await publication.check(key);
      if (reason !== undefined)
        throw new PageError(
          `the logs are one run, but ${path} is not included, because ${reason}`,
          'one of its logs is not included',
        );
      if (isPageOrDataFile(path)) publication.include(key);
    }
  }
}

async function publishedWorkspace(full: Workspace, publication: Publication): Promise<Workspace> {
  const allowedScenarios = await Promise.all(full.scenarios.map(({ key }) => publication.allows(key)));
  const allowedNotes = await Promise.all(full.annotations.map(({ notesFile }) => publication.allows(notesFile)));
  return {
    ...full,
    scenarios: full.scenarios.filter((_, k) => allowedScenarios[k]),
    annotations: full.annotations.filter((_, k) => allowedNotes[k]),
    allows: publication.allows,
    async recordOmissions(select) {
      const selected = new Set(select(full));
      for (const { key } of full.scenarios) if (selected.has(key)) await publication.check(key);
      for (const { notesFile, runs } of full.annotations)
        if (runs.some((run) => selected.has(run))) await publication.check(notesFile);
    },
  };
}

/** Returns the paths of a scenario's bases, protocol and puzzle answer, from the scenario's folder, and its moved bases. */
function dependenciesOf(draft: Draft | undefined): { paths: string[]; guesses: string[] } {
  if (draft?.files === undefined) return { paths: [], guesses: [] };
  const { files } = draft;
  const paths = new Set(draft.scenario.world.model.sources?.entries);
  const read = (path: string): string | undefined => {
    const text = files.read(path);
    if (text !== undefined) paths.add(path);
    return text;
  };
  const { at, pathsNamed, notesEvidence } = files;
  const { problems } = parseScenario(draft.text, draft.models, { at, read, pathsNamed, notesEvidence });
  const root = '../'.repeat(files.at.split('/').length - 1);
  return {
    paths: [...paths].filter((path) => bundledIdOf(path) === undefined).map((path) => root + path),
    guesses: problems.filter(({ code }) => code === MOVED_FILE).map(({ message }) => message),
  };
}
