/** Names the diagrams of a file, for the list of its executions. */
import { fencedLineFlags } from '../../base/code-fences';
import { withoutMarkup } from '../../base/inline-markup';
import { truncatedLine } from '../../base/text';
import { labelText } from './sequence';
import type { SourceLine } from './sequence';

const HEADING = /^ {0,3}#{1,6} (.+)/;
const TITLE = /^\s*title[ :](.+)/i;
const MAX_NAME_CHARS = 80;

/** A diagram is named by its Markdown heading, or else by its title. Its line number tells equal names apart. */
export function diagramNames(file: readonly SourceLine[], diagrams: readonly (readonly SourceLine[])[]): string[] {
  const headings = headingsAbove(file);
  const names = diagrams.map((lines) => {
    const title = lines.map(({ text }) => TITLE.exec(text)?.[1]).find((each) => each !== undefined) ?? '';
    return truncatedLine(headings[lines[0]!.number - 1] || labelText(title), MAX_NAME_CHARS);
  });
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return names.map((name, k) => {
    const line = `line ${diagrams[k]![0]!.number}`;
    if (name === '') return line;
    return counts.get(name) === 1 ? name : `${name} (${line})`;
  });
}

/** Returns the last heading at each line, or ''. A comment in a code block is no heading. */
function headingsAbove(file: readonly SourceLine[]): string[] {
  const fenced = fencedLineFlags(file.map(({ text }) => text));
  let heading = '';
  return file.map(({ text }, k) => {
    const found = fenced[k] === 1 ? undefined : HEADING.exec(text.slice(0, 4 * MAX_NAME_CHARS))?.[1];
    if (found !== undefined) heading = withoutMarkup(found.replace(/ #+\s*$/, '').trim());
    return heading;
  });
}
