/** The verdict of a search without a failure, for the command line, the tests and the editor. */
import { countText } from '../../base/wording/count';
import { formatTime } from '../../base/wording/time';
import { searchKeyPath } from '../../scenario/parse/found-by';
import { spanLocation } from '../../scenario/parse/locations';
import { entryAt, readYaml, valueAt } from '../../scenario/parse/yaml-tree';
import type { Scenario } from '../../scenario/scenario';
import { listText } from '../../trace/labels/wording';
import type { Bounds } from '../faults/candidate';
import { isErrorGoal } from '../goal';
import type { Goal } from '../goal';
import type { LimitEdit, LimitWarning } from './limit-warnings';
import type { Progress } from '../plan';
import type { SearchResult } from '../search';
import { hasFixedStarts, searchScope, shorteningAdvice, uncheckedRules } from './search-scope';
import type { SearchScope } from './search-scope';
import { goalName, unfinishedText } from './summary';
import { withVariation } from '../runs/variation';

export interface SearchVerdict extends SearchScope {
  readonly state: 'passed' | 'warning' | 'stopped';
  /** The warnings and the result. */
  readonly summary: readonly string[];
  /** The scope of the search. */
  readonly details: readonly string[];
  /** Whether the search has stopped early, so that more time can finish it. */
  readonly needsTime: boolean;
  readonly warnings: readonly Warning[];
  /** The edit that resolves the first warning, or else varies the start times. */
  readonly edit: LimitEdit | undefined;
}

interface Warning {
  readonly message: string;
  readonly key?: string;
  /** Undefined if the key is inherited or has its default. */
  readonly line?: number | undefined;
}

const VARY_STARTS: LimitEdit = { label: 'Vary Start Times', path: ['explore', 'startTimes'], value: 'any' };
const UNTRIED_RACES = 'some start times during a retry or a recovery';
const FIXED_STARTS = 'The start times of the operations were fixed. To vary them, set `startTimes: any` in `explore`.';

/** `reported` also has the goals that an earlier search has broken. */
export function searchVerdict(
  { scenario, text }: { readonly scenario: Scenario; readonly text: string },
  goals: readonly Goal[],
  bounds: Bounds,
  { progress, ending }: Omit<SearchResult, 'found'>,
  reported: readonly Goal[] = goals,
): SearchVerdict {
  const untilUs = progress.extendedUs ?? scenario.world.untilUs;
  const isComplete = ending === 'complete';
  const hasMessages = progress.hasMessageFaults || !isComplete;
  const scope = searchScope(withVariation(scenario, { untilUs }), goals, bounds, hasMessages, progress.seeds);
  const triedNoFault = isComplete && !progress.hasCandidates;
  const movesStarts = bounds.variesStarts === true && scenario.world.workload.length > 0;
  const hasUntriedRaces = progress.hasUntriedRaces === true || (movesStarts && progress.complete === 0);
  const needsTime = !isComplete && progress.isTruncated !== true;
  const notTried = [
    ...uncheckedRules(scenario, reported),
    ...(hasUntriedRaces ? [UNTRIED_RACES] : []),
    ...(triedNoFault ? ['any fault'] : scope.notTried),
  ];
  const warnings: Warning[] = progress.warnings
    .filter(({ rule }) => reported.every(({ id }) => id !== rule))
    .map((each) => locate(each, text));
  if (triedNoFault) warnings.unshift({ message: 'no fault was tried, because none is possible within the limits.' });
  if (goals.every(isErrorGoal)) warnings.unshift({ message: 'the code exports no invariant in “always” or “atEnd”.' });
  const warningLines = warnings.map(({ message }) => `Warning: ${message}`);
  const offersStarts = isComplete && hasFixedStarts(scenario, bounds) && bounds.varies !== true;
  const covered = isComplete && !triedNoFault ? scope.tried : [];
  const holds = holdsText(goals, progress) + (bounds.isUserCode === true ? ` ${runsText(untilUs, progress)}` : '');
  return {
    state: !isComplete ? 'stopped' : warnings.length > 0 ? 'warning' : 'passed',
    summary: isComplete ? [...warningLines, holds] : [unfinishedText(progress), ...warningLines],
    details: [
      ...(covered.length > 0 ? [`Tried: ${covered.join('; ')}.`] : []),
      `Not tried: ${notTried.join('; ')}.`,
      ...(offersStarts ? [FIXED_STARTS] : []),
      ...(needsTime ? shorteningAdvice(scenario, bounds) : []),
    ],
    needsTime,
    tried: covered,
    notTried,
    warnings,
    edit: progress.warnings.find(({ edit }) => edit)?.edit ?? (offersStarts ? VARY_STARTS : undefined),
  };
}

export function verdictLines({ summary, details }: SearchVerdict): string[] {
  return [...summary, ...details];
}

function holdsText(goals: readonly Goal[], { schedules, randomSchedules, complete, hasCandidates }: Progress): string {
  const claim = goals.every(isErrorGoal)
    ? 'The code has no error'
    : `${listText(goals.map(goalName), Infinity)} ${goals.length === 1 ? 'holds' : 'hold'}`;
  if (!hasCandidates) return `${claim} without added faults.`;
  const random = randomSchedules === 0 ? '' : `, and in ${countText(randomSchedules, 'random schedule')}`;
  return `${claim} in ${countText(schedules - randomSchedules, 'schedule')} with up to ${countText(complete, 'fault')}${random}.`;
}

function runsText(untilUs: number, { seeds }: Progress): string {
  return `The runs lasted up to ${formatTime(untilUs)}${seeds === undefined ? '' : `, and used ${seeds.count} seeds`}.`;
}

function locate({ text, advice, path }: LimitWarning, source: string): Warning {
  if (path.length === 0) return { message: `${text}. ${advice}.` };
  const line = lineOfKey(source, path);
  return { message: `${text}. ${advice}${line === undefined ? '' : ` (line ${line})`}.`, key: path.join('.'), line };
}

function lineOfKey(text: string, path: readonly string[]): number | undefined {
  const { root } = readYaml(text, { error: () => {} });
  const entry = entryAt(searchKeyPath(root, path).slice(0, -1).reduce(valueAt, root), path.at(-1)!);
  return entry && spanLocation(text, {}, entry.keySpan).line;
}
