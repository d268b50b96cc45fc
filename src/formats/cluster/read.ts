/**
 * Reader for the logs of a cluster. Pattern files say what the lines mean, so this folder has no code for a particular
 * system. Without any pattern, each file is a lane of notes.
 *
 *     select → scan → node-logs → names, interpret → clocks → leaderships, findings, report → messages → build-trace
 */
import { isBinary } from '../io/binary';
import { CLUSTER_LOG, attachClusterLogs } from '../../trace/cluster/report';
import { truncateText } from '../../trace/labels/text';
import { MAX_JOINED_MB } from '../files/joined';
import type { FileHead, Format } from '../format';
import type { ReadContext } from '../io/reader';
import { dateText } from '../jsonl/times';
import { createLogReader, logFiles } from '../logs/log-lines';
import type { LogFile } from '../logs/log-lines';
import { buildTrace, showOf } from './build-trace';
import { alignClocks } from './clocks';
import { interpretLogs } from './interpret';
import { connectMessages } from './messages';
import { nodeLogsOf } from './node-logs';
import type { LogPatterns } from './patterns';
import { YEAR_2005_US, prepareReport } from './report';
import type { Run } from './run';
import { scanLines } from './scan';
import { hasPatterns, selectPatterns, systemOf } from './select';

/** Most lines are only kept as text, so the limits are higher than for other logs. */
const LIMITS = { chars: MAX_JOINED_MB * 1024 * 1024, lines: 2_000_000 };

const MAX_LINE_CHARS = 2000;

export const clusterLog: Format = {
  id: CLUSTER_LOG,
  title: 'Logs of a cluster',
  extensions: ['log'],
  read: (options) =>
    createLogReader(
      CLUSTER_LOG,
      options,
      function* read(text, context) {
        const files = logFiles(text);
        yield* addClusterLogs(files, yield* selectPatterns(files, options.patterns), context);
      },
      LIMITS,
    ),
  detect: ({ text, bytes }, best = 0) => (best <= 0.6 && !isBinary(bytes) && hasPatterns(logFiles(text)) ? 0.6 : 0),
};

/** The formats of a single file that a user's pattern overrides. */
const PLAIN_LOGS: ReadonlySet<string> = new Set(['log', 'json-log', 'field-log']);

/** Returns the format of a file for which the user has patterns. `detected` is its format without them. */
export function formatForPatterns(
  detected: Format | undefined,
  head: FileHead,
  patterns: readonly LogPatterns[],
): Format | undefined {
  if (patterns.length === 0 || (detected !== undefined && !PLAIN_LOGS.has(detected.id))) return detected;
  return hasPatterns(logFiles((head.extend?.() ?? head).text), patterns) ? clusterLog : detected;
}

function* addClusterLogs(
  files: readonly LogFile[],
  patterns: readonly LogPatterns[],
  context: ReadContext,
): Generator<void, void> {
  const { builder, note } = context;
  const system = systemOf(patterns);
  const logs = nodeLogsOf(yield* scanLines(files, system, context), context);
  const run = yield* interpretLogs(logs, system);
  const untimed = logs.filter(({ lines }) => Number.isNaN(lines[0]?.t)).map(({ name }) => name);
  const isTimed = logs.some(({ lines }) => lines.length > 0 && !Number.isNaN(lines[0]!.t));
  const areClocksLinked = isTimed && (yield* alignClocks(run, context));
  const areLeadersTimed = isTimed && run.leaderships.every(({ start }) => !Number.isNaN(start.t));
  const reportOf = prepareReport({ run, system, isTimed: areLeadersTimed, areClocksLinked });
  const sendOf = yield* connectMessages(run, context);
  builder.describe({ timed: isTimed, ...(patterns.length === 0 ? { source: 'log' } : { show: showOf(run, system) }) });
  const rows = yield* buildTrace(run, sendOf, isTimed, context);
  const origin = rows.reduce((min, { t }) => Math.min(min, t), Infinity);

  if (patterns.length === 0)
    note(
      'No pattern matches these logs, so each file is a lane of its lines. A pattern file can map the lines to roles, votes and messages.',
    );
  noteMissingLogs(run, context);
  if (isTimed && untimed.length > 0)
    note(`No time is found in the log of ${untimed.join(', ')}. Its lines are drawn at the start.`);
  if (isTimed && origin > YEAR_2005_US) {
    const zone = logs.some(({ hasZone }) => hasZone) ? ' UTC' : '';
    note(`Times are counted from the first line, ${dateText(origin)}${zone}.`);
  }
  attachClusterLogs(builder.trace, {
    report: reportOf(origin),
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
  });
}

function noteMissingLogs({ lanes }: Run, { note }: ReadContext): void {
  const missing = [...lanes.values()].filter(({ hasLog }) => !hasLog).map(({ name }) => name);
  if (missing.length > 0)
    note(
      `There is no log of ${missing.slice(0, 10).join(', ')}${missing.length > 10 ? ', …' : ''}. Such a lane shows only what the other logs say.`,
    );
}
