/** Reader for plain-text logs without vector clocks whose lines name sender and receiver. */
import { runToEnd } from '../../base/job';
import type { Format } from '../format';
import { isRawSendOrDelivery } from '../events/raw-event';
import { addRawEvents } from '../events/raw-events';
import { NO_REPORTS } from '../io/accounting';
import type { ReadContext } from '../io/reader';
import { createLogReader, firstItems, logFiles, logLines } from './log-lines';
import type { LogLine } from './log-lines';
import { MESSAGE_MARKER } from './message-patterns';
import { textEvents } from './text-events';
import type { TextEvents } from './text-events';
import { traceTableLines } from './trace-table';

/** Minimum number of message lines for a file to be detected as such a log. */
const MIN_MESSAGES = 2;
const SAMPLE_LINES = 2000;
export const NO_WRITER =
  'the lines have messages, but do not name the node that wrote them; ' +
  'open the folder with one log per node, or add the name to each line';

export const textLog: Format = {
  id: 'log',
  title: 'Log that names sender and receiver',
  extensions: ['log', 'txt'],
  read: (options) => createLogReader('log', options, (text, context) => addTextLog(linesOf(text), context)),
  detect: ({ text, values }) => (values.length > 0 ? 0 : textLogLikelihood(linesOf(text))),
  marker: MESSAGE_MARKER,
  isGuess: true,
};

function linesOf(text: string): Iterable<LogLine> {
  return traceTableLines(text) ?? logLines(logFiles(text));
}

function sampleEvents(lines: readonly LogLine[]): TextEvents {
  return runToEnd(textEvents(lines, NO_REPORTS));
}

/** A few message lines suffice if they are between writers. Otherwise they may be about mail or files. */
export function textLogLikelihood(lines: Iterable<LogLine>): number {
  const sample = firstItems(lines, SAMPLE_LINES);
  const { events, hasKnownPeer } = sampleEvents(sample);
  const count = events.filter(isRawSendOrDelivery).length;
  return count >= MIN_MESSAGES && (hasKnownPeer || count * 4 >= sample.length) ? 0.3 : 0;
}

/** Explains why a text with message lines is not detected as a log. Returns undefined if it has no such line. */
export function explainTextLog(text: string): string | undefined {
  const { events, anonymous } = sampleEvents(firstItems(linesOf(text), SAMPLE_LINES));
  const count = events.filter(isRawSendOrDelivery).length;
  if (count === 0) return anonymous === 0 ? undefined : NO_WRITER;
  const found =
    count === 1 ? 'only one line has a message' : 'few lines have a message, and no peer writes to this log';
  return `${found}; open the logs of all nodes together, or convert this log with \`--from log\``;
}

export function* addTextLog(lines: Iterable<LogLine>, context: ReadContext): Generator<void, void> {
  // A log without any message is refused with one error instead of a warning for each line.
  const skipped: [number, string][] = [];
  const { events, anonymous, dateNotes } = yield* textEvents(lines, {
    skip: (line, reason) => skipped.push([line as number, reason]),
    ignore: context.ignore,
  });
  if (!events.some(isRawSendOrDelivery))
    return context.error(anonymous > 0 ? NO_WRITER : 'no line of this log says who sent a message to whom');
  for (const [line, reason] of skipped) context.skip(line, reason);
  for (const text of dateNotes) context.note(text);
  yield* addRawEvents(events, context, { oneLine: 'whole' });
}
