/**
 * Reader for the logs of a cluster. Pattern files say what the lines mean, so this folder has no code for a particular
 * system. Without any pattern, each file is a lane of notes.
 *
 *     select → scan → node-logs → names, interpret → clocks → leaderships → episodes → findings → build-trace
 */
import { setOriginFacts } from '../../trace/trace';
import { runToEnd } from '../../base/job';
import { CLUSTER_LOG } from '../../trace/cluster/report';
import { truncateText } from '../../base/wording/text';
import { storedFiles, storedInput } from '../io/stored';
import type { StoredFile } from '../io/stored';
import type { FileHead, Format } from '../format';
import { isBinary } from '../io/binary';
import { createReader } from '../io/reader';
import type { ReadContext } from '../io/reader';
import { utf16Of } from '../io/normalize';
import { withDecoding } from '../io/with-decoding';
import { NO_PATTERN } from '../unknown';
import { buildTrace, showOf } from './build-trace';
import { alignClocks } from './events/clocks';
import { interpretLogs } from './events/interpret';
import { connectMessages } from './events/messages';
import { nodeLogsOf } from './lines/node-logs';
import type { LogPatterns } from './rules/patterns';
import { prepareReport } from './findings/report';
import type { Run } from './run';
import { scanLines } from './lines/scan';
import { selectPatterns, systemOf } from './rules/select';
import { dropUnmatchedEvents, thinned } from './events/thin';
import { withoutUnmatchedFiles } from './lines/unmatched-files';

const MAX_LINE_CHARS = 2000;

export const clusterLog: Format = {
  id: CLUSTER_LOG,
  title: 'Logs of a cluster',
  extensions: ['log'],
  read: (options) =>
    withDecoding(
      createReader(CLUSTER_LOG, options, storedInput(), function* read({ files, truncation }, context) {
        if (truncation !== undefined) context.hole(truncation);
        yield* addClusterLogs(files, yield* selectPatterns(files, options.patterns), context);
      }),
    ),
};

/** True if a bundled pattern or one of the user's matches the head of a file. */
export function matchesPatterns({ text, bytes }: FileHead, userPatterns: readonly LogPatterns[] | undefined): boolean {
  const isText = utf16Of(bytes) !== undefined || !isBinary(bytes);
  return isText && runToEnd(selectPatterns(storedFiles(text), userPatterns)).length > 0;
}

export function* addClusterLogs(
  files: readonly StoredFile[],
  patterns: readonly LogPatterns[],
  context: ReadContext,
): Generator<void, void> {
  const { builder, note } = context;
  const { reportOnly = false } = context.options;
  const system = systemOf(patterns);
  const streams = withoutUnmatchedFiles(yield* scanLines(files, system, context), patterns, context);
  const { logs, disorder, zoneUs } = nodeLogsOf(streams, system, context);
  const noVerdict = patterns.length === 0 ? `${NO_PATTERN}.` : disorder;
  if (noVerdict !== undefined) {
    note(noVerdict);
    for (const { lines } of logs) for (const line of lines) line.hits = undefined;
  }
  const run = yield* interpretLogs(reportOnly ? thinned(logs) : logs, system);
  const untimed = logs.filter(({ lines }) => Number.isNaN(lines[0]?.t)).map(({ name }) => name);
  const isTimed = logs.some(({ lines }) => lines.length > 0 && !Number.isNaN(lines[0]!.t));
  const areClocksLinked = isTimed && (yield* alignClocks(run, context));
  const areLeadersTimed = isTimed && run.leaderships.every(({ start }) => !Number.isNaN(start.t));
  const reportOf = prepareReport({ run, system, isTimed: areLeadersTimed, areClocksLinked });
  const sendOf = yield* connectMessages(run);
  builder.describe({
    timed: isTimed,
    ...(noVerdict === undefined ? { source: CLUSTER_LOG, show: showOf(run, system) } : { source: 'log' }),
  });
  if (reportOnly) dropUnmatchedEvents(run);
  const rows = yield* buildTrace(run, sendOf, isTimed, context);
  const origin = rows.reduce((min, { t }) => Math.min(min, t), Infinity);

  noteMissingLogs(run, context);
  if (isTimed && untimed.length > 0)
    note(`No time is found in the log of ${untimed.join(', ')}. Its lines are drawn at the start.`);
  const start = zoneUs === undefined || !Number.isFinite(origin) ? undefined : Math.round(origin + zoneUs);
  if (start !== undefined) builder.describe({ start });
  setOriginFacts(builder.trace, {
    kind: 'log',
    cluster: {
      report: { ...reportOf(origin, start), holes: context.holes() },
      noVerdict,
      withoutValues: run.withoutValues,
      lineOf(event) {
        const line = rows[event]?.line;
        return (
          line && {
            file: line.file.path,
            line: line.number,
            joinedLine: line.file.offset + line.number,
            text: truncateText(line.text, MAX_LINE_CHARS),
          }
        );
      },
    },
  });
}

function noteMissingLogs({ lanes }: Run, { note }: ReadContext): void {
  const missing = [...lanes.values()].filter(({ hasLog }) => !hasLog).map(({ name }) => name);
  if (missing.length > 0)
    note(
      `There is no log of ${missing.slice(0, 10).join(', ')}${missing.length > 10 ? ', …' : ''}. Such a lifeline shows only what the other logs say.`,
    );
}
