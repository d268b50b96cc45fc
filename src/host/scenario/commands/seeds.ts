/**
 * Runs an open scenario with many seeds, in slices, and sends progress to its views. Results are marked stale when the
 * text changes. A seed can be previewed without editing the text, and then kept.
 */
import { ProgressLocation, ViewColumn, commands, window, workspace } from 'vscode';
import type { Disposable, TextDocument, Uri } from 'vscode';
import type { SeedsState, SeedsRequest } from '../../../rpc/seeds';
import type { SeedTarget } from '../../../scenario/run/find-seed';
import type { SeedsProgress } from '../../../jobs/seeds-result';
import type { Files } from '../../../scenario/parse/extend';
import type { Scenario } from '../../../scenario/scenario';
import type { Changes } from '../changes/changes';
import type { Host } from '../../host';
import { SCENARIO_EDITOR, openDiagram } from '../../open';
import type { CodeProblem } from '../../../kernel/api/user-code';
import type { OpenScenario } from '../open/open-scenario';
import type { ScenarioStore } from '../open/scenario-store';
import { seedSettings } from '../../settings';
import type { View } from '../../view/views';

export interface Seeds extends Disposable {
  handle(view: View, request: SeedsRequest): Promise<void>;
  /** Runs `runs` seeds and shows the results in the scenario's view. Resolves to the final state. */
  run(uri: Uri, runs: number): Promise<SeedsState | undefined>;
  /**
   * Searches for a seed that meets the target, prompting for it unless given. Shows the first match and resolves to it.
   */
  find(uri: Uri, given?: SeedTarget): Promise<number | undefined>;
  /** Sends the current state to a newly opened view. */
  sendState(view: View): void;
}

interface Entry {
  text: string;
  /** Undefined until the first runs have started, and if the text needs no other file. */
  files: Files | undefined;
  runs: number;
  progress: (() => SeedsProgress) | undefined;
  running: { isCancellationRequested: boolean } | undefined;
  problem: string | undefined;
  /** Whether the document's next view should open the results when it is ready. */
  shouldOpen: boolean;
}

/** Interval between progress updates to the views. */
const PROGRESS_MS = 150;

