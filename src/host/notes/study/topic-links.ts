/** The topic links of an open Markdown document, for its hovers, underlines and code lenses. */
import { CodeLens, Range } from 'vscode';
import type { TextDocument } from 'vscode';
import { byEdition } from '../../../base/edition';
import { originalColumn } from '../../../notes/encoding/repair';
import { createLinkReader, sectionsOfLink } from '../../../notes/matching/document-links';
import type { DocumentLinks, LinkReader } from '../../../notes/matching/document-links';
import { PUZZLES } from '../../../puzzles/catalogue';
import type { Host } from '../../host';
import { repairedDocument } from '../../documents/encoding-repair';
import { studyPath } from '../../documents/study-files';
import { bookEdition } from '../../settings';
import type { StudyOrigin } from './study-origins';

/** The argument of `faultline.showSection`: a heading, scenario ids, and sections of the chapter notes. */
export interface ShowSectionArgs {
  readonly title: string;
  readonly scenarios: readonly string[];
  readonly sees: readonly string[];
  /** The heading, unless it is that of a whole chapter. */
  readonly origin?: StudyOrigin;
}

let readLinks: LinkReader | undefined;
const caches = byEdition(
  () => new WeakMap<TextDocument, { readonly version: number; readonly links: DocumentLinks }>(),
);

/** The columns of a link are those of the repaired text. */
export async function topicLinksOf(host: Host, document: TextDocument): Promise<DocumentLinks> {
  const gallery = await host.gallery();
  readLinks ??= createLinkReader(gallery, PUZZLES);
  const edition = bookEdition();
  const cache = caches[edition];
  let cached = cache.get(document);
  if (cached?.version !== document.version)
    cache.set(
      document,
      (cached = {
        version: document.version,
        links: readLinks(repairedDocument(document).text, studyPath(document), edition),
      }),
    );
  return cached.links;
}

/** Resolves to the range of the linked figure or term in each of some lines. */
export async function linkedRanges(host: Host, document: TextDocument, lines: readonly number[]): Promise<Range[]> {
  const links = await topicLinksOf(host, document);
  const lineAt = repairedLines(document);
  return lines.flatMap((line) => {
    const figures = links.figuresAt(line);
    const link = figures?.matches.some(({ scenarios }) => scenarios.length > 0) ? figures : links.at(line);
    if (link === undefined) return [];
    const columnOf = (column: number): number => originalColumn(document.lineAt(line).text, lineAt(line), column);
    return [new Range(line, columnOf(link.start), line, columnOf(link.end))];
  });
}

function repairedLines(document: TextDocument): (line: number) => string {
  const { text, codePage } = repairedDocument(document);
  const lines = codePage === undefined ? [] : text.split(/\r?\n/);
  return (line) => lines[line] ?? document.lineAt(line).text;
}

export async function headingLenses(host: Host, document: TextDocument): Promise<CodeLens[]> {
  const gallery = await host.gallery();
  const links = await topicLinksOf(host, document);
  const lineAt = repairedLines(document);
  return links.headings.flatMap((line) => {
    const link = links.at(line);
    if (link === undefined) return [];
    const range = new Range(line, 0, line, 0);
    const title = lineAt(line).slice(link.start, link.end);
    const args: ShowSectionArgs = {
      title,
      scenarios: link.scenarios.map(({ id }) => id),
      sees: sectionsOfLink(gallery, link, title),
      ...(link.kind !== 'chapter' && { origin: { document: document.uri.toString(), line } }),
    };
    const section = new CodeLens(range, {
      title: `Scenarios for this ${link.kind === 'chapter' ? 'chapter' : 'section'} (${link.scenarios.length})`,
      tooltip: 'Open a scenario or the chapter notes to the side',
      command: 'faultline.showSection',
      arguments: [args],
    });
    const solve = PUZZLES.filter(({ id }) => id === link.puzzle).map(
      (puzzle) =>
        new CodeLens(range, {
          title: `Solve the Puzzle: ${puzzle.title}`,
          tooltip: puzzle.summary,
          command: 'faultline.solvePuzzle',
          arguments: [puzzle.id],
        }),
    );
    return link.scenarios.length === 0 ? solve : [section, ...solve];
  });
}
