/** “Receive Traces”: a local receiver and the diagram of its traces. No port is open until the user starts it. */
import { Disposable, StatusBarAlignment, TabInputCustom, Uri, commands, env, window, workspace } from 'vscode';
import type { CustomDocument, CustomReadonlyEditorProvider, ExtensionContext } from 'vscode';
import { countText } from '../../base/wording/count';
import type { ReceiverEvent, ReceiverModule, ReceiverThread } from '../../receiver/receiving';
import type { Host } from '../host';
import { registerStubFileSystem } from '../no-files';
import { openView } from '../editors/view-page';
import { registerDebugTracing } from './debugging';
import { TITLE, createLiveFeed } from './live-feed';
import { createLiveProblems } from './live-problems';
import { LIVE_SCHEME } from '../documents/live-scheme';
import { addressOf, busyPortsWarning, portsFor, portsText, tlsWarning } from './ports';
import type { Live } from './receiving';
import { registerReceivedView } from './received-view';
import { createWorkspaceSources } from './workspace-sources';

const LIVE_EDITOR = 'faultline.live';
const PORT_SETTING = 'faultline.live.port';
const LIVE_URI = Uri.from({ scheme: LIVE_SCHEME, path: `/${TITLE}` });
/** Throttle interval for the span count in the status bar. */
const STATUS_THROTTLE_MS = 500;

