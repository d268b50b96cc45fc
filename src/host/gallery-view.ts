/** The tree view of bundled notes and scenarios in the activity bar. */
import {
  Disposable,
  EventEmitter,
  MarkdownString,
  ThemeColor,
  ThemeIcon,
  TreeItem,
  TreeItemCollapsibleState,
  commands,
  window,
} from 'vscode';
import type { AccessibilityInformation, TreeDataProvider } from 'vscode';
import type { Gallery, GalleryScenario } from '../notes/gallery';
import { countText } from '../base/count';
import { isDone, isMissed, stateOf, tallyOf, progressTallyText } from '../notes/progress';
import type { Progress } from '../notes/progress';
import { bundledUri, scenarioIdOf } from './bundled-files';
import { REPEATED_SCENARIOS, chaptersOf, numberedName, titleInBothEditions } from '../notes/chapters';
import type { Chapter, Page } from '../notes/chapters';
import { GLOSSARY_PATH, uriOf } from './gallery';
import { createNoteMarks } from './notes/lists/note-marks';
import type { Host } from './host';
import type { ListedFile } from './listed-file';
import { pathOf } from '../notes/paths';
import type { Prediction } from '../notes/predictions/prediction';
import type { Puzzle } from '../puzzles/catalogue';
import { puzzleStateText } from './puzzles/puzzle-progress';

type Item =
  | { readonly is: 'chapter'; readonly chapter: Chapter; readonly path: readonly Item[]; readonly more: Item }
  | { readonly is: 'missed'; readonly chapter: Chapter; readonly count: number }
  | { readonly is: 'puzzle'; readonly puzzle: Puzzle; readonly id: string }
  | { readonly is: 'puzzles'; readonly children: readonly Item[] }
  | { readonly is: 'more'; readonly chapter: Chapter; readonly children: readonly Item[] }
  | ({ readonly is: 'page'; readonly page: Page; readonly children: readonly Item[] } & ListedFile)
  | ({ readonly is: 'glossary'; readonly terms: number } & ListedFile)
  | ({ readonly is: 'scenario'; readonly scenario: GalleryScenario } & ListedFile);

export function registerGalleryView(host: Host): Disposable {
  const changed = new EventEmitter<undefined>();
  const marks = createNoteMarks(() => changed.fire(undefined), host.onError);
  let roots: readonly Item[] | undefined;
  const loadRoots = async (): Promise<readonly Item[]> => {
    const gallery = await host.gallery().catch((error: unknown) => {
      // The view shows its failure message only once loading has failed.
      void commands.executeCommand('setContext', 'faultline.chaptersFailed', true);
      throw error;
    });
    const { PUZZLES } = await import('../puzzles/catalogue');
    return (roots ??= rootItems(gallery, PUZZLES));
  };
  const provider: TreeDataProvider<Item> = {
    onDidChangeTreeData: changed.event,
    getChildren: async (item) =>
      item ? [...missedRow(item, host.progress.now), ...childrenOf(item)] : [...(await loadRoots())],
    getParent: (item) => findItem(roots ?? [], (each) => childrenOf(each).includes(item)),
    async getTreeItem(item) {
      const { openPrediction } = await import('../notes/predictions/all');
      const { now } = host.progress;
      const row = treeItem(item, now, item.is === 'scenario' ? openPrediction(now, item.scenario.id) : undefined);
      marks.mark(row, scenariosIn([item]));
      return row;
    },
  };
  const tree = window.createTreeView('faultline.gallery', { treeDataProvider: provider, showCollapseAll: true });
  marks.follow(tree.visible);
  let selectedId: string | undefined;
  const selectActiveScenario = async (): Promise<void> => {
    const uri = host.views.active()?.uri;
    const id = uri && scenarioIdOf(uri);
    if (!tree.visible || id === undefined || id === selectedId) return;
    selectedId = id;
    const item = rowOf(await loadRoots(), id, host.progress.now.chapter);
    if (item && !tree.selection.includes(item)) await tree.reveal(item);
  };
  const followActiveView = (): void => void selectActiveScenario().catch(host.onError);
  return Disposable.from(
    changed,
    tree,
    marks,
    commands.registerCommand('faultline.askMissedQuestions', async (chapter: string) =>
      (await import('./notes/reading/missed-questions')).askMissedQuestions(host, chapter),
    ),
    host.progress.onDidChange(() => changed.fire(undefined)),
    host.views.changed.on(followActiveView),
    tree.onDidChangeVisibility(followActiveView),
    tree.onDidChangeVisibility(({ visible }) => marks.follow(visible)),
  );
}

