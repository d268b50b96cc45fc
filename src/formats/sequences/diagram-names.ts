/** Names the diagrams of a file, for the list of its executions. */
import { fencedLineFlags } from '../../base/markdown/code-fences';
import { withoutMarkup } from '../../base/markdown/inline-markup';
import { truncatedLine } from '../../base/wording/text';
import { withoutStyles } from './plantuml-lines';
import { labelText } from './sequence';
import type { SourceLine } from './sequence';
import type { FilePart } from '../../trace/file-parts';
import { namedPart } from '../io/named-parts';

const HEADING = /^ {0,3}#{1,6} (.+)/;
/** A `title` before an arrow is a participant. */
const TITLE = /^title(?: ?:| (?!<{0,2}-{1,2}[>x)]|<-))(.+)/i;
const MAX_FRONT_MATTER_LINES = 100;
const MAX_NAME_CHARS = 80;

/** A diagram is named by its Markdown heading, or else by its title. Its line number tells equal names apart. */
export function diagramNames(file: readonly SourceLine[], diagrams: readonly (readonly SourceLine[])[]): string[] {
  const names = plainNames(file, diagrams, headingsAbove(file));
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return names.map((name, k) => {
    const line = `line ${diagrams[k]![0]!.number}`;
    if (name === '') return line;
    return counts.get(name) === 1 ? name : `${name} (${line})`;
  });
}

/** Returns a function from the index of a diagram to its identity for notes, which has no line number. */
export function diagramParts(
  file: readonly SourceLine[],
  diagrams: readonly (readonly SourceLine[])[],
): (index: number) => FilePart {
  const headings = headingsAbove(file);
  const parts = plainNames(file, diagrams, headings).map((name, k) => ({
    name,
    content: () => diagrams[k]!.map(({ text }) => text).join(''),
  }));
  // A Markdown document with one diagram often gets a second one later.
  const needsReference = diagrams.length > 1 || Boolean(headings[diagrams[0]![0]!.number - 1]);
  return (index) => namedPart('diagram', parts, index, needsReference);
}

function plainNames(
  file: readonly SourceLine[],
  diagrams: readonly (readonly SourceLine[])[],
  headings: readonly string[],
): string[] {
  return diagrams.map((lines) =>
    truncatedLine(headings[lines[0]!.number - 1] || diagramTitle(file, lines), MAX_NAME_CHARS),
  );
}

/** Returns the title from a statement, from PlantUML's `title … end title`, or from Mermaid's front matter; or ''. */
export function diagramTitle(file: readonly SourceLine[], diagram: readonly SourceLine[]): string {
  const texts = [...diagram, ...frontMatterAbove(file, diagram[0]!)].map(({ text }) => text.trim());
  const start = texts.findIndex((text) => /^title$/i.test(text));
  const end = texts.findIndex((text) => /^end ?title$/i.test(text));
  if (start >= 0 && end > start) return labelText(withoutStyles(texts.slice(start + 1, end).join(' ')));
  const title = texts.map((text) => TITLE.exec(text)?.[1]).find((each) => each !== undefined);
  return labelText(withoutStyles(title ?? ''));
}

function frontMatterAbove(file: readonly SourceLine[], { number }: SourceLine): readonly SourceLine[] {
  const above = file.slice(Math.max(0, number - MAX_FRONT_MATTER_LINES), number - 1);
  const content = above.filter(({ text }) => !/^\s*(?:%%|$)/.test(text));
  const isDelimiter = ({ text }: SourceLine): boolean => text.trim() === '---';
  const last = content.pop();
  return last !== undefined && isDelimiter(last) ? content.slice(content.findLastIndex(isDelimiter) + 1) : [];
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
