/** `faultline scenarios`: lists or searches the bundled scenarios, or prints one. */
import { ALL_OPTION, lineParts, pagedText } from '../paged';
import { createScenarioSearch, noScenarioText } from '../../notes/search/scenarios';
import { withAliases } from '../../notes/topics';
import { bundledPath, bundledScenario, gallery } from '../bundled';
import { JSON_OPTION } from '../command';
import type { Command } from '../command';
import { EXIT, printDiagnostic, reportUnknown } from '../io';
import { readUtf8Sync } from '../read-files';
import { table } from '../table';

export const scenarios: Command = {
  name: 'scenarios',
  usage: 'scenarios [ID] [--search TEXT] [--all] [--json]',
  summary: 'List or search the bundled scenarios and their topics, or print one as YAML.',
  options: [
    { name: 'search', value: 'TEXT', summary: 'List the scenarios for a term, in English or Russian, best first.' },
    ALL_OPTION,
    JSON_OPTION,
  ],
  files: { min: 0, max: 1, what: 'ID' },
  async run(args, io) {
    const index = gallery();
    const [id] = args.files;
    const named = id === undefined ? undefined : bundledScenario(id);
    if (id !== undefined && named === undefined)
      return reportUnknown(
        io,
        'scenario',
        id,
        index.scenarios.map((each) => each.id),
        'scenarios',
      );
    if (named !== undefined && !args.has('json')) {
      await io.out(readUtf8Sync(bundledPath(named.path)));
      return EXIT.ok;
    }
    const query = args.value('search')?.trim() ?? '';
    const list = named ? [named] : query === '' ? index.scenarios : createScenarioSearch(index)(query);
    if (args.has('json')) {
      const expanded = list.map((scenario) => ({ ...scenario, topics: withAliases(scenario.topics, index.topics) }));
      await io.out(`${JSON.stringify(expanded, null, 2)}\n`);
    } else if (list.length === 0) {
      printDiagnostic(io, noScenarioText(query));
    } else {
      const rows = list.map((each) => [each.id, each.chapter, each.model, each.title, each.topics.join(', ')]);
      const text = table([['id', 'chapter', 'model', 'title', 'topics'], ...rows]);
      await io.out(query === '' ? text : pagedText(lineParts(text), args));
    }
    return EXIT.ok;
  },
};
