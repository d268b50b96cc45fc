/** The tree view of received traces, with their problems first, and its commands. */
import { Disposable, EventEmitter, commands, window } from 'vscode';
import { countText, grouped, groupedCountText } from '../../base/wording/count';
import type { Route } from '../../receiver/receiving';
import { join } from '../recording/trace-items';
import { COUNT_BADGES } from './count-badges';
import type { LiveFeed } from './live-feed';
import type { LiveProblem, LiveProblems } from './live-problems';
import { childrenOf, rootsOf } from './received-tree';
import type { ReceivedNode, TraceNode } from './received-tree';

/** Throttle interval for refreshes, so that items do not move under the pointer. */
const REFRESH_MS = 1_000;

export function registerReceivedView(
  feed: LiveFeed,
  problems: LiveProblems,
  showDiagram: () => Promise<void>,
  onError: (error: unknown) => void,
): Disposable {
  const changed = new EventEmitter<undefined>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const view = window.createTreeView<ReceivedNode>('faultline.received', {
    treeDataProvider: {
      onDidChangeTreeData: changed.event,
      getChildren: (parent) => (parent === undefined ? rootsOf(feed, problems.all) : childrenOf(feed, parent)),
      getTreeItem: async (node) => (await import('./received-items')).itemOf(node),
    },
  });
  const refreshLater = (): void => void (timer ??= setTimeout(refresh, REFRESH_MS));
  let shownOutline = '';
  let hasHiddenRoutes = false;
  function refresh(): void {
    clearTimeout(timer);
    timer = undefined;
    shownOutline = outlineOf(problems.all);
    const hidden = feed.hiddenRoutes.length;
    view.description = join(
      feed.traces === 0 ? '' : grouped(feed.traces),
      hidden === 0 ? '' : countText(hidden, 'hidden route'),
    );
    view.message = omissionsOf(feed);
    changed.fire(undefined);
    if (hasHiddenRoutes === hidden > 0) return;
    hasHiddenRoutes = hidden > 0;
    void commands.executeCommand('setContext', 'faultline.hasHiddenRoutes', hasHiddenRoutes);
  }
  function hide(routes: readonly Route[]): void {
    feed.setHiddenRoutes(routes);
    refresh();
  }
  async function show(trace: unknown): Promise<void> {
    feed.show(typeof trace === 'string' ? trace : undefined);
    await showDiagram();
  }
  return Disposable.from(
    changed,
    view,
    window.registerFileDecorationProvider(COUNT_BADGES),
    feed.received(refreshLater),
    problems.changed(() => (outlineOf(problems.all) === shownOutline ? refreshLater() : refresh())),
    commands.registerCommand('faultline.dismissProblem', (target?: LiveProblem | string) => {
      if (target !== undefined) problems.dismiss(typeof target === 'string' ? target : target.problem.key);
    }),
    commands.registerCommand('faultline.showReceived', show),
    commands.registerCommand('faultline.hideRoute', (node?: TraceNode) => {
      if (node?.trace === undefined) return;
      const { service, name } = node.trace;
      const others = feed.hiddenRoutes.filter((route) => route.service !== service || route.name !== name);
      hide([...others, { service, name }]);
    }),
    commands.registerCommand('faultline.showHiddenRoutes', () => hide([])),
    commands.registerCommand('faultline.findReceived', async () => {
      const { findTrace } = await import('../recording/find-trace');
      const choice = await findTrace((query) => feed.list(query), feed.lookUp, 'received trace', onError);
      if (choice?.identifier === undefined) return choice?.trace === undefined ? undefined : show(choice.trace);
      const { showFollowMessage } = await import('../recording/follow-message');
      showFollowMessage(await feed.followIdentifier(choice.identifier));
      await showDiagram();
    }),
    new Disposable(() => clearTimeout(timer)),
  );
}

/** A change of the outline is shown without delay. Counts and the order are not part of it. */
function outlineOf(problems: readonly LiveProblem[]): string {
  return JSON.stringify(
    problems.map(({ problem, state, places }) => `${state} ${places.length} ${problem.key}`).sort(),
  );
}

function omissionsOf({ dropped, receivedProblems: { omitted } }: LiveFeed): string {
  return [
    ...(dropped === undefined ? [] : [`${dropped} to make room.`]),
    ...(omitted === 0 ? [] : [`The list omits ${groupedCountText(omitted, 'older problem')}.`]),
  ].join(' ');
}
