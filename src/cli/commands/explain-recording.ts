/** `faultline explain` for a recording: reads it, and selects the explanation of logs or of spans. */
import { clusterLogsOf } from '../../trace/cluster/report';
import type { Args } from '../args';
import { EXIT } from '../output/io';
import type { ExitStatus, Io } from '../output/io';
import { explainLogs } from './explain-logs';
import { explainSpans, readExplainInput } from './explain-spans';

export async function explainRecording(args: Args, io: Io): Promise<ExitStatus> {
  const input = await readExplainInput(args, io);
  if (input === undefined) return EXIT.wrongInput;
  const logs = clusterLogsOf(input.reader.trace);
  return logs === undefined ? explainSpans(input, args, io) : explainLogs(input, logs, args, io);
}
