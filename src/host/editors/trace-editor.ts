/**
 * The read-only custom editor for recorded traces: the default for Faultline's own format, and available for other
 * files through “Open With…”.
 */
import { Disposable, commands, languages, window } from 'vscode';
import type { CustomDocument, CustomReadonlyEditorProvider, ExtensionContext, Uri } from 'vscode';
import { traceReference } from '../../trace/file-parts';
import { nameOf } from '../files';
import type { Problem } from '../../base/problem';
import { DIAGRAM_FILES } from '../language/story-completion';
import { DIAGNOSTIC_SOURCE, QUICK_FIX_KINDS, quickFixes } from '../documents/diagnostics';
import type { Host } from '../host';
import { notifyIfLong } from '../notify-if-long';
import type { LoadRecording } from '../notes/pictures/recording-run';
import { durationUnitOf, promptDurationUnit } from '../recording/duration-units';
import { followStory } from '../recording/follow-story';
import type { FollowedStory } from '../recording/follow-story';
import { problemReporter, watchDocument } from '../recording/joined-logs';
import { openLayouts } from '../recording/layouts';
import { RECORDING_EDITOR, TRACE_EDITOR } from '../open';
import { openTrace } from '../recording/open-trace';
import type { OpenTrace, TraceSource } from '../recording/open-trace';
import { registerPatternLanguage } from '../recording/pattern-language';
import { contentOf } from '../recording/trace-content';
import type { OpenFile } from '../recording/trace-file';
import { newSignal } from '../signal';
import type { Signal } from '../signal';
import { openView } from './view-page';
import { isMermaidPreview, registerMermaidPreviews, rejectNoteOnPreview } from '../export/mermaid-preview';

interface TraceDocument extends CustomDocument {
  readonly trace: OpenTrace;
}

export interface TraceEditors extends Disposable {
  find(uri: Uri): OpenTrace | undefined;
  /** Loads a file without an editor, a prompt or diagnostics. */
  readonly load: LoadRecording;
  /** Fires with the file's URI after each load. */
  readonly read: Signal<Uri>;
}

/** Debounce delay for file changes, because a program writes a file in many chunks. */
const DEBOUNCE_MS = 300;

