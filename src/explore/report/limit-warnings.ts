/** Finds the activity of a run that lies outside the limits of its search, and the edit that includes it. */
import { grouped } from '../../base/wording/count';
import { formatMoment, formatTime } from '../../base/wording/time';
import { MAX_UNTIL_US } from '../../kernel/api/spec';
import type { Scenario } from '../../scenario/scenario';
import { durationLiteral } from '../../scenario/schema/units';
import { KIND, labelOf, nodeOf } from '../../trace/trace';
import type { EventDetails, Trace } from '../../trace/trace';
import type { Bounds } from '../faults/candidate';
import type { PollingCost } from '../runs/clock-probes';
import type { Goal } from '../goal';
import type { CodeLimit } from '../limits/code-limit';
import { storedDeadlines } from '../faults/stored-deadlines';

/** An edit of the scenario that widens its search. Without `value`, it removes the key. */
export interface LimitEdit {
  readonly label: string;
  readonly path: readonly string[];
  readonly value?: string | number;
}

export interface LimitWarning {
  readonly text: string;
  /** The change to make, without a full stop, and the key that it concerns. */
  readonly advice: string;
  readonly path: readonly string[];
  readonly edit?: LimitEdit;
  /** The rule that the run violates. */
  readonly rule?: string;
  /** The warning does not apply if the search extends the run beyond this time. */
  readonly neededUs?: number;
}

/** A timer, a deadline or a message. `text` is a clause that the time completes. */
interface Activity {
  readonly text: string;
  readonly atUs: number;
}

/** A suggested run is this many times as long as the activity, which leaves time for a retry and for recovery. */
const RUN_FACTOR = 6;

/** `trace` is the run without added faults. */
export function limitWarnings(
  scenario: Scenario,
  goals: readonly Goal[],
  bounds: Bounds,
  trace: Trace,
): LimitWarning[] {
  const late = faultLimitWarnings(trace, bounds);
  // The length and the expectations of a bundled scenario are chosen for its lesson.
  if (scenario.world.model.sources === undefined) return late;
  return [...ignoredViolations(trace, goals), ...late, ...shortRunWarnings(scenario, goals, trace)];
}

/** The run that is suggested for a poller's timeout is shorter, because each poll costs time. */
const POLLING_RUN_FACTOR = 3;
const MAX_SUGGESTED_EVENTS = 30_000;
const TIME_UNITS_US = [86_400_000_000, 3_600_000_000, 60_000_000, 1_000_000];

/** `waitUs` is an estimate of a timeout that is longer than the run. */
export function timeoutWarning(waitUs: number, { usPerEvent }: PollingCost): LimitWarning {
  const roundedUs = roundedDuration(waitUs);
  const text = `the runs end while the code still polls its clock for a timeout of about ${formatTime(roundedUs)}`;
  const advice = 'Use a shorter timeout in the code';
  const value = POLLING_RUN_FACTOR * roundedUs;
  if (value > Math.min(MAX_UNTIL_US, usPerEvent * MAX_SUGGESTED_EVENTS))
    return { text, neededUs: waitUs, path: [], advice: `${advice}, such as five polling intervals` };
  const path = ['until'];
  const edit = { label: 'Extend the Run', path, value };
  return { text, neededUs: waitUs, path, advice: `${advice}, or set \`until: ${durationLiteral(value)}\``, edit };
}

/** `untilUs` is the length of a run that reaches the limit, if a search can afford it. */
export function codeLimitWarning(limit: CodeLimit, untilUs: number | undefined): LimitWarning {
  const name =
    limit.kind === 'attempts'
      ? `a limit of about ${grouped(limit.attempts)} attempts`
      : `an expiry of about ${formatTime(roundedDuration(limit.ageUs))}`;
  const warning = { text: `${limit.node} has ${name}, and the runs are too short for it`, neededUs: 2 * limit.dueUs };
  const advice = limit.kind === 'attempts' ? 'Use fewer attempts in the code' : 'Use a shorter expiry in the code';
  if (untilUs === undefined) return { ...warning, path: [], advice };
  const path = ['until'];
  const edit = { label: 'Extend the Run', path, value: untilUs };
  return { ...warning, path, advice: `${advice}, or set \`until: ${durationLiteral(untilUs)}\``, edit };
}

