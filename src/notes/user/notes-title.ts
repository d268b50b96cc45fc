/**
 * The title of a notes file, which links to its run. A bundled run has no address outside VS Code, so the title
 * names it in a comment instead.
 */
import { baseName } from '../../base/files/relative-path';
import { linkPath, markdownText, unescapedText } from '../markdown/markdown-text';
import { tryDecode } from './run-link';
import { runName } from './run-name';

export const BUNDLED_PREFIX = 'faultline:/';
const TITLE = /^(\uFEFF? {0,3}#[ \t][^\n]*?)(?:\]\((?:<([^<>\n]+)>|([^\s()]+))\)|<!-- (faultline:\S+) -->)/m;
const DOCUMENT = /\.md$/i;
/** Only this many leading characters are searched for the title. */
const MAX_CHARS = 5_000;

/** Returns the first line of a new notes file. `title` is Markdown, and `link` is not encoded. */
export function notesTitle(title: string, link: string): string {
  return link.startsWith(BUNDLED_PREFIX)
    ? `# Notes on “${title}” <!-- ${link} -->`
    : `# Notes on [${DOCUMENT.test(link) ? markdownText(baseName(link)) : title}](${linkPath(link)})`;
}

/**
 * Returns the decoded path in the title. A link to a web page names no run. A link to a Markdown document can be a
 * citation, so it names a run only in the form that `notesTitle` writes, with the file name as its label.
 */
export function titleLink(source: string): string | undefined {
  const [, start = '', bracketed, plain, bundled] = TITLE.exec(source.slice(0, MAX_CHARS)) ?? [];
  const link = tryDecode(unescapedText(bracketed ?? plain ?? bundled ?? '').replace(/#.*/, ''));
  if (!link || /^https?:/i.test(link)) return undefined;
  const isCitation = DOCUMENT.test(link) && labelIn(start)?.normalize() !== baseName(link).normalize();
  return isCitation ? undefined : link;
}

/** `start` is a title up to the end of its link's label. */
function labelIn(start: string): string | undefined {
  const [, label] = /#[ \t]+Notes on \[(.+)/.exec(start) ?? [];
  return label && unescapedText(label);
}

/** Returns the run's title as `notesTitle` has stored it. Other words, such as the file's name, are no evidence. */
export function storedRunTitle(source: string): string | undefined {
  const [, start = ''] = TITLE.exec(source.slice(0, MAX_CHARS)) ?? [];
  const title = labelIn(start);
  const link = titleLink(source);
  if (title === undefined || link === undefined) return undefined;
  return [baseName(link), runName(link)].includes(title) ? undefined : title;
}

/** Returns the notes with a title that names the run at `link`. An existing title keeps its words. */
export function withTitleLink(source: string, link: string): string {
  if (source.startsWith('\uFEFF')) return `\uFEFF${withTitleLink(source.slice(1), link)}`;
  const before = titleLink(source);
  if (before === link) return source;
  if (before === undefined) {
    const [, words] = /^#[ \t]+(?!(?:at the|from the|lane|the whole)\b)(.+)/i.exec(source) ?? [];
    const name = markdownText(runName(link));
    if (words === undefined || TITLE.test(source)) return `${notesTitle(name, link)}\n\n${source}`;
    const reference = link.startsWith(BUNDLED_PREFIX) ? `<!-- ${link} -->` : `([${name}](${linkPath(link)}))`;
    return source.replace(/.+/, (line) => `${line} ${reference}`);
  }
  return source.replace(TITLE, (title: string, start: string) => {
    if (title.endsWith('-->')) return notesTitle(/“(.*)”/.exec(start)?.[1] ?? markdownText(runName(link)), link);
    const words = start.replace(`[${markdownText(baseName(before))}`, () => `[${markdownText(baseName(link))}`);
    return `${words}](${link.startsWith(BUNDLED_PREFIX) ? link : linkPath(link)})`;
  });
}
