/** Selects what the sequence diagram of a span trace shows. The editor and all exports draw the same selection. */
import type { Explanation } from '../span-report/explanation';
import { LARGE_SHARE } from '../span-report/time-table';
import { MIN_GROUP_SIZE } from '../span-report/tree-rows';
import type { Columns } from '../trace';
import { createChoice, lanesOf, sizeOf } from './choice';
import type { Choice } from './choice';
import { foldedRows, foldsOf, repeatFoldId } from './folds';
import type { DrawnCall, Incident, IncidentOptions, IncidentResult, Lead } from './incident';
import { chooseLeadRows, forceSlowestRows, forceWithPath, isSlowCall } from './lead-rows';
import { missingHandlerOf } from './message-spans';
import { SCREEN, chooseOverviewRows, contentRows } from './overview-rows';
import { furtherReasonsOf, reasonsOf } from './reasons';
import { foldRepeats } from './repeats';
import type { RepeatRules } from './repeats';
import { eventAt, eventsOfRow, rowAtEvent } from './row-events';
import { durationOf, rowsOf } from './rows';
import type { Row, Rows } from './rows';
import { incidentSteps } from './steps';
import { chooseTogetherRows, interruptedRows, relatedInTime, withInterleaving } from './together-rows';

type RowError = Pick<DrawnCall, 'reason' | 'furtherReason'>;

/** Of more attempts or runs than this, those between the first and the last may be folded. */
const MAX_SEPARATE_RUNS = 4;

export function selectIncident(columns: Columns, explanation: Explanation, options: IncidentOptions = {}): Incident {
  const { together } = explanation;
  const { lead = together?.lead, opened = [], pinned = [], hiddenLanes = [] } = options;
  const all = rowsOf(columns, explanation);
  const isHidden = (row: Row): boolean =>
    hiddenLanes.length > 0 && lanesOf(all, row).some((lane) => hiddenLanes.includes(lane));
  const pinnedRows = pinned.flatMap((event) => rowAtEvent(all, event) ?? []);
  const rules = repeatRules(all, lead, pinnedRows);
  const choice = createChoice(all, rules, isHidden);
  const evidence = chooseRows(all, lead, choice);
  // A note and an opened fold only add rows, so they come last.
  for (const row of pinnedRows) forceWithPath(choice, row);
  for (const id of opened) {
    const rows = foldedRows(all, { drawn: choice.rows, repeats: [] }, isHidden).get(id);
    choice.force(rows ?? []);
  }
  const interrupted = together && interruptedRows(all, together, choice.rows);
  const outline = foldRepeats(choice.rows, {
    ...rules,
    startsRound: (row) => rules.startsRound(row) || interrupted?.has(row) === true,
    isOpened: (repeat) => opened.includes(repeatFoldId(repeat)),
  });
  const { drawn } = outline;
  const folded = foldedRows(all, outline, isHidden);
  const reasons = reasonsOf(all, drawn, lead);
  const further = furtherReasonsOf(all, drawn, reasons);
  const errorOf = (row: Row): RowError => ({ reason: reasons.get(row), furtherReason: further.get(row) });
  const eventsOf = (row: Row): number[] => eventsOfRow(all, row);
  const events = [...new Set([...drawn.flatMap(eventsOf), ...pinned])].sort((a, b) => a - b);
  const drawnLanes = new Set(drawn.flatMap((row) => lanesOf(all, row)));
  const foldedLanes = new Set([...folded.values()].flat().flatMap((row) => lanesOf(all, row)));
  const result = lead && resultOf(all, lead, drawn);
  const calls = drawnCalls(all, drawn, lead, evidence, errorOf);
  return {
    events,
    calls: together === undefined ? calls : relatedInTime(all, together, calls),
    work: drawn.filter(({ call }) => !call).map((row) => ({ span: row.span, ...errorOf(row) })),
    folds: foldsOf(all, together ? withInterleaving(all, together, choice.rows, outline) : outline, folded, eventsOf),
    callCount: all.callCount,
    foldedLanes: [...foldedLanes].filter((lane) => lane >= 0 && !drawnLanes.has(lane)).sort((a, b) => a - b),
    result,
    steps: incidentSteps(all, outline, lead, result, pinned),
  };
}

