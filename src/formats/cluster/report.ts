/** Builds the report of a run, and adds the events that show its findings. */
import { clockTime } from '../../base/clock-time';
import { countText } from '../../base/count';
import { formatDuration, formatOffset } from '../../base/duration';
import type { ClusterReport, Leader } from '../../trace/cluster/report';
import { listText } from '../../trace/labels/wording';
import { divergenceFindings, intervalsOf, leaderFindings } from './findings';
import type { Facts, Finding } from './finding';
import { UNMATCHED } from './interpret';
import { clustersOf, crashOf, endOf } from './leaderships';
import type { Cluster } from './leaderships';
import { firstSuspicion, lastLineBefore, leaderWord, termText } from './outage-findings';
import { between } from './outages';
import type { Interval } from './outages';
import { UNKNOWN_ROLE, infer, roleDetail } from './run';
import type { Leadership, LogEvent } from './run';

/** The summary describes at most this many leaders. */
const MAX_SUMMARIZED = 3;

/**
 * Returns a function that completes the report once the events have their rows. `origin` is the time of row 0, and
 * `clockStart` is the header's `start`.
 */
export function prepareReport(facts: Facts): (origin: number, clockStart: number | undefined) => ClusterReport {
  const { run, system, isTimed } = facts;
  const isCovered = run.unsupported === undefined;
  const clusters = (isCovered ? clustersOf(run, system, isTimed) : []).map((cluster) => ({
    cluster,
    intervals: intervalsOf(cluster, system),
  }));
  const intervals = clusters.flatMap((each) => each.intervals);
  const findings = [
    ...clusters.flatMap((each) => leaderFindings(each.cluster, each.intervals, facts)),
    ...(isCovered ? divergenceFindings(run, system) : []),
  ];
  findings.sort((a, b) => (isTimed ? a.at.t - b.at.t : 0));
  const shownAt = findings.map((finding) => addViolation(finding, facts) ?? finding.at);
  const logsEnd = Math.max(...[...run.lanes.values()].map(({ signs }) => signs.at(-1)?.t || 0));
  for (const { cluster } of clusters) delayCrashes(cluster);
  const intervalOf = new Map(intervals.map((interval) => [interval.old, interval]));
  const periods = clusters
    .flatMap(({ cluster }) => cluster.eras.flat())
    .map((leadership) => periodOf(leadership, intervalOf.get(leadership), logsEnd));
  for (const interval of intervals) labelSuspicions(interval, facts);
  periods.sort((a, b) => (isTimed ? a.leadership.start.t - b.leadership.start.t : 0));

  return (origin, clockStart) => {
    const usOf = (t: number): number => (isTimed ? t - origin : 0);
    const whenOf = (t: number): string =>
      !isTimed ? '' : (clockTime(clockStart, usOf(t), 'dated') ?? formatOffset(usOf(t)));
    return {
      summary: run.unsupported ?? (findings.length > 0 ? '' : summaryOf(periods, intervals, whenOf, facts)),
      leaders: periods.map((period): Leader => {
        const { leadership, to, end } = period;
        const { lane, term, start } = leadership;
        const text = periodText(period, whenOf, facts);
        return { node: lane.name, term, fromUs: usOf(start.t), toUs: usOf(to), end, text, event: start.row };
      }),
      findings: findings.map(({ at, violation: _, ...finding }, n) => ({
        ...finding,
        atUs: usOf(at.t),
        when: whenOf(at.t),
        event: shownAt[n]!.row,
      })),
      rules: system.rules.map(({ file, line, match, isBundled, lines }) => ({ file, line, match, isBundled, lines })),
    };
  };
}

function addViolation({ kind, at, violation }: Finding, { run }: Facts): LogEvent | undefined {
  if (violation === undefined) return undefined;
  const detail = { invariant: kind, detail: violation.text, events: violation.events };
  return infer(run.lanes.get(at.node)!, { ...at, rank: at.rank + 0.1 }, 'violation', detail);
}

interface Period {
  readonly leadership: Leadership;
  readonly to: number;
  readonly end: Leader['end'];
}

/** Determines the end of a leadership. An end at an unknown time is drawn where another node first noticed it. */
function periodOf(leadership: Leadership, interval: Interval | undefined, logsEnd: number): Period {
  const { lane, end, start, held, reportedBy } = leadership;
  if (end !== undefined && end.kind !== 'last-line') return { leadership, to: end.event.t, end: end.kind };
  const next = interval?.next?.start;
  const gap =
    interval?.closing ??
    interval?.others.find(({ to }) => !interval.detachments.some((each) => each.isRestored && each.to >= to));
  const suspicion = gap && firstSuspicion(gap, interval!)?.from;
  const noticed = suspicion !== undefined && suspicion.t >= held.t ? suspicion : undefined;
  const ended = endOf(leadership);
  if (next === undefined && gap === undefined && ended === Infinity)
    return { leadership, to: Math.max(start.t, logsEnd), end: 'open' };
  const last = lastLineBefore(leadership, Math.max(held.t, Math.min(ended - 1, (noticed ?? next)?.t ?? Infinity)));
  const t = Math.min(ended - 1, Math.max(last.t, (noticed ?? (reportedBy === undefined ? last : (next ?? last))).t));
  const to = reportedBy === undefined ? last.t : Math.max(start.t, Math.min(ended, next?.t ?? t));
  const { crash, restart } = crashOf(leadership) ?? {};
  if (crash !== undefined) crash.t = Math.max(crash.t, Math.min(t, restart!.t - 1));
  else
    infer(
      lane,
      { t: Math.max(t, start.t), rank: last.rank + 0.05, line: (noticed ?? last).line },
      'state',
      { ...roleDetail(UNKNOWN_ROLE, undefined), untimed: true },
      start,
    );
  return { leadership, to, end: reportedBy !== undefined && next !== undefined ? 'replaced' : 'last-line' };
}

