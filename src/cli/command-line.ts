/** Selects and runs a command. The commands use the same core as the editor. */
import { nearest } from '../base/wording/suggest';
import { ExportRefusal } from '../notes/markdown/export-refusal';
import { parseArgs } from './args';
import { version } from './inputs/bundled';
import { COMMANDS, COMMAND_GROUPS } from './command-list';
import { cannotReadText, isFileError } from './files/file-error';
import { commandHelp, generalHelp, usageText } from './output/help';
import { EXIT, inputError, reportError } from './output/io';
import type { ExitStatus, Io } from './output/io';
import { clearInputs } from './files/read-files';

/** Runs `faultline` with these arguments. Never rejects. */
export async function runCommandLine(argv: readonly string[], io: Io): Promise<ExitStatus> {
  clearInputs();
  try {
    return await runCommand(argv, io);
  } catch (error) {
    const { WriteError } = await import('./files/write-files');
    if (error instanceof WriteError) {
      reportError(io, error.message);
      return error.status;
    }
    if (error instanceof ExportRefusal) return inputError(io, error.message);
    if (isFileError(error)) return inputError(io, cannotReadText(error.path ?? 'the input', error));
    const details = error instanceof Error ? error.stack : String(error);
    io.err(`faultline: this is a bug in Faultline, not an error in your input:\n${details}\n`);
    return EXIT.defect;
  }
}

async function runCommand(argv: readonly string[], io: Io): Promise<ExitStatus> {
  const [name, ...rest] = argv;
  if (name === undefined) {
    io.err(generalHelp(COMMAND_GROUPS));
    return EXIT.wrongInput;
  }
  if (name === '--help' || name === '-h' || name === 'help') {
    const topic = rest.find((arg) => !arg.startsWith('-'));
    return topic === undefined ? print(io, generalHelp(COMMAND_GROUPS)) : runCommand([topic, '--help'], io);
  }
  if (name === '--version') return print(io, `${version()}\n`);
  const listed = COMMANDS.get(name);
  if (listed === undefined) {
    const names = [...COMMANDS.keys()];
    return inputError(io, `unknown command "${name}"; valid: ${names.join(', ')}`, nearest(name, names));
  }
  const command = await listed.load();
  const end = rest.indexOf('--');
  if ((end < 0 ? rest : rest.slice(0, end)).some((arg) => arg === '--help' || arg === '-h'))
    return print(io, commandHelp(command, listed.summary));
  const parsed = parseArgs(rest, command.options, command.files);
  if (!('args' in parsed)) {
    reportError(io, parsed.message, parsed.suggestion);
    io.err(`${usageText(command)}\n\`faultline help ${name}\` lists the options.\n`);
    return EXIT.wrongInput;
  }
  return command.run(parsed.args, io);
}

async function print(io: Io, text: string): Promise<ExitStatus> {
  await io.out(text);
  return EXIT.ok;
}
