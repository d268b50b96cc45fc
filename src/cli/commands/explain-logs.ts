/** `faultline explain` for the logs of a cluster: prints who led when, and the findings. */
import { basename } from 'node:path';
import { formatForPatterns } from '../../formats/cluster/read';
import { formatById } from '../../formats/formats';
import { CLUSTER_LOG, clusterLogsOf, clusterReportLines } from '../../trace/cluster/report';
import type { ClusterReport } from '../../trace/cluster/report';
import type { Args } from '../args';
import { findInput, isScenario } from '../input';
import { EXIT, formatLines, printDiagnostic, reportProblems } from '../io';
import type { ExitStatus, Io } from '../io';
import { isJoinedInput, joinInput } from '../joined-input';
import { readPatterns } from '../log-patterns';
import { formatOf, readFileHead, readTrace } from '../read-trace';

/** Resolves to undefined if the input is not such logs. */
export async function explainLogs(args: Args, io: Io): Promise<ExitStatus | undefined> {
  const isJoined = isJoinedInput(args.files);
  const input = isJoined ? await joinInput(args.files) : findInput(args.files[0]!);
  if (!('path' in input) || (!isJoined && isScenario(input.path))) return undefined;
  const detected = await formatOf(input.path, undefined);
  if (detected?.hasSpans === true) return undefined;
  const patterns = await readPatterns(args, io);
  const format = formatForPatterns(detected, await readFileHead(input.path), patterns);
  if (format === undefined || (format !== formatById('files') && format.id !== CLUSTER_LOG)) return undefined;
  const options = { fileName: basename(input.path), patterns, asCluster: true };
  const reader = await readTrace(input.path, format, options);
  const report = clusterLogsOf(reader.trace)?.report;
  if (report === undefined) return undefined;
  reportProblems(io, input.displayPath, reader.problems);
  for (const line of reader.missing) printDiagnostic(io, `${input.displayPath}: note: ${line}`);
  await io.out(
    args.has('json')
      ? `${JSON.stringify(reportJson(report), undefined, 2)}\n`
      : formatLines(clusterReportLines(report)),
  );
  return EXIT.ok;
}

function reportJson({ leaders, findings, rules }: ClusterReport): object {
  return {
    leaders: leaders.map(({ node, term, fromUs, toUs, end }) => ({
      node,
      term: term ?? null,
      fromMs: fromUs / 1000,
      toMs: toUs / 1000,
      end,
    })),
    findings: findings.map(({ kind, nodes, us, minUs, atUs, headline, detail }) => ({
      kind,
      nodes,
      ms: us / 1000,
      ...(minUs === undefined ? {} : { minMs: minUs / 1000 }),
      atMs: atUs / 1000,
      text: `${headline} ${detail}`.trim(),
    })),
    rules: rules.map(({ file, line, lines }) => ({ file, line, lines })),
  };
}
