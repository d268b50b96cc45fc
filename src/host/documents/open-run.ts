/** Opens the diagram of a run at a location. */
import { commands, window } from 'vscode';
import type { Uri } from 'vscode';
import { isScenarioFile } from '../../base/files/scenario-file';
import { locate } from '../../notes/user/location';
import type { RunLocation, RunSelection } from '../../notes/user/location';
import type { ExecutionChoice } from '../../trace/authored-diagram';
import { executionWith } from '../../trace/match';
import { scenarioIdOf } from '../bundled-files';
import { nameOf } from '../files';
import type { Host } from '../host';
import { RECORDING_EDITOR, SCENARIO_EDITOR, TRACE_EDITOR, openDiagram } from '../open';
import { recordingEditorFor } from '../view/editor-ids';
import type { LiveRun } from '../view/feed';
import type { View } from '../view/views';
import { executionInPart, filePartOf, isTogetherReference, relationTo, togetherPartOf } from '../../trace/file-parts';

/** Time after which a run is assumed to have failed, because the text has errors or the file is unreadable. */
const RUN_TIMEOUT_MS = 60_000;

/** Resolves to whether the diagram opened and, if there is a location, whether its run has it. */
export async function openRun(
  host: Host,
  uri: Uri,
  location?: RunLocation,
  selection?: RunSelection,
): Promise<boolean> {
  const editor = [...host.views.all].find((view) => showsFile(view, uri))?.viewType ?? editorOf(uri);
  const id = scenarioIdOf(uri);
  // A link to a step shows the whole run, and a scenario that counts as opened has no first visit.
  if (location !== undefined && id !== undefined) host.progress.opened(id);
  try {
    if (editor === SCENARIO_EDITOR) await openDiagram(uri);
    else await commands.executeCommand('vscode.openWith', uri, editor);
  } catch (error) {
    void window.showErrorMessage(
      `${nameOf(uri)} cannot be opened: ${error instanceof Error ? error.message : String(error)}`,
    );
    return false;
  }
  return location === undefined ? true : goToLocation(host, uri, location, selection);
}

function editorOf({ path }: Uri): string {
  return isScenarioFile(path) ? SCENARIO_EDITOR : recordingEditorFor(path);
}

/** A recording can be open in either of its two editors. */
function showsFile({ uri: shown, viewType }: View, uri: Uri): boolean {
  const editors = isScenarioFile(uri.path) ? [SCENARIO_EDITOR] : [TRACE_EDITOR, RECORDING_EDITOR];
  return shown.toString() === uri.toString() && editors.includes(viewType);
}

/** Goes to a location in a diagram that is open or opening, once its run has finished. */
export async function goToLocation(
  host: Host,
  uri: Uri,
  location: RunLocation,
  selection: RunSelection = {},
): Promise<boolean> {
  let view = await viewOf(host, uri);
  if (view !== undefined && needsShowPart(view, selection.part)) view = await viewOfPart(host, uri, selection.part);
  const opened = view?.feed.run;
  if (opened === undefined) return false;
  const { executions } = opened.info;
  let choice = choiceFor(opened, selection);
  if (choice === 'missing') return warnOfMissing('such trace or diagram');
  // An index counts the events of an execution, unless the link names the whole diagram.
  if (location.kind === 'step' && executions?.isWhole === true) choice ??= { execution: executions.shown };
  if (view !== undefined && choice !== undefined && !shows(view, choice)) {
    const { execution, isWhole = false } = choice;
    if (execution > ((isWhole ? executions?.diagrams : executions?.labels)?.length ?? 0))
      return warnOfMissing(`${isWhole ? 'diagram' : 'execution'} ${execution}`);
    view.showExecution?.(execution, isWhole);
    view = await viewOf(host, uri, choice);
  }
  const run = view?.feed.run;
  if (view === undefined || run === undefined) return false;
  const other = location.kind === 'event' ? executionWith(run.trace, location.rule) : undefined;
  if (other !== undefined) return goToLocation(host, uri, location, { execution: other });
  const found = locate(location, run.trace);
  if (found.ok) view.send({ type: 'goTo', event: found.event });
  else void window.showWarningMessage(`This link doesn’t match the run: ${found.message}.`);
  return found.ok;
}

function choiceFor(
  { trace, info }: LiveRun,
  { execution, isWhole, part }: RunSelection,
): ExecutionChoice | 'missing' | undefined {
  if (part === undefined) return execution === undefined ? undefined : { execution, isWhole };
  const found = executionInPart(trace, part, execution);
  if (found === undefined) return 'missing';
  return info.executions === undefined ? undefined : { execution: found, isWhole };
}

function warnOfMissing(name: string): false {
  void window.showWarningMessage(`This link doesn’t match the file: it has no ${name}.`);
  return false;
}

/** Like `viewOf`, but selects the diagram or trace that a note refers to, if the file still has it. */
export async function viewOfPart(host: Host, uri: Uri, reference: string | undefined): Promise<View | undefined> {
  const view = await viewOf(host, uri);
  const run = view?.feed.run;
  if (view?.showExecution === undefined || run === undefined || relationTo(run.trace, reference) !== 'other')
    return view;
  if (needsShowPart(view, reference)) {
    view.showPart?.(reference!);
    return viewThat(host, uri, ({ feed }) => feed.run !== run);
  }
  const execution = filePartOf(run.trace)!.executionOf(reference!)!;
  const isWhole = run.info.executions?.diagrams !== undefined;
  view.showExecution(execution, isWhole);
  return viewOf(host, uri, { execution, isWhole });
}

/** The diagram of several requests has no execution number, so only a reference leads to it or away from it. */
function needsShowPart({ feed: { run } }: View, reference: string | undefined): boolean {
  if (run === undefined || relationTo(run.trace, reference) !== 'other') return false;
  return isTogetherReference(reference) || togetherPartOf(run.trace) !== undefined;
}

/** The first execution stands for a diagram that has no alternatives, or is too large. */
function shows({ feed }: View, { execution, isWhole = false }: ExecutionChoice): boolean {
  const executions = feed.run?.info.executions;
  if (executions === undefined) return isWhole && execution === 1;
  const hasWhole = executions.diagrams?.[execution - 1]?.hasWhole === true;
  return executions.shown === execution && (executions.isWhole === true) === (isWhole && hasWhole);
}

/** Resolves to a visible view of the file once it shows a finished run, or to undefined on timeout. */
export function viewOf(host: Host, uri: Uri, choice?: ExecutionChoice): Promise<View | undefined> {
  return viewThat(host, uri, (view) => choice === undefined || shows(view, choice));
}

function viewThat(host: Host, uri: Uri, isWanted: (view: View) => boolean): Promise<View | undefined> {
  return new Promise((resolve) => {
    const subscriptions: { dispose(): void }[] = [];
    const watched = new Set<View>();
    const end = (view: View | undefined): void => {
      clearTimeout(timer);
      for (const each of subscriptions) each.dispose();
      resolve(view);
    };
    const check = (): void => {
      const views = [...host.views.all].filter((view) => showsFile(view, uri) && view.panel.visible);
      const active = views.find(({ panel }) => panel.active);
      for (const view of active ? [active] : views) {
        const { run } = view.feed;
        // The webview has loaded the run only once it has reported its step.
        if (run?.over === true && isWanted(view) && view.step?.run === run.number && !view.isReloading)
          return end(view);
        if (!watched.has(view)) subscriptions.push(view.feed.changed(check));
        watched.add(view);
      }
    };
    const timer = setTimeout(() => end(undefined), RUN_TIMEOUT_MS);
    subscriptions.push(host.views.changed.on(check));
    check();
  });
}
