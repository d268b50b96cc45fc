/**
 * Git's ignore rules below a published folder. `git check-ignore` cannot replace this: the web host has no Git, and Git
 * applies no rule inside a folder that it ignores as a whole. Addresses are those of notes-search.ts.
 */
import { memoize } from '../../base/structures/memoize';
import { baseName } from '../../base/files/relative-path';
import { decodeFileText } from '../../formats/io/normalize';
import type { Disk } from '../../notes/user/notes-search';
import { folderOf } from '../../notes/user/run-name';
import { LOCAL_EXCLUDES, gitSettings, trackedPaths } from './git';
import type { Git } from './git';
import { ignoreFile } from './ignore-file';
import type { IgnoreFile } from './ignore-file';

export interface PublishHost {
  readonly disk: Disk;
  readonly git: Git | undefined;
  /** Converts an absolute path of the system to an address. */
  addressOf(path: string): string;
  /** Returns the path of a file or folder for a message. */
  displayed(address: string): string;
}

export interface IgnoreRules {
  /** Resolves to the file, or its outermost folder below `top`, that matches a rule. Git may still track it. */
  ignoredPart(file: string, top: string): Promise<string | undefined>;
  /** Resolves to whether Git tracks a file. Without Git, it resolves to false. */
  isTracked(file: string): Promise<boolean>;
  repositoryOf(folder: string): Promise<string | undefined>;
  /** A sentence for each rule that could not be checked. */
  readonly unchecked: ReadonlySet<string>;
}

/** The rules for the entries of one folder. */
interface FolderRules {
  readonly repository?: string;
  readonly ignoresCase: boolean;
  /** A later file has priority. */
  readonly files: readonly IgnoreFile[];
  /** The outermost ignored folder that is or contains this folder. */
  readonly ignored?: string | undefined;
}

const MAX_IGNORE_FILE_BYTES = 1_000_000;
const NO_RULES: FolderRules = { ignoresCase: true, files: [] };
/** Only a wildcard matches this name. */
const ANY_NAME = '\uE000';

