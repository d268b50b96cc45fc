/** Generates the help texts from the command definitions. */
import type { Command } from './command';

export function generalHelp(commands: readonly Command[]): string {
  const width = Math.max(...commands.map(({ name }) => name.length));
  return [
    'Faultline shows what happens inside distributed systems. It runs scenarios, and it converts, compares and checks traces.',
    '',
    'usage: faultline COMMAND …',
    '',
    ...commands.map(({ name, summary }) => `  ${name.padEnd(width)}  ${summary}`),
    '',
    '`faultline COMMAND --help` lists the options. FILE can also be the id of a bundled scenario, or - for standard input.',
    '`faultline docs` has the manual: `docs scenario-format` for the file format, and `docs own-protocols` to model your own system.',
    'Exit status: 0 success, 1 an expectation or a check failed, 2 the input is wrong, 70 Faultline has a bug, 74 the output can’t be written.',
    '',
  ].join('\n');
}

export function commandHelp({ usage, summary, details = [], options }: Command): string {
  const rows = [...options, { name: 'help', summary: 'Print this help.' }].map((option) => ({
    left: `--${option.name}${'value' in option && option.value !== undefined ? ` ${option.value}` : ''}`,
    right: option.summary,
  }));
  const width = Math.max(...rows.map(({ left }) => left.length));
  return [
    `usage: faultline ${usage}`,
    '',
    summary,
    ...details,
    '',
    ...rows.map(({ left, right }) => `  ${left.padEnd(width)}  ${right}`),
    '',
  ].join('\n');
}
