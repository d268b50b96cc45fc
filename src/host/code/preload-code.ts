/** Loads the code of a scenario's protocol in advance, because the parser is synchronous. Independent of VS Code. */
import { scalarAt } from '../../scenario/language/draft';
import { readLoosely } from '../../scenario/language/loose-tree';
import { isCodePath, mergeLayers } from '../../scenario/parse/extend';
import type { Files } from '../../scenario/parse/extend';
import { codeEntries } from '../../scenario/parse/protocol';
import { SILENT } from '../../scenario/parse/report';
import { readYaml } from '../../scenario/parse/yaml-tree';
import type { Tree } from '../../scenario/parse/yaml-tree';
import type { CodeLoader } from './remote-protocols';

export interface PreloadedCode {
  readonly files: Files;
  /** The text of each path that the protocol refers to, or undefined if there is no such file. */
  readonly texts: ReadonlyMap<string, string | undefined>;
}

/** Resolves to undefined, without starting a worker, if the scenario's model is not code. */
export async function preloadCode(
  text: string,
  extended: Files,
  loadCode: CodeLoader,
  read: (path: string) => Promise<string | undefined>,
): Promise<PreloadedCode | undefined> {
  const root = mergedTree(text, extended);
  const model = scalarAt(root, 'model');
  if (!isCodePath(model)) return undefined;
  const { texts, loadProtocol } = await loadCode(model, codeEntries(root, extended.at), read);
  return { files: { ...extended, read: (path) => texts.get(path) ?? extended.read(path), loadProtocol }, texts };
}

/** Returns the tree of a scenario with its bases. It tolerates syntax errors, because completion needs the model. */
export function mergedTree(text: string, files: Files): Tree | undefined {
  const { root, brokenAt } = readYaml(text, SILENT);
  const own = brokenAt === undefined ? root : readLoosely(text);
  return own && mergeLayers(own, files, SILENT).root;
}