/** `openFile` streams local files, if the host supports that. */
export function registerTraceEditors(
  host: Host,
  { workspaceState, globalStorageUri }: Pick<ExtensionContext, 'workspaceState' | 'globalStorageUri'>,
  openFile?: OpenFile,
): TraceEditors {
  const layouts = openLayouts(workspaceState);
  /** The storage of the extension has no other recordings. */
  const isFetched = (uri: Uri): boolean => uri.toString().startsWith(`${String(globalStorageUri)}/`);
  const diagnostics = languages.createDiagnosticCollection(DIAGNOSTIC_SOURCE);
  const documents = new Set<TraceDocument>();
  const read = newSignal<Uri>();
  /** The latest problems of each open file, for their quick fixes. */
  const reported = new Map<string, readonly Problem[]>();
  const fixes = languages.registerCodeActionsProvider(
    DIAGRAM_FILES,
    quickFixes(({ uri }) => reported.get(uri.toString()) ?? []),
    { providedCodeActionKinds: QUICK_FIX_KINDS },
  );

  const sourceOf = (uri: Uri): Omit<TraceSource, 'promptLayout' | 'onLoadStart' | 'onRead'> => ({
    path: uri.path,
    opensWhole: true,
    bytes: () => contentOf(uri, host.onError, openFile),
    patterns: async () => (await import('../recording/pattern-files')).readPatternFiles(uri),
    layout: () => layouts.of(uri),
    durationUnit: () => durationUnitOf(uri),
    onError: host.onError,
  });

  const open = (uri: Uri): TraceDocument => {
    const showProblems = problemReporter(uri, diagnostics);
    const reportProblems = (problems: readonly Problem[]): void => {
      if (problems.length === 0) reported.delete(uri.toString());
      else reported.set(uri.toString(), problems);
      showProblems(problems);
    };
    const shownLast = host.fileViews.traceOf(uri);
    const source = sourceOf(uri);
    const trace = openTrace({
      ...source,
      // A story is read after each keystroke, and must not wait for the file system, which may be remote.
      patterns: async () => (story.unsavedBytes() === undefined ? source.patterns?.() : undefined),
      isFetched: isFetched(uri),
      isMermaidPreview: isMermaidPreview(uri),
      bytes: async () => story.unsavedBytes() ?? contentOf(uri, host.onError, openFile),
      part: shownLast && traceReference(shownLast),
      promptLayout: (firstLine) => layouts.prompt(uri, firstLine),
      promptDurationUnit: (column) => promptDurationUnit(uri, column),
      onLoadStart(done, fraction, stop) {
        notifyIfLong(`Reading ${nameOf(uri)}`, done, stop, fraction).catch(host.onError);
        done.then(() => read.fire(uri), host.onError);
      },
      onRead: reportProblems,
    });
    const story: FollowedStory = followStory(host, uri, trace, reportProblems);
    const watcher = Disposable.from(
      story,
      // Auto Save also writes a half-typed line.
      watch(uri, () => story.isHalfTyped() || trace.reload()),
    );
    const document: TraceDocument = {
      uri,
      trace,
      dispose() {
        documents.delete(document);
        watcher.dispose();
        trace.dispose();
        reportProblems([]);
      },
    };
    documents.add(document);
    return document;
  };

  const provider: CustomReadonlyEditorProvider<TraceDocument> = {
    openCustomDocument: open,
    resolveCustomEditor({ uri, trace }, panel) {
      const view = openView(host, panel, {
        uri,
        feed: trace,
        // Open only the Problems panel: the file may be too large for a text editor.
        showProblem: async () => void (await commands.executeCommand('workbench.actions.view.problems')),
        showExecution: (execution, isWhole) => trace.showExecution(execution, isWhole),
        showPart: (reference) => trace.showPart(reference),
        findTrace: async () => (await import('../recording/find-in-file')).findInFile(trace, host.onError),
        followIdentifier: async (identifier, from) =>
          (await import('../recording/find-in-file')).followInFile(trace, identifier, from),
        showTimes: (times) => trace.showTimes(times),
        showLanes: (lanes) => trace.showLanes(lanes),
        async perspective({ info, trace: shown }, node) {
          const { comparison } = await import('../compare/comparison');
          return comparison(info.title, shown, node, []);
        },
      });
      if (isMermaidPreview(uri)) view.saveAndAddNote = rejectNoteOnPreview;
      if (isFetched(uri))
        view.saveAndAddNote = async (event) =>
          (await import('../recording/saved-copy')).annotateFetched(host, view, event);
    },
  };
  const registered = [TRACE_EDITOR, RECORDING_EDITOR].map((viewType) =>
    window.registerCustomEditorProvider(viewType, provider, { supportsMultipleEditorsPerDocument: true }),
  );
  registered.push(registerPatternLanguage(host), registerMermaidPreviews());
  return {
    read,
    load: (uri, cancellation, defaultUnit) =>
      openTrace({
        ...sourceOf(uri),
        durationUnit: () => durationUnitOf(uri) ?? defaultUnit,
        promptLayout: async () => undefined,
        onLoadStart: (_done, _fraction, stop) => void cancellation.onCancellationRequested(stop),
        onRead: () => {},
      }),
    find: (uri) => [...documents].find((document) => document.uri.toString() === uri.toString())?.trace,
    dispose: () => Disposable.from(diagnostics, fixes, ...registered).dispose(),
  };
}

function watch(uri: Uri, onChange: () => void): Disposable {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const debounced = (): void => {
    clearTimeout(timer);
    timer = setTimeout(onChange, DEBOUNCE_MS);
  };
  return Disposable.from(watchDocument(uri, debounced), new Disposable(() => clearTimeout(timer)));
}
