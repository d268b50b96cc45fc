/** Navigates from an event to its source line: in a user-written protocol, in a log, or in the code of its span. */
import { Range, ViewColumn, window, workspace } from 'vscode';
import type { QuickPickItem, Uri } from 'vscode';
import type { PlainObject, Trace } from '../../trace/trace';
import { spanAtEvent } from '../../trace/span-report/event-span';
import { explainedOf } from '../../trace/span-report/explained';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import type { SpanTable } from '../../trace/span-report/explanation';
import { spanFrames } from '../../trace/span-report/span-source';
import { locationsIn } from '../../trace/stacks/recorded-locations';
import { clusterLogsOf } from '../../trace/cluster/report';
import { firstOutsideLibraries } from '../../trace/source-location';
import type { RecordedFrames, RecordedLocation, SourceLocation } from '../../trace/source-location';
import { goToLineOfEvent } from '../code/go-to-code';
import type { Host } from '../host';
import { withoutIcons, withoutLinks } from '../literal-text';
import { openSource } from '../open';
import { followedLine } from './followed-lines';
import { lineOfEvent } from './story-lines';
import type { View } from '../view/views';
import { showLogLine, showRule } from './go-to-log-line';
import { applicationFrame, locateChosen } from './source-search/application-frame';
import type { LocatedFiles } from './source-search/application-frame';

const STEP_TIMEOUT_MS = 5_000;
const SEARCH: QuickPickItem = { label: '$(search) Search for the code of this span', alwaysShow: true };

export async function goToSource(host: Host, view: View, pointed?: number): Promise<void> {
  // The event under the pointer belongs to the trace that was drawn, so it cannot wait for the next one.
  if (isBehind(view) && (pointed === undefined ? !(await catchesUp(host, view)) : view.step !== undefined)) return;
  const { run } = view.feed;
  const explained = run && explainedOf(run.trace);
  const event = pointed ?? view.step?.event;
  if (run?.code !== undefined) return goToLineOfEvent(view, event ?? -1);
  const storyLine = run && lineOfEvent(run, event ?? 0);
  if (storyLine !== undefined)
    return openSource(
      view.uri,
      ViewColumn.Beside,
      new Range(storyLine - 1, 0, storyLine - 1, 0),
      view.panel.viewColumn,
    );
  const line = run && event !== undefined ? clusterLogsOf(run.trace)?.lineOf(event) : undefined;
  if (line !== undefined) return showLogLine(view.uri, line);
  const span = explained === undefined ? -1 : spanAtEvent(run!.trace, explained.explanation, event ?? -1);
  const located = run && event !== undefined ? await applicationFrame(framesAt(run.trace, event)) : undefined;
  if (located !== undefined && (await openLocated(located, run?.trace, span >= 0))) return;
  const reason =
    located === undefined ? 'The trace records no source location here.' : missingFileText(located.location);
  if (span < 0) return void window.showInformationMessage(withoutLinks(reason));
  await (await import('./source-search/go-to-text-match')).goToTextMatch(host, explained!, span, reason);
}

/** Until the view has drawn a newly chosen trace, it has no step, or one of the previous trace. */
function isBehind({ feed: { run }, step }: View): boolean {
  return run !== undefined && explainedOf(run.trace) !== undefined && step?.run !== run.number;
}

/** Resolves to true when the view reports a step of its trace, or to false if it does not do so soon. */
function catchesUp({ views }: Host, view: View): Promise<boolean> {
  return new Promise((resolve) => {
    const end = (hasStep: boolean): void => {
      clearTimeout(timer);
      subscription.dispose();
      resolve(hasStep);
    };
    const timer = setTimeout(() => end(false), STEP_TIMEOUT_MS);
    const subscription = views.changed.on(() => {
      if (!isBehind(view)) end(true);
    });
  });
}

export async function showSource(location: RecordedLocation, { uri: document, feed, step }: View): Promise<void> {
  if (feed.run !== undefined && clusterLogsOf(feed.run.trace) !== undefined) return showRule(document, location);
  const located = await locateChosen(location, servicesAt(feed.run?.trace, step?.event));
  if (!(await openLocated(located, feed.run?.trace, false)))
    await window.showInformationMessage(withoutLinks(missingFileText(location)));
}

