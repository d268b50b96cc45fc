/** Writes the tables of a summary for study notes. It has no links, because a run's address works only in VS Code. */
import { EDITIONS } from '../../base/edition';
import type { Edition } from '../../base/edition';
import type { SummaryCell, SummaryTable } from './summary-tables';
import { chapterName } from './chapters';
import { SUMMARIES } from './summaries';

const MAX_HEADING_LEVEL = 6;

export function summaryTitle(chapter: string, edition: Edition): string {
  return `${chapterName(chapter, edition)[1]}: problems, remedies and costs`;
}

/** Returns the headings of all summaries. */
export function summaryHeadings(): string[] {
  return [...SUMMARIES].flatMap(([chapter, { sections }]) => [
    ...EDITIONS.map((edition) => summaryTitle(chapter, edition)),
    ...sections.map(({ question }) => question),
  ]);
}

/** `level` is that of the title. */
export function summaryMarkdown(chapter: string, edition: Edition, level: number): string {
  const blocks = SUMMARIES.get(chapter)!.sections.flatMap(({ question, tables }) => [
    heading(question, level + 1),
    ...tables.map(tableMarkdown),
  ]);
  return [heading(summaryTitle(chapter, edition), level), ...blocks].join('\n\n');
}

function heading(title: string, level: number): string {
  return `${'#'.repeat(Math.min(level, MAX_HEADING_LEVEL))} ${title}`;
}

function tableMarkdown({ head, rows, source }: SummaryTable): string {
  const body = rows.map((row) => row.map(cellMarkdown)).map(([header, ...cells]) => [header || '*or*', ...cells]);
  const lines = [head.map(cellMarkdown), head.map(() => '---'), ...body].map(rowMarkdown);
  return lines.join('\n') + (source === undefined ? '' : `\n\nSources: ${source}`);
}

function rowMarkdown(cells: readonly string[]): string {
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
}

function cellMarkdown({ name, text, result }: SummaryCell): string {
  if (name === undefined) return text ?? '';
  if (text === undefined) return `**${name}**`;
  return result === undefined ? `**${name}.** ${text}` : `**${name}** ${text}`;
}
