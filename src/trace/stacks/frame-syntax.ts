/** Reads one line of a stack trace of Node.js, Python, the JVM, Go, .NET, Ruby or PHP. */
import type { RecordedLocation } from '../source-location';
import { isLibraryFrame } from './libraries';

/** `text.slice(from, to)` of its line names the location. */
export interface StackFrame extends RecordedLocation {
  readonly runtime: Runtime;
  readonly from: number;
  readonly to: number;
  readonly isLibrary: boolean;
}

type Runtime = keyof typeof SYNTAX;

/** A longer line has a message, and only its ends are searched. That bounds the backtracking of the patterns. */
export const MAX_FRAME_CHARS = 1_000;
/** The first pattern that matches decides. The group `link` is the part that the view underlines. */
const SYNTAX = {
  python: /^[\s|]*File (?<link>"(?<path>[^"<][^"]*)", line (?<line>\d+))(?:, in (?<name>.+))?/d,
  jvm: /^\s*at (?:[^\s(]*\/)?(?<name>[^\s(/][^(/]*)\((?<link>(?<path>[^\s():/]+\.(?:java|kt|scala|groovy)):(?<line>\d+))\)/d,
  // OpenTelemetry's SDK for PHP imitates Java, and records only the name of the file.
  phpSdk: /^\s*at (?<name>\S.*)(?<! )\((?<link>(?<path>[^\s():/]+\.php):(?<line>\d+))\)$/d,
  php: /^#\d+ (?<link>(?<path>\S.*?\.php)\((?<line>\d+)\))/d,
  phpThrow: / in (?<link>(?<path>(?:[A-Za-z]:)?[\\/][^:]*\.php):(?<line>\d+))$/d,
  // .NET translates the words “at”, “in” and “line”.
  dotnet:
    /^\s*\S+ (?<name>[^\s(]+)\(.*?\)\S* \S+ (?<link>(?<path>\S.*\.(?:cs|fs|vb|cshtml|razor)):\p{L}+ (?<line>\d+))/du,
  go: /^\t(?<link>(?<path>\S.*\.go):(?<line>\d+))(?: |$)/d,
  ruby: /^\s*(?:from )?(?<link>(?<path>(?:[A-Za-z]:)?[^\s:<][^:]*\.\w+):(?<line>\d+)):in [`'](?<name>[^']*)'/d,
  // Both a function and a path can contain slashes and parentheses. Only a frame with a function ends with “)”.
  node: /^\s*at (?:async )?(?:(?=.*\)(?: \{)?$)(?<name>.+?) \((?![^()]*\) \()|(?!.*\)(?: \{)?$))(?<link>(?!node:|eval at )(?<path>[^\s(].*?\.[A-Za-z]\w*)(?:\?[^:]*)?:(?<line>\d+):\d+)\)?(?: \{)?$/d,
  /** As in browsers and Rust. The path has a folder, unlike a host name with a port. */
  other:
    /(?<=^|[\s(@])(?<link>(?:file:\/\/)?(?<path>(?:[A-Za-z]:)?[^\s():]*[\\/][^\s():]*\.[A-Za-z]\w*):(?<line>\d+)(?::\d+)?)/d,
} as const;
const RUNTIMES = Object.keys(SYNTAX) as Runtime[];
/** Each pattern needs one of these, so most lines of a message are rejected quickly. */
const LINE_NUMBER = /[:(]\d|\p{L} \d/u;
/** The prefix that webpack gives to a path of the project, with the layer of Next.js. */
const BUNDLER_PREFIX = /^webpack(?:-internal)?:\/\/[^/]*\/(?:\([\w-]+\)\/(?=\.))?/;

/** `above` is the previous line, in which Go prints the function. */
export function frameOf(text: string, above = ''): StackFrame | undefined {
  if (text.length <= MAX_FRAME_CHARS) return LINE_NUMBER.test(text) ? frameAmong(RUNTIMES, text, above) : undefined;
  // Ruby prints a frame before the message, and PHP prints one before the arguments or after the message.
  const first = frameAmong(['php', 'ruby'], text.slice(0, MAX_FRAME_CHARS));
  if (first !== undefined) return first;
  const offset = text.length - MAX_FRAME_CHARS;
  const last = frameAmong(['phpThrow'], text.slice(offset));
  return last && { ...last, from: last.from + offset, to: last.to + offset };
}

function frameAmong(runtimes: readonly Runtime[], text: string, above = ''): StackFrame | undefined {
  for (const runtime of runtimes) {
    const match = SYNTAX[runtime].exec(text);
    if (match === null) continue;
    const { path: recorded, line, name: own } = match.groups!;
    const name = runtime === 'go' ? goFunctionOf(above) : own;
    const path = runtime === 'jvm' ? classPathOf(name!, recorded!) : filePathOf(recorded!);
    const [from, to] = match.indices!.groups!['link']!;
    return { runtime, path, line: Number(line), function: name, from, to, isLibrary: isLibraryFrame(path, name) };
  }
  return undefined;
}

function goFunctionOf(text: string): string | undefined {
  const [name = ''] = text.replace(/^created by /, '').split(/\((?!\*)| /, 1);
  return name === '' || text.length > MAX_FRAME_CHARS ? undefined : name;
}

/** `com.acme.Store.save` in `Store.java` is `com/acme/Store.java`. */
function classPathOf(method: string, file: string): string {
  return [...method.split('.').slice(0, -2), file].join('/');
}

/** An ES module has a URL in place of a path. */
function filePathOf(recorded: string): string {
  if (!recorded.startsWith('file://')) return recorded.replace(BUNDLER_PREFIX, '');
  const path = recorded.replace(/^file:\/\/(?:\/(?=[A-Za-z]:))?/, '');
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}
