/** `this.disk`: validates the arguments and translates each call into steps of the kernel's disk. */
import type { DiskStep } from '../wire';
import { limitError } from './errors';
import { markRequest } from './hooks';
import { request } from './runtime';
import { formatValue } from './values';

const MAX_LINES = 10_000;
const MAX_LINE_CHARS = 10_000;

function checkString(value: unknown, what: string): string {
  if (typeof value !== 'string') throw new TypeError(`${what} must be a string, not ${formatValue(value)}`);
  if (value.length > MAX_LINE_CHARS) throw limitError(`${what} can have at most 10,000 characters`);
  return value;
}

const fileName = (name: unknown): string => checkString(name, 'a file name');
const folderName = (name: unknown): string => checkString(name, 'a folder name').replace(/^\.$|\/$/, '');
const lineText = (line: unknown): string => checkString(line, 'a line');

function change(method: string, ...steps: DiskStep[]): Promise<void> {
  return markRequest(
    request((position, wait) => ['disk', position, wait, steps]),
    `disk.${method}`,
  );
}

function query<T>(method: 'read' | 'list', path: string): Promise<T> {
  return markRequest(
    request((position, wait) => ['query', position, wait, method, path]),
    `disk.${method}`,
  );
}

export const disk = {
  read: (file: unknown): Promise<string[] | undefined> => query('read', fileName(file)),
  list: (folder: unknown = ''): Promise<string[]> => query('list', folderName(folder)),
  write(file: unknown, lines: unknown): Promise<void> {
    const name = fileName(file);
    if (!Array.isArray(lines)) throw new TypeError(`the lines of a file must be an array, not ${formatValue(lines)}`);
    if (lines.length > MAX_LINES) throw limitError('a file can have at most 10,000 lines');
    const writes = Array.from(lines, (line, index): DiskStep => ['writeSector', name, index, lineText(line)]);
    return change('write', ['truncate', name], ...writes);
  },
  writeLine(file: unknown, index: number, line: unknown): Promise<void> {
    if (!(Number.isInteger(index) && index >= 0 && index < MAX_LINES))
      throw limitError(`the index of a line must be an integer from 0 to 9,999, not ${formatValue(index)}`);
    return change('writeLine', ['writeSector', fileName(file), index, lineText(line)]);
  },
  append: (file: unknown, line: unknown): Promise<void> => change('append', ['append', fileName(file), lineText(line)]),
  rename: (from: unknown, to: unknown): Promise<void> => change('rename', ['rename', fileName(from), fileName(to)]),
  remove: (file: unknown): Promise<void> => change('remove', ['delete', fileName(file)]),
  sync: (file: unknown): Promise<void> => change('sync', ['sync', fileName(file)]),
  syncFolder: (folder: unknown = ''): Promise<void> => change('syncFolder', ['syncDirectory', folderName(folder)]),
};
