/** “Find Received Trace…”: searches all kept traces by their spans, logs, status or ID. */
import { ThemeIcon, window } from 'vscode';
import type { QuickPickItem } from 'vscode';
import { countText, grouped } from '../../base/wording/count';
import type { LiveFeed } from './live-feed';
import { quickPickItemOf } from './trace-items';

const MAX_ITEMS = 200;

/** Resolves to the ID of the chosen trace. */
export function findReceived(feed: LiveFeed, onError: (error: unknown) => void): Promise<string | undefined> {
  const pick = window.createQuickPick<QuickPickItem & { readonly trace: string }>();
  let newestFirst = false;
  let queries = 0;

  async function search(): Promise<void> {
    const query = ++queries;
    pick.busy = true;
    const { traces, total } = await feed.list({ from: 0, count: MAX_ITEMS, filter: pick.value, newestFirst });
    if (query !== queries) return;
    pick.busy = false;
    const part = total > traces.length ? `${grouped(traces.length)} of ` : '';
    pick.title = `${part}${countText(total, 'received trace')}, ${newestFirst ? 'newest' : 'worst'} first`;
    pick.buttons = [
      newestFirst
        ? { iconPath: new ThemeIcon('warning'), tooltip: 'Sort Worst First' }
        : { iconPath: new ThemeIcon('history'), tooltip: 'Sort Newest First' },
    ];
    // The receiver has applied the filter, so the quick pick must not filter again.
    pick.items = traces.map((trace) => ({ ...quickPickItemOf(trace, Date.now()), alwaysShow: true }));
  }
  const refresh = (): void => void search().catch(onError);

  pick.placeholder = 'Service, name, error message, key=value, trace ID, or a status such as “failed”';
  // A quick pick sorts its matches by label. VS Code has this switch, although its types do not declare it yet.
  Object.assign(pick, { sortByLabel: false });
  pick.onDidChangeValue(refresh);
  pick.onDidTriggerButton(() => {
    newestFirst = !newestFirst;
    refresh();
  });
  pick.show();
  refresh();
  return new Promise((resolve) => {
    pick.onDidAccept(() => {
      resolve(pick.selectedItems[0]?.trace);
      pick.hide();
    });
    pick.onDidHide(() => {
      queries++;
      resolve(undefined);
      pick.dispose();
    });
  });
}
