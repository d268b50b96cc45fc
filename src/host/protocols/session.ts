/** The editor's state for a scenario whose protocol is user code: its status line, its verdict and its marked line. */
import { Disposable, commands, window } from 'vscode';
import type { Uri } from 'vscode';
import { baseName } from '../../base/files/relative-path';
import type { ProtocolAction, ProtocolStatus } from '../../rpc/protocol-status';
import type { Host } from '../host';
import { puzzleCheck, puzzleOf } from '../puzzles/open-puzzle';
import { copySolution, showSolution } from '../puzzles/solve-puzzle';
import { addressOf } from '../documents/extended-files';
import type { OpenPuzzle } from '../puzzles/open-puzzle';
import type { OpenScenario } from '../scenario/open/open-scenario';
import { isSameCode } from '../scenario/run/scenario-run';
import { backgroundDriver } from '../code/search-driver';
import type { LiveRun } from '../view/feed';
import type { View } from '../view/views';
import type { CodeDiagnostics } from '../code/code-diagnostics';
import { isInCode, isNotTrusted } from '../documents/code-problems';
import type { DisplayedFeed } from '../scenario/run/displayed-feed';
import { saveFailingRun } from './failing-copy';
import { goToCode } from '../code/go-to-code';
import { createLineMarker } from './line-marker';
import { startLiveVerdict } from '../scenario/open/live-verdict';
import { lineOfEvent } from '../view/run-code';
import type { CodeError } from '../view/run-code';
import { searchCheck } from './search-check';
import { shownRunStatus } from './shown-run';
import { widenSearch } from './widen-search';
import { blockedReason } from '../code/trust';

export interface ProtocolSession extends Disposable {
  handle(view: View, action: ProtocolAction): Promise<void>;
  sendState(view: View): void;
  finalStatus(): Promise<ProtocolStatus>;
}

