/** An environment for the player with the bundled files and some more in memory. An address is a path. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { runToEnd } from '../../src/base/job';
import { detectFormat } from '../../src/formats/formats';
import { MODELS } from '../../src/models/registry';
import { pinNotes } from '../../src/notes/user/pins';
import { PageError } from '../../src/workspace/page-error';
import type { Environment } from '../../src/workspace/environment';
import { openDraft } from '../../src/scenario/edit/draft';
import { runScenario } from '../../src/scenario/run/run';
import { bundledFiles, bundledGallery, root } from '../bundled';

export function memoryEnvironment(files: Record<string, string> = {}): Environment {
  const read = async (path: string) => {
    const text = path.startsWith('media/') ? readFileSync(join(root, path), 'utf8') : files[path];
    if (text === undefined) throw new PageError(`${path} is missing`);
    return text;
  };
  return {
    gallery: bundledGallery(),
    bundled: (path) => path,
    linked: (path, from) =>
      path.startsWith('faultline:/') ? path.replace('faultline:', 'media') : posix.join(from, '..', path),
    isOutside: (path, document) =>
      !path.startsWith('media/') && posix.relative(posix.dirname(document), path).startsWith('../'),
    nameOf: (path) => posix.basename(path),
    async list(folder) {
      const paths = Object.keys(files).filter((path) => path.startsWith(`${folder}/`));
      const found = paths.map((address) => ({ address, path: address.slice(folder.length + 1) }));
      return paths.length === 0 ? undefined : { files: found, unreadable: [], isComplete: true };
    },
    exists: async (path) => path.startsWith('media/') || Object.hasOwn(files, path),
    readText: read,
    async readBytes(path, maxBytes) {
      const bytes = Buffer.from(await read(path));
      return bytes.length > maxBytes ? undefined : bytes;
    },
    async loadRun(path) {
      const text = await read(path);
      if (!path.endsWith('.yaml')) {
        const reader = detectFormat(text)?.read?.({ fileName: path });
        if (reader === undefined) throw new PageError(`${path} has an unknown format`);
        reader.feed(text);
        reader.finish();
        while (!reader.step());
        return { trace: reader.trace, notes: [], problems: reader.problems };
      }
      const opened = openDraft(text, MODELS, bundledFiles('.scenario.yaml').find((each) => each.path === path)?.files);
      if (!opened.ok) throw new PageError(opened.message);
      const { trace } = runScenario({ ...opened.draft.scenario, expect: [] });
      return { trace, draft: opened.draft, notes: pinNotes(opened.draft.scenario, trace).notes };
    },
    notesOf: async () => [],
    complete: async (job) => runToEnd(job),
  };
}
