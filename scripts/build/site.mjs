// Writes the static site: the player of each chapter, exported by the built command line, and the index.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { copyTree, root, run, say } from '../shell.mjs';
import { importSource } from './import-source.mjs';
import { indexHtml } from './site-index.mjs';

const { chaptersOf, pathOf, titleInBothEditions } = await importSource(`
  export { chaptersOf, titleInBothEditions } from './src/notes/chapters';
  export { pathOf } from './src/notes/paths';
`);

/**
 * Replaces `folder` with the site. If an export fails, it returns false and leaves the folder unchanged.
 * @param {string | undefined} address of the repository
 */
export function writeSite(folder, address) {
  const chapters = listChapters(JSON.parse(readFileSync(join(root, 'dist', 'gallery.json'), 'utf8')));
  const workspace = mkdtempSync(join(tmpdir(), 'faultline-site-'));
  try {
    // An export includes the readers' notes of the enclosing Git repository, so it runs in an empty one.
    mkdirSync(join(workspace, '.git'));
    const staged = join(workspace, 'site');
    mkdirSync(staged);
    for (const { id, file } of chapters) {
      say(`Exporting ${file} …`);
      const args = [join(root, 'dist', 'cli.js'), 'export', id, '--out', join(staged, file)];
      if (run(process.execPath, args, { cwd: workspace }).status !== 0) return false;
    }
    writeFileSync(join(staged, 'index.html'), indexHtml(chapters, address));
    rmSync(folder, { recursive: true, force: true });
    copyTree(staged, folder);
    return true;
  } finally {
    rmSync(workspace, { recursive: true, force: true });
  }
}

/** Returns the chapters that have a path, in book order. */
function listChapters(gallery) {
  return chaptersOf(gallery).flatMap((chapter) => {
    const { id, topic } = chapter;
    const path = pathOf(gallery, id);
    if (path.length === 0) return [];
    return { id, file: `${id}.html`, number: titleInBothEditions(chapter), topic, subjects: subjectsOf(path, gallery) };
  });
}

/** Returns the titles of the chapter notes that explain the scenarios. A scenario's own title would reveal its outcome. */
function subjectsOf(scenarios, { notes }) {
  const pages = new Set(scenarios.map(({ sees }) => sees[0].split('#')[0]));
  return [...pages].map((page) => notes.find((note) => note.page === page).title);
}
