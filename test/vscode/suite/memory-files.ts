/** An in-memory file system for tests of virtual and read-only files. */
import * as vscode from 'vscode';

/** Registers the file system under `scheme`, and returns functions that access it as another program would. */
export function memoryFiles(scheme: string, isReadonly: boolean) {
  const contents = new Map<string, { readonly bytes: Uint8Array; readonly mtime: number }>();
  const changes = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  let time = 1;
  let full = false;
  let maxBytes = Infinity;
  const put = (path: string, bytes: Uint8Array): void => {
    const type = contents.has(path) ? vscode.FileChangeType.Changed : vscode.FileChangeType.Created;
    contents.set(path, { bytes, mtime: (time += 1000) });
    changes.fire([{ type, uri: vscode.Uri.from({ scheme, path }) }]);
  };
  const lookUp = (uri: vscode.Uri) => {
    const file = contents.get(uri.path);
    if (file === undefined) throw vscode.FileSystemError.FileNotFound(uri);
    return file;
  };
  const refuse = (uri: vscode.Uri): never => {
    throw vscode.FileSystemError.NoPermissions(uri);
  };
  const registration = vscode.workspace.registerFileSystemProvider(
    scheme,
    {
      onDidChangeFile: changes.event,
      watch: () => new vscode.Disposable(() => {}),
      stat(uri) {
        if (uri.path === '/') return { type: vscode.FileType.Directory, ctime: 0, mtime: 0, size: 0 };
        const { bytes, mtime } = lookUp(uri);
        return { type: vscode.FileType.File, ctime: 0, mtime, size: bytes.length };
      },
      readDirectory: () =>
        [...contents.keys()].map((path): [string, vscode.FileType] => [path.slice(1), vscode.FileType.File]),
      readFile: (uri) => lookUp(uri).bytes,
      // A synchronous throw would block the file's queue in `workspace.fs.writeFile` permanently.
      async writeFile(uri, bytes) {
        if (isReadonly) refuse(uri);
        if (full) throw vscode.FileSystemError.Unavailable('no space is left');
        put(uri.path, bytes.slice(0, maxBytes));
      },
      createDirectory: refuse,
      delete: (uri) => (isReadonly ? refuse(uri) : void contents.delete(uri.path)),
      rename: refuse,
    },
    { isReadonly, isCaseSensitive: true },
  );
  return {
    write: (path: string, text: string) => put(path, new TextEncoder().encode(text)),
    /** Simulates a change that the file watcher misses. */
    writeUnnoticed: (path: string, text: string) =>
      void contents.set(path, { bytes: new TextEncoder().encode(text), mtime: (time += 1000) }),
    read: (path: string) => new TextDecoder().decode(contents.get(path)?.bytes),
    /** Simulates a full disk: while it is set, writes fail. */
    fill: (is: boolean) => void (full = is),
    /** Simulates a nearly full disk: a longer write is truncated without an error. */
    truncateAt: (bytes: number) => void (maxBytes = bytes),
    dispose: () => vscode.Disposable.from(registration, changes).dispose(),
  };
}
