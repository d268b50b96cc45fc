/** The search among the traces of a file or of the receiver. It lists an identifier to follow, and then their problems. */
import { QuickInputButtons, QuickPickItemKind, ThemeIcon, window } from 'vscode';
import type { QuickInputButton, QuickPickItem } from 'vscode';
import { grouped, groupedCountText } from '../../base/wording/count';
import { foundIdentifierText } from '../../span-analysis/follow/look-up';
import type { ListedProblem } from '../../span-analysis/lists/problem-groups';
import { problemTitle } from '../../span-analysis/lists/problem-text';
import type { TracePage, TraceQuery } from '../../span-analysis/lists/trace-query';
import { filterHint } from '../../span-analysis/lists/trace-search';
import type { FoundIdentifier, Identifier, LookUp } from '../../trace/identifier';
import { withoutIcons } from '../literal-text';
import type { Cancellation } from '../slices';
import { join, problemPickItemOf, quickPickItemOf } from './trace-items';

/** Resolves to undefined if it is cancelled. */
type ListTraces = (query: TraceQuery, cancellation: Cancellation) => Promise<TracePage | undefined>;

/** Resolves to undefined if it is cancelled. */
type LookUpIdentifier = (typed: string, cancellation: Cancellation) => Promise<LookUp | undefined>;

/** The ID of a trace to show, or an identifier to follow. */
interface Choice {
  readonly trace?: string;
  readonly identifier?: Identifier;
}

interface Item extends QuickPickItem, Choice {
  readonly problem?: ListedProblem;
}

const MAX_ITEMS = 200;
const MAX_PROBLEMS = 50;
const MAX_IDENTIFIERS = 10;

/** `noun` names one trace in the title. */
export function findTrace(
  list: ListTraces,
  lookUp: LookUpIdentifier,
  noun: string,
  onError: (error: unknown) => void,
): Promise<Choice | undefined> {
  const pick = window.createQuickPick<Item>();
  let newestFirst = false;
  /** The problem whose traces are listed. */
  let unfolded: ListedProblem | undefined;
  let current = { isCancellationRequested: false };

  async function search(): Promise<void> {
    current.isCancellationRequested = true;
    const own = (current = { isCancellationRequested: false });
    pick.busy = true;
    const query = { from: 0, count: MAX_ITEMS, filter: pick.value, problem: unfolded?.problem.key, newestFirst };
    const isTyped = query.filter !== '' && unfolded === undefined;
    const identifiers = isTyped ? await lookUp(query.filter, own) : undefined;
    const { found = [], advice } = identifiers ?? {};
    const followItems = found.slice(0, MAX_IDENTIFIERS).map(followItem);
    // The first search of a large recording takes longer than this lookup.
    if (followItems.length > 0 && !own.isCancellationRequested) showItems(followItems);
    const page = own.isCancellationRequested ? undefined : await list(query, own);
    if (page === undefined || own.isCancellationRequested) return;
    const { traces, total, gap } = page;
    const part = total > traces.length ? `${grouped(traces.length)} of ` : '';
    const subject = unfolded === undefined ? `${part}${groupedCountText(total, noun)}` : problemTitle(unfolded);
    pick.busy = false;
    pick.title = join(
      `${subject}, ${newestFirst ? 'newest' : 'worst'} first`,
      gap,
      total === 0 ? filterHint(query.filter) : undefined,
    );
    pick.buttons = [...(unfolded === undefined ? [] : [QuickInputButtons.Back]), sortButton(newestFirst)];
    const adviceItems = advice === undefined ? [] : [adviceItem(advice)];
    showItems([...followItems, ...itemsOf(page, unfolded === undefined && !newestFirst), ...adviceItems]);
  }
  /** The list has applied the filter, so the quick pick must not filter again. */
  const showItems = (items: readonly Item[]): void =>
    void (pick.items = items.map((item) => ({ ...item, alwaysShow: true })));
  const refresh = (): void => void search().catch(onError);

  pick.placeholder =
    'order 116, a service, a name, "a log line", key=value, >500ms, trace ID, or a status such as “failed”';
  // A quick pick sorts its matches by label. VS Code has this switch, although its types do not declare it yet.
  Object.assign(pick, { sortByLabel: false });
  pick.onDidChangeValue(refresh);
  pick.onDidTriggerButton((button) => {
    if (button === QuickInputButtons.Back) unfolded = undefined;
    else newestFirst = !newestFirst;
    refresh();
  });
  pick.onDidTriggerItemButton(({ item }) => {
    unfolded = item.problem;
    refresh();
  });
  pick.show();
  refresh();
  return new Promise((resolve) => {
    pick.onDidAccept(() => {
      const [item] = pick.selectedItems;
      if (item !== undefined && (item.trace ?? item.identifier) === undefined) return;
      resolve(item);
      pick.hide();
    });
    pick.onDidHide(() => {
      current.isCancellationRequested = true;
      resolve(undefined);
      pick.dispose();
    });
  });
}

function sortButton(isNewestFirst: boolean): QuickInputButton {
  return isNewestFirst
    ? { iconPath: new ThemeIcon('warning'), tooltip: 'Sort Worst First' }
    : { iconPath: new ThemeIcon('history'), tooltip: 'Sort Newest First' };
}

function itemsOf({ traces, problems, total }: TracePage, showsProblems: boolean): Item[] {
  const traceItems = traces.map((trace): Item => quickPickItemOf(trace, Date.now()));
  const buttons = [{ iconPath: new ThemeIcon('list-tree'), tooltip: 'Show the Traces of This Problem' }];
  const problemItems = problems
    .slice(0, showsProblems && total > 1 ? MAX_PROBLEMS : 0)
    .map((problem): Item => ({ ...problemPickItemOf(problem), problem, buttons }));
  const separator = (label: string): Item => ({ label, kind: QuickPickItemKind.Separator });
  const heading =
    problems.length > MAX_PROBLEMS ? `${MAX_PROBLEMS} of ${grouped(problems.length)} problems` : 'problems';
  return problemItems.length === 0
    ? traceItems
    : [separator(heading), ...problemItems, separator('traces'), ...traceItems];
}

function followItem(found: FoundIdentifier): Item {
  const { kind, value } = found;
  return { label: `$(git-merge) Follow ${withoutIcons(foundIdentifierText(found))}`, identifier: { kind, value } };
}

function adviceItem(advice: string): Item {
  return { label: '$(info) Nothing to follow', detail: withoutIcons(advice) };
}
