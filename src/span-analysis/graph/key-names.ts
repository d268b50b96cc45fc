/** Gives one name to sibling calls that differ only in a key: one segment of a URL path, or of the key of a cache. */
import { addTo } from '../../base/structures/collections';
import { SLICE } from '../../base/job';
import { factsOf } from '../../spans/facts/read-facts';
import { httpName } from '../../spans/span-name';
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import { calleeOf, hasFlag } from './span-graph';
import type { SpanGraph } from './span-graph';
import { SPAN_LIMITS } from '../../trace/span-report/limits';

/** The calls to one peer that have one name. */
interface Named {
  readonly calls: number[];
  /** The peer, the method or command, and the recorded name of the server span. Alike calls agree in these. */
  readonly target: string;
  /** The name is `prefix`, the segments joined by `separator`, and `suffix`. */
  readonly prefix: string;
  readonly segments: readonly string[];
  readonly separator: '/' | ':';
  readonly suffix: string;
  /** True if the server span has a name of its own, which proves that all its paths have one handler. */
  readonly hasHandler: boolean;
}

const KEY_VALUE_STORE = /^(?:redis|valkey|memcached)$/i;
const COMMAND = /^(\S+ )(\S+)( .*)?$/s;
/** A segment with a digit is a key, unless it is the version of an API. */
const HAS_KEY = /^(?!v\d)(?=.*[\d?%@])/i;
/** The segment before a key names a collection or the kind of the key. */
const BEFORE_KEY =
  /^(?!(?:apis?|status|stats|settings|metrics|services|assets|js|css)$)(?:.*(?:s|id|name|code|key|sku)|by.*)$/i;
const METHOD = /^(?:HTTP ?)?(?:(?:GET|HEAD|POST|PUT|PATCH|DELETE)\b)?[ :]*/i;
/** Span names that a server or a proxy gives to all its requests. */
const ANY_HANDLER = /request|http|server|handler|ingress|\*/i;
/** Fewer different values are more likely routes than keys. Plain words need more than values that look like keys. */
const MIN_KEYS = 3;
const MIN_WORDS = 10;
/** Marks a template whose varying segment is a plain word. */
const WORDS = '\n';

/** Renames each group of at least `minCalls` calls and their server spans, with `?` for the segments that differ. */
export function* renameByKey(graph: SpanGraph, calls: readonly number[], minCalls: number): Generator<void, void> {
  const { name, server, intern } = graph;
  if (calls.every((call) => name[call] === name[calls[0]!])) return;
  const names = yield* namesOf(graph, calls);
  const byTemplate = new Map<string, Named[]>();
  for (const [n, named] of names.entries()) {
    if (n % (SLICE / 4) === SLICE / 4 - 1) yield;
    for (const template of templatesOf(named)) addTo(byTemplate, template, named);
  }
  const count = (group: readonly Named[]): number => group.reduce((sum, each) => sum + each.calls.length, 0);
  const renamed = new Set<Named>();
  const groups = [...byTemplate].filter(([, group]) => group.length >= MIN_KEYS);
  for (const [template, all] of groups.sort((a, b) => b[1].length - a[1].length)) {
    const group = all.filter((named) => !renamed.has(named));
    if (group.length < (template.startsWith(WORDS) ? MIN_WORDS : MIN_KEYS) || count(group) < minCalls) continue;
    const { prefix, segments, separator, suffix } = group[0]!;
    const common = segments.map((segment, k) => (group.every((each) => each.segments[k] === segment) ? segment : '?'));
    const id = intern(prefix + common.join(separator) + suffix);
    for (const named of group) {
      renamed.add(named);
      for (const call of named.calls) name[call] = name[server[call]! < 0 ? call : server[call]!] = id;
    }
  }
}

function* namesOf(graph: SpanGraph, calls: readonly number[]): Generator<void, Named[]> {
  const byName = new Map<string, number[]>();
  for (const [n, call] of calls.entries()) {
    if (n % SLICE === SLICE - 1) yield;
    addTo(byName, `${graph.name[call]} ${calleeOf(graph, call)}`, call);
  }
  const names: Named[] = [];
  let tooLong = 0;
  for (const same of byName.values()) {
    const named = hasFlag(graph, same[0]!, SPAN_FLAG.query) ? commandOf(graph, same) : requestOf(graph, same);
    if (named === undefined) continue;
    if (named.segments.length > SPAN_LIMITS.keySegments) tooLong++;
    else if (names.push(named) % (SLICE / 4) === 0) yield;
  }
  if (tooLong >= MIN_KEYS) graph.limits.add('keySegments');
  return names;
}

function commandOf({ facts, texts, name }: SpanGraph, calls: number[]): Named | undefined {
  const { db, address } = facts[calls[0]!]!;
  if (!KEY_VALUE_STORE.test(db?.system ?? '')) return undefined;
  const [, prefix, key, values] = COMMAND.exec(texts[name[calls[0]!]!]!) ?? [];
  if (prefix === undefined || key === undefined) return undefined;
  const suffix = values === undefined ? '' : ' ?';
  const target = `${address} ${prefix}${suffix}`;
  return { calls, target, prefix, segments: key.split(':'), separator: ':', suffix, hasHandler: false };
}

function requestOf(graph: SpanGraph, calls: number[]): Named | undefined {
  const { spans, texts, name, server } = graph;
  const call = calls[0]!;
  const served = spans[server[call]!];
  const { http } = factsOf(served ?? spans[call]!);
  const text = texts[name[call]!]!;
  // A recorded route already has placeholders for its keys.
  if (http?.route !== undefined || text !== httpName(served ?? spans[call]!)) return undefined;
  const prefix = text.slice(0, text.indexOf(' ') + 1);
  const handler = served?.name.replace(http!.path!, '').replace(METHOD, '') ?? '';
  const segments = text.slice(prefix.length).split('/');
  const hasHandler = handler !== '' && !ANY_HANDLER.test(handler);
  return {
    calls,
    target: `${calleeOf(graph, call)} ${prefix}${handler}`,
    prefix,
    segments,
    separator: '/',
    suffix: '',
    hasHandler,
  };
}

/** Returns the patterns that a name matches: with its evident keys masked, and then with one more segment. */
function templatesOf({ target, segments, separator, hasHandler }: Named): string[] {
  const masked = segments.map((segment) => (HAS_KEY.test(segment) ? '?' : segment));
  const mayBeKey = (k: number): boolean =>
    separator === ':'
      ? k > 0 || segments.length === 1
      : k > 1 && (hasHandler || BEFORE_KEY.test(segments[k - 1]!) || /^[A-Z_-]+$/.test(segments[k]!));
  const template = (parts: readonly string[]): string => `${target}\n${parts.join(separator)}`;
  const variants = masked.flatMap((segment, k) => {
    const prefix = mayBeKey(k) ? '' : separator === '/' && k > 1 ? WORDS : undefined;
    return segment === '?' || prefix === undefined ? [] : [prefix + template(masked.with(k, '?'))];
  });
  return [template(masked), ...variants];
}
