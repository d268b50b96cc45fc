/** Preloads the code of a scenario, in the workers that all scenarios share. */
import type { Uri } from 'vscode';
import { preloadCode } from './preload-code';
import { addressOf } from '../documents/extended-files';
import type { ExtendedFiles } from '../documents/extended-files';
import { createCodeLoader } from './remote-protocols';
import { startWorker } from './start-worker';
import { createWorkerPool } from './worker-pool';

const loadCode = createCodeLoader(createWorkerPool(startWorker));

/** Adds the code that a scenario names, and the permission to run it. The caller has checked the workspace trust. */
export async function withCode(
  uri: Uri,
  text: string,
  extended: ExtendedFiles,
  read: (uri: Uri) => Promise<string | undefined>,
): Promise<ExtendedFiles> {
  const loaded = await preloadCode(text, extended.files, loadCode, (path) => read(addressOf(uri, path)));
  if (loaded === undefined) return extended;
  return {
    files: loaded.files,
    uris: [...extended.uris, ...[...loaded.texts.keys()].map((path) => addressOf(uri, path))],
    texts: new Map([...extended.texts, ...loaded.texts]),
  };
}