function rootItems(gallery: Gallery, puzzles: readonly Puzzle[]): Item[] {
  const { length: terms } = gallery.glossary;
  return [
    ...chaptersOf(gallery).map((chapter) => chapterItem(chapter, pathOf(gallery, chapter.id), puzzles)),
    { is: 'puzzles', children: puzzles.map((puzzle) => ({ is: 'puzzle', puzzle, id: `puzzles/${puzzle.id}` })) },
    ...(terms > 0 ? [{ is: 'glossary', terms, uri: bundledUri(GLOSSARY_PATH), kind: 'note' } as const] : []),
  ];
}

function chapterItem(chapter: Chapter, path: readonly GalleryScenario[], puzzles: readonly Puzzle[]): Item {
  const offPath = (scenarios: readonly GalleryScenario[]): Item[] =>
    scenarios
      .filter((each) => !path.includes(each) && !REPEATED_SCENARIOS.has(each.id))
      .map((each) => scenarioItem(each, chapter));
  const pages = chapter.pages.map((page): Item => ({
    is: 'page',
    page,
    children: offPath(page.scenarios),
    uri: uriOf(page.note),
    kind: 'note',
  }));
  const more: Item = { is: 'more', chapter, children: [...pages, ...offPath(chapter.rest)] };
  const steps = path.map((scenario): Item => ({ ...scenarioItem(scenario, chapter), isOnPath: true }));
  const exercises = puzzles
    .filter((puzzle) => puzzle.chapter === chapter.id)
    .map((puzzle): Item => ({ is: 'puzzle', puzzle, id: `${chapter.id}/puzzles/${puzzle.id}` }));
  return { is: 'chapter', chapter, path: [...steps, ...exercises], more };
}

function scenarioItem(scenario: GalleryScenario, chapter: Chapter): Item & { readonly is: 'scenario' } {
  return { is: 'scenario', scenario, uri: uriOf(scenario), kind: 'scenario', listedIn: chapter.id };
}

/** A chapter with missed questions starts with a row that asks them again. */
function missedRow(item: Item, progress: Progress): Item[] {
  if (item.is !== 'chapter') return [];
  const count = missedCount(item, progress);
  return count === 0 ? [] : [{ is: 'missed', chapter: item.chapter, count }];
}

/** Counts the missed predictions of all scenarios of a chapter, and the missed questions of its notes. */
function missedCount(item: Item & { readonly is: 'chapter' }, progress: Progress): number {
  const sections = item.chapter.pages.flatMap(({ note }) => note.sections);
  return tallyOf(progress, scenariosIn([item]), sections).missed;
}

/** Returns the row of a scenario in the followed chapter, or else in its own chapter, which comes first. */
function rowOf(roots: readonly Item[], id: string, followed: string | undefined): Item | undefined {
  const isRow = (item: Item): boolean => item.is === 'scenario' && item.scenario.id === id;
  const ofFollowed = roots.filter((root) => root.is === 'chapter' && root.chapter.id === followed);
  return findItem(ofFollowed, isRow) ?? findItem(roots, isRow);
}

function childrenOf(item: Item): readonly Item[] {
  if (item.is === 'chapter') return [...item.path, item.more];
  return 'children' in item ? item.children : [];
}

function findItem(items: readonly Item[], matches: (item: Item) => boolean): Item | undefined {
  for (const item of items) {
    const found = matches(item) ? item : findItem(childrenOf(item), matches);
    if (found) return found;
  }
  return undefined;
}

function scenariosIn(items: readonly Item[]): GalleryScenario[] {
  return items.flatMap((item) => (item.is === 'scenario' ? [item.scenario] : scenariosIn(childrenOf(item))));
}

