/** `faultline scenarios`: lists or searches the bundled scenarios. */
import { createScenarioSearch, noScenarioText } from '../../notes/search/scenarios';
import { withAliases } from '../../notes/topics';
import { gallery } from '../bundled';
import { JSON_OPTION, NO_FILES } from '../command';
import type { Command } from '../command';
import { EXIT, printDiagnostic } from '../io';
import { table } from '../table';

export const scenarios: Command = {
  name: 'scenarios',
  usage: 'scenarios [--search TEXT] [--json]',
  summary: 'List or search the bundled scenarios and their topics.',
  options: [
    { name: 'search', value: 'TEXT', summary: 'List the scenarios for a term, in English or Russian, best first.' },
    JSON_OPTION,
  ],
  files: NO_FILES,
  async run(args, io) {
    const index = gallery();
    const query = args.value('search')?.trim() ?? '';
    const list = query === '' ? index.scenarios : createScenarioSearch(index)(query);
    if (args.has('json')) {
      const expanded = list.map((scenario) => ({ ...scenario, topics: withAliases(scenario.topics, index.topics) }));
      await io.out(`${JSON.stringify(expanded, null, 2)}\n`);
    } else if (list.length === 0) {
      printDiagnostic(io, noScenarioText(query));
    } else {
      const rows = list.map(({ id, chapter, model, title, topics }) => [id, chapter, model, title, topics.join(', ')]);
      await io.out(table([['id', 'chapter', 'model', 'title', 'topics'], ...rows]));
    }
    return EXIT.ok;
  },
};
