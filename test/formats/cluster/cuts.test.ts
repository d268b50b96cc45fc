/** Cuts the real recordings. With less input, the report may say less than for the whole logs, but nothing else. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { ClusterFinding } from '../../../src/trace/cluster/report';
import { root } from '../../bundled';
import { createSeededRandom } from '../../models/run';
import { freshSeeds, quarterOf } from '../../sampling';
import { readLogs, recording } from './clusters';
import type { Logs } from './clusters';
import { linesOf } from './exports';
import type { Line } from './exports';

const NAMES = readdirSync(join(root, 'test', 'fixtures', 'clusters')).filter((name) => name !== 'README.md');
const START =
  /starting an etcd server|etcd Version|is starting oO0|MongoDB starting|starting PostgreSQL|Reading configuration from/;
/** The nodes log one event at slightly different times. */
const SLACK_MS = 1100;

function cutOf(lines: readonly Line[], seed: number): (line: Line) => boolean {
  const random = createSeededRandom(seed + 5);
  for (let n = 0; n < 8; n++) random(2);
  const nodes = [...new Set(lines.map(({ node }) => node))];
  const times = [...new Set(lines.map(({ us }) => Math.round(us / 1e5) * 1e5))];
  const [from, to] = [0, 1].map(() => times[random(times.length)]!).sort((a, b) => a - b);
  const kept = nodes.filter(() => random(2) === 0);
  const starts = new Map(
    nodes.map((node) => [node, lines.findLast((line) => line.node === node && START.test(line.text))?.number ?? 0]),
  );
  const cuts = [
    ({ us }: Line) => from! <= us && us <= to!,
    ({ us }: Line) => from! <= us,
    ({ node }: Line) => kept.includes(node),
    ({ node, number }: Line) => number >= starts.get(node)!,
  ];
  const [first, second] = [cuts[seed % cuts.length]!, cuts[random(cuts.length * 2)]];
  return (line) => first(line) && (second?.(line) ?? true);
}

/** Returns the time that a finding is about, in milliseconds. */
function timeOf({ kind, when, us, minUs }: ClusterFinding, isProven: boolean): readonly [number, number] {
  const [at, ms] = [Date.parse(`${when.replace(' ', 'T')}Z`), (isProven ? (minUs ?? us) : us) / 1000];
  return kind === 'failover' || kind === 'stale-leader' ? [at - ms, at] : [at, at + ms];
}

it.each(quarterOf(NAMES))('claims nothing new about 200 cuts of %s', { tags: ['slow'] }, (name) => {
  const logs = recording(name);
  const lines = linesOf(logs);
  const whole = readLogs(logs);
  const isGap = ({ kind }: ClusterFinding): boolean => kind === 'failover' || kind === 'no-leader';
  const firstElection = /\d{4}-\S+ \S+/.exec(whole.report.leaders[0]?.text ?? '')?.[0] ?? '';
  const isBacked = (finding: ClusterFinding): boolean =>
    (finding.kind === 'no-leader' && finding.when < firstElection) ||
    whole.report.findings.some((known) => {
      const [[from, to], [first, last]] = [timeOf(finding, true), timeOf(known, false)];
      // A node whose log is missing has another name.
      const hasSameNodes = finding.nodes
        .toReversed()
        .every((node, n) => !whole.lanes.includes(node) || node === known.nodes.at(-1 - n));
      if (finding.kind === 'no-leader' ? !isGap(known) : known.kind !== finding.kind || !hasSameNodes) return false;
      // One node can learn of the new leader late.
      if (isGap(finding) && !finding.headline.startsWith('No ')) return to >= first - SLACK_MS;
      return finding.kind === 'diverged' || (from >= first - SLACK_MS && to <= last + SLACK_MS);
    });
  const claims = freshSeeds(200, 3).flatMap((seed) => {
    const cut: Logs = {};
    for (const { node, text } of lines.filter(cutOf(lines, seed)))
      cut[`${node}.log`] = `${cut[`${node}.log`] ?? ''}${text}\n`;
    const findings = Object.keys(cut).length === 0 ? [] : readLogs(cut).report.findings;
    const count = (all: readonly ClusterFinding[]): number => all.filter(({ kind }) => kind === 'failover').length;
    const unbacked =
      count(findings) > count(whole.report.findings) ? findings : findings.filter((each) => !isBacked(each));
    return unbacked.map(({ when, headline }) => `${name} seed ${seed}: ${when} ${headline}`);
  });
  expect(claims).toEqual([]);
});