/** Returns the rows that are evidence, if the picture sets them apart from their context. */
function chooseRows(all: Rows, lead: Lead | undefined, choice: Choice): Set<Row> | undefined {
  const { together } = all.explanation;
  if (together !== undefined) return void chooseTogetherRows(all, together, lead, choice);
  if (lead === undefined) return void chooseOverviewRows(all, choice);
  const evidence = chooseLeadRows(all, lead, choice);
  forceSlowestRows(all, choice);
  return evidence;
}

function repeatRules(all: Rows, lead: Lead | undefined, pinned: readonly Row[]): RepeatRules {
  const separate = (runs: readonly number[] = []): readonly number[] =>
    runs.length > MAX_SEPARATE_RUNS ? [runs[0]!, runs.at(-1)!] : runs;
  const requests = all.explanation.together?.requests.map(({ span }) => span) ?? [];
  const runs = [...separate(lead?.numbered), ...separate(lead?.executions), ...requests];
  const unique = new Set([...pinned, ...slowOutliers(all), ...runs.map((span) => all.ofSpan[span])]);
  const marked = lead && all.ofSpan[lead.marked.span];
  const content = lead === undefined ? contentRows(all) : undefined;
  const fitsUnfolded =
    content !== undefined && content.length <= SCREEN.rows && sizeOf(all, content).rows <= SCREEN.rows;
  return {
    isUnique: (row) => fitsUnfolded || unique.has(row),
    startsRound: (row) => row === marked,
    isOpened: () => false,
  };
}

/** A slow call among equal ones may have decided a race. Many concurrent calls that are all slow are no outliers. */
function slowOutliers(all: Rows): Row[] {
  const { spans, summary } = all.explanation;
  const slow = all.all.filter((row) => isSlowCall(all, row) && durationOf(spans, row) >= summary.us * LARGE_SHARE);
  const counts = new Map<number, number>();
  for (const { key } of slow) counts.set(key, (counts.get(key) ?? 0) + 1);
  return slow.filter(({ key }) => counts.get(key)! < MIN_GROUP_SIZE);
}

function resultOf(all: Rows, { marked, label, sentence, tone }: Lead, drawn: readonly Row[]): IncidentResult {
  const row = all.ofSpan[marked.span];
  const event = row !== undefined && drawn.includes(row) ? eventAt(all, row, marked) : -1;
  return { event, span: marked.span, label, sentence, tone };
}

function drawnCalls(
  all: Rows,
  drawn: readonly Row[],
  { numbered = [], executions = [] }: Partial<Lead> = {},
  evidence: ReadonlySet<Row> | undefined,
  errorOf: (row: Row) => RowError,
): DrawnCall[] {
  const ordinals = new Map(numbered.map((span, n) => [all.ofSpan[span], n + 1]));
  const executionOf = createExecutionFinder(all, executions);
  return drawn
    .flatMap((row) => {
      const facts = { ordinal: ordinals.get(row), execution: executionOf(row), ...errorOf(row) };
      return row.call === undefined ? [] : [{ ...row.call, ...facts, isContext: evidence?.has(row) === false }];
    })
    .sort((a, b) => a.request - b.request || Number(a.kind === 'delivery') - Number(b.kind === 'delivery'));
}

/** A publish belongs to the execution that it starts, if it starts only one. */
function createExecutionFinder(all: Rows, executions: readonly number[]): (row: Row) => number | undefined {
  const { parent } = all.explanation.spans;
  const spansOf = (span: number): readonly number[] => missingHandlerOf(all.explanation, span)?.orphans ?? [span];
  const known = new Map<number, number | undefined>(
    executions.flatMap((first, n) => spansOf(first).map((span) => [span, n])),
  );
  const ofSpan = (span: number): number | undefined => {
    const path: number[] = [];
    let at = span;
    for (; at >= 0 && !known.has(at); at = parent[at]!) path.push(at);
    for (const each of path) known.set(each, known.get(at));
    return known.get(span);
  };
  return ({ call, span, handler, children }) => {
    const started = call?.kind === 'publish' ? [...new Set(children.flatMap((row) => ofSpan(row.span) ?? []))] : [];
    return ofSpan(handler < 0 ? span : handler) ?? (started.length === 1 ? started[0] : undefined);
  };
}
