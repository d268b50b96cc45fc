/** `faultline scenarios`: lists or searches the bundled scenarios, or prints one. */
import { ALL_OPTION, lineParts, pagedText } from '../output/paged';
import { nearest } from '../../base/wording/suggest';
import { bookLabelOf, lookUpInBook } from '../../notes/book/look-up';
import type { BookMatch } from '../../notes/book/look-up';
import { CHAPTERS } from '../../notes/course/chapters';
import type { GalleryScenario } from '../../notes/course/gallery';
import { NOT_SHOWN } from '../../notes/matching/name-scope';
import { createScenarioSearch, noScenarioTexts } from '../../notes/search/scenarios';
import { starterEntries } from '../../notes/search/starters';
import { withAliases } from '../../notes/course/topics';
import { STARTERS } from '../../scenario/starters';
import type { Starter } from '../../scenario/starters';
import { bundledPath, bundledScenario, gallery } from '../inputs/bundled';
import { JSON_OPTION } from '../command';
import type { Command } from '../command';
import { EXIT, formatLines, printDiagnostic, reportUnknown } from '../output/io';
import { readUtf8Sync } from '../files/read-files';
import { table } from '../output/table';

export const scenarios: Command = {
  name: 'scenarios',
  usage: 'scenarios [ID | WORDS…] [--search TEXT] [--all] [--json]',
  details: ['WORDS are a term, a question, or the number of a figure or a chapter, in English or Russian.'],
  options: [
    { name: 'search', value: 'TEXT', summary: 'Search for TEXT, even if it looks like an id.' },
    ALL_OPTION,
    JSON_OPTION,
  ],
  files: { min: 0, max: 100, what: 'ID' },
  async run(args, io) {
    const index = gallery();
    const words = args.files.join(' ');
    const named = bundledScenario(words);
    if (named !== undefined) {
      await io.out(args.has('json') ? jsonText([named], []) : readUtf8Sync(bundledPath(named.path)));
      return EXIT.ok;
    }
    const query = `${args.value('search') ?? ''} ${words}`.trim();
    const inBook = lookUpInBook(index, query);
    const found =
      query === ''
        ? index.scenarios
        : createScenarioSearch(
            index,
            starterEntries((each) => each),
          )(query);
    const list = found.filter(isScenario);
    const starters = formatLines(found.flatMap((each) => (isScenario(each) ? [] : [starterLine(each)])));
    const ids = index.scenarios.map(({ id }) => id);
    if (!args.has('search') && inBook.length === 0 && isMistypedId(words, ids, found.length > 0))
      return reportUnknown(io, 'scenario', words, ids, 'scenarios');
    if (args.has('json')) {
      await io.out(jsonText(list, inBook));
      // Each item of the JSON is a scenario that `run` accepts, which a starter is not.
      io.err(starters);
      return EXIT.ok;
    }
    for (const text of noScenarioTexts(query, inBook, found.length)) printDiagnostic(io, text);
    if (found.length === 0) return EXIT.ok;
    const rows = list.length === 0 ? '' : tableText(list, inBook);
    const page = query === '' ? rows : pagedText(lineParts(rows), args);
    const parts = isScenario(found[0]!) ? [page, starters] : [starters, page];
    await io.out(parts.filter((part) => part !== '').join('\n'));
    return EXIT.ok;
  },
};

function isScenario(found: GalleryScenario | Starter): found is GalleryScenario {
  return 'path' in found;
}

function starterLine({ id, summary }: Starter): string {
  return `Starter ${id}: ${summary} Copy it with: faultline new NAME --from ${id}`;
}

/** A single word counts as an id if it has a separator, resembles an id or finds nothing, unless it is a known name. */
function isMistypedId(word: string, ids: readonly string[], hasResults: boolean): boolean {
  if (!/^[\w./-]+$/.test(word)) return false;
  const names = [
    ...CHAPTERS.keys(),
    ...NOT_SHOWN,
    ...STARTERS.flatMap(({ terms, related }) => [...terms, ...related]),
    ...gallery().topics.flatMap(({ term, aliases }) => [term, ...aliases]),
  ];
  if (names.some((name) => name.toLowerCase().replaceAll(' ', '-') === word.toLowerCase())) return false;
  return !hasResults || /[-_/]/.test(word) || nearest(word, ids) !== undefined;
}

function jsonText(list: readonly GalleryScenario[], inBook: readonly BookMatch[]): string {
  const expanded = list.map((scenario) => ({
    ...scenario,
    // The keys of the faults are internal.
    faults: undefined,
    topics: withAliases(scenario.topics, gallery().topics),
    ...(inBook.length > 0 && { inBook: bookLabelOf(inBook, scenario) }),
  }));
  return `${JSON.stringify(expanded, null, 2)}\n`;
}

function tableText(list: readonly GalleryScenario[], inBook: readonly BookMatch[]): string {
  if (inBook.length > 0)
    return table([
      ['id', 'in the book', 'title'],
      ...list.map((each) => [each.id, bookLabelOf(inBook, each), each.title]),
    ]);
  const rows = list.map((each) => [each.id, each.chapter, each.model, each.title, each.topics.join(', ')]);
  return table([['id', 'chapter', 'model', 'title', 'topics'], ...rows]);
}
