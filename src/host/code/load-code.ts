/** Starts the engine for user code on first use, and preloads the files that a protocol imports. */
import { workspace } from 'vscode';
import type { Uri } from 'vscode';
import type { ProtocolLoader } from '../../kernel/api/user-code';
import { ENGINE_FILES, startEngine } from '../../own/engine';
import { createProtocolLoader } from '../../own/loader';
import { preloadCode } from './preload-code';
import { addressOf } from '../documents/extended-files';
import type { ExtendedFiles } from '../documents/extended-files';
import { packageUri } from './package-uri';

/** One loader serves all scenarios. It bounds the number of live engine instances. */
let loader: Promise<ProtocolLoader> | undefined;

/** Adds the code that a scenario names, and the permission to run it. The caller has checked the workspace trust. */
export async function withCode(
  uri: Uri,
  text: string,
  extended: ExtendedFiles,
  read: (uri: Uri) => Promise<string | undefined>,
): Promise<ExtendedFiles> {
  const loaded = await preloadCode(text, extended.files, getLoader, (path) => read(addressOf(uri, path)!));
  if (loaded === undefined) return extended;
  return {
    files: loaded.files,
    uris: [...extended.uris, ...[...loaded.texts.keys()].map((path) => addressOf(uri, path)!)],
    texts: new Map([...extended.texts, ...loaded.texts]),
  };
}

function getLoader(): Promise<ProtocolLoader> {
  loader ??= createLoader().catch((error: unknown) => {
    // A failed read, for example over the network in the web host, is retried on the next use.
    loader = undefined;
    throw error;
  });
  return loader;
}

async function createLoader(): Promise<ProtocolLoader> {
  const [script, wasm] = await Promise.all([
    workspace.fs.readFile(packageUri(`dist/${ENGINE_FILES.script}`)),
    workspace.fs.readFile(packageUri(`dist/${ENGINE_FILES.wasm}`)),
  ]);
  return createProtocolLoader(() => startEngine(new TextDecoder().decode(script), wasm, () => performance.now()));
}
