/** `faultline notes`: lists the chapter notes, or prints a page, a section or the questions. */
import { GLOSSARY_PAGE } from '../../notes/markdown/anchors';
import { lookUpFigures, missingTexts } from '../../notes/book/look-up';
import type { BookMatch } from '../../notes/book/look-up';
import { sectionOfFigure } from '../../notes/search/notes';
import { CHAPTERS, chaptersOf } from '../../notes/course/chapters';
import { GLOSSARY } from '../../notes/course/gallery';
import type { GalleryNote } from '../../notes/course/gallery';
import { currentAnchor } from '../../notes/course/moved-anchors';
import type { Args } from '../args';
import { bundledPath, gallery } from '../inputs/bundled';
import { JSON_OPTION } from '../command';
import type { Command } from '../command';
import { EXIT, formatLines, inputError, printDiagnostic, reportUnknown } from '../output/io';
import type { ExitStatus, Io } from '../output/io';
import { printPage } from '../output/markdown-page';
import { ALL_OPTION, pagedText } from '../output/paged';
import { readUtf8Sync } from '../files/read-files';

export const notes: Command = {
  name: 'notes',
  usage: 'notes [PAGE[#HEADING]] [--questions CHAPTER] [--all] [--json]',
  details: [
    'PAGE is a name from the list, such as ch8/timeouts, or glossary. For “figure 8-4”, it lists the sections.',
  ],
  options: [
    {
      name: 'questions',
      value: 'CHAPTER',
      summary: 'Print the questions of a chapter (ch8) or a page, with their answers.',
    },
    ALL_OPTION,
    { ...JSON_OPTION, summary: 'Print the list as JSON, for scripts.' },
  ],
  files: { min: 0, max: 10, what: 'PAGE' },
  async run(args, io) {
    const list = gallery().notes;
    const reference = args.files.length === 0 ? undefined : args.files.join(' ');
    if (args.has('json') && (reference !== undefined || args.has('questions')))
      return inputError(io, '--json is for the list of pages only');
    if (args.has('questions')) return printQuestions(args.value('questions')!, args, io);
    if (reference === undefined) {
      await io.out(args.has('json') ? `${JSON.stringify(list, null, 2)}\n` : list.map(noteText).join('\n'));
      return EXIT.ok;
    }
    const [page = '', anchor = ''] = reference.split('#');
    const path = page === GLOSSARY_PAGE ? GLOSSARY : list.find((note) => note.page === page)?.path;
    const figures = path === undefined ? lookUpFigures(gallery(), reference) : [];
    if (figures.length > 0) return printFigures(figures, io);
    if (path === undefined)
      return reportUnknown(
        io,
        'page',
        page,
        list.map((note) => note.page),
        'notes',
      );
    return printPage(page, readUtf8Sync(bundledPath(path)), currentAnchor(page, anchor), args, io);
  },
};

async function printFigures(figures: readonly BookMatch[], io: Io): Promise<ExitStatus> {
  for (const text of missingTexts(figures)) printDiagnostic(io, text);
  for (const figure of figures) {
    const see = sectionOfFigure(gallery(), figure);
    if (see !== undefined) await io.out(formatLines([`${see}: ${figure.label}`]));
  }
  return EXIT.ok;
}

async function printQuestions(scope: string, args: Args, io: Io): Promise<ExitStatus> {
  const all = chaptersOf(gallery()).flatMap(({ pages }) => pages.map(({ note }) => note));
  const pages = all.filter(({ page }) => page === scope || page.startsWith(`${scope}/`));
  if (pages.length === 0)
    return reportUnknown(io, 'chapter or page', scope, [...CHAPTERS.keys(), ...all.map(({ page }) => page)], 'notes');
  const parts = pages.flatMap((note) =>
    questionsOf(note).map((question, i) => ({
      text: `${i === 0 ? `# ${note.title} (${note.page})\n\n` : ''}${question}\n`,
      name: `--questions ${note.page}`,
    })),
  );
  await io.out(parts.length === 0 ? `${scope} has no questions.\n` : pagedText(parts, args));
  return EXIT.ok;
}

/** Returns each question with its choices and its answer, as Markdown without the quotation marks. */
function questionsOf({ path }: GalleryNote): string[] {
  const quotations = readUtf8Sync(bundledPath(path)).match(/^> \*\*(?:Question|Predict)\b.*\n(?:>.*\n)*/gm) ?? [];
  return quotations.map((quotation) => quotation.replace(/^> ?/gm, ''));
}

function noteText({ page, title, headings, scenarios }: GalleryNote): string {
  const subheadings = headings.filter(({ level }) => level > 1);
  return [
    `${page}: ${title}`,
    ...subheadings.map(({ anchor, title: heading, level }) => `${'  '.repeat(level - 1)}${page}#${anchor}: ${heading}`),
    `  scenarios: ${scenarios.join(', ') || 'none'}`,
    '',
  ].join('\n');
}
