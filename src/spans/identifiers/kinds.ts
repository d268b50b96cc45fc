/** Derives the kind of an identifier from the name beside its value. There is no list of known kinds. */
import { memoize } from '../../base/structures/memoize';
import { anyOf } from '../patterns';

interface NamedKind {
  readonly kind: string;
  /** True if the name ends like `id`, so that its value names a thing, and is not just a property of one. */
  readonly isId: boolean;
}

/** The kind of a field that is only called `id`. */
export const BARE_KIND = 'id';

const MAX_CACHED_NAMES = 10_000;
const MAX_NAME_CHARS = 200;
const ID_SUFFIX = /^(?:ids?|key|uuid|guid|number|no|nr|pk|ref|slug)$/;
/** The namespaces of the semantic conventions and of instrumentations. */
const STANDARD_NAMESPACE = anyOf(
  /^(?:https?|url|net|network|server|client|peer|db|rpc|grpc|messaging|thread|code|process|host|os|service)\./i,
  /^(?:otel|telemetry|span|error|exception|user_agent|sampler|sampling|internal|log|tls|dns|cloud|faas|k8s)\./i,
  /^(?:aws|gen_ai|llm|mcp|graphql|express|router|connect|koa|fastify|hapi|nestjs|next|asgi|aspnetcore|spring)\./i,
  /^(?:jdbc|sql|redis|kafka|bullmq|celery|message|message_bus|sentry|_?dd|jaeger|zipkin|istio|out)\./i,
  /^(?:otel[A-Z]|guid:|(?:up|down)stream_|(?:parent_?)?(?:trace|span)_?(?:id|flags|sampled)$)/i,
);
/** A field with one of these kinds has a quantity or a state, or describes the record itself. */
const NO_THING = anyOf(
  /^(?:[mnu]?s|sec|second|milli|duration|time|timestamp|timeout|at|date|elapsed|latency|delay|ttl|age)$/,
  /^(?:count|size|length|byte|total|amount|price|cent|quantity|qty|limit|offset|page|attempt|retry|port|pid)$/,
  /^(?:status|state|result|outcome|type|kind|method|version|protocol|format|flag|url|uri|path|hostname|ip)$/,
  /^(?:level|severity|logger|component|msg|body|error|err|exception|stack|token|password|secret)$/,
);

/** Returns the last word before a suffix such as `id`, in the singular: `order` for `orders` and `app.orderId`. */
export const kindOfName = memoize((name: string): NamedKind => {
  const words = name
    .slice(-MAX_NAME_CHARS)
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .toLowerCase()
    .split(/\P{L}+/u)
    .filter(Boolean);
  const word = words.findLast((each, n) => !ID_SUFFIX.test(each) && (each !== 'name' || n === 0));
  return { kind: word === undefined ? BARE_KIND : singular(word), isId: ID_SUFFIX.test(words.at(-1) ?? '') };
}, MAX_CACHED_NAMES);

/** Returns undefined for an attribute, a parameter or a column whose value identifies nothing of the application. */
export const kindOfField = memoize((name: string): NamedKind | undefined => {
  if (STANDARD_NAMESPACE.test(name)) return undefined;
  const named = kindOfName(name);
  const isThing = named.isId || (named.kind !== BARE_KIND && !NO_THING.test(named.kind));
  return isThing ? named : undefined;
}, MAX_CACHED_NAMES);

/** Knows only the regular plurals of English. */
function singular(word: string): string {
  if (/(?:ss|us|is)$/.test(word) || word.length < 3) return word;
  if (/^(?:movie|cookie|cache)s$/.test(word)) return word.slice(0, -1);
  return word.replace(/(?<=ss|x|ch|sh|[^aeiou]us)es$|ies$|s$/, (ending) => (ending === 'ies' ? 'y' : ''));
}
