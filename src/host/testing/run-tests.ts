/** Runs scenarios from the Test Explorer. Loaded on the first run. */
import { Location, Position, TestMessage, TestMessageStackFrame, TestRunRequest, workspace } from 'vscode';
import type { CancellationToken, TestController, TestItem, TestRun, Uri } from 'vscode';
import { spanLocation } from '../../scenario/parse/locations';
import type { Scenario, Span } from '../../scenario/scenario';
import { awaitsSearch } from '../../test-runner/explored-case';
import type { TestCase } from '../../test-runner/test-scenario';
import { runJob } from '../code/run-job';
import { addressOf } from '../documents/extended-files';
import { searchCase } from './search-case';
import type { ParsedTest, TestTree } from './test-tree';

export async function runTests(
  controller: TestController,
  tree: TestTree,
  request: TestRunRequest,
  token: CancellationToken,
): Promise<void> {
  const excluded = new Set(request.exclude?.map(({ id }) => id));
  const scenarios = await requestedScenarios(tree, request);
  // If none of a scenario's expectations is selected individually, all of them are run.
  const chosen = new Set(request.include?.filter(({ id }) => /#\d+$/.test(id)).map(({ id }) => id));
  const isSelected = (child: TestItem): boolean => {
    const siblings = [...(child.parent?.children ?? [])];
    return !excluded.has(child.id) && (chosen.has(child.id) || !siblings.some(([id]) => chosen.has(id)));
  };
  const run = controller.createTestRun(request);
  for (const item of scenarios) run.enqueued(item);
  for (const item of scenarios) {
    if (token.isCancellationRequested) break;
    await runOne(item, tree, run, isSelected, token);
  }
  run.end();
}

export async function requestedScenarios(tree: TestTree, { include, exclude }: TestRunRequest): Promise<TestItem[]> {
  if (include === undefined) await tree.list();
  const excluded = new Set(exclude?.map(({ id }) => id));
  return tree.scenariosIn(include).filter((item) => !hasAncestorIn(item, excluded));
}

/** Continuous run: on each save, reruns the requested scenarios that depend on the saved file. */
export async function runOnSave(
  controller: TestController,
  tree: TestTree,
  request: TestRunRequest,
  token: CancellationToken,
): Promise<void> {
  let last: Promise<void> = Promise.resolve();
  const subscription = workspace.onDidSaveTextDocument(({ uri }) => {
    const changed = tree.scenariosIn(request.include).filter((item) => tree.dependsOn(item, uri));
    if (changed.length === 0) return;
    const rerun = new TestRunRequest(changed, request.exclude, request.profile, true);
    last = last.then(() => runTests(controller, tree, rerun, token));
  });
  token.onCancellationRequested(() => subscription.dispose());
  // Read all scenarios once, to learn which files they depend on.
  for (const item of tree.scenariosIn(request.include)) await tree.read(item);
}

async function runOne(
  item: TestItem,
  tree: TestTree,
  run: TestRun,
  isSelected: (child: TestItem) => boolean,
  token: CancellationToken,
): Promise<void> {
  const startMs = performance.now();
  const elapsedMs = (): number => performance.now() - startMs;
  run.started(item);
  const read = await tree.read(item);
  if (read === undefined) {
    run.errored(item, new TestMessage(String(item.error)), elapsedMs());
    return appendTestOutput(run, `${item.label}: ${String(item.error)}`, item);
  }
  let cases: readonly TestCase[] | undefined;
  let searched: TestCase | undefined;
  try {
    cases = await runJob('test', { scenario: read.scenario }, undefined, token);
    if (cases !== undefined && awaitsSearch(read.scenario, cases)) searched = await searchCase(read, token);
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    run.errored(item, new TestMessage(`This is a bug in the model, not in the protocol: ${text}`), elapsedMs());
    return appendTestOutput(run, `${item.label}: ${text}`, item);
  }
  if (cases === undefined) return run.skipped(item);
  const codeError = cases[0]?.error;
  if (codeError !== undefined) {
    const { file, line, column } = codeError.location;
    const message = new TestMessage(codeError.message);
    message.location = new Location(addressOf(item.uri!, file), new Position(line - 1, column - 1));
    run.errored(item, message, elapsedMs());
    return appendTestOutput(run, `${item.label}: ${file}, line ${line}: ${codeError.message}`, item);
  }
  if (searched !== undefined) return reportSearch(run, item, searched, isSelected, elapsedMs());
  const failed: TestMessage[] = [];
  let hasFailed = false;
  for (const [i, test] of cases.entries()) {
    const child = item.children.get(`${item.id}#${i}`);
    if (child !== undefined && !isSelected(child)) continue;
    // The cases of a scenario without expectations have no items, so the scenario opens at the first failure.
    if (test.event !== undefined && (child !== undefined || !hasFailed))
      tree.failures.set((child ?? item).id, test.event);
    hasFailed ||= test.outcome === 'failed';
    const message = test.outcome === 'failed' ? messageOf(test, item.uri!, read) : undefined;
    if (message !== undefined && child === undefined) failed.push(message);
    if (child !== undefined) reportOutcome(run, child, test, message);
    const status = { passed: 'ok', failed: 'FAIL', skipped: '?' }[test.outcome];
    appendTestOutput(
      run,
      `${status.padEnd(4)}  ${test.text}${test.message === undefined ? '' : `: ${test.message}`}`,
      child ?? item,
    );
  }
  // The children carry the messages. If only an unselected expectation failed, the scenario gets no result.
  if (hasFailed) run.failed(item, failed, elapsedMs());
  else if (!cases.some(({ outcome }) => outcome === 'failed')) run.passed(item, elapsedMs());
}

/** The replay has met each expectation, but that counts only if the search passes too. */
function reportSearch(
  run: TestRun,
  item: TestItem,
  { outcome, message = '' }: TestCase,
  isSelected: (child: TestItem) => boolean,
  durationMs: number,
): void {
  for (const [, child] of item.children) if (isSelected(child)) run[outcome === 'passed' ? 'passed' : 'skipped'](child);
  if (outcome === 'failed') run.failed(item, new TestMessage(message), durationMs);
  else run[outcome](item, durationMs);
  appendTestOutput(run, `${item.label}: ${message}`, item);
}

function reportOutcome(run: TestRun, child: TestItem, { outcome }: TestCase, message: TestMessage | undefined): void {
  if (message !== undefined) run.failed(child, message);
  else if (outcome === 'skipped') run.skipped(child);
  else run.passed(child);
}

function messageOf(
  { text, message: why = '', at, event, past = [] }: TestCase,
  uri: Uri,
  read: ParsedTest,
): TestMessage {
  const message = new TestMessage(`${text}: ${why}`);
  message.location = at && locationOf(at, uri, read);
  if (event !== undefined) message.contextValue = 'faultline.failure';
  message.stackTrace = past.map((frame) => {
    const { source } = frame;
    const inCode = source && new Location(addressOf(uri, source.file), new Position(source.line - 1, 0));
    const location = frame.at ? locationOf(frame.at, uri, read) : inCode;
    return new TestMessageStackFrame(frame.text, location?.uri, location?.range.start);
  });
  return message;
}

function locationOf(
  span: Span,
  uri: Uri,
  { text, scenario }: { readonly text: string; readonly scenario: Scenario },
): Location {
  const { file, line, column } = spanLocation(text, scenario, span);
  return new Location(file === undefined ? uri : addressOf(uri, file), new Position(line - 1, column - 1));
}

function hasAncestorIn(item: TestItem, ids: ReadonlySet<string>): boolean {
  for (let at: TestItem | undefined = item; at !== undefined; at = at.parent) if (ids.has(at.id)) return true;
  return false;
}

export function appendTestOutput(run: TestRun, text: string, item: TestItem): void {
  run.appendOutput(`${text.replace(/\r?\n/g, '\r\n')}\r\n`, undefined, item);
}