function roundedDuration(durationUs: number): number {
  const unitUs = TIME_UNITS_US.find((us) => durationUs >= 2 * us) ?? 100_000;
  return Math.round(durationUs / unitUs) * unitUs;
}

function faultLimitWarnings(trace: Trace, { untilUs }: Bounds): LimitWarning[] {
  const send = eventsOf(trace, KIND.send).find((event) => trace.t[event]! >= untilUs);
  if (send === undefined) return [];
  const path = ['explore', 'until'];
  const text = `no fault starts after ${formatTime(untilUs)}, but ${activityText(sendOf(trace, send))}`;
  return [{ text, advice: 'Remove `until` from `explore`', path, edit: { label: 'Remove the Limit', path } }];
}

function ignoredViolations(trace: Trace, goals: readonly Goal[]): LimitWarning[] {
  const violated = new Set(eventsOf(trace, KIND.violation).map((event) => labelOf(trace, event)));
  for (const { id } of goals) violated.delete(id);
  return [...violated].map((id) => ({
    text: `the scenario’s own run violates ${id}, which this search does not check`,
    advice: `Add \`holds: ${id}\` to \`expect\``,
    path: ['expect'],
    rule: id,
  }));
}

function shortRunWarnings(
  { world: { untilUs, workload } }: Scenario,
  goals: readonly Goal[],
  trace: Trace,
): LimitWarning[] {
  const limitUs = goals.some(({ needsEnd }) => needsEnd) ? untilUs / 2 : untilUs;
  const unstarted = workload
    .filter(({ atUs }) => atUs >= untilUs)
    .map(({ client, op, atUs }) => ({ text: `${client} calls ${op}`, atUs }));
  const [last] = [...unstarted, ...firstActivities(trace, limitUs)].sort((a, b) => b.atUs - a.atUs);
  if (last === undefined || last.atUs < limitUs) return [];
  const limit =
    last.atUs >= untilUs
      ? `the run ends at ${formatTime(untilUs)}`
      : `the invariants in “atEnd” are checked only for faults that end by ${formatTime(limitUs)}`;
  const warning = {
    text: `${limit}, but ${activityText(last)}`,
    path: ['until'],
    neededUs: (last.atUs * untilUs) / limitUs,
  };
  if (warning.neededUs >= MAX_UNTIL_US)
    return [{ ...warning, path: [], advice: 'No run can be long enough, so use a shorter duration in the code' }];
  const seconds = Math.max(1, Math.round(Math.min(RUN_FACTOR * last.atUs, MAX_UNTIL_US) / 1_000_000));
  const edit = { label: 'Extend the Run', path: warning.path, value: seconds * 1_000_000 };
  return [{ ...warning, advice: `Set \`until: ${durationLiteral(edit.value)}\``, edit }];
}

/**
 * Returns the first occurrence of each activity, because periodic work continues beyond any limit. A cancelled timer
 * counts, because a fault can make it fire.
 */
function firstActivities(trace: Trace, limitUs: number): Activity[] {
  const first = new Map<string, Activity>();
  const add = (activity: Activity, durationUs = 0): void => {
    // All sleeps of a node have one name, so the key includes the duration.
    const key = `${activity.text} ${Math.floor((2 * durationUs) / limitUs)}`;
    if (!first.has(key)) first.set(key, activity);
  };
  for (const event of eventsOf(trace, KIND.send)) add(sendOf(trace, event));
  for (const event of eventsOf(trace, KIND['timer-set'])) {
    const { name, due } = trace.detail(event) as EventDetails['timer-set'];
    add({ text: `the “${name}” timer of ${nodeOf(trace, event)} is due`, atUs: due }, due - trace.t[event]!);
  }
  for (const { event, field, durationUs } of storedDeadlines(trace))
    add(
      { text: `the deadline “${field}” of ${nodeOf(trace, event)} is`, atUs: trace.t[event]! + durationUs },
      durationUs,
    );
  return [...first.values()];
}

function sendOf(trace: Trace, send: number): Activity {
  return { text: `${nodeOf(trace, send)} sends “${labelOf(trace, send)}”`, atUs: trace.t[send]! };
}

function activityText({ text, atUs }: Activity): string {
  return `${text} at ${formatMoment(atUs)}`;
}

function eventsOf({ kind, length }: Trace, wanted: number): number[] {
  const events: number[] = [];
  for (let i = 0; i < length; i++) if (kind[i] === wanted) events.push(i);
  return events;
}
