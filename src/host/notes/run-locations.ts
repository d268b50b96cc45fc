/**
 * Opens a run at the location in a link's fragment, which identifies an event by number, kind or time. Loaded on first
 * use.
 */
import { Uri, commands, env, window } from 'vscode';
import { isSafeHref, puzzleIdOf } from '../../notes/links';
import { locate, parseRunLocation } from '../../notes/own/location';
import { runLinkOf } from '../../notes/own/run-link';
import type { RunLocation } from '../../notes/own/location';
import { isBundled } from '../bundled-files';
import type { Host } from '../host';
import { RECORDING_EDITOR, SCENARIO_EDITOR, TRACE_EDITOR, openDiagram } from '../open';
import { linkedFile } from '../documents/run-address';
import type { View } from '../view/views';

/** Time after which a run is assumed to have failed, because the text has errors or the file is unreadable. */
const RUN_TIMEOUT_MS = 60_000;

/**
 * Opens the diagram of `uri` and, once its run has finished, goes to the location in `fragment` ('' for none). Resolves
 * to whether that succeeded. A bundled puzzle is copied into the workspace first.
 */
export async function openRunLocation(host: Host, uri: Uri, fragment: string): Promise<boolean> {
  const puzzle = isBundled(uri) ? puzzleIdOf(uri.path) : undefined;
  if (puzzle !== undefined) return (await commands.executeCommand('faultline.solvePuzzle', puzzle)) !== undefined;
  const parsed = fragment === '' ? undefined : parseRunLocation(fragment);
  if (parsed?.ok === false) {
    void window.showErrorMessage(`This link is incomplete: ${parsed.message}.`);
    return false;
  }
  return openRun(host, uri, parsed?.place, parsed?.execution);
}

/** Like `openRunLocation`, for a parsed location. Without one, only opens the diagram. */
export async function openRun(host: Host, uri: Uri, location?: RunLocation, execution?: number): Promise<boolean> {
  const isScenario = uri.path.endsWith('.scenario.yaml');
  const editor = uri.path.endsWith('.trace.jsonl') ? TRACE_EDITOR : RECORDING_EDITOR;
  try {
    if (isScenario) await openDiagram(uri);
    else await commands.executeCommand('vscode.openWith', uri, editor);
  } catch (error) {
    void window.showErrorMessage(
      `${uri.path.slice(uri.path.lastIndexOf('/') + 1)} cannot be opened: ${error instanceof Error ? error.message : String(error)}`,
    );
    return false;
  }
  return location === undefined ? true : goTo(host, uri, isScenario ? SCENARIO_EDITOR : editor, location, execution);
}

async function goTo(
  host: Host,
  uri: Uri,
  viewType: string,
  location: RunLocation,
  execution?: number,
): Promise<boolean> {
  let view = await viewOf(host, uri, viewType);
  if (view !== undefined && execution !== undefined) {
    if (execution > (view.feed.run?.info.executions?.labels.length ?? 0)) {
      void window.showWarningMessage(`This link doesn’t match the file: it has no execution ${execution}.`);
      return false;
    }
    view.showExecution?.(execution);
    view = await viewOf(host, uri, viewType, execution);
  }
  const run = view?.feed.run;
  if (view === undefined || run === undefined) return false;
  const found = locate(location, run.trace);
  if (found.ok) view.send({ type: 'goTo', event: found.event });
  else void window.showWarningMessage(`This link doesn’t match the run: ${found.message}.`);
  return found.ok;
}

/** Resolves to the file's view once it shows a finished run, or to undefined on timeout. */
function viewOf(host: Host, uri: Uri, viewType: string, execution?: number): Promise<View | undefined> {
  return new Promise((resolve) => {
    const subscriptions: { dispose(): void }[] = [];
    const watched = new Set<View>();
    const end = (view: View | undefined): void => {
      clearTimeout(timer);
      for (const each of subscriptions) each.dispose();
      resolve(view);
    };
    const check = (): void => {
      for (const view of host.views.all) {
        if (view.uri.toString() !== uri.toString() || view.viewType !== viewType) continue;
        const { run } = view.feed;
        // The webview has loaded the run only once it has reported its step.
        const isWanted = execution === undefined || run?.info.executions?.shown === execution;
        if (run?.over === true && isWanted && view.step?.run === run.number) return end(view);
        if (!watched.has(view)) subscriptions.push(view.feed.changed(check));
        watched.add(view);
      }
    };
    const timer = setTimeout(() => end(undefined), RUN_TIMEOUT_MS);
    subscriptions.push(host.views.changed.on(check));
    check();
  });
}

/** Follows a link in a user's note on the run `base`: to a location in a run, a Markdown file or a web page. */
export async function openOwnLink(host: Host, base: Uri, href: string): Promise<void> {
  const run = runLinkOf(href);
  const file = run === undefined ? undefined : linkedFile(run.path, base);
  if (run !== undefined && file !== undefined) return void (await openRunLocation(host, file, run.fragment));
  if (/^https:\/\/[^\s/]+/i.test(href)) return void (await env.openExternal(Uri.parse(href, true)));
  const path = isSafeHref(href) ? decodeURIComponent(href.split('#')[0]!) : '';
  const note = path.endsWith('.md') ? linkedFile(path, base) : undefined;
  if (note !== undefined) await commands.executeCommand('vscode.open', note);
  else await window.showWarningMessage(`The note links to “${href.slice(0, 200)}”, which can’t be opened from here.`);
}
