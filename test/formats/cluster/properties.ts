/** The cuts that users make in logs, and the properties that the findings must have under each of them. */
import { dateText } from '../../../src/base/wording/clock-time';
import { validExpression } from '../../../src/formats/cluster/rules/expression';
import { createTimeReader } from '../../../src/formats/logs/line-time';
import type { ClusterFinding } from '../../../src/trace/cluster/report';
import type { DatedFinding, Logs, summary } from './clusters';

export type Result = ReturnType<typeof summary>;
export type Random = (below: number) => number;
/** A time in milliseconds since 1970, from and to. */
export type Window = readonly [from: number, to: number];

export interface TimedLine {
  readonly node: string;
  readonly ms: number;
  readonly text: string;
}

/** The nodes log one event at slightly different times. */
export const SLACK_MS = 1100;
const UNIT_MS: { readonly [unit: string]: number } = { µs: 1e-3, ms: 1, s: 1e3, min: 6e4, h: 36e5 };

type Cut = (lines: readonly TimedLine[], random: Random, whole: Result) => (line: TimedLine) => boolean;

export const CUTS: { readonly [name: string]: Cut } = {
  'a time window'(lines, random) {
    const times = [...new Set(lines.map(({ ms }) => Math.round(ms / 100) * 100))];
    const [from, to] = [0, 1].map(() => times[random(times.length)]!).sort((a, b) => a - b);
    return ({ ms }) => from! <= ms && ms <= to!;
  },
  'some nodes'(lines, random) {
    const kept = [...new Set(lines.map(({ node }) => node))].filter(() => random(2) === 0);
    return ({ node }) => kept.includes(node);
  },
  'without one rule'(_, random, { report }) {
    const rules = report.rules.filter(({ lines }) => lines > 0);
    const expression = validExpression(rules[random(rules.length)]!.match);
    return ({ text }) => expression.first(text) === undefined;
  },
  grep(_, random) {
    const filters = [/warn|error|fatal|"s":"[WE]"| # /i, /leader|primary|master/i, /elect|vote|promot|failover/i];
    const filter = [...filters, /LOOKING|LEADING|FOLLOWING|became|transition|sdown|stream/][random(4)]!;
    return ({ text }) => filter.test(text);
  },
};

export function logsOf(lines: readonly TimedLine[]): Logs {
  const logs: Logs = {};
  for (const { node, text } of lines) logs[`${node}.log`] = `${logs[`${node}.log`] ?? ''}${text}\n`;
  return logs;
}

export const isAboutLeader = ({ kind }: ClusterFinding): boolean => kind === 'failover' || kind === 'no-leader';
export const overlaps = (a: Window, b: Window): boolean => a[0] <= b[1] + SLACK_MS && b[0] <= a[1] + SLACK_MS;

/** Returns the time that a finding covers. With `isLeast`, a failover excludes the silence of the old leader. */
export function windowOf({ kind, clockMs, us, minUs }: DatedFinding, isLeast = false): Window {
  const [at, ms] = [clockMs, (isLeast ? (minUs ?? us) : us) / 1000];
  return kind === 'failover' || kind === 'stale-leader' ? [at - ms, at] : [at, at + ms];
}

/** Parses a printed length, such as `1 min 5 s`. */
function lengthMs(text: string): number {
  const parts = [...text.matchAll(/([\d.]+) (\w+)/g)];
  return parts.reduce((sum, [, n, unit]) => sum + Number(n) * (UNIT_MS[unit!] ?? 0), 0);
}

/** Returns the findings whose longest length is not the time between two lines of the nodes that they name. */
export function falseLengths({ report, lineOf, events, reader }: Result): string[] {
  const isShifted = reader.missing.some((note) => /clock of|time zone/.test(note));
  // An arrival that is drawn later has neither the time of its line nor that of the corrected clock.
  const isReordered = reader.missing.some((note) => note.includes('some arrivals are drawn later'));
  const correctionMs = (node: string): number => {
    const [, n, unit] = new RegExp(`clock of ${node} is at least ([\\d.]+) (\\S+)`).exec(reader.missing.join()) ?? [];
    return unit === undefined ? 0 : Number(n) * UNIT_MS[unit]!;
  };
  const isTrue = ({ headline, period }: ClusterFinding): boolean => {
    const lengths = [
      ...headline.matchAll(/(?:over ((?:[\d.]+ \w+ ?)+?)\.(?: |$)|((?:[\d.]+ \w+ )+)(?:after|later))/g),
    ].map(([, over, after]) => lengthMs((over ?? after)!));
    if (lengths.length === 0) return true;
    const ends = [period!.from, period!.to].map((row) => ({ event: events[row]!, line: lineOf(row)! }));
    // A stall has no line at its start, so its time is unknown if its event is drawn later.
    if (isReordered && ends[0]!.event.kind === 'pause') return true;
    // The line that reports a stall states its length. A corrected clock differs from the times in its log.
    const [from, to] = ends.map(({ event, line }) =>
      event.kind === 'pause' || (isShifted && !isReordered)
        ? (event.t + reader.trace.header.start!) / 1000
        : (createTimeReader()(line.text)?.us ?? NaN) / 1000 + correctionMs(String(event.node)),
    );
    const printed = Math.max(...lengths);
    const tolerance = headline.includes('about ') || printed >= 60_000 ? 2000 : 20 + printed / 100;
    const areNamed = ends.every(({ event }) => headline.includes(String(event.node)));
    return areNamed && Math.abs(to! - from! - printed) <= tolerance;
  };
  return [
    ...report.findings
      .filter((each) => isAboutLeader(each) && !isTrue(each))
      .map(({ headline }) => `length: ${headline}`),
    ...report.leaders.filter(({ fromUs, toUs }) => toUs < fromUs).map(({ text }) => `period: ${text}`),
  ];
}

/** Returns the given lines if the report has no finding. */
export function unreported({ report }: Result, lines: readonly TimedLine[]): string[] {
  return report.findings.length > 0 ? [] : lines.slice(0, 1).map(({ text }) => `no finding beside: ${text}`);
}

/**
 * True if `finding` includes the time of `complaint`. A finding measures only the longest complaint of its episode. If
 * it shows no recovery, it also includes the later complaints of the nodes that it names.
 */
function includesComplaint(finding: DatedFinding, complaint: DatedFinding): boolean {
  const { sinceComplaintUs = 0, remainingUs = 0 } = finding;
  const [start, to] = windowOf(finding);
  // A failover after a step-down can also state the time since an earlier complaint.
  const from = Math.min(start, to - sinceComplaintUs / 1000);
  const isNamed = complaint.nodes.every((node) => finding.nodes.includes(node));
  return overlaps([from, to + (isNamed ? remainingUs / 1000 : 0)], windowOf(complaint));
}

/** Returns the complaints after `startMs` that fewer logs report, and that the whole logs do not. */
export function removedComplaints(fewer: Result, whole: Result, startMs: number): string[] {
  const known = whole.report.findings.filter(isAboutLeader);
  return fewer.report.findings
    .filter((each) => each.kind === 'no-leader' && each.us >= SLACK_MS * 1000 && windowOf(each)[0] > startMs)
    .filter((each) => !known.some((finding) => includesComplaint(finding, each)))
    .map((each) => `removed: ${dateText(windowOf(each)[0] * 1000)} ${each.headline}`);
}