export function createSeeds(host: Host, store: ScenarioStore, changes: Changes): Seeds {
  const entries = new Map<string, Entry>();
  const stale = new Map<string, boolean>();
  const subscriptions = [
    workspace.onDidChangeTextDocument(({ document }) => updateStale(document)),
    store.onDidClose((uri) => {
      const entry = entries.get(uri.toString());
      if (entry?.running) entry.running.isCancellationRequested = true;
      entries.delete(uri.toString());
      stale.delete(uri.toString());
    }),
  ];

  return {
    async handle(view, request) {
      if (view.viewType !== SCENARIO_EDITOR) return;
      switch (request.what) {
        case 'run':
          return void (await run(view.uri, request.runs));
        case 'stop': {
          const running = entries.get(view.uri.toString())?.running;
          if (running) running.isCancellationRequested = true;
          return;
        }
        case 'find':
          return void (await find(view.uri));
        case 'open':
          return store.find(view.uri)?.trySeed(request.seed);
        case 'openSpread':
          return openSpread(view, request);
        case 'back':
          return store.find(view.uri)?.trySeed(undefined);
        case 'keep':
          return changes.onWhatIf(view, 'keep');
        case 'compare': {
          const seed = store.find(view.uri)?.trialSeed;
          const uri = view.uri.toString();
          if (seed !== undefined)
            await commands.executeCommand('faultline.compare', { left: { uri }, right: { uri, seed } });
        }
      }
    },
    async run(uri, runs) {
      const document = await workspace.openTextDocument(uri);
      const entry = entryOf(document);
      entry.shouldOpen = !viewsOf(uri).some(({ panel }) => panel.visible);
      await openDiagram(uri, ViewColumn.Beside);
      return run(uri, runs, true);
    },
    find,
    sendState(view) {
      const entry = entries.get(view.uri.toString());
      if (view.viewType !== SCENARIO_EDITOR) return;
      if (entry === undefined)
        return view.send({
          type: 'seeds',
          state: { runs: seedSettings().runs, done: 0, going: false, stale: false },
          open: false,
        });
      view.send({ type: 'seeds', state: stateOf(view.uri, entry), open: entry.shouldOpen });
      entry.shouldOpen = false;
    },
    dispose() {
      for (const each of subscriptions) each.dispose();
      for (const { running } of entries.values()) if (running) running.isCancellationRequested = true;
    },
  };

  /** Results are stale once the text, or another file of the scenario such as its code, has changed. */
  function updateStale(document: TextDocument): void {
    const key = document.uri.toString();
    const entry = entries.get(key);
    if (entry === undefined) return;
    const isStale =
      store.of(document).currentText !== entry.text ||
      (entry.files !== undefined && store.find(document.uri)?.files !== entry.files);
    if (isStale === (stale.get(key) ?? false)) return;
    stale.set(key, isStale);
    // Cancel the runs of an outdated text.
    if (isStale && entry.running) entry.running.isCancellationRequested = true;
    broadcastState(document.uri, entry);
  }

  /** Opens a run of a `spread` figure. The parameter value of another line is written to the text. */
  async function openSpread(view: View, { figure, line, seed }: SeedsRequest & { what: 'openSpread' }): Promise<void> {
    const { spreadJobOf } = await import('../run/spreads');
    const choices = view.feed.run && spreadJobOf(view.feed.run, figure)?.choicesOf(line);
    if (choices === undefined) return;
    const why = choices.length === 0 ? undefined : await changes.make(view, () => ({ do: 'choose', choices }));
    if (why !== undefined) return view.send({ type: 'refused', reason: why });
    await store.find(view.uri)?.settled();
    store.find(view.uri)?.trySeed(seed);
  }

  function entryOf(document: TextDocument): Entry {
    const key = document.uri.toString();
    const known = entries.get(key);
    if (known !== undefined) return known;
    const entry: Entry = {
      text: document.getText(),
      files: undefined,
      runs: 0,
      progress: undefined,
      running: undefined,
      problem: undefined,
      shouldOpen: false,
    };
    entries.set(key, entry);
    // The subscription ends with the document.
    store.of(document).changed((change) => {
      if (change === 'problems') updateStale(document);
    });
    return entry;
  }

  async function run(uri: Uri, requestedRuns: number, open = false): Promise<SeedsState | undefined> {
    const document = await workspace.openTextDocument(uri);
    const entry = entryOf(document);
    if (entry.running) entry.running.isCancellationRequested = true;
    const running = (entry.running = { isCancellationRequested: false });
    const { scenario, problem } = await scenarioOf(store, document);
    if (running.isCancellationRequested) return undefined;
    const [{ MAX_RUNS, MAX_SEED }, { runJob }] = await Promise.all([
      import('../../../scenario/schema/limits'),
      import('../../code/run-job'),
    ]);
    entry.text = store.of(document).currentText;
    entry.files = store.of(document).files;
    stale.set(uri.toString(), false);
    entry.problem = problem;
    entry.progress = undefined;
    if (scenario === undefined) {
      entry.running = undefined;
      broadcastState(uri, entry, open);
      return stateOf(uri, entry);
    }
    entry.runs = Math.max(1, Math.min(Math.floor(requestedRuns), MAX_RUNS, MAX_SEED - scenario.world.seed + 1));
    broadcastState(uri, entry, open);
    let lastSentMs = performance.now();
    const final = await runJob('seeds', { scenario }, entry.runs, running, (progress) => {
      if (entry.running !== running) return;
      entry.progress = progress;
      if (performance.now() - lastSentMs < PROGRESS_MS) return;
      lastSentMs = performance.now();
      broadcastState(uri, entry);
    });
    // A newer request for this document may have started; it sends its own updates.
    if (entry.running !== running) return undefined;
    entry.running = undefined;
    if (final !== undefined) entry.progress = () => final;
    if (final?.error !== undefined) entry.problem = seedErrorText(final.result?.to, final.error);
    broadcastState(uri, entry);
    return stateOf(uri, entry);
  }

  async function find(uri: Uri, given?: SeedTarget): Promise<number | undefined> {
    const document = await workspace.openTextDocument(uri);
    const { scenario, problem } = await scenarioOf(store, document);
    if (scenario === undefined) {
      void window.showWarningMessage(problem ?? 'The scenario can’t run.');
      return undefined;
    }
    const text = document.getText();
    const { limit } = seedSettings();
    const tried = store.find(uri)?.trialSeed;
    const from = tried === undefined ? scenario.world.seed : tried + 1;
    const target = given ?? (await pickTarget(scenario, from, limit));
    if (target === undefined) return undefined;
    const { runJob } = await import('../../code/run-job');
    const title = `Looking for a seed: ${describeTarget(scenario, target)}`;
    const search = await window.withProgress(
      { location: ProgressLocation.Notification, title, cancellable: true },
      (progress, token) => {
        let reported = 0;
        return runJob('findSeed', { scenario }, { target, from, limit }, token, (state) => {
          const { tried, limit: total } = state();
          progress.report({ increment: ((tried - reported) / total) * 100, message: `${tried} of at most ${total}` });
          reported = tried;
        });
      },
    );
    if (search === undefined) return undefined;
    const { found, error } = search;
    if (error !== undefined) {
      void window.showWarningMessage(`${seedErrorText(from + search.tried, error)}.`);
      return undefined;
    }
    if (found === undefined) {
      void window.showInformationMessage(
        `No match in seeds ${from} to ${from + search.limit - 1}: ${describeTarget(scenario, target)}. To search further, raise the setting faultline.seeds.searchLimit.`,
      );
      return undefined;
    }
    // The seed is valid only for the text that was searched.
    if (document.getText() !== text) return found;
    store.of(document).trySeed(found);
    await openDiagram(uri, viewsOf(uri).length > 0 ? ViewColumn.Active : ViewColumn.Beside);
    if (found === scenario.world.seed)
      void window.showInformationMessage(`The scenario’s own seed (${found}) already matches.`);
    return found;
  }

  function viewsOf(uri: Uri): readonly View[] {
    return [...host.views.all].filter(
      (view) => view.viewType === SCENARIO_EDITOR && view.uri.toString() === uri.toString(),
    );
  }

  function stateOf(uri: Uri, { runs, progress, running, problem }: Entry): SeedsState {
    const { done = 0, result } = progress?.() ?? {};
    return {
      runs,
      done,
      going: running !== undefined,
      stale: stale.get(uri.toString()) ?? false,
      ...(result === undefined ? {} : { result }),
      ...(problem === undefined ? {} : { problem }),
    };
  }

  function broadcastState(uri: Uri, entry: Entry, open = false): void {
    const state = stateOf(uri, entry);
    for (const view of viewsOf(uri)) view.send({ type: 'seeds', state, open });
  }
}

