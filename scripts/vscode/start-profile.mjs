// Locates the profile of `npm start`, which has the reader's progress, settings and name. Uses no packages.
import { existsSync, lstatSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { permanentProfileFolder } from '../platform.mjs';
import { cacheDir, copyTree, profileDir } from '../shell.mjs';
import { forgetInstallation } from './profile.mjs';

/**
 * Returns the profile's folder. A profile that exists only in the temporary folder is copied there.
 * @param {'start-server' | 'start-desktop'} name
 */
export function ensureStartProfile(name) {
  const home = permanentProfileFolder(process, join(cacheDir, name), { homeDir: homedir(), tempDir: tmpdir() });
  const temporary = profileDir(name);
  if (!existsSync(home) && isOwnFolder(temporary)) copyProfile(temporary, home);
  return home;
}

/** The temporary folder can be shared, so another user may have created a folder with this name. */
function isOwnFolder(path) {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return stats?.isDirectory() === true && stats.uid === process.getuid?.();
}

/** The source stays, because a VS Code may still use it. An interrupted copy leaves no profile at `target`. */
function copyProfile(source, target) {
  const partial = `${target}.partial`;
  rmSync(partial, { recursive: true, force: true });
  mkdirSync(dirname(target), { recursive: true });
  mkdirSync(partial, { mode: 0o700 });
  copyTree(source, partial, (path) => !lstatSync(path).isSocket());
  // The system may have deleted some files of the installed extension.
  forgetInstallation(partial);
  renameSync(partial, target);
}
