/** `faultline convert`: converts a trace from any readable format to any writable format. */
import { basename } from 'node:path';
import { formatForPatterns } from '../../formats/cluster/read';
import { FORMATS, formatById } from '../../formats/formats';
import type { ReadOptions } from '../../formats/format';
import type { Args } from '../args';
import type { Command } from '../command';
import { writeOptionsOf } from '../write-options';
import { findInput, isScenario } from '../input';
import { EXIT, printDiagnostic, reportError, reportProblems } from '../io';
import type { Io } from '../io';
import { isJoinedInput, joinInput } from '../joined-input';
import { PATTERNS_OPTION, readPatterns } from '../log-patterns';
import { READABLE, formatOf, readFileHead, readTrace, reportUnknownFormat, fileSizeError } from '../read-trace';

const WRITABLE = FORMATS.filter(({ write }) => write !== undefined).map(({ id }) => id);

export const convert: Command = {
  name: 'convert',
  usage: `convert IN… --to ${WRITABLE.join('|')} [--from ${READABLE.join('|')}]`,
  summary: 'Convert a recorded trace to another format.',
  details: [
    'A folder or several files, one log per node, are read as one run.',
    'Problems in a trace are printed to standard error. The rest is converted.',
  ],
  options: [
    { name: 'to', value: 'FORMAT', choices: WRITABLE, summary: `The format to print: ${WRITABLE.join(', ')}.` },
    {
      name: 'from',
      value: 'FORMAT',
      choices: READABLE,
      summary: `The format of the file, if Faultline does not recognize it: ${READABLE.join(', ')}.`,
    },
    {
      name: 'theme',
      value: 'THEME',
      choices: ['light', 'dark'],
      summary: 'For svg: light or dark. By default, the picture matches the viewer’s theme.',
    },
    {
      name: 'pattern',
      value: 'REGEX',
      summary: 'For logs: the regular expression of an event, with the groups event, host and clock.',
    },
    PATTERNS_OPTION,
    {
      name: 'delimiter',
      value: 'REGEX',
      summary: 'For logs: the regular expression of the line between two executions.',
    },
    {
      name: 'execution',
      value: 'N',
      summary: 'For files with several executions or traces: the one to convert, counted from 1.',
    },
    {
      name: 'lanes',
      value: 'LANES',
      choices: ['instances', 'services'],
      summary:
        'For traces whose services have several instances or agents: a lane for each (default), or for each service.',
    },
    {
      name: 'times',
      value: 'TIMES',
      choices: ['corrected', 'recorded'],
      summary: 'For traces whose clocks differ: corrected (default), or as recorded.',
    },
  ],
  files: { min: 1, max: Infinity, what: 'IN' },
  async run(args, io) {
    const to = args.value('to');
    if (to === undefined) return inputError(io, `--to is missing; valid: ${WRITABLE.join(', ')}`);
    if (args.has('theme') && to !== 'svg') return inputError(io, '--theme goes with --to svg');
    const execution = args.value('execution');
    if (execution !== undefined && !/^[1-9]\d{0,8}$/.test(execution))
      return inputError(io, `--execution must be a number from 1, not "${execution}"`);
    const isJoined = isJoinedInput(args.files);
    const input = isJoined ? await joinInput(args.files) : findInput(args.files[0]!);
    if (!('path' in input)) return inputError(io, input.message, input.suggestion);
    if (!isJoined && isScenario(input.path))
      return inputError(io, `${input.displayPath} is a scenario, not a trace; use \`faultline run\``);
    // `--pattern` and `--delimiter` apply only to logs, so they imply the format.
    const requested = args.value('from') ?? (args.has('pattern') || args.has('delimiter') ? 'shiviz' : undefined);
    const detected = await formatOf(input.path, isJoined ? 'files' : requested);
    const patterns = await readPatterns(args, io);
    const from =
      requested === undefined ? formatForPatterns(detected, await readFileHead(input.path), patterns) : detected;
    if (from === undefined) {
      await reportUnknownFormat(io, input);
      return EXIT.wrongInput;
    }
    const sizeError = fileSizeError(input.size, from);
    if (sizeError !== undefined) {
      printDiagnostic(io, `${input.displayPath}: error: ${sizeError}`);
      return EXIT.wrongInput;
    }
    const reader = await readTrace(
      input.path,
      from,
      {
        ...optionsOf(args, input.path),
        patterns,
        ...(isJoined && requested !== undefined ? { filesFormat: requested } : {}),
      },
      process.stderr.isTTY ? (fraction) => printDiagnostic(io, `${Math.floor(fraction * 100)} % read`) : undefined,
    );
    reportProblems(io, input.displayPath, reader.problems);
    if (reader.moreProblems > 0) printDiagnostic(io, `${input.displayPath}: ${reader.moreProblems} more problems`);
    const executions = reader.executions?.length ?? 1;
    if (executions > 1)
      printDiagnostic(
        io,
        `${input.displayPath}: note: The ${from.id === 'shiviz' ? `log has ${executions} executions` : `file has ${executions} traces`}; this is number ${execution ?? 1}.`,
      );
    for (const line of reader.missing) printDiagnostic(io, `${input.displayPath}: note: ${line}`);
    const hasErrors = reader.problems.some(({ severity }) => severity === 'error');
    if (reader.trace.length > 0 || !hasErrors) {
      for (const chunk of formatById(to)!.write!(reader.trace, writeOptionsOf(args, io, input.displayPath)))
        await io.out(chunk);
    }
    return hasErrors ? EXIT.wrongInput : EXIT.ok;
  },
};

function inputError(io: Io, message: string, suggestion?: string): typeof EXIT.wrongInput {
  reportError(io, message, suggestion);
  return EXIT.wrongInput;
}

function optionsOf(args: Args, path: string): ReadOptions {
  const [pattern, delimiter, execution] = [args.value('pattern'), args.value('delimiter'), args.value('execution')];
  return {
    fileName: basename(path),
    ...(pattern === undefined ? {} : { pattern }),
    ...(delimiter === undefined ? {} : { delimiter }),
    ...(execution === undefined ? {} : { execution: Number(execution) }),
    ...(args.value('lanes') === 'services' ? { lanes: 'services' as const } : {}),
    ...(args.value('times') === 'recorded' ? { times: 'recorded' as const } : {}),
  };
}
