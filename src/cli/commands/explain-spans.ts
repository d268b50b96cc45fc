/** `faultline explain` for spans: prints the findings and the time table of a trace that was recorded as spans. */
import { runToEnd } from '../../base/job';
import { analyzeSpans } from '../../span-analysis/analyze';
import { explanationJson } from '../../span-analysis/json';
import { problemSectionLines } from '../../span-analysis/lists/problem-section';
import { chooseTrace, compareWithFile } from '../../formats/spans/span-file';
import { compareWithTypical } from '../../span-analysis/trace-list';
import type { SpanReadOptions } from '../../formats/spans/read';
import type { SpanFile } from '../../formats/spans/span-file';
import type { Explanation } from '../../trace/span-report/explanation';
import { focusOn } from '../../trace/span-report/focus';
import { reportLines, treeReportLines } from '../../trace/span-report/report';
import { notAnalyzedText } from '../../trace/span-report/text';
import type { Span } from '../../spans/span';
import { listText } from '../../trace/labels/wording';
import type { Args } from '../args';
import { isJoinedInput } from '../inputs/input';
import { EXIT, inputError, printDiagnostic } from '../output/io';
import type { ExitStatus, Io } from '../output/io';
import { followOutputOf } from '../output/follow';
import type { FollowOutput } from '../output/follow';
import { overlapOutputOf } from '../output/overlaps';
import { pagedLines } from '../output/paged';
import { notesWithoutHoles, readRecording, reportNotes, reportReadProblems } from '../inputs/read-recording';
import type { Recording } from '../inputs/read-recording';
import { followError } from '../inputs/recording-options';

export async function explainSpans(input: ExplainInput, args: Args, io: Io): Promise<ExitStatus> {
  const optionError = followError(args);
  if (optionError !== undefined) return inputError(io, optionError);
  const excluded = args.has('tree') ? ['json', 'against'].find((name) => args.has(name)) : undefined;
  if (excluded !== undefined) return inputError(io, `--tree cannot be used with --${excluded}`);
  // The text report states the holes itself.
  const file = spansOf(input, io, args.has('json') || args.has('follow'));
  if (file === undefined) return EXIT.wrongInput;
  const typed = args.value('follow');
  const follow = typed === undefined ? undefined : followOutputOf(typed, file.traces);
  if (typeof follow === 'string') return inputError(io, follow);
  if (follow === undefined || args.has('json')) return explainTrace(input, file, follow, args, io);
  await io.out(pagedLines(follow.lines, args));
  return EXIT.ok;
}

function analysisOf(spans: readonly Span[], file: SpanFile): Explanation {
  const listed = file.traces.find((each) => each.spans === spans)?.analysis;
  if (listed !== undefined) return listed;
  const ids = new Set(spans.map(({ trace }) => trace));
  const logs = file.logs.filter(({ trace }) => trace !== undefined && ids.has(trace));
  return runToEnd(analyzeSpans(spans, { logs }));
}

async function explainTrace(
  input: ExplainInput,
  file: SpanFile,
  follow: FollowOutput | undefined,
  args: Args,
  io: Io,
): Promise<ExitStatus> {
  const inputName = listText(args.files);
  const id = follow?.trace ?? args.value('trace');
  const spanId = args.value('span')?.toLowerCase();
  const hasSpan = ({ id: each }: Span): boolean => each === spanId;
  const groups = file.traces.map((trace) => trace.spans);
  const withSpan = id === undefined && spanId !== undefined ? groups.find((group) => group.some(hasSpan)) : undefined;
  const spans = withSpan ?? chooseTrace(groups, id)?.spans;
  if (spans === undefined)
    return inputError(io, `there is no trace "${id}" in ${inputName}; --json lists the IDs under "traces"`);
  if (spanId !== undefined && !spans.some(hasSpan))
    return inputError(io, `there is no span "${spanId}" in ${inputName}`);
  if (spanId !== undefined && args.has('against'))
    return inputError(io, '--against compares whole traces, and cannot be used with --span');
  const against = args.value('against');
  const other = against === undefined ? undefined : await readExplainInput({ ...args, files: [against] }, io);
  const otherFile = other && spansOf(other, io, true);
  if (against !== undefined && otherFile === undefined) return EXIT.wrongInput;

  const own = file.traces.filter((each) => each.spans.includes(spans[0]!)).slice(0, 1);
  // A file lists such traces last, so its first one lacks an analysis only if all do.
  const reason = notAnalyzedText([...own, ...(otherFile?.traces.slice(0, 1) ?? [])]);
  if (reason !== undefined) return inputError(io, reason);
  const analysis = analysisOf(spans, file);
  const comparison = runToEnd(
    otherFile ? compareWithFile(analysis, otherFile) : compareWithTypical(analysis, file.traces),
  );
  const holes = [...new Set([...input.reader.trace.holes, ...file.holesOf(spans)])];
  const whole = { ...analysis, comparison, holes };
  const selected = spans.findIndex(hasSpan);
  const explanation = selected < 0 ? whole : runToEnd(focusOn(whole, selected));
  const overlaps = overlapOutputOf(spans, explanation, file.traces, selected);
  const summaries = file.traces.map(({ summary }) => summary);
  if (args.has('json')) {
    const json = { ...explanationJson(explanation, spans, summaries), overlaps: overlaps.json, follow: follow?.json };
    await io.out(`${JSON.stringify(json, undefined, 2)}\n`);
    return EXIT.ok;
  }
  const isOneOfMany = (id ?? spanId) === undefined && file.traces.length > 1;
  const lines = args.has('tree')
    ? treeReportLines(explanation, args.has('all'))
    : [...reportLines(explanation, overlaps.items), ...(isOneOfMany ? problemSectionLines(summaries) : [])];
  await io.out(pagedLines(lines, args));
  if (isOneOfMany) {
    const subject = isJoinedInput(args.files) ? 'The files have' : 'The file has';
    printDiagnostic(io, `${inputName}: notice: ${subject} ${file.traces.length} traces; --trace selects another.`);
  }
  return EXIT.ok;
}

interface ExplainInput extends Recording {
  readonly spans: SpanFile | undefined;
}

/** Reads spans or the logs of a cluster, without building the events that only a diagram needs. */
export async function readExplainInput(args: Args, io: Io): Promise<ExplainInput | undefined> {
  let spans: SpanFile | undefined;
  const options: SpanReadOptions = { reportOnly: true, onSpans: (found) => (spans = found) };
  const recording = await readRecording(args, io, options);
  return recording && { ...recording, spans };
}

/** Reports the problems and the notes of an input, and returns its spans. */
function spansOf(input: ExplainInput, io: Io, reportsHoles: boolean): SpanFile | undefined {
  const { displayPath, reader, spans } = input;
  // The reader of several files has the position of each problem in its file.
  const hasErrors = reportReadProblems(io, input, reader.problems.slice(0, spans?.problems.length));
  if (spans === undefined && !hasErrors) printDiagnostic(io, `${displayPath}: error: these files have no spans`);
  else reportNotes(io, input, reportsHoles && !hasErrors ? reader.missing : notesWithoutHoles(reader));
  return spans;
}
