/**
 * Shortens the names of a shared copy. The kind of a name says which part of it may be published at all. That part then
 * ends before its first value.
 */
import { hasToken } from '../trace/labels/log-line';
import { firstValueIndex } from './name-values';

/** Returns whether a path is a route template of the trace. */
export type IsRoute = (path: string) => boolean;

export type NameKind =
  /** The name of a span. That of a `request` can be a method and a path with spaces. */
  | 'operation'
  | 'request'
  | 'path'
  | 'key'
  | 'file'
  /** A name that a program gives its own trace, a field or a round of votes. */
  | 'words'
  /** The lanes. A `host` is a service or a machine. A `recipient` is named by a log, but has logged nothing. */
  | 'host'
  | 'queue'
  | 'database'
  | 'recipient';

export const MAX_NAME_CHARS = 500;
export const PLAIN_WORD = /^[\p{L}_-]{1,40}$/u;
export const HOST_NAME = /^[\p{L}\d_.:[\] ?-]{1,100}$/u;
const API_PREFIX = /^(?:api|v\d+(?:\.\d+)?(?:(?:alpha|beta)\d*)?)$/i;
const RPC_PATH = /^\/(?:[a-z]\w*\.)+[A-Z]\w*\/[A-Z][A-Za-z\d]*$/;
/** A path with a parameter such as `{id}`, `:id`, `<int:id>`, `[id]` or `*`. */
const TEMPLATE =
  /^(?=.*\/(?:[{<[:*]|\$[a-z]))(?:\/(?:[\p{L}_.-]*|v\d+|:\w+\??|\{[\w*:?]+\}|<[\w:]+>|\[+[\w.]+\]+|\*+\w*))+$/u;
export const HTTP_REQUEST = /^((?:HTTP )?[A-Z]{3,10}) ((?:[a-z][a-z\d+.-]*:\/)?\/(?!\*)[^]*)$/;
const URL_START = /^([a-z][a-z\d+.-]*:\/\/)(?:[^/]*@)?([\w.-]+(?::\d+)?(?=[/?#]|$))?/i;
/** The characters of identifiers, and of the punctuation between the parts of a name. */
const NAME_WORD = /^[\p{L}\p{M}\d_.,:#$/\\<>*&|~→›·-]+$/u;
/** The method of a Go type, an annotation, and the fixed words of the conventions for messaging and of Next.js. */
const CODE_WORD =
  /^(?:(?:[\w./-]+\.)?\(\*?[A-Za-z_]\w*\)\.[\w.]+|[\w.:#$<>]+\(\)|\((?:temporary|anonymous|app|pages)\))$/;
const LEADING_TAG = /^(?:@[A-Z][A-Za-z]+|\[[A-Za-z]+\])(?=\s|$)/;
/** An option of a Windows command, or a group of digits. */
const ARGUMENT = /^\/[A-Za-z]$|^\P{L}*\d\P{L}*\d\P{L}*\d\P{L}*$/u;
/** A path or a URL, after a method as in `GET:/cart`, or after a host. */
const PREFIXED_TARGET =
  /^((?:[\w.-]+:(?!\/\/))?|[\w-]+(?:\.[\w-]+)+(?::\d+)?(?=\/[^A-Z]))((?:[a-z][a-z\d+.-]*:\/)?\/.*)$/;
/** The conventions for messaging put these after the name of the queue. They are kept even if that is not. */
const TRAILING_VERB = / (?:publish|send|create|receive|deliver|process|settle)$/;
/** The words before an address can be the name of its owner. */
const TRAILING_ADDRESS = /@[^/@]*\.\p{L}+>?$/u;
/** A path of Windows or in a home folder, with its file name if it has one. Such a path can have spaces. */
const LOCAL_PATH = /(?<![\p{L}\d])(?:[A-Za-z]:\\|\\\\|~[\\/])(?:.*?([^\\/]+\.\w+)$|.*)/u;
/** The folders in the name of a database, which is then a file. */
const DATABASE_FOLDERS = /(?<=^|\s)(?!(?!file:)\S*:\/\/)(?=\S*[\\/]).*[\\/]/;

/** Returns '' if no part of the name can be published. */
export function shortenName(fullName: string, kind: NameKind, isRoute: IsRoute = () => false): string {
  const name = fullName.slice(0, MAX_NAME_CHARS);
  const part = publicPart(name, kind, isRoute);
  const kept = kind === 'host' ? part : beforeFirstValue(part, kind === 'operation' ? LEADING_TAG.exec(part)?.[0] : '');
  if (kept === name) return name === fullName ? name : `${name}…`;
  const verb = kind === 'operation' ? TRAILING_VERB.exec(name)?.[0] : undefined;
  return verb === undefined || kept.endsWith(verb) ? kept : `${kept || '…'}${verb}`;
}

function publicPart(name: string, kind: NameKind, isRoute: IsRoute): string {
  switch (kind) {
    case 'request': {
      const request = HTTP_REQUEST.exec(name);
      return request === null ? publicWords(name, isRoute) : `${request[1]} ${publicTarget(request[2]!, isRoute)}`;
    }
    case 'operation':
      return publicWords(name, isRoute);
    case 'path':
      return publicTarget(name, isRoute);
    case 'key':
      return firstWordOfKey(name);
    case 'words':
      return name;
    case 'file':
    case 'database':
      return name.replace(DATABASE_FOLDERS, '…/');
    case 'recipient':
      return HOST_NAME.test(name) && !hasToken(name) ? name : '';
    case 'host':
    case 'queue':
      return TRAILING_ADDRESS.test(name) ? '' : name;
  }
}

/** `tag` is the start of the name that is known to be no value. */
function beforeFirstValue(name: string, tag = ''): string {
  const rest = name.slice(tag.length).replace(LOCAL_PATH, (_, file?: string) => (file ? `…/${file}` : '…'));
  const at = firstValueIndex(rest);
  if (at < 0) return tag + rest;
  const start = tag + rest.slice(0, at);
  return start && `${start.replace(/…\/?$/, '')}…`;
}

/** Example: `session:…` */
function firstWordOfKey(key: string): string {
  const [word = '', separator] = key.split(/([:/])/, 2);
  if (!PLAIN_WORD.test(word)) return '';
  return separator === undefined ? word : `${word}${separator}…`;
}

/** A `?` that is a whole segment stands for an ID. */
export function withoutQuery(path: string): string {
  return path.replace(/[?#;](?<!\/\?)[^]*|(?<=\/)\?[^/][^]*/, '');
}

/** Example: `/api/v1/contacts/…` */
function startOfPath(path: string): string {
  const bare = withoutQuery(path);
  if (RPC_PATH.test(bare)) return bare;
  const segments = bare.split('/');
  let kept = 1;
  while (kept <= 2 && API_PREFIX.test(segments[kept] ?? '')) kept++;
  if (PLAIN_WORD.test(segments[kept] ?? '')) kept++;
  return segments.slice(kept).every((segment) => segment === '') ? bare : `${segments.slice(0, kept).join('/')}/…`;
}

/** Shortens a path, or a URL to its scheme, host and path. */
function publicTarget(target: string, isRoute: IsRoute): string {
  if (isRoute(target) || TEMPLATE.test(target)) return target;
  if (target.startsWith('/')) return startOfPath(target);
  const [start, scheme, host] = URL_START.exec(target) ?? [];
  if (host === undefined) return `${scheme ?? ''}…`;
  const path = target.slice(start!.length);
  // An `@` in the rest can end a password that has a slash.
  if (/^[^/]*:\d*\//.test(target.slice(scheme!.length)) && !start!.includes('@') && path.includes('@'))
    return `${scheme}…`;
  return `${scheme}${host}${path.startsWith('/') ? publicTarget(path, isRoute) : ''}`;
}

function publicWords(name: string, isRoute: IsRoute): string {
  const words = name.split(/(?<=\s)(?=\S)/);
  const isTemplate = (word: string): boolean =>
    isRoute(word.trim()) || TEMPLATE.test(word.trim()) || /^\^\S*\$\s*$/.test(word);
  let kept = '';
  for (const [n, word] of words.entries()) {
    const short = isTemplate(word) ? word : publicWord(word, n === 0, isRoute);
    kept += short;
    if (short !== word) return [kept.trim(), ...words.slice(n + 1).filter(isTemplate)].join(' ').trim();
  }
  return name;
}

/** Returns a word of a name with its space, or what replaces it and the rest of the name. */
function publicWord(spaced: string, isFirst: boolean, isRoute: IsRoute): string {
  const word = spaced.trimEnd();
  if (!hasToken(word) && (CODE_WORD.test(word) || (isFirst && LEADING_TAG.test(word)))) return spaced;
  if (ARGUMENT.test(word)) return isFirst ? keptStart(word) : '…';
  const [, prefix, target] = PREFIXED_TARGET.exec(word) ?? [];
  if (target !== undefined) {
    const short = prefix + publicTarget(target, isRoute);
    return short === word ? spaced : short;
  }
  if (NAME_WORD.test(word) && !hasToken(word)) return spaced;
  return isFirst ? keptStart(word) : '…';
}

/** The name of a method or a job precedes its arguments, but the start of an address is private. */
function keptStart(word: string): string {
  const start = /[@%]/.test(word.split(/[(=?[{]/, 1)[0]!)
    ? undefined
    : /^[A-Za-z_][\w.#]{0,99}(?:[:/]|(?=[$(=?[{]))/.exec(word)?.[0];
  return start === undefined || hasToken(start) ? '' : `${start}…`;
}