/** Returns the frame that the link of a finding or a span names. */
export async function spanSourceOf(
  trace: Trace,
  span: number,
  message?: string,
): Promise<RecordedLocation | undefined> {
  const explained = explainedOf(trace);
  if (explained === undefined || !(span >= 0 && span < explained.explanation.spans.length)) return undefined;
  return (await applicationFrame(spanFrames(explained, span, message)))?.location;
}

function missingFileText({ path }: SourceLocation): string {
  return `${path} is not in this workspace.`;
}

/**
 * Opens the one file that matches, and otherwise lets the user choose. Resolves to false if no file has that name, or
 * if the user prefers a search.
 */
async function openLocated(
  { location, files, isMatch }: LocatedFiles,
  trace: Trace | undefined,
  offersSearch: boolean,
): Promise<boolean> {
  const problem = trace && explainedOf(trace)?.explanation.summary.problem;
  const open = (uri: Uri): Thenable<unknown> => {
    const line = Math.max(0, followedLine(problem, uri, location.line) - 1);
    return window.showTextDocument(uri, { viewColumn: ViewColumn.Beside, selection: new Range(line, 0, line, 0) });
  };
  if (files.length === 0) return false;
  if (isMatch && files.length === 1) return open(files[0]!).then(() => true);
  const items: (QuickPickItem & { readonly uri?: Uri })[] = files
    .map((uri) => ({ label: withoutIcons(workspace.asRelativePath(uri)), uri }))
    .sort((a, b) => a.label.localeCompare(b.label));
  if (offersSearch && !isMatch) items.push(SEARCH);
  const chosen = await window.showQuickPick(items, {
    title: isMatch ? `Several files match ${location.path}` : `No file matches ${location.path}`,
    placeHolder: isMatch ? 'Select a file' : 'These files have the same name, but may belong to another program',
  });
  if (chosen?.uri !== undefined) await open(chosen.uri);
  return chosen !== SEARCH;
}

/** Returns the frames of an event's log record, then those of its span, and then those of its nearest causes. */
function framesAt(trace: Trace, event: number): RecordedFrames {
  const explained = explainedOf(trace);
  const span = explained === undefined ? -1 : spanAtEvent(trace, explained.explanation, event);
  const server = span < 0 ? -1 : failedServerOf(explained!.explanation.spans, span);
  const ofServer = server < 0 ? undefined : spanFrames(explained!, server);
  // A call and its server span are one step, whose event may be at either end.
  if (ofServer !== undefined && firstOutsideLibraries(ofServer.frames) !== undefined) return ofServer;
  const ofSpan = span < 0 ? [] : spanFrames(explained!, span).frames;
  const frames: RecordedLocation[] = [];
  for (let at = event, steps = 0; at >= 0 && steps < 4; at = trace.cause[at]!, steps++) {
    const detail = trace.detail(at) as { readonly body?: PlainObject; readonly log?: PlainObject };
    frames.push(...locationsIn(detail.log), ...(at === event ? ofSpan : []), ...locationsIn(detail.body));
    // The previous event of a span can be another error.
    if (span >= 0 || firstOutsideLibraries(frames) !== undefined) break;
  }
  return { frames, ...servicesAt(trace, event) };
}

/** Returns the server span of a failed call if that has failed too, or -1. A library's span may wrap the call. */
function failedServerOf({ parent, role, flags }: SpanTable, call: number): number {
  const isFailed = (span: number, wanted: number): boolean =>
    role[span] === wanted && (flags[span]! & SPAN_FLAG.failed) !== 0;
  let span = call;
  while (isFailed(span, SPAN_ROLE.client)) {
    const outer = span;
    span = parent.findLastIndex(
      (of, child) => of === outer && (isFailed(child, SPAN_ROLE.server) || isFailed(child, SPAN_ROLE.client)),
    );
  }
  return span === call ? -1 : span;
}

/** Without spans, the nodes are the services. */
function servicesAt(trace: Trace | undefined, event = -1): Omit<RecordedFrames, 'frames'> {
  const explanation = trace && explainedOf(trace)?.explanation;
  if (explanation === undefined) {
    const all = trace?.header.nodes.map(({ id }) => id) ?? [];
    return { service: all[trace?.node[event] ?? -1], services: all };
  }
  const { service, texts } = explanation.spans;
  const own = service[spanAtEvent(trace!, explanation, event)];
  return {
    service: own === undefined ? undefined : texts[own],
    services: [...new Set(service)].map((text) => texts[text]!),
  };
}