/** Returns the scenario of the current text, or the reason why there is none. */
async function scenarioOf(
  store: ScenarioStore,
  document: TextDocument,
): Promise<{ readonly scenario?: Scenario; readonly problem?: string }> {
  const entry: OpenScenario = store.of(document);
  await entry.settled();
  const [first] = entry.problems;
  if (first !== undefined)
    return {
      problem: first.inFile
        ? `The scenario can’t run. ${first.inFile.file}, line ${first.inFile.line}: ${first.message}`
        : `The scenario can’t run because its text has errors. Line ${first.line}: ${first.message}`,
    };
  return entry.parsed?.scenario === undefined
    ? { problem: 'The text has not been read yet.' }
    : { scenario: entry.parsed.scenario };
}

async function pickTarget(scenario: Scenario, from: number, limit: number): Promise<SeedTarget | undefined> {
  const { expectationText } = await import('../../../scenario/run/expect');
  const items = [
    ...scenario.world.model.invariants.map(({ id, summary }) => ({
      label: `${id} is violated`,
      detail: summary,
      sought: { violated: id } as SeedTarget,
    })),
    ...scenario.expect.map((each, at) => ({
      label: `“${expectationText(each)}” is not met`,
      detail: 'Expectation of this scenario',
      sought: { unmet: at } as SeedTarget,
    })),
  ];
  if (items.length === 0) {
    void window.showInformationMessage('The protocol has no invariants, and the scenario has no expectations.');
    return undefined;
  }
  const chosen = await window.showQuickPick(items, {
    title: 'Find a Failing Seed',
    placeHolder: `Select a failure. Up to ${limit} seeds are tried, starting at ${from}.`,
    matchOnDetail: true,
  });
  return chosen?.sought;
}

function describeTarget(scenario: Scenario, target: SeedTarget): string {
  return 'violated' in target
    ? `${target.violated} is violated`
    : `expectation ${target.unmet + 1} of ${scenario.expect.length} is not met`;
}

function seedErrorText(seed: number | undefined, { location, message }: CodeProblem): string {
  return `With seed ${seed}, line ${location.line} of ${location.file} fails: ${message}`;
}
