/**
 * The rule of every export: a file is published only if the user named it, or if it is inside a named folder or the
 * workspace and is not private. A file is private if it is in a folder `private` or matches an ignore rule, even if Git
 * tracks it. A symbolic link and its target must both pass.
 */
import { memoize } from '../../base/structures/memoize';
import { BUNDLED_PREFIX } from '../../notes/user/notes-title';
import { createIgnoreRules } from '../git/ignore-rules';
import type { PublishHost } from '../git/ignore-rules';

/** The address of a folder ends with a slash. */
export interface Selection {
  /** The files and folders that the user named. */
  readonly named: readonly string[];
  readonly workspace: readonly string[];
}

interface Exclusion {
  readonly reason: string;
  /** The file, or the folder to which the reason applies. */
  readonly address: string;
  readonly isPrivate?: true;
}

export interface PublishRule {
  exclusionOf(file: string): Promise<Exclusion | undefined>;
  /** Resolves to whether Git would not commit a file. A private file can be tracked, or lack an ignore rule. */
  isIgnoredByGit(file: string): Promise<boolean>;
  readonly unchecked: ReadonlySet<string>;
  readonly hasRepository: boolean;
}

interface Top {
  readonly folder: string;
  /** The folder's address without symbolic links. */
  readonly real: string;
}

const IGNORED = 'Git ignores it';
const TRACKED = 'it matches an ignore rule';
const IN_PRIVATE_FOLDER = 'the folder is private';
const OUTSIDE = 'it is outside the exported folder and the workspace';
const LEAVING_LINK = 'it links to a place outside the folder';
const PRIVATE_TARGET = 'the target of the link is private';
const UNKNOWN_TARGET = 'the target of the link cannot be checked';
/** The path up to its first folder `private`. */
const PRIVATE_FOLDER = /^(?:[^/]*\/)*?private\//i;

export async function createPublishRule(host: PublishHost, { named, workspace }: Selection): Promise<PublishRule> {
  const folders = [...new Set([...named.filter((address) => address.endsWith('/')), ...workspace])];
  const tops = await Promise.all(folders.map(topOf));
  const rules = createIgnoreRules(host);
  const entriesOf = memoize(async (folder: string) => (await host.disk.list(folder)) ?? []);
  const repositories = await Promise.all(tops.map(({ real }) => rules.repositoryOf(real)));
  const hasRepository = repositories.some((repository) => repository !== undefined);
  return { hasRepository, exclusionOf: memoize(exclusionOf), isIgnoredByGit, unchecked: rules.unchecked };

  async function isIgnoredByGit(file: string): Promise<boolean> {
    return (await exclusionOf(file))?.reason === IGNORED;
  }

  async function exclusionOf(file: string): Promise<Exclusion | undefined> {
    if (file.startsWith(BUNDLED_PREFIX) || named.includes(file)) return undefined;
    const top = innermost(tops, 'folder', file);
    if (top === undefined) return targetExclusion(file, (await realOf(file)) ?? file, tops, OUTSIDE);
    const part = await privatePart(top.real + file.slice(top.folder.length), top.real);
    if (part !== undefined) return { ...part, address: top.folder + part.address.slice(top.real.length) };
    const [link, target] = await Promise.all([firstLink(file, top.folder), realOf(file)]);
    if (target === undefined) return link === undefined ? undefined : { reason: UNKNOWN_TARGET, address: link };
    // Without a repository, the workspace can be any working directory, such as the home folder.
    const reachable = (await rules.repositoryOf(top.real)) === undefined ? [top] : tops;
    return targetExclusion(link ?? file, target, reachable, LEAVING_LINK);
  }

  async function targetExclusion(
    address: string,
    target: string,
    reachable: readonly Top[],
    outsideReason: string,
  ): Promise<Exclusion | undefined> {
    const top = innermost(reachable, 'real', target);
    if (top === undefined) return { reason: outsideReason, address };
    return (await privatePart(target, top.real)) === undefined
      ? undefined
      : { reason: PRIVATE_TARGET, address, isPrivate: true };
  }

  async function privatePart(file: string, top: string): Promise<Exclusion | undefined> {
    const ignored = await rules.ignoredPart(file, top);
    if (ignored !== undefined)
      return (await rules.isTracked(file))
        ? { reason: TRACKED, address: file, isPrivate: true }
        : { reason: IGNORED, address: ignored, isPrivate: true };
    const folder = PRIVATE_FOLDER.exec(file.slice(top.length))?.[0];
    return folder === undefined ? undefined : { reason: IN_PRIVATE_FOLDER, address: top + folder, isPrivate: true };
  }

  async function firstLink(file: string, top: string): Promise<string | undefined> {
    let address = top;
    for (const name of file.slice(top.length).split('/')) {
      const entry = (await entriesOf(address)).find((each) => each.name === name);
      if (entry?.isLink) return address + name + (entry.isFolder ? '/' : '');
      address += `${name}/`;
    }
    return undefined;
  }

  async function topOf(folder: string): Promise<Top> {
    const real = await realOf(folder);
    return { folder, real: real === undefined ? folder : `${real}/` };
  }

  async function realOf(address: string): Promise<string | undefined> {
    const path = await host.disk.realFolder(address);
    return path === undefined ? undefined : host.addressOf(path).replace(/\/$/, '');
  }
}

function innermost(tops: readonly Top[], form: keyof Top, file: string): Top | undefined {
  return tops.filter((top) => file.startsWith(top[form])).sort((a, b) => b[form].length - a[form].length)[0];
}