/** Without a repository, the `.gitignore` files of all parent folders and the default global ignore file apply. */
export function createIgnoreRules(host: PublishHost): IgnoreRules {
  const { disk, git, displayed } = host;
  const unchecked = new Set<string>();
  const defaultExcludes = git?.possibleExcludesFiles ?? [];
  const entriesOf = memoize(async (folder: string) => (await disk.list(folder)) ?? []);
  const trackedIn = memoize(async (root: string) => git && trackedPaths(git, root));

  const repositoryOf = memoize(async (folder: string): Promise<string | undefined> => {
    if (await exists(`${folder}.git`)) return folder;
    const parent = parentOf(folder);
    return parent === undefined ? undefined : repositoryOf(parent);
  });

  const inheritedRules = memoize(async (folder: string): Promise<FolderRules> => {
    const repository = await repositoryOf(folder);
    const parent = repository === folder ? undefined : parentOf(folder);
    return enter(folder, parent === undefined ? NO_RULES : await inheritedRules(parent));
  });

  const rulesBelow = memoize((top: string) => {
    const rulesOf = memoize(async (folder: string): Promise<FolderRules> => {
      if (folder === top) return topRules(top);
      const outer = await rulesOf(parentOf(folder)!);
      const ignored = ignoredPartOf(folder, outer);
      return ignored === undefined ? enter(folder, { ...outer, ignored }) : { ...outer, ignored };
    });
    return rulesOf;
  });

  return {
    ignoredPart: async (file, top) => ignoredPartOf(file, await rulesBelow(top)(folderOf(file))),
    isTracked,
    repositoryOf,
    unchecked,
  };

  /** A pattern such as `notes/*` or `*.log` can ignore a folder as a whole without matching the folder itself. */
  async function topRules(top: string): Promise<FolderRules> {
    const rules = await withGlobalRules(top, await inheritedRules(top));
    const entries = (await entriesOf(top)).filter(({ name }) => !name.startsWith('.'));
    for (const { name, isFolder } of entries) if (!matches(top + name + (isFolder ? '/' : ''), rules)) return rules;
    const { repository } = rules;
    const tracked = repository === undefined ? [] : [...((await trackedIn(repository)) ?? [])];
    if (tracked.some((path) => `${repository}${path}`.startsWith(top) && !baseName(path).startsWith('.'))) return rules;
    const anyFiles = new Set(entries.map(({ name }) => top + ANY_NAME + (/\.\w+$/.exec(name)?.[0] ?? '')));
    return { ...rules, files: rules.files.map((file) => file.without([...anyFiles])) };
  }

  /** A repository has read its global rules already. Outside of one, `top` takes the place of its root. */
  async function withGlobalRules(top: string, rules: FolderRules): Promise<FolderRules> {
    if (rules.repository !== undefined) return rules;
    const patterns = (await Promise.all(defaultExcludes.map((path) => patternsIn(host.addressOf(path))))).flat();
    return { ...rules, files: [ignoreFile(top, patterns, rules.ignoresCase), ...rules.files] };
  }

  async function isTracked(file: string): Promise<boolean> {
    const repository = await repositoryOf(folderOf(file));
    const tracked = repository === undefined ? undefined : await trackedIn(repository);
    if (tracked === undefined) return false;
    return tracked.has(file.slice(repository!.length).normalize());
  }

  /** A nested repository inherits no pattern. */
  async function enter(folder: string, outer: FolderRules): Promise<FolderRules> {
    const rules = (await exists(`${folder}.git`)) ? await repositoryRules(folder) : outer;
    const patterns = await patternsIn(`${folder}.gitignore`);
    if (patterns.length === 0) return rules;
    return { ...rules, files: [...rules.files, ignoreFile(folder, patterns, rules.ignoresCase)] };
  }

  async function repositoryRules(repository: string): Promise<FolderRules> {
    const settings = git && (await gitSettings(git, repository));
    if (settings === undefined)
      unchecked.add(
        'Could not check the global ignore rules in Git’s settings, because Git cannot run. The default ignore files apply.',
      );
    const { excludeFiles = [...defaultExcludes, LOCAL_EXCLUDES], ignoresCase = true } = settings ?? {};
    const addresses = excludeFiles.map((path) => (isAbsolute(path) ? host.addressOf(path) : repository + path));
    const patterns = (await Promise.all(addresses.map(patternsIn))).flat();
    return { repository, ignoresCase, files: [ignoreFile(repository, patterns, ignoresCase)] };
  }

  async function patternsIn(file: string): Promise<string[]> {
    if (!(await exists(file))) return [];
    const bytes = await disk.read(file, MAX_IGNORE_FILE_BYTES).catch(() => undefined);
    if (bytes === undefined) {
      unchecked.add(`Could not check the rules of ${displayed(file)}, because the file cannot be read.`);
      return [];
    }
    const text = decodeFileText(bytes).replace(/^\uFEFF/, '');
    return text.normalize().split(/\r?\n/);
  }

  async function exists(address: string): Promise<boolean> {
    return (await entriesOf(folderOf(address))).some(({ name }) => name === baseName(address));
  }
}

function ignoredPartOf(address: string, rules: FolderRules): string | undefined {
  return rules.ignored ?? (matches(address, rules) ? address : undefined);
}

function matches(address: string, { files }: FolderRules): boolean {
  return files.map((file) => file.ignores(address)).findLast((result) => result !== undefined) === true;
}

function isAbsolute(path: string): boolean {
  return /^(?:[a-z]:)?[\\/]/i.test(path);
}

/** Returns undefined for the root of a file system. */
function parentOf(folder: string): string | undefined {
  const parent = folderOf(folder.slice(0, -1));
  return /^(?:[^/]*\/\/)?$/.test(parent) ? undefined : parent;
}
