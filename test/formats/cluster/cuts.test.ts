/** Cuts the real recordings, and checks the properties of the findings. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../bundled';
import { createSeededRandom } from '../../models/run';
import { freshSeeds, quarterOf } from '../../sampling';
import { readLogs, recording, userCopyOf } from './clusters';
import { linesOf } from './exports';
import {
  CUTS,
  SLACK_MS,
  falseLengths,
  isAboutLeader,
  logsOf,
  overlaps,
  removedComplaints,
  unreported,
  windowOf,
} from './properties';
import type { TimedLine } from './properties';

const NAMES = readdirSync(join(root, 'test', 'fixtures', 'clusters')).filter((name) => name !== 'README.md');
const ELECTION = /became leader at term|Election succeeded|Have quorum of supporters|MODE enabled|promoted self/;
const COMPLAINT =
  /starting a new election|could not connect to the primary|Error condition on socket|cannot see a majority/;

describe.each(quarterOf(NAMES))('%s', { tags: ['slow'] }, (name) => {
  const logs = recording(name);
  const lines = linesOf(logs).map(({ node, us, text }): TimedLine => ({ node, ms: us / 1000, text }));
  const whole = readLogs(logs);
  const startMs = whole.reader.trace.header.start! / 1000;
  // recordings.test.ts compares these findings with the faults that were injected.
  const outages = whole.report.findings.filter(isAboutLeader).map((each) => windowOf(each));
  const isInOutage = ({ ms }: TimedLine): boolean => outages.some(([from, to]) => from <= ms && ms <= to + 1);
  const firstLeaderMs = startMs + (whole.report.leaders[0]?.fromUs ?? 0) / 1000;

  it('keeps the properties under 120 cuts', () => {
    const faults = freshSeeds(120, 4).flatMap((seed) => {
      const random = createSeededRandom(seed + 5);
      for (let n = 0; n < 8; n++) random(2);
      const [kind, cut] = Object.entries(CUTS)[seed % 4]!;
      const kept = lines.filter(cut(lines, random, whole));
      if (kept.length === 0) return [];
      const result = readLogs(logsOf(kept));
      // A node that complains once, or for less than a second, may only have reconnected.
      const complaints = kept.filter((line) => isInOutage(line) && COMPLAINT.test(line.text));
      const repeated = complaints.filter(({ node, ms }) =>
        complaints.some((each) => each.node === node && ms - each.ms > SLACK_MS),
      );
      const elections = kept.filter((line) => isInOutage(line) && ELECTION.test(line.text));
      const invented = result.report.findings.filter((finding) =>
        isAboutLeader(finding)
          ? finding.kind === 'failover' &&
            finding.nodes.length > 1 &&
            !outages.some((outage) => windowOf(finding)[1] >= outage[0] - SLACK_MS)
          : !whole.report.findings.some(
              (known) =>
                known.kind === finding.kind &&
                (known.kind === 'diverged' || overlaps(windowOf(known), windowOf(finding))),
            ),
      );
      return [
        ...falseLengths(result),
        // Without a bundled pattern that recognizes the lines, the report gives no verdict.
        ...(result.report.rules.length === 0 ? [] : unreported(result, [...elections, ...repeated])),
        ...(kind === 'some nodes' ? removedComplaints(result, whole, firstLeaderMs) : []),
        ...invented.map(({ headline }) => `invented: ${headline}`),
      ].map((fault) => `seed ${seed}, ${kind}: ${fault}`);
    });
    expect([...falseLengths(whole), ...faults]).toEqual([]);
  });

  it('has no finding in the healthy time before its first fault', () => {
    const firstFault = Math.min(...whole.report.findings.map((each) => windowOf(each, true)[0]));
    const healthy = lines.filter(({ ms }) => ms < firstFault - 2 * SLACK_MS);
    expect(healthy.length === 0 ? [] : readLogs(logsOf(healthy)).findings).toEqual([]);
  });
});

it.each(['etcd-crash', 'sentinel', 'postgresql-crash'])(
  'gives the same findings for cuts of %s with a user’s copy of the rules',
  (name) => {
    const lines = linesOf(recording(name)).map(({ node, us, text }): TimedLine => ({ node, ms: us / 1000, text }));
    const whole = readLogs(logsOf(lines));
    const copy = userCopyOf(whole);
    for (const seed of freshSeeds(40, 4)) {
      const logs = logsOf(lines.filter(Object.values(CUTS)[seed % 4]!(lines, createSeededRandom(seed + 5), whole)));
      const bundled = readLogs(logs);
      if (bundled.report.rules.length > 0)
        expect([seed, readLogs(logs, copy).findings]).toEqual([seed, bundled.findings]);
    }
  },
);
