/** Reads and compiles the files of a protocol, following their imports. */
import type { CodeLocation, CodeProblem, NodeApi, ProtocolSources } from '../kernel/api/user-code';
import { resolvePath, unresolvedText } from '../base/files/relative-path';
import type { Compilation, CompiledModule } from './engine';
import type { Position } from './wire';

const MAX_FILES = 32;
const MAX_FILE_CHARS = 200_000;
const API_SPECIFIER = /^faultline$|^\.\.?\/(?:.*\/)?faultline(?:\.js|\.ts|\.d\.ts)?$/;

export interface Program {
  readonly sources: ProtocolSources;
  /** In the order of `sources.files`. The first is the protocol's main file. */
  readonly modules: readonly CompiledModule[];
  /** The index of the answer's file, and of the first file that the puzzle does not import. */
  readonly answer: number | null;
  readonly firstAnswerFile: number;
}

type SourceFile = ProtocolSources['files'][number];

/** Returns the location of a line, without its indentation. */
function lineLocation({ path, text }: SourceFile, line: number, column?: number): CodeLocation {
  const lines = text.split(/\r\n?|\n/);
  const index = Math.max(0, Math.min(line, lines.length) - 1);
  const content = lines[index]!;
  const start = column ?? Math.max(0, content.search(/\S/)) + 1;
  return { file: path, line: index + 1, column: start, endColumn: Math.max(start, content.trimEnd().length + 1) };
}

/** Returns a function that converts the guest's positions. An unknown position is the first line of the user's file. */
export function createLocator({ entries, files }: ProtocolSources): (position: Position) => CodeLocation {
  const ownFile = files.findIndex(({ path }) => path === entries.at(-1));
  const locations = new Map<Position, CodeLocation>();
  return (position) => {
    let location = locations.get(position);
    if (location === undefined) {
      const [index = 0, line = 1] = position === '' ? [ownFile] : position.split(':').map(Number);
      locations.set(position, (location = lineLocation(files[index] ?? files[0]!, line)));
    }
    return location;
  };
}

/** `entries` are the paths of the protocol and, optionally, of the answer. Both files must exist. */
export function readProgram(
  entries: readonly string[],
  read: (path: string) => string | undefined,
  compile: (text: string) => Compilation,
): Program | CodeProblem {
  const files: SourceFile[] = [];
  const modules: CompiledModule[] = [];
  const apis = new Set<NodeApi>();
  const indexOf = (path: string): number => files.findIndex((file) => file.path === path);

  function resolve(from: string, specifier: string): SourceFile | string {
    if (!/^\.\.?\//.test(specifier))
      return `"${specifier}" cannot be imported; a protocol can import only faultline and its own files`;
    const stem = resolvePath(from, specifier);
    if (stem === undefined || /[\\:]/.test(specifier)) return `"${specifier}" ${unresolvedText(specifier)}`;
    const candidates = /\.[jt]s$/.test(stem)
      ? new Set([stem, stem.replace(/\.js$/, '.ts')])
      : ['.ts', '.js', '/index.ts', '/index.js'].map((suffix) => stem + suffix);
    for (const path of candidates) {
      const text = files[indexOf(path)]?.text ?? read(path);
      if (text !== undefined) return { path, text };
    }
    return `there is no file "${specifier}"`;
  }

  function add(file: SourceFile): CodeProblem | undefined {
    if (indexOf(file.path) >= 0) return undefined;
    const problem = (message: string, line: number, column?: number): CodeProblem => ({
      message,
      location: lineLocation(file, line, column),
    });
    if (files.length >= MAX_FILES) return problem(`a protocol can have at most ${MAX_FILES} files`, 1);
    if (file.text.length > MAX_FILE_CHARS) return problem('a file can have at most 200,000 characters', 1);
    const compiled = compile(file.text);
    if ('error' in compiled) return problem(compiled.error, compiled.line, compiled.column);
    const imports: { [specifier: string]: number } = {};
    files.push(file);
    for (const api of compiled.apis) apis.add(api);
    modules.push({ code: compiled.code, imports });
    for (const { specifier, line } of compiled.imports) {
      const target = API_SPECIFIER.test(specifier) ? undefined : resolve(file.path, specifier);
      const failure = typeof target === 'string' ? problem(target, line) : target && add(target);
      if (failure !== undefined) return failure;
      imports[specifier] = typeof target === 'object' ? indexOf(target.path) : -1;
    }
    return undefined;
  }

  let firstAnswerFile = 0;
  for (const path of entries) {
    firstAnswerFile = files.length;
    const failure = add({ path, text: read(path) ?? '' });
    if (failure !== undefined) return failure;
  }
  const answer = entries[1] === undefined ? null : indexOf(entries[1]);
  return { sources: { entries, files, apis: [...apis] }, modules, answer, firstAnswerFile };
}
