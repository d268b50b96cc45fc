/** The interface of a CLI subcommand. */
import type { Args, Option } from './args';
import type { ExitStatus, Io } from './output/io';

export interface Command {
  readonly name: string;
  /** Usage line, without the program name. */
  readonly usage: string;
  /** Additional lines of help text. */
  readonly details?: readonly string[];
  readonly options: readonly Option[];
  readonly files: { readonly min: number; readonly max: number; readonly what: string };
  run(args: Args, io: Io): Promise<ExitStatus>;
}

/** What the general help knows of a command without loading it. */
export interface ListedCommand {
  readonly summary: string;
  load(): Promise<Command>;
}

export interface CommandGroups {
  readonly [title: string]: { readonly [name: string]: ListedCommand };
}

export const NO_FILES = { min: 0, max: 0, what: 'nothing' } as const;
export const JSON_OPTION: Option = { name: 'json', summary: 'Print JSON, for scripts.' };
