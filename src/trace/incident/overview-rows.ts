/** Chooses the rows of a picture without a lead. Its reader wants to see who calls whom, so every lane comes first. */
import { AGENT_STEP, SPAN_FLAG } from '../span-report/explanation';
import { namedSpans } from '../span-report/named-spans';
import { lanesOf } from './choice';
import type { Choice, Size } from './choice';
import { forceSlowestRows, isSlowCall } from './lead-rows';
import { hasFlag } from './rows';
import type { Row, Rows } from './rows';

/** More lanes or rows are not legible, even with scrolling. */
const LARGEST: Size = { rows: 60, lanes: 24 };
/** Calls to stores are folded if the picture would be longer. */
export const SCREEN: Size = { rows: 20, lanes: LARGEST.lanes };

/** Returns the calls, the steps of an agent, and the work that the report names. Without calls, all work is content. */
export function contentRows({ all, callCount, explanation, foreign, ofSpan }: Rows): readonly Row[] {
  if (callCount === 0) return all;
  const named = new Set([...namedSpans(explanation)].map((span) => ofSpan[span]));
  const isRemote = (row: Row): boolean => hasFlag(explanation.spans, row, SPAN_FLAG.query | AGENT_STEP);
  const isContent = (row: Row): boolean =>
    row.call !== undefined || row.parent === undefined || named.has(row) || isRemote(row);
  return all.filter((row) => isContent(row) && !foreign.has(row));
}

export function chooseOverviewRows(all: Rows, choice: Choice): void {
  const { spans } = all.explanation;
  const content = contentRows(all);
  if (choice.offer(content, SCREEN)) return;
  forceSlowestRows(all, choice);
  const byDepth = content.toSorted((a, b) => a.depth - b.depth);
  const isStoreCall = (row: Row): boolean => hasFlag(spans, row, SPAN_FLAG.query);
  const between = byDepth.filter((row) => row.call !== undefined && !isStoreCall(row));
  const stores = byDepth.filter(isStoreCall);
  const isNotable = (row: Row): boolean => hasFlag(spans, row, SPAN_FLAG.writes) || isSlowCall(all, row);
  const isStatement = (row: Row): boolean => !hasFlag(spans, row, SPAN_FLAG.begins | SPAN_FLAG.besideStatement);
  const preferred = [...between, ...stores.filter(isNotable), ...stores.filter(isStatement), ...stores];
  const firstOfEachLane = firstRowsOfLanes(all, preferred);
  if (!choice.offer([...between, ...firstOfEachLane], LARGEST)) {
    for (const row of firstOfEachLane.slice(0, 2 * LARGEST.lanes)) choice.offer([row], LARGEST);
    if (choice.rows.length === 0) choice.force(byDepth.slice(0, 1));
    choice.offerGroups(between, LARGEST);
  }
  choice.offerGroups([...byDepth.filter(({ call }) => call === undefined), ...stores.filter(isNotable)], SCREEN);
  choice.offerGroups(stores.filter(isStatement), SCREEN);
}

/** Returns the first row of each pair of lanes. Those that bring a new lane come first. */
function firstRowsOfLanes(all: Rows, rows: readonly Row[]): Row[] {
  const [lanes, pairs] = [new Set<number>(), new Set<string>()];
  const [withNewLane, withNewPair]: [Row[], Row[]] = [[], []];
  for (const row of rows) {
    const own = lanesOf(all, row);
    if (pairs.has(own.join())) continue;
    (own.every((lane) => lanes.has(lane)) ? withNewPair : withNewLane).push(row);
    pairs.add(own.join());
    for (const lane of own) lanes.add(lane);
  }
  return [...withNewLane, ...withNewPair];
}