/** An open `prediction` replaces the title and the topics of its scenario, because they can name the result. */
function treeItem(item: Item, progress: Progress, prediction: Prediction | undefined): TreeItem {
  const { None, Collapsed } = TreeItemCollapsibleState;
  switch (item.is) {
    case 'chapter': {
      const row = new TreeItem(numberedName(item.chapter), Collapsed);
      row.id = item.chapter.id;
      const tally = { ...tallyOf(progress, scenariosIn(item.path), []), missed: missedCount(item, progress) };
      row.description = [
        ...(tally.stepped > 0 ? [`${tally.stepped}/${tally.scenarios}`] : []),
        ...(tally.missed > 0 ? [`${tally.missed} missed`] : []),
      ].join(', ');
      const details = [titleInBothEditions(item.chapter), item.chapter.topic, progressTallyText(tally)];
      row.tooltip = details.filter((part) => part !== '').join(' · ');
      row.accessibilityInformation = { label: row.tooltip };
      row.contextValue = 'chapter';
      return row;
    }
    case 'missed': {
      const row = new TreeItem(`Ask ${countText(item.count, 'missed question')} again`, None);
      row.id = `${item.chapter.id}/missed`;
      row.iconPath = new ThemeIcon('debug-restart');
      row.command = { command: 'faultline.askMissedQuestions', title: 'Ask', arguments: [item.chapter.id] };
      return row;
    }
    case 'more': {
      const row = new TreeItem('More', Collapsed);
      row.id = `${item.chapter.id}/more`;
      row.description = `chapter notes and ${countText(scenariosIn(item.children).length, 'scenario', 'no')}`;
      return row;
    }
    case 'page': {
      const { note, scenarios } = item.page;
      const row = new TreeItem(note.title, item.children.length > 0 ? Collapsed : None);
      row.id = note.page;
      const tally = tallyOf(progress, scenarios, note.sections);
      row.iconPath = tally.missed > 0 ? missedIcon() : isDone(tally) ? doneIcon() : new ThemeIcon('book');
      row.description = progressTallyText(tally);
      row.contextValue = 'notePage';
      row.tooltip = new MarkdownString(
        `**${escapeMarkdown(note.title)}**\n\nA note with ${countText(scenarios.length, 'scenario', 'no')}${tally.questions > 0 ? ` and ${countText(tally.questions, 'question', 'no')}` : ''}.${row.description === '' ? '' : ` ${escapeMarkdown(row.description)}.`}`,
      );
      row.command = { command: 'faultline.openItem', title: 'Open', arguments: [item] };
      return row;
    }
    case 'puzzles': {
      const row = new TreeItem('Puzzles', Collapsed);
      row.id = 'puzzles';
      row.description = 'write the protocol yourself';
      return row;
    }
    case 'puzzle': {
      const { title, summary } = item.puzzle;
      const row = new TreeItem(item.id.startsWith('puzzles/') ? title : `Puzzle: ${title}`, None);
      row.id = item.id;
      row.description = puzzleStateText(progress, item.puzzle);
      row.iconPath = row.description === 'solved' ? doneIcon() : new ThemeIcon('code');
      row.accessibilityInformation = accessibleLabel(row);
      row.contextValue = 'puzzle';
      row.tooltip = new MarkdownString(`**${escapeMarkdown(title)}**\n\n${escapeMarkdown(summary)}`);
      row.command = { command: 'faultline.solvePuzzle', title: 'Solve', arguments: [item] };
      return row;
    }
    case 'glossary': {
      const row = new TreeItem('Glossary', None);
      row.id = 'glossary';
      row.iconPath = new ThemeIcon('symbol-text');
      row.description = countText(item.terms, 'term', 'no');
      row.contextValue = 'notePage';
      row.command = { command: 'faultline.openItem', title: 'Open', arguments: [item] };
      return row;
    }
    case 'scenario': {
      const { id, model, chapter } = item.scenario;
      const { title, topics } = prediction === undefined ? item.scenario : { title: prediction.title, topics: [] };
      const row = new TreeItem(title, None);
      row.id = item.listedIn === chapter ? id : `${item.listedIn}/${id}`;
      const state = isMissed(progress, id) ? 'missed' : stateOf(progress, id);
      row.iconPath =
        state === 'missed' ? missedIcon() : state === 'stepped' ? doneIcon() : new ThemeIcon('git-compare');
      row.description = STATES[state];
      row.accessibilityInformation = accessibleLabel(row);
      row.contextValue = 'bundledScenario';
      row.tooltip = new MarkdownString(
        `**${escapeMarkdown(title)}**\n\n${topics.length > 0 ? `Topics: ${escapeMarkdown(topics.join(', '))}.\n\n` : ''}Protocol: ${escapeMarkdown(model)}.`,
      );
      row.command = { command: 'faultline.openItem', title: 'Open', arguments: [item] };
      return row;
    }
  }
}

const STATES = { new: '', opened: 'opened', stepped: 'stepped through', missed: 'question missed' } as const;

function accessibleLabel({ label, description }: TreeItem): AccessibilityInformation {
  return { label: [label, description].filter((part) => part !== '').join(', ') };
}

function doneIcon(): ThemeIcon {
  return new ThemeIcon('pass', new ThemeColor('testing.iconPassed'));
}

function missedIcon(): ThemeIcon {
  return new ThemeIcon('error', new ThemeColor('testing.iconFailed'));
}

// Titles are plain text and must not be interpreted as Markdown.
function escapeMarkdown(text: string): string {
  return text.replace(/[\\`*_{}[\]()#+\-.!<>|~]/g, '\\$&');
}
