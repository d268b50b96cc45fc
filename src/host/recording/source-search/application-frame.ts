/** Lets the workspace decide which recorded frame is the application's: the first that matches a file. */
import { workspace } from 'vscode';
import type { Uri } from 'vscode';
import { firstOutsideLibraries } from '../../../trace/source-location';
import type { RecordedFrames, RecordedLocation } from '../../../trace/source-location';
import { isLibraryFrame } from '../../../trace/stacks/libraries';
import { nameOf } from '../../files';
import { canMatch, exactFile, matchInProjects, matchingFiles, ownExactFile, segmentsOf } from './match-file';
import type { FileMatch } from './match-file';

export interface LocatedFiles {
  readonly location: RecordedLocation;
  /** The files that fit equally well. If none matches, these are the other files of that name. */
  readonly files: readonly Uri[];
  readonly isMatch: boolean;
}

export interface ApplicationFrame extends LocatedFiles {
  /** The file of `location`, if exactly one matches. No other file may be opened or marked without the user's choice. */
  readonly uri: Uri | undefined;
  /** The files that match any frame. */
  readonly stackFiles: readonly Uri[];
}

interface MatchedFrame {
  readonly location: RecordedLocation;
  readonly matches: readonly FileMatch[];
}

const EXCLUDED = '**/{node_modules,site-packages,.git}/**';
const MAX_FILES = 10_000;
/** VS Code passes the names to ripgrep on its command line, whose length is limited. */
const NAMES_PER_SEARCH = 300;

/** Returns the first frame that matches a file, or else the first outside the libraries, if there is one. */
export async function applicationFrame(recorded: RecordedFrames): Promise<ApplicationFrame | undefined> {
  const { frames } = recorded;
  const exact = await Promise.all(frames.map(ownExactFile));
  // A program that ran in this workspace has all its files at their recorded paths, so it needs no search.
  const ranHere = exact.some((uri) => uri !== undefined);
  const found = ranHere ? [] : await filesNamed(frames.filter(canMatch).map(fileNameOf));
  const namesakesOf = (frame: RecordedLocation): Uri[] =>
    canMatch(frame) ? found.filter((uri) => nameOf(uri) === fileNameOf(frame)) : [];
  const matched = await Promise.all(
    frames.map(async (location, n): Promise<MatchedFrame> => {
      const uri = exact[n];
      const matches = uri
        ? [{ uri, length: Infinity }]
        : await matchingFiles(location, namesakesOf(location), recorded);
      return { location, matches };
    }),
  );
  const own = (await withProjectFiles(withoutForeignFolders(matched))).filter(({ matches }) => matches.length > 0);
  const [first] = own;
  if (first === undefined) {
    const location = firstOutsideLibraries(frames);
    return location && { location, files: namesakesOf(location), isMatch: false, uri: undefined, stackFiles: [] };
  }
  const files = first.matches.map(({ uri }) => uri);
  const stackFiles = new Map(own.flatMap(({ matches }) => matches.map(({ uri }) => [uri.toString(), uri] as const)));
  const uri = files.length === 1 ? files[0] : undefined;
  return { location: first.location, files, isMatch: true, uri, stackFiles: [...stackFiles.values()] };
}

/** Locates a frame that the user has chosen. It may be in a library that the workspace contains. */
export async function locateChosen(
  location: RecordedLocation,
  services: Omit<RecordedFrames, 'frames'>,
): Promise<LocatedFiles> {
  const exact = await exactFile(location);
  if (exact !== undefined) return { location, files: [exact], isMatch: true };
  const frames = [{ ...location, isLibrary: isLibraryFrame(location.path, location.function) }];
  return (await applicationFrame({ ...services, frames })) ?? { location, files: [], isMatch: false };
}

/**
 * A project ran in one folder. If `/app/src/db.js` is its `src/db.js`, then `/opt/agent/index.js` is not its
 * `index.js`, although that name is a suffix of the recorded path too.
 */
function withoutForeignFolders(frames: readonly MatchedFrame[]): MatchedFrame[] {
  const all = frames.flatMap(({ matches }) => matches);
  const isForeign = ({ project, length }: FileMatch): boolean => {
    if (project === undefined || length > 1) return false;
    const proven = all.filter((other) => other.length > 1 && other.project?.folder === project.folder);
    return proven.length > 0 && !proven.some((other) => other.project!.recorded === project.recorded);
  };
  return frames.map(({ location, matches }) => ({ location, matches: matches.filter((match) => !isForeign(match)) }));
}

/** The workspace overrules the list of libraries, which knows only paths and names. */
function withProjectFiles(frames: readonly MatchedFrame[]): Promise<MatchedFrame[]> {
  const known = frames.flatMap(({ matches }) => matches);
  return Promise.all(
    frames.map(async ({ location, matches }) => ({
      location,
      matches: location.isLibrary === true && matches.length === 0 ? await matchInProjects(location, known) : matches,
    })),
  );
}

function fileNameOf({ path }: RecordedLocation): string {
  return segmentsOf(path).at(-1) ?? '';
}

async function filesNamed(names: readonly string[]): Promise<Uri[]> {
  const patterns = [...new Set(names)].map((name) => name.replace(/[[\]{}*,]/g, '*'));
  const found: Uri[][] = [];
  for (let from = 0; from < patterns.length; from += NAMES_PER_SEARCH) {
    const some = patterns.slice(from, from + NAMES_PER_SEARCH);
    found.push(
      await workspace.findFiles(`**/${some.length === 1 ? some[0] : `{${some.join(',')}}`}`, EXCLUDED, MAX_FILES),
    );
  }
  return found.flat();
}