/** `load` loads the receiver's bundle on first use. */
export function registerLive(host: Host, context: ExtensionContext, load: () => ReceiverModule): Disposable {
  let thread: ReceiverThread | undefined;
  let ports: readonly number[] = [];
  let starting: Promise<readonly number[]> | undefined;
  let pendingStart: { resolve(ports: readonly number[]): void; reject(error: Error): void } | undefined;
  /** The last defect. A trace that cannot be drawn fails again with every update, and is reported once. */
  let hasWarnedOfTls = false;
  let lastDefect: string | undefined;
  let hasReceived = false;
  let warnings: Disposable | undefined;
  const feed = createLiveFeed((request) => thread?.send(request));
  const sources = createWorkspaceSources();
  const problems = createLiveProblems(feed, sources, host.onError);
  const item = window.createStatusBarItem('faultline.receiving', StatusBarAlignment.Left, 0);
  item.name = 'Faultline: Receive Traces';
  item.command = 'faultline.receivingActions';
  const problemsItem = window.createStatusBarItem('faultline.receivedProblems', StatusBarAlignment.Left, 0);
  problemsItem.name = 'Faultline: Problems in Received Traces';
  problemsItem.tooltip = 'Show the problems of the received traces';
  problemsItem.command = 'faultline.received.focus';
  // A separate item, so that stopping takes one click.
  const stopItem = window.createStatusBarItem('faultline.stopReceiving', StatusBarAlignment.Left, 0);
  stopItem.name = 'Faultline: Stop Receiving';
  stopItem.text = '$(debug-stop)';
  stopItem.tooltip = 'Stop receiving traces';
  stopItem.accessibilityInformation = { label: 'Stop receiving traces', role: 'button' };
  stopItem.command = 'faultline.stopReceiving';

  const live: Live = {
    get ports() {
      return ports;
    },
    feed,
    start: () => (starting ??= startReceiver().finally(() => (starting = undefined))),
    async stop() {
      ports = [];
      thread?.send({ type: 'stop' });
      await publishState();
    },
  };

  function onReceiverEvent(message: ReceiverEvent): void {
    if (message.type === 'started') pendingStart?.resolve(message.ports);
    else if (message.type === 'start-failed') pendingStart?.reject(new Error(message.message));
    else if (message.type === 'defect') {
      if (message.message !== lastDefect) host.onError(new Error(message.message));
      lastDefect = message.message;
    } else if (message.type === 'tls') {
      // An exporter retries every few seconds.
      if (!hasWarnedOfTls) void window.showWarningMessage(tlsWarning(message.port));
      hasWarnedOfTls = true;
    } else feed.handle(message);
    if (message.type === 'cleared') reopenDiagram().catch(host.onError);
    if (message.type === 'crashed') {
      const error = new Error(message.message);
      pendingStart?.reject(error);
      host.onError(error);
      thread = undefined;
      void live.stop();
    }
  }

  async function startReceiver(): Promise<readonly number[]> {
    warnings ??= (await import('./warnings/source-warnings')).registerSourceWarnings(problems, host.onError);
    thread ??= load().openReceiver(onReceiverEvent);
    hasWarnedOfTls = false;
    sources.watch();
    const wasStopped = ports.length === 0;
    const wanted = portsFor(workspace.getConfiguration().get(PORT_SETTING));
    ports = await new Promise<readonly number[]>((resolve, reject) => {
      pendingStart = { resolve, reject };
      thread?.send({ type: 'start', ports: wanted });
    });
    if (wasStopped) feed.follow();
    await publishState();
    const warning = wasStopped ? busyPortsWarning(ports, wanted) : undefined;
    if (warning !== undefined)
      void window.showInformationMessage(warning, 'Copy Address').then((chosen) => chosen && copyAddress());
    return ports;
  }

  async function moveToSetPort(): Promise<void> {
    await starting;
    if (ports.length === 0) return;
    await live.stop();
    await live.start();
  }

  async function publishState(): Promise<void> {
    feed.setPorts(ports);
    await commands.executeCommand('setContext', 'faultline.receiving', ports.length > 0);
    updateStatusBar();
  }

  let statusTimer: ReturnType<typeof setTimeout> | undefined;
  function updateStatusBar(): void {
    clearTimeout(statusTimer);
    statusTimer = undefined;
    if (ports.length === 0) {
      item.hide();
      stopItem.hide();
      problemsItem.hide();
      return;
    }
    const count =
      feed.spans === 0 && feed.logs > 0 ? countText(feed.logs, 'log record') : countText(feed.spans, 'span');
    item.text = `$(broadcast) ${portsText(ports)}: ${count}`;
    item.tooltip =
      `Faultline receives traces over HTTP and gRPC at ${ports.map(addressOf).join(' and ')}. ` +
      'It does not listen on ::1. Select for actions.';
    item.show();
    stopItem.show();
    const openCount = problems.all.filter(({ state }) => state === 'open').length + feed.receivedProblems.omitted;
    problemsItem.text = `$(warning) ${countText(openCount, 'problem')}`;
    if (openCount > 0) problemsItem.show();
    else problemsItem.hide();
  }

  async function copyAddress(): Promise<void> {
    if (ports.length === 0) return;
    await env.clipboard.writeText(addressOf(ports[0]!));
    window.setStatusBarMessage('Copied the address.', 4000);
  }

  /** Replaces the open diagrams by an empty one, because a view keeps its last run. */
  async function reopenDiagram(): Promise<void> {
    const tabs = window.tabGroups.all
      .flatMap((group) => group.tabs)
      .filter(({ input }) => input instanceof TabInputCustom && input.viewType === LIVE_EDITOR);
    await window.tabGroups.close(tabs);
    if (tabs.length > 0 && ports.length > 0) await commands.executeCommand('vscode.openWith', LIVE_URI, LIVE_EDITOR);
  }

  async function show(): Promise<void> {
    const shown = [...host.views.all].find(({ viewType }) => viewType === LIVE_EDITOR);
    // Without a column, VS Code opens the view again in the active group, and leaves the first one blank.
    if (shown !== undefined) return shown.panel.reveal(shown.panel.viewColumn);
    await commands.executeCommand('vscode.openWith', LIVE_URI, LIVE_EDITOR);
  }

  const saveAll = async (): Promise<void> => (await import('./save-received')).saveReceived(host, feed);

  async function actions(): Promise<void> {
    const choices = [
      { label: '$(pulse) Show the Diagram', run: show },
      { label: '$(search) Find a Trace…', run: () => commands.executeCommand('faultline.findReceived') },
      { label: '$(copy) Copy Address', description: ports.length === 0 ? '' : addressOf(ports[0]!), run: copyAddress },
      { label: '$(save-all) Save Received Traces…', description: 'all traces, as OTLP', run: saveAll },
      {
        label: '$(save) Save the Diagram…',
        description: 'only the traces that it shows, with pauses at breakpoints',
        run: async () => (await import('./save-received')).saveDiagram(host, feed),
      },
      { label: '$(clear-all) Clear Traces', run: feed.clear },
      { label: '$(debug-stop) Stop Receiving', run: live.stop },
    ];
    await (await window.showQuickPick(choices, { title: 'Receive Traces' }))?.run();
  }

  const received = feed.received(() => {
    statusTimer ??= setTimeout(updateStatusBar, STATUS_THROTTLE_MS);
    if (hasReceived === feed.spans + feed.logs > 0) return;
    hasReceived = !hasReceived;
    // The traces stay reachable after the receiver has stopped.
    void commands.executeCommand('setContext', 'faultline.hasReceived', hasReceived);
  });

  const provider: CustomReadonlyEditorProvider<CustomDocument> = {
    openCustomDocument: (uri) => ({ uri, dispose() {} }),
    resolveCustomEditor({ uri }, panel) {
      panel.onDidDispose(() => feed.hold(false));
      const view = openView(host, panel, {
        uri,
        feed,
        showProblem: async () => {},
        showExecution: (execution) => feed.showExecution(execution),
        showPart: (reference) => feed.showPart(reference),
        findTrace: async () => void (await commands.executeCommand('faultline.findReceived')),
        followIdentifier: async (identifier, from) =>
          (await import('../recording/follow-message')).showFollowMessage(
            await feed.followIdentifier(identifier, from),
          ),
        live: feed,
        async perspective({ info, trace }, node) {
          const { comparison } = await import('../compare/comparison');
          return comparison(info.title, trace, node, []);
        },
      });
      view.saveAndAddNote = async (event) => (await import('./annotate-received')).annotateReceived(host, feed, event);
    },
  };

  return Disposable.from(
    item,
    stopItem,
    problemsItem,
    registerStubFileSystem(LIVE_SCHEME),
    window.registerCustomEditorProvider(LIVE_EDITOR, provider, { supportsMultipleEditorsPerDocument: true }),
    sources,
    problems,
    problems.changed(updateStatusBar),
    workspace.onDidChangeConfiguration((change) => {
      if (change.affectsConfiguration(PORT_SETTING)) moveToSetPort().catch(host.onError);
    }),
    registerReceivedView(feed, problems, show, host.onError),
    registerDebugTracing(live),
    commands.registerCommand('faultline.receiveTraces', async () => {
      await live.start();
      await show();
      return ports[0];
    }),
    commands.registerCommand('faultline.stopReceiving', live.stop),
    commands.registerCommand('faultline.receivingActions', actions),
    commands.registerCommand('faultline.copyReceiverAddress', copyAddress),
    commands.registerCommand('faultline.saveReceived', saveAll),
    commands.registerCommand('faultline.clearReceived', feed.clear),
    commands.registerCommand('faultline.openFromServer', async () =>
      (await import('./server/open-from-server')).openFromServer(context),
    ),
    new Disposable(() => {
      clearTimeout(statusTimer);
      received.dispose();
      warnings?.dispose();
      thread?.end();
    }),
  );
}
