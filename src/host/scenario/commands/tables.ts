/**
 * The table of runs of an open scenario. It is computed in slices after the diagram, cached while the text specifies
 * the same runs, and sent to the views as it grows. Opening one of its runs is an ordinary edit of the text.
 */
import type { Disposable, Uri } from 'vscode';
import type { TableState, TableRequest } from '../../../rpc/table';
import type { Scenario } from '../../../scenario/scenario';
import type { VaryTable } from '../../../scenario/vary/table';
import type { Changes } from '../changes/changes';
import { isOnPath } from '../../../notes/course/paths';
import { scenarioIdOf } from '../../bundled-files';
import type { Host } from '../../host';
import { SCENARIO_EDITOR } from '../../open';
import type { ScenarioStore } from '../open/scenario-store';
import type { View } from '../../view/views';

export interface Tables extends Disposable {
  handle(view: View, request: TableRequest): Promise<void>;
  /** Sends the current table to a newly opened view, and starts computing it if necessary. */
  sendState(view: View): void;
}

interface Entry {
  readonly subscription: Disposable;
  /** Cache key of the runs. The table is recomputed when it changes. */
  key: string | undefined;
  scenario: Scenario | undefined;
  table: VaryTable | undefined;
  running: { isCancellationRequested: boolean } | undefined;
  /** Hash of the displayed run. It identifies the cell if the text states the cell's faults in another form. */
  shownHash: string;
}

/** Interval between progress updates to the views. */
const PROGRESS_MS = 150;

export function createTables(host: Host, store: ScenarioStore, changes: Changes): Tables {
  const entries = new Map<string, Entry>();
  const closeListener = store.onDidClose((uri) => forget(uri.toString()));

  return {
    async handle(view, request) {
      const entry = entries.get(view.uri.toString());
      if (entry === undefined || view.viewType !== SCENARIO_EDITOR) return;
      if (request.what === 'stop') {
        if (entry.running) entry.running.isCancellationRequested = true;
      } else if (request.what === 'run') {
        entry.key = '';
        await refresh(view.uri, entry);
      } else {
        const cell = entry.table?.cells[request.run];
        if (cell === undefined) return;
        const why = await changes.make(view, () => ({ do: 'choose', choices: cell.choices }));
        if (why !== undefined) view.send({ type: 'refused', reason: why });
      }
    },
    sendState(view) {
      if (view.viewType !== SCENARIO_EDITOR) return;
      const uri = view.uri.toString();
      const known = entries.get(uri);
      if (known !== undefined)
        return void stateOf(known, view.uri).then((state) => view.send({ type: 'table', state }));
      const open = store.find(view.uri);
      if (open === undefined) return;
      const entry: Entry = {
        subscription: open.changed((what) => (what === 'problems' ? start() : undefined)),
        key: undefined,
        scenario: undefined,
        table: undefined,
        running: undefined,
        shownHash: '',
      };
      const start = (): void => void refresh(view.uri, entry).catch(host.onError);
      entries.set(uri, entry);
      start();
    },
    dispose() {
      closeListener.dispose();
      for (const uri of [...entries.keys()]) forget(uri);
    },
  };

  function forget(uri: string): void {
    const entry = entries.get(uri);
    entry?.subscription.dispose();
    if (entry?.running) entry.running.isCancellationRequested = true;
    entries.delete(uri);
  }

  async function refresh(uri: Uri, entry: Entry): Promise<void> {
    const open = store.find(uri);
    // Let the diagram's run finish first.
    await open?.settled();
    const scenario = open?.parsed?.scenario;
    if (open === undefined || scenario === undefined || (entry.key === undefined && scenario.vary === undefined))
      return;
    const [{ tableKey }, { quickHash }, { runJob }] = await Promise.all([
      import('../../../scenario/vary/vary'),
      import('../../../trace/hash'),
      import('../../code/run-job'),
    ]);
    entry.shownHash = (open.run && quickHash(open.run.trace)) ?? '';
    entry.scenario = scenario;
    // An error in the scenario's own run would recur in every cell, and an endless loop takes long each time.
    const key = open.run?.code?.error === undefined ? tableKey(scenario) : undefined;
    if (key === entry.key) return broadcastState(uri, entry);
    if (entry.running) entry.running.isCancellationRequested = true;
    entry.key = key;
    entry.table = undefined;
    entry.running = undefined;
    if (key === undefined) return broadcastState(uri, entry);
    const running = (entry.running = { isCancellationRequested: false });
    let lastSentMs = performance.now();
    const table = await runJob('table', { scenario }, undefined, running, (state) => {
      if (entry.running !== running) return;
      entry.table = state();
      if (performance.now() - lastSentMs < PROGRESS_MS) return;
      lastSentMs = performance.now();
      void broadcastState(uri, entry);
    });
    if (entry.running !== running) return;
    entry.table = table ?? entry.table;
    entry.running = undefined;
    await broadcastState(uri, entry);
  }

  async function broadcastState(uri: Uri, entry: Entry): Promise<void> {
    const { scenario } = entry;
    const state = await stateOf(entry, uri);
    const open = store.find(uri);
    // The indices of the verdicts are valid only until the next edit.
    if (open?.parsed?.scenario === scenario) open?.applyTableVerdicts(state?.verdicts ?? []);
    for (const view of host.views.all)
      if (view.viewType === SCENARIO_EDITOR && view.uri.toString() === uri.toString())
        view.send({ type: 'table', state });
  }
}

async function stateOf({ table, scenario, running, shownHash }: Entry, uri: Uri): Promise<TableState | undefined> {
  if (table === undefined || scenario === undefined) return undefined;
  const { isOverTable, judgeTable, overTableText } = await import('../../../scenario/vary/over-table');
  const { hasChoices } = await import('../../../scenario/vary/choice');
  const byValues = table.cells.findIndex(({ choices }) => hasChoices(scenario.world, choices));
  const isComplete = running === undefined;
  return {
    isOnPath: isOnPath(scenarioIdOf(uri) ?? ''),
    going: !isComplete,
    title: table.title,
    rows: table.rows,
    hasCrashRows: scenario.vary?.rows.kind === 'crash',
    columns: table.columns,
    runs: table.cells.map(({ row, column, label, word, bad }) => ({ row, column, label, word, bad })),
    total: table.total,
    leftOut: table.leftOut,
    current: byValues >= 0 ? byValues : table.cells.findIndex(({ hash }) => hash === shownHash),
    verdicts: isComplete
      ? scenario.expect.flatMap((each, index) =>
          isOverTable(each) ? { index, words: overTableText(each), ...judgeTable(each, table) } : [],
        )
      : [],
  };
}
