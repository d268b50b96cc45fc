// Writes the static site: the player of each chapter, exported by the built command line, and the index.
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { copyTree, root, run, say } from '../shell.mjs';
import { importSource } from './import-source.mjs';
import { indexHtml } from './site-index.mjs';
import { PREVIEW_IMAGE, previewTags } from './site-preview.mjs';

const { CONTENTS, byEdition, chapterName, chaptersOf, htmlText, pathOf, sectionTitle } = await importSource(`
  export { byEdition } from './src/base/edition';
  export { sectionTitle } from './src/notes/book/path-sections';
  export { chapterName, chaptersOf } from './src/notes/course/chapters';
  export { CONTENTS } from './src/notes/course/contents';
  export { htmlText } from './src/notes/markdown/html-text';
  export { pathOf } from './src/notes/course/paths';
`);

/**
 * Replaces `folder` with the site. If an export fails, it returns false and leaves the folder unchanged.
 * @param {string | undefined} address of the repository
 * @param {string | undefined} site the address at which the folder will be published
 */
export function writeSite(folder, address, site) {
  const chapters = listChapters(JSON.parse(readFileSync(join(root, 'dist', 'gallery.json'), 'utf8')));
  const workspace = mkdtempSync(join(tmpdir(), 'faultline-site-'));
  try {
    // An export includes the readers' notes of the enclosing Git repository, so it runs in an empty one.
    mkdirSync(join(workspace, '.git'));
    const staged = join(workspace, 'site');
    mkdirSync(staged);
    for (const [k, chapter] of chapters.entries()) {
      const { id, file } = chapter;
      say(`Exporting ${file} …`);
      const args = [join(root, 'dist', 'cli.js'), 'export', id, '--out', join(staged, file)];
      if (run(process.execPath, args, { cwd: workspace }).status !== 0) return false;
      const player = readFileSync(join(staged, file), 'utf8');
      writeFileSync(join(staged, file), chapterHtml(player, chapter, chapters[k + 1], site));
    }
    writeFileSync(join(staged, 'index.html'), indexHtml(chapters, address, site));
    if (site !== undefined) copyFileSync(join(root, 'scripts', 'build', PREVIEW_IMAGE), join(staged, PREVIEW_IMAGE));
    rmSync(folder, { recursive: true, force: true });
    copyTree(staged, folder);
    return true;
  } finally {
    rmSync(workspace, { recursive: true, force: true });
  }
}

/** Adds the link preview and the links to the index and the next chapter. The player reads the links from the head. */
function chapterHtml(player, { file, first, second, scenarioCount }, next, site) {
  const description = `${scenarioCount} step-by-step diagrams with questions, for readers of “Designing Data-Intensive Applications”: ${first.subjects.join(' · ')}`;
  // A link preview cannot know the reader's edition.
  const numbers = `${first.number} (2nd ed. ${second.number.replace(/^Chapters? /, '')})`;
  const preview = previewTags({ title: `${numbers}: ${first.topic}`, description, file }, site);
  const links = [
    ...(next === undefined ? [] : [linkToNext(next)]),
    { relation: 'index', href: 'index.html', title: 'All chapters', lead: '', data: '' },
  ];
  const head = links.map(
    ({ relation, href, title, data }) => `<link rel="${relation}" href="${href}" title="${title}"${data}>`,
  );
  const anchors = links.map(({ href, title, lead }) => `<a href="${href}">${lead}${title}</a>`);
  const navigation = `<nav class="p-site p-screen-only" aria-label="Chapters">${anchors.join('')}</nav>`;
  // A messenger reads only the start of a page, so the tags precede the style sheet. The handout ends the page.
  const end = player.lastIndexOf('</main>');
  const start = player.slice(0, end).replace('<title>', () => `${preview}\n${head.join('')}\n<title>`);
  return start + navigation + player.slice(end);
}

function linkToNext({ file, first, second }) {
  const data = ` data-second="${htmlText(second.topic)}"`;
  return { relation: 'next', href: file, title: htmlText(first.topic), lead: 'Next: ', data };
}

/** Returns the chapters that have a path, in book order. */
function listChapters(gallery) {
  return chaptersOf(gallery).flatMap(({ id }) => {
    const path = pathOf(gallery, id);
    if (path.length === 0) return [];
    const names = byEdition((edition) => {
      const [number, topic] = chapterName(id, edition);
      return { number, topic, subjects: CONTENTS.get(id).map((section) => sectionTitle(section, edition)) };
    });
    return { id, file: `${id}.html`, ...names, scenarioCount: path.length };
  });
}