/** Moves each crash at an unknown time to the first line that reports the node as unreachable. */
function delayCrashes({ lanes, signals }: Cluster): void {
  for (const { name, changes } of lanes) {
    const reports = signals.filter(({ kind, about }) => kind === 'suspects' && about === name);
    changes.forEach((change, n) => {
      if (change.kind !== 'crash' || change.detail['untimed'] !== true) return;
      change.t = between(reports, change.t, changes[n + 1]!.t - 1)[0]?.at.t ?? change.t;
    });
  }
}

/** Adds the first suspicion of each gap to the story, unless a rule draws its line already. */
function labelSuspicions(interval: Interval, { system }: Facts): void {
  for (const gap of [...interval.others, interval.closing]) {
    const first = gap && firstSuspicion(gap, interval)?.from;
    if (first?.detail === UNMATCHED)
      first.detail = { text: `suspects ${interval.old?.lane.name ?? `the ${leaderWord(system)}`}` };
  }
}

/** Says what logs without a finding show. That no rule matched a line is no proof that nothing happened. */
function summaryOf(
  periods: readonly Period[],
  intervals: readonly Interval[],
  whenOf: (t: number) => string,
  { run, system, isTimed }: Facts,
): string {
  const leader = leaderWord(system);
  const rules = system.title === undefined ? 'No rule' : `No rule for ${system.title}`;
  if (periods.length === 0) {
    const roles = new Set(
      [...run.lanes.values()].flatMap(({ changes }) =>
        changes.flatMap(({ detail }) => (detail['role'] as string) ?? []),
      ),
    );
    const hasOwnRoles = system.rules.some(({ isBundled, role }) => !isBundled && role !== undefined);
    const hint =
      hasOwnRoles && roles.size > 0
        ? ` The rules found the roles ${listText([...roles])}. If one of them leads, set leaderRole to it.`
        : '';
    return `${rules} matched a line that names a ${leader}, so it is unknown whether the cluster had one.${hint}`;
  }
  const led = periods.slice(-MAX_SUMMARIZED).map(({ leadership, to, end }) => {
    const { lane, start, reportedBy } = leadership;
    const subject = `${lane.name} was the ${leader}${termText(leadership, system)}`;
    if (!isTimed) return `${subject}.`;
    if (reportedBy !== undefined && leadership.end === undefined) return `${subject}, according to ${reportedBy}.`;
    const last = end === 'open' ? lane.signs.at(-1)!.t : to;
    const until = end === 'open' || end === 'last-line' ? 'its last line' : `it ${END_TEXT[end]}`;
    return `${subject} from ${whenOf(start.t)} until ${until} at ${laterText(whenOf(start.t), whenOf(last))}.`;
  });
  const [longest] = intervals
    .flatMap(({ old, detachments }) => (old === undefined ? [] : detachments))
    .filter(({ from, to, isRestored }) => !isRestored || to - from.t >= 1e6)
    .filter(
      ({ lane, to }) =>
        !lane.changes.some(({ kind, t, detail }) => kind === 'crash' && t === to && detail['untimed'] !== true),
    )
    .sort((a, b) => b.to - b.from.t - (a.to - a.from.t));
  const rest =
    longest === undefined
      ? periods.some(({ end }) => end === 'open')
        ? `${rules} matched a failover or an outage.`
        : `No later line shows a ${leader}.`
      : `${longest.lane.name} lost contact with the ${leader} at ${whenOf(longest.from.t)}` +
        (longest.isRestored
          ? `, for ${formatDuration(longest.to - longest.from.t)}.`
          : ', and no later line shows that it regained contact.');
  return [...led, rest].join(' ');
}

/** Omits the date of the later time if it is that of the first. */
function laterText(first: string, later: string): string {
  return later.replace(/^\d+-\d+-\d+ /.exec(first)?.[0] ?? '', '');
}

const END_TEXT: { readonly [K in Leader['end']]: string } = {
  'stepped-down': 'stepped down',
  'shut-down': 'shut down',
  'last-line': 'its last line',
  replaced: 'replaced',
  open: 'end of the logs',
};

function periodText(
  { leadership, to, end }: Period,
  whenOf: (t: number) => string,
  { system, isTimed }: Facts,
): string {
  const { term, start, lane, origin, reportedBy } = leadership;
  const stalls = lane.stalls.filter(({ from }) => from.t >= start.t && from.t <= to);
  const longest = formatDuration(stalls.reduce((max, stall) => Math.max(max, stall.to.t - stall.from.t), 0));
  const [first, last] = [whenOf(start.t), whenOf(to)];
  const period = `${origin === 'before' ? 'before ' : ''}${first} to ${laterText(first, last)} (${end === 'last-line' && reportedBy !== undefined ? 'last report' : END_TEXT[end]})`;
  const stalled =
    stalls.length === 1 ? `stalled for ${longest}` : `${countText(stalls.length, 'stall')} of up to ${longest}`;
  return [
    term === undefined ? '' : `${system.termName} ${term}`,
    isTimed ? period : '',
    stalls.length === 0 ? '' : stalled,
  ]
    .filter((part) => part !== '')
    .join(', ');
}
