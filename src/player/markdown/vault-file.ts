/** Resolves the target of Obsidian's `![[file]]`, which can be the name of a file anywhere in the vault. */
import { foldedPath } from '../../base/files/file-names';
import { baseName } from '../../base/files/relative-path';
import { addTo } from '../../base/structures/collections';
import { closestSpelling, resolved } from '../../notes/user/notes-owner';
import { folderOf } from '../../notes/user/run-name';
import type { Environment } from '../../workspace/environment';
import { PageError } from '../../workspace/page-error';

const VAULT_SETTINGS = '/.obsidian/';

/** Each method returns the address of a file, and throws a `PageError` if its name is ambiguous. */
interface Vault {
  embedded(path: string): string;
  /** For `![](file)`. Without the option “Use [[Wikilinks]]”, Obsidian writes only the name there too. */
  linked(path: string): string;
}

/**
 * Tries the path from the vault's root, then the path from the document, and then the only file that ends with the
 * path. The search includes private files, so that a public namesake cannot replace one.
 */
export async function openVault(environment: Environment, document: string): Promise<Vault> {
  const relative = (path: string): string => environment.linked(path, document);
  const workspace = await environment.workspace?.();
  if (workspace === undefined) return { embedded: relative, linked: relative };
  const [key, files] = [await workspace.keyOf(document), await workspace.files()];
  const vault = vaultOf(key, files);
  const root = vault ?? key.slice(0, -workspace.pathOf(key).length);
  const byName = new Map<string, string[]>();
  for (const file of files)
    if (file.startsWith(root) && !file.includes('/.', root.length - 1)) addTo(byName, foldedPath(baseName(file)), file);

  return { embedded, linked: vault === undefined ? relative : embedded };

  function embedded(path: string): string {
    if (/^\.\.?\//.test(path)) return relative(path);
    const suffix = foldedPath(resolved('/', path));
    const candidates = (byName.get(baseName(suffix)) ?? []).filter((file) => foldedPath(file).endsWith(suffix));
    const exact = [root, folderOf(key)].flatMap((folder) => closestSpelling(resolved(folder, path), candidates) ?? []);
    const [found, other] = exact.length > 0 ? exact.slice(0, 1) : candidates;
    if (other !== undefined)
      throw new PageError(`${candidates.length} files have that name. Add its folder to the link`);
    return found === undefined ? relative(path) : workspace!.addressOf(found);
  }
}

/** Returns the nearest folder with Obsidian's settings. */
function vaultOf(document: string, files: readonly string[]): string | undefined {
  const vaults = files
    .filter((file) => file.includes(VAULT_SETTINGS))
    .map((file) => file.slice(0, file.indexOf(VAULT_SETTINGS) + 1))
    .filter((folder) => document.startsWith(folder));
  return vaults.sort((a, b) => b.length - a.length)[0];
}
