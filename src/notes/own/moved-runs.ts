/** Updates references to a renamed run, in Markdown files and in scenarios that extend it. */
import { lineStarts } from '../../scenario/parse/lines';
import { applyEdit, minimizeEdit } from '../../scenario/edit/text-edit';
import type { TextEdit } from '../../scenario/edit/text-edit';
import { blocksIn } from './block';
import { runLinksIn } from './links-in-text';
import { linkPath } from '../markdown-text';
import { retitleEdit } from './side-owner';

/** Matches the `scenario:` line of a block, which may be inside a quote or a list. */
const SCENARIO_LINE = /^([\s>]*scenario:[ \t]+)("[^"\n]*"|'[^'\n]*'|[^\s"'|>#][^\n#]*?)[ \t]*(?:#[^\n]*)?$/;
/** Matches the `extend:` line of a scenario. */
const EXTEND_LINE = /^(extend:[ \t]+)("[^"\n]*"|'[^'\n]*'|[^\s"'|>#][^\r\n#]*?)[ \t]*(?:#[^\n]*)?$/m;
const UNQUOTED_PATH = /^[\p{L}\p{N}_./][\p{L}\p{N}_./ -]*$/u;

type MovedTo = (path: string) => string | undefined;

/**
 * Returns sorted, non-overlapping edits that update the links and blocks of a Markdown text. `movedTo` maps a decoded
 * path from the text to its new value, or to undefined if it is unchanged.
 */
export function followRuns(markdown: string, movedTo: MovedTo): TextEdit[] {
  const links = runLinksIn(markdown).flatMap(({ start, end, path }) => {
    const to = movedTo(path);
    const hash = markdown.slice(start, end).indexOf('#');
    return to === undefined ? [] : [{ start, end: hash < 0 ? end : start + hash, text: linkPath(to) }];
  });
  const starts = lineStarts(markdown);
  const blocks = blocksIn(markdown).flatMap(({ line, end }) =>
    starts
      .slice(line + 1, end)
      .flatMap((start, k) =>
        pathEdits(
          SCENARIO_LINE.exec(markdown.slice(start, starts[line + 2 + k] ?? markdown.length).replace(/[\r\n]+$/, '')),
          start,
          movedTo,
        ),
      ),
  );
  return [...links, ...blocks].sort((a, b) => a.start - b.start);
}

export function extendPathOf(scenario: string): string | undefined {
  const rawPath = EXTEND_LINE.exec(scenario)?.[2];
  return rawPath && unquoted(rawPath);
}

/** Returns the edits that update the `extend:` path of a scenario. */
export function followExtended(scenario: string, movedTo: MovedTo): TextEdit[] {
  const match = EXTEND_LINE.exec(scenario);
  return pathEdits(match, match?.index ?? 0, movedTo);
}

/** Returns the edit for a matched `key: path` line. `start` is the offset of the match in the text. */
function pathEdits(match: RegExpExecArray | null, start: number, movedTo: MovedTo): TextEdit[] {
  const [, key = '', rawPath = ''] = match ?? [];
  const to = rawPath === '' ? undefined : movedTo(unquoted(rawPath));
  const from = start + key.length;
  return to === undefined
    ? []
    : [{ start: from, end: from + rawPath.length, text: UNQUOTED_PATH.test(to) ? to : JSON.stringify(to) }];
}

function unquoted(rawPath: string): string {
  return rawPath.replace(/^(["'])(.*)\1$/, '$2');
}

/** Returns one edit that updates a run's notes file, including its title, or undefined if nothing changes. */
export function updateNotesFileReferences(notes: string, before: string, after: string): TextEdit | undefined {
  const title = retitleEdit(notes, before, after);
  const titled = title === undefined ? notes : applyEdit(notes, title);
  const text = followRuns(titled, (path) => (path.replace(/^\.\//, '') === before ? after : undefined)).reduceRight(
    applyEdit,
    titled,
  );
  return text === notes ? undefined : minimizeEdit(notes, { start: 0, end: notes.length, text });
}
