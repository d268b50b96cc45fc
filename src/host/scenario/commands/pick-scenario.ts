/** “Open Scenario…”: lists the scenarios and traces of the workspace and the bundled scenarios, and searches them and the chapter notes. */
import { workspace } from 'vscode';
import type { QuickPickItem } from 'vscode';
import { baseName } from '../../../base/files/relative-path';
import { chapterLabel, chaptersOf } from '../../../notes/course/chapters';
import type { Gallery, GalleryScenario } from '../../../notes/course/gallery';
import { isOnPath } from '../../../notes/course/paths';
import type { SearchEntry } from '../../../notes/search/search-index';
import type { Starter } from '../../../scenario/starters';
import { uriOf } from '../../gallery';
import type { ListedFile } from '../../listed-file';
import type { Host } from '../../host';
import { separator, showSearchPick } from '../../search-pick';
import type { SearchChoices } from '../../search-pick';
import { bookEdition } from '../../settings';
import { titleOf, workspaceFiles } from '../../workspace-view';
import type { SectionMerger } from './section-choices';

/** `everything` adds the sections of the chapter notes. */
type ListedKinds = 'scenarios' | 'scenarios and traces' | 'everything';
type Choice = QuickPickItem & { readonly file?: ListedFile; readonly starter?: Starter };

/** Bundled scenarios that are listed before all others. */
export interface ScenarioGroup {
  readonly title: string;
  readonly scenarios: readonly GalleryScenario[];
}

/** Resolves to undefined if the user cancels, or chooses a starter, which is copied and opened here. */
export async function pickScenario(
  host: Host,
  kinds: ListedKinds = 'scenarios and traces',
  suggested: Promise<readonly ScenarioGroup[]> = Promise.resolve([]),
  openDiagrams: readonly Choice[] = [],
): Promise<ListedFile | undefined> {
  const placeholder = 'Search scenarios by topic, question or figure, such as “write skew” or “figure 8-4”';
  const chosen = await showSearchPick(
    placeholder,
    loadChoices(host, kinds, suggested, openDiagrams),
    ({ file, starter }) => file ?? starter,
  );
  if (chosen === undefined || 'uri' in chosen) return chosen;
  await (await import('../../code/new-project')).copyStarter(host, chosen);
  return undefined;
}

async function loadChoices(
  host: Host,
  kinds: ListedKinds,
  suggested: Promise<readonly ScenarioGroup[]>,
  openDiagrams: readonly Choice[],
): Promise<SearchChoices<Choice>> {
  const [groups, files, gallery, { createScenarioSearch, noScenarioTexts }, { bookLabelOf, lookUpInBook }] =
    await Promise.all([
      suggested,
      workspaceFiles().then((all) => all.filter(({ kind }) => kind === 'scenario' || kinds !== 'scenarios')),
      host.gallery(),
      import('../../../notes/search/scenarios'),
      import('../../../notes/book/look-up'),
    ]);
  const own = await Promise.all(files.map(workspaceEntry));
  // A starter has no file yet, so it is no choice for a command that needs a scenario's run.
  const starters = kinds === 'scenarios' ? [] : (await import('./starter-choices')).STARTER_ENTRIES;
  const search = createScenarioSearch<Choice>(gallery, [...own, ...starters], bookEdition());
  const open = openDiagrams.map((choice) => ({ ...choice, alwaysShow: true }));
  let withSections: SectionMerger | undefined;
  const loadSections = async (): Promise<void> => {
    withSections = await (await import('./section-choices')).loadSectionMerger(host);
  };
  return {
    extended: kinds === 'everything' ? loadSections() : undefined,
    all: [
      ...(open.length > 0 ? [separator('Open diagrams'), ...open] : []),
      ...groups.flatMap(groupChoices),
      ...(own.length > 0 ? [separator('In this workspace')] : []),
      ...own.map(({ item }) => item),
      ...byChapter(gallery),
    ],
    search(query) {
      const inBook = lookUpInBook(gallery, query, bookEdition());
      const found = search(query).map((item) =>
        'label' in item ? item : { ...bundledChoice(item), detail: bookLabelOf(inBook, item) },
      );
      const rows = [...open.filter(({ label }) => label.toLowerCase().includes(query.trim().toLowerCase())), ...found];
      const missing = noScenarioTexts(query, inBook, rows.length).map((label) => ({ label, alwaysShow: true }));
      // The reader's edition is first, even if no scenario shows its figure.
      if (inBook[0]?.scenarios.length === 0) return [...missing, ...rows];
      // A figure or a chapter has a definite list.
      if (withSections === undefined || inBook.length > 0) return [...rows, ...missing];
      return [...missing, ...withSections(query, rows)];
    },
  };
}

/** The user's own file outranks a bundled scenario with the same title or file name. */
async function workspaceEntry(file: ListedFile): Promise<SearchEntry<Choice>> {
  const title = await titleOf(file);
  const path = workspace.asRelativePath(file.uri);
  const fileName = baseName(path);
  return {
    item: { label: title, description: path, alwaysShow: true, file },
    title,
    names: [title, path, fileName, fileName.split('.')[0]!].map((name) => ({ name, weight: 1.1 })),
    text: '',
  };
}

function groupChoices({ title, scenarios }: ScenarioGroup): Choice[] {
  return scenarios.length === 0 ? [] : [separator(title), ...scenarios.map(bundledChoice)];
}

function byChapter(gallery: Gallery): Choice[] {
  return chaptersOf(gallery).flatMap(({ id, pages, rest }) => [
    separator(chapterLabel(id, bookEdition())),
    ...[...pages.flatMap(({ scenarios }) => scenarios), ...rest].map(bundledChoice),
  ]);
}

function bundledChoice(scenario: GalleryScenario): Choice {
  return {
    label: scenario.title,
    description: scenario.topics.join(' · '),
    alwaysShow: true,
    file: { uri: uriOf(scenario), kind: 'scenario', ...(isOnPath(scenario.id) && { isOnPath: true }) },
  };
}