export function startSession(
  host: Host,
  uri: Uri,
  open: OpenScenario,
  feed: DisplayedFeed,
  diagnostics: CodeDiagnostics,
): ProtocolSession {
  const marker = createLineMarker();
  let puzzle: OpenPuzzle | undefined;
  let openedHints = 0;
  let showsHints = false;
  let isUpdateQueued = false;
  let isDisposed = false;

  const liveVerdict = startLiveVerdict(open, feed, {
    checkOf(scenario) {
      const { files, text } = open;
      puzzle = files && puzzleOf(text, files);
      if (files?.loadProtocol === undefined) return undefined;
      if (puzzle) return puzzleCheck(host, uri, puzzle, scenario, files);
      return searchCheck({ text, scenario, files }, { createDriver: backgroundDriver, isVisible });
    },
    takesParams: () => puzzle === undefined,
    onChange: queueUpdate,
    onError: host.onError,
  });
  // A puzzle keeps its hints while its code has errors.
  puzzle ??= open.files && puzzleOf(open.text, open.files);

  const subscriptions = Disposable.from(
    liveVerdict,
    marker,
    feed.changed((change) => {
      if (change === 'problems' || feed.run?.over) queueUpdate();
    }),
    host.views.changed.on(markLine),
  );
  return {
    handle,
    sendState,
    async finalStatus() {
      await liveVerdict.settled();
      return statusOf();
    },
    dispose() {
      isDisposed = true;
      subscriptions.dispose();
      reportFailingRunError();
      updateContextKey();
    },
  };

  function views(): readonly View[] {
    return [...host.views.all].filter((view) => view.feed === feed);
  }

  /** Whether the diagram, the scenario's text or a file of its code is on screen. */
  function isVisible(): boolean {
    if (views().some(({ panel }) => panel.visible)) return true;
    const code = open.parsed?.scenario?.world.model.sources?.files ?? [];
    const addresses = [uri, ...code.map(({ path }) => addressOf(uri, path))].map(String);
    return window.visibleTextEditors.some(({ document }) => addresses.includes(document.uri.toString()));
  }

  function queueUpdate(): void {
    if (isUpdateQueued) return;
    isUpdateQueued = true;
    queueMicrotask(() => {
      isUpdateQueued = false;
      if (isDisposed) return;
      const status = statusOf();
      feed.verdict = status.verdict;
      for (const view of views()) view.send({ type: 'protocolStatus', status });
      markLine();
      reportFailingRunError();
    });
  }

  /** The store reports the errors of the scenario's own run. This one occurs only under the faults of the search. */
  function reportFailingRunError(): void {
    const error =
      liveVerdict.verdict?.state === 'failed' && !isDisposed ? liveVerdict.failing?.run.code?.error : undefined;
    diagnostics.set(feed, uri, open.files, { errors: error === undefined ? [] : [error] });
  }

  function sendState(view: View): void {
    const status = statusOf();
    // A view that has already shown the run keeps its step when its tab becomes visible again.
    const focus = view.step !== undefined && view.step.run === status.focus?.run ? view.step : status.focus;
    view.send({ type: 'protocolStatus', status: { ...status, focus } });
  }

  function statusOf(): ProtocolStatus {
    const untrusted = open.problems.find(isNotTrusted);
    const reason = blockedReason(uri);
    if (untrusted && reason) return { blocked: { reason, message: untrusted.message } };
    const { run, pinned } = feed;
    const { verdict, failing } = liveVerdict;
    const error = currentError();
    const event = run && focusedEvent(run);
    const isShown = puzzle === undefined ? pinned === failing?.run : pinned !== undefined;
    const isOtherRun = verdict?.state === 'failed' && failing !== undefined && !isShown;
    return {
      error: error && {
        file: baseName(error.file),
        line: error.line,
        message: error.message,
        phase: error.phase,
      },
      // The displayed run may have no violation.
      verdict: isOtherRun ? { ...verdict, text: `Another run fails: ${verdict.text}` } : verdict,
      failingRun: failing && (isShown ? 'shown' : 'hidden'),
      ...(puzzle === undefined && shownRunStatus(liveVerdict, feed, open.whatIf)),
      puzzle: puzzle && { hints: puzzle.hints.slice(0, showsHints ? openedHints : 0), hintCount: puzzle.hints.length },
      focus: run && event !== undefined ? { run: run.number, event } : undefined,
    };
  }

  function focusedEvent(run: LiveRun): number | undefined {
    const { failing } = liveVerdict;
    if (run.code?.error !== undefined) return run.trace.length - 1;
    return run === failing?.run ? failing.event : undefined;
  }

  function currentError(): (CodeError & { readonly phase: 'load' | 'run' }) | undefined {
    const problem = open.problems.find(isInCode);
    if (problem) return { ...problem.inFile, message: problem.message, phase: 'load' };
    const error = isRunCurrent() ? feed.run?.code?.error : undefined;
    return error && { ...error, phase: 'run' };
  }

  /** Whether the displayed run comes from the current code, so that its line numbers are valid. */
  function isRunCurrent(): boolean {
    const model = open.parsed?.scenario?.world.model;
    return model !== undefined && isSameCode(feed.run?.scenario?.world.model, model);
  }

  function markLine(): void {
    updateContextKey();
    const view = host.views.active();
    const { run } = feed;
    const event = view?.feed === feed && view.step?.run === run?.number ? view.step?.event : undefined;
    const line =
      run?.code && event !== undefined && isRunCurrent() ? lineOfEvent(run.code, run.trace, event) : undefined;
    const file = line && addressOf(uri, line.file);
    // The code scrolls only while the user works in the diagram.
    marker.mark(file && { uri: file, line: line.line }, view?.panel.active === true);
  }

  function updateContextKey(): void {
    setHasCode(host.views.active()?.feed.run?.code !== undefined);
  }

  async function handle(view: View, action: ProtocolAction): Promise<void> {
    switch (action) {
      case 'unblock':
        return commands.executeCommand(
          blockedReason(uri) === 'restricted-mode' ? 'workbench.trust.manage' : 'vscode.openFolder',
        );
      case 'showError': {
        const error = currentError();
        return error && goToCode(view, error);
      }
      case 'showFailingRun':
      case 'showOwnRun':
        return liveVerdict.showFailingRun(action === 'showFailingRun');
      // If the text already specifies that run of the table, no edit follows.
      case 'openTableRun':
        return liveVerdict.showOwnRunOnce();
      case 'saveFailingRun': {
        const run = puzzle === undefined ? feed.pinned : liveVerdict.failing?.run;
        const { ownRunTest } = liveVerdict;
        if (run === undefined && ownRunTest) return saveFailingRun(host, view, ownRunTest.text, ownRunTest.event);
        if (run?.code?.scenarioText === undefined) return;
        return saveFailingRun(host, view, run.code.scenarioText, focusedEvent(run) ?? view.step?.event ?? 0);
      }
      case 'widenSearch':
        return liveVerdict.edit && widenSearch(uri, open.files, liveVerdict.edit);
      case 'stop':
        return liveVerdict.stop();
      case 'continue':
        return liveVerdict.resume();
      case 'restart':
        return liveVerdict.restart();
      case 'nextHint':
        // The first click after closing the hints shows the same ones again.
        if (showsHints || openedHints === 0) openedHints = Math.min(openedHints + 1, puzzle?.hints.length ?? 0);
        showsHints = true;
        return queueUpdate();
      case 'closeHints':
        showsHints = false;
        return queueUpdate();
      case 'showSolution':
        return puzzle && showSolution(view, puzzle);
      case 'copySolution':
        return void (puzzle && (await copySolution(host, puzzle.id)));
    }
  }
}

let hasCode = false;

/** Sets the context key that enables Go to Source in the active diagram. */
function setHasCode(value: boolean): void {
  if (value !== hasCode) void commands.executeCommand('setContext', 'faultline.hasCode', (hasCode = value));
}
