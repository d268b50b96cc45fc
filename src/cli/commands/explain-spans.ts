/** `faultline explain` for spans: prints the findings and the time table of a trace that was recorded as spans. */
import { runToEnd } from '../../base/job';
import { analyzeSpans } from '../../explain/analyze';
import { explanationJson } from '../../explain/json';
import { compareWithFile, findTrace } from '../../formats/spans/span-file';
import { compareWithTypical } from '../../explain/trace-list';
import type { SpanFile, SpanReadOptions } from '../../formats/spans/read';
import { focusOn } from '../../trace/explanation/focus';
import { reportLines } from '../../trace/explanation/report';
import type { Span } from '../../spans/span';
import type { Args, Option } from '../args';
import { findInput, isScenario } from '../input';
import { EXIT, formatLines, printDiagnostic, reportError, reportProblems } from '../io';
import type { ExitStatus, Io } from '../io';
import { isJoinedInput, joinInput } from '../joined-input';
import { fileSizeError, formatOf, readTrace, reportUnknownFormat } from '../read-trace';

export const SPAN_OPTIONS: readonly Option[] = [
  {
    name: 'trace',
    value: 'ID',
    summary: 'The trace to explain. Default: the worst one, by its failures and then by its duration.',
  },
  { name: 'span', value: 'ID', summary: 'Explain only this span and its descendants.' },
  { name: 'against', value: 'FILE', summary: 'Compare the time table with that of a trace in this file.' },
];

export async function explainSpans(args: Args, io: Io): Promise<ExitStatus> {
  const file = await readSpanFile(io, args.files);
  if (file === undefined) return EXIT.wrongInput;
  const id = args.value('trace');
  const spanId = args.value('span')?.toLowerCase();
  const hasSpan = ({ id: each }: Span): boolean => each === spanId;
  const first = (spanId && file.traces.find((trace) => trace.spans.some(hasSpan))) || file.traces[0]!;
  const spans = id === undefined ? first.spans : findTrace(file, id);
  if (spans === undefined) {
    reportError(io, `there is no trace "${id}" in ${args.files[0]}; --json lists the IDs under "traces"`);
    return EXIT.wrongInput;
  }
  if (spanId !== undefined && !spans.some(hasSpan)) {
    reportError(io, `there is no span "${spanId}" in ${args.files[0]}`);
    return EXIT.wrongInput;
  }
  if (spanId !== undefined && args.has('against')) {
    reportError(io, '--against compares whole traces, and cannot be used with --span');
    return EXIT.wrongInput;
  }
  const against = args.value('against');
  const otherFile = against === undefined ? undefined : await readSpanFile(io, [against]);
  if (against !== undefined && otherFile === undefined) return EXIT.wrongInput;

  const ids = new Set(spans.map(({ trace }) => trace));
  const logs = file.logs.filter(({ trace }) => trace !== undefined && ids.has(trace));
  const analysis = runToEnd(analyzeSpans(spans, { logs }));
  const comparison = runToEnd(
    otherFile ? compareWithFile(analysis, otherFile) : compareWithTypical(analysis, file.traces),
  );
  const whole = { ...analysis, comparison };
  const explanation = spanId === undefined ? whole : runToEnd(focusOn(whole, spans.findIndex(hasSpan)));
  if (args.has('json')) {
    const summaries = file.traces.map(({ summary }) => summary);
    await io.out(`${JSON.stringify(explanationJson(explanation, spans, summaries), undefined, 2)}\n`);
    return EXIT.ok;
  }
  await io.out(formatLines(reportLines(explanation)));
  if ((id ?? spanId) === undefined && file.traces.length > 1)
    printDiagnostic(io, `${args.files[0]}: note: The file has ${file.traces.length} traces; --trace selects another.`);
  return EXIT.ok;
}

/** Reads the spans of a file, a folder or several files. Reports the reason and resolves to undefined without spans. */
async function readSpanFile(io: Io, names: readonly string[]): Promise<SpanFile | undefined> {
  const isJoined = isJoinedInput(names);
  const input = isJoined ? await joinInput(names) : findInput(names[0]!);
  if (!('path' in input)) return void reportError(io, input.message, input.suggestion);
  const fail = (message: string): undefined => void printDiagnostic(io, `${input.displayPath}: error: ${message}`);
  if (!isJoined && isScenario(input.path)) return fail('this is a scenario and has no spans; use `faultline run`');
  const format = await formatOf(input.path, isJoined ? 'files' : undefined);
  if (format === undefined) return void (await reportUnknownFormat(io, input));
  if (format.hasSpans !== true && format.id !== 'files')
    return fail(`this file has no spans; its format is “${format.title}”`);
  const sizeError = fileSizeError(input.size, format);
  if (sizeError !== undefined) return fail(sizeError);
  let file: SpanFile | undefined;
  const options: SpanReadOptions = { onSpans: (found) => (file = found) };
  const reader = await readTrace(input.path, format, options);
  // The reader of several files has the position of each problem in its file.
  const problems = reader.problems.slice(0, file?.problems.length);
  reportProblems(io, input.displayPath, problems);
  if (file === undefined && !problems.some(({ severity }) => severity === 'error'))
    return fail('these files have no spans');
  for (const line of reader.missing) printDiagnostic(io, `${input.displayPath}: note: ${line}`);
  return file;
}
