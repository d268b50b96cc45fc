/** `faultline explain` for spans: prints the findings and the time table of a trace that was recorded as spans. */
import { runToEnd } from '../../base/job';
import { analyzeSpans } from '../../explain/analysis/analyze';
import { explanationJson } from '../../explain/analysis/json';
import { compareWithFile, findTrace } from '../../explain/analysis/span-file';
import { compareWithTypical } from '../../explain/analysis/trace-list';
import type { SpanFile, SpanReadOptions } from '../../formats/spans/read';
import { reportLines } from '../../explain/result/report';
import type { Args, Option } from '../args';
import { findInput, isScenario } from '../input';
import { EXIT, formatLines, printDiagnostic, reportError, reportProblems } from '../io';
import type { ExitStatus, Io } from '../io';
import { fileSizeError, formatOf, readTrace, reportUnknownFormat } from '../read-trace';

export const SPAN_OPTIONS: readonly Option[] = [
  {
    name: 'trace',
    value: 'ID',
    summary: 'The trace to explain. Default: a failed one, else one with a late response, else the slowest.',
  },
  { name: 'against', value: 'FILE', summary: 'Compare the time table with that of a trace in this file.' },
];

export async function explainSpans(args: Args, io: Io): Promise<ExitStatus> {
  const file = await readSpanFile(io, args.files[0]!);
  if (file === undefined) return EXIT.wrongInput;
  const id = args.value('trace');
  const spans = id === undefined ? file.traces[0]!.spans : findTrace(file, id);
  if (spans === undefined) {
    reportError(io, `there is no trace "${id}" in ${args.files[0]}; --json lists the IDs under "traces"`);
    return EXIT.wrongInput;
  }
  const against = args.value('against');
  const otherFile = against === undefined ? undefined : await readSpanFile(io, against);
  if (against !== undefined && otherFile === undefined) return EXIT.wrongInput;

  const ids = new Set(spans.map(({ trace }) => trace));
  const logs = file.logs.filter(({ trace }) => trace !== undefined && ids.has(trace));
  const analysis = runToEnd(analyzeSpans(spans, { logs }));
  const comparison = runToEnd(
    otherFile ? compareWithFile(analysis, otherFile) : compareWithTypical(analysis, file.traces),
  );
  const explanation = { ...analysis, comparison };
  if (args.has('json')) {
    const summaries = file.traces.map(({ summary }) => summary);
    await io.out(`${JSON.stringify(explanationJson(explanation, spans, summaries), undefined, 2)}\n`);
    return EXIT.ok;
  }
  await io.out(formatLines(reportLines(explanation)));
  if (id === undefined && file.traces.length > 1)
    printDiagnostic(io, `${args.files[0]}: note: The file has ${file.traces.length} traces; --trace selects another.`);
  return EXIT.ok;
}

/** Reads the spans of a file. Reports the reason and resolves to undefined if it has none. */
async function readSpanFile(io: Io, name: string): Promise<SpanFile | undefined> {
  const input = findInput(name);
  if (!('path' in input)) return void reportError(io, input.message, input.suggestion);
  const fail = (message: string): undefined => void printDiagnostic(io, `${input.displayPath}: error: ${message}`);
  if (isScenario(input.path)) return fail('this is a scenario and has no spans; use `faultline run`');
  const format = await formatOf(input.path, undefined);
  if (format === undefined) return void (await reportUnknownFormat(io, input));
  if (format.hasSpans !== true) return fail(`this file has no spans; its format is “${format.title}”`);
  const sizeError = fileSizeError(input.size, format);
  if (sizeError !== undefined) return fail(sizeError);
  let file: SpanFile | undefined;
  const options: SpanReadOptions = { onSpans: (found) => (file = found) };
  const reader = await readTrace(input.path, format, options);
  reportProblems(io, input.displayPath, file?.problems ?? reader.problems);
  for (const line of reader.missing) printDiagnostic(io, `${input.displayPath}: note: ${line}`);
  return file;
}
