/**
 * Reads the code of a scenario's protocol in advance, because the parser is synchronous. The imports of a file are
 * known only once it is compiled, so each round reads the files that the previous one missed. Independent of VS Code.
 */
import type { ProtocolLoader } from '../../kernel/api/user-code';
import { scalarAt } from '../../scenario/language/draft';
import { readLoosely } from '../../scenario/language/loose-tree';
import { isCodePath, mergeLayers } from '../../scenario/parse/extend';
import type { Files } from '../../scenario/parse/extend';
import { withOwnProtocol } from '../../scenario/parse/protocol';
import { SILENT } from '../../scenario/parse/report';
import { readYaml } from '../../scenario/parse/yaml-tree';
import type { Tree } from '../../scenario/parse/yaml-tree';

export interface PreloadedCode {
  readonly files: Files;
  /** The text of each path that the protocol refers to, or undefined if there is no such file. */
  readonly texts: ReadonlyMap<string, string | undefined>;
}

/** Resolves to undefined, without starting the engine, if the scenario's model is not code. */
export async function preloadCode(
  text: string,
  extended: Files,
  getLoader: () => Promise<ProtocolLoader>,
  read: (path: string) => Promise<string | undefined>,
): Promise<PreloadedCode | undefined> {
  const root = mergedTree(text, extended);
  if (!isCodePath(scalarAt(root, 'model'))) return undefined;
  const texts = new Map<string, string | undefined>();
  const files: Files = {
    ...extended,
    read: (path) => texts.get(path) ?? extended.read(path),
    loadProtocol: await getLoader(),
  };
  for (;;) {
    const missed = new Set<string>();
    const recordingRead = (path: string): string | undefined => {
      if (!texts.has(path)) missed.add(path);
      return texts.get(path);
    };
    withOwnProtocol(root, [], { ...files, read: recordingRead }, SILENT);
    if (missed.size === 0) return { files, texts };
    for (const path of missed) texts.set(path, await read(path));
  }
}

/** Returns the tree of a scenario with its bases. It tolerates syntax errors, because completion needs the model. */
export function mergedTree(text: string, files: Files): Tree | undefined {
  const { root, brokenAt } = readYaml(text, SILENT);
  const own = brokenAt === undefined ? root : readLoosely(text);
  return own && mergeLayers(own, files, SILENT).root;
}
