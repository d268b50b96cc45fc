/**
 * Writes and restores the search that found a counterexample in a user's code. Any edit of the code can move its steps
 * past the fixed times of the faults, so only that search shows whether the bug is gone.
 */
import type { ExploredFaultKind } from '../../scenario/explore-options';
import type { Files } from '../../scenario/parse/extend';
import { SEARCH_KEYS, searchedTree } from '../../scenario/parse/found-by';
import { parseScenario } from '../../scenario/parse/parse';
import { entryLines, flowText, mergedRoot, rootText } from '../../scenario/parse/standalone';
import { valueAt } from '../../scenario/parse/yaml-tree';
import type { Tree } from '../../scenario/parse/yaml-tree';
import { unmatchedFaults } from '../../scenario/run/unmatched';
import type { Scenario } from '../../scenario/scenario';
import { MAX_EXPLORED_FAULTS } from '../../scenario/schema/explore';
import type { Trace } from '../../trace/trace';
import { boundsOf } from '../faults/choices';
import { goalsOf } from '../goal';
import type { Goal } from '../goal';

interface ScenarioFile {
  readonly text: string;
  readonly scenario: Scenario;
  readonly files?: Files | undefined;
}

export interface SearchOrigin extends ScenarioFile {
  /** Whether the search ignored the faults in the file. */
  readonly withoutFaults: boolean;
  /** Writes a regression test, which expects the scenario's guarantees and so fails until the protocol is fixed. */
  readonly asTest?: boolean;
  /** The limits of the search, if they are not those of the scenario. */
  readonly faults?: number | undefined;
  readonly only?: readonly ExploredFaultKind[] | undefined;
}

/** Whether a scenario is a regression test that has its search. */
export function isSavedTest(scenario: Scenario): boolean {
  return scenario.foundBy !== undefined && !goalsOf(scenario).withoutFaults;
}

/** Explains that a change of the code has disabled a fault of a saved test. `replay` is the test's own run. */
export function obsoleteFaultText(scenario: Scenario, replay: Trace): string | undefined {
  const { obsoleteFaults = [], world } = scenario;
  const unmatched = unmatchedFaults(scenario, replay).map(({ fault }) => {
    const spec = world.faults[fault]!;
    const type = 'type' in spec ? spec.type : undefined;
    return type === undefined ? 'it has no effect on the run' : `the run does not send that "${type}" message`;
  });
  const [reason] = [...obsoleteFaults, ...unmatched];
  const subject = obsoleteFaults.length + world.faults.length === 1 ? 'The saved fault' : 'A saved fault';
  return reason && `${subject} no longer applies, because ${reason}. The test runs the search in foundBy.`;
}

/** Returns the scenario from which a search starts. For a saved test, that is the one in which the bug was found. */
export function searchedFile<File extends ScenarioFile>(file: File): File {
  if (!isSavedTest(file.scenario)) return file;
  const { model } = file.scenario.world;
  const text = rootText(searchedTree(mergedRoot(file.text, file.files)!));
  return { ...file, text, scenario: parseScenario(text, model.sources ? [] : [model], file.files).scenario! };
}

/** Returns the key `foundBy` of a counterexample with this many faults. A puzzle has its judge instead. */
export function foundByLines(origin: SearchOrigin, goal: Goal, faultCount: number): string[] {
  const { text, files, scenario, withoutFaults, asTest } = origin;
  const hasSearch = (scenario.foundBy ?? scenario.explore) !== undefined;
  if (scenario.world.model.sources?.entries.length !== 1 || !(hasSearch || asTest)) return [];
  const root = searchedTree(mergedRoot(text, files)!);
  const omitted = withoutFaults && scenario.foundBy === undefined ? ['explore', 'faults'] : ['explore'];
  const setup = root.entries.filter(({ key }) => SEARCH_KEYS.includes(key) && !omitted.includes(key));
  const lines = [
    `explore: ${limitsText(origin, valueAt(root, 'explore'), faultCount)}`,
    ...setup.flatMap(entryLines),
    ...endInvariantLines(origin, goal),
  ];
  const comment = asTest ? 'If this run passes, the test repeats this search.' : 'A remedy must pass this search.';
  return [`foundBy: # ${comment}`, ...lines.map((line) => `  ${line}`)];
}

/**
 * Returns the other `atEnd` invariants of a test. Correct code can violate them in the saved run, which may lack an
 * operation or end before the recovery. The search has the whole workload, and waits for the recovery.
 */
function endInvariantLines({ scenario, asTest, withoutFaults }: SearchOrigin, broken: Goal): string[] {
  if (!asTest || withoutFaults) return [];
  const others = goalsOf(scenario).goals.filter(
    ({ id, needsEnd, property }) => needsEnd && property.kind === 'invariant' && id !== broken.id,
  );
  return others.length === 0 ? [] : ['expect:', ...others.map(({ id }) => `  - holds: ${id}`)];
}

/** Returns the written limits, widened so that they include the counterexample. */
function limitsText({ scenario, faults, only }: SearchOrigin, written: Tree | undefined, faultCount: number): string {
  const explore = scenario.foundBy?.explore ?? scenario.explore;
  const limits = new Map(
    written?.kind === 'map' ? written.entries.map(({ key, value }) => [key, flowText(value)]) : [],
  );
  const maxFaults = faults ?? explore?.faults;
  // Without a number of faults, the search is deep, and so has no limit to widen.
  if (maxFaults !== undefined)
    limits.set('faults', String(Math.min(MAX_EXPLORED_FAULTS, Math.max(maxFaults, faultCount))));
  const kinds = only ?? (explore === undefined ? boundsOf(scenario).only : undefined);
  if (kinds !== undefined) limits.set('only', `[${[...new Set(kinds)].join(', ')}]`);
  return `{ ${[...limits].map(([key, value]) => `${key}: ${value}`).join(', ')} }`;
}
