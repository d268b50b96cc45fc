/**
 * Determines which run a notes file belongs to. Runs with the same name (`lost.scenario.yaml`, `lost.trace.jsonl`, the
 * bundled `lost`) would share `lost.notes.md`, so the title of the file links to its run. A bundled scenario has no
 * address outside VS Code, so the title names it in a comment instead.
 */
import type { TextEdit } from '../../scenario/edit/text-edit';
import { linkPath, markdownText } from '../markdown-text';
import { runName } from './run-name';

const TITLE = /^ {0,3}#[ \t][^\n]*?(?:\]\((?:<([^<>\n]+)>|([^\s()]+))\)|<!-- (faultline:\S+) -->)/m;
const BUNDLED = 'faultline:';
/** Only this many leading characters are searched for the title. */
const MAX_CHARS = 5_000;

/** Returns the first line of a new notes file. `title` is Markdown. */
export function sideTitle(title: string, link: string): string {
  return link.startsWith(BUNDLED) ? `# Notes on “${title}” <!-- ${link} -->` : `# Notes on [${title}](${link})`;
}

/** Returns the notes with a title that links to another run. */
export function withOwner(source: string, link: string): string {
  const line = TITLE.exec(source.slice(0, MAX_CHARS));
  if (line === null) return source;
  const title = /[“[](.*)(?:” <!--|\]\()/.exec(line[0])?.[1] ?? link;
  return source.slice(0, line.index) + sideTitle(title, link) + source.slice(line.index + line[0].length);
}

/** Whether the notes are on the bundled scenario that has this file name. Its copy shares them. */
export function areNotesOfOriginal(source: string, fileName: string): boolean {
  const target = titleTarget(source);
  return target?.startsWith(BUNDLED) === true && target.endsWith(`/${fileName}`);
}

/** Returns the decoded target of the link in the title. */
function titleTarget(source: string): string | undefined {
  const match = TITLE.exec(source.slice(0, MAX_CHARS));
  try {
    return match === null ? undefined : decodeURIComponent(match[1] ?? match[2] ?? match[3] ?? '');
  } catch {
    return undefined;
  }
}

/**
 * Whether the notes belong to the run. Undefined if that is unknown, because there is no title or it links to a run
 * that has been renamed. `link` is the run's file name, or the full URI of a bundled run.
 */
export function areNotesOf(source: string, link: string): boolean | undefined {
  const target = titleTarget(source)?.replace(/^\.\//, '');
  if (target === undefined) return undefined;
  if (target === link) return true;
  const isBundled = (name: string): boolean => name.startsWith(BUNDLED);
  return isBundled(target) || isBundled(link) || runName(target) === runName(link) ? false : undefined;
}

/**
 * Returns the edit that updates the title after a run's file is renamed: its link target, and its text if that was the
 * old name. Undefined if the title does not link to the old name.
 */
export function retitleEdit(source: string, before: string, after: string): TextEdit | undefined {
  const title = TITLE.exec(source.slice(0, MAX_CHARS));
  if (title === null) return undefined;
  const end = title.index + title[0].length;
  const forms = [
    (name: string) => `[${markdownText(name)}](${linkPath(name)})`,
    (name: string) => `](${linkPath(name)})`,
  ];
  const form = forms.find((each) => title[0].endsWith(each(before)));
  return form && { start: end - form(before).length, end, text: form(after) };
}
