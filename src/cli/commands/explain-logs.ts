/** `faultline explain` for the logs of a cluster: prints who led when, and the findings. */
import { clusterReportLines } from '../../trace/cluster/report';
import type { ClusterLogs, ClusterReport } from '../../trace/cluster/report';
import type { Args } from '../args';
import { EXIT, formatLines } from '../io';
import type { ExitStatus, Io } from '../io';
import { reportNotes, reportReadProblems } from '../read-recording';
import type { Recording } from '../read-recording';

export async function explainLogs(recording: Recording, logs: ClusterLogs, args: Args, io: Io): Promise<ExitStatus> {
  const { report, noVerdict } = logs;
  reportReadProblems(io, recording);
  reportNotes(
    io,
    recording,
    recording.reader.missing.filter((note) => args.has('json') || note !== noVerdict),
  );
  await io.out(
    args.has('json')
      ? `${JSON.stringify({ ...reportJson(report), noVerdict }, undefined, 2)}\n`
      : formatLines(noVerdict === undefined ? clusterReportLines(report) : [noVerdict]),
  );
  return EXIT.ok;
}

function reportJson({ summary, leaders, findings, rules }: ClusterReport): object {
  return {
    ...(findings.length === 0 ? { summary } : {}),
    leaders: leaders.map(({ node, term, fromUs, toUs, end }) => ({
      node,
      term: term ?? null,
      fromMs: fromUs / 1000,
      toMs: toUs / 1000,
      end,
    })),
    findings: findings.map(({ kind, nodes, us, minUs, elections, atUs, headline, detail }) => ({
      kind,
      nodes,
      ms: us / 1000,
      ...(minUs === undefined ? {} : { minMs: minUs / 1000 }),
      ...(elections === undefined ? {} : { failedElections: elections }),
      atMs: atUs / 1000,
      text: `${headline} ${detail}`.trim(),
    })),
    rules: rules.map(({ file, line, lines }) => ({ file, line, lines })),
  };
}
