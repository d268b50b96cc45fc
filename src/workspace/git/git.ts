/** Queries Git for what the `.gitignore` files do not state: its settings and the tracked files. */

/** Resolves to the output of Git in a folder, or to undefined if Git is missing or fails. */
type RunGit = (folder: string, args: readonly string[]) => Promise<string | undefined>;

export interface Git {
  readonly run: RunGit;
  /** The global ignore file, unless `core.excludesFile` names another. Git expands its `~`. */
  readonly defaultExcludesFile: string;
  /** The system paths that this file can have, for a folder in which Git does not run. */
  readonly possibleExcludesFiles: readonly string[];
}

/** The caller passes these parts of Node, because the core also runs in browsers. */
export interface GitSystem {
  readonly execFile: (
    file: string,
    args: readonly string[],
    options: { cwd: string; env: GitSystem['env']; maxBuffer: number; timeout: number; windowsHide: boolean },
    done: (error: unknown, output: string) => void,
  ) => unknown;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly home: string;
  /** The working directory of Git. Windows searches it for the program, so it must not be the user's project. */
  readonly programFolder: string;
}

export interface GitSettings {
  /** System paths, absolute or from the repository's root. A later file has priority. */
  readonly excludeFiles: readonly string[];
  readonly ignoresCase: boolean;
}

export const LOCAL_EXCLUDES = '.git/info/exclude';
const LIMITS = { maxBuffer: 256 * 1024 * 1024, timeout: 30_000 };
/** A Git hook sets these variables for its own repository. */
const HOOK_VARIABLES = { GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined };

/** `pathOf` converts an address to a path of the system, or to undefined if the folder is not local. */
export function nodeGit(system: GitSystem, pathOf: (address: string) => string | undefined): Git {
  const { execFile, env, home, programFolder } = system;
  const options = { ...LIMITS, cwd: programFolder, env: { ...env, ...HOOK_VARIABLES }, windowsHide: true };
  const excludesFileIn = (homeFolder: string): string =>
    `${env['XDG_CONFIG_HOME'] || `${homeFolder}/.config`}/git/ignore`;
  // Without `HOME`, Git for Windows prefers a home share to the profile, if the share is connected.
  const share = env['HOMEDRIVE'] && env['HOMEPATH'] ? [env['HOMEDRIVE'] + env['HOMEPATH']] : [];
  return {
    // Only Git for Windows can expand `~` without `HOME`.
    defaultExcludesFile: excludesFileIn(env['HOME'] || share.length > 0 ? '~' : home),
    possibleExcludesFiles: [...new Set((env['HOME'] ? [env['HOME']] : [home, ...share]).map(excludesFileIn))],
    async run(folder, args) {
      const path = pathOf(folder);
      if (path === undefined) return undefined;
      // The setting `core.fsmonitor` of a repository can name any program.
      const all = ['-C', path, '-c', 'core.fsmonitor=', ...args];
      return new Promise((resolve) => {
        execFile('git', all, options, (error, output) => resolve(error ? undefined : output));
      });
    },
  };
}

export async function gitSettings({ run, defaultExcludesFile }: Git, root: string): Promise<GitSettings | undefined> {
  const [global, ignoresCase, local = LOCAL_EXCLUDES] = await Promise.all([
    run(root, ['config', '--path', '--default', defaultExcludesFile, '--get', 'core.excludesFile']),
    run(root, ['config', '--bool', '--get', 'core.ignoreCase']),
    run(root, ['rev-parse', '--git-path', 'info/exclude']),
  ]);
  if (global === undefined) return undefined;
  const excludeFiles = [global.trim(), local.trim()].filter((path) => path !== '');
  return { excludeFiles, ignoresCase: ignoresCase?.trim() === 'true' };
}

/** Resolves to the paths of the tracked files and submodules, from the repository's root. */
export async function trackedPaths({ run }: Git, root: string): Promise<ReadonlySet<string> | undefined> {
  const output = await run(root, ['ls-files', '-z']);
  return output === undefined ? undefined : new Set(output.normalize().split('\0'));
}
