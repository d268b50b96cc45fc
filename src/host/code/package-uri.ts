/** Locates the files of the extension package, for modules that are called without a `Host`. */
import { Uri } from 'vscode';

let root: Uri | undefined;

export function setPackageRoot(extensionUri: Uri): void {
  root = extensionUri;
}

export function packageUri(path: string): Uri {
  if (root === undefined) throw new Error('the extension is not activated');
  return Uri.joinPath(root, path);
}
