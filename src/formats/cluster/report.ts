/** Builds the report of a run, and adds the events that show its findings. */
import { clockTime } from '../../base/clock-time';
import { countText } from '../../base/count';
import { formatDuration, formatOffset } from '../../trace/explanation/duration';
import type { ClusterReport, Leader } from '../../trace/cluster/report';
import { divergenceFindings, leaderFindings, provenEnd } from './findings';
import type { Facts, Finding } from './findings';
import { leadershipsByCluster } from './leaderships';
import { UNKNOWN_ROLE, infer, roleDetail } from './run';
import type { Leadership, LogEvent } from './run';

/**
 * Returns a function that completes the report once the events have their rows. `origin` is the time of row 0, and
 * `clockStart` is the header's `start`.
 */
export function prepareReport(facts: Facts): (origin: number, clockStart: number | undefined) => ClusterReport {
  const { run, system, isTimed } = facts;
  run.suspicions.sort((a, b) => a.at.t - b.at.t);
  const clusters = leadershipsByCluster(run, system, isTimed);
  const findings = [...clusters.flatMap((list) => leaderFindings(list, facts)), ...divergenceFindings(run, system)];
  findings.sort((a, b) => (isTimed ? a.at.t - b.at.t : 0));
  const shownAt = findings.map((finding) => addViolation(finding, facts) ?? finding.at);
  const logsEnd = Math.max(...[...run.lanes.values()].map(({ signs }) => signs.at(-1)?.t || 0));
  const periods = clusters.flatMap((list) =>
    list.map((leadership, n) => periodOf(leadership, successorIn(list, n), logsEnd, facts)),
  );
  periods.sort((a, b) => (isTimed ? a.leadership.start.t - b.leadership.start.t : 0));

  return (origin, clockStart) => {
    const usOf = (t: number): number => (isTimed ? t - origin : 0);
    const whenOf = (t: number): string =>
      !isTimed ? '' : (clockTime(clockStart, usOf(t), 'dated') ?? formatOffset(usOf(t)));
    return {
      leaderRole: system.leaderRole,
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

function successorIn(list: readonly Leadership[], index: number): Leadership | undefined {
  for (let n = index + 1; n < list.length; n++) if (list[n]!.origin === 'promoted') return list[n];
  return undefined;
}

/** Determines the end of a leadership. If the node was replaced and its log ends, its role ends there too. */
function periodOf(leadership: Leadership, successor: Leadership | undefined, logsEnd: number, { run }: Facts): Period {
  const { lane, end, start } = leadership;
  const to = provenEnd(leadership);
  if (end !== undefined) return { leadership, to, end: end.kind === 'crashed' ? 'last-line' : end.kind };
  const endRole = (at: Pick<LogEvent, 't' | 'rank' | 'line'>): void =>
    void infer(lane, at, 'state', { ...roleDetail(UNKNOWN_ROLE, undefined), untimed: true }, start);
  const last = lane.signs.at(-1);
  if (last === undefined && successor !== undefined) {
    const suspicion = run.suspicions.findLast(
      ({ at, node = lane.name }) => node === lane.name && at.t > start.t && at.t <= successor.start.t,
    );
    const { t, line } = suspicion?.at ?? successor.start;
    endRole({ t, rank: -0.9, line });
    return { leadership, to: successor.start.t, end: 'replaced' };
  }
  const isSuspected = run.suspicions.some(({ at, node }) => node === lane.name && at.t > to);
  if (last === undefined || (successor === undefined && !isSuspected))
    return { leadership, to: Math.max(to, logsEnd), end: 'open' };
  if (to < logsEnd) endRole({ ...last, rank: last.rank + 0.5 });
  return { leadership, to, end: 'last-line' };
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
  const { term, start, lane, origin } = leadership;
  const stalls = lane.stalls.filter(({ from }) => from.t >= start.t && from.t <= to);
  const longest = formatDuration(stalls.reduce((max, stall) => Math.max(max, stall.to.t - stall.from.t), 0));
  const [first, last] = [whenOf(start.t), whenOf(to)];
  const date = /^\d+-\d+-\d+ /.exec(first)?.[0] ?? '';
  const period = `${origin === 'before' ? 'before ' : ''}${first} to ${last.replace(date, '')} (${END_TEXT[end]})`;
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
