/** The classes of the `vscode` module that the extension uses for scenarios and notes. */
import { posix } from 'node:path';

export class CancellationError extends Error {}

export class Uri {
  readonly authority = '';
  readonly query = '';
  readonly fragment = '';

  constructor(
    readonly scheme: string,
    readonly path: string,
  ) {}

  static file = (path: string): Uri => new Uri('file', path);
  static from = ({ scheme, path }: { scheme: string; path: string }): Uri => new Uri(scheme, path);
  static joinPath = (base: Uri, ...parts: string[]): Uri => new Uri(base.scheme, posix.join(base.path, ...parts));

  static parse(text: string): Uri {
    const [, scheme, path] = /^([\w-]+):(?:\/\/)?(.*)$/.exec(text)!;
    return new Uri(scheme!, decodeURI(path!));
  }

  get fsPath(): string {
    return this.path;
  }

  with({ scheme = this.scheme, path = this.path }): Uri {
    return new Uri(scheme, path);
  }

  toString(): string {
    return `${this.scheme}:${this.scheme === 'file' ? '//' : ''}${encodeURI(this.path)}`;
  }
}

export class Disposable {
  constructor(readonly dispose: () => void) {}

  static from = (...all: { dispose(): void }[]): Disposable =>
    new Disposable(() => all.forEach((each) => each.dispose()));
}

export class EventEmitter<T> {
  private readonly listeners = new Set<{ readonly call: (value: T) => void }>();

  readonly event = (call: (value: T) => void): Disposable => {
    const listener = { call };
    this.listeners.add(listener);
    return new Disposable(() => this.listeners.delete(listener));
  };

  fire(value: T): void {
    for (const { call } of [...this.listeners]) call(value);
  }

  dispose(): void {
    this.listeners.clear();
  }
}

export class FileSystemError extends Error {
  constructor(
    readonly code: string,
    message: string,
  ) {
    super(message);
  }

  static FileNotFound = (uri: Uri): FileSystemError => new FileSystemError('FileNotFound', `ENOENT: ${uri.path}`);
  static NoPermissions = (uri: Uri): FileSystemError =>
    new FileSystemError('NoPermissions', `EACCES: permission denied, open '${uri.path}'`);
}

export interface Position {
  readonly line: number;
  readonly character: number;
}

export class Range {
  readonly start: Position;
  readonly end: Position;

  constructor(...args: [Position, Position] | [number, number, number, number]) {
    [this.start, this.end] =
      args.length === 2
        ? args
        : [
            { line: args[0], character: args[1] },
            { line: args[2], character: args[3] },
          ];
  }
}

export class InlayHint {
  constructor(
    readonly position: Position,
    readonly label: string,
  ) {}
}

export interface Renamed {
  readonly oldUri: Uri;
  readonly newUri: Uri;
}

export class WorkspaceEdit {
  readonly replacements: { readonly uri: Uri; readonly range: Range; readonly text: string }[] = [];
  readonly renames: Renamed[] = [];

  replace(uri: Uri, range: Range, text: string): void {
    this.replacements.push({ uri, range, text });
  }

  renameFile(oldUri: Uri, newUri: Uri): void {
    this.renames.push({ oldUri, newUri });
  }
}

export class RelativePattern {
  constructor(
    readonly baseUri: Uri,
    readonly pattern: string,
  ) {}
}

export class TabInputText {
  constructor(readonly uri: Uri) {}
}

export class TabInputCustom {
  constructor(
    readonly uri: Uri,
    readonly viewType: string,
  ) {}
}

export class CancellationTokenSource {
  readonly #cancelled = new EventEmitter<undefined>();
  readonly token = { isCancellationRequested: false, onCancellationRequested: this.#cancelled.event };

  cancel(): void {
    this.token.isCancellationRequested = true;
    this.#cancelled.fire(undefined);
  }

  dispose(): void {}
}

export const ConfigurationTarget = { Global: 1 };
export const TextDocumentChangeReason = { Undo: 1, Redo: 2 };
export const EndOfLine = { LF: 1, CRLF: 2 };
export const FileType = { File: 1, Directory: 2, SymbolicLink: 64 };
export const ViewColumn = { Active: -1, Beside: -2, One: 1, Two: 2 };

/** Stands for the API that has no effect on a scenario or a note: every property, call and instance is inert too. */
export const inert: object = new Proxy(function () {}, {
  get: (_, key) => (key === 'then' ? undefined : key === Symbol.toPrimitive ? () => '' : inert),
  set: () => true,
  apply: () => inert,
  construct: () => inert,
});

/** Returns `implemented`, with `inert` for each other property. */
export function orInert<T extends object>(implemented: T): T {
  return new Proxy(implemented, { get: (target, key) => (key in target ? Reflect.get(target, key) : inert) });
}

const globs = new Map<string, RegExp>();

export function matchesGlob(glob: string | RelativePattern, { path }: Uri): boolean {
  const pattern = typeof glob === 'string' ? glob : `${glob.baseUri.path}/${glob.pattern}`;
  const tokens: Record<string, string> = {
    '**/': '(?:.*/)?',
    '*': '[^/]*',
    '.': '\\.',
    '{': '(?:',
    '}': ')',
    ',': '|',
  };
  if (!globs.has(pattern))
    globs.set(pattern, new RegExp(`^${pattern.replace(/\*\*\/|[*.{},]/g, (token) => tokens[token]!)}$`));
  return globs.get(pattern)!.test(path);
}
