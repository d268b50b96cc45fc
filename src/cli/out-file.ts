/** `--out FILE`: writes a command's result to a file. PowerShell before 7.4 re-encodes output redirected with `>`. */
import { closeSync, openSync, statSync, writeFileSync } from 'node:fs';
import { extname } from 'node:path';
import type { Args } from './args';
import type { Command } from './command';
import { fileErrorCause, isFileError } from './file-error';
import { EXIT, reportError } from './io';
import type { ExitStatus, Io } from './io';

const FORMAT_BY_EXTENSION: { readonly [extension: string]: string } = {
  '.svg': 'svg',
  '.json': 'json',
  '.jsonl': 'jsonl',
  '.mmd': 'mermaid',
};

class WriteError extends Error {}

/** Adds `--out` to a command. If the option `formatOption` is absent, the file's extension selects the format. */
export function withOutFile(command: Command, formatOption: string): Command {
  const summary =
    'Write to this file, not to standard output. A name in .svg, .json, .jsonl or .mmd implies the format.';
  return {
    ...command,
    usage: `${command.usage} [--out FILE]`,
    options: [...command.options, { name: 'out', value: 'FILE', summary }],
    async run(args, io) {
      const path = args.value('out');
      if (path === undefined || path === '-') return command.run(args, io);
      if (args.files.some((input) => isSameFile(input, path))) {
        reportError(io, `--out would overwrite the input ${path}`);
        return EXIT.wrongInput;
      }
      const format = FORMAT_BY_EXTENSION[extname(path).toLowerCase()];
      const allArgs = format === undefined || args.has(formatOption) ? args : withOption(args, formatOption, format);
      return runToFile(path, io, (fileIo) => command.run(allArgs, fileIo));
    },
  };
}

/** The file is opened at the first write, so that an input error leaves an existing file intact. */
async function runToFile(path: string, io: Io, run: (io: Io) => Promise<ExitStatus>): Promise<ExitStatus> {
  let descriptor: number | undefined;
  const out = async (text: string): Promise<void> => {
    try {
      descriptor ??= openSync(path, 'w');
      writeFileSync(descriptor, text);
    } catch (error) {
      throw isFileError(error) ? new WriteError(fileErrorCause(error)) : error;
    }
  };
  try {
    return await run({ ...io, out });
  } catch (error) {
    if (!(error instanceof WriteError)) throw error;
    reportError(io, `cannot write ${path}: ${error.message}`);
    return EXIT.cannotWrite;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function withOption(args: Args, name: string, value: string): Args {
  return {
    files: args.files,
    has: (option) => option === name || args.has(option),
    value: (option) => (option === name ? value : args.value(option)),
    values: (option) => (option === name ? [value] : args.values(option)),
  };
}

export function isSameFile(a: string, b: string): boolean {
  try {
    const [first, second] = [statSync(a, { bigint: true }), statSync(b, { bigint: true })];
    return first.isFile() && first.ino !== 0n && first.ino === second.ino && first.dev === second.dev;
  } catch {
    return false;
  }
}
